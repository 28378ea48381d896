package org.clusterwright.status;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.model.sbd.SbdState;
import org.clusterwright.status.Judgement.Thing;
import org.clusterwright.status.PlannedCluster.Replica;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readers.CrmMon.Ban;
import org.clusterwright.status.readers.CrmMon.FailCount;
import org.clusterwright.status.readers.FeatureSet;
import org.clusterwright.status.readiness.FailureCause;
import org.clusterwright.status.state.ResourceState.Trait;

/** Judges what stays hidden while all services run: the fencer's history, fail counts, DRBD's bans, and alerts. */
final class PacemakerJudge {
	private static final String MISSING = "missing ";
	private static final String FAILED = "failed ";

	private final ClusterStatus status;
	private final Judgements found;

	PacemakerJudge(ClusterStatus status, Judgements found) {
		this.status = status;
		this.found = found;
	}

	void judge() {
		status.monitor().ifPresent(monitor -> {
			history(monitor);
			versions(monitor.report);
			monitor.state.resources().values().stream()
					.filter(one -> one.is(Trait.ACTIVE_TWICE)).forEach(one -> found.add(Concern.ACTIVE_TWICE,
							Thing.SERVICE, one.id(), Optional.empty(), "service", one.id(), "nodes",
							Judgements.listed(one.active().stream().map(status.design()::called).toList())));
			monitor.resources().stream().filter(resource -> monitor.isElected() && resource.lacksPrimary())
					.forEach(resource -> found.add(Concern.NO_PRIMARY, Thing.SERVICE, resource.id, Optional.empty(),
							"service", resource.id, "nodes",
							Judgements.listed(resource.hosts().stream().map(status.design()::called).toList())));
			monitor.resources().stream().filter(resource -> !resource.promoted.isEmpty()).forEach(resource ->
					new DatabaseReplicas(status, monitor.source()).stale(resource).forEach((uname, why) -> found.add(
							Concern.REPLICA_STALE, Thing.SERVICE, resource.id,
							Optional.of(status.design().called(uname)), "service", resource.id, "why", why, "advice",
							DatabaseReplicas.lockAdvice(resource, monitor.source(), uname))));
			status.nodes().forEach(node -> newerThan(status, node.name()).ifPresent(theirs -> found.add(Concern.TOO_OLD,
					Thing.NODE, node.name(), Optional.of(node.name()), "theirs", theirs.toString(),
					"own", node.facts().failover().featureSet.orElseThrow().toString())));
			monitor.failCounts().stream().filter(count -> !count.isAtThreshold()).forEach(this::failures);
			monitor.bans().stream().filter(ban -> ban.isDrbds() && monitor.is(ban.node(), "online"))
					.forEach(this::lockedOut);
		});
		status.nodes().stream().filter(NodeState::answers).forEach(this::alerts);
		FenceSetup.of(status).ifPresent(this::sbd);
	}

	private void sbd(FenceSetup setup) {
		Map<SbdState.Fault, List<String>> faults = new LinkedHashMap<>();
		status.nodes().forEach(node -> setup.sbdFaults(status, node.name())
				.forEach(fault -> faults.computeIfAbsent(fault, _ -> new ArrayList<>()).add(node.name())));
		faults.forEach((fault, nodes) -> found.add(fault.isFatal() ? Concern.SBD_BROKEN : Concern.SBD_DEGRADED,
				Thing.NODE, nodes.getFirst(), Optional.of(nodes.getFirst()), "nodes", Judgements.listed(nodes), "why",
				fault.text(), "advice", fault.advice()));
	}

	/** The feature set of the members, if it is too new to let a node join. */
	static Optional<FeatureSet> newerThan(ClusterStatus status, String name) {
		return status.node(name).filter(NodeState::answers).flatMap(node -> node.facts().failover().featureSet)
				.flatMap(own -> status.monitor().flatMap(monitor -> own.refusedBy(monitor.featureSets()))
						.filter(theirs -> theirs.major() >= own.major()));
	}

