package org.clusterwright.remote.ui.changes;

import org.eclipse.core.commands.AbstractHandler;
import org.eclipse.core.commands.ExecutionEvent;
import org.eclipse.core.commands.ExecutionException;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.PartInitException;
import org.eclipse.ui.handlers.HandlerUtil;

/** Shows the Changes view with a new plan, or with the drift. */
public final class PlanChangesHandler extends AbstractHandler {
	private static final String SHOW_DRIFT = "org.clusterwright.remote.ui.showDrift";

	@Override
	public Object execute(ExecutionEvent event) throws ExecutionException {
		try {
			IWorkbenchPage page = HandlerUtil.getActiveWorkbenchWindowChecked(event).getActivePage();
			ChangesView view = (ChangesView) page.showView(ChangesView.ID);
			if (event.getCommand().getId().equals(SHOW_DRIFT)) {
				view.showDrift();
			} else {
				view.plan();
			}
		} catch (PartInitException e) {
			throw new ExecutionException("the view does not open", e);
		}
		return null;
	}
}
