package org.clusterwright.ui;

import java.util.Arrays;

import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Combo;

/** Keeps the keyboard working in read-only drop-down lists. */
public final class DropDowns {
	private DropDowns() {
	}

	/** Adds type-ahead, and lets the focus stay after a choice with the mouse. */
	public static void adapt(Combo combo) {
		TypeAhead.on(combo);
		// When the list closes, SWT on GTK returns to the control that was last focused by a program, not by a click.
		combo.addListener(SWT.MouseDown, e -> {
			if (combo.isFocusControl()) {
				combo.forceFocus();
			}
		});
	}

	/** Replaces the entries if they differ. GTK drops the focus over that, and no key would reach the window any more. */
	public static void setItems(Combo combo, String... items) {
		if (Arrays.equals(items, combo.getItems())) {
			return;
		}
		boolean focused = combo.isFocusControl();
		combo.setItems(items);
		if (focused) {
			combo.forceFocus();
			// SWT rebuilds the list once more, later.
			combo.getDisplay().asyncExec(() -> {
				if (!combo.isDisposed() && combo.getDisplay().getActiveShell() == combo.getShell() && combo.getDisplay().getFocusControl() == null) {
					combo.forceFocus();
				}
			});
		}
	}
}
