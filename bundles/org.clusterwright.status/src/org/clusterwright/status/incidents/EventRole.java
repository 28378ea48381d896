package org.clusterwright.status.incidents;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.clusterwright.model.text.DataLines;

/** The part that a kind of event plays in verdicts. {@code faults.txt} lists them, and explains the traits. */
record EventRole(String kind, Set<Trait> traits, List<String> ends) {
	enum Trait {
		BRIEF, SHOWS, SUGGESTS, SPLITS, HAMPERS, FOLLOWS, SETTLES, SYMPTOM, GUESS, LASTS, MINOR
	}

	private static final String ENDS = "ends:";
	private static final List<String> NAMING = List.of("bond", "link", "ring", "source", "service", "command");
	private static final Pattern DRBD_CHANGE = Pattern.compile("([a-z-]+)\\( \\S+ -> (\\w+) ?\\)");
	private static final Map<String, EventRole> ALL = read();

	static Optional<EventRole> of(Logged line) {
		return Optional.ofNullable(ALL.get(line.kind()));
	}

	static boolean has(Logged line, Trait trait) {
		return of(line).filter(fault -> fault.traits.contains(trait)).isPresent();
	}

	/** Whether the later line is of a kind that ends this fault, and names the same thing. */
	static boolean ends(Logged fault, Logged later) {
		return of(fault).filter(known -> known.isEndedBy(later)).isPresent() && fault.isBefore(later)
				&& (fault.word("node").isEmpty() || fault.node().equals(later.node()))
				&& NAMING.stream().allMatch(name -> isSame(fault.word(name), later.word(name)))
				&& isSame(fault.word("resource"), later.resource()) && isSameDevice(fault, later)
				&& (!fault.host().equals(later.host()) || isSame(fault.word("peer"), later.word("peer")));
	}

	private boolean isEndedBy(Logged line) {
		return ends.contains(line.kind()) || line.kind().startsWith("drbd-") && DRBD_CHANGE.matcher(line.message())
				.results().anyMatch(change -> ends.contains(change.group(1) + "=" + change.group(2)));
	}

	/** DRBD names a connection by its resource, and a disk by its device. Only newer versions add the resource. */
	private static boolean isSameDevice(Logged one, Logged other) {
		if (isSame(one.word("device"), other.word("device"))) {
			return true;
		} else if (one.word("volume").isEmpty() != other.word("volume").isEmpty()) {
			return drbdResource(one).equals(drbdResource(other));
		}
		return isMinor(one) != isMinor(other);
	}

	private static String drbdResource(Logged line) {
		return line.word("volume").isEmpty() ? line.word("device") : line.word("volume").replaceFirst("/.*", "");
	}

	private static boolean isMinor(Logged line) {
		return line.word("device").matches("drbd[0-9]+");
	}

	private static boolean isSame(String one, String other) {
		return one.isEmpty() || other.isEmpty() || one.equals(other);
	}

	/** What the line says, and what that means. */
	static String explain(Logged line) {
		return (Cause.sentence(line.text()) + " " + Objects.toString(line.event().rule().meaning(), "")).strip();
	}

	private static Map<String, EventRole> read() {
		return DataLines.of(EventRole.class, "faults.txt").stream().map(line -> List.of(line.split(" +")))
				.collect(Collectors.toMap(List::getFirst, EventRole::parse));
	}

	private static EventRole parse(List<String> words) {
		return new EventRole(words.get(1), words.stream().skip(2).filter(word -> !word.startsWith(ENDS))
				.map(word -> Trait.valueOf(word.toUpperCase(Locale.ROOT))).collect(Collectors.toSet()),
				words.getLast().startsWith(ENDS) ? List.of(words.getLast().substring(ENDS.length()).split(","))
						: List.of());
	}
}
