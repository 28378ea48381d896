package org.clusterwright.model.effective;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

import org.clusterwright.model.catalog.Catalog;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DrbdPeer;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.DrbdVolume;
import org.clusterwright.model.design.DualPrimary;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Counts;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EStructuralFeature;

/** Gives the DRBD resources of a design their hosts, minors, ports, addresses and disks: what is not written is the next free number in order. */
final class ResourcePlanner {
	private final EffectiveCluster cluster;
	private final DrbdDialect dialect;
	private final Drbd drbd;
	private final Set<Long> takenMinors = new HashSet<>();
	private final Set<Long> takenPorts = new HashSet<>();
	private final Effective<String> metaDisk;
	private final Map<Node, Map<String, BlockDevice>> localVolumes = new HashMap<>();
	private long nextMinor;
	private long nextPort;

	ResourcePlanner(EffectiveCluster cluster, DrbdDialect dialect, Drbd drbd) {
		this.cluster = cluster;
		this.dialect = dialect;
		this.drbd = drbd;
		this.nextMinor = first(cluster.catalog(), drbd, "first-minor");
		this.nextPort = first(cluster.catalog(), drbd, "first-port");
		this.metaDisk = Settings.text(drbd, "meta-disk").or(() -> passedMetaDisk(drbd)).orElseGet(() -> Effective.byDefault("internal", drbd, "at the end of the backing disk"));
	}

	List<ReplicatedResource> plan() {
		List<DrbdResource> designs = Statements.all(drbd, DrbdResource.class);
		for (DrbdResource design : designs) {
			number(design, "minor").ifPresent(n -> takenMinors.add(n.value()));
			number(design, "port").ifPresent(n -> takenPorts.add(n.value()));
			Statements.all(design, DrbdVolume.class).forEach(v -> number(v, "minor").ifPresent(n -> takenMinors.add(n.value())));
		}
		return designs.stream().map(this::resource).toList();
	}

	private ReplicatedResource resource(DrbdResource design) {
		Effective<String> name = Effective.set(design.getName() == null ? "" : design.getName(), design, Literals.NAMED__NAME);
		Effective<String> label = design.getLabel() == null ? Effective.derived("DRBD resource " + name.value(), design, "the resource's name", name.origin())
				: Effective.set(design.getLabel(), design, Literals.DRBD_RESOURCE__LABEL);
		Effective<Long> port = number(design, "port").orElseGet(() -> Effective.derived(freePort(), design, "the next free port, in resource order"));
		Map<Node, DrbdPeer> peers = new HashMap<>();
		Statements.all(design, DrbdPeer.class).stream().filter(p -> p.getNode() != null).forEach(p -> peers.putIfAbsent(p.getNode(), p));
		List<ReplicaHost> hosts = hosts(design).stream().map(n -> host(n, Optional.ofNullable(peers.get(n.design())), port)).toList();
		DrbdOptions options = new DrbdOptions(cluster.catalog(), dialect, design);
		Statements.first(design, DualPrimary.class).ifPresent(options::completeDualPrimary);
		Effective<Long> maxPeers = number(design, "max-peers").or(() -> number(drbd, "max-peers")).filter(n -> dialect.hasMesh())
				.orElseGet(() -> Effective.derived(Math.max(1L, hosts.size() - 1), design, "one bitmap for each of the other hosts"));
		List<ReplicaVolume> volumes = volumes(design, hosts, Math.clamp(maxPeers.value(), 1, dialect.hosts() - 1));
		return new ReplicatedResource(design, name, label, hosts, volumes, Replication.protocol(design, options), options, maxPeers);
	}

	/** Those that {@code between} names; else all nodes, where DRBD can connect so many. */
	private Set<EffectiveNode> hosts(DrbdResource design) {
		Set<EffectiveNode> hosts = new LinkedHashSet<>();
		design.getHosts().forEach(n -> cluster.node(n).ifPresent(hosts::add));
		if (design.getHosts().isEmpty() && cluster.nodes().size() > 1 && cluster.nodes().size() <= dialect.hosts()) {
			hosts.addAll(cluster.nodes());
		}
		return hosts;
	}

	private ReplicaHost host(EffectiveNode node, Optional<DrbdPeer> peer, Effective<Long> port) {
		Optional<Effective<Address>> address = peer.flatMap(p -> Settings.parsed(p, "address", Address::parseAny))
				.or(() -> cluster.networks().replicationNetwork().flatMap(n -> cluster.networks().addresses(node, n).stream().findFirst()));
		return new ReplicaHost(node, peer, address, peer.flatMap(p -> number(p, "port")).orElse(port));
	}

