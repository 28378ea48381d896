package org.clusterwright.ui;

import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Combo;
import org.eclipse.swt.widgets.Event;

/** Lets the user pick from a read-only drop-down list by typing, which GTK does not offer. */
final class TypeAhead {
	/** A longer pause starts a new word. */
	private static final int PAUSE_MILLIS = 1000;

	private final Combo combo;
	private String typed = "";
	private int lastKey;

	private TypeAhead(Combo combo) {
		this.combo = combo;
	}

	static void on(Combo combo) {
		combo.addListener(SWT.KeyDown, new TypeAhead(combo)::key);
	}

	private void key(Event event) {
		if (event.character <= ' ' || event.character == SWT.DEL || (event.stateMask & (SWT.CTRL | SWT.ALT)) != 0) {
			return;
		}
		typed = (event.time - lastKey > PAUSE_MILLIS ? "" : typed) + Character.toLowerCase(event.character);
		lastKey = event.time;
		List<String> items = Stream.of(combo.getItems()).map(item -> item.toLowerCase(Locale.ROOT)).toList();
		Stream.<Predicate<String>> of(typed::equals, item -> item.startsWith(typed), item -> item.contains(typed)).flatMap(match -> items.stream().filter(match)).findFirst()
				.map(items::indexOf).filter(index -> index != combo.getSelectionIndex()).ifPresent(index -> {
					combo.select(index);
					combo.notifyListeners(SWT.Selection, new Event());
				});
	}
}
