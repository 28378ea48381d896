package org.clusterwright.status;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterwright.status.ClusterStatus.Health;
import org.clusterwright.status.ClusterStatus.Placed;
import org.clusterwright.status.PlannedCluster.Service;
import org.clusterwright.status.state.NodeCondition;
import org.clusterwright.status.state.ResourceState;
import org.clusterwright.status.state.ShownState;

/** Finds out where services and guests run: what the cluster's manager says, and which virtual machines the nodes really have. */
final class Placement {
	private final ClusterStatus status;

	Placement(ClusterStatus status) {
		this.status = status;
	}

	List<Placed> all() {
		Map<String, ServiceState> known = manager();
		List<Placed> placed = new ArrayList<>();
		for (Service service : status.design().services()) {
			Optional<ServiceState> state = state(service, known.values());
			state.ifPresent(s -> known.remove(s.name()));
			placed.add(placed(service.name(), Optional.of(service), state, nodes(service, state)));
		}
		known.values().forEach(s -> placed.add(placed(s.name(), Optional.empty(), Optional.of(s), named(s))));
		return List.copyOf(placed);
	}

	/** By the service's own name too, since the cluster may run another manager than the design's. */
	private static Optional<ServiceState> state(Service service, Collection<ServiceState> known) {
		if (!service.cloned().isEmpty()) {
			return known.stream().filter(s -> service.cloned().contains(s.name().replaceFirst(":[0-9]+$", "")))
					.reduce((a, b) -> a.phase() == ServiceState.Phase.RUNNING ? b : a);
		}
		return known.stream().filter(s -> service.resources().contains(s.name()) || s.name().equals(service.name())).findFirst()
				.or(() -> ServiceState.ofGroups(service.resources(), known))
				.or(() -> ServiceState.ofGroups(List.of(service.name()), known))
				.or(() -> known.stream().filter(s -> s.name().equals((service.guest() ? "vm:" : "service:") + service.name())).findFirst());
	}

	private Placed placed(String name, Optional<Service> planned, Optional<ServiceState> state, List<String> nodes) {
		List<String> down = nodes.stream().filter(n -> status.node(n).filter(s -> status.health(s) == Health.DOWN || !s.answers() && !status.isSeen(n).orElse(true)).isPresent()).toList();
		return new Placed(name, planned, state, nodes.stream().filter(n -> !down.contains(n)).toList(), down.stream().findFirst());
	}

	/** As the manager of a node with quorum says it; where the cluster is in parts, each part knows its own services. */
	private Map<String, ServiceState> manager() {
		Map<String, ServiceState> known = new LinkedHashMap<>();
		for (NodeState node : status.managers()) {
			node.facts().services().orElseThrow().forEach(s -> known.putIfAbsent(s.name(), s));
		}
		return known;
	}

	private List<String> named(ServiceState state) {
		return state.nodes().stream().map(status.design()::called).toList();
	}

	private List<String> nodes(Service service, Optional<ServiceState> state) {
		Set<String> nodes = new LinkedHashSet<>();
		List<NodeState> seen = status.nodes().stream().filter(n -> n.answers() && n.facts().guests().isPresent()).toList();
		seen.stream().filter(n -> service.guest() && n.facts().guests().orElseThrow().contains(service.name())).forEach(n -> nodes.add(n.name()));
		// A live migration has the guest on both for a moment, and the manager knows that it moves.
		if (nodes.isEmpty() || state.filter(s -> s.phase() == ServiceState.Phase.MOVING).isPresent()) {
			state.ifPresent(s -> nodes.addAll(named(s)));
		}
		return List.copyOf(nodes);
	}

	/** A guest that runs behind rgmanager's back is not down. */
	ShownState ofRgmanager() {
		Map<String, ResourceState> resources = new LinkedHashMap<>();
		status.services().forEach(placed -> placed.state().ifPresent(state -> resources.put(state.name(),
				ResourceState.ofRgmanager(state.name(), placed.isRunning() && state.phase() == ServiceState.Phase.STOPPED
						? "started" : state.word(), Set.copyOf(placed.nodes())))));
		return new ShownState(resources, status.nodes().stream().collect(Collectors.toMap(NodeState::name,
				node -> status.health(node) == Health.MEMBER ? NodeCondition.MEMBER : NodeCondition.LOST, (a, b) -> a)),
				status.managers().stream().flatMap(n -> n.facts().membership().stream()).anyMatch(Membership::quorate), false);
	}
}
