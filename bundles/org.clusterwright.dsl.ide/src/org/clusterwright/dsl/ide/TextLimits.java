package org.clusterwright.dsl.ide;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

import org.antlr.runtime.ANTLRStringStream;
import org.antlr.runtime.CommonToken;
import org.antlr.runtime.Token;
import org.clusterwright.dsl.parser.antlr.internal.InternalClusterDslLexer;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.text.LineEnds;
import org.clusterwright.model.text.TextBytes;

/** What a text must be before the lexer and the recursive parser may see it. */
public final class TextLimits {
	/** Largest design, in bytes of UTF-8. */
	public static final int MAX_BYTES = 2 * 1024 * 1024;
	/** Deepest nesting of blocks; the parser recurses once for each. */
	public static final int MAX_DEPTH = 64;
	/** Most words, braces and commas, comments not counted: the rules compare statements with each other, and nobody could use the result. */
	public static final int MAX_WORDS = 80_000;

	/** Words in configure blocks, resources and constraints count for less, because their rules take linear time. */
	private static final int CONFIGURE_WORDS_PER_WORD = 6;

	private static final String CONFLICT = "<<<<<<< ";

	private TextLimits() {
	}

	/** The text of a file, or the finding that says why it is none. */
	public sealed interface Decoded {
		record Text(String text) implements Decoded {
		}

		record Refused(Finding finding) implements Decoded {
		}
	}

	public static Decoded decode(byte[] bytes) {
		if (bytes.length > MAX_BYTES) {
			return new Decoded.Refused(tooLarge(bytes.length));
		}
		try {
			return new Decoded.Text(TextBytes.of(bytes).utf8());
		} catch (TextBytes.NotText e) {
			Place end = Place.in(e.before(), e.before().length(), 0);
			return new Decoded.Refused(new Finding(Code.TEXT_NOT_UTF8, Code.TEXT_NOT_UTF8.severity(), new Place(0, 0, end.line(), end.column()), List.of(e.getMessage())));
		}
	}

	/** The bytes of an edited text, with a byte order mark if the file had one. */
	public static byte[] encode(String text, byte[] before) {
		return (TextBytes.of(before).isMarked() ? "\uFEFF" + text : text).getBytes(StandardCharsets.UTF_8);
	}

	/** The one finding that keeps the text from being parsed, if there is one. */
	public static Optional<Finding> check(String text) {
		if (text.length() > MAX_BYTES / 4) {
			int bytes = text.getBytes(StandardCharsets.UTF_8).length;
			if (bytes > MAX_BYTES) {
				return Optional.of(tooLarge(bytes));
			}
		}
		int nul = text.indexOf('\0');
		if (nul >= 0) {
			return Optional.of(new Finding(Code.TEXT_NUL, Code.TEXT_NUL.severity(), Place.in(text, nul, 1), List.of()));
		}
		int deep = firstTooDeep(LineEnds.withFeeds(text));
		if (deep >= 0) {
			return Optional.of(new Finding(Code.NESTED_TOO_DEEP, Code.NESTED_TOO_DEEP.severity(), Place.in(text, deep, 1), List.of(String.valueOf(MAX_DEPTH))));
		}
		return mergeConflict(text).or(() -> tooManyWords(text));
	}

	/** Git's marker. In raw text or a comment, it is the user's text. */
	private static Optional<Finding> mergeConflict(String text) {
		int from = 0;
		List<CommentsAndStrings.Span> spans = text.contains(CONFLICT) ? CommentsAndStrings.of(text) : List.of();
		for (int i = 0; i <= spans.size(); i++) {
			int at = text.indexOf(CONFLICT, from, i < spans.size() ? spans.get(i).start() : text.length());
			if (at >= 0) {
				return Optional.of(new Finding(Code.SYNTAX, Code.SYNTAX.severity(), Place.in(text, at, 7), List.of(
						"An unresolved merge conflict starts here; keep one of its versions, and delete the markers")));
			}
			from = i < spans.size() ? spans.get(i).end() : from;
		}
		return Optional.empty();
	}

	private static Optional<Finding> tooManyWords(String text) {
		if (text.length() <= MAX_WORDS) {
			return Optional.empty();
		}
		InternalClusterDslLexer lexer = new InternalClusterDslLexer(new ANTLRStringStream(LineEnds.withFeeds(text)));
		int weight = 0;
		int depth = 0;
		boolean configure = false;
		for (CommonToken token = (CommonToken) lexer.nextToken(); token.getType() != Token.EOF; token = (CommonToken) lexer.nextToken()) {
			if (isHidden(token)) {
				continue;
			}
			switch (token.getText()) {
				case "configure", "primitive", "group", "clone", "promotable", "order", "colocation", "location" -> configure |= depth == 1;
				case "service", "node", "guest", "vm", "host", "network" -> configure &= depth > 1;
				case "{" -> depth++;
				case "}" -> configure &= --depth > 1;
				default -> {
				}
			}
			weight += configure ? 1 : CONFIGURE_WORDS_PER_WORD;
			if (weight > MAX_WORDS * CONFIGURE_WORDS_PER_WORD) {
				return Optional.of(new Finding(Code.TOO_MANY_WORDS, Code.TOO_MANY_WORDS.severity(), Place.in(text, token.getStartIndex(), 1), List.of(String.valueOf(MAX_WORDS))));
			}
		}
		return Optional.empty();
	}

	private static boolean isHidden(Token token) {
		return switch (token.getType()) {
			case InternalClusterDslLexer.RULE_WS, InternalClusterDslLexer.RULE_SL_COMMENT, InternalClusterDslLexer.RULE_ML_COMMENT -> true;
			default -> false;
		};
	}

	private static Finding tooLarge(int bytes) {
		return new Finding(Code.TEXT_TOO_LARGE, Code.TEXT_TOO_LARGE.severity(), Place.START, List.of(String.valueOf(bytes), String.valueOf(MAX_BYTES)));
	}

	/** Offset of the first opening brace below {@link #MAX_DEPTH} others, outside comments and strings; -1 where there is none. */
	private static int firstTooDeep(String text) {
		int depth = 0;
		for (int i = 0; i < text.length(); i++) {
			switch (text.charAt(i)) {
				case '{' -> {
					if (++depth > MAX_DEPTH) {
						return i;
					}
				}
				case '}' -> depth = Math.max(0, depth - 1);
				case '"' -> {
					for (i++; i < text.length() && text.charAt(i) != '"'; i++) {
						if (text.charAt(i) == '\\') {
							i++;
						}
					}
				}
				case '\'' -> i = text.startsWith("'''", i) ? skipTo(text, "'''", i + 3) : i;
				case '/' -> {
					if (text.startsWith("//", i)) {
						i = skipTo(text, "\n", i + 2);
					} else if (text.startsWith("/*", i)) {
						i = skipTo(text, "*/", i + 2);
					}
				}
				default -> {
				}
			}
		}
		return -1;
	}

	private static int skipTo(String text, String end, int from) {
		int at = text.indexOf(end, from);
		return at < 0 ? text.length() : at + end.length() - 1;
	}
}
