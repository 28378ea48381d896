package org.clusterwright.rcp;

import org.clusterwright.ui.diagram.DiagramView;
import org.clusterwright.ui.help.HelpView;
import org.clusterwright.ui.whatif.WhatIfView;
import org.eclipse.ui.IFolderLayout;
import org.eclipse.ui.IPageLayout;
import org.eclipse.ui.IPerspectiveFactory;

/** Failures and their timeline below the diagram, with all the room there is. An editor that is opened comes up beside the diagram. */
public final class WhatIfPerspective implements IPerspectiveFactory {
	@Override
	public void createInitialLayout(IPageLayout layout) {
		layout.setEditorAreaVisible(false);
		String editors = layout.getEditorArea();
		IFolderLayout failures = layout.createFolder("failures", IPageLayout.BOTTOM, 0.58f, editors);
		failures.addView(WhatIfView.ID);
		failures.addPlaceholder(IPageLayout.ID_PROBLEM_VIEW);
		failures.addPlaceholder(IPageLayout.ID_PROGRESS_VIEW);
		IFolderLayout diagram = layout.createFolder("diagram", IPageLayout.RIGHT, 0.5f, editors);
		diagram.addView(DiagramView.ID + ":" + DiagramView.CABLING);
		diagram.addPlaceholder(HelpView.ID);
		for (String view : new String[] { WhatIfView.ID, IPageLayout.ID_PROBLEM_VIEW, HelpView.ID, IPageLayout.ID_PROGRESS_VIEW }) {
			layout.addShowViewShortcut(view);
		}
	}
}
