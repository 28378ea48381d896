package org.clusterwright.status;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.status.FailoverOutlook.Reason;
import org.clusterwright.status.FailoverOutlook.Reply;

/**
 * Sets apart what an apply or job causes. While it runs, that is only listed under it. After an interruption it
 * counts in full. Either way, nobody is told to undo it by hand. Whatever has failed is left as it is.
 */
final class ApplyJudge {
	private final ClusterStatus status;
	private final ApplyState apply;
	private final ActionAdvice advice;

	ApplyJudge(ClusterStatus status, ApplyState apply) {
		this.status = status;
		this.apply = apply;
		advice = new ActionAdvice(status);
	}

	/** With one for each apply and job itself. */
	List<Judgement> judgements(List<Judgement> found, List<ApplyState> states) {
		List<Judgement> all = new ArrayList<>(revised(found));
		List<String> expected = found.stream().filter(this::isExpected).map(ApplyJudge::phrase).distinct().toList();
		for (ApplyState state : states) {
			all.add(Judgement.ofCluster(state.concern(), status.design().name(), "who", state.who(), "step",
					state.position(), "title", state.title().map(title -> " (" + title + ")").orElse(""), "expected",
					expected.isEmpty() ? "" : " Probably because of that, " + FailoverReasons.some(expected) + ".",
					"job", state.job().orElse("")).advising(actions(state)));
		}
		if (!apply.isRunning() && apply.hasMark("held")
				&& status.monitor().filter(monitor -> monitor.option("stop-all-resources").equals("true"))
						.isPresent()) {
			all.add(Judgement.ofCluster(Concern.LEFT_STOPPED, status.design().name()).advising(actions(apply)));
		}
		all.sort(Judgement.ORDER);
		return List.copyOf(all);
	}

	private List<AdvisedAction> actions(ApplyState state) {
		return advice.of(state.concern(), state.isRollback() ? Map.of("rollback", "")
				: Map.of("job", state.job().orElse("")));
	}

	private String noun() {
		return apply.job().isPresent() ? "job" : "change";
	}

	/** What to do about something that it has caused. */
	private String look() {
		if (apply.isRunning()) {
			return "Wait for the " + noun() + " to end.";
		}
		return apply.job().isPresent() ? "The unfinished job may have caused this. Do not undo it by hand."
				: apply.isRollback() ? "The unfinished rollback may have caused this. Do not undo it by hand."
				: "The unfinished apply may have caused this. Do not undo it by hand: plan and apply again.";
	}

	/** A node that is fenced on request is lost like any other. */
	private boolean explainsNothing() {
		return apply.isFencing() || !apply.isRunning() && !apply.hasMarks();
	}

	private static String phrase(Judgement expected) {
		return switch (expected.concern()) {
			case FENCING -> "Pacemaker has not seen " + expected.name() + " yet";
			case STRANGER -> expected.name() + " is joining or leaving";
			default -> expected.says().replaceFirst("^The ", "the ").replaceFirst("^Fence ", "fence ")
					.replaceFirst("^A ", "a ");
		};
	}

	List<Judgement> revised(List<Judgement> found) {
		return found.stream().filter(j -> !isExpected(j)).map(this::revised).toList();
	}

	private Judgement revised(Judgement j) {
		if (isRebooting(j)) {
			return new Judgement(j.concern(), j.thing(), j.name(), j.node(), j.says(), j.means(),
					"The " + noun() + " may be rebooting it. " + j.look(), j.actions());
		}
		return !explains(j) ? j
				: new Judgement(j.concern(), j.thing(), j.name(), j.node(), j.says(), j.means(), look(), List.of())
						.advising(actions(apply));
	}

	private boolean isExpected(Judgement judgement) {
		return apply.isRunning() && explains(judgement);
	}

	/** A node that does not answer may as well have crashed, so that stays an error. */
	private boolean isRebooting(Judgement judgement) {
		return apply.isRunning() && !apply.isFencing() && switch (judgement.concern()) {
			case NODE_DOWN, NODE_SILENT, NODE_QUIET -> apply.takesOut(judgement.name());
			default -> false;
		};
	}

	private boolean explains(Judgement judgement) {
		if (explainsNothing()) {
			return false;
		}
		String node = judgement.node().orElse("");
		return switch (judgement.concern()) {
			case NOT_MEMBER, NOT_RUNNING, NO_QUORUM, DRBD_DOWN, MOUNT_MISSING, OUTDATED -> apply.takesOut(node);
			case REPLICA_MISSING -> apply.takesOut(node) || apply.changesReplica(judgement.name());
			case NO_DATA, NOT_CONNECTED, NO_CONNECTION -> apply.changesReplica(judgement.name());
			case NOT_INSTALLED, OTHER_CLUSTER, STRANGER -> apply.addsOrRemoves(node);
			case PARTITION -> status.partitions().stream().filter(pair -> pair.contains(node))
					.allMatch(pair -> pair.stream().anyMatch(apply::takesOut));
			case ALONE, FEWER_COPIES -> apply.changesReplica(judgement.name()) || status.design().replicas().stream()
					.filter(r -> r.name().equals(judgement.name())).flatMap(r -> r.nodes().stream())
					.anyMatch(apply::takesOut);
			case FENCING -> isAnyNodeOut() && isOnlyUnseen(node);
			case MAINTENANCE -> apply.hasMark("maintenance") || apply.isRunning() && isMembershipChanging();
			case STOPPED, RESOURCE_STOPPED, FENCE_STOPPED -> !hasFailed(judgement.name());
			case SERVICE_MISSING, OLD_VERSION, NOT_LOADED, RESTART_PENDING, DRIFT -> apply.isApplying();
			case AWAY -> apply.isRunning();
			case NO_PRIMARY -> apply.isRunning() && !hasFailed(judgement.name());
			case HELD -> apply.isRunning() || isAnyNodeOut() || apply.hasMark("maintenance");
			default -> false;
		};
	}

