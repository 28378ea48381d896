package org.clusterwright.remote.ui.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.model.failure.Part;
import org.clusterwright.remote.ui.practice.FaultMenu;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.OpenDesign;
import org.clusterwright.ui.diagram.PictureSelection;
import org.clusterwright.ui.selection.SelectedNodes;
import org.eclipse.jface.action.IContributionItem;
import org.eclipse.jface.action.Separator;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.PlatformUI;
import org.eclipse.ui.actions.CompoundContributionItem;

/**
 * Breaks and heals what is selected in the Cluster view or a diagram. It is empty while the window shows the site.
 *
 * @deprecated the menu of a node or a part has these entries
 */
@Deprecated
public final class PracticeMenu extends CompoundContributionItem {
	@Override
	protected IContributionItem[] getContributionItems() {
		IWorkbenchPage page = PlatformUI.getWorkbench().getActiveWorkbenchWindow().getActivePage();
		List<IContributionItem> items = new ArrayList<>();
		ActiveDesign.meant(page).ifPresent(design -> LiveClusters.of(design).flatMap(LiveClusters::practice)
				.ifPresent(practice -> items.addAll(FaultMenu.items(practice, node(page), selectedParts(design)))));
		if (!items.isEmpty()) {
			items.addFirst(new Separator());
			items.add(new Separator());
		}
		return items.toArray(IContributionItem[]::new);
	}

	private static Optional<String> node(IWorkbenchPage page) {
		return SelectedNodes.in(page).stream().findFirst();
	}

	private static List<String> selectedParts(OpenDesign design) {
		return design.session().flatMap(ClusterSession::lastReadable).flatMap(s -> s.effective()).map(PictureSelection::parts).orElse(List.of()).stream().map(Part::name).toList();
	}
}
