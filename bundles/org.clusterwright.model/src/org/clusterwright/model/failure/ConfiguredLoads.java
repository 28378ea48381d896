package org.clusterwright.model.failure;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.Colocation;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Span;
import org.clusterwright.model.failure.Workloads.Load;

/** The resources of a CIB that are no service of the design, described as if they were. */
final class ConfiguredLoads {
	private final EffectiveCluster cluster;
	private final Schedule schedule;
	private final Map<CibResource, List<Colocation>> needs;

	ConfiguredLoads(EffectiveCluster cluster, Schedule schedule) {
		this.cluster = cluster;
		this.schedule = schedule;
		needs = schedule.graph.colocations().stream().filter(Colocation::isMandatory)
				.collect(Collectors.groupingBy(colocation -> colocation.dependent().top()));
	}

	/** Primitives, groups and the promoted role of clones. DRBD's role only serves what lies on it. */
	List<Load> beside(List<Load> services) {
		Set<CibResource> taken = services.stream().flatMap(load -> load.primitives().stream()).map(CibResource::top)
				.collect(Collectors.toSet());
		return schedule.graph.tops().stream().filter(top -> !taken.contains(top) && !top.primitives().isEmpty())
				.filter(top -> top.primitives().stream().noneMatch(CibResource::isFenceDevice))
				.filter(top -> top.hasInstances() ? hasOneRole(top) : Schedule.isConfigured(top))
				.map(this::load).toList();
	}

	/** Stands for a resource where a prediction names a service. */
	static EffectiveService standIn(EffectiveCluster cluster, CibResource top) {
		Block design = Schedule.isConfigured(top) ? (Block) top.element().origin().element() : cluster.design();
		return new EffectiveService(design, false, new Effective<>(top.id(), top.element().origin()), Optional.empty(),
				cluster.nodes(), Optional.empty(), List.of(), List.of(), List.of());
	}

	private boolean hasOneRole(CibResource clone) {
		return schedule.before.promotedOn(clone.primitives().getFirst()).size() == 1
				&& clone.primitives().stream().noneMatch(primitive -> primitive.agent().endsWith(":drbd"));
	}

	private Load load(CibResource top) {
		List<CibResource> below = withWhatItNeeds(top).stream().flatMap(r -> r.primitives().stream()).toList();
		Set<String> drbd = values(below, "drbd_resource").collect(Collectors.toSet());
		List<ReplicatedResource> replicas = cluster.replication().resources().stream()
				.filter(resource -> drbd.contains(resource.name().value())).toList();
		Map<EffectiveNetwork, Optional<Span>> networks = new LinkedHashMap<>();
		values(top.primitives(), "ip").flatMap(ip -> AddressOwners.address(ip).stream())
				.flatMap(address -> Wiring.of(cluster).network(address).stream())
				.forEach(network -> networks.put(network, Optional.empty()));
		return new Load(standIn(cluster, top), List.of(cluster.nodes()),
				cluster.nodes().stream().filter(node -> replicas.stream().allMatch(r -> r.isOn(node))).toList(),
				replicas, values(top.primitives(), "device").toList(), List.of(), networks,
				values(below, "fstype").anyMatch(type -> type.matches("gfs2|ocfs2")), false, top.primitives(),
				top.hasInstances());
	}

	private Set<CibResource> withWhatItNeeds(CibResource top) {
		Set<CibResource> found = new LinkedHashSet<>();
		Deque<CibResource> left = new ArrayDeque<>(List.of(top));
		while (!left.isEmpty()) {
			CibResource next = left.pop();
			if (found.add(next)) {
				needs.getOrDefault(next, List.of()).forEach(colocation -> left.add(colocation.primary().top()));
			}
		}
		return found;
	}

	private static Stream<String> values(List<CibResource> primitives, String parameter) {
		return primitives.stream().flatMap(primitive -> primitive.parameter(parameter).stream());
	}
}
