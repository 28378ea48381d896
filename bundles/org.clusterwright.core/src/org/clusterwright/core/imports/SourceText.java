package org.clusterwright.core.imports;

import java.io.IOException;
import java.util.List;

import org.clusterwright.model.text.TextBytes;

/** The text of a file that somebody else wrote. A comment may be in any encoding, since no program reads it. */
final class SourceText {
	private SourceText() {
	}

	/** @throws IOException with a clause that names the line */
	static String of(byte[] bytes) throws IOException {
		String text = TextBytes.of(bytes).lenient();
		List<String> lines = text.indexOf('\uFFFD') < 0 ? List.of() : text.lines().toList();
		for (int i = 0; i < lines.size(); i++) {
			if (lines.get(i).replaceAll("(^|\\s)#.*|<!--.*?(-->|$)", "").indexOf('\uFFFD') >= 0) {
				throw new IOException("line " + (i + 1) + " is not valid UTF-8; convert a copy, as with iconv -f latin1 -t utf-8");
			}
		}
		return text;
	}
}
