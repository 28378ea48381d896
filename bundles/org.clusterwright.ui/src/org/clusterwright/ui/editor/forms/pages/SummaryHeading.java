package org.clusterwright.ui.editor.forms.pages;

import org.clusterwright.ui.editor.forms.DesignFormPage;
import org.clusterwright.ui.editor.forms.FormSection;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Link;

/** A title on the Overview page, followed by a remark that may have a link. */
final class SummaryHeading {
	private final Label title;
	private final Link remark;

	SummaryHeading(DesignFormPage page, Composite parent, String id, Runnable follow) {
		Composite row = page.toolkit().createComposite(parent);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(row);
		GridLayoutFactory.fillDefaults().numColumns(2).spacing(8, 0).applyTo(row);
		title = page.toolkit().createLabel(row, "");
		title.setFont(JFaceResources.getFontRegistry().getBold(JFaceResources.DIALOG_FONT));
		GridDataFactory.swtDefaults().align(SWT.BEGINNING, SWT.BEGINNING).applyTo(title);
		remark = new Link(row, SWT.NONE);
		remark.setData("org.clusterwright.id", id);
		page.toolkit().adapt(remark, true, false);
		remark.addListener(SWT.Selection, _ -> follow.run());
		GridDataFactory.fillDefaults().grab(true, false).hint(FormSection.characters(remark, 20), SWT.DEFAULT)
				.applyTo(remark);
	}

	/** Returns whether anything has changed. */
	boolean show(String nextTitle, String nextRemark) {
		if (title.getText().equals(nextTitle) && remark.getText().equals(nextRemark)) {
			return false;
		}
		title.setText(nextTitle);
		remark.setText(nextRemark);
		return true;
	}

	void setFocus() {
		remark.setFocus();
	}
}
