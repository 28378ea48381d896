package org.clusterwright.dsl.ide;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.dsl.ide.SlipScanner.Word;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.values.Respelling;
import org.clusterwright.model.values.Spelling;

/** The slips in the words of a design: habits from INI, YAML, C and the shell, and values as people write them. */
final class WordSlips {
	private static final Pattern ILLEGAL = Pattern.compile("[^\\w.:%+@/,-]|^[_.:%+@-]|(?<=.)/$|//");
	private static final Pattern ASSIGNMENT = Pattern.compile("([A-Za-z][\\w.-]*+)=(.*+)");
	private static final Pattern DASHES = Pattern.compile("[\u2010-\u2015\u2212]");
	private static final Pattern HIDDEN = Pattern.compile("[\u200b-\u200f\u2060\ufeff\u00ad]");
	private static final Pattern NUMBER = Pattern.compile("[0-9]++(?:[.,][0-9]++)?");
	private static final Pattern IPV4 = Pattern.compile("[0-9]{1,3}(?:\\.[0-9]{1,3}){3}");
	private static final Word NONE = new Word(0, "", true);

	private final List<Word> words;
	private final Set<String> keywords;
	private final List<Slip> slips = new ArrayList<>();
	private int index;

	private WordSlips(List<Word> words, Set<String> keywords) {
		this.words = words;
		this.keywords = keywords;
	}

	/** @param suspect whether the line at an offset has an error */
	static List<Slip> in(List<Word> words, Set<String> keywords, IntPredicate suspect) {
		WordSlips found = new WordSlips(words, keywords);
		Set<Word> stated = PairSlips.stated(words);
		for (; found.index < words.size(); found.index++) {
			Word word = words.get(found.index);
			if (stated.contains(word)) {
				PairSlips.of(found.near(-1), word, found.near(1), keywords, suspect.test(word.start()))
						.ifPresent(found.slips::add);
			} else if (!word.text().startsWith("\"")) {
				Optional<Slip> slip = suspect.test(word.start()) ? found.value(word) : Optional.empty();
				slip.or(() -> found.punctuation(word)).or(() -> found.characters(word))
						.or(() -> suspect.test(word.start()) ? found.keyword(word) : Optional.empty())
						.filter(s -> found.slips.isEmpty() || found.slips.getLast().end() <= s.start())
						.ifPresent(found.slips::add);
			}
		}
		return found.slips;
	}

	private Word near(int distance) {
		int at = index + distance;
		return at >= 0 && at < words.size() ? words.get(at) : NONE;
	}

	/** A value that was written as several words, or in the form of another place. */
	private Optional<Slip> value(Word word) {
		String text = word.text();
		String next = near(1).first() ? "" : near(1).text();
		if (NUMBER.matcher(text).matches() && next.matches("[A-Za-z%].*+")) {
			Optional<String> joined = withUnit(text.replace(',', '.') + next);
			if (joined.isPresent()) {
				return guess(word, near(1), joined.get(), "A unit follows its number without a space; write "
						+ joined.get());
			}
		}
		if (text.matches("[0-9]++,[0-9]{1,2}[A-Za-z/]++")) {
			return withUnit(text.replace(',', '.'))
					.flatMap(whole -> guess(word, word, whole, "Use a whole number; write " + whole));
		}
		if (IPV4.matcher(text).matches() && IPV4.matcher(next).matches() && !next.startsWith("255.")) {
			return guess(word, word, text + ",", "The values of a list have commas between them");
		}
		if (IPV4.matcher(text).matches()) {
			Word last = next.matches("/|netmask|mask") ? near(2) : near(1);
			return Respelling.subnet(text + "/" + last.text().replaceFirst("^/", "")).stream()
					.filter(_ -> next.startsWith("/") || last.text().startsWith("255.")).findFirst()
					.flatMap(subnet -> guess(word, last, subnet, "A subnet is one word; write " + subnet));
		}
		return phrase(word, next);
	}

	private Optional<Slip> phrase(Word word, String next) {
		String text = word.text();
		String before = near(-1).text();
		if (near(-2).text().equals("network") && near(-2).first() && text.matches("\\p{L}[^/]*+")) {
			return label(word);
		}
		if (text.equals(",") && (near(1).first() || keywords.contains(next))) {
			return guess(word, word, "", "Commas go only between the values of a list; remove this one");
		}
		if (text.equals("100%") && !next.equals("of")) {
			return guess(word, word, "rest", "To use all remaining space, write rest");
		}
		if (before.equals("stack") && StackName.of((text + next).toLowerCase(Locale.ROOT)).isPresent()
				&& !next.isEmpty()) {
			String stack = (text + next).toLowerCase(Locale.ROOT);
			return guess(word, near(1), stack, "The name of a stack is one word; write " + stack);
		}
		if (before.matches("disk|array") && text.matches("/dev/[\\w-]++")) {
			return guess(word, word, text.substring(5), "A disk is named without /dev/; write " + text.substring(5));
		}
		return Optional.empty();
	}

	/** The words between the name of a network and its subnet. */
	private Optional<Slip> label(Word word) {
		List<String> label = new ArrayList<>();
		for (int i = 0; i < 8 && !near(i + 1).first(); i++) {
			label.add(near(i).text());
			if (near(i + 1).text().matches("[0-9a-f.:]++/[0-9]++")) {
				return guess(word, near(i), quoted(String.join(" ", label)), "A label needs double quotes around it");
			}
		}
		return Optional.empty();
	}

