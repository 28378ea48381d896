package org.clusterwright.remote.ui.changes;

import java.util.List;

import org.clusterwright.apply.desk.ChangeDesk;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.history.VersionsInput;
import org.eclipse.core.commands.AbstractHandler;
import org.eclipse.core.commands.ExecutionEvent;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.handlers.HandlerUtil;

/** Compares the design with the one that was last applied, by anybody. The nodes' history has it. */
public final class CompareAppliedHandler extends AbstractHandler {
	@Override
	public Object execute(ExecutionEvent event) {
		IWorkbenchPage page = HandlerUtil.getActiveWorkbenchWindow(event).getActivePage();
		ActiveDesign.in(page).ifPresent(design -> LiveClusters.of(design).ifPresent(cluster -> Changes.textOf(design)
				.ifPresent(text -> {
					ChangeDesk desk = Changes.of(cluster).desk();
					VersionsInput.open(page, design.file().orElseThrow(), text, () -> List.of(desk.lastApplied(text)));
				})));
		return null;
	}
}
