package org.clusterwright.status;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.model.cib.CibOwnership;
import org.clusterwright.model.cib.ValueOwner;
import org.clusterwright.model.why.BlockKind;
import org.clusterwright.model.why.Blocker;
import org.clusterwright.model.why.Explanation;
import org.clusterwright.status.ClusterStatus.Placed;
import org.clusterwright.status.MonitorReport.Resource;
import org.clusterwright.status.PlannedCluster.Service;
import org.clusterwright.status.readers.CrmMon.Ban;
import org.clusterwright.status.state.ResourceState.Trait;

/**
 * Decides whether another node would take over a dead node's services. On Pacemaker, the dead node's own crm_simulate
 * says which would stay down, and the rules here only explain that. Without it they can prove a no, but never a yes.
 */
final class FailoverPlacement {
	private record Cause(FailoverObstacle obstacle, List<String> words) {
		Cause(FailoverObstacle obstacle, String... words) {
			this(obstacle, List.of(words));
		}
	}

	private final ClusterStatus status;
	private final FailoverReasons reasons;
	private final List<String> members;
	/** The design's services by the IDs of their resources. */
	private final Map<String, Service> planned = new HashMap<>();
	private boolean hasServices;

	FailoverPlacement(ClusterStatus status, FailoverReasons reasons, List<String> members) {
		this.status = status;
		this.reasons = reasons;
		this.members = members;
		for (Service service : status.design().services()) {
			planned.put(service.name(), service);
			service.resources().forEach(id -> planned.putIfAbsent(id, service));
		}
	}

	/** After {@link #judge}: whether anything runs that could fail over. */
	boolean hasServices() {
		return hasServices;
	}

	void judge(String dead) {
		Map<Cause, Set<String>> down = new LinkedHashMap<>();
		status.monitor().ifPresentOrElse(monitor -> pacemaker(monitor, dead, down), () -> rgmanager(dead, down));
		down.forEach((cause, services) -> {
			// A clone that only carries a service's data is not worth naming beside that service.
			List<String> own = services.stream().filter(planned::containsKey).toList();
			String named = FailoverReasons.some(own.isEmpty() ? List.copyOf(services) : own);
			reasons.ifDead(dead, cause.obstacle(),
					Stream.concat(cause.words().stream(), Stream.of("services", named)).toArray(String[]::new));
		});
	}

	private static void add(Map<Cause, Set<String>> down, Cause cause, String service) {
		down.computeIfAbsent(cause, _ -> new LinkedHashSet<>()).add(service);
	}

	/** The other nodes on which the design lets a service run. */
	private List<String> candidates(Optional<Service> service, String dead) {
		return service.map(Service::nodes).filter(nodes -> !nodes.isEmpty())
				.orElseGet(() -> status.nodes().stream().map(NodeState::name).toList()).stream()
				.filter(node -> !node.equals(dead)).toList();
	}

	/** The constraints that keep DRBD off the nodes without a copy are not to blame for anything. */
	private List<String> candidates(Resource resource, String dead) {
		return status.design().replicas().stream()
				.filter(r -> r.primitives().stream().anyMatch(resource.members::containsKey))
				.findFirst().map(r -> r.nodes().stream().filter(node -> !node.equals(dead)).toList())
				.orElseGet(() -> candidates(service(resource), dead));
	}

	private void rgmanager(String dead, Map<Cause, Set<String>> down) {
		FailoverFacts facts = status.managers().getFirst().facts().failover();
		List<String> ready = facts.rgmanagers.stream().map(status.design()::called).filter(members::contains).toList();
		for (Placed placed : status.services()) {
			List<String> candidates = candidates(placed.planned(), dead);
			if (placed.state().isEmpty() || !placed.nodes().contains(dead) || candidates.isEmpty()) {
				continue;
			}
			hasServices = true;
			ServiceState state = placed.state().get();
			if (facts.frozen.contains(state.name())) {
				add(down, new Cause(FailoverObstacle.FROZEN, "resource", state.name()), placed.name());
			} else if (state.nodes().isEmpty()) {
				add(down, new Cause(FailoverObstacle.BY_HAND, "advice", ServiceJudge.TAKE_BACK, "resource",
						placed.name()), placed.name());
			} else if (candidates.stream().allMatch(node -> unfit(placed, node, ready).isPresent())) {
				candidates.forEach(node -> add(down, unfit(placed, node, ready).orElseThrow(), placed.name()));
			}
		}
	}

	private Optional<Cause> unfit(Placed placed, String node, List<String> withRgmanager) {
		if (!withRgmanager.contains(node)) {
			return Optional.of(ofNode(members.contains(node) ? FailoverObstacle.NO_MANAGER : FailoverObstacle.OFFLINE,
					node));
		}
		List<String> storage = placed.planned().map(service -> service.needs().storageOn(node)).orElse(List.of());
		// Before a storage service is in the cluster, something else starts the storage.
		return status.services().stream()
				.filter(s -> storage.contains(s.name()) && s.state().isPresent() && !s.isRunning()).findFirst()
				.map(s -> new Cause(FailoverObstacle.STORAGE_STOPPED, "node", node, "resource", s.name()));
	}