	private static Optional<String> withUnit(String text) {
		String size = text.replaceFirst("/s$", "");
		return Stream.of(Respelling.size(size).stream().map(s -> s + text.substring(size.length())),
				Respelling.duration(text).stream(), Stream.of(text).filter(t -> t.matches("[0-9]++[%B]")))
				.flatMap(spellings -> spellings)
				// A lone m is minutes, and a lone M is a size.
				.filter(s -> !text.endsWith("m") || s.endsWith("min") || s.endsWith("s")).findFirst();
	}

	private Optional<Slip> punctuation(Word word) {
		String text = word.text();
		if (text.equals(",") && (near(1).text().equals("}") || near(-1).text().equals("}"))) {
			return certain(word.start(), 1, "", "Commas go only between the values of a list; remove this one");
		}
		if (text.endsWith(";") && !ILLEGAL.matcher(text.substring(0, text.length() - 1)).find()) {
			return certain(word.end() - 1, 1, near(1).start() == word.end() ? " " : "",
					"Statements do not end in a semicolon; remove it");
		}
		if (text.equals("=") || text.equals(":")) {
			return certain(word.start(), near(1).first() ? 1 : near(1).start() - word.start(), "",
					separator(near(-1).text(), text, near(1).text()));
		}
		Matcher assignment = ASSIGNMENT.matcher(text);
		if (assignment.matches() && !isValue()) {
			String value = assignment.group(2).replaceFirst(";$", "");
			String space = value.isEmpty() && near(1).start() > word.end() ? "" : " ";
			return certain(word.start(), text.length(),
					assignment.group(1) + space + (ILLEGAL.matcher(value).find() ? quoted(value) : value),
					separator(assignment.group(1), "=", value.isEmpty() ? near(1).text() : value));
		}
		if (text.matches("\\[[\\w.:/,-]*+\\]?|[\\w.:/,-]*+\\]")) {
			return certain(word.start(), text.length(), text.replaceAll("[\\[\\]]", ""),
					"A list has no brackets; write its values with commas between them");
		}
		return Optional.empty();
	}

	/** Whether the word follows the name of a parameter, and so is its value. */
	private boolean isValue() {
		Word before = near(-1);
		return !near(0).first() && !before.text().matches("option|\\{")
				&& (before.first() || before.text().matches(".*(?:options|args)")
						|| Secrets.isPassword(before.text(), near(0).text()));
	}

	private static String separator(String key, String mark, String value) {
		boolean shown = value.matches("[\\w./:-]{1,40}") && !Secrets.isPassword(key, value);
		return "A parameter has no '" + mark + "'; write '" + key + " " + (shown ? value : "VALUE") + "'";
	}

	/** The word may be a password, so the message does not repeat it. */
	private Optional<Slip> characters(Word word) {
		String text = word.text();
		Matcher illegal = ILLEGAL.matcher(text);
		if (text.matches("[{},]") || !illegal.find() || text.matches("[a-z+]++://.*+")) {
			return Optional.empty(); // a URL has a check of its own
		}
		if (DASHES.matcher(text).find() && !ILLEGAL.matcher(DASHES.matcher(text).replaceAll("-")).find()) {
			return certain(word.start(), text.length(), DASHES.matcher(text).replaceAll("-"),
					"This word has a typographic dash; use a plain hyphen");
		}
		if (HIDDEN.matcher(illegal.group()).matches()) {
			return certain(word.start(), text.length(), HIDDEN.matcher(text).replaceAll(""), String.format(Locale.ROOT,
					"There is an invisible character <U+%04X> here; remove it", (int) illegal.group().charAt(0)));
		}
		if (text.matches("(?:/[\\w.-]++)++/")) {
			return guess(word, word, text.substring(0, text.length() - 1), "A path does not end in /; remove it");
		}
		String what = Secrets.isPassword(near(-1).text()) ? "special characters" : "'" + illegal.group()
				+ "' in this place";
		return word.first() ? Optional.empty()
				: guess(word, word, quoted(text), "A value with " + what + " needs double quotes around it");
	}

	private Optional<Slip> keyword(Word word) {
		String text = word.text();
		if (!keywords.isEmpty() && text.matches("[A-Za-z][\\w-]*+:") && !near(1).first() && !isValue()) {
			return guess(word, word, text.replace(":", ""), separator(text.replace(":", ""), ":", near(1).text()));
		}
		if (keywords.isEmpty() || keywords.contains(text) || !text.matches("[A-Za-z][\\w-]{1,30}")) {
			return Optional.empty();
		}
		String lower = text.toLowerCase(Locale.ROOT).replace('_', '-');
		Optional<String> meant = keywords.contains(lower) && (word.first() || !near(-1).first()) ? Optional.of(lower)
				: Spelling.nearest(text, word.first() ? keywords : Set.of(), 3).stream()
						.filter(keyword -> Spelling.distance(text, keyword) <= (text.length() < 7 ? 1 : 2)).findFirst();
		return meant.map(keyword -> new Slip(new Replacement(word.start(), text.length(), keyword),
				"'" + text + "' is not a keyword; did you mean " + keyword + "?", Slip.Kind.KEYWORD));
	}

	private static String quoted(String text) {
		return "\"" + text.replace("\\", "\\\\") + "\"";
	}

	private static Optional<Slip> certain(int start, int length, String correction, String message) {
		return Optional.of(new Slip(new Replacement(start, length, correction), message, Slip.Kind.CERTAIN));
	}

	private static Optional<Slip> guess(Word from, Word to, String correction, String message) {
		return Optional.of(new Slip(new Replacement(from.start(), to.end() - from.start(), correction), message,
				Slip.Kind.VALUE));
	}
}
