package org.clusterwright.status.incidents;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.status.saved.SavedStatus;

/** The nodes on which a probe has found a resource's agent or program missing, so that it cannot fail over there. */
record FailedProbes(IncidentTimeline timeline, EvidenceSet evidenceSet) {
	static final String KIND = "probe-failed";
	private static final String NO_PROGRAM = "couldn't find command";
	private static final long OUTPUT_MILLIS = 2000;

	List<IncidentVerdict> verdicts() {
		Map<List<String>, Logged> open = new LinkedHashMap<>();
		for (Logged line : timeline.between(-IncidentTimeline.NEVER, IncidentTimeline.NEVER, "probe-not-installed",
				"probe-passed",
				"service-started", "service-watched", "service-failed").toList()) {
			List<String> place = List.of(line.resource(), line.node());
			if (line.is("probe-not-installed")) {
				open.put(place, line);
			} else {
				// It has been installed since, or the failed start has a verdict.
				open.remove(place);
			}
		}
		return open.values().stream().filter(line -> !isBanned(line)).flatMap(line -> verdict(line).stream()).toList();
	}

	private boolean isBanned(Logged probe) {
		return evidenceSet.bans(probe.resource()).stream().map(timeline.names()::of).anyMatch(probe.node()::equals);
	}

	private Optional<IncidentVerdict> verdict(Logged probe) {
		String id = probe.resource();
		Logged said = timeline.by(probe.host(), probe.time() - OUTPUT_MILLIS, probe.time(), "agent-said")
				.filter(line -> line.word("resource").equals(id) && line.message().contains(NO_PROGRAM)).findFirst()
				.orElse(probe);
		// An agent gives this result too if its files are on storage that is mounted elsewhere. Pacemaker logs an
		// error only if it could not run the agent at all.
		if (!probe.isError() && !said.message().contains(NO_PROGRAM)) {
			return Optional.empty();
		}
		Cause cause = Cause.shown(KIND, "Its agent, or a program that the agent needs, is not installed there: "
				+ said.message().replaceFirst("^Result of .*?: ", ""),
				SavedStatus.install(probe.node()) + " " + SavedStatus.cleanup(id), List.of(said));
		return Optional.of(cause.verdict(probe.node() + " cannot take " + id + " over.",
				new IncidentVerdict.Subject(probe.node(), id, "", false),
				new IncidentVerdict.Course(probe.time(), probe.time(),
						IncidentTimeline.NEVER, "These logs do not show that it was installed later.", 1),
						Stream.of(probe)));
	}
}