	private void versions(CrmMon report) {
		List<FeatureSet> all = report.nodes().stream().filter(CrmMon.Node::isOnline)
				.flatMap(node -> node.featureSet().stream()).toList();
		List<String> older = report.nodes().stream().filter(node -> node.isOnline() && node.featureSet()
				.filter(own -> all
				.stream().anyMatch(other -> other.major() == own.major() && other.minor() > own.minor())).isPresent())
				.map(node -> status.design().called(node.name())).toList();
		if (!older.isEmpty()) {
			found.add(Concern.MIXED_VERSIONS, Thing.CLUSTER, status.design().name(), Optional.empty(), "nodes",
					Judgements.listed(older));
		}
	}

	private void history(MonitorReport monitor) {
		List<FenceEvent> history = status.fenceHistory();
		history.stream().map(FenceEvent::target).distinct()
				.filter(node -> FenceLoop.isRunning(history, node, _ -> status.time()))
				.forEach(node -> found.add(Concern.FENCE_LOOP, Thing.NODE, node, Optional.of(node)));
		for (FenceEvent event : history) {
			String uname = status.uname(event.target());
			boolean unclean = monitor.is(uname, "unclean");
			if (event.isOpenFailure(history)) {
				add(unclean ? Concern.FENCING_STUCK : Concern.FENCING_FAILED, event, "uname", uname, "time",
						event.completed(), "failure", event.reason().isEmpty() ? "" : " (" + event.reason() + ")",
						"what", event.isUnfencing() ? "Unfencing" : "Fencing");
			} else if (event.isPending() && !unclean) {
				add(Concern.FENCING_PENDING, event, "what", event.isUnfencing() ? "Unfencing" : "Fencing");
			}
		}
	}

	private void add(Concern concern, FenceEvent event, String... words) {
		found.add(concern, Thing.NODE, event.target(), Optional.of(event.target()), words);
	}

	private void failures(FailCount count) {
		long left = count.threshold() - count.count();
		String limit = count.threshold() <= 0 || count.threshold() >= CrmMon.INFINITY ? ""
				: " After " + left + " more, it can no longer run there.";
		limit += FailureCause.of(status.readiness().on(status.design().called(count.node())), count.resource())
				.map(cause -> " " + cause + ".").orElse("");
		found.add(Concern.FAIL_COUNT, Thing.SERVICE, count.resource(),
				Optional.of(status.design().called(count.node())), "service", count.resource(), "limit", limit,
				"times", count.count() == 1 ? "once" : count.count() + " times");
	}

	/** The handler names its constraint after the DRBD resource. */
	private void lockedOut(Ban ban) {
		String node = status.design().called(ban.node());
		Optional<Replica> replica = status.design().replicas().stream()
				.filter(r -> ban.id().startsWith("drbd-fence-by-handler-" + r.name() + "-"))
				.max(Comparator.comparing(r -> r.name().length()));
		boolean inSync = replica.flatMap(r -> status.node(node).filter(NodeState::answers)
				.flatMap(state -> ReplicaJudge.state(state, r)))
				.filter(state -> state.disk().equals("UpToDate") && !state.peers().isEmpty()
						&& state.peers().stream().allMatch(peer -> peer.connection().equals("Connected")))
				.isPresent();
		String name = replica.map(Replica::name).orElse(ban.resource());
		// crm_mon names the rule, and the tools want the constraint around it.
		String constraint = replica.map(r -> "drbd-fence-by-handler-" + r.name() + "-" + ban.resource())
				.orElse(ban.id().replaceFirst("-rule-", "-"));
		found.add(inSync ? Concern.STILL_LOCKED_OUT : Concern.LOCKED_OUT, Thing.REPLICA, name, Optional.of(node),
				"replica", name, "constraint", constraint);
	}

	private void alerts(NodeState node) {
		List<String> lines = node.facts().failover().alerts;
		List<String> missing = lines.stream().filter(line -> line.startsWith(MISSING)).distinct().toList();
		String cluster = status.design().name();
		missing.forEach(line -> found.add(Concern.ALERT_MISSING, Thing.CLUSTER, cluster, Optional.of(node.name()),
				"path", line.substring(MISSING.length())));
		lines.stream().filter(line -> missing.isEmpty() && line.startsWith(FAILED)).findFirst()
				.ifPresent(line -> found.add(Concern.ALERT_FAILED, Thing.CLUSTER, cluster, Optional.of(node.name()),
						"why", line.substring(FAILED.length()).replaceFirst("^\\s*[a-z]+: ", "").strip()));
	}
}
