package org.clusterwright.core.runbook.rhcs3;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.runbook.RunbookCluster;

/** The help's chapter on the stages of cluster.conf as a part of a document: headings become sections, links their text, and of each stage only what is new is shown, with what it stands in. */
final class ChapterText {
	private static final String ADDED = "+\t";
	private static final Pattern LINK = Pattern.compile("\\[([^\\]]+)\\]\\([^)]+\\)");
	/** The tutorial counts the file's versions from 1; a design has its own. */
	private static final Pattern VERSION = Pattern.compile("^Version \\d+: (.)|\\s*config_version=\"\\d+\"|^The tutorial has no version \\d+\\.$");

	private ChapterText() {
	}

	static void write(List<String> lines, DocumentBuilder out) {
		StringBuilder text = new StringBuilder();
		for (int i = 0; i < lines.size(); i++) {
			String line = lines.get(i);
			if (line.startsWith("## ")) {
				flush(text, out);
				out.section(own(line.substring(3)));
			} else if (line.startsWith("```")) {
				flush(text, out);
				int from = i + 1;
				for (i++; !lines.get(i).startsWith("```"); i++) {
					// to the end of the listing
				}
				out.file("", RunbookCluster.shown(added(lines.subList(from, i))));
			} else if (line.startsWith("> ")) {
				flush(text, out);
				out.note(markup(line.substring(2)));
			} else {
				text.append(own(line)).append('\n');
			}
		}
		flush(text, out);
	}

	private static String own(String line) {
		if (!line.contains("ersion")) {
			return line;
		}
		return VERSION.matcher(line).replaceAll(m -> m.group(1) == null ? "" : m.group(1).toUpperCase(Locale.ROOT));
	}

	/** The lines that a stage adds, and the elements around them; all lines where none is marked. */
	private static String added(List<String> lines) {
		if (lines.stream().noneMatch(l -> l.startsWith(ADDED))) {
			return own(String.join("\n", lines)) + "\n";
		}
		List<String> kept = new ArrayList<>();
		int outside = 0;
		for (int i = lines.size() - 1; i >= 0; i--) {
			boolean added = lines.get(i).startsWith(ADDED);
			String line = added ? lines.get(i).substring(ADDED.length()) : lines.get(i);
			int indent = line.length() - line.stripLeading().length();
			if (added || indent < outside && !line.strip().startsWith("</")) {
				kept.add(0, own(line));
				outside = indent;
			}
		}
		return String.join("\n", kept) + "\n";
	}

	private static void flush(StringBuilder text, DocumentBuilder out) {
		if (!text.toString().isBlank()) {
			out.text(markup(text.toString()));
		}
		text.setLength(0);
	}

	private static String markup(String text) {
		return RunbookCluster.shown(!text.contains("](") ? text
				: LINK.matcher(text).replaceAll("\u201c$1\u201d in Clusterwright's help"));
	}
}
