package org.clusterwright.core.imports;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.formats.cibtext.CibText;

/** Tells the sentences of somebody's notes from the commands and files between them. */
final class PastedProse {
	/** A heading, or words with capitals and without, up to the end of a sentence. */
	private static final Pattern SENTENCE = Pattern
			.compile("#{1,6} [A-Z].*+|(?:[-*] |[0-9]++\\. )?[A-Z][^=]*? [a-z][^=]*[.:!?]\\h*+");
	private static final Pattern START_OF_FILE = Pattern
			.compile("\\h*+(?:(?:totem|nodelist|quorum|global|common|resource \\S++)\\h*+\\{"
					+ "|<(?:cib|cluster|domain)\\h).*+");
	private static final Pattern ITEM = Pattern
			.compile("\\h*+(?:(?:[-*+]|[0-9]{1,3}[.)])\\h++)?(`?)(?:\\$ )?((?:sudo )?(?:pcs|crm) [^`]*+)\\1\\h*+");

	private PastedProse() {
	}

	/** Whether these lines have anything for a reader. */
	static boolean haveCode(List<String> lines) {
		return CibText.typicalLines(String.join("\n", lines), true) > 0 || lines.stream().anyMatch(line ->
				START_OF_FILE.matcher(line).matches() || line.matches("\\h*+(?:export )?[A-Za-z_]\\w*+=\\S++"));
	}

	static boolean isSentence(String line) {
		return line.length() < 4096 && SENTENCE.matcher(line).matches() && CibText.typicalLines(line, false) == 0;
	}

	/** The command alone, if the line is an item of a list or inline code with nothing else. */
	static String withoutMarkup(String line) {
		Matcher item = ITEM.matcher(line);
		return item.matches() && (!item.group(1).isEmpty() || !line.strip().matches("[$a-z].*+"))
				? item.group(2) : line;
	}
}
