package org.clusterwright.remote.ui.terminal;

import java.util.List;
import org.clusterwright.remote.ui.cluster.LiveNodes;
import org.clusterwright.status.live.LiveNode;
import org.eclipse.core.commands.AbstractHandler;
import org.eclipse.core.commands.ExecutionEvent;
import org.eclipse.ui.handlers.HandlerUtil;

/** Opens a terminal on each node that the command is about. */
public final class OpenTerminalHandler extends AbstractHandler {
	@Override
	public Object execute(ExecutionEvent event) {
		List<LiveNode> nodes = LiveNodes.of(event);
		if (!nodes.isEmpty()) {
			TerminalsView.shown(HandlerUtil.getActiveWorkbenchWindow(event).getActivePage()).open(nodes);
		}
		return null;
	}
}
