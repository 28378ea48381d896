package org.clusterwright.core.document;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line of text with code, strong words and references to headings in it. It is written as {@code `code`}, {@code **strong**} and
 * {@code [[title of a heading]]}; values that come from elsewhere go through {@link #value} or {@link #plain} and are never read as mark-up.
 */
public record RichText(List<Run> runs) {
	public enum Style {
		PLAIN, CODE, STRONG, REFERENCE
	}

	public record Run(Style style, String text) {
		public Run {
			Objects.requireNonNull(style);
			Objects.requireNonNull(text);
		}
	}

	public static final RichText NONE = new RichText(List.of());
	static final String GOOD = "\u2713\u00a0";
	static final String BAD = "\u2717\u00a0";
	private static final Pattern MARKUP = Pattern.compile("`([^`]+)`|\\*\\*([^*]+)\\*\\*|\\[\\[([^\\[\\]]+)]]");
	/** What mark-up is made of (that of the help's chapters too), and the characters for private use that stand for it in values. */
	private static final String MEANING = "`*[]|#>-";
	private static final char STANDING = '\ue001';

	public RichText {
		runs = List.copyOf(runs);
	}

	public static RichText of(String markup) {
		List<Run> runs = new ArrayList<>();
		String line = withSingleSpaces(markup.strip());
		Matcher m = MARKUP.matcher(line);
		int from = 0;
		while (m.find(markupFrom(line, from))) {
			add(runs, Style.PLAIN, line.substring(from, m.start()));
			add(runs, Style.CODE, m.group(1));
			add(runs, Style.STRONG, m.group(2));
			add(runs, Style.REFERENCE, m.group(3));
			from = m.end();
		}
		add(runs, Style.PLAIN, line.substring(from));
		return new RichText(runs);
	}

	/** Where the next markup may start; skipping to there is much quicker than letting the pattern search. */
	private static int markupFrom(String line, int from) {
		int at = from;
		for (; at < line.length(); at++) {
			char c = line.charAt(at);
			if (c == '`' || c == '*' || c == '[') {
				break;
			}
		}
		return at;
	}

	private static String withSingleSpaces(String text) {
		StringBuilder spaced = new StringBuilder(text.length());
		char[] all = text.toCharArray();
		int copied = 0;
		for (int i = 0; i < all.length; i++) {
			if (isSpace(all[i]) && (all[i] != ' ' || i > 0 && isSpace(all[i - 1]))) {
				spaced.append(all, copied, i - copied).append(i > 0 && isSpace(all[i - 1]) ? "" : " ");
				copied = i + 1;
			}
		}
		return copied == 0 ? text : spaced.append(all, copied, all.length - copied).toString();
	}

	/** What a pattern's {@code \s} matches. */
	private static boolean isSpace(char c) {
		return c == ' ' || c >= '\t' && c <= '\r';
	}

	private static void add(List<Run> runs, Style style, String text) {
		if (text != null && !text.isEmpty()) {
			runs.add(new Run(style, meant(text)));
		}
	}

	/** A value as code. */
	public static String value(Object value) {
		String text = plain(value);
		return text.isEmpty() ? "" : "`" + text + "`";
	}

	/** A result that stands out, also in black and white. */
	public static String good(String word) {
		return "**" + GOOD + plain(word) + "**";
	}

	public static String bad(String word) {
		return "**" + BAD + plain(word) + "**";
	}

	/** A value as part of the text. */
	public static String plain(Object value) {
		StringBuilder text = new StringBuilder(withSingleSpaces(Escapes.visible(String.valueOf(value))).strip());
		for (int i = 0; i < text.length(); i++) {
			int meaning = MEANING.indexOf(text.charAt(i));
			if (meaning >= 0) {
				text.setCharAt(i, (char) (STANDING + meaning));
			}
		}
		return text.toString();
	}

	/** With the characters that have been kept from being read as markup. */
	public static String meant(String text) {
		StringBuilder meant = new StringBuilder(text);
		for (int i = 0; i < meant.length(); i++) {
			int meaning = meant.charAt(i) - STANDING;
			if (meaning >= 0 && meaning < MEANING.length()) {
				meant.setCharAt(i, MEANING.charAt(meaning));
			}
		}
		return meant.toString();
	}

	/** Without any style. */
	public String text() {
		StringBuilder text = new StringBuilder();
		runs.forEach(r -> text.append(r.text()));
		return text.toString();
	}
}
