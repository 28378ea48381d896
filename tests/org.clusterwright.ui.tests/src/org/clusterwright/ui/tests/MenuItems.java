package org.clusterwright.ui.tests;

import java.util.List;
import java.util.stream.Stream;

import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Menu;
import org.eclipse.swt.widgets.MenuItem;

/** Reads menus that are filled when they open. */
final class MenuItems {
	private MenuItems() {
	}

	/** Without separators and mnemonics. */
	static List<String> labels(Menu menu) {
		List<String> labels = open(menu).map(MenuItems::label).toList();
		menu.notifyListeners(SWT.Hide, new Event());
		return labels;
	}

	static void choose(Menu menu, String submenu, String label) {
		item(item(menu, submenu).getMenu(), label).notifyListeners(SWT.Selection, new Event());
	}

	/** Follows a path of labels, each of which need only begin so. */
	static void chooseStarting(Menu menu, String... path) {
		MenuItem found = null;
		for (String start : path) {
			List<MenuItem> items = open(found == null ? menu : found.getMenu()).toList();
			found = items.stream().filter(item -> label(item).startsWith(start)).findFirst().orElseThrow(
					() -> new AssertionError(start + " is not in " + items.stream().map(MenuItems::label).toList()));
		}
		found.notifyListeners(SWT.Selection, new Event());
	}

	private static MenuItem item(Menu menu, String label) {
		return open(menu).filter(item -> label(item).equals(label)).findFirst().orElseThrow();
	}

	private static Stream<MenuItem> open(Menu menu) {
		menu.notifyListeners(SWT.Show, new Event());
		return Stream.of(menu.getItems()).filter(item -> (item.getStyle() & SWT.SEPARATOR) == 0);
	}

	private static String label(MenuItem item) {
		return item.getText().replace("&", "");
	}
}
