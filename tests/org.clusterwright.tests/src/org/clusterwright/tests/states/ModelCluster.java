package org.clusterwright.tests.states;

import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.Skip;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The truth about a cluster, and how it reacts. Votes and fencing are modeled; Pacemaker's scheduler is real. */
final class ModelCluster {
	/** The primitive of the design's service. */
	static final String APP = "app";
	/** A promotable clone and a plain one, which the design may not know. */
	static final String REPLICA = "ledger";
	static final String CLONE = "cache";

	final Layout layout;
	final PacemakerTools tools;
	final List<Machine> nodes;
	final List<ReplicatedData> data = new ArrayList<>();
	/** What has happened, for the report of a violation. */
	final List<String> trace = new ArrayList<>();
	/** What the last command has kept of the answers to clients. */
	String firstAnswers = "";
	final Checker checker = new Checker(this);
	final ModelFiles files = new ModelFiles(this);
	final ModelDisks disks = new ModelDisks(this);
	boolean fenceDevicesWork = true;
	boolean quorumDeviceWorks = true;
	/** The user's design is from before the quorum device was added. */
	boolean hasOldDesign;
	boolean isUpgrading;

	/** Builds and starts it. Its history has an earlier design to roll back to. */
	ModelCluster(Layout layout, PacemakerTools tools) {
		this.layout = layout;
		this.tools = tools;
		nodes = layout.nodes().stream().map(Machine::new).toList();
		if (layout != Layout.SBD) {
			data.add(new ReplicatedData(this, layout.hasDrbd() ? "drbd-" + layout.service() : REPLICA));
		}
		if (layout.hasVolumes() || layout.hasDisk()) {
			data.add(new ReplicatedData(this, "drbd-more"));
		}
		if (layout == Layout.SPARE) {
			data.add(new ReplicatedData(this, "drbd-spare"));
		}
		for (Machine node : nodes) {
			node.files.putAll(layout.files(node.name));
			node.configuration = CibText.configurationOf(node.files.get("/etc/pacemaker/cib.xml")).replaceFirst(
					"</cluster_property_set>", "<nvpair id=\"cib-bootstrap-options-have-watchdog\" "
							+ "name=\"have-watchdog\" value=\"" + (layout == Layout.SBD) + "\"/>\n$0");
			startCorosync(node);
			node.runsDevice = layout == Layout.DEVICE;
		}
		nodes.forEach(this::startPacemaker);
		settle();
	}

	/** Has it run a variant of its layout's design, as if it had been built from that. */
	void adopt(String change) {
		Design design = layout.design(change);
		for (Machine node : nodes) {
			design.files(node.name)
					.forEach(file -> node.files.put(file.pathOnNode(), Layout.withSecrets(file.content().text())));
			node.files.put(Machine.STATE + "/applied.cluster", design.textWithoutPasswords());
			configure(node, CibText.configurationOf(node.files.get("/etc/pacemaker/cib.xml")));
		}
		settle();
	}

	Machine node(String name) {
		return nodes.stream().filter(node -> node.name.equals(name) || node.uname.equals(name)).findFirst()
				.orElseThrow();
	}

	Optional<ReplicatedData> dataOf(String primitive) {
		return data.stream().filter(one -> one.id.equals(primitive)).findFirst();
	}

	Optional<ReplicatedData> drbd() {
		return dataOf("drbd-" + layout.service());
	}

	/** Corosync's members, as a node sees them. */
	List<Machine> members(Machine node) {
		return nodes.stream().filter(other -> node.runsCorosync && other.runsCorosync && node.reaches(other)).toList();
	}

	/** Those of them that run Pacemaker. */
	List<Machine> partition(Machine node) {
		return members(node).stream().filter(other -> other.runsPacemaker).toList();
	}

	int votes(Machine node) {
		return members(node).size() + (quorumDeviceWorks && node.runsDevice && !node.isCutOff ? 1 : 0);
	}

	int votesNeeded(Machine node) {
		return node.loadedCorosyncConf.contains("two_node: 1") ? 1 : node.expectedVotes / 2 + 1;
	}

	boolean hasQuorum(Machine node) {
		return node.runsCorosync && !node.waitsForAll && votes(node) >= votesNeeded(node);
	}

