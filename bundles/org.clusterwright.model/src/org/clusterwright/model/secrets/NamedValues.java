package org.clusterwright.model.secrets;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.secrets.PasswordFinder.Found;

/**
 * The shape that nearly every syntax gives a password: its name, in any quotes or brackets, then punctuation and
 * blanks, and then the value. The less the punctuation says, the more the value has to look like a password.
 */
final class NamedValues {
	/** How far a name's context is read, in characters. It keeps the time linear on a long line. */
	static final int REACH = 200;

	private static final Pattern NAME = Pattern.compile("(?<![\\w.-])(?<!@SECRET\\()[\\w.-]{2,80}+");
	private static final Pattern SHAPE = Pattern.compile("(?<close>\\\\?[\"'`])?+"
			+ "(?<gap>[ \\t\\[\\](){}<>=:,?|+-]{1,80}+)(?:[bru]?+(?<quote>\"\"\"|'''|\\\\\"|[\"'])"
			+ "|(?<=[ \\t])(?<word>[^\\s\"'`;,(){}\\[\\]=]{1,200}+=*+)(?=[ \\t]*+(?:[;,)}\\r\\n]|\\z|(?<=[ \\t])#)))");
	/** What assigns in one language or another, after the brackets around the name. A comparison does not. */
	private static final Pattern ASSIGNS = Pattern.compile("[ \\t\\])}]*+(?:(?:[:?]|\\|\\|)?=>?|:|->|<-)[ \\t(<\\[]*+");
	private static final Pattern PAIRS = Pattern.compile("[ \\t]*+,[ \\t<]*+");
	/** A pair is all that a call or a tuple has. In a longer list, a password's name is only one of many names. */
	private static final Pattern OPENS_PAIR = Pattern.compile("(?:(?<!array|\\bin |= )\\(|\\{)[ \\t]*+[\"':]?$");
	private static final Pattern ENDS_PAIR = Pattern.compile("[ \\t>]*+(?:[)}]|, *+(?i:true|false)\\b)");
	private static final Pattern VARIABLE = Pattern.compile("[A-Z][A-Z0-9_]*+");
	/** A directive that sets a variable, as Apache's SetEnv, nginx's fastcgi_param and a Dockerfile's ENV do. */
	private static final Pattern DIRECTIVE = Pattern
			.compile("[ \\t]*+(?i:\\w*env|\\w*param|set|define|#define)[ \\t]++");

	private NamedValues() {
	}

	/** In the order of their names. A value may still be a reference or a switch. */
	static List<Found> in(String text) {
		List<Found> found = new ArrayList<>();
		Matcher name = NAME.matcher(text).useTransparentBounds(true);
		Matcher shape = SHAPE.matcher(text).useTransparentBounds(true);
		int from = 0;
		for (int word = Secrets.passwordWord(text, 0); word >= 0; word = Secrets.passwordWord(text, from)) {
			int first = word;
			while (first > from && isOfName(text.charAt(first - 1))) {
				first--;
			}
			boolean isName = name.region(first, text.length()).lookingAt();
			from = isName ? Math.max(name.end(), word + 1) : word + 1;
			if (!isName || !Secrets.mayBePassword(name.group()) || !PasswordValues.isSureName(name.group())
					|| !shape.region(name.end(), text.length()).lookingAt()) {
				continue;
			}
			String before = lineBefore(text, name.start());
			String quote = shape.group("quote");
			int start = quote == null ? shape.start("word") : shape.end();
			int end = quote == null ? shape.end() : endOfQuoted(text, start, quote);
			if (end > start && (quote == null ? isBareValue(text, before, name.group(), shape)
					: isQuotedValue(text, before, shape, end + quote.length()))) {
				found.add(new Found(name.group().replaceFirst("^-+", ""), start, end));
				from = end;
			}
		}
		return found;
	}

	private static boolean isOfName(char c) {
		return c < 128 && Character.isLetterOrDigit(c) || c == '_' || c == '.' || c == '-';
	}

	/** What its line has before a position, as far as {@link #REACH}. */
	static String lineBefore(String text, int position) {
		String before = text.substring(Math.max(0, position - REACH), position);
		return before.substring(before.lastIndexOf('\n') + 1);
	}

	/** Negative if the quote does not close on its line. */
	private static int endOfQuoted(String text, int start, String quote) {
		int limit = Math.min(text.length(), start + 5 * REACH);
		for (int at = start; at < limit && text.charAt(at) != '\n'; at++) {
			if (text.startsWith(quote, at)) {
				return at;
			}
			if (text.charAt(at) == '\\') {
				at++;
			}
		}
		return -1;
	}

	private static boolean isQuotedValue(String text, String before, Matcher shape, int after) {
		String quote = shape.group("quote");
		String gap = shape.group("gap");
		// The quote may end the text that the name is a word of, as after a prompt.
		boolean isInside = before.chars().filter(c -> c == quote.charAt(quote.length() - 1)).count() % 2 == 1;
		if (isInside != quote.equals(shape.group("close")) && !quote.startsWith("\\")) {
			return false;
		}
		if (ASSIGNS.matcher(gap).matches()) {
			// In "a ? b.password : 'c'", the colon assigns nothing.
			return !gap.startsWith(" :") || !before.contains("?");
		}
		boolean isLast = ENDS_PAIR.matcher(text).region(after, text.length()).lookingAt();
		if (PAIRS.matcher(gap).matches()) {
			return isLast && OPENS_PAIR.matcher(before).find();
		}
		return gap.isBlank() ? shape.group("close") == null || DIRECTIVE.matcher(before).lookingAt()
				: gap.equals("(") && isLast
						&& PasswordValues.isLikeAPassword(text.substring(shape.end(), after - quote.length()));
	}

	/** Without quotes, a plain word is more often a variable, or the rest of a sentence. */
	private static boolean isBareValue(String text, String before, String name, Matcher shape) {
		String gap = shape.group("gap");
		String word = shape.group("word");
		if (VARIABLE.matcher(word).matches() && word.contains("_")) {
			return false;
		}
		if (gap.isBlank() && shape.group("close") == null) {
			return DIRECTIVE.matcher(before).matches() && VARIABLE.matcher(name).matches()
					|| PasswordValues.isLikeAPassword(word) && Character.isLetterOrDigit(word.charAt(0))
							&& !text.startsWith(")", shape.end()) && !text.startsWith(",", shape.end());
		}
		// A language that quotes its names quotes its texts too, so a word in lowercase is a variable there.
		boolean isVariable = shape.group("close") != null && word.equals(word.toLowerCase(Locale.ROOT));
		return !isVariable && ASSIGNS.matcher(gap).matches() && PasswordValues.isLikeAPassword(word);
	}
}
