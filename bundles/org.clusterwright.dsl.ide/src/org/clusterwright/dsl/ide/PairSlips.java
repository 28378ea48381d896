package org.clusterwright.dsl.ide;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.dsl.ide.SlipScanner.Word;
import org.clusterwright.model.values.Spelling;

/** The slips in statements in Pacemaker's words, where NAME=VALUE is right: mostly habits from crmsh and the shell. */
final class PairSlips {
	private static final Pattern START = Pattern.compile("primitive|template|group|clone|promotable|master|bundle"
			+ "|remote|order|colocation|location|ticket|tag|property|(?:rsc|op)_defaults|fencing-level|alert|cib");
	private static final Pattern INNER_START = Pattern.compile("params|op|meta|attributes|utilization|cib");
	private static final Pattern PAIR = Pattern.compile("(\\w[\\w.:%+@-]*+)=(.*?)\\)?");
	private static final Pattern PLAIN = Pattern.compile("(?:/?[\\w+@-][\\w.:%+@-]*+(?:/[\\w.:%+@-]++)*+,?)*+|/");

	private PairSlips() {
	}

	/** The words of such statements, found without the parser. */
	static Set<Word> stated(List<Word> words) {
		Set<Word> stated = new HashSet<>();
		int depth = 0;
		String outer = "";
		boolean inLine = false;
		for (int i = 0; i < words.size(); i++) {
			Word word = words.get(i);
			depth += word.text().equals("{") ? 1 : word.text().equals("}") ? -1 : 0;
			boolean starts = word.first() && !word.text().matches("(?s).*=.*|rule|then|with|[{}]")
					&& !(i > 0 && words.get(i - 1).text().equals("\\"));
			// Several statements may share a line.
			boolean follows = i > 0 && !words.get(i - 1).first() && START.matcher(word.text()).matches();
			outer = (starts || follows) && depth == 1 ? word.text() : outer;
			inLine = inLine && !starts || !outer.equals("configure") && INNER_START.matcher(word.text()).matches();
			if (inLine || START.matcher(outer).matches()) {
				stated.add(word);
			}
		}
		return stated;
	}

	/** The value may be a password, so no message repeats it. */
	static Optional<Slip> of(Word before, Word word, Word after, Set<String> keywords, boolean suspect) {
		Matcher pair = PAIR.matcher(word.text());
		if (word.text().equals("\\")) {
			return slip(word.start(), word.end(), "",
					"A line goes on without \\; a resource's lines go between braces");
		} else if (word.first() && !word.text().equals("primitive")
				&& Spelling.distance(word.text(), "primitive") < 3) {
			return slip(word.start(), word.end(), "primitive",
					"'" + word.text() + "' is not a keyword; did you mean primitive?");
		} else if (word.text().equals("=") && !after.first()) {
			return slip(before.end(), after.start(), "=", "A pair has no spaces: NAME=VALUE");
		} else if (pair.matches() && (!PLAIN.matcher(pair.group(2)).matches()
				|| suspect && keywords.contains(pair.group(2)) && !pair.group(2).equals("secret"))) {
			return Optional.of(new Slip(new Replacement(word.start() + pair.start(2), pair.group(2).length(),
					"\"" + pair.group(2).replace("\\", "\\\\") + "\""), "This value needs double quotes around it",
							Slip.Kind.VALUE));
		} else if (suspect && !word.first() && keywords.contains(word.text())
				&& (before.first() && START.matcher(before.text()).matches() || before.text().matches("then|with"))) {
			return Optional.of(new Slip(new Replacement(word.start(), word.text().length(), "\"" + word.text() + "\""),
					"This name is a keyword, so it needs double quotes around it", Slip.Kind.VALUE));
		}
		return Optional.empty();
	}

	private static Optional<Slip> slip(int from, int to, String correction, String message) {
		return Optional.of(new Slip(new Replacement(from, to - from, correction), message, Slip.Kind.CERTAIN));
	}
}