	private boolean isAnyNodeOut() {
		return status.nodes().stream().map(NodeState::name).anyMatch(apply::takesOut) || isMembershipChanging();
	}

	private boolean isMembershipChanging() {
		return status.nodes().stream().map(NodeState::name).anyMatch(apply::addsOrRemoves)
				|| status.sight().values().stream().flatMap(seen -> seen.stream()).anyMatch(apply::addsOrRemoves);
	}

	/** Until Pacemaker has found its controller after a start, it calls every node unclean, and fences none. */
	private boolean isOnlyUnseen(String node) {
		List<MonitorReport> monitors = status.nodes().stream().filter(NodeState::answers)
				.flatMap(state -> state.facts().failover().monitor.stream()).toList();
		return !monitors.isEmpty() && monitors.stream().noneMatch(monitor -> monitor.isElected()
				&& monitor.nodes().stream().anyMatch(uname -> monitor.is(uname, "unclean")
						&& status.design().called(uname).equals(node)))
				&& status.fenceHistory().stream().noneMatch(event -> event.target().equals(node) && event.isPending());
	}

	/** A service counts as failed if one of its resources has. */
	private boolean hasFailed(String name) {
		List<String> ids = new ArrayList<>(List.of(name));
		status.design().services().stream().filter(s -> s.name().equals(name)).forEach(s -> ids.addAll(s.resources()));
		Optional<MonitorReport> monitor = status.monitor();
		List.copyOf(ids).forEach(id -> monitor.flatMap(m -> m.resource(id)).ifPresent(r -> ids.addAll(r.ids())));
		return monitor.stream().flatMap(m -> m.failCounts().stream()).anyMatch(c -> ids.contains(c.resource()))
				|| ids.stream().anyMatch(id -> status.pacemaker().flatMap(p -> p.trouble(id))
						.filter(trouble -> !trouble.why().isEmpty()).isPresent());
	}

	/** A no stays a no. A yes would not last while the apply runs. */
	FailoverOutlook outlook(FailoverOutlook found, List<Judgement> kept) {
		List<Reason> reasons = new ArrayList<>();
		for (Reason reason : found.reasons()) {
			if (!isFalseAlarm(reason, kept)) {
				reasons.add(!explains(reason) ? reason : new Reason(reason.obstacle(), reason.nodes(), reason.says(),
						look(), List.of(), reason.words()).advising(actions(apply)));
			}
		}
		if (apply.isRunning() && reasons.stream().noneMatch(reason -> reason.nodes().isEmpty())) {
			reasons.add((apply.isApplying() ? FailoverObstacle.APPLYING : FailoverObstacle.JOB_RUNNING)
					.reason(advice, List.of()));
		}
		Map<String, Reply> replies = new LinkedHashMap<>();
		found.nodes().keySet().forEach(node -> replies.put(node,
				reasons.stream().filter(reason -> reason.nodes().isEmpty() || reason.nodes().contains(node))
						.map(Reason::reply).min(Comparator.naturalOrder()).orElse(Reply.YES)));
		return new FailoverOutlook(reasons, found.notes(), replies, found.gaps(), found.exception());
	}

	private boolean isFalseAlarm(Reason reason, List<Judgement> kept) {
		List<Concern> concerns = kept.stream().map(Judgement::concern).toList();
		return apply.isRunning() && switch (reason.obstacle()) {
			case NOT_FENCED_YET -> !concerns.contains(Concern.FENCING);
			case SPLIT -> !concerns.contains(Concern.PARTITION);
			case STRANGER -> !concerns.contains(Concern.STRANGER);
			case NOT_READABLE -> isAnyNodeOut();
			// Each change of the CIB outdates the simulation.
			case NOT_SIMULATED -> true;
			default -> false;
		};
	}

	private boolean explains(Reason reason) {
		if (explainsNothing()) {
			return false;
		}
		return switch (reason.obstacle()) {
			case ALL_STOPPED -> apply.isRunning() || apply.hasMark("held");
			case MAINTENANCE -> apply.isApplying() || apply.hasMark("maintenance");
			case STANDBY -> apply.isRunning() || apply.hasMark("standby");
			case NO_FENCE_DEVICE, UNMANAGED -> apply.isApplying();
			case NOTHING_RUNS, NO_PLACE, NO_PRIMARY -> apply.isRunning();
			case NOT_RUNNING, NO_QUORUM, LAST_NODE, QUORUM_AT_RISK, OFFLINE, NO_CURRENT_COPY,
					DRBD_QUORUM_AT_RISK, DRBD_QUORUM_UNKNOWN, DRBD_UNKNOWN -> isAnyNodeOut();
			default -> false;
		};
	}
}
