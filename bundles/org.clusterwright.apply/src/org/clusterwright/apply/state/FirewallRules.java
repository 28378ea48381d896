package org.clusterwright.apply.state;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.model.values.IpVersion;

/** What one node's files for nftables or firewalld let in. */
public final class FirewallRules {
	/** With firewalld, the rules of the earlier design are in this file while a change still needs them. */
	public static final String KEPT_POLICY = "/etc/firewalld/policies/cluster-change.xml";
	/** Makes a rule a line that may follow the table in nftables.conf. The chain may end by rejecting the rest. */
	public static final String INSERT_RULE = "insert rule inet filter input ";

	/** A rule that names a set or a variable does not stand on its own. The shell's echo would change a backslash. */
	private static final Pattern ACCEPT = Pattern.compile("[a-z][^@$\\\\#;]* accept( comment \"[^\"\\\\]*\")?");
	/** After such a line, a rule may admit more on its own than it does in its place, or may be a part of one. */
	private static final Pattern LIMIT = Pattern.compile("(?!#|type |policy |ct state invalid |.*\"guests only\")"
			+ "[^\"]*\\b(drop|reject|jump|goto|return)\\b.*|.*[\\\\{,]");
	private static final Pattern ROOT = Pattern.compile("<(zone|policy)[\\s>]");
	private static final Pattern SOURCE = Pattern.compile("<source address=\"([^\"]*)\"/>");
	private static final Pattern SERVICE = Pattern.compile("<service name=\"([^\"]*)\"/>");
	/** Of firewalld's services, as far as the cluster uses them. */
	private static final Map<String, List<String>> SERVICE_PORTS = Map.of("ssh", List.of(port("22", "tcp")),
			"high-availability", List.of(port("2224", "tcp"), port("21064", "tcp"), port("5404-5412", "udp")));

	private final Set<String> permissions = new LinkedHashSet<>();
	private final Set<OpenPort> ports = new HashSet<>();

	/** @param files the texts of the node's files, in any order */
	public FirewallRules(Collection<String> files) {
		for (String file : files) {
			List<String> lines = file.lines().map(line -> line.strip().replaceAll("\\s+", " ")).toList();
			if (!file.stripLeading().startsWith("<")) {
				readNftables(lines);
			} else if (isZoneOrPolicy(file)) {
				readFirewalld(lines);
			}
		}
		permissions.forEach(rule -> ports.addAll(portsOf(rule)));
	}

	/** Any other file of firewalld, such as a service's, only defines a name for these to use. */
	public static boolean isZoneOrPolicy(String file) {
		return ROOT.matcher(file).find();
	}

	private static String port(String range, String protocol) {
		return "<port port=\"" + range + "\" protocol=\"" + protocol + "\"/>";
	}

	private void readNftables(List<String> lines) {
		boolean isInput = false;
		for (String line : lines) {
			if (line.startsWith(INSERT_RULE) && ACCEPT.matcher(line).matches()) {
				permissions.add(line.substring(INSERT_RULE.length()));
			} else if (line.startsWith("chain ") || line.equals("}") || LIMIT.matcher(line).matches()) {
				isInput = line.equals("chain input {");
			} else if (isInput && ACCEPT.matcher(line).matches()) {
				permissions.add(line);
			}
		}
	}

	/** What a zone opens is only for its sources, so each of them gets a rule that says so. */
	private void readFirewalld(List<String> lines) {
		boolean isZone = lines.stream().anyMatch(line -> line.startsWith("<zone"));
		List<String> sources = lines.stream().filter(SOURCE.asMatchPredicate()).toList();
		for (String line : lines.stream().filter(one -> !one.contains("\\")).toList()) {
			boolean isElement = line.matches("<(port|service) [^<>]*/>");
			boolean isRule = line.matches("<rule\\b.*<accept/></rule>");
			if (isZone ? isRule && SOURCE.matcher(line).find() : isRule || isElement) {
				permissions.add(line);
			} else if (isElement) {
				for (String source : sources) {
					String family = IpVersion.of(source) == IpVersion.V4 ? "ipv4" : "ipv6";
					permissions.add("<rule family=\"" + family + "\">" + source + line + "<accept/></rule>");
				}
			}
		}
	}

	private static List<OpenPort> portsOf(String rule) {
		Matcher service = SERVICE.matcher(rule);
		if (!service.find()) {
			return OpenPort.in(rule);
		}
		List<OpenPort> found = new ArrayList<>();
		for (String port : SERVICE_PORTS.getOrDefault(service.group(1), List.of())) {
			found.addAll(OpenPort.in(rule.replace(service.group(), port)));
		}
		return found;
	}

	/** The rules that accept something, each complete in one line. Those of firewalld are as a policy has them. */
	public List<String> permissions() {
		return List.copyOf(permissions);
	}

	public Set<OpenPort> ports() {
		return Set.copyOf(ports);
	}

	public boolean admits(OpenPort port) {
		return ports.contains(port) || ports.stream().anyMatch(open -> open.covers(port));
	}

	/** Those of its {@link #permissions} that may admit somebody whom the other rules do not. */
	public List<String> beyond(FirewallRules other) {
		List<String> more = new ArrayList<>();
		for (String rule : permissions) {
			if (!other.permissions.contains(rule)) {
				List<OpenPort> opened = portsOf(rule);
				if (opened.isEmpty() || !opened.stream().allMatch(other::admits)) {
					more.add(rule);
				}
			}
		}
		return more;
	}
}
