package org.clusterwright.status.incidents;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the systemd unit behind a failed resource. Pacemaker logs only the resource's name, and systemd the unit's.
 *
 * @param result it has a word for each unit that failed shortly before, with that unit's errors
 */
record FailedUnits(IncidentTimeline timeline, Logged result) {
	/** Pacemaker 3.0.2 names the unit in its result. */
	static final Pattern JOB = Pattern.compile("systemd \\w+ job for (\\S+) failed with result 'failed'");
	private static final Pattern EXIT_STATUS = Pattern.compile("\\w+ process exited, code=exited,? status=\\S+");
	private static final String SUFFIX = ".service";
	private static final long NEAR_MILLIS = 10_000;
	private static final int COMPARED_LENGTH = 200;
	private static final int MOST_QUOTED = 3;

	private List<String> all() {
		return result.event().words().keySet().stream()
				.filter(word -> word.endsWith(SUFFIX) && result.host().equals(result.node())).sorted().toList();
	}

	/** By its agent or, where that is not known, by its name. */
	Optional<String> of(String resource) {
		Matcher job = JOB.matcher(result.word("result"));
		String agent = resource.equals(result.resource()) && job.find() ? job.group(1) : timeline.agent(resource);
		if (!agent.isEmpty()) {
			return Optional.of(agent.replaceAll("^(?:systemd|service):|\\.service$", "") + SUFFIX)
					.filter(all()::contains);
		}
		return all().stream().filter(unit -> words(resource).contains(words(unit.replace(SUFFIX, ""))))
				.max(Comparator.comparingInt(String::length));
	}

	private static String words(String name) {
		return " " + name.toLowerCase(Locale.ROOT).replaceAll("[-_.@]", " ") + " ";
	}

	/** The other resources that failed there at that time, and may be units. */
	List<String> neighbors() {
		return timeline.by(result.host(), result.time() - NEAR_MILLIS, result.time() + NEAR_MILLIS, "service-failed",
				"operation-failed").filter(line -> ResourceFailure.isUnitState(line.word("result")))
				.map(Logged::resource).filter(id -> !id.equals(result.resource())).distinct().toList();
	}

	/** The units that have only just failed, and belong to no other resource. */
	List<String> unclaimed() {
		if (!timeline.agent(result.resource()).isEmpty() || JOB.matcher(result.word("result")).find()) {
			return List.of();
		}
		List<String> units = new ArrayList<>(all());
		neighbors().forEach(id -> of(id).ifPresent(units::remove));
		units.removeIf(unit -> timeline.by(result.host(), result.time() - NEAR_MILLIS, result.time())
				.noneMatch(line -> line.message().startsWith(unit)));
		return units;
	}

	/** If one unit and one resource are left, they belong together. */
	Optional<String> remaining() {
		List<String> units = unclaimed();
		return units.size() == 1 && neighbors().stream().allMatch(id -> of(id).isPresent())
				? Optional.of(units.getFirst()) : Optional.empty();
	}

	String told(String unit) {
		return unit + " failed with: " + result.word(unit);
	}

	/** Whether all that is known is how its process ended. A program need not be named like its unit. */
	boolean hasOnlyExitStatus(String unit) {
		return EXIT_STATUS.matcher(result.word(unit)).matches();
	}

	/** The lines that have its errors. */
	List<Logged> lines(String unit) {
		List<Logged> before = timeline.by(result.host(), result.time() - RankedLines.WINDOW, result.time()).toList();
		Map<String, Logged> latest = new LinkedHashMap<>();
		for (Logged line : before) {
			String text = line.message().replace(unit + ": ", "");
			String start = text.substring(0, Math.min(text.length(), COMPARED_LENGTH));
			if (!start.isEmpty() && (" / " + result.word(unit)).contains(" / " + start)) {
				latest.put(start, line);
			}
		}
		return latest.values().stream().limit(MOST_QUOTED).toList();
	}
}
