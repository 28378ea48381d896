package org.clusterwright.status.incidents;

import java.util.Optional;

/** What Clusterwright has noted in the nodes' logs of its applies, jobs and actions. */
record LoggedChanges(IncidentTimeline timeline) {
	/** Work whose end is not logged is taken to have died by then. */
	private static final long LONGEST_MILLIS = 3_600_000;

	/** The line that began the work which was under way. Killed work logs no end, but is over once the next begins. */
	Optional<Logged> at(long time) {
		return timeline.between(time - LONGEST_MILLIS, time + IncidentTimeline.MOMENT, "operator-began")
				.max(Logged.ORDER)
				.filter(begin -> timeline.between(begin.time(), time - IncidentTimeline.MOMENT, "operator-ended")
						.noneMatch(end -> end.word("entry").equals(begin.word("entry"))));
	}

	static String describe(Logged begin) {
		return "\"" + begin.word("work") + "\", which " + begin.word("who") + " ran with Clusterwright";
	}

	IncidentVerdict notedIn(IncidentVerdict verdict) {
		IncidentVerdict.Course course = verdict.course();
		return at(verdict.time()).filter(begin -> !verdict.lines().contains(begin.quote()))
				.map(begin -> verdict.with(new IncidentVerdict.Course(course.begin(), course.end(), course.over(),
						(course.outcome() + " It began during " + describe(begin) + ".").strip(), course.times())))
				.orElse(verdict);
	}
}
