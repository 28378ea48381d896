package org.clusterwright.model.stack.pacemaker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.text.DataLines;

/** The fence and resource agents that each distribution packages, from packaged-agents.txt. */
public final class PackagedAgents {
	/** The key is the stack and the agent, with a space between them. */
	private static final Map<String, List<String>> PACKAGES = read("packaged-agents.txt");
	private static final Map<String, List<String>> FOR_SAP = read("sap-agents.txt");

	private PackagedAgents() {
	}

	/** The package with an agent such as {@code stonith:fence_apc} or {@code ocf:heartbeat:IPaddr2}. */
	public static Optional<String> packageOf(Distribution distribution, String agent) {
		return Optional.ofNullable(PACKAGES.get(distribution.stack() + " " + agent)).map(List::getLast);
	}

	/** Where to get an agent that is in none of the repositories that we enable, as part of a sentence. */
	public static Optional<String> addOn(Distribution distribution, String agent) {
		return Optional.ofNullable(FOR_SAP.get(distribution.stack() + " " + agent))
				.map(names -> String.join(" or ", names) + ", from Red Hat's repositories for SAP");
	}

	/** Whether the distribution lacks an agent of a kind that the list covers. Other providers are not judged. */
	public static boolean isMissing(Distribution distribution, String agent) {
		return distribution.stack().hasSystem()
				&& Stream.of("stonith:fence_", "ocf:heartbeat:", "ocf:pacemaker:").anyMatch(agent::startsWith)
				&& packageOf(distribution, agent).isEmpty() && addOn(distribution, agent).isEmpty();
	}

	private static Map<String, List<String>> read(String file) {
		Map<String, List<String>> packages = new HashMap<>();
		for (String line : DataLines.of(PackagedAgents.class, file)) {
			List<String> words = List.of(line.split(" "));
			for (String agent : words.subList(3, words.size())) {
				packages.computeIfAbsent(words.get(0) + " " + words.get(2) + ":" + agent, _ -> new ArrayList<>())
						.add(words.get(1));
			}
		}
		return packages;
	}
}
