package org.clusterwright.remote.ui.resources;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.apply.desk.BoxRows;
import org.clusterwright.apply.operate.PlacedRow;
import org.clusterwright.apply.operate.PlacedRow.Type;
import org.clusterwright.apply.operate.Request;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.Shape;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.whatif.PartBoxes;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.failure.Part;
import org.clusterwright.remote.ui.cluster.ClusterCommand;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.remote.ui.console.GuestCommand;
import org.clusterwright.remote.ui.practice.FaultMenu;
import org.clusterwright.remote.ui.terminal.TerminalsView;
import org.clusterwright.status.live.LiveNode;
import org.eclipse.jface.action.Action;
import org.eclipse.jface.action.ActionContributionItem;
import org.eclipse.jface.action.IContributionItem;
import org.eclipse.jface.action.MenuManager;
import org.eclipse.jface.action.Separator;

/**
 * The menu of a node, a resource or the cluster, wherever it is shown. It has at most seven items, which leaves three
 * to a diagram.
 */
public final class OperateMenu {
	private static final Set<Shape.Kind> OF_NODE = Set.of(Shape.Kind.NODE, Shape.Kind.TITLE);

	private final Operator operator;
	private final List<IContributionItem> items = new ArrayList<>();

	private OperateMenu(Operator operator) {
		this.operator = operator;
	}

	static List<IContributionItem> ofRow(Operator operator, PlacedRow row) {
		OperateMenu menu = new OperateMenu(operator);
		menu.addActions(row);
		menu.addViews(row);
		return menu.items;
	}

	/** For the More button. The main actions are buttons beside it, so the others need no submenu. */
	static List<IContributionItem> ofMore(Operator operator, PlacedRow row) {
		OperateMenu menu = new OperateMenu(operator);
		if (!FollowedResources.of(operator.cluster()).isSilent()) {
			row.otherActions().stream().map(menu::item).forEach(menu.items::add);
			menu.items.add(new Separator());
		}
		menu.addViews(row);
		return menu.items;
	}

	private void addViews(PlacedRow row) {
		switch (row.type()) {
		case NODE -> addOfNodes(operator.cluster().node(row.name()).stream().toList(), List.of());
		case CLUSTER, HEADING -> addOfNodes(List.of(), List.of());
		default -> addOfResource(row);
		}
	}

	/** Actions are for one node at a time. */
	static List<IContributionItem> ofNodes(Operator operator, List<LiveNode> nodes) {
		OperateMenu menu = new OperateMenu(operator);
		operator.reading().stream().flatMap(reading -> reading.rows().stream())
				.filter(row -> nodes.size() == 1 && row.type() == Type.NODE
						&& row.name().equals(nodes.getFirst().name()))
				.findFirst().ifPresentOrElse(menu::addActions, menu::addStatus);
		menu.addOfNodes(nodes, List.of());
		return menu.items;
	}

	/** @param selected empty for the diagram's background */
	public static List<IContributionItem> ofBox(Operator operator, Scene scene, Optional<Box> selected) {
		Optional<String> node = selected.flatMap(scene::node);
		List<LiveNode> nodes = node.flatMap(operator.cluster()::node).stream().toList();
		Optional<EffectiveCluster> design = Operator.snapshot(operator.design()).flatMap(ClusterSnapshot::effective);
		if (selected.isEmpty() || design.isEmpty() || OF_NODE.contains(selected.get().kind())) {
			return ofNodes(operator, nodes);
		}
		Optional<PlacedRow> row = operator.reading()
				.flatMap(last -> BoxRows.find(selected.get(), node, design.get(), last.design(), last.rows()));
		if (row.isPresent()) {
			return ofRow(operator, row.get());
		}
		OperateMenu menu = new OperateMenu(operator);
		menu.addStatus();
		menu.addOfNodes(nodes, new PartBoxes(scene).at(selected.get(), design.get()).stream().map(Part::name).toList());
		return menu.items;
	}

	private void addStatus() {
		items.add(item(Messages.showStatus, operator::showStatus));
	}

	private void addActions(PlacedRow row) {
		if (FollowedResources.of(operator.cluster()).isSilent()) {
			items.add(item(FollowedResources.START));
		} else {
			row.mainActions().stream().map(this::item).forEach(items::add);
			addSubmenu(Messages.moreActions, row.otherActions().stream().map(this::item).toList());
		}
		items.add(new Separator());
	}

	private void addOfResource(PlacedRow row) {
		operator.why(row).ifPresent(explain -> items.add(item(Messages.why, explain)));
		if (row.type() == Type.GUEST) {
			addSubmenu(Messages.guest, Stream.of(GuestCommand.values())
					.map(command -> item(command.label(), () -> operator.open(command, row))).toList());
		}
		items.add(item(Messages.showLog, operator::showLog));
		operator.place(row).ifPresent(at -> items.add(item(Messages.showInDesign, () -> operator.showInDesign(at))));
	}

	/** @param parts the names of those that are selected, and can fail */
	private void addOfNodes(List<LiveNode> nodes, List<String> parts) {
		if (!nodes.isEmpty()) {
			items.add(item(Messages.openTerminal, () -> TerminalsView.shown(operator.page()).open(nodes)));
		}
		items.add(item(Messages.showLog, operator::showLog));
		if (!nodes.isEmpty()) {
			addConnection(nodes);
		}
		LiveClusters.practice(operator.cluster()).ifPresent(practice -> addSubmenu(Messages.faults,
				FaultMenu.items(practice, nodes.stream().findFirst().map(LiveNode::name), parts)));
	}

	private void addConnection(List<LiveNode> nodes) {
		List<IContributionItem> entries = new ArrayList<>(List.of(
				item(Messages.hostConnect, () -> nodes.forEach(LiveNode::connect)),
				item(Messages.hostDisconnect, () -> nodes.forEach(LiveNode::disconnect)),
				item(Messages.hostSettings, () -> ClusterCommand.editHost(operator.shell(), nodes.getFirst()))));
		if (nodes.stream().noneMatch(LiveNode::isInDesign)) {
			entries.add(item(Messages.hostRemove, () -> nodes.forEach(ClusterCommand::remove)));
		}
		addSubmenu(Messages.hostMenu, entries);
	}

	private void addSubmenu(String label, List<IContributionItem> entries) {
		if (!entries.isEmpty()) {
			MenuManager submenu = new MenuManager(label);
			entries.forEach(submenu::add);
			items.add(submenu);
		}
	}

	private IContributionItem item(Request request) {
		return item(ActionLabels.of(request), () -> operator.open(request));
	}

	private static IContributionItem item(String label, Runnable work) {
		return new ActionContributionItem(new Action(label) {
			@Override
			public void run() {
				work.run();
			}
		});
	}
}
