package org.clusterwright.practice;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.bundle.export.Manuals;
import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.connections.ReplicationNetworks;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceCall;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.effective.Stack;
import org.clusterwright.model.failure.Part;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.text.ShellQuote;
import org.clusterwright.model.text.VisibleText;

/** A design as a practice cluster: the nodes with their generated files, the hardware around them, and what has to be simulated. Rule errors do not matter to it. For one thread. */
public final class PracticePlan {
	public static final int MOST_NODES = 4;
	/** The value of every secret, until {@link PracticeCluster#change} gives it another. */
	public static final String PASSWORD = "practice";
	/** What is true of every practice cluster. */
	public static final List<String> SIMULATED = List.of(
			"The nodes run Debian 12's systemd, corosync, Pacemaker and fence agents, whatever the design's stack, and start the cluster at every boot.",
			"BMCs, PDUs and switches are simulated, wired according to the design's bmc, psu, nic and via statements.",
			"A bond is simulated: it fails over at once, and is down when none of its NICs reaches a working switch.",
			"Storage and guests are stand-ins, and so is every application that is not listed as real. "
					+ "DRBD replicates nothing and never calls its fence-peer handler.");
	public static final String NO_REPLICATION = "DRBD is a stand-in, so it does not notice that it has lost its peer. The real one does, which can end in fencing.";

