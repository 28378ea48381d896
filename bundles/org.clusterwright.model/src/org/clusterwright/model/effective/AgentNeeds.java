package org.clusterwright.model.effective;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.DataLines;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.values.PortRange;

/**
 * What one use of an agent needs outside the cluster's configuration, by agent-needs.txt, however the design spells it.
 *
 * @param agent with or without its class and provider
 */
public record AgentNeeds(String agent, Map<String, Effective<String>> parameters, Origin origin) {
	/** @param isForNodes otherwise, anybody may connect */
	public record Port(Firewall.Protocol protocol, Effective<PortRange> range, boolean isForNodes) {
	}

	/** By type and key, with a space between them. */
	private static final Map<String, List<String>> FACTS = read();

	private static Map<String, List<String>> read() {
		Map<String, List<String>> facts = new HashMap<>();
		for (String line : DataLines.of(AgentNeeds.class, "agent-needs.txt")) {
			String[] words = line.split(" ");
			for (String type : words[0].split(",")) {
				for (int i = 1; i < words.length; i++) {
					String[] fact = words[i].split("=");
					facts.computeIfAbsent(type + " " + fact[0], key -> new ArrayList<>()).add(fact[1]);
				}
			}
		}
		return facts;
	}

	/** The values that the table gives an agent under a key, as they are written there. */
	public static List<String> facts(String agent, String key) {
		return Collections.unmodifiableList(FACTS.getOrDefault(type(agent) + " " + key, List.of()));
	}

	/** @param way a value of "through" in the table */
	public static boolean fencesThrough(String agent, String way) {
		return facts(agent, "through").contains(way);
	}

	private static String type(String agent) {
		return agent.substring(agent.lastIndexOf(':') + 1, agent.length() - (agent.endsWith(".service") ? 8 : 0));
	}

	/** The agent without its class and provider. */
	public String type() {
		return type(agent);
	}

	/** A unit that is named like an agent does not replicate as the agent does. */
	public List<Port> ports() {
		return agent.matches("(systemd|lsb|service):.*") ? List.of()
				: Stream.of("anybody", "nodes").flatMap(caller -> facts(agent, caller).stream()
						.flatMap(fact -> port(fact.split("/"), caller.equals("nodes")).stream())).toList();
	}

	private Optional<Port> port(String[] fact, boolean isForNodes) {
		return Optional.of(value(fact[1])).filter(port -> ValueType.PORTS.accepts(port.value()))
				.map(port -> new Port(Firewall.Protocol.valueOf(fact[0].toUpperCase(Locale.ROOT)),
						port.map(PortRange::parse), isForNodes));
	}

	/** Of the first requirement that is not met, the parameters of which one is needed. */
	public Optional<List<String>> unmet() {
		return facts(agent, "requires").stream().map(any -> List.of(any.split("\\|")))
				.filter(any -> any.stream().noneMatch(name -> parameters.containsKey(name)
						&& !parameters.get(name).value().matches("(?i)|false|no|off|0"))).findFirst();
	}

	/** Those that the design has to install itself. */
	public List<Effective<String>> programs() {
		return facts(agent, "program").stream().map(this::value).toList();
	}

	/** Where a database may keep its files; empty for anything else. */
	public List<Effective<String>> dataDirectories() {
		return facts(agent, "data").stream().map(this::value).toList();
	}

	private Effective<String> value(String fact) {
		String[] parts = fact.split(":");
		return parts.length > 1 && parameters.containsKey(parts[0]) ? parameters.get(parts[0])
				: Effective.byDefault(parts[parts.length - 1], origin.element(), type());
	}
}