	boolean isInStandby(Machine node) {
		Machine newest = Collections.max(nodes, Comparator.comparing(other -> other.epoch));
		return node.isInStandbyUntilRestart || newest.configuration.contains("nodes-" + node.id
				+ "-standby\" name=\"standby\" value=\"on\"");
	}

	void startCorosync(Machine node) {
		if (node.runsCorosync) {
			return;
		}
		node.runsCorosync = true;
		node.loadedCorosyncConf = node.files.get(Machine.COROSYNC_CONF);
		node.loadedSbdFile = node.sbdFile();
		node.waitsForAll = node.loadedCorosyncConf.contains("wait_for_all: 1");
		for (Machine member : members(node)) {
			member.expectedVotes = nodes.size() + (node.loadedCorosyncConf.contains("device {") ? 1 : 0);
			member.waitsForAll &= !members(node).equals(nodes);
			if (member.unseen.remove(node)) {
				member.unclean.remove(node);
			}
		}
	}

	void stopCorosync(Machine node) {
		node.runsCorosync = false;
		node.runsDevice = false;
	}

	void startPacemaker(Machine node) {
		if (node.runsPacemaker) {
			return;
		}
		startCorosync(node);
		List<Machine> others = partition(node);
		for (Machine other : others) {
			other.unclean.remove(node);
			node.unclean.putAll(other.unclean);
			node.unseen.addAll(other.unseen);
		}
		nodes.stream().filter(other -> others.isEmpty() && !members(node).contains(other)).forEach(other -> {
			node.unseen.add(other);
			node.unclean.put(other, Map.of());
		});
		node.runsPacemaker = true;
		configure(node, Collections.max(partition(node), Comparator.comparing(other -> other.epoch)).configuration);
	}

	void configure(Machine node, String configuration) {
		int epoch = partition(node).stream()
				.mapToInt(other -> other.epoch + (other.configuration.equals(configuration) ? 0 : 1)).max().orElse(0);
		for (Machine other : partition(node)) {
			other.configuration = configuration;
			other.epoch = epoch;
		}
	}

	/** Runs a command that edits the CIB, and returns whether it has succeeded. */
	boolean edit(Machine node, String command) {
		String after = !node.runsPacemaker ? "" : tools.edited(command.contains("--move") ? CibText.live(this, node)
				: CibText.whole("epoch=\"9\"", node.configuration, ""), command);
		if (!after.isEmpty()) {
			configure(node, CibText.configurationOf(after));
		}
		return !after.isEmpty();
	}

	/** Moves the service and its DRBD to a node, and a spare DRBD resource away from it. No constraint is left. */
	void gatherOn(Machine target) {
		String before = target.configuration;
		for (Machine node : nodes) {
			if (node != target || !layout.spare().isEmpty()) {
				edit(target, "crm_resource --ban --node " + node.uname + " --resource "
						+ (node == target ? "drbd-" + layout.spare() + "-clone --promoted" : layout.user()));
			}
		}
		settle();
		configure(target, before);
		settle();
	}

	/** It and the others lose sight of each other. */
	void separate(Machine node) {
		partition(node).stream().filter(other -> other != node && node.runsPacemaker).forEach(other -> {
			other.unclean.put(node, Map.copyOf(node.running));
			node.unclean.put(other, Map.copyOf(other.running));
		});
	}

	/** The cluster does not start at boot. */
	void reset(Machine node) {
		separate(node);
		node.running.clear();
		node.endPacemaker();
		stopCorosync(node);
		node.below("/run/").clear();
		node.boots++;
	}

	/** Watchdog fencing only waits, so it succeeds also against a node that never hears of it. */
	boolean fence(Machine from, Machine target) {
		if (layout != Layout.SBD && (!fenceDevicesWork || from.isCutOff)) {
			return false;
		}
		trace.add(from + " fences " + target);
		List<Machine> told = partition(from);
		if (layout != Layout.SBD || told.contains(target)) {
			// The answer "fence-plug" names the node that a device switches in place of this one, or "nothing".
			String hit = target.edited("fence-plug", target.name);
			for (Machine node : nodes.stream().filter(one -> one.name.equals(hit)).toList()) {
				checker.losesPower(node);
				reset(node);
				node.isOn &= !node.edits.containsKey("power");
			}
		}
		takeForOff(told, target);
		return true;
	}

