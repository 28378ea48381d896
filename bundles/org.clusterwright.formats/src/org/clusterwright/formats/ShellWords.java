package org.clusterwright.formats;

import java.util.regex.Pattern;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.text.AsciiWords;
import org.clusterwright.model.text.ShellQuote;

/** Words of POSIX shell, for text that may hold a secret's placeholder. */
public final class ShellWords {
	private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");

	private ShellWords() {
	}

	/** As one word, in single quotes where the word needs any; a secret's value is escaped for double ones ({@link NativeSyntax#escape}), so its placeholder stands in such. */
	public static String quote(String text) {
		if (AsciiWords.isWord(text, "_./:@%+=,-")) {
			return text;
		}
		return Secrets.namesIn(text).isEmpty() ? ShellQuote.single(text) : doubleQuote(text);
	}

	/** In double quotes, with nothing expanded: the style of the files under /etc/sysconfig. */
	public static String doubleQuote(String text) {
		return "\"" + ShellQuote.insideDouble(text) + "\"";
	}

	/** As the text of a comment: one line, whatever the text holds. */
	public static String comment(String text) {
		for (int i = 0; i < text.length(); i++) {
			if (text.charAt(i) < ' ' || text.charAt(i) == 0x7f) {
				return CONTROL.matcher(text).replaceAll(" ");
			}
		}
		return text;
	}
}
