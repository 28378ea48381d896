package org.clusterwright.remote.ui.changes;

import org.eclipse.core.commands.AbstractHandler;
import org.eclipse.core.commands.ExecutionEvent;
import org.eclipse.core.commands.ExecutionException;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.PartInitException;
import org.eclipse.ui.handlers.HandlerUtil;

/** Shows the Drift page of the Changes view. */
public final class ShowDriftHandler extends AbstractHandler {
	@Override
	public Object execute(ExecutionEvent event) throws ExecutionException {
		try {
			IWorkbenchPage page = HandlerUtil.getActiveWorkbenchWindowChecked(event).getActivePage();
			((ChangesView) page.showView(ChangesView.ID)).showDrift();
		} catch (PartInitException e) {
			throw new ExecutionException("the view does not open", e);
		}
		return null;
	}
}
