package org.clusterwright.status.incidents;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A program of the cluster or its storage that complains up to the end of its log is in trouble, rule or not. */
record PersistentErrors(IncidentTimeline timeline) {
	private static final int MOST_QUOTED = 4;
	private static final Pattern FAILURE = Pattern.compile("(?i)\\b(?:fail|error|can ?not|can't|could ?n|unable|refus"
			+ "|reject|denied|timed? ?out|expired|exceed|lost|down\\b|terminated|unreach|missing|no (?:such|route))");

	/** One for each node. What begins with trouble that has not ended is a part of that. */
	List<IncidentVerdict> beside(List<IncidentVerdict> others) {
		List<IncidentVerdict> open = others.stream().filter(each -> !each.isOver()).toList();
		Set<Frequency> seen = new HashSet<>();
		Simultaneous verdicts = new Simultaneous();
		timeline.all().stream().filter(line -> line.severity().isProblem() && line.is("", "agent-said")
				&& seen.add(line.frequency()) && line.isOfClusterOrStorage() && !DaemonExit.isOne(line) && lasts(line))
				.filter(line -> open.stream().noneMatch(each -> each.lines().contains(line.quote())
						|| begin(line) >= each.time() && begin(line) <= each.end() + RankedLines.WINDOW))
				.collect(Collectors.groupingBy(Logged::host, TreeMap::new, Collectors.toList())).values()
				.forEach(lines -> verdicts.add(lines.getFirst().program(), verdict(lines)));
		return verdicts.all();
	}

	/** A frequency goes by the node's own clock. */
	private static long behind(Logged line) {
		return line.time() - line.event().time();
	}

	private static long begin(Logged line) {
		return line.frequency().runBegin() + behind(line);
	}

	/** The scheduler repeats its remarks at each decision, and a healthy agent its deprecations at each check. */
	private boolean lasts(Logged line) {
		return (line.isError() || !line.program().matches("pacemaker-schedulerd|pengine")
				&& FAILURE.matcher(line.message()).find()) && line.frequency()
				.lastsUntil(timeline.lastLogged(line.host(), IncidentTimeline.NEVER)
				.orElse(IncidentTimeline.NEVER) - behind(line));
	}

	private IncidentVerdict verdict(List<Logged> all) {
		List<Logged> lines = all.stream().sorted(Comparator.comparing(Logged::isOfCluster)).limit(MOST_QUOTED).toList();
		Logged lowest = lines.getFirst();
		Logged main = lines.stream().filter(Logged::isOfCluster).findFirst().orElse(lowest);
		String advice = Remedy.of(lines).orElse("Read what " + main.program() + " logged when this began.");
		Cause cause = lowest == main ? Cause.unknown(IncidentVerdict.COMPLAINT, "It says: " + main.message(), advice)
				: Cause.suggested(IncidentVerdict.COMPLAINT, "It says: " + Cause.sentence(main.message())
				+ " Meanwhile, "
						+ lowest.program() + " keeps saying: " + lowest.message(), advice, List.of());
		return cause.verdict(main.program() + " keeps complaining on " + main.host() + ".",
				new IncidentVerdict.Subject(main.host(), "", "", false), new IncidentVerdict.Course(begin(main),
						main.frequency().last() + behind(main), IncidentTimeline.NEVER,
						"It goes on to the end of the log.",
						main.frequency().inRun()), lines.stream());
	}
}
