package org.clusterwright.tests.changes;

import static org.clusterwright.tests.changes.FollowedCluster.CIB;
import static org.clusterwright.tests.changes.FollowedCluster.HOSTS;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.tests.changes.FollowedCluster.Node;

/** Finds what does not work in a state of a {@link RandomSite}. It shares no code with the planner's own check. */
final class StateJudge {
	/** The quorum device's subnet behind the gateway. No other subnet of such a site is routed. */
	private static final String ROUTED = "198.51.100.";

	private final FollowedCluster cluster;
	private final Map<String, Node> members;
	private final List<String> faults = new ArrayList<>();

	private StateJudge(FollowedCluster cluster) {
		this.cluster = cluster;
		members = cluster.members();
	}

	/** Also those after a reboot of any one node. */
	static List<String> faults(FollowedCluster cluster) {
		List<String> all = new ArrayList<>(new StateJudge(cluster).judge());
		for (String name : cluster.members().keySet()) {
			new StateJudge(cluster.afterRebootOf(name)).judge()
					.forEach(fault -> all.add("after a reboot of " + name + ", " + fault));
		}
		return all;
	}

	private List<String> judge() {
		members.forEach((name, node) -> {
			corosync(name, node);
			if (!cluster.stopsAllResources) {
				drbd(name, node);
				resources(name, node);
			}
		});
		return faults;
	}

	private static List<MatchResult> all(String regex, String text) {
		return Pattern.compile(regex).matcher(text).results().toList();
	}

	private static Optional<String> first(String regex, String text) {
		return all(regex, text).stream().map(found -> found.group(1)).findFirst();
	}

	private static String resolve(String host, String hosts) {
		return first("(?m)^([\\d.]+)\\h(?:.*\\h)?" + Pattern.quote(host) + "(?:\\h|$)", hosts).orElse(host);
	}

	private static Optional<String> ring(Node reader, String node, int link) {
		return all("node \\{[^}]*}", reader.corosync).stream().map(MatchResult::group)
				.filter(section -> section.contains("name: " + node + "\n")).findFirst()
				.flatMap(section -> first("ring" + link + "_addr: (\\S+)", section))
				.map(host -> resolve(host, reader.corosyncHosts));
	}

	private void corosync(String name, Node node) {
		for (String peer : members.keySet()) {
			for (int link = 0; link < 2 && !peer.equals(name); link++) {
				int port = first("linknumber: " + link + "\\s+mcastport: (\\d+)", node.corosync).map(Integer::valueOf)
						.orElse(5405 + link);
				Optional<String> target = ring(node, peer, link);
				if (!target.equals(ring(members.get(peer), peer, link))) {
					faults.add(name + " and " + peer + " disagree on link " + link);
				} else if (target.isPresent()) {
					connect("link " + link, name, ring(node, name, link).orElseThrow(), peer, target.get(), "udp",
							port);
				}
			}
		}
		first("host: (\\S+)", node.corosync).map(host -> resolve(host, node.corosyncHosts))
				.ifPresent(address -> reach("the quorum device", name, address));
	}

	private static String drbdFile(Node node) {
		return node.disk.getOrDefault("/etc/drbd.d/data.res", node.disk.getOrDefault("/etc/drbd.d/vm1.res", ""));
	}

	private void drbd(String name, Node node) {
		List<MatchResult> ends = all("(?s)\\bon (\\w+) \\{.*?address\\s+(?:ipv4 )?([\\d.]+):(\\d+);", drbdFile(node));
		for (MatchResult own : ends.stream().filter(end -> end.group(1).equals(name)).toList()) {
			for (MatchResult peer : ends.stream().filter(end -> end != own).toList()) {
				if (!drbdFile(members.get(peer.group(1))).equals(drbdFile(node))) {
					faults.add(name + " has another DRBD file than its peer");
				}
				connect("DRBD", name, own.group(2), peer.group(1), peer.group(2), "tcp",
						Integer.parseInt(peer.group(3)));
			}
		}
	}

