package org.clusterwright.core.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.findings.Code;

/**
 * What can be typed after a command, as far as its help tells.
 *
 * @param operands what each operand is; the last entry stands for all further ones
 * @param sequels  for an action such as "maintenance", the words that may follow, with spaces between them
 */
record CommandSyntax(String name, String purpose, List<Offer> options, List<Value> operands,
		Map<String, String> sequels) {
	private static final Pattern OPTION = Pattern.compile("(?<![\\w-])(--?[a-zA-Z][\\w-]*)(?: (\\w[^\\s\\]]*))?");
	private static final String LITERAL = "[a-z][a-z0-9.-]*";
	private static final String FILES = "F|FILE|CONFIG|KEY|OLD|OTHER|PLAN|PAGE|ARCHIVE|[A-Z]+\\.[a-z]+";
	private static final int LONGEST_SUMMARY = 72;

	/** What a shell can offer. */
	enum Kind {
		/** For an option: it takes no value. */
		NONE,
		/** Something that a shell cannot know, such as a node or a time. */
		TEXT, WORDS, DESIGN, FILE, DIRECTORY
	}

	/** @param words each with its description, which may be empty */
	record Value(Kind kind, Map<String, String> words) {
		static Value of(Kind kind) {
			return new Value(kind, Map.of());
		}

		static Value oneOf(Stream<String> words) {
			Map<String, String> plain = new LinkedHashMap<>();
			words.forEach(word -> plain.put(word, ""));
			return new Value(Kind.WORDS, plain);
		}
	}

	record Offer(String name, Value value, String summary) {
	}

	static List<CommandSyntax> of(List<Verb> verbs) {
		return verbs.stream().map(verb -> {
			List<HelpText.Entry> entries = HelpText.read(verb.details());
			return new CommandSyntax(verb.name(), verb.purpose(), options(verb),
					operands(verb, entries, verbs), sequels(entries));
		}).toList();
	}

	private static List<Offer> options(Verb verb) {
		List<Offer> options = new ArrayList<>();
		for (Option option : Option.in(verb.details())) {
			Value value = value(option.placeholder());
			options.add(new Offer(option.name(), value, summary(option.description())));
			if (option.name().equals(Arguments.OUTPUT)) {
				options.add(new Offer("--output", value, summary(option.description())));
			}
		}
		options.add(new Offer("--stack", Value.oneOf(Stream.of(StackName.all())), "override the design's stack"));
		options.add(new Offer("--help", Value.of(Kind.NONE), "show the command's help"));
		return options;
	}

	private static Value value(String placeholder) {
		if (placeholder.isEmpty()) {
			return Value.of(Kind.NONE);
		} else if (isWords(placeholder)) {
			return Value.oneOf(Stream.of(placeholder.split("\\|")));
		} else if (placeholder.matches("DIR|ROOT")) {
			return Value.of(Kind.DIRECTORY);
		}
		return Value.of(placeholder.matches(FILES) ? Kind.FILE : Kind.TEXT);
	}

	private static boolean isWords(String placeholder) {
		return placeholder.matches(LITERAL + "(\\|" + LITERAL + ")*");
	}

	private static List<Value> operands(Verb verb, List<HelpText.Entry> entries, List<Verb> verbs) {
		String synopsis = OPTION.matcher(verb.synopsis()).replaceAll("")
				.replaceAll("\\[[ |]*](\\.\\.\\.)?|[\\[\\]]", "");
		Map<String, String> listed = listedWords(entries);
		List<Value> operands = new ArrayList<>();
		for (String word : synopsis.strip().split(" +")) {
			String placeholder = word.replace("...", "");
			if (placeholder.equals("FILE")) {
				// Where the design is optional, another file may come first.
				operands.add(Value.of(verb.synopsis().contains("[FILE]") ? Kind.FILE : Kind.DESIGN));
			} else if (placeholder.matches("SOURCE|FILE\\|.*")) {
				operands.add(Value.of(Kind.FILE));
			} else if (placeholder.equals("VERB")) {
				operands.add(commands(verbs));
			} else if (placeholder.equals("CODE")) {
				operands.add(Value.oneOf(Stream.of(Code.values()).map(Code::id)));
			} else if (!listed.isEmpty()) {
				operands.add(new Value(Kind.WORDS, listed));
				break;
			} else if (isWords(placeholder)) {
				operands.add(value(placeholder));
			} else {
				break;
			}
			if (word.endsWith("...")) {
				return operands;
			}
		}
		operands.add(Value.of(Kind.TEXT));
		return operands;
	}

	/** Templates, actions and the like. */
	private static Map<String, String> listedWords(List<HelpText.Entry> entries) {
		Map<String, String> words = new LinkedHashMap<>();
		for (HelpText.Entry entry : entries) {
			String first = entry.term().split(" ")[0];
			if (first.matches(LITERAL)) {
				words.putIfAbsent(first, summary(entry.text()));
			}
		}
		return words;
	}

	private static Map<String, String> sequels(List<HelpText.Entry> entries) {
		Map<String, String> sequels = new LinkedHashMap<>();
		for (HelpText.Entry entry : entries) {
			String[] words = entry.term().split("[ \\[\\]]+");
			if (words.length > 1 && words[0].matches(LITERAL) && isWords(words[1])) {
				sequels.merge(words[0], words[1].replace('|', ' '), (one, other) -> one + " " + other);
			}
		}
		return sequels;
	}

	private static Value commands(List<Verb> verbs) {
		Map<String, String> words = new LinkedHashMap<>();
		verbs.forEach(verb -> words.put(verb.name(), verb.purpose()));
		return new Value(Kind.WORDS, words);
	}

	/** The first clause, short enough for a menu. */
	private static String summary(String description) {
		String clause = description.split("[;.] (?![^(]*\\))| \\(default")[0];
		return clause.length() <= LONGEST_SUMMARY ? clause
				: clause.substring(0, Math.max(1, clause.lastIndexOf(' ', LONGEST_SUMMARY))) + " ...";
	}
}
