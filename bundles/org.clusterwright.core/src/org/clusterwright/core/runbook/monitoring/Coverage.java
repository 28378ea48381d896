package org.clusterwright.core.runbook.monitoring;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The alerts of a design, and what the exporter cannot show of it. */
record Coverage(List<Alert> alerts, List<String> gaps) {
	Coverage() {
		this(new ArrayList<>(), new ArrayList<>());
	}

	void critical(String name, int minutes, String expression, Map<String, String> labels, String summary,
			String section) {
		alerts.add(new Alert(name, Alert.Severity.CRITICAL, minutes, expression, labels, summary, section));
	}

	void warning(String name, int minutes, String expression, Map<String, String> labels, String summary,
			String section) {
		alerts.add(new Alert(name, Alert.Severity.WARNING, minutes, expression, labels, summary, section));
	}
}