	static final String CIB = "/etc/pacemaker/cib.xml";
	private static final String MOUNT_GATE = "mount:";
	private static final int DISK_MIB = 512;
	private static final int MOST_NETWORKS = 32;
	private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,63}");
	private static final Pattern REPLACEABLE = Pattern.compile("(ocf:\\w[\\w.-]*|lsb|systemd|service):\\w[\\w.@-]*");
	/** They need nothing that a node here lacks. */
	private static final Pattern REAL = Pattern.compile("ocf:heartbeat:(IPaddr2|ethmonitor|IPsrcaddr|Route|Dummy|Delay|Stateful|symlink)|ocf:pacemaker:(Dummy|Stateful|ping|attribute)");

	private final String text;
	private final EffectiveCluster cluster;
	private final Plan files;
	private final Cabling cabling;
	private final List<String> replaceable;
	private final Applications applications;
	/** Those for which the nodes boot without a stand-in. */
	private final List<RealAgent> firstReal;
	private final Devices devices;
	private final RoomPlan room;

	private PracticePlan(String text, EffectiveCluster cluster) throws PracticeException {
		this.text = text;
		this.cluster = cluster;
		checkNames();
		Plan plan = generate();
		files = PracticeFiles.of(plan);
		List<NodeTree> trees = files.trees();
		List<Primitive> resources = Primitive.in(trees.getFirst().file(CIB).map(f -> f.content().text()).orElse(""));
		replaceable = resources.stream().map(Primitive::agent).filter(REPLACEABLE.asMatchPredicate()).filter(REAL.asMatchPredicate().negate()).distinct().sorted().toList();
		applications = new Applications(Manuals.site(cluster, plan),
				resources.stream().filter(r -> replaceable.contains(r.agent())).toList());
		cabling = new Cabling(cluster);
		devices = new Devices(cluster, cabling, resources);
		List<RoomPlan.Node> nodes = new ArrayList<>();
		for (NodeTree tree : trees) {
			nodes.add(new RoomPlan.Node(tree.name(), tree.node().uname().value(), DISK_MIB, cabling.ports(tree.node()), cabling.supplies(tree.node()), files(tree)));
		}
		firstReal = applications.real();
		room = new RoomPlan(nodes, devices.bmcs, devices.pdus, devices.hosts, cluster.keyFiles().stream().map(k -> new RoomPlan.Key(k.path().value(), k.bytes())).toList(),
				devices.virtual.machines(), devices.virtual.watchdogSeconds());
	}

	public static PracticePlan of(ParsedDesign design) throws PracticeException {
		if (!design.isWhole()) {
			throw new PracticeException("the design has syntax errors or unknown names; fix them first");
		}
		EffectiveCluster cluster = Stacks.effective(design.root().orElseThrow());
		Optional<String> obstacle = obstacle(cluster);
		if (obstacle.isPresent()) {
			throw new PracticeException(obstacle.get());
		}
		return new PracticePlan(design.text(), cluster);
	}

	/** The plan for clusters that are broken and judged with nobody at hand. */
	public static PracticePlan unattended(ParsedDesign design) throws PracticeException {
		PracticePlan plan = of(design);
		plan.applications.real().stream().filter(RealAgent::replicates).forEach(each -> plan.applications
				.replace(each.agent(), each.streams() ? "a replicated database needs an administrator after each failover"
						: "the tests do not wait for a database's replicas"));
		return plan;
	}

	/** Why a design cannot be practiced as it is. */
	public static Optional<String> obstacle(EffectiveCluster cluster) {
		int nodes = cluster.nodes().size();
		if (nodes == 0 || nodes > MOST_NODES) {
			return Optional.of("a practice cluster has 1 to " + MOST_NODES + " nodes, and the design has " + (nodes == 0 ? "none" : nodes));
		}
		if (cluster.networks().all().size() > MOST_NETWORKS) {
			return Optional.of("a practice cluster has at most " + MOST_NETWORKS + " networks");
		}
		return runs(cluster.stack()) ? Optional.empty()
				: Optional.of((cluster.stack().name().hasSystem() ? "the daemons of " + cluster.stack().name() : "the design's own versions of Pacemaker and corosync")
						+ " cannot run in a practice cluster; practice the design on "
						+ stacks().stream().map(StackName::toString).collect(Collectors.joining(", ")).replaceFirst(", (?=\\w+$)", " or ") + " instead");
	}

	/** Whether the image has the programs that read this stack's files. */
	public static boolean runs(Stack stack) {
		return stack.configuration().path().equals(CIB) && stack.name().hasSystem();
	}

	/** The stacks that can be practiced. */
	public static List<StackName> stacks() {
		return Stream.of(StackName.values()).filter(name -> runs(Stacks.named(name))).toList();
	}

	public EffectiveCluster cluster() {
		return cluster;
	}

	/**
	 * The design's files as practice nodes have them: without patches, and with the few settings that the nodes and
	 * the simulated devices need. Placeholders of secrets stay.
	 */
	public Plan files() {
		return files;
	}

	/**
	 * A POSIX shell script that makes a running practice node ready for this design. Run it as root before the files
	 * are installed; it can be run again. Applications that are real on the node stay so, and new ones are stand-ins.
	 *
	 * @throws NoSuchElementException if the design has no such node
	 */
	public String preparation(String node) {
		NodeTree tree = files.tree(node).orElseThrow(() -> new NoSuchElementException("there is no node " + node));
		return Stream.concat(Stream.of(StorageNeeds.text(cluster, tree.node()), mounts(tree)), replaceable.stream())
				.map(ShellQuote::single)
				.collect(Collectors.joining(" ", PracticeOwners.addAccounts(tree) + "bash /etc/practice/prepare.sh ",
						" < /dev/null\n"));
	}

	public StackName stack() {
		return cluster.stack().name();
	}

	public List<String> nodes() {
		return room.nodes().stream().map(RoomPlan.Node::name).toList();
	}

	/**
	 * The resource agents that are replaced, such as {@code ocf:linbit:drbd}. Starting a cluster adds those whose
	 * application turns out not to be available.
	 */
	public List<String> standIns() {
		return replaceable.stream().filter(agent -> !applications.isReal(agent)).toList();
	}

	/** The agents that start a real server or unit, such as {@code systemd:mariadb}. */
	public List<String> realApplications() {
		return applications.real().stream().map(RealAgent::agent).toList();
	}

	/** Which applications are real and why the others are not, in sentences that may quote a node. */
	public List<String> aboutApplications() {
		return Stream.concat(applications.sentences().stream(), devices.virtual.sentences().stream()).toList();
	}

	Applications applications() {
		return applications;
	}

	/** A sentence for each fence or quorum device that nothing answers for. */
	public List<String> unsimulated() {
		return List.copyOf(devices.unsimulated);
	}

	/** The IDs of the fence devices whose agents it does not simulate. */
	public List<String> absentDevices() {
		return devices.absent;
	}

	/** Why a fence call cannot show here what it would do to the real hardware, as a clause; absent if it can. */
	public Optional<String> unsimulated(EffectiveFenceCall call) {
		return devices.obstacle(call);
	}

	/** Whether it is one of those networks, or a node's connection to it. Breaking it does less here than on the real cluster. */
	public boolean isReplication(Part part) {
		return new ReplicationNetworks(cluster).all().stream().anyMatch(n -> n.design() == part.design());
	}

	/** Whether a real corosync-qnetd runs beside the nodes. */
	public boolean hasQuorumHost() {
		return room.hosts().stream().anyMatch(RoomPlan.Host::qnetd);
	}

	/** Disks are not simulated. */
	public static boolean canFail(Part part) {
		return !Set.of(Part.Kind.DISK, Part.Kind.RAID_MEMBER, Part.Kind.ISCSI_TARGET, Part.Kind.PORTAL)
				.contains(part.kind());
	}

	/** The design's. */
	public String text() {
		return text;
	}

	List<RealAgent> firstReal() {
		return firstReal;
	}

	RoomPlan room() {
		return room;
	}

	/**
	 * The room for a cluster that runs already. A node that is new to it gets none of the design's files, and
	 * stand-ins for all applications, because nothing prepares their data.
	 */
	RoomPlan roomForChange() {
		List<RoomPlan.Node> nodes = new ArrayList<>();
		for (RoomPlan.Node node : room.nodes()) {
			nodes.add(new RoomPlan.Node(node.name(), node.hostName(), node.diskMiB(), node.ports(), node.supplies(),
					notes(files.tree(node.name()).orElseThrow(), List.of(), List.of())));
		}
		return new RoomPlan(nodes, room.bmcs(), room.pdus(), room.hosts(), List.of(), room.machines(),
				room.watchdogSeconds());
	}

	/** Refuses values that the simulated devices cannot take as their passwords. */
	void check(Map<String, String> secrets) throws PracticeException {
		devices.check(secrets);
	}

	RoomPlan.Faults faults(Set<Part> failed) {
		return cabling.faults(failed);
	}

	/** They become directories, host names and entries of an ssh_config. */
	private void checkNames() throws PracticeException {
		Set<String> seen = new HashSet<>();
		for (EffectiveNode node : cluster.nodes()) {
			for (String name : List.of(node.name().value(), node.uname().value())) {
				if (!NAME.matcher(name).matches()) {
					throw new PracticeException("\"" + VisibleText.of(name) + "\" is not a valid host name");
				}
			}
			if (!seen.add(node.name().value())) {
				throw new PracticeException("two nodes are named " + node.name().value());
			}
		}
	}

	/** The formats count on the rules, which have not been asked. */
	private Plan generate() throws PracticeException {
		try {
			return (Plan) new Planner().plan(cluster, List.of());
		} catch (IllegalArgumentException | IllegalStateException | NoSuchElementException | IndexOutOfBoundsException | ArithmeticException e) {
			throw new PracticeException("the design's errors keep its files from being generated; fix them first");
		}
	}

	private List<RoomPlan.File> files(NodeTree tree) {
		List<RoomPlan.File> files = new ArrayList<>();
		tree.files().stream().filter(NativeFile.Whole.class::isInstance).forEach(f -> files.add(new RoomPlan.File(f.path().text(), f.mode(), content(f))));
		files.addAll(notes(tree, realApplications(), files.stream().map(RoomPlan.File::path).toList()));
		files.add(note("owners.sh", PracticeOwners.setOwners(tree)));
		files.add(new RoomPlan.File("/etc/practice/design.cluster", 0600, text));
		return files;
	}

	/** What the scripts on a node read. */
	private List<RoomPlan.File> notes(NodeTree tree, List<String> real, List<String> paths) {
		return List.of(note("stand-ins", lines(replaceable.stream().filter(agent -> !real.contains(agent)))),
				note("real", lines(real.stream())), note("storage", StorageNeeds.text(cluster, tree.node())),
				note("mounts", mounts(tree)), note("files", lines(paths.stream())), note("stack", stack() + "\n"),
				note("sbd", devices.virtual.sbdNote()));
	}

	private static RoomPlan.File note(String name, String text) {
		return new RoomPlan.File("/etc/practice/" + name, 0644, text);
	}

	/** The directories that a bundle's install.sh wants mounted before it puts a file there. */
	private String mounts(NodeTree tree) {
		return lines(tree.files().stream().flatMap(file -> cluster.files().guard(file.path().text()).stream())
				.filter(gate -> gate.startsWith(MOUNT_GATE)).map(gate -> gate.substring(MOUNT_GATE.length()))
				.distinct().sorted());
	}

	private static String lines(Stream<String> lines) {
		return lines.map(line -> line + "\n").collect(Collectors.joining());
	}

	private static String content(NativeFile file) {
		return Secrets.PLACEHOLDER.matcher(file.content().text()).replaceAll(PASSWORD);
	}
}
