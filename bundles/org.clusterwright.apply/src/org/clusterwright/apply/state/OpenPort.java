package org.clusterwright.apply.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.values.Cidr;
import org.clusterwright.model.values.PortRange;

/**
 * What a rule of a generated firewall file admits. The node's own file is read, because the release that wrote it may
 * have opened other ports for the same design.
 *
 * @param source      empty for anybody
 * @param destination empty for all addresses of the node
 */
public record OpenPort(String source, String destination, String protocol, PortRange ports) {

	private static final Pattern NFTABLES = Pattern.compile("(?m)^\\s*(?:ip6? saddr (?<from>\\{[^}]*}|\\S+) )?"
			+ "(?:ip6? daddr (?<to>\\S+) )?(?<protocol>tcp|udp) dport (?<ports>\\{[^}]*}|\\S+) accept");
	private static final Pattern FIREWALLD = Pattern.compile("(?:<source address=\"(?<from>[^\"]*)\"/>)?"
			+ "(?:<destination address=\"(?<to>[^\"]*)\"/>)?"
			+ "<port port=\"(?<ports>[^\"]*)\" protocol=\"(?<protocol>tcp|udp)\"/>(?!<(?:drop|reject))");
	private static final Pattern ZONE_SOURCE = Pattern.compile("(?m)^\\s*<source address=\"([^\"]*)\"/>$");

	public static List<OpenPort> in(String file) {
		List<String> zone = ZONE_SOURCE.matcher(file).results().map(found -> found.group(1)).toList();
		List<OpenPort> open = new ArrayList<>();
		Matcher rule = (file.stripLeading().startsWith("<") ? FIREWALLD : NFTABLES).matcher(file);
		while (rule.find()) {
			String from = Objects.requireNonNullElse(rule.group("from"), String.join(",", zone));
			for (String source : members(from)) {
				for (String ports : members(rule.group("ports"))) {
					if (ValueType.PORTS.accepts(ports)) {
						open.add(new OpenPort(source, Objects.requireNonNullElse(rule.group("to"), ""),
								rule.group("protocol"), PortRange.parse(ports)));
					}
				}
			}
		}
		return open;
	}

	/** Whether the second file admits nobody to a port that the first one closes. */
	public static boolean areWithin(String before, String after) {
		List<OpenPort> open = in(before);
		return in(after).stream().allMatch(port -> open.stream().anyMatch(other -> other.covers(port)));
	}

	private static String[] members(String set) {
		return set.replaceAll("[{} ]", "").split(",");
	}

	public boolean covers(OpenPort other) {
		return hasPortsOf(other) && (source.isEmpty() || source.equals(other.source) || hasSubnetOf(other));
	}

	/** For whichever clients. */
	public boolean hasPortsOf(OpenPort other) {
		return protocol.equals(other.protocol) && ports.first() <= other.ports.first()
				&& other.ports.last() <= ports.last()
				&& (destination.isEmpty() || destination.equals(other.destination));
	}

	private boolean hasSubnetOf(OpenPort other) {
		if (!ValueType.SUBNET.accepts(source) || !ValueType.SUBNET.accepts(other.source)) {
			return false;
		}
		Cidr own = ValueType.Subnet.read(source);
		Cidr inner = ValueType.Subnet.read(other.source);
		return own.prefix() <= inner.prefix() && own.overlaps(inner);
	}
}
