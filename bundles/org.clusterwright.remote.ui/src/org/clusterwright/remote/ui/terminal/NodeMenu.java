package org.clusterwright.remote.ui.terminal;

import java.util.List;
import org.clusterwright.status.live.LiveCluster;
import org.eclipse.jface.action.IContributionItem;
import org.eclipse.ui.PlatformUI;
import org.eclipse.ui.actions.CompoundContributionItem;

/** The nodes on which a terminal can be opened. */
public final class NodeMenu extends CompoundContributionItem {
	@Override
	protected IContributionItem[] getContributionItems() {
		return TerminalCommand.view(PlatformUI.getWorkbench().getActiveWorkbenchWindow())
				.map(view -> view.cluster().map(LiveCluster::nodes).orElse(List.of()).stream().map(n -> MenuActions.item(n.name(), () -> view.open(List.of(n))))).stream().flatMap(s -> s)
				.toArray(IContributionItem[]::new);
	}
}
