package org.clusterwright.model.stack.pacemaker;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.config.NodeCopies;
import org.clusterwright.model.config.Overrides;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Heuristic;
import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Counts;

/** corosync.conf as a tree, laid out as {@code pcs cluster setup} writes it. Keys are attributes, and the root has no tag. */
public final class CorosyncTree {
	private static final Set<String> OF_DEVICE = Set.of("timeout", "sync_timeout", "votes");

	private final EffectiveCluster cluster;
	private final Totem totem;
	private final Origin fixed;
	private final ConfigElement root;

	private CorosyncTree(EffectiveCluster cluster) {
		this.cluster = cluster;
		totem = new Totem(cluster);
		fixed = new Origin.Default(cluster.design(), "corosync.conf(5)");
		root = new ConfigElement("", fixed);
		totem(root.add("totem", fixed));
		ConfigElement nodes = root.add("nodelist", fixed);
		cluster.nodes().forEach(n -> node(nodes.add("node", Origin.derived(n.design(), "a node")), n));
		quorum(root.add("quorum", fixed));
		logging(root.add("logging", fixed));
	}

	/** A fresh tree. */
	public static ConfigElement of(EffectiveCluster cluster) {
		ConfigElement tree = derived(cluster);
		Overrides.apply(ConfigFile.COROSYNC, cluster.design(), tree);
		return tree;
	}

	/** The same as one node has it. */
	public static ConfigElement of(EffectiveCluster cluster, EffectiveNode node) {
		ConfigElement tree = of(cluster);
		NodeCopies.block(cluster.design(), node).ifPresent(block -> Overrides.applyOwn(block, tree));
		return tree;
	}

	/** The same without the design's {@code configure} block. */
	public static ConfigElement derived(EffectiveCluster cluster) {
		return new CorosyncTree(cluster).root;
	}

	private void totem(ConfigElement section) {
		section.set("version", "2").set("cluster_name", cluster.name()).set("transport", totem.transport()).set("crypto_cipher", totem.cipher()).set("crypto_hash", totem.hash());
		if (totem.hasRings() && cluster.nodes().stream().anyMatch(node -> secondAddress(node).isPresent())) {
			section.set("rrp_mode", "passive");
		}
		written("totem", "on", "off").forEach(section::set);
		section.attributes().remove("port");
		Effective<Long> port = cluster.daemons().section("totem").flatMap(s -> Settings.parsed(s, "port", Counts::parse)).orElse(null);
		for (int link = 0; port != null && link < Math.max(1, totem.links().size()); link++) {
			section.add("interface", fixed).set(totem.hasRings() ? "ringnumber" : "linknumber", String.valueOf(link)).set("mcastport", new Effective<>(String.valueOf(port.value() + link), port.origin()));
		}
	}

	private void node(ConfigElement section, EffectiveNode node) {
		section.set("ring0_addr", address(node, cluster.networks().clusterNetwork()).orElse(node.hostName()));
		secondAddress(node).ifPresent(a -> section.set("ring1_addr", a));
		section.set("name", node.uname()).set("nodeid", node.id().map(String::valueOf));
		if (node.votes().isSet()) {
			section.set("quorum_votes", node.votes().map(String::valueOf));
		}
	}

	private Optional<Effective<String>> secondAddress(EffectiveNode node) {
		return Settings.text(node.design(), "ring1-name").or(() -> address(node, cluster.networks().withRole(NetworkRole.RING1)));
	}

	private Optional<Effective<String>> address(EffectiveNode node, Optional<EffectiveNetwork> network) {
		return network.flatMap(n -> cluster.networks().addresses(node, n).stream().findFirst()).map(a -> a.map(Address::toString));
	}

	private void quorum(ConfigElement section) {
		section.set("provider", "corosync_votequorum");
		if (cluster.quorum().twoNode().value()) {
			section.set("two_node", cluster.quorum().twoNode().map(on -> "1"));
		}
		Sbd.tieBreaker(cluster).ifPresent(on -> section.set("auto_tie_breaker", on.map(yes -> "1")));
		written("votequorum", "1", "0").forEach(section::set);
		QuorumDevice.of(cluster).ifPresent(d -> device(section.add("device", Origin.derived(d.design(), "the quorum device")), d));
	}

	private void device(ConfigElement section, QuorumDevice device) {
		section.set("model", "net").set("votes", device.votes().map(String::valueOf));
		ConfigElement net = section.add("net", section.origin()).set("algorithm", device.algorithm());
		Map<String, Effective<String>> written = written("qdevice", "on", "off");
		Optional<Effective<String>> interval = Optional.ofNullable(written.remove("heuristics_interval"));
		written.forEach((key, value) -> (OF_DEVICE.contains(key) ? section : net).set(key, value));
		device.host().ifPresent(host -> net.set("host", host));
		List<Heuristic> tests = Statements.all(device.design(), Heuristic.class).stream().filter(h -> h.getProgram() != null).toList();
		if (!tests.isEmpty()) {
			ConfigElement heuristics = section.add("heuristics", section.origin()).set("mode", "on");
			interval.ifPresent(i -> heuristics.set("interval", i));
			tests.forEach(h -> heuristics.set("exec_test" + (tests.indexOf(h) + 1), Effective.set(command(h.getProgram()), h, Literals.HEURISTIC__PROGRAM)));
		}
	}

	/** corosync-qdevice runs no shell; it splits at blanks and knows double quotes and backslashes. */
	private static String command(String program) {
		return program.matches("/[\\w./:=, -]+") ? program : "/bin/sh -c \"" + program.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
	}

	private void logging(ConfigElement section) {
		Stream.of("to-logfile", "logfile", "to-syslog", "timestamp").forEach(key -> cluster.daemons().value("logging", key).ifPresent(value -> section.set(Parameter.nativeName(key), value)));
		written("logging", "yes", "no").forEach(section::set);
		Optional.ofNullable(written("logging", "on", "off").get("debug")).ifPresent(debug -> section.set("debug", debug));
	}

	private Map<String, Effective<String>> written(String section, String yes, String no) {
		Map<String, Effective<String>> values = new LinkedHashMap<>();
		for (Parameter p : cluster.daemons().written(section)) {
			values.put(p.isOption() ? p.key() : Parameter.nativeName(p.key()), p.value().map(v -> p.type().map(t -> t.nativeText(v, yes, no)).orElse(v)));
		}
		return values;
	}
}
