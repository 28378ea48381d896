package org.clusterwright.model.text;

import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A command of Clusterwright's that a message advises. Messages are stored as plain text in plan files and journals,
 * so a command travels inside its message. Only this class writes and reads that form; the words around it mean
 * nothing to the product.
 *
 * @param verb    such as "operate"
 * @param cluster {@link #DESIGN} or {@link #ADDRESS}, until the command line puts in the user's own
 * @param words   what follows the cluster, unquoted
 */
public record AdvisedCommand(String verb, String cluster, List<String> words) {
	public static final String DESIGN = "FILE";
	public static final String ADDRESS = "ssh://HOST";
	public static final String PRACTICE = "--practice";

	private static final String WORD = "(?:[^\\s\"'\\\\]++|'[^'\\n]*+'|\\\\')++";
	private static final Pattern WORDS = Pattern.compile(WORD);
	private static final Pattern QUOTED = Pattern
			.compile("\"clusterwright ([a-z-]+) (FILE|ssh://HOST)((?: " + WORD + ")*+)\"");

	/** For a message. Empty words are left out. */
	public static String command(String verb, String... words) {
		return new AdvisedCommand(verb, DESIGN, Stream.of(words).filter(word -> !word.isEmpty()).toList()).quoted();
	}

	public static String operate(String... words) {
		return command("operate", words);
	}

	public static List<AdvisedCommand> in(String message) {
		return QUOTED.matcher(message).results().map(AdvisedCommand::read).toList();
	}

	/** The message with other text in place of each command and its quotes. */
	public static String replaced(String message, Function<AdvisedCommand, String> text) {
		return QUOTED.matcher(message).replaceAll(found -> Matcher.quoteReplacement(text.apply(read(found))));
	}

	private static AdvisedCommand read(MatchResult found) {
		return new AdvisedCommand(found.group(1), found.group(2), WORDS.matcher(found.group(3)).results()
				.map(word -> word.group().replaceAll("'([^']*)'|\\\\(')", "$1$2")).toList());
	}

	/** Without the flag, advice for a practice cluster would act on the real one. */
	public AdvisedCommand forPractice(boolean isPractice) {
		return !isPractice || words.contains(PRACTICE) ? this
				: new AdvisedCommand(verb, cluster, Stream.concat(words.stream(), Stream.of(PRACTICE)).toList());
	}

	/** Safe to paste into a shell, although names come from the nodes. */
	public String line() {
		return line("clusterwright", verb, cluster);
	}

	/** The same as a call of a bundle's next.sh, which knows its cluster. */
	public String lineThrough(String script) {
		return line("sh", script, verb);
	}

	private String line(String... start) {
		return Stream.concat(Stream.of(start), words.stream())
				.map(word -> word.replaceAll("\\p{C}", "?"))
				.map(word -> AsciiWords.isWord(word, "_./:@%+=,-") ? word : ShellQuote.single(word))
				.collect(Collectors.joining(" "));
	}

	public String quoted() {
		return "\"" + line() + "\"";
	}
}
