package org.clusterwright.model.effective;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import org.clusterwright.model.values.PortRange;

/**
 * Which servers hand out stored data, by agent-needs.txt: databases, caches, brokers, directories, and file and block
 * servers. Only their clients should reach them, whereas a web server is there for everybody.
 */
public final class DataServers {
	private static final List<Integer> PORTS = AgentNeeds.ofAllAgents("data-port").stream().map(Integer::valueOf)
			.toList();
	private static final Pattern UNIT = Pattern.compile("(systemd|lsb|service):");
	/** What follows the server's name in units such as postgresql@15-main, postgresql-16 and redis.socket. */
	private static final Pattern VARIANT = Pattern.compile("@.*|-?[0-9][0-9.]*(\\.service)?$|\\.socket$");

	private DataServers() {
	}

	/** @param agent an OCF agent with or without its class and provider, or a unit with its class */
	public static boolean isAgent(String agent) {
		return facts(agent, "serves").contains("data");
	}

	/** As {@link AgentNeeds#facts}, but a variant of a unit has the facts of that unit. */
	public static List<String> facts(String agent, String key) {
		List<String> own = AgentNeeds.facts(agent, key);
		return own.isEmpty() && UNIT.matcher(agent).lookingAt()
				? AgentNeeds.facts(VARIANT.matcher(agent).replaceFirst(""), key) : own;
	}

	/** @param unit a systemd unit or an init script */
	public static boolean isUnit(String unit) {
		return isAgent("systemd:" + unit);
	}

	/** The TCP ports that a unit usually has, to propose where the stack does not open them by itself. */
	public static List<String> usualPorts(String unit) {
		List<String> ports = new ArrayList<>(facts("systemd:" + unit, "data-port"));
		ports.addAll(facts("systemd:" + unit, "usual-port"));
		return ports;
	}

	/** Whether a data server usually has one of these TCP ports. Of an unknown program, that is only a guess. */
	public static boolean hasUsualPort(PortRange ports) {
		return PORTS.stream().anyMatch(port -> ports.first() <= port && port <= ports.last());
	}
}
