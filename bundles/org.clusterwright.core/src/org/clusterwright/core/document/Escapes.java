package org.clusterwright.core.document;

import java.util.regex.Pattern;
import org.clusterwright.model.text.XmlEscape;

/** The one place that escapes for the files that documents become. */
final class Escapes {
	private static final Pattern BLOCK = Pattern.compile("(?s)(#{1,6}|[-+*]|[0-9]{1,9}[.)])|[>|].*|=+|-+");

	private Escapes() {
	}

	/** Without what no document can hold: control characters become visible, line ends LF. */
	static String visible(String text) {
		if (isPlainAscii(text)) {
			return text;
		}
		StringBuilder visible = new StringBuilder();
		text.replace("\r\n", "\n").codePoints().forEach(c -> {
			boolean control = c < ' ' && c != '\n' && c != '\t' || c >= 0x7f && c < 0xa0 || c >= 0xd800 && c < 0xe000 || (c & 0xfffe) == 0xfffe;
			visible.appendCodePoint(control ? 0xfffd : c);
		});
		return visible.toString();
	}

	private static boolean isPlainAscii(String text) {
		for (char c : text.toCharArray()) {
			if (c >= 0x7f || c < ' ' && c != '\n' && c != '\t') {
				return false;
			}
		}
		return true;
	}

	/** Text and attribute values of HTML and XML. */
	static String html(String text) {
		return XmlEscape.TEXT.escape(text);
	}

	/** In a string of CSS that may stand in a style element: all but letters, digits and some marks as numbers. */
	static String css(String text) {
		StringBuilder css = new StringBuilder("\"");
		text.codePoints().forEach(c -> {
			if (Character.isLetterOrDigit(c) || " .,_-".indexOf(c) >= 0) {
				css.appendCodePoint(c);
			} else {
				css.append('\\').append(Integer.toHexString(c)).append(' ');
			}
		});
		return css.append('"').toString();
	}

	/** Plain text of Markdown; what only means something at the beginning of a line is left to {@link #opensBlock}. */
	static String markdown(String text) {
		StringBuilder escaped = new StringBuilder();
		int copied = 0;
		for (int i = 0; i < text.length(); i++) {
			boolean meaning = switch (text.charAt(i)) {
				case '\\', '`', '[', ']', '<', '~' -> true;
				case '*' -> !isAlone(text, i);
				case '_' -> !isWithinWord(text, i) && !isAlone(text, i);
				case '&' -> i + 1 < text.length() && (Character.isLetterOrDigit(text.charAt(i + 1)) || text.charAt(i + 1) == '#');
				default -> false;
			};
			if (meaning) {
				escaped.append(text.substring(copied, i)).append('\\');
				copied = i;
			}
		}
		return escaped.append(text.substring(copied)).toString();
	}

	private static boolean isWithinWord(String text, int at) {
		return at > 0 && at + 1 < text.length() && Character.isLetterOrDigit(text.charAt(at - 1))
				&& Character.isLetterOrDigit(text.charAt(at + 1));
	}

	private static boolean isAlone(String text, int at) {
		return (at == 0 || text.charAt(at - 1) == ' ') && (at + 1 == text.length() || text.charAt(at + 1) == ' ');
	}

	/** A span of code: as many backticks around it as it needs. */
	static String markdownCode(String text) {
		String fence = "`";
		while (text.contains(fence)) {
			fence += "`";
		}
		String pad = text.startsWith("`") || text.endsWith("`") ? " " : "";
		return fence + pad + text + pad + fence;
	}

	/** Whether a line of Markdown that began with this word would begin a list, a heading, a quotation or a rule. */
	static boolean opensBlock(String word) {
		return !word.isEmpty() && "#-+*>|=0123456789".indexOf(word.charAt(0)) >= 0 && BLOCK.matcher(word).matches();
	}

	/** A fence that the text does not close. */
	static String fence(String text) {
		String fence = "```";
		while (text.contains(fence)) {
			fence += "`";
		}
		return fence;
	}
}
