package org.clusterwright.core.status;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.clusterwright.core.readers.CrmMon;
import org.clusterwright.core.readers.CrmMon.Ban;
import org.clusterwright.core.readers.CrmMon.FailCount;
import org.clusterwright.core.status.Judgement.Thing;
import org.clusterwright.core.status.PlannedCluster.Replica;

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
			monitor.failCounts().stream().filter(count -> !count.isAtThreshold()).forEach(this::failures);
			monitor.bans().stream().filter(ban -> ban.isDrbds() && monitor.is(ban.node(), "online"))
					.forEach(this::lockedOut);
		});
		status.nodes().stream().filter(NodeState::answers).forEach(this::alerts);
	}

	private void history(MonitorReport monitor) {
		List<FenceEvent> history = status.fenceHistory();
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
