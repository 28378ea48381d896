package org.clusterwright.rcp;

import org.clusterwright.remote.ui.changes.ChangesView;
import org.clusterwright.remote.ui.cluster.ClusterView;
import org.clusterwright.remote.ui.resources.ResourcesView;
import org.clusterwright.remote.ui.runbook.RunbookView;
import org.clusterwright.remote.ui.status.StatusView;
import org.clusterwright.ui.diagram.DiagramView;
import org.clusterwright.ui.help.GuideView;
import org.clusterwright.ui.help.HelpView;
import org.clusterwright.ui.whatif.WhatIfView;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.widgets.Display;
import org.eclipse.ui.IFolderLayout;
import org.eclipse.ui.IPageLayout;
import org.eclipse.ui.IPerspectiveFactory;
import org.eclipse.ui.IPlaceholderFolderLayout;

/**
 * The running cluster: on the left how it is and what runs where, on the right its diagram, terminals, logs,
 * changes and connections. The design is not edited here; an editor that is opened comes up all the same.
 */
public final class OperatePerspective implements IPerspectiveFactory {
	public static final String ID = "org.clusterwright.rcp.operate";
	/** Views of the running cluster. */
	static final String TERMINALS = "org.clusterwright.remote.ui.terminals";
	static final String LOGS = "org.clusterwright.remote.ui.logs";
	private static final float STATUS_SHARE = 0.45f;
	/** The screen's height, in lines of text, from which a terminal has room below the logs or the diagram. */
	private static final int TERMINALS_BELOW_LINES = 55;

	@Override
	public void createInitialLayout(IPageLayout layout) {
		layout.setEditorAreaVisible(false);
		String editors = layout.getEditorArea();
		Rectangle screen = Display.getCurrent().getPrimaryMonitor().getClientArea();
		float line = lineHeight();
		IFolderLayout status = layout.createFolder("status", IPageLayout.LEFT, STATUS_SHARE, editors);
		status.addView(StatusView.ID);
		status.addPlaceholder(ResourcesView.ID);
		status.addView(RunbookView.ID);
		status.addPlaceholder(WhatIfView.ID);
		status.addPlaceholder(IPageLayout.ID_PROBLEM_VIEW);
		// Tabs, since the diagram, a plan and a verdict each need the height.
		IFolderLayout work = layout.createFolder("work", IPageLayout.TOP, 0.5f, editors);
		work.addView(DiagramView.ID);
		work.addView(ClusterView.ID);
		work.addPlaceholder(LOGS);
		work.addPlaceholder(LOGS + ":*");
		work.addPlaceholder(ChangesView.ID);
		work.addPlaceholder(HelpView.ID);
		work.addPlaceholder(GuideView.ID);
		IPlaceholderFolderLayout terminals = screen.height / line < TERMINALS_BELOW_LINES ? work
				: layout.createPlaceholderFolder("terminals", IPageLayout.BOTTOM, 0.5f, editors);
		terminals.addPlaceholder(TERMINALS);
		terminals.addPlaceholder(TERMINALS + ":*");
		layout.addShowViewShortcut(ChangesView.ID);
		for (String view : new String[] { ClusterView.ID, StatusView.ID, RunbookView.ID, TERMINALS, LOGS, DiagramView.ID, IPageLayout.ID_PROBLEM_VIEW, HelpView.ID, GuideView.ID, IPageLayout.ID_PROGRESS_VIEW }) {
			layout.addShowViewShortcut(view);
		}
	}

	private static int lineHeight() {
		GC gc = new GC(Display.getCurrent());
		int height = gc.getFontMetrics().getHeight();
		gc.dispose();
		return height;
	}
}
