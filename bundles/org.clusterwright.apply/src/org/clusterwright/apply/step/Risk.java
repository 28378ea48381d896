package org.clusterwright.apply.step;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.text.WordList;

/**
 * What a command can disturb. Every action states it. The constants are for a command whose effect the planner has
 * judged, by a guard, the simulator or the survey, so that its step tells the result. Any other is {@link #unchecked}.
 *
 * @param gaps what nobody has judged
 */
public record Risk(Set<Subject> subjects, List<Gap> gaps) {
	/** For what only reads, or writes what no running program reads. */
	public static final Risk NONE = new Risk(Set.of(), List.of());
	public static final Risk SERVICES = of(Subject.SERVICES);
	public static final Risk QUORUM = of(Subject.QUORUM);
	public static final Risk FENCING = of(Subject.FENCING);
	public static final Risk DATA = of(Subject.DATA);
	public static final Risk CONNECTIONS = of(Subject.CONNECTIONS);
	/** A node leaves or joins. */
	public static final Risk MEMBERSHIP = SERVICES.and(QUORUM).and(FENCING);

	public enum Subject {
		SERVICES, QUORUM, FENCING, DATA, CONNECTIONS
	}

	/** @param cause a phrase such as "reloading firewalld" */
	public record Gap(String cause, Set<Subject> subjects) {
		public String sentence() {
			return "Not checked: what " + cause + " does to " + WordList.of(words(subjects)) + ".";
		}
	}

	private static Risk of(Subject subject) {
		return new Risk(Set.of(subject), List.of());
	}

	/** In a fixed order. */
	public static List<String> words(Collection<Subject> subjects) {
		return subjects.stream().distinct().sorted().map(subject -> subject.name().toLowerCase(Locale.ROOT)).toList();
	}

	public Risk and(Risk other) {
		return new Risk(Stream.concat(subjects.stream(), other.subjects.stream()).collect(Collectors.toSet()),
				Stream.concat(gaps.stream(), other.gaps.stream()).distinct().toList());
	}

	/** @param cause a phrase such as "reloading firewalld" */
	public Risk unchecked(String cause) {
		return new Risk(subjects, List.of(new Gap(cause, subjects)));
	}
}
