package org.clusterwright.remote.ui.resources;

import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.remote.ui.cluster.ClusterView;
import org.clusterwright.status.live.LiveNode;
import org.eclipse.jface.action.IContributionItem;
import org.eclipse.jface.viewers.IStructuredSelection;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.IWorkbenchWindow;
import org.eclipse.ui.actions.CompoundContributionItem;
import org.eclipse.ui.menus.IWorkbenchContribution;
import org.eclipse.ui.services.IServiceLocator;

/** Puts the menu of the selected nodes into the Cluster view. */
public final class SelectedNodesMenu extends CompoundContributionItem implements IWorkbenchContribution {
	private IServiceLocator services;

	@Override
	public void initialize(IServiceLocator locator) {
		services = locator;
	}

	@Override
	protected IContributionItem[] getContributionItems() {
		IWorkbenchPage page = services.getService(IWorkbenchWindow.class).getActivePage();
		IStructuredSelection selection = (IStructuredSelection) page.findView(ClusterView.ID).getSite()
				.getSelectionProvider().getSelection();
		List<LiveNode> nodes = Stream.of(selection.toArray()).map(LiveNode.class::cast).toList();
		return Operator.in(page).map(operator -> OperateMenu.ofNodes(operator, nodes)).orElse(List.of())
				.toArray(IContributionItem[]::new);
	}
}
