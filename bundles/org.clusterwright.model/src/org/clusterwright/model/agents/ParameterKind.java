package org.clusterwright.model.agents;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.values.Address;

/** What a parameter of an agent holds, by agent-needs.txt. */
public enum ParameterKind {
	/** The nodes that run the resource, as Pacemaker names them. */
	NODE_LIST("node-list"),
	/** Entries NODE:VALUE. */
	NODE_MAP("node-map", "aliases"),
	/** A node map whose values stand for the nodes in the agent's node list. */
	ALIASES("aliases"),
	/** The address that the resource puts on its node. */
	OWN_ADDRESS("holds"),
	/** Addresses that its node must have. Each may have a port. */
	LOCAL_ADDRESS("local", "listens"),
	/** Local addresses on which it listens. */
	LISTEN_ADDRESS("listens"),
	/** Network interfaces that its node must have. */
	INTERFACE("nic"),
	/** An IPv6 address stands in brackets there. */
	BRACKETED("bracketed"),
	PORT("clients", "nodes", "anybody"),
	CONFIGURATION("config"),
	/** Another file that must exist before the start. */
	FILE("reads"),
	/** A program, or a directory of programs. */
	PROGRAM("program", "bring", "runs"),
	/** Paths that may name a version of the server, which must be the same in all. */
	VERSIONED("versioned"),
	/** A command line for the server, whose options are named like the settings of its files. */
	OPTIONS("options"),
	/** It counts only when a container is created. */
	CREATION("creation");

	/** The names in a node list. A scheme such as "gcomm://" is none, nor is what follows a "?". */
	public static final Pattern LISTED_NODE = Pattern.compile("(?<![^\\s,;/])([\\w.-]++)(?![^\\s,;?])");

	private static final Pattern PROTOCOL = Pattern.compile("^(tcp|udp)/");
	private static final Map<ParameterKind, Set<String>> ALL_NAMES = new ConcurrentHashMap<>();

	private final List<String> keys;

	ParameterKind(String... keys) {
		this.keys = List.of(keys);
	}

	/** The parameters of this kind that a resource sets, by name. */
	public Map<String, Effective<String>> of(AgentNeeds resource) {
		Map<String, Effective<String>> found = new LinkedHashMap<>();
		for (String key : keys) {
			for (String fact : AgentNeeds.facts(resource.agent(), key)) {
				Effective<String> value = resource.parameters().get(name(fact));
				if (value != null && !value.value().isBlank()) {
					found.put(name(fact), value);
				}
			}
		}
		return found;
	}

	/** Whether any agent has a parameter of this kind with that name. A service writes "-" for "_". */
	public boolean includes(String parameter) {
		return ALL_NAMES.computeIfAbsent(this, ParameterKind::allNames).contains(parameter.replace('-', '_'));
	}

	private Set<String> allNames() {
		Set<String> names = new HashSet<>();
		keys.forEach(key -> AgentNeeds.ofAllAgents(key).forEach(fact -> names.add(name(fact))));
		return names;
	}

	private static String name(String fact) {
		return PROTOCOL.matcher(fact).replaceFirst("").split(":", 2)[0];
	}

	/** As a {@link #BRACKETED} parameter needs an address or a subnet. Any other text stays as it is. */
	public static String bracketed(String text) {
		String address = text.split("/", 2)[0];
		return AddressOwners.address(address).filter(Address::isIpv6).isEmpty() ? text
				: "[" + address + "]" + text.substring(address.length());
	}
}
