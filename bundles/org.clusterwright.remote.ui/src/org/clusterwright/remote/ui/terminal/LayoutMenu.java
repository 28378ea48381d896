package org.clusterwright.remote.ui.terminal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.remote.ui.terminal.layout.Layout;
import org.clusterwright.remote.ui.terminal.layout.TutorialLayouts;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.status.live.LiveNode;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.OpenDesign;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.resources.IProject;
import org.eclipse.jface.action.IContributionItem;
import org.eclipse.osgi.util.NLS;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.IWorkbenchWindow;
import org.eclipse.ui.PlatformUI;
import org.eclipse.ui.actions.CompoundContributionItem;

/** The layouts that can be opened: the tutorial's, and those saved with the project. */
public final class LayoutMenu extends CompoundContributionItem {
	/** @param project absent for one that is made from the design */
	record Choice(String name, Layout layout, Optional<IProject> project) {
		void open(IWorkbenchPage page) {
			if (project.isEmpty() || LayoutQuestions.accepts(page.getWorkbenchWindow().getShell(), name, layout)) {
				cluster(page).ifPresent(c -> TerminalsView.shown(page).open(c, layout));
			}
		}
	}

	private static Optional<LiveCluster> cluster(IWorkbenchPage page) {
		return ActiveDesign.meant(page).flatMap(LiveClusters::of);
	}

	static List<Choice> choices(IWorkbenchPage page) {
		List<Choice> choices = new ArrayList<>();
		List<String> nodes = cluster(page).map(LiveCluster::nodes).orElse(List.of()).stream().filter(LiveNode::isInDesign).map(LiveNode::name).toList();
		Optional<OpenDesign> design = ActiveDesign.meant(page);
		if (!nodes.isEmpty()) {
			choices.add(new Choice(Messages.layout_logs, TutorialLayouts.commandsAndLogs(Messages.layout_logsTab, Messages.layout_syslog, nodes), Optional.empty()));
			List<String> bonds = design.map(LayoutMenu::bonds).orElse(List.of());
			if (!bonds.isEmpty()) {
				choices.add(new Choice(NLS.bind(Messages.layout_bonds, String.join(", ", bonds)), TutorialLayouts.bonds(Messages.layout_bondsTab, nodes, bonds), Optional.empty()));
			}
			choices.add(new Choice(Messages.layout_shells, TutorialLayouts.shells(Messages.layout_shellsTab, nodes), Optional.empty()));
			Optional<IProject> project = design.flatMap(OpenDesign::file).map(IFile::getProject);
			project.ifPresent(p -> SavedLayouts.of(p).forEach((name, layout) -> choices.add(new Choice(name, layout, project))));
		}
		return choices;
	}

	private static List<String> bonds(OpenDesign design) {
		return design.session().flatMap(ClusterSession::lastReadable).flatMap(s -> s.effective())
				.map(c -> c.networks().all().stream().filter(n -> !c.networks().onNic(n.link().value()).contains(n)).map(EffectiveNetwork::link).map(l -> l.value()).distinct().sorted().toList()).orElse(List.of());
	}

	@Override
	protected IContributionItem[] getContributionItems() {
		IWorkbenchWindow window = PlatformUI.getWorkbench().getActiveWorkbenchWindow();
		IWorkbenchPage page = window == null ? null : window.getActivePage();
		return page == null ? new IContributionItem[0] : choices(page).stream().map(c -> MenuActions.item(c.name(), () -> c.open(page))).toArray(IContributionItem[]::new);
	}
}
