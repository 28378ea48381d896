package org.clusterwright.remote.ui.status;

import org.clusterwright.remote.ui.resources.ResourcesView;
import org.eclipse.core.commands.AbstractHandler;
import org.eclipse.core.commands.ExecutionEvent;
import org.eclipse.core.commands.ExecutionException;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.PartInitException;
import org.eclipse.ui.handlers.HandlerUtil;

/** Shows what runs where. */
public final class ShowResourcesHandler extends AbstractHandler {
	@Override
	public Object execute(ExecutionEvent event) throws ExecutionException {
		try {
			IWorkbenchPage page = HandlerUtil.getActiveWorkbenchWindowChecked(event).getActivePage();
			if (page.getPerspective().getId().equals("org.clusterwright.rcp.operate")) {
				((StatusView) page.showView(StatusView.ID)).showResources();
			} else {
				// Below an editor, the Status view is too low for the tree.
				page.showView(ResourcesView.ID);
			}
		} catch (PartInitException e) {
			throw new ExecutionException("the view does not open", e);
		}
		return null;
	}
}
