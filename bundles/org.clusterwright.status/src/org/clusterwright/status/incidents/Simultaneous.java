package org.clusterwright.status.incidents;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import org.clusterwright.model.text.WordList;

/** Tells what happens to several things at once in one verdict. */
final class Simultaneous {
	static final long NEAR_MILLIS = 60_000;
	private static final int MOST_NAMED = 3;

	private final List<List<IncidentVerdict>> groups = new ArrayList<>();
	private final Map<String, List<IncidentVerdict>> latest = new HashMap<>();

	/** @param likeness the same for verdicts that may be told as one */
	void add(String likeness, IncidentVerdict verdict) {
		List<IncidentVerdict> group = latest.get(likeness + verdict.isOver());
		if (group == null || Math.abs(verdict.time() - group.getFirst().time()) > NEAR_MILLIS
				|| verdict.time() > group.getFirst().course().over() + IncidentTimeline.MOMENT) {
			group = new ArrayList<>();
			latest.put(likeness + verdict.isOver(), group);
			groups.add(group);
		}
		group.add(verdict);
	}

	List<IncidentVerdict> all() {
		return groups.stream().map(Simultaneous::asOne).toList();
	}

	private static IncidentVerdict asOne(List<IncidentVerdict> group) {
		IncidentVerdict.Course course = group.getFirst().course();
		List<String> others = group.stream().map(IncidentVerdict::what).distinct().skip(1).toList();
		String also = others.isEmpty() ? "" : " At the same time: " + others.stream().limit(MOST_NAMED)
				.collect(Collectors.joining(" "))
				+ (others.size() > MOST_NAMED ? " And " + (others.size() - MOST_NAMED) + " more." : "");
		IncidentVerdict first = group.getFirst();
		List<String> resources = group.stream().map(each -> each.subject().resource()).distinct().skip(1).toList();
		String more = resources.isEmpty() || first.isOver() ? "" : " Do the same for " + WordList.of(resources) + ".";
		return first.withAdvice(first.advice() + more).with(new IncidentVerdict.Course(course.begin(), course.end(),
				course.over(), course.outcome() + also, course.times()));
	}
}
