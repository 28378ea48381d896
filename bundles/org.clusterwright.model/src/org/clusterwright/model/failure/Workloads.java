package org.clusterwright.model.failure;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveDomain;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.Failover;
import org.clusterwright.model.effective.NetworkMount;
import org.clusterwright.model.effective.ReplicaHost;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Span;
import org.clusterwright.model.placement.Layout;

/** The services and guests with what they need, and where they run before anything fails. */
final class Workloads {
	/**
	 * @param ranks where it may run, best first; the nodes of one rank are equally good
	 * @param withDisks the nodes that have its disks
	 * @param devices the devices of its node that it lies on, other than DRBD's
	 * @param mounts the network mounts that it lies on
	 * @param networks where its clients are, each with the time until a dead link is noticed
	 * @param locks whether it uses a cluster file system, which stops while a node is being fenced
	 * @param primitives its resources in the CIB, if there is one
	 * @param role whether it stands for the promoted role of a clone
	 */
	record Load(EffectiveService service, List<List<EffectiveNode>> ranks, List<EffectiveNode> withDisks, List<ReplicatedResource> replicas, List<String> devices,
			List<NetworkMount> mounts, Map<EffectiveNetwork, Optional<Span>> networks, boolean locks, boolean localData,
			List<CibResource> primitives, boolean role) {
		boolean isOfService() {
			return Fate.isStated(service);
		}

		String name() {
			return service.name().value();
		}
	}

	private final EffectiveCluster cluster;
	private final Optional<Schedule> schedule;
	private final List<Load> loads = new ArrayList<>();
	private final Map<ReplicatedResource, List<EffectiveNode>> primaries = new IdentityHashMap<>();
	private final Set<EffectiveService> roles = Collections.newSetFromMap(new IdentityHashMap<>());
	private List<CibResource> otherClones = List.of();
	private final Map<Load, EffectiveNode> homes = new IdentityHashMap<>();

	/**
	 * Services that {@code placed} does not name run where Pacemaker puts them. Without a CIB they run on their preferred
	 * node, else on the one with the fewest.
	 */
	Workloads(EffectiveCluster cluster, Map<String, EffectiveNode> placed, boolean allStarted) {
		this.cluster = cluster;
		schedule = cluster.failover().placesByCib() ? Optional.of(new Schedule(cluster, placed, allStarted))
				: Optional.empty();
		cluster.services().all().stream().filter(s -> !isOfOneNode(s)).map(this::load)
				.filter(load -> schedule.isEmpty() || !load.primitives().isEmpty()).flatMap(this::byResource)
				.forEach(loads::add);
		schedule.ifPresent(this::addConfigured);
		for (Load load : loads) {
			Optional.ofNullable(placed.get(load.name())).filter(node -> !load.role())
					.or(() -> schedule.isPresent() ? nodeIn(schedule.get().before, load)
							: best(load, load.withDisks()::contains, homes.values()).stream().findFirst())
					.ifPresent(n -> homes.put(load, n));
		}
	}

	/** Stated resources that run together count as one service. They share its needs, but each has its own fate. */
	private Stream<Load> byResource(Load load) {
		List<CibResource> tops = load.primitives().stream().map(CibResource::top).distinct().toList();
		if (!load.service().isStated() || load.service().isVm() || tops.size() < 2) {
			return Stream.of(load);
		}
		return tops.stream().map(top -> new Load(
				top.id().equals(load.name()) ? load.service() : ConfiguredLoads.standIn(cluster, top), load.ranks(),
				load.withDisks(), load.replicas(), load.devices(), load.mounts(), load.networks(), load.locks(),
				load.localData(), top.primitives(), false));
	}

	private void addConfigured(Schedule known) {
		loads.addAll(new ConfiguredLoads(cluster, known).beside(loads));
		loads.stream().filter(Load::role).map(Load::service).forEach(roles::add);
		Set<CibResource> taken = loads.stream().flatMap(load -> load.primitives().stream()).map(CibResource::top)
				.collect(Collectors.toSet());
		otherClones = known.graph.tops().stream().filter(top -> !taken.contains(top) && (top.isBundle()
				|| top.isClone() && !top.primitives().isEmpty() && !top.primitives().getFirst().isFenceDevice()))
				.toList();
	}

	Optional<Schedule> schedule() {
		return schedule;
	}

	/** The clones that no load stands for. */
	List<CibResource> otherClones() {
		return otherClones;
	}

	boolean isRole(EffectiveService service) {
		return roles.contains(service);
	}

	/** The node of a service's first resource that runs. Services that share a clone each have their own node. */
	Optional<EffectiveNode> nodeIn(Layout layout, Load load) {
		for (CibResource primitive : load.primitives()) {
			for (String uname : load.role() ? layout.promotedOn(primitive) : layout.nodes(primitive)) {
				EffectiveNode node = schedule.orElseThrow().node(uname);
				if (node != null && (load.role() || !primitive.top().isClone()
						|| load.service().nodes().contains(node))) {
					return Optional.of(node);
				}
			}
		}
		return Optional.empty();
	}

	Failover.Placement placement() {
		return schedule.map(known -> new Failover.Placement(this::on, this::primaries,
				id -> known.nodes(known.before.running().getOrDefault(id, List.of())),
				id -> known.nodes(known.before.promoted().getOrDefault(id, List.of()))))
				.orElseGet(() -> new Failover.Placement(this::on, this::primaries, id -> List.of(), id -> List.of()));
	}

