package org.clusterwright.status.incidents;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.status.logs.OtherProblems;
import org.clusterwright.status.logs.Severity;

/**
 * Errors that belong to no incident, which "no incident" must not hide. If the cluster's programs have
 * few lines, somebody has picked those for a reason, however many others there are. Otherwise only errors count, and
 * only if nothing has worked since.
 */
record StrayErrors(IncidentTimeline timeline, NodeHistory nodes) {
	private static final int MOST = 5;
	private static final int MOST_IN_EXCERPT = 80;
	private static final int MOST_LOOKED_AT = 500;
	private static final long NEAR_MILLIS = 60_000;
	/** Pacemaker logs some of its refusals as mere information. */
	private static final Pattern REFUSAL = Pattern.compile("(?i)\\b(?:cannot|can not|could not|unable to|failed)\\b");

	List<IncidentVerdict.Quote> beside(List<IncidentVerdict> verdicts, long since, long until) {
		boolean isShort = timeline.between(since, until).count() <= MOST_IN_EXCERPT;
		boolean isExcerpt = timeline.between(since, until).filter(Logged::isOfCluster).count() <= MOST_IN_EXCERPT;
		// An incident accounts for what is logged around it, but not for what comes after its end.
		long told = verdicts.stream()
				.filter(each -> !isExcerpt || each.certainty() != IncidentVerdict.Certainty.UNKNOWN)
				.mapToLong(each -> Math.max(each.end(), each.course().over()) + RankedLines.WINDOW).max().orElse(since);
		Set<String> quoted = verdicts.stream().flatMap(verdict -> verdict.lines().stream()).collect(Collectors.toSet());
		long from = timeline.between(since, until, "service-started", "service-watched", "service-promoted",
				"node-back").filter(_ -> !isExcerpt).mapToLong(line -> line.time() + 1).max()
				.orElse(since);
		Set<Frequency> seen = new HashSet<>();
		List<Logged> errors = timeline.between(Math.max(from, told), until)
				.filter(line -> line.isOfCluster() || !isOfBoot(line) && (isShort || isBesideCluster(line)))
				.filter(line -> standsOut(line, isExcerpt) && seen.add(line.frequency()))
				.filter(line -> !quoted.contains(line.quote()))
				.filter(line -> verdicts.isEmpty() || line.isError() && line.kind().isEmpty())
				.sorted(Comparator.comparing(Logged::isRoutine)
						.thenComparing(line -> !OtherProblems.isWatched(line.program()))
						.thenComparing(line -> !line.isError() && Remedy.of(List.of(line)).isEmpty()))
				.limit(MOST).sorted(Logged.ORDER).toList();
		return Logged.quotes(Stream.concat(errors.stream().limit(1).flatMap(this::leadIn), errors.stream()));
	}

	static String advice(List<IncidentVerdict.Quote> unusual) {
		return Remedy.of(unusual.stream().limit(2).map(IncidentVerdict.Quote::text))
				.orElse("If something is wrong, begin with the first of them.") + " Whole logs of all nodes, and the "
				+ "output of \"crm_mon -1rf\" or \"clustat\", would show what came of it.";
	}

	/** Every kernel complains about its hardware as it starts. */
	private boolean isOfBoot(Logged line) {
		return line.program().equals("kernel") && !line.isOfClusterOrStorage() && timeline
				.by(line.host(), line.time() - NEAR_MILLIS, line.time() + IncidentTimeline.MOMENT, "booted").findAny()
				.isPresent();
	}

	private boolean isBesideCluster(Logged line) {
		return line.severity().isProblem() && (line.isOfClusterOrStorage()
				|| line.severity().isAtLeast(Severity.CRITICAL) && line.program().equals("kernel")
				|| !line.isRoutine() && timeline.between(line.time() - NEAR_MILLIS, line.time() + NEAR_MILLIS)
						.limit(MOST_LOOKED_AT).anyMatch(Logged::isOfCluster));
	}

	private boolean standsOut(Logged line, boolean isExcerpt) {
		if (EventRole.has(line, EventRole.Trait.FOLLOWS) || line.is("no-fencing", "cannot-fence", "system-stopping")
				|| nodes.isAnyStopping(line.time()) && !(isExcerpt && line.isError())) {
			return false;
		} else if (!isExcerpt) {
			return RankedLines.mayTell(line) && line.isError() && OtherProblems.isWatched(line.program());
		}
		return RankedLines.mayTell(line) && (line.severity().isProblem() || EventRole.of(line).isPresent()
				|| line.is("agent-printed"))
				|| line.is("threshold-reached") || line.kind().isEmpty() && line.isOfCluster()
						&& REFUSAL.matcher(line.message()).find();
	}

	/** Syslog drops the severity, so the real first error may be the line before. */
	private Stream<Logged> leadIn(Logged first) {
		return timeline.by(first.host(), first.time() - IncidentTimeline.MOMENT, first.time())
				.filter(line -> line.isBefore(first)).max(Logged.ORDER).stream()
				.filter(line -> line.program().equals(first.program()) && RankedLines.mayTell(line));
	}
}
