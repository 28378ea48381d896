package org.clusterwright.core.diagram;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.core.diagram.Shape.Link;
import org.clusterwright.core.diagram.Shape.LinkKind;
import org.clusterwright.core.diagram.Shape.Mark;
import org.clusterwright.core.diagram.Shape.Point;
import org.clusterwright.model.connections.ReplicationNetworks;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.ReplicaHost;
import org.clusterwright.model.effective.ReplicatedResource;

/**
 * The storage of all nodes, in the style of the tutorial's figure. Two nodes are mirrored around the storage network. More are drawn in rows, with a line
 * for each DRBD resource; its label names the hosts that are not in the row.
 */
public final class StorageScene {
	private static final int GAP = 3;
	private static final int LANE = 3;
	private static final int FIRST_LINE = 4;
	private static final int MOST_NAMED = 2;

	private final EffectiveCluster cluster;
	private final List<Shape> shapes = new ArrayList<>();

	private StorageScene(EffectiveCluster cluster) {
		this.cluster = cluster;
	}

	/** @param sizes whether boxes show sizes */
	public static Scene of(EffectiveCluster cluster, boolean sizes) {
		return of(cluster, DiagramOptions.ALL.withSizes(sizes));
	}

	public static Scene of(EffectiveCluster cluster, DiagramOptions options) {
		return new StorageAppendix(cluster, options, UnaryOperator.identity()).below(new StorageScene(cluster).build(options, false));
	}

	private Scene build(DiagramOptions options, boolean isUpright) {
		List<StorageStack> stacks = options.nodes(cluster).stream().map(new StorageStacks(cluster, options)::of).toList();
		List<EffectiveNetwork> networks = new ReplicationNetworks(cluster).all();
		int rows = networks.stream().findFirst().filter(n -> networks.size() == 1 && stacks.size() == 2 && cluster.nodes().size() == 2)
				.map(network -> isUpright ? uprightPair(stacks, network) : pair(stacks, network))
				.orElseGet(() -> rows(stacks, isUpright));
		int width = shapes.stream().mapToInt(s -> s instanceof Box b ? b.x() + b.width() : 0).max().orElse(0);
		return new Scene("Storage of " + cluster.name().value(), width, rows * Grid.ROW + Grid.ROW / 2, true, shapes);
	}

	/** Returns the height in grid rows, as do the methods below. */
	private int pair(List<StorageStack> stacks, EffectiveNetwork network) {
		NodeFigure.Port port = new NodeFigure.Port(network.linkTitle(), network.design());
		List<NodeFigure> nodes = stacks.stream().map(s -> new NodeFigure(s, Optional.of(port.name()))).toList();
		int bottom = nodes.stream().mapToInt(n -> n.lastRow() + n.rowsOfPort(port.name())).max().orElseThrow();
		NetworkBox middle = new NetworkBox(network);
		shapes.addAll(nodes.getFirst().shapes(0, false, bottom, Optional.of(port)));
		shapes.addAll(nodes.getLast().shapes(nodes.getFirst().width() + middle.gap(), true, bottom, Optional.of(port)));
		shapes.addAll(middle.shapes(nodes.getFirst().width(), bottom));
		return bottom + 1;
	}

	private int uprightPair(List<StorageStack> stacks, EffectiveNetwork network) {
		NodeFigure.Port port = new NodeFigure.Port(network.linkTitle(), network.design());
		List<NodeFigure> nodes = stacks.stream().map(s -> new NodeFigure(s, Optional.of(port.name()))).toList();
		int bottom = nodes.stream().mapToInt(n -> n.lastRow() + n.rowsOfPort(port.name())).max().orElseThrow();
		int width = nodes.stream().mapToInt(NodeFigure::width).max().orElseThrow();
		int pitch = bottom + 2;
		for (int i = 0; i < nodes.size(); i++) {
			int first = shapes.size();
			shapes.addAll(nodes.get(i).shapes(width - nodes.get(i).width(), false, bottom, Optional.of(port)));
			Rows.lower(shapes.subList(first, shapes.size()), i * pitch);
		}
		shapes.addAll(new NetworkBox(network).besideBoth(width, bottom, pitch + bottom));
		return pitch + bottom + 1;
	}

