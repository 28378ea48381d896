package org.clusterwright.core.editing.facts;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.clusterwright.model.cib.AgentCatalog;
import org.clusterwright.model.cib.AgentCatalog.Parameter;
import org.clusterwright.model.cib.KnownAgents;
import org.clusterwright.model.cib.StatedElements;
import org.clusterwright.model.effective.EffectiveCluster;

/** The agents that a form offers, and what they take. */
public final class AgentFacts {
	private static final List<String> COMMON = List.of("IPaddr2", "Filesystem", "systemd:", "LVM-activate",
			"ocf:linbit:drbd", "ocf:pacemaker:ping", "VirtualDomain", "apache", "nfsserver", "exportfs");

	private AgentFacts() {
	}

	/** The descriptions by full name, the most common first. A name that ends in a colon needs a unit after it. */
	public static SequencedMap<String, String> described(KnownAgents known) {
		SequencedMap<String, String> agents = new LinkedHashMap<>();
		Stream.concat(COMMON.stream().map(AgentFacts::fullName), known.agents().stream())
				.filter(agent -> !agent.startsWith("stonith:"))
				.forEach(agent -> agents.put(agent, known.help(agent).orElse("")));
		return agents;
	}

	/** With the class and provider that the language implies. */
	public static String fullName(String agent) {
		return agent.contains(":") || agent.startsWith("@") ? agent
				: (agent.startsWith("fence_") ? "stonith:" : StatedElements.USUAL_PROVIDER) + agent;
	}

	/** The required ones come first. */
	public static List<Parameter> parameters(EffectiveCluster cluster, String agent) {
		Map<String, Parameter> all = KnownAgents.of(cluster).parameters(agent);
		if (agent.startsWith("stonith:")) {
			cluster.catalog().fenceAgents().of(agent.substring("stonith:".length())).ifPresent(found -> found
					.supportedParameters().forEach(one -> all.computeIfAbsent(one.name(), Parameter::unknown)));
			all.putAll(AgentCatalog.parameters(AgentCatalog.FENCER));
		}
		return all.values().stream().sorted(Comparator.comparing(parameter -> !parameter.required())).toList();
	}

	/** The help for each parameter that a new resource cannot do without. */
	public static SequencedMap<String, String> required(KnownAgents known, String agent) {
		SequencedMap<String, String> required = new LinkedHashMap<>();
		known.agent(agent).ifPresent(found -> found.required()
				.forEach(name -> required.put(name, known.help(agent, name).orElse(""))));
		return required;
	}

	/** What a parameter means, takes and defaults to, in one paragraph. */
	public static String help(KnownAgents known, String scope, Parameter parameter) {
		String takes = parameter.choices().isEmpty() ? parameter.type() : String.join(", ", parameter.choices());
		return parameter.name() + (takes.equals("string") ? "" : " (" + takes + ")")
				+ known.help(scope, parameter.name()).or(() -> known.help(AgentCatalog.FENCER, parameter.name())
						.filter(_ -> scope.startsWith("stonith:")))
						.map(text -> ": " + text).orElse("")
				+ "." + (parameter.required() ? " Required." : "")
				+ parameter.byDefault().map(value -> " Default: " + value).orElse("");
	}
}
