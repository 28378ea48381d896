package org.clusterwright.apply.nodes;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import org.clusterwright.model.text.DataLines;

/** The output of a script that answers several questions, each under a heading that no answer can contain. */
public final class Sections {
	/** Ends a script whose output {@link #facts} reads. The list shows which answers have been lost. */
	public static final String END = "section asked; printf '%s.' \"$asked\"; section end";

	private static final String FUNCTIONS = DataLines.text(Sections.class, "sections.sh");
	private static final String STATUS = "status of ";
	private static final String ABSENT = "222";
	/** The exit status of timeout(1). */
	private static final String TIMED_OUT = "124";

	private final String mark = "section-" + UUID.randomUUID();

	/** Defines the shell functions of sections.sh. */
	public String function() {
		return "section_mark=" + mark + "\n" + FUNCTIONS;
	}

	/** The text after each heading, byte for byte. */
	public Map<String, String> read(String output) {
		Map<String, String> sections = new LinkedHashMap<>();
		String[] parts = output.split("\n" + mark + " ", -1);
		for (int i = 1; i < parts.length; i++) {
			int end = parts[i].indexOf('\n');
			if (end >= 0) {
				sections.put(parts[i].substring(0, end), parts[i].substring(end + 1));
			}
		}
		return sections;
	}

	/** The answers by their headings, with those that have failed or are missing. Empty if the output breaks off. */
	public Optional<Map<String, Fact<String>>> facts(String node, String output) {
		Map<String, String> sections = read(output);
		String asked = sections.remove("asked");
		if (sections.remove("end") == null || asked == null || !("\n" + asked).endsWith("\n.")) {
			return Optional.empty();
		}
		Map<String, Fact<String>> facts = new LinkedHashMap<>();
		asked.substring(0, asked.length() - 1).lines().distinct().forEach(heading -> facts.put(heading,
				fact(node, heading, sections.remove(heading), sections.remove(STATUS + heading))));
		sections.forEach((heading, text) -> facts.put(heading, new Fact.Known<>(text)));
		return Optional.of(facts);
	}

	private static Fact<String> fact(String node, String heading, String text, String status) {
		if (text == null || status == null || !status.endsWith("\n")) {
			return unknown(node, heading, "the answer is incomplete");
		}
		String exit = status.lines().findFirst().orElseThrow();
		List<String> errors = status.lines().skip(1).map(String::strip).filter(line -> !line.isEmpty()).limit(3)
				.toList();
		return switch (exit) {
			case "0" -> new Fact.Known<>(text);
			case ABSENT -> new Fact.Absent<>();
			case TIMED_OUT -> unknown(node, heading, "the command did not end in time");
			default -> unknown(node, heading, errors.isEmpty() ? "exit code " + exit : String.join("; ", errors));
		};
	}

	public static <T> Fact<T> unknown(String node, String heading, String why) {
		return new Fact.Unknown<>("the query \"" + heading + "\" failed on " + node + " (" + why + ")");
	}
}
