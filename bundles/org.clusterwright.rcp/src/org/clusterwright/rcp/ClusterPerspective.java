package org.clusterwright.rcp;

import org.clusterwright.remote.ui.changes.ChangesView;
import org.clusterwright.remote.ui.cluster.ClusterView;
import org.clusterwright.remote.ui.resources.ResourcesView;
import org.clusterwright.remote.ui.runbook.RunbookView;
import org.clusterwright.remote.ui.status.StatusView;
import org.clusterwright.ui.browse.DesignsView;
import org.clusterwright.ui.diagram.DiagramView;
import org.clusterwright.ui.help.GuideView;
import org.clusterwright.ui.help.HelpView;
import org.clusterwright.ui.preview.GeneratedView;
import org.clusterwright.ui.start.TourView;
import org.clusterwright.ui.whatif.WhatIfView;
import org.eclipse.ui.IPageLayout;
import org.eclipse.ui.IPerspectiveFactory;
import org.eclipse.ui.IPlaceholderFolderLayout;

/** The design with its files, at full height. {@link ProblemCount} opens its problems below it. */
public final class ClusterPerspective implements IPerspectiveFactory {
	public static final String ID = "org.clusterwright.rcp.cluster";
	static final String ERROR_LOG = "org.eclipse.pde.runtime.LogView";

	@Override
	public void createInitialLayout(IPageLayout layout) {
		String editors = layout.getEditorArea();
		layout.createPlaceholderFolder("left", IPageLayout.LEFT, 0.2f, editors).addPlaceholder(DesignsView.ID);
		layout.createPlaceholderFolder("outline", IPageLayout.BOTTOM, 0.55f, "left")
				.addPlaceholder(IPageLayout.ID_OUTLINE);
		IPlaceholderFolderLayout below = layout.createPlaceholderFolder("below", IPageLayout.BOTTOM, 0.78f, editors);
		below.addPlaceholder(IPageLayout.ID_PROBLEM_VIEW);
		below.addPlaceholder(WhatIfView.ID);
		below.addPlaceholder(TourView.ID);
		below.addPlaceholder(ClusterView.ID);
		below.addPlaceholder(OperatePerspective.TERMINALS);
		below.addPlaceholder(OperatePerspective.TERMINALS + ":*");
		below.addPlaceholder(OperatePerspective.LOGS);
		below.addPlaceholder(OperatePerspective.LOGS + ":*");
		below.addPlaceholder(IPageLayout.ID_PROGRESS_VIEW);
		below.addPlaceholder(ERROR_LOG);
		IPlaceholderFolderLayout right = layout.createPlaceholderFolder("right", IPageLayout.RIGHT, 0.58f, editors);
		right.addPlaceholder(GeneratedView.ID);
		right.addPlaceholder(DiagramView.ID);
		right.addPlaceholder(RunbookView.ID);
		right.addPlaceholder(StatusView.ID);
		right.addPlaceholder(ResourcesView.ID);
		right.addPlaceholder(ChangesView.ID);
		layout.addShowViewShortcut(ChangesView.ID);
		right.addPlaceholder(HelpView.ID);
		// A guide links to the help, so neither may cover the other.
		layout.createPlaceholderFolder("guide", IPageLayout.TOP, 0.4f, "right").addPlaceholder(GuideView.ID);
		for (String view : new String[] { DesignsView.ID, IPageLayout.ID_OUTLINE, IPageLayout.ID_PROBLEM_VIEW, DiagramView.ID,
				GeneratedView.ID, ClusterView.ID, StatusView.ID, OperatePerspective.TERMINALS, OperatePerspective.LOGS, IPageLayout.ID_PROGRESS_VIEW }) {
			layout.addShowViewShortcut(view);
		}
	}
}
