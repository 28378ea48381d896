package org.clusterwright.core.runbook;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.clusterwright.core.bundle.BundleFormat;
import org.clusterwright.core.bundle.packing.Collector;
import org.clusterwright.core.bundle.packing.PackingList;
import org.clusterwright.core.bundle.packing.PackingText;
import org.clusterwright.core.bundle.packing.Shipment;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.Passwords;
import org.clusterwright.model.connections.ReplicationNetworks;
import org.clusterwright.model.effective.DrbdDialect;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNic;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.failure.Part;
import org.clusterwright.model.failure.Parts;
import org.clusterwright.model.text.WordList;
import org.clusterwright.model.values.Duration;

/** The cluster that a runbook is for, in the words that its chapters share. Files are those of the plan; none is made here. */
public record RunbookCluster(EffectiveCluster cluster, Plan plan, BundleFormat format, Manual manual) {
	public static final String NOTHING = "\u2014";

	public Optional<Shipment> shipment() {
		return manual.shipment();
	}

	public PackingText packing() {
		return new PackingText(cluster, shipment().orElseGet(() -> Shipment.empty(cluster, PackingList.of(cluster, plan))), format);
	}

	/** Whether the build takes its packages from the bundles. */
	public boolean isOffline() {
		return shipment().filter(Shipment::hasPackages).isPresent() && Collector.supports(cluster.stack().name());
	}

	public String name() {
		return cluster.name().value();
	}

	/** Where the node's bundle lies on it, as a shell's word. */
	public String bundle(EffectiveNode node) {
		return packing().directory(node.name().value());
	}

	public String edition() {
		return "Configuration version " + cluster.version().value();
	}

	public List<EffectiveNode> nodes() {
		return cluster.nodes();
	}

	public List<String> nodeNames() {
		return nodeNames(nodes());
	}

	public static List<String> nodeNames(List<EffectiveNode> nodes) {
		return nodes.stream().map(node -> node.name().value()).toList();
	}

	/** What can fail. */
	public Parts parts() {
		return Parts.of(cluster);
	}

	/** The part of a kind that stands for a node. */
	public Part part(Part.Kind kind, EffectiveNode node) {
		return parts().of(kind, node.design()).orElseThrow();
	}

	/** What to cut at its last host to interrupt a resource's replication; nothing if that would take corosync's traffic too. */
	public List<Part> replicationLink(ReplicatedResource resource) {
		return apartFromCorosync(resource.hosts().getLast().node(), new ReplicationNetworks(cluster).of(resource));
	}

	private List<Part> apartFromCorosync(EffectiveNode node, List<EffectiveNetwork> networks) {
		return networks.stream().filter(n -> !n.equals(cluster.networks().clusterNetwork().orElse(null))).flatMap(n -> parts().network(node, n).stream()).toList();
	}

	/** Boxes to tick, one for each node. */
	public List<String> boxes() {
		return boxes(nodes());
	}

	public static List<String> boxes(List<EffectiveNode> nodes) {
		return nodes.stream().map(RunbookCluster::plain).toList();
	}

	public static String plain(EffectiveNode node) {
		return RichText.plain(node.name().value());
	}

	public static String code(EffectiveNode node) {
		return RichText.value(node.name().value());
	}

	public static String code(Effective<?> value) {
		return RichText.value(value.value());
	}

	/** "both nodes", "all nodes", "the node". */
	public String all() {
		return switch (nodes().size()) {
			case 1 -> "the node";
			case 2 -> "both nodes";
			default -> "all nodes";
		};
	}

	public String onAll() {
		return "On " + all() + ":";
	}

	/** For commands that count for the whole cluster. */
	public String onAny() {
		return nodes().size() == 1 ? onAll() : "On any node:";
	}

	public static String on(EffectiveNode node) {
		return "On " + code(node) + ":";
	}

	/** "On both nodes:" where it is all of them, else their names. */
	public String on(List<EffectiveNode> some) {
		if (some.size() > 3 && some.size() == nodes().size() - 1) {
			return "On all nodes but " + code(nodes().stream().filter(n -> !some.contains(n)).findFirst().orElseThrow()) + ":";
		}
		return some.size() == nodes().size() ? onAll() : "On " + names(some) + ":";
	}

	public static String names(List<EffectiveNode> nodes) {
		return listed(nodes.stream().map(RunbookCluster::code).toList());
	}

	/** "a, b and c". */
	public static String listed(List<String> words) {
		return WordList.of(words);
	}

	public EffectiveNode first() {
		return nodes().get(0);
	}

	public Optional<EffectiveNode> otherThan(EffectiveNode node) {
		return nodes().stream().filter(n -> n != node).findFirst();
	}

	public String address(EffectiveNode node, EffectiveNetwork network) {
		return cluster.networks().addresses(node, network).stream().map(a -> String.valueOf(a.value())).reduce((a, b) -> a + ", " + b).orElse(NOTHING);
	}

	/** Seconds of a daemon's parameter, written or its default; absent where it has neither. */
	public Optional<Long> millis(String section, String key) {
		return cluster.daemons().value(section, key).flatMap(v -> {
			try {
				return Optional.of(Duration.parse(v.value()).millis());
			} catch (IllegalArgumentException e) {
				return Optional.empty();
			}
		});
	}

	public Optional<NodeTree> tree(EffectiveNode node) {
		return plan.trees().stream().filter(t -> t.node().design() == node.design() || t.name().equals(node.name().value())).findFirst();
	}

	public Optional<NativeFile> file(EffectiveNode node, String path) {
		return tree(node).flatMap(t -> t.file(path));
	}

	/** Whether every node's bundle has the file. */
	public boolean allHave(String path) {
		return nodes().stream().allMatch(n -> file(n, path).isPresent());
	}

