package org.clusterwright.formats.corosync;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The output of {@code pcs stonith sbd config}, which lists each node's watchdog and disks below the variables. */
final class ListedSbd {
	private static final Map<String, String> VARIABLES = Map.of("Watchdogs:", "SBD_WATCHDOG_DEV", "Devices:",
			"SBD_DEVICE");

	private ListedSbd() {
	}

	/** sbd's file on each node. Any other text comes back as it is. */
	static List<String> files(String text) {
		Map<String, String> byNode = new LinkedHashMap<>();
		String variable = "";
		for (String line : text.lines().map(String::strip).toList()) {
			variable = VARIABLES.getOrDefault(line, variable);
			if (!variable.isEmpty() && line.matches("[\\w.-]++: \"?/.*+")) {
				String[] parts = line.split(": ", 2);
				byNode.merge(parts[0], "\n" + variable + "=" + parts[1], String::concat);
			}
		}
		String common = text.split("Watchdogs:", 2)[0];
		return byNode.isEmpty() ? List.of(text) : byNode.values().stream().distinct().map(common::concat).toList();
	}
}
