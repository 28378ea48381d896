package org.clusterwright.status;

import java.util.List;
import java.util.Optional;

import org.clusterwright.model.findings.Severity;

/** How a cluster is, in one line of a list of several. */
public record StatusBrief(Grade grade, FailoverOutlook.Reply failover, String text) {
	/** The worst first. */
	public enum Grade {
		ERROR, UNKNOWN, WARNING, OK
	}

	public static StatusBrief unread(String why) {
		return new StatusBrief(Grade.UNKNOWN, FailoverOutlook.Reply.UNKNOWN, why.lines().findFirst().orElse(""));
	}

	public static StatusBrief of(ClusterStatus status) {
		List<StatusCause> causes = status.causes().stream().filter(cause -> cause.severity() != Severity.INFO).toList();
		boolean isWaiting = status.nodes().stream()
				.anyMatch(node -> !node.hasSaidAll() && node.contact() != NodeState.Contact.LOST);
		Grade grade = status.isBlind() ? Grade.UNKNOWN
				: status.worst().equals(Optional.of(Severity.ERROR)) ? Grade.ERROR
				: status.isPartlyUnread() || isWaiting ? Grade.UNKNOWN : causes.isEmpty() ? Grade.OK : Grade.WARNING;
		return new StatusBrief(grade, status.failover().reply(), causes.isEmpty() ? status.summary()
				: causes.getFirst().says() + (causes.size() > 1 ? " (and " + (causes.size() - 1) + " more)" : ""));
	}
}
