package org.clusterwright.ui.export;

import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Label;

/** A question on the first page, with radio buttons for its answers. */
final class Question {
	private Question() {
	}

	/** Returns the parent of the answers. */
	static Composite ask(Composite page, String question, int columns) {
		Composite area = new Composite(page, SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, false).span(3, 1).applyTo(area);
		GridLayoutFactory.fillDefaults().numColumns(columns).spacing(16, 2).extendedMargins(0, 0, 0, 6).applyTo(area);
		Label label = new Label(area, SWT.NONE);
		label.setText(question);
		label.setFont(JFaceResources.getFontRegistry().getBold(JFaceResources.DIALOG_FONT));
		GridDataFactory.swtDefaults().span(columns, 1).applyTo(label);
		return area;
	}

	static Button answer(Composite area, String title, String id) {
		Button button = new Button(area, SWT.RADIO);
		button.setText(title);
		button.setData("org.clusterwright.id", id);
		return button;
	}
}