	private void resources(String name, Node node) {
		String cib = cluster.cib.text("n1", CIB);
		for (MatchResult ip : all("(?s)<primitive [^>]*type=\"(IPaddr2|fence_ipmilan)\".*?name=\"ip\" value=\"(.*?)\"",
				cib)) {
			reach(ip.group(1), name, resolve(ip.group(2), node.disk.get(HOSTS)));
		}
		if (cluster.cib.node(name).isEmpty()) {
			return;
		}
		// Whoever is a client both before and after the change must be served throughout.
		for (MatchResult ip : all("id=\"ip-((?:192|172)[\\d.]+\\.)(\\d+)\"", cib)) {
			String address = ip.group(1) + ip.group(2);
			if (Stream.of("5", "200").noneMatch(host -> admits(node, ip.group(1) + host, address, "tcp", 80))) {
				faults.add(name + " admits no client of " + address);
			}
		}
		if (cib.contains("VirtualDomain") && name.matches("n[12]")) {
			String peer = name.equals("n1") ? "n2" : "n1";
			String suffix = first("\"migration_network_suffix\" value=\"(.*?)\"", cib).orElse("");
			String target = resolve(peer + suffix, node.disk.get(HOSTS));
			String source = network(name, target).map(network -> address(name, network)).orElse("none");
			connect("migration", name, source, peer, target, "tcp", 49152);
		}
	}

	/** The node's network that has the address. All subnets are /24. */
	private Optional<EffectiveNetwork> network(String node, String address) {
		String subnet = address.replaceFirst("\\d+$", "0/24");
		return members.get(node).network.cluster().networks().all().stream()
				.filter(network -> network.subnet().orElseThrow().value().toString().equals(subnet)).findFirst();
	}

	private String address(String node, EffectiveNetwork network) {
		EffectiveCluster design = members.get(node).network.cluster();
		return design.networks().address(members.get(node).network.node(node).orElseThrow(), network).orElseThrow()
				.value().toString();
	}

	private void reach(String what, String node, String address) {
		if (!address.startsWith(ROUTED) && network(node, address).isEmpty()) {
			faults.add(node + " has no network for " + what + " at " + address);
		}
	}

	private void connect(String what, String caller, String source, String listener, String target, String protocol,
			int port) {
		Optional<EffectiveNetwork> from = network(caller, target).filter(one -> address(caller, one).equals(source));
		Optional<EffectiveNetwork> to = network(listener, target).filter(one -> address(listener, one).equals(target));
		if (from.isEmpty() || to.isEmpty() || !from.get().carrier().value().equals(to.get().carrier().value())) {
			faults.add(what + " has no way from " + caller + " to " + target);
		} else if (!admits(members.get(listener), source, target, protocol, port)) {
			faults.add(listener + " drops " + what + " from " + source);
		}
	}

	private static boolean admits(Node node, String source, String target, String protocol, int port) {
		for (String file : node.firewall.values()) {
			List<MatchResult> zone = all("(?m)^\\s*<source address=\"(.*?)\"", file);
			if (!zone.isEmpty() && zone.stream().noneMatch(one -> isIn(source, one.group(1)))) {
				continue;
			}
			for (String rule : file.lines().filter(line -> line.contains(protocol) || line.contains("high-"))
					.toList()) {
				if (first("(?:saddr |source address=\")([\\d./]+)", rule).map(one -> isIn(source, one)).orElse(true)
						&& first("(?:daddr |destination address=\")([\\d.]+)", rule).orElse(target).equals(target)
						&& hasPort(rule, port)) {
					return true;
				}
			}
		}
		return false;
	}

	private static boolean hasPort(String rule, int port) {
		String ports = rule.contains("\"high-availability\"") ? "5404-5412"
				: first("(?:dport | port=\")([-{}\\d, ]+)", rule).orElse("");
		return all("(\\d+)(?:-(\\d+))?", ports).stream().anyMatch(range -> Integer.parseInt(range.group(1)) <= port
				&& port <= Integer.parseInt(range.group(range.group(2) == null ? 1 : 2)));
	}

	private static boolean isIn(String address, String subnet) {
		String[] parts = subnet.split("/");
		int hostBits = parts.length == 1 ? 0 : 32 - Integer.parseInt(parts[1]);
		return bits(address) >> hostBits == bits(parts[0]) >> hostBits;
	}

	private static long bits(String address) {
		return Stream.of(address.split("\\.")).mapToLong(Long::parseLong).reduce(0, (high, low) -> high << 8 | low);
	}
}
