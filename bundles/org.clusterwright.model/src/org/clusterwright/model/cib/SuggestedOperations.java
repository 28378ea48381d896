package org.clusterwright.model.cib;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.model.text.CibValues;
import org.clusterwright.model.text.DataLines;

/**
 * The operations that pcs gives a new resource, which {@code op defaults} stands for. Designs depend on the lines of
 * pcs-operations.txt, so agents may be added there but not changed.
 */
public final class SuggestedOperations {
	/** What follows {@code op}. */
	public static final String WORD = "defaults";

	private static final Map<String, String> LINES = load();

	private SuggestedOperations() {
	}

	private static Map<String, String> load() {
		return DataLines.text(SuggestedOperations.class, "pcs-operations.txt").lines()
				.filter(line -> !line.startsWith("#"))
				.map(line -> (line + " ").split(" ", 2)).collect(Collectors.toMap(w -> w[0], w -> w[1].strip()));
	}

	/** The OCF agents, and the other classes, that have any. */
	public static Set<String> agents() {
		return Collections.unmodifiableSet(LINES.keySet());
	}

	/** The attributes of each. Absent if the agent is unknown. A fence agent's metadata adds nothing. */
	public static Optional<List<Map<String, String>>> of(String agent) {
		String line = agent.startsWith("stonith:") ? ""
				: LINES.get(agent.startsWith("ocf:") ? agent : agent.split(":", 2)[0]);
		return Optional.ofNullable(line).map(SuggestedOperations::read);
	}

	/** The same, or else those that a design describes. {@code op defaults} never stands for these. */
	public static Optional<List<Map<String, String>>> of(String agent, KnownAgents known) {
		return of(agent).or(() -> Optional.of(read(known.operations(agent).stream()
				.map(operation -> (operation.get("name") + " " + KnownAgents.pairs(operation)).replace(' ', ','))
				.collect(Collectors.joining(" ")))).filter(operations -> !operations.isEmpty()));
	}

	private static List<Map<String, String>> read(String line) {
		List<Map<String, String>> operations = new ArrayList<>();
		Set<String> intervals = new HashSet<>();
		for (String word : line.isEmpty() ? List.<String>of() : List.of(line.split(" "))) {
			String[] parts = word.split("[,=]");
			Map<String, String> operation = new LinkedHashMap<>(Map.of("name", parts[0]));
			operation.put("interval", parts[0].equals("monitor") ? "60s" : "0s");
			for (int i = 1; i < parts.length; i += 2) {
				operation.put(parts[i], parts[i + 1].replace("Master", "Promoted").replace("Slave", "Unpromoted"));
			}
			// Pacemaker tells operations apart by name and interval.
			for (long s = seconds(operation.get("interval")); !intervals.add(parts[0] + " " + s); s++) {
				operation.put("interval", String.valueOf(s + 1));
			}
			operations.add(operation);
		}
		return operations;
	}

	/** False for a deeper monitor, which fails unless it is set up. */
	public static boolean isPlain(Map<String, String> operation) {
		return operation.getOrDefault(StatedElements.CHECK_LEVEL, "0").equals("0");
	}

	/** An interval in whole seconds, or -1. */
	public static long seconds(String duration) {
		return CibValues.timeout(duration).filter(millis -> millis % 1000 == 0).map(millis -> millis / 1000)
				.orElse(-1L);
	}
}