	public Optional<NativeFile> step(EffectiveNode node, String name) {
		return file(node, NativeFile.Step.DIRECTORY + "/" + name);
	}

	public boolean hasStep(String name) {
		return nodes().stream().anyMatch(n -> step(n, name).isPresent());
	}

	/** Nodes that have the step. */
	public List<EffectiveNode> withStep(String name) {
		return nodes().stream().filter(n -> step(n, name).isPresent()).toList();
	}

	/** A file's text as a person may see it: secrets by their names. */
	public static String shown(NativeFile file) {
		return shown(Passwords.withoutOwnSecrets(file));
	}

	/** Passwords that are written out in the design are hidden. */
	public static String shown(String text) {
		return Secrets.PLACEHOLDER.matcher(Passwords.masked(text)).replaceAll("the secret $1");
	}

	/** A file as the plan has it, once where it is the same on all nodes, else for each node. */
	public void list(DocumentBuilder out, String path) {
		Map<String, List<EffectiveNode>> texts = new LinkedHashMap<>();
		for (EffectiveNode node : nodes()) {
			file(node, path).ifPresent(f -> texts.computeIfAbsent(shown(f), k -> new ArrayList<>()).add(node));
		}
		texts.forEach((text, where) -> out.file(RichText.value(path) + (where.size() == nodes().size() && where.size() > 1 ? ", the same on " + all() : " on " + names(where)) + ":",
				text));
	}

	/** All files of a node below a directory whose names begin so, in order. */
	public List<String> paths(EffectiveNode node, String prefix) {
		return tree(node).map(t -> t.files().stream().filter(NativeFile.Whole.class::isInstance).map(f -> f.path().text()).filter(p -> p.startsWith(prefix)).toList())
				.orElse(List.of());
	}

	/** Whether the design knows any NIC by its MAC address. */
	public boolean hasMacs() {
		return nodes().stream().flatMap(n -> cluster.hardware().nics(n).stream()).anyMatch(n -> n.mac().isPresent());
	}

	public boolean hasDrbd() {
		return cluster.replication().resources().stream().anyMatch(r -> !r.volumes().isEmpty());
	}

	/** Whether there is fencing or a bond, for which the first round of tests is. */
	public boolean isTestable() {
		return !cluster.bonding().all().isEmpty() || nodes().stream().anyMatch(n -> !cluster.fencing().methods(n).isEmpty());
	}

	/** Whether this version of DRBD has a quorum of its own. */
	public boolean hasDrbdQuorum() {
		return cluster.replication().dialect() == DrbdDialect.V9;
	}

	/** Whether DRBD has our own script fence a lost peer. */
	public boolean hasHandler() {
		return hasDrbd() && cluster.replication().usesFencePeerScript();
	}

	/** Commands for each node, once where several type the same. */
	public void runEach(DocumentBuilder out, Function<EffectiveNode, List<String>> commands) {
		Map<String, List<EffectiveNode>> groups = new LinkedHashMap<>();
		nodes().forEach(n -> groups.computeIfAbsent(lines(commands.apply(n)), k -> new ArrayList<>()).add(n));
		groups.forEach((lines, where) -> out.run(on(where), lines));
	}

	/** Commands for whichever node it is about, for each by its name where they differ. */
	public void runOne(DocumentBuilder out, String what, Function<EffectiveNode, List<String>> commands) {
		Map<String, List<EffectiveNode>> groups = new LinkedHashMap<>();
		nodes().forEach(n -> groups.computeIfAbsent(lines(commands.apply(n)), k -> new ArrayList<>()).add(n));
		groups.forEach((lines, where) -> out.run(what + (groups.size() == 1 ? ":" : " (" + names(where) + "):"), lines));
	}

	/** What the screen shows on each node, once where it is the same on several. */
	public void expectEach(DocumentBuilder out, String what, Function<EffectiveNode, String> text) {
		Map<String, List<EffectiveNode>> groups = new LinkedHashMap<>();
		nodes().forEach(n -> groups.computeIfAbsent(text.apply(n), k -> new ArrayList<>()).add(n));
		groups.entrySet().stream().filter(e -> !e.getKey().isBlank()).forEach(e -> out.expect(what + (groups.size() == 1 ? ":" : " on " + names(e.getValue()) + ":"), e.getKey()));
	}

	/** The lines of a node's step that begin with one of these words. */
	public List<String> commands(EffectiveNode node, String step, String... beginnings) {
		return step(node, step).map(f -> f.content().text().lines().map(String::strip).filter(l -> Arrays.stream(beginnings).anyMatch(l::startsWith)).toList()).orElse(List.of());
	}

	/** "`steps/40.sh` does the same, with its own checks before." */
	public static String script(String name) {
		return RichText.value("steps/" + name);
	}

	public static String lines(List<String> lines) {
		return lines.stream().map(l -> l + "\n").collect(Collectors.joining());
	}

	public OperatingSystem system() {
		return manual.system();
	}

	public ClusterCommands commands() {
		return manual.commands();
	}

	/** The program that runs the services. */
	public String manager() {
		return RichText.plain(cluster.stack().programs().services());
	}

	/** Whether the cluster starts when a node boots. */
	public boolean startsAtBoot() {
		return cluster.bootServices().startsAtBoot(cluster.stack().programs().membership());
	}

	/** The DRBD resources that have a device. */
	public List<ReplicatedResource> replicated() {
		return cluster.replication().resources().stream().filter(r -> !r.volumes().isEmpty()).toList();
	}

	/** A NIC's name on the node. */
	Effective<String> device(EffectiveNic nic) {
		return cluster.nicNames().device(nic.design());
	}
}
