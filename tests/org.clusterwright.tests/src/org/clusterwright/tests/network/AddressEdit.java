package org.clusterwright.tests.network;

import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.values.IpVersion;
import org.clusterwright.tests.Designs;

/** Random edits of the addresses and networks in the text of an example. One that does not fit changes nothing. */
final class AddressEdit {
	enum Kind {
		DRBD_HOSTS, DRBD_PATHS, COROSYNC_LINK, SECOND_RING, HOST_NAMES, MIGRATION_TARGET, ROLE, NODE_ADDRESS, SUBNET
	}

	private static final Pattern NODE = Pattern.compile("(?m)^    node \\S+ id (\\d) .*\\{$");

	private final String text;
	private final Random random;
	private final EffectiveCluster cluster;
	private final EffectiveNetwork network;
	private final boolean isEl6;

	AddressEdit(String text, Random random) {
		this.text = text;
		this.random = random;
		cluster = Designs.effective(text);
		network = any(cluster.networks().all());
		isEl6 = text.contains("stack rhcs3");
	}

	/** Adds a network without a role that has both IP versions. */
	static String withSpareNetwork(String example) {
		String nic = example.contains("stack rhcs3") ? "eth9" : "eno9";
		return NODE.matcher(example).replaceAll("$0\n        nic " + nic + " mac 00:00:5E:00:53:F$1")
				.replaceFirst("(?m)^    (pdu|switch|fence-device) ",
						"    network spare 10.44.0.0/24, fd00:44::/64 on nic " + nic + "\n$0");
	}

	String apply(Kind kind) {
		return switch (kind) {
			case DRBD_HOSTS, DRBD_PATHS -> cluster.replication().resources().isEmpty() ? text
					: drbd(any(cluster.replication().resources()), kind == Kind.DRBD_PATHS);
			case COROSYNC_LINK -> corosyncLink();
			case SECOND_RING -> inEachNode(random.nextBoolean() ? node -> "ring1-name " + name(node)
					: addresses().andThen(address -> "ring1-name " + address));
			case HOST_NAMES -> hostNames();
			case MIGRATION_TARGET -> migrationTarget();
			case ROLE -> role(any(List.of("cluster", "ring1", "replication", "migration")));
			case NODE_ADDRESS -> inEachNode(node -> "address " + network.name().value() + " " + unlisted(node));
			case SUBNET -> text.replace(any(List.of("10.20.", "10.10.", "10.44.", "192.168.")),
					"172." + random.nextInt(16, 32) + ".");
		};
	}

	private String drbd(ReplicatedResource resource, boolean asPaths) {
		Function<EffectiveNode, String> address = addresses();
		List<EffectiveNode> nodes = resource.hosts().stream().map(host -> host.node()).toList();
		String added;
		if (!asPaths) {
			added = join(nodes, node -> "peer " + node.name().value() + " { address " + address.apply(node)
					+ (random.nextInt(4) == 0 ? "  port " + random.nextInt(7900, 8000) : "") + " }", "\n");
		} else if (cluster.replication().dialect().hasMesh() && nodes.size() == 2) {
			added = "raw " + resource.name().value() + ".res '''connection { path { " + join(nodes, node -> "host "
					+ node.uname().value() + " address " + address.apply(node).replaceFirst(".*:.*", "ipv6 [$0]")
					+ ":7888;", " ") + " } }'''";
		} else {
			return text;
		}
		Matcher head = Pattern.compile("(?m)^( +resource " + resource.name().value() + " .*?)(\\{.*)?$").matcher(text);
		return head.replaceFirst(found -> found.group(1) + " {\n" + added + "\n"
				+ (found.group(2) == null ? "}" : found.group(2).substring(1)));
	}

	private String corosyncLink() {
		if (isEl6 || text.contains("configure corosync")) {
			return text;
		}
		int link = random.nextInt(3);
		Function<EffectiveNode, String> end = random.nextInt(3) == 0 ? this::name : addresses();
		String nodes = join(cluster.nodes(), node -> "node " + node.uname().value()
				+ " { ring" + link + "_addr \"" + end.apply(node) + "\" }", "\n");
		return atEnd((random.nextBoolean() ? "totem { port 5500 }\n" : "")
				+ "configure corosync { nodelist {\n" + nodes + "\n} }");
	}

	private String hostNames() {
		EffectiveNetwork first = cluster.networks().clusterNetwork().orElseThrow();
		return first == network ? text
				: inNetwork(inNetwork(text, first, "names \"{name}.old\""), network, "names \"{host}\", \"{name}\"");
	}

	private String migrationTarget() {
		Matcher guest = Pattern.compile("(?m)^(    vm (\\S+) in \\S+)(?: \\{(.*)\\})?$").matcher(text);
		if (!guest.find()) {
			return text;
		}
		if (isEl6) {
			String mapping = join(cluster.nodes(), node -> node.hostName().value() + ":" + name(node), ",");
			return guest.replaceFirst("$1 { migration-mapping \"" + mapping + "\" $3 }");
		}
		String names = "names \"{name}-m.example.com\", \"{name}." + network.name().value() + "\"";
		boolean hasHostNames = network == cluster.networks().clusterNetwork().orElseThrow();
		return inNetwork(atEnd("configure cib { primitive " + guest.group(2)
				+ " { params { migration_network_suffix \"-m\" } } }"), network,
				hasHostNames ? names + ", \"{host}\"" : names);
	}

	private String atEnd(String statements) {
		return text.substring(0, text.lastIndexOf('}')) + statements + "\n}\n";
	}

	private String role(String role) {
		String without = text.replaceAll("(?m)^(    network .* on [^{\\n]*?) " + role + "\\b", "$1");
		return without.replaceFirst("(?m)^(    network " + network.name().value() + " [^{\\n]*?) *(\\{|$)",
				"$1 " + role + " $2");
	}

	/** The nodes' addresses on the network in one IP version, or further ones that the design does not list. */
	private Function<EffectiveNode, String> addresses() {
		if (random.nextInt(4) == 0) {
			return this::unlisted;
		}
		IpVersion version = any(network.subnets()).value().version();
		return node -> cluster.networks().address(node, network, version).orElseThrow().value().toString();
	}

	private String unlisted(EffectiveNode node) {
		return network.subnet().orElseThrow().value().network().plus(70 + node.id().value()).toString();
	}

	private String name(EffectiveNode node) {
		return cluster.hostNames().name(node, network).value();
	}

	private String inEachNode(Function<EffectiveNode, String> line) {
		return NODE.matcher(text).replaceAll(head -> "$0\n" + line.apply(cluster.nodes().stream()
				.filter(node -> node.id().value() == Long.parseLong(head.group(1))).findFirst().orElseThrow()));
	}

	private static String inNetwork(String design, EffectiveNetwork where, String line) {
		Matcher head = Pattern.compile("(?m)^(    network " + where.name().value() + " [^{\\n]*)(\\{)?")
				.matcher(design);
		return head.replaceFirst(found -> "$1 { " + line + (found.group(2) == null ? " }" : " "));
	}

	private static String join(List<EffectiveNode> nodes, Function<EffectiveNode, String> part, String between) {
		return nodes.stream().map(part).collect(Collectors.joining(between));
	}

	private <T> T any(List<T> choices) {
		return choices.get(random.nextInt(choices.size()));
	}
}
