package org.clusterwright.apply.desk;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.clusterwright.apply.operate.ResourceRow.Tone;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.model.text.WordList;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.Concern;
import org.clusterwright.status.FailoverOutlook;
import org.clusterwright.status.Judgement;
import org.clusterwright.status.Membership;
import org.clusterwright.status.NodeState;
import org.clusterwright.status.PlannedCluster;

/** Sums up one cluster in a line. It remembers since when services have been down. */
public final class Headline {
	private static final int MOST_NAMES = 2;
	private static final Set<Concern> DOWN = Set.of(Concern.RESOURCE_STOPPED, Concern.LOST, Concern.FAILED,
			Concern.NO_PRIMARY);

	public record Line(Tone tone, String text) {
	}

	/** @param isExact whether it was seen running just before */
	private record Since(Instant time, boolean isExact) {
	}

	private final Map<String, Since> outages = new HashMap<>();
	private boolean wasKnown;

	public Line of(ClusterStatus status, Instant now) {
		List<String> down = down(status);
		outages.keySet().retainAll(down);
		down.forEach(name -> outages.putIfAbsent(name, new Since(now, wasKnown)));
		status.downSince().map(OffsetDateTime::toInstant).ifPresent(stop -> outages.replaceAll(
				(_, seen) -> seen.isExact || seen.time.isBefore(stop) ? seen : new Since(stop, false)));
		wasKnown = status.knowsServices() && !lacksQuorum(status);
		if (down.isEmpty()) {
			return withoutOutage(status);
		}
		Since last = Collections.max(outages.values(), Comparator.comparing(Since::time));
		long minutes = Duration.between(last.time, now).toMinutes();
		String duration = (last.isExact ? "" : "at least ") + (minutes < 120 ? minutes + " min" : minutes / 60 + " h");
		return new Line(Tone.BAD, minutes == 0 ? subject(down, "is", "are") + " down"
				: subject(down, "has", "have") + " been down for " + duration);
	}

	private static Line withoutOutage(ClusterStatus status) {
		List<String> stopped = names(status, Set.of(Concern.STOPPED, Concern.SERVICE_MISSING));
		List<String> starting = names(status, Set.of(Concern.UNSERVED_YET));
		if (lacksQuorum(status)) {
			return new Line(Tone.BAD, "The cluster has no quorum");
		} else if (!status.knowsServices()) {
			return new Line(Tone.CAUTION, "The state of the services is unknown");
		} else if (!names(status, Set.of(Concern.TWICE, Concern.ACTIVE_TWICE, Concern.SPLIT_BRAIN)).isEmpty()
				|| !names(status, Set.of(Concern.PARTITION)).isEmpty() && status.rejoining().isEmpty()) {
			return new Line(Tone.BAD, "Data is at risk");
		} else if (!names(status, Set.of(Concern.FENCING, Concern.FENCING_STUCK)).isEmpty()) {
			return new Line(Tone.BAD, "The cluster is waiting for fencing");
		} else if (!stopped.isEmpty()) {
			return new Line(Tone.CAUTION, subject(stopped, "is", "are") + " not running");
		} else if (!status.notKnownToRun().isEmpty()) {
			return new Line(Tone.CAUTION, "It is not known whether " + subject(status.notKnownToRun(), "runs", "run"));
		} else if (!starting.isEmpty()) {
			return new Line(Tone.CAUTION, subject(starting, "does", "do") + " not answer yet");
		} else if (!names(status, Set.of(Concern.PORT_UNSERVED, Concern.UNREACHED)).isEmpty()) {
			return new Line(Tone.CAUTION, "Services run, but a port does not answer");
		} else if (status.services().stream().noneMatch(ClusterStatus.Placed::isRunning)) {
			return new Line(Tone.CAUTION, "No service is running");
		}
		return switch (status.failover().reply()) {
		case NO -> new Line(Tone.CAUTION, "Services run, but would not fail over");
		case UNKNOWN -> new Line(Tone.CAUTION, "Services run, but failover is uncertain");
		case YES -> yes(status);
		};
	}

	/** It has the same exception as the answer of status, in few words, because the line does not wrap. */
	private static Line yes(ClusterStatus status) {
		FailoverOutlook outlook = status.failover();
		if (status.worst().filter(worst -> worst != Severity.INFO).isPresent()) {
			return new Line(Tone.CAUTION, "Services run, but "
					+ (outlook.gaps().isEmpty() ? "something needs attention" : outlook.exception().orElseThrow()));
		}
		return new Line(Tone.GOOD, outlook.exception().map(clause -> "Would fail over, but " + clause)
				.orElse("Services run, and would fail over"));
	}

	private static boolean lacksQuorum(ClusterStatus status) {
		List<Membership> views = status.nodes().stream().filter(NodeState::answers)
				.flatMap(node -> node.facts().membership().stream()).toList();
		return !views.isEmpty() && views.stream().noneMatch(Membership::quorate);
	}

	/** If services of the design are down, the resources below them are left out. */
	private static List<String> down(ClusterStatus status) {
		List<String> all = lacksQuorum(status) ? List.of() : status.report().isPresent() ? status.down()
				: names(status, DOWN);
		List<String> services = status.design().services().stream().filter(service -> all.contains(service.name())
				|| !Collections.disjoint(all, service.resources())).map(PlannedCluster.Service::name).toList();
		return services.isEmpty() ? all : services;
	}

	private static List<String> names(ClusterStatus status, Set<Concern> concerns) {
		return status.judgements().stream().filter(found -> concerns.contains(found.concern())).map(Judgement::name)
				.distinct().toList();
	}

	private static String subject(List<String> names, String singular, String plural) {
		return (names.size() > MOST_NAMES ? names.size() + " services" : VisibleText.of(WordList.of(names))) + " "
				+ (names.size() == 1 ? singular : plural);
	}
}
