package org.clusterwright.status;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.status.ClusterStatus.Health;
import org.clusterwright.status.ClusterStatus.Placed;
import org.clusterwright.status.PlannedCluster.Node;
import org.clusterwright.status.readers.VoteCount;

/**
 * Decides whether services would come back after the death of each node. That takes quorum, fencing, a current copy of
 * the data, and a node that may run them. The answer is yes only if the nodes have shown all four.
 */
final class FailoverJudge {
	private static final Set<Concern> IMPAIRING = Set.of(Concern.BOND_DOWN, Concern.BOND_MISSING,
			Concern.NETWORK_DOWN, Concern.MOUNT_MISSING);

	private final ClusterStatus status;
	private final List<Judgement> judgements;
	private final FailoverReasons reasons = new FailoverReasons();
	private final List<String> members;

	FailoverJudge(ClusterStatus status, List<Judgement> judgements) {
		this.status = status;
		this.judgements = judgements;
		members = status.nodes().stream().filter(n -> status.health(n) == Health.MEMBER).map(NodeState::name).toList();
	}

	FailoverOutlook outlook() {
		if (status.managers().isEmpty()) {
			unanswered();
			List<String> running = status.nodes().stream().filter(n -> n.answers() && n.isComplete())
					.filter(n -> n.facts().system().filter(s -> s.programs().contains("pacemakerd")
							|| s.programs().contains("rgmanager")).isPresent()).map(NodeState::name).toList();
			// Only Pacemaker can be told to go on without quorum.
			if (lacksQuorum() && views().stream().allMatch(view -> view.version().isPresent())) {
				reasons.always(FailoverObstacle.NO_QUORUM);
			} else if (!running.isEmpty()) {
				reasons.always(FailoverObstacle.NOT_READABLE, "node", FailoverReasons.some(running));
			}
			if (reasons.isEmpty()) {
				reasons.always(status.nodes().isEmpty() ? FailoverObstacle.NOTHING_RUNS : FailoverObstacle.NOT_RUNNING);
			}
			return reasons.outlook(members, new ActionAdvice(status));
		}
		wholeCluster();
		// While nothing at all recovers, the obstacles for single services are only noise.
		if (reasons.isEmpty()) {
			eachDeath();
			judgements.stream().filter(j -> j.concern() == Concern.NO_PRIMARY)
					.forEach(j -> reasons.always(FailoverObstacle.NO_PRIMARY, "resource", j.name()));
		}
		unanswered();
		new ClientJudge(status).addReasons(reasons);
		return reasons.outlook(members, new ActionAdvice(status));
	}

	/** A node that the others have lost is known to be of no use. Any other silence hides something. */
	private void unanswered() {
		for (NodeState node : status.nodes()) {
			boolean lost = !status.isSeen(node.name()).orElse(true) && status.health(node) != Health.MEMBER;
			boolean current = node.answers() && node.isComplete() && !status.isStale(node)
					&& Stream.of(Probe.MEMBERS, Probe.SERVICES, Probe.FENCING, Probe.DRBD, Probe.KERNEL)
							.allMatch(probe -> node.hanging(probe, status.time()).isEmpty());
			if (!current && !lost) {
				reasons.always(FailoverObstacle.NO_ANSWER, "node", node.name());
			} else if (!lost && (hasGap(node) || reasons.isEmpty() && isContradicted(node))) {
				reasons.always(FailoverObstacle.PARTLY_KNOWN, "node", node.name());
			}
		}
	}

	private static boolean hasGap(NodeState node) {
		return node.facts().unreadable().stream().anyMatch(probe -> probe != Probe.ALERTS && probe != Probe.APPLY);
	}

	/** A query of its own has failed, although the others count on that very daemon. */
	private boolean isContradicted(NodeState node) {
		return node.facts().membership().isEmpty() && status.isSeen(node.name()).orElse(false)
				|| node.facts().services().isEmpty()
						&& status.monitor().filter(m -> m.is(status.uname(node.name()), "online")).isPresent();
	}

	private void wholeCluster() {
		Optional<MonitorReport> monitor = status.monitor();
		if (!status.partitions().isEmpty()) {
			reasons.always(status.rejoining().isPresent() ? FailoverObstacle.STARTING : FailoverObstacle.SPLIT);
		} else if (lacksQuorum() && !ignoresQuorum()) {
			reasons.always(FailoverObstacle.NO_QUORUM);
		}
		for (Judgement judgement : judgements) {
			if (judgement.concern() == Concern.FENCING_OFF) {
				reasons.always(FailoverObstacle.FENCING_OFF);
			} else if (judgement.concern() == Concern.MAINTENANCE) {
				reasons.always(FailoverObstacle.MAINTENANCE);
			} else if (judgement.concern() == Concern.FENCING) {
				reasons.always(FailoverObstacle.NOT_FENCED_YET, "node", judgement.name());
			}
		}
		if (monitor.filter(m -> m.option("stop-all-resources").equals("true")).isPresent()) {
			reasons.always(FailoverObstacle.ALL_STOPPED);
		} else if (reasons.isEmpty() && monitor.filter(m -> !m.isElected()).isPresent()) {
			reasons.always(FailoverObstacle.STARTING);
		}
	}

	private List<Membership> views() {
		return status.nodes().stream().filter(NodeState::answers).flatMap(node -> node.facts().membership().stream())
				.toList();
	}

	private boolean lacksQuorum() {
		return !views().isEmpty() && views().stream().noneMatch(Membership::quorate);
	}

	private boolean ignoresQuorum() {
		return status.monitor().filter(m -> m.option("no-quorum-policy").equals("ignore")).isPresent();
	}

