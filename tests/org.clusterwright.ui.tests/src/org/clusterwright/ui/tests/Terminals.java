package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.function.Predicate;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.CTabFolder;
import org.eclipse.swt.dnd.Clipboard;
import org.eclipse.swt.dnd.TextTransfer;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Canvas;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Link;
import org.eclipse.swt.widgets.Listener;
import org.eclipse.swt.widgets.Shell;

/** What a user does with the Terminals view. */
final class Terminals {
	static final String COMMAND = "org.clusterwright.remote.ui.terminal.";

	private static final long PAUSE = 60_000_000;

	private Terminals() {
	}

	/** Ends all programs and closes their terminals, which would be there again in the next view. */
	static void closeAll() throws Exception {
		LiveClusters.all().forEach(c -> c.disconnect());
		CTabFolder tabs = Workbench.find(CTabFolder.class, "terminals.tabs");
		assertTrue(Workbench.until(() -> Workbench.all(Link.class, tabs).stream().filter(l -> "terminal.state".equals(l.getData("org.clusterwright.id"))).allMatch(l -> l.getText().startsWith("Not connected"))));
		closeTabs();
	}

	static void closeTabs() throws Exception {
		CTabFolder tabs = Workbench.find(CTabFolder.class, "terminals.tabs");
		Display display = tabs.getDisplay();
		// A session that is still reading a flood learns late that it was disconnected, and closing it asks first.
		Listener confirm = e -> {
			if (e.widget instanceof Shell dialog) {
				Workbench.all(Button.class, dialog).stream().filter(b -> b.getText().replace("&", "").equals("End Programs"))
						.forEach(b -> display.asyncExec(() -> b.notifyListeners(SWT.Selection, new Event())));
			}
		};
		display.addFilter(SWT.Show, confirm);
		try {
			for (int left = 20; left > 0 && tabs.getItemCount() > 0; left--) {
				Clicks.run(COMMAND + "close");
			}
		} finally {
			display.removeFilter(SWT.Show, confirm);
		}
		assertEquals(0, tabs.getItemCount());
	}

	/** Clicks a link of the view while no terminal is open. */
	static void follow(String text) {
		assertTrue(Workbench.until(() -> Workbench.look(Link.class, "terminals.open." + text).isPresent()), text);
		Workbench.find(Link.class, "terminals.open." + text).notifyListeners(SWT.Selection, new Event());
	}

	/** Those that are to be seen, in their order. */
	static List<Canvas> shown() {
		return Workbench.all(Canvas.class, Workbench.find(CTabFolder.class, "terminals.tabs")).stream().filter(c -> "terminal".equals(c.getData("org.clusterwright.id")) && c.isVisible()).toList();
	}

	/** What the terminal with the keyboard has shown, as a user copies it. */
	static String copied() {
		try {
			Clicks.run(COMMAND + "selectAll");
			Clicks.run(COMMAND + "copy");
		} catch (Exception e) {
			throw new AssertionError(e);
		}
		Clipboard clipboard = new Clipboard(Display.getCurrent());
		Object text = clipboard.getContents(TextTransfer.getInstance());
		clipboard.dispose();
		return text instanceof String given ? given : "";
	}

	static void focus(int terminal) {
		Canvas canvas = shown().get(terminal);
		assertTrue(Workbench.until(() -> canvas.forceFocus() && canvas.isFocusControl()), "no focus");
	}

	static void shows(String text) {
		assertTrue(shows(t -> t.contains(text)), () -> text + " is not in\n" + copied());
	}

	/** Looks now and then: copying makes events, and while there are any the workbench does nothing else. */
	static boolean shows(Predicate<String> condition) {
		long[] next = { 0 };
		return Workbench.until(() -> {
			boolean there = System.nanoTime() > next[0] && condition.test(copied());
			next[0] = System.nanoTime() > next[0] ? System.nanoTime() + PAUSE : next[0];
			return there;
		});
	}
}
