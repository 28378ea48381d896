package org.clusterwright.ui.design;

import org.clusterwright.ui.Controls;
import org.clusterwright.ui.Messages;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Link;

/** The line at the top of a view that names its design while that is in no editor, and opens it. */
public final class DesignBar {
	private static final int NARROW = 120;

	private final Link text;
	private WatchedDesign design;

	/** @param view gets a layout of one column; what is shown of the design is to fill the rest */
	public DesignBar(Composite view) {
		GridLayoutFactory.fillDefaults().spacing(0, 0).applyTo(view);
		text = new Link(view, SWT.WRAP);
		text.setData("org.clusterwright.id", "design.closed");
		GridDataFactory.fillDefaults().grab(true, false).indent(6, 4).hint(NARROW, SWT.DEFAULT).exclude(true).applyTo(text);
		text.setVisible(false);
		text.addListener(SWT.Selection, e -> design.open());
	}

	/** Null for none. */
	public void show(OpenDesign next) {
		if (text.isDisposed()) {
			return;
		}
		design = next instanceof WatchedDesign watched ? watched : null;
		if (design != null) {
			text.setText(NLS.bind(Messages.design_closed, Controls.literal(design.name())));
		}
		Controls.show(text, design != null);
		text.requestLayout();
	}
}
