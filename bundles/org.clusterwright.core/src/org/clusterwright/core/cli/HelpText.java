package org.clusterwright.core.cli;

import java.util.ArrayList;
import java.util.List;

/** Reads the layout of a command's {@link Verb#details}: prose starts at the margin, and lists are indented. */
final class HelpText {
	/** @param term what a list item describes; empty for a line of prose */
	record Entry(String term, String text) {
	}

	private HelpText() {
	}

	static List<Entry> read(String details) {
		List<Entry> entries = new ArrayList<>();
		for (String line : details.split("\n")) {
			if (line.isBlank()) {
				continue;
			}
			if (line.startsWith("  ") && line.charAt(2) != ' ') {
				int gap = (line + "  ").indexOf("  ", 2);
				entries.add(new Entry(line.substring(2, gap), line.substring(gap).strip()));
			} else if (line.startsWith(" ") && !entries.isEmpty()) {
				Entry continued = entries.removeLast();
				entries.add(new Entry(continued.term(), continued.text() + " " + line.strip()));
			} else {
				entries.add(new Entry("", line.strip()));
			}
		}
		return entries;
	}
}
