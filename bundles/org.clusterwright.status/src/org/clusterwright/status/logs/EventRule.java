package org.clusterwright.status.logs;

import java.util.Map;
import java.util.Optional;

/**
 * A kind of event, from {@code events.txt}.
 *
 * @param says    a few words, with names of the message in braces
 * @param meaning what it means for the cluster
 * @param look    what to look at
 * @param tone    what it is for the cluster
 * @param about   what it happened to, and its name: {@code node {node}}; empty where the message does not say it
 * @param begins  names the work whose beginning this is
 * @param ends    names the work whose end this is
 */
public record EventRule(String id, String says, String meaning, String look, Tone tone, String about, Optional<String> begins, Optional<String> ends) {

	/** Bad begins a story, good ends it. */
	public enum Tone {
		BAD, ODD, GOOD, PLAIN
	}

	/** Whether it is from {@code history.txt}: it has no texts, and its lines are not listed as events. */
	public boolean isStep() {
		return says.isEmpty();
	}

	/** A text of the rule with the words of a message. */
	static String fill(String text, Map<String, String> words) {
		StringBuilder filled = new StringBuilder();
		int at = 0;
		for (int brace = text.indexOf('{'); brace >= 0; brace = text.indexOf('{', at)) {
			int close = text.indexOf('}', brace);
			filled.append(text, at, brace).append(words.getOrDefault(text.substring(brace + 1, close), "?"));
			at = close + 1;
		}
		return filled.append(text, at, text.length()).toString();
	}
}