	private void pacemaker(MonitorReport live, String dead, Map<Cause, Set<String>> down) {
		String uname = status.uname(dead);
		Optional<NodeState> node = status.node(dead).filter(NodeState::answers);
		Optional<SimulatedDeath> death = node.filter(n -> n.hanging(Probe.FAILOVER, status.time()).isEmpty())
				.flatMap(n -> n.facts().failover().death);
		List<Resource> services = death.map(SimulatedDeath::before).orElse(live).resources().stream()
				.filter(this::isService).toList();
		List<Resource> pinned = services.stream().filter(resource -> isPinned(live, resource)).toList();
		if (!pinned.isEmpty()) {
			reasons.note("Not counted, because a node attribute allows only one node: "
					+ FailoverReasons.some(pinned.stream().map(resource -> resource.id).toList()) + ".");
			services = services.stream().filter(resource -> !pinned.contains(resource)).toList();
		}
		hasServices |= !services.isEmpty();
		List<Resource> lost = services.stream().filter(resource -> death.isPresent()
				? !resource.survives(death.get().after(), uname) : isStranded(live, resource, dead)).toList();
		if (death.isEmpty() && lost.isEmpty() && node.isPresent() && live.is(uname, "online")) {
			String problem = node.get().facts().failover().deathProblem;
			reasons.ifDead(dead, FailoverObstacle.NOT_SIMULATED, "why", problem.isEmpty() ? "" : " (" + problem + ")");
		}
		DatabaseReplicas replicas = new DatabaseReplicas(status, live.source());
		death.ifPresent(known -> replicas.judgeTakeover(dead, known, reasons));
		death.ifPresent(known -> new ReadinessJudge(status).judgeTakeover(dead, known, members, reasons));
		Optional<Resource> unpromoted = lost.stream().filter(resource -> lacksOnlyScore(resource, uname)).findFirst();
		Cause unexplained = unpromoted.map(r -> new Cause(r.active().flatMap(member -> member.active().stream())
				.allMatch(host -> host.equals(uname) || replicas.stale(r).containsKey(host))
						? FailoverObstacle.REPLICAS_STALE : FailoverObstacle.NO_PROMOTION_SCORE, "resource", r.id))
				.orElse(new Cause(FailoverObstacle.NO_PLACE, "uname", uname));
		for (Resource resource : lost) {
			List<Cause> own = causes(live, resource, dead);
			List<Cause> causes = !own.isEmpty() ? own : fromWhy(live, resource, lost, dead, unexplained);
			causes.forEach(cause -> add(down, cause, service(resource).map(Service::name).orElse(resource.id)));
		}
		status.services().stream().filter(s -> s.nodes().contains(dead) && s.planned().isPresent())
				.filter(s -> s.state().filter(state -> state.nodes().isEmpty()).isPresent())
				.forEach(s -> add(down, new Cause(FailoverObstacle.BY_HAND, "advice",
						"Shut it down, then start it through the cluster.", "resource", s.name()), s.name()));
	}

	/** A service also stays down when something that it needs does: another lost resource, or a clone. */
	private List<Cause> fromWhy(MonitorReport live, Resource resource, List<Resource> lost, String dead,
			Cause unexplained) {
		List<Blocker> blockers = candidates(resource, dead).stream()
				.flatMap(node -> status.why(resource.id, Optional.of(node)).stream())
				.flatMap(why -> why.chains().stream()).map(Explanation.Chain::cause)
				.filter(blocker -> blocker.kind().compareTo(BlockKind.TOGETHER) < 0).toList();
		List<Cause> causes = new ArrayList<>();
		for (Resource other : live.resources()) {
			if (blockers.stream().anyMatch(blocker -> other.ids().contains(blocker.resource()))) {
				causes.addAll(causes(live, other, dead));
			} else if (blockers.isEmpty() && (lost.contains(other) || other.isCloned())) {
				// What is not managed blocks nothing until its node is dead.
				causes.addAll(status.explainer().isEmpty() ? causes(live, other, dead)
						: unmanaged(live, other, dead).stream().toList());
			}
		}
		if (!causes.isEmpty()) {
			return causes;
		} else if (blockers.isEmpty() || blockers.getFirst().kind() == BlockKind.PROMOTION_SCORE) {
			return List.of(unexplained);
		}
		// Services are only named together if they have the same cause.
		return List.of(new Cause(FailoverObstacle.NO_PLACE, "uname", status.uname(dead), "cause",
				blockers.getFirst().says()));
	}

