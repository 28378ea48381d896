package org.clusterwright.ui.wizards;

import java.util.Arrays;

import org.clusterwright.ui.Colours;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;

/** The text of the design so far. It scrolls to what the last answer changed. */
final class DesignPreview {
	private static final int CONTEXT_LINES = 3;

	private final StyledText text;

	DesignPreview(Composite parent, String id) {
		text = new StyledText(parent, SWT.V_SCROLL | SWT.H_SCROLL | SWT.BORDER);
		text.setEditable(false);
		text.setFont(JFaceResources.getTextFont());
		text.setMargins(6, 4, 6, 4);
		text.setData(AnswerField.ID, "newDesign." + id);
		text.addListener(SWT.Traverse, e -> e.doit |= e.detail == SWT.TRAVERSE_TAB_NEXT || e.detail == SWT.TRAVERSE_TAB_PREVIOUS);
	}

	Control control() {
		return text;
	}

	void show(String design) {
		int change = Arrays.mismatch(text.getText().toCharArray(), design.toCharArray());
		if (change >= 0) {
			text.setText(design);
			text.setStyleRanges(Colours.ofDesign(design));
			reveal(change);
		}
	}

	void reveal(int offset) {
		text.setTopIndex(Math.max(0, text.getLineAtOffset(Math.clamp(offset, 0, text.getCharCount())) - CONTEXT_LINES));
	}
}
