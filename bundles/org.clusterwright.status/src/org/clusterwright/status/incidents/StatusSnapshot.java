package org.clusterwright.status.incidents;

import java.util.List;
import java.util.Set;

import org.clusterwright.model.findings.Severity;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.Judgement;
import org.clusterwright.status.Judgement.Thing;
import org.clusterwright.status.logs.LogMoment;
import org.clusterwright.status.saved.SavedStatus;
import org.clusterwright.status.state.ShownState;

/**
 * A saved or a live status, as one source of the last state.
 *
 * @param time      0 if it has none
 * @param isSettled none of its outputs shows a split, or a wait for quorum or fencing
 */
record StatusSnapshot(String title, long time, ShownState state, boolean isSettled, boolean hasSoundReplicas,
		boolean isUnderstood) {
	private static final Set<String> UNSETTLED = Set.of("quorum-lost", "no-controller", "not-running", "network",
			"partition", "fencing", "fencing-failed", "fencing-pending");

	static StatusSnapshot of(SavedStatus status, IncidentTimeline timeline) {
		long time = timeline.earliestInYearOfLogs(status.time().orElse(0));
		return new StatusSnapshot("The status of " + LogMoment.text(time), time, status.state(),
				status.problems().stream().noneMatch(each -> !each.isOver() && UNSETTLED.contains(each.kind())), false,
				status.unread().isEmpty());
	}

	static StatusSnapshot of(ClusterStatus status) {
		List<Judgement> wrong = status.judgements().stream().filter(each -> each.severity() != Severity.INFO).toList();
		return new StatusSnapshot("The cluster's status", IncidentTimeline.NEVER, status.state(), status.state()
				.isSettled()
				&& status.nodes().stream().noneMatch(status::isStale)
				&& wrong.stream().noneMatch(each -> UNSETTLED.contains(each.concern().id())),
				status.isCertain() && !status.isPractice() && !status.design().replicas().isEmpty() && wrong.stream()
						.noneMatch(each -> each.thing() == Thing.NODE || each.thing() == Thing.REPLICA), true);
	}

	/** Whether it was made afterward. A line without a date is older than a live status only. */
	boolean follows(long line) {
		return time == IncidentTimeline.NEVER || line != 0 && time > line;
	}
}
