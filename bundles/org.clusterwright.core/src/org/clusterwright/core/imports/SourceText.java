package org.clusterwright.core.imports;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

import org.clusterwright.model.text.TextBytes;

/** The text of a file that somebody else wrote. A comment may be in any encoding, since no program reads it. */
final class SourceText {
	/** Before a quote, a # may be a part of a value. */
	private static final Pattern COMMENT = Pattern.compile("(?<=^|\\s)#[^\"']*$|^\\s*#.*|<!--.*?(-->|$)");

	private SourceText() {
	}

	/** @throws IOException with a clause that names the line */
	static String of(byte[] bytes) throws IOException {
		TextBytes source = TextBytes.of(bytes);
		try {
			return source.utf8();
		} catch (TextBytes.NotText _) {
			return withValidStatements(source.lenient());
		}
	}

	private static String withValidStatements(String text) throws IOException {
		List<String> lines = text.lines().toList();
		for (int i = 0; i < lines.size(); i++) {
			if (COMMENT.matcher(lines.get(i)).replaceAll("").indexOf('\uFFFD') >= 0) {
				throw new IOException("line " + (i + 1) + " is not valid UTF-8; convert a copy, as with iconv -f latin1 -t utf-8");
			}
		}
		return text;
	}
}
