package org.clusterwright.remote.ui.logs;

import org.clusterwright.status.incidents.Diagnosis;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.CTabFolder;
import org.eclipse.swt.custom.CTabItem;
import org.eclipse.swt.widgets.Control;

/** The tabs for the verdict and the lines. On a small screen each of them needs the whole view. */
final class LogPages {
	private final CTabFolder tabs;
	private final CTabItem verdict;
	private final CTabItem lines;
	private final Control list;
	/** Once the user works with a page, no verdict takes it away. */
	private boolean isChosen;

	/** @param list takes the focus within {@code linesPage} */
	LogPages(CTabFolder tabs, Control verdictPage, Control linesPage, Control list) {
		this.tabs = tabs;
		this.list = list;
		tabs.setData("org.clusterwright.id", "logs.tabs");
		verdict = add(Messages.page_verdict, verdictPage);
		lines = add(Messages.page_lines, linesPage);
		tabs.setSelection(lines);
		tabs.addListener(SWT.Selection, _ -> isChosen = true);
		list.addListener(SWT.MouseVerticalWheel, _ -> isChosen = true);
		for (Control control : new Control[] { verdictPage, list }) {
			control.addListener(SWT.KeyDown, e -> {
				if (e.keyCode == 'v' && (e.stateMask & SWT.MODIFIER_MASK) == 0) {
					toggle();
				}
			});
		}
	}

	private CTabItem add(String title, Control page) {
		CTabItem item = new CTabItem(tabs, SWT.NONE);
		item.setText(title);
		item.setToolTipText(Messages.page_switch);
		item.setControl(page);
		return item;
	}

	void announce(Diagnosis diagnosis) {
		int wrong = diagnosis.stillWrong().size();
		verdict.setText(wrong == 0 ? Messages.page_verdict : NLS.bind(Messages.page_wrong, wrong));
		if (!isChosen && !diagnosis.verdicts().isEmpty()) {
			showVerdict();
		}
	}

	void reset() {
		announce(Diagnosis.NONE);
		showLines();
		isChosen = false;
	}

	void showVerdict() {
		show(verdict);
	}

	void showLines() {
		show(lines);
	}

	void toggle() {
		show(tabs.getSelection() == lines ? verdict : lines);
	}

	private void show(CTabItem page) {
		isChosen = true;
		if (tabs.getSelection() != page) {
			boolean hadFocus = front().isFocusControl();
			tabs.setSelection(page);
			if (hadFocus) {
				front().setFocus();
			}
		}
	}

	Control front() {
		return tabs.getSelection() == lines ? list : verdict.getControl();
	}
}
