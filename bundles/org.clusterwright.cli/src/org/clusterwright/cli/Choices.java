package org.clusterwright.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.clusterwright.model.catalog.StackName;

import picocli.CommandLine.Model.OptionSpec;

/**
 * What a shell offers for an operand, or for the value of an option.
 *
 * @param words each with its description, which may be empty
 */
record Choices(Kind kind, Map<String, String> words) {
	static final Choices TEXT = new Choices(Kind.TEXT, Map.of());
	static final Choices DESIGN = new Choices(Kind.DESIGN, Map.of());
	static final Choices FILE = new Choices(Kind.FILE, Map.of());

	private static final int LONGEST_SUMMARY = 72;

	enum Kind {
		/** For an option that takes no value. */
		NONE,
		/** Something that a shell cannot know, such as a node or a time. */
		TEXT, WORDS, DESIGN, FILE, DIRECTORY
	}

	static Choices oneOf(String... words) {
		Map<String, String> plain = new LinkedHashMap<>();
		for (String word : words) {
			plain.put(word, "");
		}
		return new Choices(Kind.WORDS, plain);
	}

	static Choices commands(List<Verb> verbs) {
		Choices names = oneOf();
		verbs.forEach(verb -> names.words().put(verb.name(), verb.purpose()));
		return names;
	}

	static Choices of(OptionSpec option) {
		if (option.arity().max() == 0) {
			return new Choices(Kind.NONE, Map.of());
		}
		return option.longestName().equals(Arguments.STACK) ? oneOf(StackName.all()) : forLabel(option.paramLabel());
	}

	/** A label lists its words, as in {@code html|md}, or names a directory, a file or anything else. */
	static Choices forLabel(String label) {
		if (label.matches("[a-z.]+(\\|[a-z.]+)+")) {
			return oneOf(label.split("\\|"));
		} else if (label.matches("DIR|ROOT")) {
			return new Choices(Kind.DIRECTORY, Map.of());
		}
		return label.matches("(F|FILE|CONFIG|KEY|OLD|OTHER|PLAN|PAGE|ARCHIVE|NEW\\.cluster)\\.*") ? FILE : TEXT;
	}

	/** The first clause of a description, short enough for a menu. */
	static String summary(String description) {
		String clause = description.split("[;.] (?![^(]*\\))| \\(default")[0];
		return clause.length() <= LONGEST_SUMMARY ? clause
				: clause.substring(0, Math.max(1, clause.lastIndexOf(' ', LONGEST_SUMMARY))) + " ...";
	}
}
