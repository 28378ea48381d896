package org.clusterwright.dsl.ide;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a design into words as a person sees them, and notes the foreign spaces, comments and quotes on the way. */
final class SlipScanner {
	private static final String SPACES = "\u00a0\u2002\u2003\u2007\u2009\u202f\u3000\f\u000b";
	private static final String INVISIBLE = "\u200b\u200c\u200d\u200e\u200f\u2060\ufeff\u00ad";
	private static final Pattern ODD_SPACES = Pattern.compile("[" + SPACES + "]++|[" + INVISIBLE + "]++");
	private static final Pattern SKIPPED = Pattern.compile(
			"(?s)[ \\t\\r\\n]++|//[^\\r\\n]*+|/\\*.*?(?:\\*/|\\z)|'''.*?(?:'''|\\z)");
	private static final Pattern STRING = Pattern.compile("(?s)\"(?:[^\"\\\\]++|\\\\.)*+\"?");
	private static final Pattern OTHER_QUOTES = Pattern.compile(
			"[\u201c\u201d\u201e\u00ab]([^\\r\\n\"\u201c\u201d\u00bb]*+)[\u201c\u201d\u00bb\"]"
					+ "|\"([^\\r\\n\"\u201c\u201d]*+)[\u201c\u201d](?![^\\r\\n\"]*+\")"
					+ "|['\u2018\u2019`]([^\\r\\n'\u2019`]*+)['\u2019`]");
	private static final Pattern COMMENT = Pattern.compile("(#++(?![\\w.-]++=)|;++|--(?= ))[^\\r\\n]*+");
	private static final Pattern OPEN_COMMENT = Pattern.compile("/\\*(?!(?s:.*?)\\*/)[^\\r\\n]*+");
	/** Up to what follows a label, or to the end of its line. */
	private static final Pattern OPEN_STRING = Pattern.compile(
			"\"(?![^\\r\\n\"]*+\")[^\\r\\n]*?(?= [0-9a-f.:]++/[0-9]| on | [{}]|[\\r\\n]|\\z)");
	private static final Pattern TRIPLE_QUOTES = Pattern.compile("(?s)\"\"\"(.*?)\"\"\"");
	private static final Pattern PROMPT = Pattern.compile(
			"(?:\\[[\\w.-]++@[^\\]\\r\\n]++\\]|[\\w.-]++@[\\w.-]++:[~/][^\\s#$]*+)[#$][^\\r\\n]*+");
	private static final Pattern COLOR = Pattern.compile("\u001b\\[[0-9;]*+[mK]");
	private static final Pattern FENCE = Pattern.compile("```\\w*+");
	private static final Pattern WORD = Pattern.compile("[{},]|[^\\s{}" + SPACES + "]"
			+ "(?:[^\\s{}\",'\u001b\u201c\u201e\u2018/" + SPACES + "]|,(?=\\S)|(?<=\\w)'(?=\\w)|(?<=:)//|/(?![/*]))*+");

	/** {@code first} says that it starts a line or a block, as statements do. */
	record Word(int start, String text, boolean first) {
		int end() {
			return start + text.length();
		}
	}

	private final String text;
	private final List<Word> words = new ArrayList<>();
	private final List<Slip> slips = new ArrayList<>();
	/** What the lexer would read up to the end of the text. */
	private final Optional<CommentsAndStrings.Kind> unclosed;
	private int at;
	private boolean first = true;

	SlipScanner(String text) {
		this.text = text;
		unclosed = CommentsAndStrings.of(text).stream().filter(span -> !span.closed())
				.map(CommentsAndStrings.Span::kind)
				.findFirst();
		while (at < text.length()) {
			next();
		}
	}

	List<Word> words() {
		return words;
	}

	List<Slip> slips() {
		return slips;
	}

