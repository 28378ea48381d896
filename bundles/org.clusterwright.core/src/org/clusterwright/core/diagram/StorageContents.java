package org.clusterwright.core.diagram;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.core.diagram.Shape.Mark;
import org.clusterwright.model.connections.ReplicationNetworks;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.ReplicatedResource;
import org.eclipse.emf.ecore.EObject;

/** What all arrangements of a storage diagram have in common. All nodes have the same width. */
final class StorageContents {
	static final String TITLE = "Storage of ";
	private static final int LEAST_WIDTH = 240;

	private final EffectiveCluster cluster;
	private final ReplicationNetworks replication;
	private final boolean hasSeveralNetworks;
	private final List<EffectiveNode> nodes;
	private final List<NodeStorageLayout> layouts;
	private final List<PeerLine> lines;
	private final List<List<StorageAppendix.Cell>> notes;
	private final int width;

	StorageContents(EffectiveCluster cluster, DiagramOptions options) {
		this.cluster = cluster;
		replication = new ReplicationNetworks(cluster);
		hasSeveralNetworks = replication.all().size() > 1;
		nodes = options.nodes(cluster);
		StorageStacks stacks = new StorageStacks(cluster, options);
		List<List<StoragePart>> trees = nodes.stream().map(node -> StorageTree.devices(cluster, stacks, node)).toList();
		int header = nodes.stream().mapToInt(node -> TextWidth.of(StorageFrame.name(node, Kind.TITLE))
				+ port(node).map(NodeStorageLayout::width).orElse(0)).max().orElse(0) + 3 * NodeStorageLayout.MARGIN;
		width = trees.stream().mapToInt(NodeStorageLayout::leastWidth).reduce(Math.max(LEAST_WIDTH, header), Math::max);
		layouts = trees.stream().map(devices -> new NodeStorageLayout(devices, width)).toList();
		lines = PeerLine.of(layouts);
		notes = new StorageAppendix(cluster, options, cluster.partitions().common()::plainPath).entries();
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

	/**
	 * The label of a line that is drawn between some nodes only. It names the resource's other hosts, and its network
	 * unless all resources have the same.
	 */
	Labeled label(PeerLine line, int from, int to) {
		EObject element = line.ends().getFirst().part().box().element().orElseThrow();
		Optional<ReplicatedResource> resource = element instanceof DrbdResource design
				? cluster.replication().resource(design) : Optional.empty();
		List<String> networks = resource.filter(_ -> hasSeveralNetworks).map(replication::of).orElse(List.of())
				.stream().map(network -> network.name().value()).toList();
		return line.label(networks, resource.stream().flatMap(one -> one.hosts().stream())
				.filter(host -> !nodes.subList(from, to).contains(host.node()))
				.map(host -> host.node().name().value()).toList());
	}

	/** The bonds or NICs over which a node replicates. */
	Optional<Labeled> port(EffectiveNode node) {
		List<EffectiveNetwork> networks = replication.on(node);
		if (networks.isEmpty()) {
			return Optional.empty();
		}
		return Optional.of(Labeled.of(Kind.BOND, networks.getFirst().design(), Mark.NONE,
				networks.stream().map(network -> "carries DRBD replication over " + network.label().value()).toList(),
				networks.stream().map(EffectiveNetwork::linkTitle).distinct().collect(Collectors.joining(", "))));
	}

	/** Absent if nothing is replicated, or not all over one network. */
	Optional<Labeled> network() {
		if (hasSeveralNetworks || nodes.stream().anyMatch(node -> replication.on(node).isEmpty())
				|| lines.stream().allMatch(line -> line.ends().getFirst().part().isShared())) {
			return Optional.empty();
		}
		return Optional.of(new NetworkBox(replication.all().getFirst()).labeled());
	}
}