	private List<ReplicaVolume> volumes(DrbdResource resource, List<ReplicaHost> hosts, int peers) {
		List<Block> designs = new ArrayList<>(Statements.all(resource, DrbdVolume.class));
		if (designs.isEmpty() || resource.getDisk() != null) {
			designs.addFirst(resource);
		}
		return IntStream.range(0, designs.size()).mapToObj(i -> volume(resource, designs.get(i), i, hosts, peers)).toList();
	}

	private ReplicaVolume volume(DrbdResource resource, Block design, int position, List<ReplicaHost> hosts, int peers) {
		long number = design instanceof DrbdVolume v && v.getNumber() != null ? v.getNumber() : position;
		Effective<Long> minor = number(design, "minor").orElseGet(() -> Effective.derived(freeMinor(), design, "the next free minor number, in resource order"));
		Effective<String> device = Settings.text(design, "device")
				.orElseGet(() -> Effective.derived("/dev/drbd" + minor.value(), design, "/dev/drbd and the minor number", minor.origin()));
		Effective<String> meta = Settings.text(design, "meta-disk").or(() -> Settings.text(resource, "meta-disk")).or(() -> passedMetaDisk(resource)).orElse(metaDisk);
		Optional<Effective<String>> written = design instanceof DrbdVolume v ? path(v.getDisk(), v, Literals.DRBD_VOLUME__DISK)
				: path(resource.getDisk(), resource, Literals.DRBD_RESOURCE__DISK);
		List<ReplicaDisk> disks = hosts.stream().map(h -> disk(h, ownDisk(h, position).or(() -> written).filter(d -> !h.isDiskless()), meta, peers)).toList();
		return new ReplicaVolume(design, number, minor, device,
				written.map(d -> d.map(cluster.partitions()::stablePath)), disks);
	}

	private static Optional<Effective<String>> ownDisk(ReplicaHost host, int position) {
		return host.peer().flatMap(p -> Settings.list(p, "volume-disks").stream().skip(position).findFirst().map(d -> d.map(Partitions::devicePath))
				.or(() -> path(p.getDisk(), p, Literals.DRBD_PEER__DISK)));
	}

	private ReplicaDisk disk(ReplicaHost host, Optional<Effective<String>> written, Effective<String> meta, int peers) {
		StorageLayout layout = cluster.partitions().of(host.node());
		Optional<Effective<String>> disk = written.map(d -> d.map(layout::path));
		Effective<String> metaDisk = host.peer().flatMap(p -> Settings.text(p, "meta-disk").or(() -> passedMetaDisk(p))).orElse(meta)
				.map(m -> stableMetaDisk(layout, m));
		Optional<BlockDevice> device = disk.flatMap(d -> cluster.partitions().of(host.node()).device(d.value()).or(() -> localVolume(host.node(), d.value())));
		Optional<DrbdSums> sums = device.flatMap(BlockDevice::bytes).map(b -> DrbdSums.internal(b.value(), peers)).filter(s -> s.bmOffset() > 0);
		return new ReplicaDisk(host, disk, metaDisk, device, metaDisk.value().equals("internal") ? sums : Optional.empty());
	}

	/** The path may be followed by an index. */
	private static String stableMetaDisk(StorageLayout layout, String metaDisk) {
		if (!metaDisk.startsWith("/")) {
			return metaDisk;
		}
		String path = metaDisk.replaceFirst("(?s)[\\[ ].*", "");
		return layout.path(path) + metaDisk.substring(path.length());
	}

	/** Without an index the flexible kind takes the whole device, as a path of meta-disk does. */
	private static Optional<Effective<String>> passedMetaDisk(Block block) {
		return Replication.passedThrough(block, "meta-disk").or(() -> Replication.passedThrough(block, "flexible-meta-disk"));
	}

	private Optional<BlockDevice> localVolume(EffectiveNode node, String path) {
		return Optional.ofNullable(localVolumes.computeIfAbsent(node.design(), n -> GroupSpace.localVolumes(cluster, node)).get(path));
	}

	private static Optional<Effective<String>> path(String written, EObject element, EStructuralFeature feature) {
		return Optional.ofNullable(written).map(w -> Effective.set(Partitions.devicePath(w), element, feature));
	}

	/** Where the numbers of resources begin. */
	static long first(Catalog catalog, Block drbd, String key) {
		return number(drbd, key).map(Effective::value).orElseGet(() -> catalog.defaultNumber("drbd", key));
	}

	private static Optional<Effective<Long>> number(Block block, String key) {
		return Settings.parsed(block, key, Counts::parse);
	}

	private long freeMinor() {
		while (!takenMinors.add(nextMinor)) {
			nextMinor++;
		}
		return nextMinor;
	}

	private long freePort() {
		while (!takenPorts.add(nextPort)) {
			nextPort++;
		}
		return nextPort;
	}
}
