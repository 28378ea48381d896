package org.clusterwright.remote.ui.logs;

import org.eclipse.core.commands.AbstractHandler;
import org.eclipse.core.commands.ExecutionEvent;
import org.eclipse.core.commands.ExecutionException;
import org.eclipse.ui.PartInitException;
import org.eclipse.ui.handlers.HandlerUtil;

/** Follows the logs of all nodes as one: what a node says is understood beside what the others say of it. */
public final class OpenLogHandler extends AbstractHandler {
	@Override
	public Object execute(ExecutionEvent event) throws ExecutionException {
		try {
			LogsView view = (LogsView) HandlerUtil.getActiveWorkbenchWindow(event).getActivePage().showView(LogsView.ID);
			view.followNodes();
		} catch (PartInitException e) {
			throw new ExecutionException("the logs cannot be shown", e);
		}
		return null;
	}
}
