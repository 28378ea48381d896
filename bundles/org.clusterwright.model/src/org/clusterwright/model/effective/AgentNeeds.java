package org.clusterwright.model.effective;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.text.AgentFlags;
import org.clusterwright.model.text.DataLines;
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
					String[] fact = words[i].split("=", 2);
					facts.computeIfAbsent(type + " " + fact[0], _ -> new ArrayList<>()).add(fact[1]);
				}
			}
		}
		return facts;
	}

	/** The values that the table gives an agent under a key, as they are written there. */
	public static List<String> facts(String agent, String key) {
		// A unit that is named like an agent does not work as the agent does.
		boolean isUnit = agent.startsWith("systemd:") || agent.startsWith("lsb:") || agent.startsWith("service:");
		return Collections.unmodifiableList(
				FACTS.getOrDefault((isUnit ? "unit:" : "") + type(agent) + " " + key, List.of()));
	}

	/** The values of all agents under a key, sorted. */
	public static List<String> ofAllAgents(String key) {
		return FACTS.entrySet().stream().filter(fact -> fact.getKey().endsWith(" " + key))
				.flatMap(fact -> fact.getValue().stream()).distinct().sorted().toList();
	}

	/** All facts under these keys, sorted by their type and key, which have a space between them. */
	public static Map<String, List<String>> table(Set<String> keys) {
		Map<String, List<String>> table = new TreeMap<>();
		FACTS.forEach((name, values) -> {
			if (keys.contains(name.substring(name.indexOf(' ') + 1))) {
				table.put(name, List.copyOf(values));
			}
		});
		return table;
	}

	/** Whether the table gives it one of these values under a key. */
	public boolean has(String key, String... any) {
		return !Collections.disjoint(facts(agent, key), List.of(any));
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

	/** Those that it needs besides its clients'. */
	public List<Port> ports() {
		return Stream.concat(ports("anybody"), ports("nodes")).toList();
	}

	/** Empty if it has none, or they are not known. */
	public List<Port> clientPorts() {
		return ports("clients").toList();
	}

	/** Those of its clients on which the nodes also connect to each other. */
	public List<Port> sharedPorts() {
		return ports("clients").filter(port -> ports("nodes").anyMatch(own -> own.protocol() == port.protocol()
				&& own.range().value().equals(port.range().value()))).toList();
	}

	private Stream<Port> ports(String caller) {
		return facts(agent, caller).stream().map(fact -> fact.split("/")).filter(fact -> fact.length > 1)
				.flatMap(fact -> value(fact[1]).filter(port -> ValueType.PORTS.accepts(port.value()))
						.map(port -> new Port(Firewall.Protocol.valueOf(fact[0].toUpperCase(Locale.ROOT)),
								port.map(PortRange::parse), caller.equals("nodes"))).stream());
	}

	/** Of the first requirement that is not met, the parameters of which one is needed. */
	public Optional<List<String>> unmet() {
		return facts(agent, "requires").stream().map(any -> List.of(any.split("\\|")))
				.filter(any -> any.stream().noneMatch(this::isGiven)).findFirst();
	}

	private boolean isGiven(String name) {
		String text = parameter(name).orElse("");
		return has("flag", name) ? AgentFlags.isOn(agent, name, text) : !text.isEmpty();
	}

	/** Those that the design has to install itself, on a stack for which the table has no package. */
	public List<Effective<String>> programs() {
		return Stream.concat(values("program").stream(), values("bring").stream()).toList();
	}

	/** Where a database may keep its files; empty for anything else. */
	public List<Effective<String>> dataDirectories() {
		return values("data");
	}

	/** For a key whose facts are {@code PARAMETER:VALUE}, or only a value. */
	public List<Effective<String>> values(String key) {
		return facts(agent, key).stream().flatMap(fact -> value(fact).stream()).toList();
	}

	/** For a key whose facts name parameters: the absolute paths in those. */
	public List<Effective<String>> paths(String key) {
		return facts(agent, key).stream().map(parameters::get).filter(Objects::nonNull)
				.flatMap(list -> Stream.of(list.value().split("[ ,]+")).filter(path -> path.startsWith("/"))
						.map(path -> list.map(_ -> path))).toList();
	}

	/** For a key whose facts have parameters in braces. Those without a value are left out. */
	public List<String> filled(String key) {
		return facts(agent, key).stream().flatMap(fact -> {
			String[] parts = fact.split("[{}]", -1);
			return parts.length == 1 ? Stream.of(fact) : value(parts[1] + (parts[1].contains(":") ? "" : ":"))
					.map(value -> parts[0] + value.value() + parts[2]).stream();
		}).toList();
	}

	/** Whether a path is, or lies in, a device or directory that it brings up. */
	public boolean provides(String path) {
		return filled("makes").stream().anyMatch(made -> made.length() > 1 && isWithin(path, made));
	}

	/** Whether a path is a directory, or lies below it. */
	public static boolean isWithin(String path, String directory) {
		return (path + "/").startsWith(directory.endsWith("/") ? directory : directory + "/");
	}

	/** The value of a parameter, if it is set. */
	public Optional<String> parameter(String name) {
		return Optional.ofNullable(parameters.get(name)).map(Effective::value);
	}

	private Optional<Effective<String>> value(String fact) {
		String[] parts = fact.split(":", -1);
		return parts.length > 1 && parameters.containsKey(parts[0]) ? Optional.of(parameters.get(parts[0]))
				: Optional.of(parts[parts.length - 1]).filter(usual -> !usual.isEmpty())
						.map(usual -> Effective.byDefault(usual, origin.element(), type()));
	}
}
