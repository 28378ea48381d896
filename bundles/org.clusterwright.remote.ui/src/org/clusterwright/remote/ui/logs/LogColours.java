package org.clusterwright.remote.ui.logs;

import org.clusterwright.ui.Controls;

import org.eclipse.swt.graphics.Color;
import org.eclipse.swt.graphics.RGB;
import org.eclipse.swt.widgets.Control;

/** The colours of logs on light and on dark ground. Those of hosts keep away from red and amber, which are those of severities. */
enum LogColours {
	LIGHT(0xFFFFFF, 0x1B1F23, 0x68727C, 0xB3261E, 0xFDECEA, 0x8A5300, 0xFFF5DC, 0x2A6FC9, 0x2E7D32, 0xCFE2F8, 0xE6E9EC, 0xE3E7EB,
			new int[] { 0x1F5FBF, 0x00757A, 0x7A3DB8, 0x2F7D32, 0xB0307F, 0x7B5B2E, 0x4A6173, 0x6B7300 }, new int[] { 0xFFE27A, 0xA8E6B0, 0xA9D4FF, 0xF4B8E4, 0xD9C6FF, 0xFFC9A3 }),
	DARK(0x2F2F2F, 0xE6E8EA, 0x9AA4AD, 0xFF8A80, 0x4A2422, 0xF2C14E, 0x40361A, 0x6FB1F5, 0x7CC47F, 0x2F4F74, 0x3C4146, 0x42474C,
			new int[] { 0x7FB2FF, 0x5FD0D0, 0xC59CF5, 0x86CF86, 0xF08FC4, 0xD3B07C, 0xA9BCCB, 0xC3CC5A }, new int[] { 0x6E5A10, 0x235E31, 0x1F4E7D, 0x6B2C5B, 0x4C3A80, 0x73401F });

	private final Color ground;
	private final Color text;
	private final Color faint;
	private final Color error;
	private final Color errorGround;
	private final Color warning;
	private final Color warningGround;
	private final Color accent;
	private final Color good;
	private final Color selection;
	private final Color quietSelection;
	private final Color rule;
	private final Color[] hosts;
	private final Color[] words;

	LogColours(int ground, int text, int faint, int error, int errorGround, int warning, int warningGround, int accent, int good, int selection, int quietSelection, int rule, int[] hosts, int[] words) {
		this.ground = Controls.color(ground);
		this.text = Controls.color(text);
		this.faint = Controls.color(faint);
		this.error = Controls.color(error);
		this.errorGround = Controls.color(errorGround);
		this.warning = Controls.color(warning);
		this.warningGround = Controls.color(warningGround);
		this.accent = Controls.color(accent);
		this.good = Controls.color(good);
		this.selection = Controls.color(selection);
		this.quietSelection = Controls.color(quietSelection);
		this.rule = Controls.color(rule);
		this.hosts = colours(hosts);
		this.words = colours(words);
	}

	private static Color[] colours(int[] rgb) {
		Color[] made = new Color[rgb.length];
		for (int i = 0; i < rgb.length; i++) {
			made[i] = Controls.color(rgb[i]);
		}
		return made;
	}

	/** Those that fit the theme: it colours the parent of a canvas. */
	static LogColours of(Control on) {
		RGB ground = on.getParent().getBackground().getRGB();
		return ground.red + ground.green + ground.blue < 3 * 128 ? DARK : LIGHT;
	}

	Color ground() {
		return ground;
	}

	Color text() {
		return text;
	}

	Color faint() {
		return faint;
	}

	Color error() {
		return error;
	}

	Color errorGround() {
		return errorGround;
	}

	Color warning() {
		return warning;
	}

	Color warningGround() {
		return warningGround;
	}

	/** Of events, bookmarks and what can be clicked. */
	Color accent() {
		return accent;
	}

	Color good() {
		return good;
	}

	Color selection(boolean focused) {
		return focused ? selection : quietSelection;
	}

	Color rule() {
		return rule;
	}

	/** By the number of the host; there are eight of them. */
	Color host(int number) {
		return hosts[Math.floorMod(number, hosts.length)];
	}

	/** The ground of a highlighted word, by its number; there are six of them. */
	Color word(int number) {
		return words[Math.floorMod(number, words.length)];
	}
}