	void takeForOff(List<Machine> told, Machine target) {
		for (Machine node : told) {
			node.unclean.remove(target);
			node.unseen.remove(target);
		}
	}

	/** Lets time pass, and returns whether that has changed anything. */
	boolean pause() {
		boolean hasSynced = !data.stream().filter(ReplicatedData::pause).toList().isEmpty();
		if (hasSynced) {
			settle();
		}
		return hasSynced;
	}

	/** Until Pacemaker has nothing left that it can do. */
	void settle() {
		for (int round = 0; round < 30; round++) {
			data.forEach(ReplicatedData::update);
			if (nodes.stream().noneMatch(this::watchdogFires) && nodes.stream().noneMatch(this::leadsTransition)) {
				if (nodes.stream().noneMatch(this::leaves)) {
					checker.atRest();
					return;
				}
			}
		}
		throw new AssertionError("the model does not settle: " + trace);
	}

	private boolean watchdogFires(Machine node) {
		node.hadQuorum |= node.runsPacemaker && hasQuorum(node);
		boolean distrustsQuorum = node.runsCorosync && node.loadedCorosyncConf.contains("device {")
				&& node.loadedSbdFile.contains("TIMEOUT=5");
		checker.require(!distrustsQuorum, "sbd's timeout is too short for the quorum device");
		boolean fires = layout == Layout.SBD && node.hadQuorum && !hasQuorum(node);
		if (fires) {
			trace.add("the watchdog resets " + node);
			checker.losesPower(node);
			reset(node);
		}
		return fires;
	}

	private boolean leaves(Machine node) {
		boolean leaves = node.isLeaving && !waitsForFencing(node);
		if (leaves) {
			node.endPacemaker();
		}
		return leaves;
	}

	boolean waitsForFencing(Machine node) {
		return hasQuorum(node) && !node.unclean.isEmpty();
	}

	private boolean leadsTransition(Machine node) {
		if (!node.runsPacemaker || partition(node).getFirst() != node) {
			return false;
		} else if (waitsForFencing(node)) {
			return fence(node, node.unclean.keySet().iterator().next());
		}
		boolean hasActed = false;
		for (PacemakerTools.Operation operation : tools.transition(CibText.live(this, node))) {
			Machine target = node(operation.uname());
			if (partition(node).contains(target)) {
				hasActed = true;
				if (!perform(operation, target)) {
					break;
				}
			}
		}
		return hasActed;
	}

	/** False if it fails, which ends the transition. */
	private boolean perform(PacemakerTools.Operation operation, Machine node) {
		String id = operation.primitive();
		Optional<ReplicatedData> copies = dataOf(id);
		boolean promotes = operation.name().equals("promote");
		if (promotes && !copies.orElseThrow().canPromote(node)) {
			return false;
		}
		trace.add(id + ": " + operation.name() + " on " + node);
		if (operation.name().equals("stop")) {
			copies.ifPresent(one -> one.disconnect(node));
			node.running.remove(id);
		} else if (!operation.name().equals("start")) {
			node.running.computeIfPresent(id, (_, old) -> new Machine.Instance(promotes, old.digest()));
		} else if (node.broken.contains(id) || copies.filter(one -> one.on(node).isBlank).isPresent()) {
			trace.add("that fails");
			node.failed.add(id);
			checker.failedUnforeseeably(node.broken.contains(id));
			return false;
		} else {
			node.running.put(id, new Machine.Instance(false, operation.digest()));
			node.serverStarts += id.equals(ModelClients.SERVER) ? 1 : 0;
			files.started(id, node);
			if (id.equals(APP)) {
				disks.started(node);
			}
			copies.ifPresent(one -> one.on(node).isStandAlone = one.on(node).hasDiverged);
		}
		copies.ifPresent(ReplicatedData::update);
		checker.atAnyMoment();
		return true;
	}

	/** The model's agent tells of its replicas only with three nodes, so in a pair the user has checked them. */
	Set<Skip> checkedByHand() {
		return nodes.size() <= 2 && dataOf(REPLICA).isPresent() ? Set.of(Skip.REPLICAS) : Set.of();
	}
}
