package org.clusterwright.remote.ui.terminal.canvas;

import java.util.HashMap;
import java.util.Map;
import org.clusterwright.remote.terminal.Look;
import org.clusterwright.ui.Controls;
import org.eclipse.swt.graphics.Color;
import org.eclipse.swt.graphics.RGB;

/** The colours of terminals, one set for light themes and one for dark ones: in both all sixteen can be read on the default background. */
final class Palette {
	static final Palette DARK = new Palette(0xD8DEE4, 0x1B1E21, 0x2F5A88, 0x7A5A12, 0x6B2F3A,
			new int[] { 0x2E3436, 0xF0605A, 0x6CC466, 0xE0B84C, 0x5C9DF5, 0xC583D6, 0x46BCC9, 0xD3D7CF, 0x8A9199, 0xFF8580, 0x9BE28F, 0xF7DC7A, 0x8FBFFF, 0xE0A9EE, 0x7FE0E8, 0xFFFFFF });
	static final Palette LIGHT = new Palette(0x1F2328, 0xFFFFFF, 0xB5D5FF, 0xFFE08A, 0xFFC9CF,
			new int[] { 0x24292E, 0xB3261E, 0x1B7A2F, 0x8A6100, 0x0B57C2, 0x8A3A9E, 0x0B7285, 0xD0D4D9, 0x5F6872, 0xD6433B, 0x2A9142, 0xA87900, 0x3378DD, 0xA854BE, 0x1C8FA5, 0xFFFFFF });
	/** On and behind coloured ground, where the theme has no part. */
	private static final int[] ON_COLOUR = { 0x000000, 0xCC2A2A, 0x4E9A06, 0xC4A000, 0x3465A4, 0x85509B, 0x06989A, 0xD3D7CF, 0x555753, 0xEF4040, 0x8AE234, 0xFCE94F, 0x729FCF, 0xC397C9, 0x34E2E2, 0xFFFFFF };
	private static final int LEAST_CONTRAST = 50;
	private static final int MOST_COLOURS = 4096;

	final Color foreground;
	final Color background;
	final Color selection;
	final Color found;
	final Color different;
	private final int[] sixteen;
	private final Map<Integer, Color> colours = new HashMap<>();

	private Palette(int foreground, int background, int selection, int found, int different, int[] sixteen) {
		this.sixteen = sixteen;
		this.foreground = colour(Look.RGB | foreground);
		this.background = colour(Look.RGB | background);
		this.selection = colour(Look.RGB | selection);
		this.found = colour(Look.RGB | found);
		this.different = colour(Look.RGB | different);
	}

	/** The one that suits what is around the terminal. */
	static Palette on(RGB around) {
		return around.red + around.green + around.blue < 3 * 128 ? DARK : LIGHT;
	}

	/** A colour of a {@link Look} that is not the default one, for text on the default background. */
	Color colour(int colour) {
		return of(Look.rgb(colour, sixteen));
	}

	/** The same for a background, and for text on one. */
	Color ground(int colour) {
		return of(Look.rgb(colour, ON_COLOUR));
	}

	private Color of(int rgb) {
		Color known = colours.get(rgb);
		if (known == null) {
			if (colours.size() >= MOST_COLOURS) {
				colours.clear();
			}
			known = Controls.color(rgb);
			colours.put(rgb, known);
		}
		return known;
	}

	/** A colour for text on the default background, where some of the sixteen could not be seen. */
	Color readable(Color colour) {
		int apart = Math.abs(brightness(colour) - brightness(background));
		return apart < LEAST_CONTRAST ? faint(foreground, background) : colour;
	}

	private static int brightness(Color colour) {
		return (colour.getRed() * 3 + colour.getGreen() * 6 + colour.getBlue()) / 10;
	}

	/** Between a colour and the background. */
	Color faint(Color full, Color behind) {
		return colour(Look.RGB | (full.getRed() * 3 + behind.getRed() * 2) / 5 << 16 | (full.getGreen() * 3 + behind.getGreen() * 2) / 5 << 8 | (full.getBlue() * 3 + behind.getBlue() * 2) / 5);
	}
}
