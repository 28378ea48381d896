package org.clusterwright.evidence.incidents;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The part that a kind of event plays in verdicts. {@code faults.txt} lists them, and explains the traits. */
record Fault(String kind, Set<Trait> traits, List<String> ends) {
	enum Trait {
		BRIEF, SHOWS, SUGGESTS, SPLITS, HAMPERS, FOLLOWS, SETTLES, SYMPTOM, GUESS, LASTS, MINOR
	}

	private static final String ENDS = "ends:";
	private static final List<String> NAMING = List.of("bond", "link", "ring", "source", "service", "command");
	private static final Map<String, Fault> ALL = read();

	static Optional<Fault> of(Logged line) {
		return Optional.ofNullable(ALL.get(line.kind()));
	}

	static boolean has(Logged line, Trait trait) {
		return of(line).filter(fault -> fault.traits.contains(trait)).isPresent();
	}

	/** Whether the later line is of a kind that ends this fault, and names the same thing. */
	static boolean ends(Logged fault, Logged later) {
		return of(fault).filter(known -> known.ends.contains(later.kind())).isPresent() && fault.isBefore(later)
				&& (fault.word("node").isEmpty() || fault.node().equals(later.node()))
				&& NAMING.stream().allMatch(name -> isSame(fault.word(name), later.word(name)))
				&& isSame(fault.word("resource"), later.resource())
				// DRBD names a connection by its resource, and a disk by its device.
				&& (isSame(fault.word("device"), later.word("device"))
						|| fault.word("device").startsWith("drbd") != later.word("device").startsWith("drbd"));
	}

	private static boolean isSame(String one, String other) {
		return one.isEmpty() || other.isEmpty() || one.equals(other);
	}

	/** What the line says, and what that means. */
	static String explain(Logged line) {
		return (Cause.sentence(line.text()) + " " + Objects.toString(line.event().rule().meaning(), "")).strip();
	}

	private static Map<String, Fault> read() {
		try (InputStream in = Fault.class.getResourceAsStream("faults.txt")) {
			return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines()
					.filter(line -> !line.isBlank() && !line.startsWith("#")).map(line -> List.of(line.split(" +")))
					.collect(Collectors.toMap(List::getFirst, Fault::parse));
		} catch (IOException e) {
			throw new UncheckedIOException(e);
		}
	}

	private static Fault parse(List<String> words) {
		return new Fault(words.get(1), words.stream().skip(2).filter(word -> !word.startsWith(ENDS))
				.map(word -> Trait.valueOf(word.toUpperCase(Locale.ROOT))).collect(Collectors.toSet()),
				words.getLast().startsWith(ENDS) ? List.of(words.getLast().substring(ENDS.length()).split(","))
						: List.of());
	}
}