	private void eachDeath() {
		List<String> strangers = judgements.stream().filter(j -> j.concern() == Concern.STRANGER)
				.map(Judgement::name).toList();
		strangers.forEach(node -> reasons.always(FailoverObstacle.STRANGER, "node", node));
		if (members.isEmpty()) {
			reasons.always(FailoverObstacle.VOTES_UNKNOWN);
		}
		if (members.isEmpty() || !strangers.isEmpty()) {
			return;
		}
		if (members.size() == 1) {
			reasons.ifDead(members.getFirst(), FailoverObstacle.LAST_NODE, "advice",
					status.nodes().size() == 1 ? "Add a second node to the design." : bringBack());
			return;
		}
		FailoverFencing fencing = new FailoverFencing(status, reasons, members);
		FailoverPlacement placement = new FailoverPlacement(status, reasons, members);
		for (String node : members) {
			quorum(node);
			judgements.stream().filter(j -> j.concern() == Concern.SUSPENDED && !j.name().equals(node))
					.forEach(j -> reasons.ifDead(node, FailoverObstacle.SUSPENDED, "node", j.name()));
			fencing.judge(node);
			placement.judge(node);
			impaired(node);
		}
		new FailoverReplication(status, reasons).judge();
		// Storage that runs for a stopped service is no service.
		boolean allStopped = status.services().stream().anyMatch(FailoverJudge::moves)
				&& status.services().stream().noneMatch(s -> moves(s) && s.isRunning());
		if (!placement.hasServices() || allStopped && reasons.isEmpty()) {
			reasons.always(FailoverObstacle.NOTHING_RUNS);
		}
		notes();
	}

	private String bringBack() {
		List<String> missing = status.nodes().stream().map(NodeState::name).filter(n -> !members.contains(n)).toList();
		return missing.isEmpty() ? "Add a node or a quorum device."
				: "Bring " + FailoverReasons.some(missing) + " back into the cluster.";
	}

	private void quorum(String dead) {
		// A node knows its own votes best: cman tells no others.
		List<Facts> facts = Stream.concat(status.node(dead).stream(), status.nodes().stream())
				.filter(NodeState::answers).map(NodeState::facts).toList();
		Optional<VoteCount> count = facts.stream().flatMap(f -> f.failover().votes.stream()).findFirst();
		if (ignoresQuorum()) {
			return;
		}
		if (count.isEmpty()) {
			reasons.always(FailoverObstacle.VOTES_UNKNOWN);
			return;
		}
		long id = facts.stream().flatMap(f -> f.membership().stream()).flatMap(m -> m.members().stream())
				.filter(m -> status.design().called(m.name()).equals(dead)).map(Membership.Member::id).findFirst()
				.or(() -> status.design().node(dead).map(Node::id)).orElse(0L);
		String deciding = facts.stream().flatMap(f -> f.failover().death.stream()).map(SimulatedDeath::tieBreaker)
				.findFirst().orElse("");
		List<VoteCount> survivors = status.nodes().stream().filter(n -> n.answers() && !n.name().equals(dead))
				.filter(n -> members.contains(n.name())).flatMap(n -> n.facts().failover().votes.stream()).toList();
		VoteCount.shortWithout(id, survivors, count, deciding).ifPresent(votes -> reasons.ifDead(dead,
				FailoverObstacle.QUORUM_AT_RISK, "left", String.valueOf(votes.without(id)),
				"needed", String.valueOf(votes.needed()), "advice", votes.deviceLost()
						? "The quorum device does not vote. Check its host, and the network to it." : bringBack()));
	}

	/** The cluster starts services on a node that lacks a network or a mount, unless something monitors that. */
	private void impaired(String dead) {
		if (status.services().stream().noneMatch(s -> s.planned().isPresent() && s.nodes().contains(dead))) {
			return;
		}
		judgements.stream().filter(j -> IMPAIRING.contains(j.concern()))
				.filter(j -> j.node().filter(node -> !node.equals(dead) && members.contains(node)).isPresent())
				.findFirst().ifPresent(j -> reasons.ifDead(dead, FailoverObstacle.IMPAIRED, "problem", j.says(),
						"concern", j.concern().id(), "name", j.name()));
	}

	private void notes() {
		if (status.asksReadiness()) {
			FailoverEvidence evidence = new FailoverEvidence(status, members);
			evidence.addStarts(reasons);
			status.monitor().map(evidence::fencing).ifPresent(reasons::note);
			status.monitor().map(MonitorReport::source)
					.ifPresent(report -> new ClientEvidence(status, members).add(report, reasons));
		}
		judgements.stream().filter(j -> j.concern() == Concern.FENCE_LOOP).forEach(j -> reasons
				.note("Do not count on " + j.name() + ": it may be fenced again soon."));
		List<String> pinned = status.services().stream()
				.filter(s -> s.isRunning() && s.planned().filter(p -> p.nodes().size() == 1).isPresent())
				.map(Placed::name).toList();
		if (!pinned.isEmpty()) {
			reasons.note("Not counted, because the design allows only one node: " + FailoverReasons.some(pinned) + ".");
		}
		List<String> stopped = status.services().stream()
				.filter(s -> !s.isRunning() && s.state().isPresent() && s.planned().isPresent()).map(Placed::name)
				.toList();
		if (!stopped.isEmpty()) {
			reasons.note("Not counted, because not running now: " + FailoverReasons.some(stopped) + ".");
		}
	}

	private static boolean moves(Placed placed) {
		return placed.planned().filter(service -> service.cloned().isEmpty()).isPresent();
	}
}
