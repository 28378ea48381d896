package org.clusterwright.core.diagram;

import java.util.List;
import java.util.Optional;

import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.core.diagram.Shape.Mark;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.eclipse.emf.ecore.EObject;

/** What all arrangements of a storage diagram have in common. All nodes have the same width. */
final class StorageContents {
	static final String TITLE = "Storage of ";
	private static final int LEAST_WIDTH = 240;

	private final EffectiveCluster cluster;
	private final List<EffectiveNode> nodes;
	private final List<NodeStorageLayout> layouts;
	private final List<PeerLine> lines;
	private final List<List<StorageAppendix.Cell>> notes;
	private final int width;

	StorageContents(EffectiveCluster cluster, DiagramOptions options) {
		this.cluster = cluster;
		nodes = options.nodes(cluster);
		StorageStacks stacks = new StorageStacks(cluster, options);
		List<List<StoragePart>> trees = nodes.stream().map(node -> StorageTree.devices(cluster, stacks, node)).toList();
		int header = nodes.stream().mapToInt(node -> TextWidth.of(StorageFrame.name(node, Kind.TITLE))).max().orElse(0)
				+ port().map(NodeStorageLayout::width).orElse(0) + 3 * NodeStorageLayout.MARGIN;
		width = trees.stream().mapToInt(NodeStorageLayout::leastWidth).reduce(Math.max(LEAST_WIDTH, header), Math::max);
		layouts = trees.stream().map(devices -> new NodeStorageLayout(devices, width)).toList();
		lines = PeerLine.of(layouts);
		notes = new StorageAppendix(cluster, options).entries();
	}

	String title() {
		return TITLE + cluster.name().value();
	}

	List<EffectiveNode> nodes() {
		return nodes;
	}

	NodeStorageLayout layout(int node) {
		return layouts.get(node);
	}

	List<PeerLine> lines() {
		return lines;
	}

	List<List<StorageAppendix.Cell>> notes() {
		return notes;
	}

	int width() {
		return width;
	}

	/** Of the highest of some nodes; {@code to} is exclusive. */
	int height(int from, int to) {
		return layouts.subList(from, to).stream().mapToInt(NodeStorageLayout::height).max().orElse(0);
	}

	/** The label of a line that is drawn between some nodes only. It names the resource's other hosts. */
	Labeled label(PeerLine line, int from, int to) {
		EObject element = line.ends().getFirst().part().box().element().orElseThrow();
		return line.label(cluster.replication().resources().stream().filter(resource -> resource.design() == element)
				.flatMap(resource -> resource.hosts().stream())
				.filter(host -> !nodes.subList(from, to).contains(host.node()))
				.map(host -> host.node().name().value()).toList());
	}

	/** The bond or NIC that DRBD replicates over. */
	Optional<Labeled> port() {
		return cluster.networks().replicationNetwork().map(network -> Labeled.of(Kind.BOND, network.design(), Mark.NONE,
				List.of("carries DRBD replication over " + network.label().value()), network.linkTitle()));
	}

	/** Absent if nothing is replicated. */
	Optional<Labeled> network() {
		return cluster.networks().replicationNetwork()
				.filter(network -> lines.stream().anyMatch(line -> !line.ends().getFirst().part().isShared()))
				.map(network -> new NetworkBox(network).labeled());
	}
}
