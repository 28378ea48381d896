package org.clusterwright.ui.export;

import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyleRange;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.widgets.Composite;

/** A box of lines to read before leaving for the site. Headings are bold, and the lines of a list hang. */
final class Notes {
	static final String BULLET = "\u2022 ";

	private Notes() {
	}

	static StyledText create(Composite parent, String id) {
		StyledText text = new StyledText(parent, SWT.MULTI | SWT.WRAP | SWT.READ_ONLY | SWT.V_SCROLL | SWT.BORDER);
		// A scroll bar that hides would not show that there is more.
		text.setScrollbarsMode(SWT.NONE);
		text.setAlwaysShowScrollBars(false);
		text.setMargins(6, 4, 6, 4);
		text.setData("org.clusterwright.id", id);
		return text;
	}

	static void show(StyledText text, String notes) {
		text.setText(notes);
		for (int i = 0; i < text.getLineCount(); i++) {
			String line = text.getLine(i);
			if (line.startsWith(BULLET)) {
				text.setLineWrapIndent(i, 1, text.getLineHeight() * 2 / 3);
			} else if (line.endsWith(":")) {
				text.setStyleRange(new StyleRange(text.getOffsetAtLine(i), line.length(), null, null, SWT.BOLD));
			}
		}
	}
}