	List<Load> all() {
		return loads;
	}

	Optional<EffectiveNode> home(Load load) {
		return Optional.ofNullable(homes.get(load));
	}

	List<EffectiveService> on(EffectiveNode node) {
		return loads.stream().filter(l -> homes.get(l) == node).map(Load::service).toList();
	}

	List<EffectiveService> notOn(EffectiveNode node) {
		return loads.stream().filter(l -> homes.get(l) != node).map(Load::service).toList();
	}

	/** The nodes on which a resource is Primary. */
	List<EffectiveNode> primaries(ReplicatedResource resource) {
		return primaries.computeIfAbsent(resource, this::findPrimaries);
	}

	private List<EffectiveNode> findPrimaries(ReplicatedResource resource) {
		Stream<EffectiveNode> users = loads.stream().filter(l -> l.replicas().stream().anyMatch(r -> r == resource)).flatMap(l -> home(l).stream())
				.filter(node -> !Schedule.isRemote(node));
		boolean two = cluster.replication().isDualPrimary(resource);
		return Stream.concat(users, resource.hosts().stream().filter(h -> two).map(ReplicaHost::node)).distinct().limit(two ? 2 : 1).toList();
	}

	/** The best of the nodes that fit, the least {@code busy} first. */
	static List<EffectiveNode> best(Load load, Predicate<EffectiveNode> fits, Collection<EffectiveNode> busy) {
		return load.ranks().stream().map(rank -> rank.stream().filter(fits).toList()).filter(rank -> !rank.isEmpty()).findFirst().orElse(List.of()).stream()
				.sorted(Comparator.comparingLong(n -> busy.stream().filter(b -> b == n).count())).toList();
	}

	/** Whether it is part of its node's own set-up, and so is not missed when the node is gone. */
	private boolean isOfOneNode(EffectiveService service) {
		boolean storage = !service.isVm() && !cluster.storageStart().startedForOthers(service).isEmpty()
				&& service.inStartOrder().stream().allMatch(r -> cluster.storageStart().part(r).isPresent());
		return service.isPerNode() || storage && service.nodes().size() == 1;
	}

	private Load load(EffectiveService service) {
		Optional<EffectiveGuest> guest = cluster.guests().runBy(service);
		List<EffectiveResource> resources = service.inStartOrder().stream().map(cluster.services()::definition).toList();
		List<ReplicatedResource> replicas = List.copyOf(cluster.storageStart().replicasOf(service));
		List<EffectiveNode> withDisks = cluster.storageStart().reachedFrom(service).stream().filter(n -> replicas.stream().allMatch(r -> r.isOn(n))).toList();
		List<String> devices = Stream.concat(guest.stream().flatMap(g -> g.disks().stream()).map(d -> d.device().value()),
				resources.stream().flatMap(r -> r.parameter("device").stream()).map(p -> p.value().value())).toList();
		boolean local = devices.stream().anyMatch(d -> cluster.partitions().isUnshared(d) || cluster.volumes().at(d).flatMap(cluster.volumes()::groupOf).filter(EffectiveVolumeGroup::local).isPresent());
		boolean locks = !service.isVm() && Stream.concat(cluster.storageStart().neededBy(service).stream(), cluster.storageStart().startedBy(service).stream())
				.anyMatch(p -> p.type().equals("clusterfs"));
		return new Load(service, ranks(service, guest), withDisks, replicas, devices, NetworkMount.usedBy(cluster, service), networks(guest, resources), locks, local,
				schedule.stream().flatMap(known -> known.resources(service).stream())
						.flatMap(top -> top.primitives().stream()).toList(), false);
	}

	private List<List<EffectiveNode>> ranks(EffectiveService service, Optional<EffectiveGuest> guest) {
		Optional<EffectiveDomain> domain = service.domain().flatMap(name -> cluster.services().domains().stream().filter(d -> d.name().value().equals(name.value())).findFirst());
		Map<EffectiveNode, Long> priorities = new IdentityHashMap<>();
		domain.ifPresentOrElse(d -> d.members().forEach(m -> priorities.put(m.node(), m.priority().filter(p -> d.ordered().value()).map(Effective::value).orElse(1L))),
				() -> service.preferred().or(() -> guest.flatMap(EffectiveGuest::preferred).map(Effective::value)).ifPresent(n -> priorities.put(n, 1L)));
		return List.copyOf(service.nodes().stream().collect(Collectors.groupingBy(n -> priorities.getOrDefault(n, Long.MAX_VALUE), TreeMap::new, Collectors.toList())).values());
	}

	private Map<EffectiveNetwork, Optional<Span>> networks(Optional<EffectiveGuest> guest, List<EffectiveResource> resources) {
		Map<EffectiveNetwork, Optional<Span>> networks = new LinkedHashMap<>();
		guest.stream().flatMap(g -> g.nics().stream()).forEach(nic -> cluster.networks().bridged().stream().filter(n -> n.design().getBridge() == nic.design().getBridge())
				.forEach(n -> networks.put(n, Optional.empty())));
		resources.stream().filter(r -> r.type().equals("ip")).forEach(ip -> AddressOwners.address(ip.name().value().replaceFirst("/.*", "")).flatMap(Wiring.of(cluster)::network)
				.ifPresent(n -> networks.merge(n, cluster.failover().linkCheck(ip), (one, other) -> one.or(() -> other))));
		return networks;
	}
}
