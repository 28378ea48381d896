package org.clusterwright.ui.editor.forms;

import java.util.List;

import org.eclipse.jface.viewers.ComboBoxCellEditor;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.CCombo;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Listener;

/** A drop-down in a table cell. Clicking a choice applies it; JFace would wait for the focus to leave, and Save would miss it. */
final class ChoiceCell extends ComboBoxCellEditor {
	ChoiceCell(Composite table, List<String> choices) {
		super(table, choices.toArray(String[]::new), SWT.READ_ONLY);
		setActivationStyle(DROP_DOWN_ON_KEY_ACTIVATION | DROP_DOWN_ON_MOUSE_ACTIVATION);
		CCombo combo = (CCombo) getControl();
		Display display = combo.getDisplay();
		// CCombo reports arrow keys and clicks alike, and does not expose its list.
		Listener clicked = e -> {
			if (e.button == 1 && e.widget instanceof org.eclipse.swt.widgets.List && isActivated() && combo.getListVisible()) {
				display.asyncExec(() -> {
					if (!combo.isDisposed()) {
						focusLost();
					}
				});
			}
		};
		combo.addListener(SWT.Show, e -> display.addFilter(SWT.MouseUp, clicked));
		combo.addListener(SWT.Hide, e -> display.removeFilter(SWT.MouseUp, clicked));
		combo.addListener(SWT.Dispose, e -> display.removeFilter(SWT.MouseUp, clicked));
	}
}