	private void next() {
		Optional<Matcher> found;
		if ((found = leftOpen(CommentsAndStrings.Kind.BLOCK_COMMENT, OPEN_COMMENT)).isPresent()) {
			slip(2, "//", "This comment is never closed; end it with */, or start it with //");
		} else if ((found = match(SKIPPED)).isPresent()) {
			first |= found.get().group().contains("\n") || found.get().group().contains("\r");
		} else if ((found = match(ODD_SPACES)).isPresent()) {
			oddSpaces(found.get().group());
		} else if ((found = match(COMMENT).filter(this::startsComment)).isPresent()) {
			slip(found.get().group(1).length(), "//", "Comments start with //, not with "
					+ found.get().group(1).charAt(0));
		} else if ((found = match(COLOR)).isPresent()) {
			slip(found.get().group().length(), "", "This is a color code of a terminal; remove it");
		} else if ((found = match(FENCE)).isPresent()) {
			slip(found.get().group().length(), "", "``` marks a code block in Markdown; remove it");
		} else if ((found = match(PROMPT).filter(_ -> first)).isPresent()) {
			slip(found.get().group().length(), "", "This is a shell prompt; remove it");
		} else if ((found = match(TRIPLE_QUOTES)).isPresent()) {
			slip(found.get().group().length(), "'''" + found.get().group(1) + "'''",
					"A text of several lines goes in '''");
		} else if ((found = match(OTHER_QUOTES)).isPresent()) {
			otherQuotes(found.get().group());
		} else if ((found = leftOpen(CommentsAndStrings.Kind.STRING, OPEN_STRING)).isPresent()) {
			slip(found.get().group().length(), found.get().group() + "\"", "The closing quote of this text is missing");
			word(found.get().group());
		} else {
			found = match(STRING).or(() -> match(WORD));
			word(found.orElseThrow().group());
		}
		at = found.get().end();
	}

	private Optional<Matcher> leftOpen(CommentsAndStrings.Kind kind, Pattern pattern) {
		return unclosed.filter(kind::equals).flatMap(_ -> match(pattern));
	}

	private Optional<Matcher> match(Pattern pattern) {
		return Optional.of(pattern.matcher(text).region(at, text.length())).filter(Matcher::lookingAt);
	}

	/** In the middle of a line, only a # that stands apart: {@code password #1x} is a value that needs quotes. */
	private boolean startsComment(Matcher comment) {
		boolean lineStart = first && (words.isEmpty() || !text.substring(words.getLast().end(), at).isBlank()
				|| text.substring(words.getLast().end(), at).lines().count() > 1 || text.charAt(at - 1) == '\n');
		return lineStart || comment.group().startsWith("#") && (comment.group().matches("#++(?:\\h.*)?")
				|| !words.getLast().first() || words.getLast().text().matches("[{}]"));
	}

	private void oddSpaces(String spaces) {
		char odd = spaces.charAt(0);
		boolean space = SPACES.indexOf(odd) >= 0;
		String code = String.format(Locale.ROOT, "<U+%04X>", (int) odd);
		slip(spaces.length(), space ? " ".repeat(spaces.length()) : "", space
				? (odd == '\u00a0' ? "A no-break space " : "The character ") + code
				+ " looks like a space; use a plain one"
				: "There is an invisible character " + code + " here; remove it");
	}

	private void otherQuotes(String quoted) {
		String inner = quoted.substring(1, quoted.length() - 1);
		boolean plain = quoted.charAt(0) == '\'' || quoted.charAt(0) == '`';
		String written = quoted.charAt(0) == '"' ? inner : inner.replace("\\", "\\\\").replace("\"", "\\\"");
		slip(quoted.length(), "\"" + written + "\"",
				plain ? "Text goes in double quotes: \"...\"" : "These are curly quotes; use straight quotes: \"...\"");
		word("\"".repeat(quoted.length()));
	}

	private void word(String word) {
		words.add(new Word(at, word, first));
		first = word.equals("{") || word.equals("}") || word.endsWith(";");
	}

	private void slip(int length, String correction, String message) {
		slips.add(new Slip(new Replacement(at, length, correction), message, Slip.Kind.CERTAIN));
	}
}
