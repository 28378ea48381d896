package org.clusterwright.formats.cibtext;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.formats.imports.ImportNote.Kind;
import org.clusterwright.model.cib.SuggestedOperations;
import org.clusterwright.model.guesses.ImportGuess;

/** The agents in pcs-operations.txt: their providers, and the operations that pcs gives their resources. */
final class Agents {
	private static final Set<String> KNOWN = SuggestedOperations.agents();
	/** In the order in which crmsh prefers them. */
	private static final List<String> PROVIDERS = List.of("heartbeat", "pacemaker", "linbit");

	private Agents() {
	}

	/** Sets the class, provider and type from {@code [CLASS:[PROVIDER:]]TYPE}. */
	static void assign(Element resource, String agent, Remarks remarks) {
		if (!agent.matches("[\\w.@-]++(?::[\\w.@/\\\\-]++)*+|external/[\\w-]++")) {
			throw new NotUnderstood("expected an agent such as ocf:heartbeat:IPaddr2");
		}
		String[] parts = agent.split(":", agent.startsWith("ocf:") ? 3 : 2);
		String type = parts[parts.length - 1];
		if (parts.length > 1 && !parts[0].equals("ocf")) {
			resource.set("class", parts[0]).set("type", type);
		} else if (parts.length == 3) {
			resource.set("class", "ocf").set("provider", parts[1]).set("type", type);
		} else {
			Optional<String> known = PROVIDERS.stream().map(provider -> "ocf:" + provider + ":")
					.flatMap(start -> KNOWN.contains(start + type) ? Stream.of(start + type)
							: KNOWN.stream().filter((start + type)::equalsIgnoreCase))
					.findFirst();
			if (known.isEmpty()) {
				remarks.guesses().add(ImportGuess.PROVIDERS);
				remarks.noteOnce(resource.line(), Kind.MISSING,
						"the text does not name the provider of the agent " + type + "; ocf:heartbeat was assumed");
			}
			assign(resource, known.orElse("ocf:heartbeat:" + type), remarks);
		}
	}

	/** Empty if the agent is not in the table. A fence agent's metadata adds nothing to pcs's own monitor. */
	static Optional<List<List<Pair>>> operations(Element resource) {
		return SuggestedOperations.of(resource.get("class") + ":" + resource.get("provider") + ":"
				+ resource.get("type"))
				.map(all -> all.stream().map(operation -> operation.entrySet().stream()
						.map(pair -> new Pair(pair.getKey(), pair.getValue(), resource.line())).toList()).toList());
	}
}