	private int rows(List<StorageStack> stacks, boolean isUpright) {
		List<NodeFigure> nodes = stacks.stream().map(s -> new NodeFigure(s, Optional.empty())).toList();
		int columns = GAP + (int) nodes.stream().mapToInt(NodeFigure::width).average().orElse(0);
		int rows = 2 * GAP + nodes.stream().mapToInt(NodeFigure::lastRow).max().orElse(0);
		// Hosts that replicate to each other are usually neighbors in the design.
		int together = cluster.replication().resources().stream().mapToInt(r -> r.hosts().size()).filter(n -> n == 2 || n == 3).findFirst().orElse(1);
		int top = 0;
		List<List<NodeFigure>> wrapped = isUpright ? nodes.stream().map(List::of).toList()
				: Rows.wrap(nodes, columns, rows, together);
		for (List<NodeFigure> row : wrapped) {
			int first = shapes.size();
			int height = row(row);
			Rows.lower(shapes.subList(first, shapes.size()), top);
			top += height + 2;
		}
		return top - 2;
	}

	private int row(List<NodeFigure> figures) {
		List<EffectiveNode> row = figures.stream().map(NodeFigure::node).toList();
		int bottom = figures.stream().mapToInt(NodeFigure::lastRow).max().orElse(0) + 1;
		List<Integer> columns = new ArrayList<>(List.of(0));
		for (NodeFigure figure : figures) {
			shapes.addAll(figure.shapes(columns.getLast(), false, bottom, Optional.empty()));
			int label = resourcesOn(figure.node()).mapToInt(r -> Grid.widthOf(label(r, row))).max().orElse(0);
			// The longest label must fit between this node's lines and those of the next.
			columns.add(columns.getLast() + Math.max(figure.width() + GAP, labelColumn(figure.node()) + label + 2 - FIRST_LINE));
		}
		List<ReplicationLine> lines = ReplicationLine.arranged(cluster, row);
		lines.forEach(line -> draw(line, row, columns, bottom));
		return bottom + 1 + lines.stream().mapToInt(l -> 2 * l.lane() + 2).max().orElse(0);
	}

	private Stream<ReplicatedResource> resourcesOn(EffectiveNode node) {
		return cluster.replication().resources().stream().filter(r -> r.isOn(node));
	}

	/** Labels start to the right of all lines of a node. */
	private int labelColumn(EffectiveNode node) {
		return FIRST_LINE + LANE * (int) resourcesOn(node).count() + 1;
	}

	private String label(ReplicatedResource resource, List<EffectiveNode> row) {
		List<String> others = resource.hosts().stream().map(ReplicaHost::node).filter(n -> !row.contains(n)).map(n -> n.name().value()).toList();
		return resource.name().value() + new ReplicationNetworks(cluster).of(resource).stream().map(n -> " " + n.linkTitle()).collect(Collectors.joining(","))
				+ (others.isEmpty() ? "" : " to " + (others.size() > MOST_NAMED ? others.size() + " more nodes" : String.join(", ", others)));
	}

	private void draw(ReplicationLine line, List<EffectiveNode> nodes, List<Integer> columns, int bottom) {
		ReplicatedResource resource = line.resource();
		String label = label(resource, nodes);
		int row = bottom + 2 + 2 * line.lane();
		int width = Grid.widthOf(label);
		int at = columns.get(line.hosts().getFirst()) + labelColumn(nodes.get(line.hosts().getFirst()));
		List<String> tip = List.of("DRBD resource " + resource.name().value(),
				"replicated between " + String.join(", ", cluster.nodes().stream().filter(resource::isOn).map(n -> n.name().value()).toList()));
		for (int i = 0; i < line.hosts().size(); i++) {
			int end = columns.get(line.hosts().get(i)) + FIRST_LINE + LANE * line.places().get(i);
			List<Point> points = List.of(Grid.middle(end, bottom), Grid.middle(end, row), Grid.middle(end <= at ? at : at + width - 1, row));
			shapes.add(new Link(points, LinkKind.REPLICATION, Optional.of(resource.design()), tip));
		}
		shapes.add(Grid.box(at, row, width, Kind.BOND, label, Mark.NONE, Optional.of(resource.design()), tip));
	}
}
