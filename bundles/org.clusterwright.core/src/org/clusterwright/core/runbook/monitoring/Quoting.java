package org.clusterwright.core.runbook.monitoring;

import java.util.Collection;
import java.util.stream.Collectors;

/** Keeps a design's names plain text in the three languages of a rule file: PromQL, Go templates and YAML. */
final class Quoting {
	private Quoting() {
	}

	/** A PromQL string. */
	static String string(String text) {
		return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
	}

	/** A regular expression that matches only this text. */
	static String pattern(String text) {
		return text.replaceAll("[\\\\.+*?()|\\[\\]{}^$]", "\\\\$0");
	}

	/** A PromQL string with a regular expression that matches only these texts. */
	static String anyOf(Collection<String> texts) {
		return string(texts.stream().map(Quoting::pattern).collect(Collectors.joining("|")));
	}

	/** Text for an alert's label or annotation, which Prometheus expands as a template. */
	static String template(String text) {
		return text.replace("{{", "{{ \"{{\" }}");
	}

	/** A YAML scalar on one line. */
	static String yaml(String text) {
		return "'" + oneLine(text).replace("'", "''") + "'";
	}

	static String oneLine(String text) {
		return text.replaceAll("[\\p{Cc}\\u2028\\u2029]", " ");
	}
}