	/** A pin that only the running cluster can work out: rules on permanent attributes close all other nodes. */
	private boolean isPinned(MonitorReport live, Resource resource) {
		List<String> others = candidates(resource, "").stream().map(status::uname)
				.filter(uname -> !resource.hosts().contains(uname)).toList();
		return resource.hosts().size() == 1 && !others.isEmpty() && others.stream().allMatch(uname -> live.bans()
				.stream().anyMatch(ban -> ban.node().equals(uname) && resource.ids().contains(ban.resource())
						&& status.design().pins().contains(ban.id())));
	}

	private String advice(Ban ban, String node) {
		return status.design().pins().contains(ban.id()) ? "It tests a permanent attribute of " + node + "."
				: "If it tests a link or a ping, repair the network of " + node + ".";
	}

	private Optional<Service> service(Resource resource) {
		return resource.ids().stream().map(planned::get).filter(service -> service != null).findFirst();
	}

	/** A plain clone with several instances counts only through what needs it, unless it is a designed service. */
	private boolean isService(Resource resource) {
		Optional<Service> service = service(resource);
		return !resource.hosts().isEmpty() && service.filter(s -> s.nodes().size() == 1).isEmpty()
				&& (!resource.isCloned() || !resource.promoted.isEmpty()
						|| resource.hosts().size() == 1 && !resource.lacksPrimary()
						|| service.filter(s -> s.cloned().isEmpty()).isPresent());
	}

	private static boolean isElsewhere(Set<String> nodes, String dead) {
		return nodes.stream().anyMatch(node -> !node.equals(dead));
	}

	/** DRBD's agent keeps its scores current. Those of databases may set them only when the primary is gone. */
	private static boolean lacksOnlyScore(Resource resource, String dead) {
		return !resource.promoted.isEmpty()
				&& resource.active().allMatch(m -> isElsewhere(m.active(), dead) && !m.agent().endsWith(":drbd"));
	}

	private boolean isStranded(MonitorReport live, Resource resource, String dead) {
		return resource.hosts().equals(Set.of(status.uname(dead))) && (unmanaged(live, resource, dead).isPresent()
				|| candidates(resource, dead).stream().allMatch(n -> !barred(live, resource, n).isEmpty()));
	}

	private List<Cause> causes(MonitorReport live, Resource resource, String dead) {
		return unmanaged(live, resource, dead).map(List::of).orElseGet(() -> candidates(resource, dead)
				.stream().flatMap(node -> barred(live, resource, node).stream()).toList());
	}

	private Optional<Cause> unmanaged(MonitorReport live, Resource resource, String dead) {
		if (live.is(status.uname(dead), "maintenance")) {
			return Optional.of(ofNode(FailoverObstacle.NODE_MAINTENANCE, dead));
		}
		// A node in maintenance mode makes every clone on it look unmanaged.
		return resource.active().filter(m -> m.is(Trait.UNMANAGED) && m.active().stream()
				.noneMatch(n -> live.is(n, "maintenance")))
				.findFirst().map(member -> new Cause(FailoverObstacle.UNMANAGED, "resource",
						resource.active().allMatch(m -> m.is(Trait.UNMANAGED)) ? resource.id : member.id()));
	}

	private Cause ofNode(FailoverObstacle obstacle, String node) {
		return new Cause(obstacle, "node", node, "uname", status.uname(node));
	}

	/** All that keeps a resource off a node, so that one repair does not just uncover the next obstacle. */
	private List<Cause> barred(MonitorReport live, Resource resource, String node) {
		String uname = status.uname(node);
		List<Cause> causes = new ArrayList<>();
		if (!live.is(uname, "online") || live.is(uname, "shutdown")) {
			causes.add(ofNode(FailoverObstacle.OFFLINE, node));
		}
		if (live.is(uname, "standby")) {
			causes.add(ofNode(FailoverObstacle.STANDBY, node));
		}
		if (live.is(uname, "maintenance")) {
			causes.add(ofNode(FailoverObstacle.NODE_MAINTENANCE, node));
		}
		boolean isUsable = causes.isEmpty();
		for (Ban ban : live.bans()) {
			boolean isHold = CibOwnership.ofConstraint(ban.id()) == ValueOwner.OPERATOR;
			// A rule on an attribute that an agent sets also matches a node on which that agent is stopped.
			if (ban.node().equals(uname) && resource.ids().contains(ban.resource())
					&& (isUsable || isHold)) {
				causes.add(ban.isDrbds() ? ofNode(FailoverObstacle.LOCKED_OUT, node)
						: new Cause(isHold ? FailoverObstacle.BAN : FailoverObstacle.CONSTRAINT,
								"node", node, "resource", ban.resource(), "constraint", ban.id(), "advice",
								advice(ban, node)));
			}
		}
		live.failCounts().stream()
				.filter(f -> f.isAtThreshold() && f.node().equals(uname) && resource.ids().contains(f.resource()))
				.forEach(f -> causes.add(new Cause(FailoverObstacle.FAIL_COUNT, "node", node, "resource",
						f.resource())));
		return causes;
	}
}
