package org.clusterwright.core.cli;

import java.util.ArrayList;
import java.util.List;

/**
 * An option of a command. Its only declaration is its row in {@link Verb#details}: two spaces, the name, perhaps a
 * space and a placeholder, two or more spaces, and the description. The parser, the help, the man page and shell
 * completion all read that row.
 *
 * @param placeholder empty for a flag; it ends with "..." if the option can be repeated
 */
record Option(String name, String placeholder, String description) {
	static List<Option> in(String details) {
		List<Option> options = new ArrayList<>();
		for (HelpText.Entry entry : HelpText.read(details)) {
			if (entry.term().startsWith("-")) {
				String[] words = entry.term().split(" ", 2);
				options.add(new Option(words[0], words.length > 1 ? words[1] : "", entry.text()));
			}
		}
		return options;
	}

	boolean takesValue() {
		return !placeholder.isEmpty();
	}

	boolean isRepeatable() {
		return placeholder.endsWith("...");
	}
}
