package org.clusterwright.core.runbook.monitoring;

import java.util.Map;

/**
 * One alerting rule.
 *
 * @param minutes how long the expression must hold
 * @param labels  what the alert is about, as plain text
 * @param summary a Go template
 * @param section the title of the runbook section that says what to do
 */
record Alert(String name, Severity severity, int minutes, String expression, Map<String, String> labels,
		String summary, String section) {
	enum Severity {
		/** A service is down, data is at risk, or nothing is known. */
		CRITICAL,
		/** Services run, but may not survive the next failure. */
		WARNING
	}
}
