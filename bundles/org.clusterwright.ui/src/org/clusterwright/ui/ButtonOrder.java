package org.clusterwright.ui;

import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Control;

/**
 * Keeps Cancel in the same place in every dialog. On GTK, JFace moves the default button to the end, so Cancel and the
 * action would swap places wherever Cancel is the default.
 */
public final class ButtonOrder {
	private ButtonOrder() {
	}

	/** Moves Cancel before the last other button. Call it after the dialog's own {@code initializeBounds}. */
	public static void placeCancel(Button cancel) {
		Control[] buttons = cancel.getParent().getChildren();
		int last = buttons.length - 1;
		if (cancel.getDisplay().getDismissalAlignment() == SWT.RIGHT && last > 0 && buttons[last] == cancel) {
			cancel.moveAbove(buttons[last - 1]);
			cancel.getParent().layout();
		}
	}
}
