package org.clusterwright.model.cib;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.model.catalog.AgentSection;
import org.clusterwright.model.cib.AgentCatalog.Agent;
import org.clusterwright.model.cib.AgentCatalog.Parameter;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** What a design knows about agents: the {@link AgentCatalog}, and on top of it the design's {@link AgentSection}. */
public final class KnownAgents {
	/** @param help by parameter; the agent's own has an empty name */
	private record Described(Map<String, Parameter> parameters, Map<String, String> help,
			List<Map<String, String>> operations) {
		Described() {
			this(new LinkedHashMap<>(), new LinkedHashMap<>(), new ArrayList<>());
		}
	}

	private static final Described NOTHING = new Described(Map.of(), Map.of(), List.of());

	private final Map<String, Described> described = new LinkedHashMap<>();

	private KnownAgents() {
	}

	/** Of the design that an element is in. Only the catalog if it is in none, or null. */
	public static KnownAgents of(EObject element) {
		KnownAgents agents = new KnownAgents();
		if (EcoreUtil.getRootContainer(element) instanceof Cluster design) {
			Statements.section(design, AgentSection.NAME).ifPresent(section -> Statements.all(section, Setting.class)
					.stream().filter(line -> line.getKey() != null).forEach(agents::read));
		}
		return agents;
	}

	/** The same, read only once. */
	public static KnownAgents of(EffectiveCluster cluster) {
		return cluster.theme(KnownAgents.class, () -> of(cluster.design()));
	}

	/** The rules report an entry that cannot be read. */
	private void read(Setting line) {
		Described agent = described.computeIfAbsent(line.getKey(), _ -> new Described());
		line.getValues().stream().map(value -> AgentSection.ENTRY.matcher(Settings.text(value)))
				.filter(Matcher::matches).forEach(entry -> {
					if (entry.group("operation") != null) {
						Map<String, String> operation = new LinkedHashMap<>();
						Stream.of(("name=" + entry.group("operation")).split(" ")).map(pair -> pair.split("="))
								.forEach(pair -> operation.putIfAbsent(pair[0], pair[1]));
						agent.operations().add(operation);
						return;
					}
					Optional<Parameter> parameter = Optional.ofNullable(entry.group("parameter"))
							.map(AgentCatalog::parameter);
					parameter.ifPresent(found -> agent.parameters().put(found.name(), found));
					agent.help().put(parameter.map(Parameter::name).orElse(""), entry.group("help"));
				});
	}

	private Described own(String agent) {
		return described.getOrDefault(agent, NOTHING);
	}

	/** The full names, the design's own first. */
	public List<String> agents() {
		return Stream.concat(described.keySet().stream(), AgentCatalog.agents().stream()).distinct().toList();
	}

	public Optional<Agent> agent(String name) {
		Optional<Agent> listed = AgentCatalog.of(name);
		return !described.containsKey(name) ? listed : Optional.of(new Agent(parameters(name),
				listed.filter(Agent::promotable).isPresent() || !operations(name, "promote").isEmpty()));
	}

	/** As {@link AgentCatalog#parameters}. */
	public Map<String, Parameter> parameters(String scope) {
		Map<String, Parameter> all = new LinkedHashMap<>(AgentCatalog.parameters(scope));
		all.putAll(own(scope).parameters());
		return all;
	}

	/** Only those that the design describes. */
	public Map<String, Parameter> ownParameters(String agent) {
		return own(agent).parameters();
	}

	/** What an agent is for, without a final period. */
	public Optional<String> help(String agent) {
		return help(agent, "").or(() -> AgentCatalog.help(agent));
	}

	/** What a parameter or attribute means, without a final period. */
	public Optional<String> help(String scope, String name) {
		return Optional.ofNullable(own(scope).help().get(name)).or(() -> AgentCatalog.help(scope, name));
	}

	/** The attributes, starting with {@code name}, of each operation that the design describes for an agent. */
	public List<Map<String, String>> operations(String agent) {
		return own(agent).operations();
	}

	/** Those of one action; a monitor may have one for each role. */
	public List<Map<String, String>> operations(String agent, String action) {
		return operations(agent).stream().filter(operation -> operation.get("name").equals(action)).toList();
	}

	/** The operations of an action in words, such as "timeout=20s interval=10s"; empty if nothing is described. */
	public String suggestion(String agent, String action) {
		return operations(agent, action).stream().map(KnownAgents::pairs).collect(Collectors.joining("; "));
	}

	/** An operation's attributes as a design writes them after the action. */
	public static String pairs(Map<String, String> operation) {
		return operation.entrySet().stream().skip(1).map(pair -> pair.getKey() + "=" + pair.getValue())
				.collect(Collectors.joining(" "));
	}
}
