package org.clusterwright.ui.diagram;

import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.DesignBar;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.ui.part.ViewPart;

/** The diagram of the active design: storage, or network and fencing. */
public final class DiagramView extends ViewPart {
	public static final String ID = "org.clusterwright.ui.diagram";
	/** The secondary ID of a view that has its own state, and starts with the network diagram. */
	public static final String CABLING = "cabling";

	private DiagramPanel panel;
	private Runnable leave = () -> {
	};

	@Override
	public void createPartControl(Composite parent) {
		DesignBar bar = new DesignBar(parent);
		panel = new DiagramPanel(parent, CABLING.equals(getViewSite().getSecondaryId()) ? CABLING : "view");
		GridDataFactory.fillDefaults().grab(true, true).applyTo(panel);
		leave = ActiveDesign.follow(getSite().getPage(), design -> {
			bar.show(design);
			panel.follow(design);
		});
	}

	@Override
	public void setFocus() {
		panel.setFocus();
	}

	@Override
	public void dispose() {
		leave.run();
		super.dispose();
	}
}
