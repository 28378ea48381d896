package org.clusterwright.ui.diagram;

import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.DesignBar;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.ui.IPerspectiveDescriptor;
import org.eclipse.ui.IPerspectiveListener;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.PerspectiveAdapter;
import org.eclipse.ui.part.ViewPart;

/** The diagram of the active design: storage, or network and fencing. */
public final class DiagramView extends ViewPart {
	public static final String ID = "org.clusterwright.ui.diagram";
	/** The secondary ID of a view that has its own state, and starts with the network diagram. */
	public static final String CABLING = "cabling";
	/** The perspective that watches all nodes. */
	private static final String OPERATE = "org.clusterwright.rcp.operate";

	private final IPerspectiveListener perspectives = new PerspectiveAdapter() {
		@Override
		public void perspectiveActivated(IWorkbenchPage page, IPerspectiveDescriptor perspective) {
			followPerspective();
		}
	};
	private DiagramPanel panel;
	private Runnable leave = () -> {
	};

	@Override
	public void createPartControl(Composite parent) {
		DesignBar bar = new DesignBar(parent);
		panel = new DiagramPanel(parent, CABLING.equals(getViewSite().getSecondaryId()) ? CABLING : "view");
		PictureSelection.publish(this, panel.canvas);
		GridDataFactory.fillDefaults().grab(true, true).applyTo(panel);
		leave = ActiveDesign.follow(getSite().getPage(), design -> {
			bar.show(design);
			panel.follow(design);
		});
		getSite().getWorkbenchWindow().addPerspectiveListener(perspectives);
		followPerspective();
	}

	private void followPerspective() {
		IPerspectiveDescriptor perspective = getSite().getPage().getPerspective();
		if (!panel.isDisposed()) {
			panel.setOverview(perspective != null && perspective.getId().equals(OPERATE));
		}
	}

	@Override
	public void setFocus() {
		panel.setFocus();
	}

	@Override
	public void dispose() {
		getSite().getWorkbenchWindow().removePerspectiveListener(perspectives);
		leave.run();
		super.dispose();
	}
}
