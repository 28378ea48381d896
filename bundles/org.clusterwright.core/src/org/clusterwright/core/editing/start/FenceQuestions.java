package org.clusterwright.core.editing.start;

import static org.clusterwright.core.editing.start.Elements.MAKE;
import static org.clusterwright.core.editing.start.Elements.named;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.GuidedEdit;
import org.clusterwright.model.catalog.FenceAgents;
import org.clusterwright.model.catalog.Silences;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.FenceMethod;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Psu;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Counts;
import org.clusterwright.model.values.Size;

/** BMCs, PDUs and each node's fence methods. */
final class FenceQuestions {
	private static final List<String> BMC_AGENTS = List.of("fence_ipmilan", "fence_redfish", "fence_idrac", "fence_ilo3", "fence_ilo4", "fence_ilo5", "fence_imm");
	private static final List<String> PDU_AGENTS = List.of("fence_apc", "fence_apc_snmp", "fence_eaton_snmp", "fence_emerson", "fence_ipdu", "fence_raritan", "fence_wti");
	static final String RESERVATIONS = "reservations";
	private static final String NONE = "none";
	private static final String NEGOTIATE = "negotiate";
	private static final int BMC_DISTANCE = 100;
	private static final int PDU_DISTANCE = 190;

	private final Interview ask;
	private final Cluster cluster;
	private final NetworkQuestions networks;
	private final FenceAgents agents;
	private boolean ownPasswords;
	private Optional<Address> lastBmc = Optional.empty();

	FenceQuestions(Interview ask, Cluster cluster, NetworkQuestions networks) {
		this.ask = ask;
		this.cluster = cluster;
		this.networks = networks;
		this.agents = Stacks.catalog(cluster).fenceAgents();
	}

	/** {@code race}: whether both halves of a split cluster keep quorum and try to fence each other. */
	void build(boolean race, StorageQuestions.Kind storage) {
		ask.topic(Question.Topic.FENCING);
		List<Node> nodes = Statements.all(cluster, Node.class);
		if (ask.isVirtual()) {
			new VirtualFenceQuestions(ask, cluster, networks).build(storage == StorageQuestions.Kind.ISCSI);
			settle(nodes, race);
		} else if (physical(nodes, storage.isShared())) {
			settle(nodes, race);
		}
	}

	/** Returns false if the answers leave the nodes without fencing. */
	private boolean physical(List<Node> nodes, boolean san) {
		Optional<FenceDevice> bmc = bmcDevice(nodes.size() == 1 ? NONE : BMC_AGENTS.getFirst());
		List<FenceDevice> pdus = IntStream.rangeClosed(1, ask.count("pdus", 0, 0, 2)).mapToObj(this::pdu).toList();
		boolean sbdFits = san && Stacks.catalog(cluster).spec("pacemaker", "stonith-enabled").isPresent();
		if (nodes.size() > 1 && bmc.isEmpty() && pdus.isEmpty() && sbdFits) {
			ask.choice("no-power", RESERVATIONS, List.of(RESERVATIONS));
			reserve(ask, cluster, "no-power");
			return true;
		} else if (nodes.size() > 1 && bmc.isEmpty() && pdus.isEmpty()) {
			ask.reject("bmc", "A cluster cannot fail over safely without fencing; choose a BMC type or add a PDU");
			return false;
		}
		String backup = nodes.size() > 1 && pdus.isEmpty() ? ask.choice("bmc-only", "warn", sbdFits ? List.of("warn", "sbd", RESERVATIONS, "accept") : List.of("warn", "accept")) : NONE;
		Optional<FenceDevice> sbd = backup.equals("sbd") ? Optional.of(sbd()) : Optional.empty();
		if (backup.equals("accept")) {
			silence(Code.FENCED_BY_BMC_ALONE, "There are no switched PDUs. If a node loses all power, confirm its fencing by hand.");
		}
		for (Node node : nodes) {
			ask.row(node.getName());
			bmc.ifPresent(device -> byBmc(node, device));
			if (!pdus.isEmpty()) {
				byPdus(node, pdus);
			}
			sbd.ifPresent(device -> call(ask.put(node, named(MAKE.createFenceMethod(), "sbd"), "bmc-only"), device, "bmc-only"));
		}
		if (backup.equals(RESERVATIONS)) {
			reserve(ask, cluster, "bmc-only");
		}
		return true;
	}

	/** Gives every node a method that takes its key from the LUNs. The keys and the list of disks are derived. */
	static void reserve(Interview ask, Cluster cluster, String id) {
		FenceDevice device = ask.put(cluster, named(MAKE.createFenceDevice(), "disks"), id);
		device.setAgent("fence_mpath");
		for (Node node : Statements.all(cluster, Node.class)) {
			ask.put(ask.put(node, named(MAKE.createFenceMethod(), "disks"), id), MAKE.createFenceCall(), id).setDevice(device);
		}
	}

	/** Who wins a split, and where the passwords are kept. */
	private void settle(List<Node> nodes, boolean race) {
		if (race) {
			delay(ask.node("survivor", nodes.getFirst(), nodes));
			if (Stacks.catalog(cluster).spec("votequorum", "wait-for-all").isPresent()) {
				Section quorum = Parameters.section(cluster, "votequorum");
				Parameters.set(quorum, "wait-for-all", "yes");
				ask.comments.put(quorum, GuidedEdit.BOTH_NODES);
			}
		}
		Statements.section(cluster, "qdevice").ifPresent(device -> {
			Node survivor = ask.node("survivor", nodes.getFirst(), nodes);
			if (survivor != nodes.getFirst()) {
				Parameters.set(device, "tie-breaker", survivor.getNodeId().toString());
			}
			ask.comments.put(device, "In a split, it votes for the node with the " + (survivor == nodes.getFirst() ? "lowest ID." : "tie-breaker's ID."));
			if (ask.flag("delay", false)) {
				delay(survivor);
			}
		});
		Map<Code, String> notes = Stacks.of(cluster).conventions().passwordNotes();
		if (!notes.isEmpty() && (ownPasswords || Statements.all(cluster, FenceDevice.class).stream().anyMatch(d -> Settings.find(d, agents.words().password()).isPresent()))
				&& ask.choice("passwords", logsInAsRoot() ? "warn" : "accept", List.of("accept", "warn")).equals("accept")) {
			notes.forEach(this::silence);
		}
	}

	/** A hypervisor's root can do much more than control power, so nobody accepts that by default. */
	private boolean logsInAsRoot() {
		return Statements.all(cluster, FenceDevice.class).stream()
				.filter(device -> VirtualFenceQuestions.AGENTS.containsValue(device.getAgent()))
				.flatMap(device -> Settings.text(device, "username").stream()).anyMatch(user -> user.value().matches("root(@.*)?"));
	}

	private static void delay(Node survivor) {
		Parameters.set(Statements.first(Statements.first(survivor, FenceMethod.class).orElseThrow(), FenceCall.class).orElseThrow(), "delay", "15s");
	}

	private FenceDevice sbd() {
		Disk lun = ask.put(cluster, named(MAKE.createDisk(), "mapper/" + ask.required("sbd-lun", "sbd")), "sbd-lun");
		lun.setSize(Size.parse("10MiB"));
		ask.set(lun, "wwid", ask.text("sbd-wwid", ""), "sbd-wwid");
		FenceDevice device = ask.put(cluster, named(MAKE.createFenceDevice(), "sbd"), "bmc-only");
		device.setAgent("fence_sbd");
		ask.set(device, "devices", "/dev/" + lun.getName(), "sbd-lun");
		Section sbd = Parameters.section(cluster, "sbd");
		Parameters.set(sbd, "timeout", "30s");
		ask.comments.put(sbd, "The watchdog must outlast the failure of a path to the SAN.");
		return device;
	}

	private void silence(Code code, String why) {
		Parameters.set(Parameters.section(cluster, Silences.SECTION), code.id(), why);
	}

	private List<String> available(List<String> names) {
		return names.stream().filter(agents.names()::contains).toList();
	}

	private Optional<FenceDevice> bmcDevice(String proposal) {
		String name = ask.choice("bmc", proposal, Stream.concat(available(BMC_AGENTS).stream(), Stream.of(NONE)).toList());
		return agents.of(name).map(agent -> {
			FenceDevice device = ask.put(cluster, named(MAKE.createFenceDevice(), "bmc"), "bmc-user");
			device.setPerNode(true);
			device.setAgent(name);
			ask.set(device, agents.words().user(), ask.required("bmc-user", "admin"), "bmc-user");
			String passwords = ask.choice("bmc-passwords", "same", List.of("same", "own", "script"));
			ownPasswords = passwords.equals("own");
			if (passwords.equals("script")) {
				ask.set(device, agents.words().password() + "_script", ask.required("bmc-script", "/usr/local/sbin/bmc-password"), "bmc-script");
			} else if (!ownPasswords) {
				Parameters.set(device, agents.words().password(), Parameters.secret("bmc"));
			}
			if (name.equals("fence_ipmilan")) {
				Parameters.set(device, "lanplus", "yes");
			}
			if (agent.parameters().containsKey("privlvl") && ask.choice("bmc-role", "administrator", List.of("administrator", "operator")).equals("operator")) {
				Parameters.set(device, "privlvl", "operator");
			}
			if (agent.parameters().containsKey("cipher")) {
				// IPMI 2.0 makes suite 3 mandatory. Negotiating one can take ipmitool 10 s on each call, and a reboot is five calls.
				Optional.of(ask.choice("bmc-cipher", "3", List.of("3", "17", NEGOTIATE))).filter(c -> !c.equals(NEGOTIATE)).ifPresent(c -> Parameters.set(device, "cipher", c));
			}
			return device;
		});
	}

	private FenceDevice pdu(int number) {
		String id = "pdu." + number;
		ask.row("PDU " + number);
		String name = ask.required(id + ".name", "pdu" + number);
		Pdu pdu = ask.put(cluster, named(MAKE.createPdu(), name), id + ".address", id + ".name");
		pdu.setAddress(networks.address(id + ".address", networks.management(), PDU_DISTANCE));
		FenceDevice device = ask.put(cluster, named(MAKE.createFenceDevice(), name), id + ".user", id + ".name");
		device.setPdu(pdu);
		device.setAgent(ask.choice(id + ".agent", number > 1 ? ask.questions.get("pdu.1.agent").value() : PDU_AGENTS.getFirst(), available(PDU_AGENTS)));
		boolean snmp = agents.of(device.getAgent()).orElseThrow().parameters().containsKey("community");
		String user = snmp ? ask.text(id + ".user", "") : ask.required(id + ".user", device.getAgent().equals("fence_apc") ? "apc" : "admin");
		ask.set(device, agents.words().user(), user, id + ".user");
		Parameters.set(device, user.isEmpty() ? "community" : agents.words().password(), Parameters.secret("pdu"));
		if (snmp && !user.isEmpty()) {
			Parameters.set(device, "snmp_version", "3");
			Parameters.set(device, "snmp_sec_level", "authNoPriv");
		}
		return device;
	}

	private void byBmc(Node node, FenceDevice device) {
		String id = "node." + node.getNodeId() + ".bmc";
		Network network = networks.management();
		Address address = lastBmc.map(last -> network.getSubnet().contains(last) ? networks.address(id, network, last) : ask.address(id, last.plus(1)))
				.orElseGet(() -> networks.address(id, network, BMC_DISTANCE));
		lastBmc = Optional.of(address);
		ask.put(node, MAKE.createBmc(), id).setAddress(address);
		FenceCall call = call(ask.put(node, named(MAKE.createFenceMethod(), "bmc"), id), device, id);
		if (ownPasswords) {
			Parameters.set(call, agents.words().password(), Parameters.secret("bmc_" + node.getName().replaceAll("\\W", "_")));
		}
	}

	private void byPdus(Node node, List<FenceDevice> pdus) {
		FenceMethod method = ask.put(node, named(MAKE.createFenceMethod(), "pdu"), "pdus");
		Map<String, Psu> supplies = new LinkedHashMap<>();
		long outlet = node.getNodeId();
		for (int i = 1; i <= pdus.size(); i++) {
			String id = "node." + node.getNodeId() + "." + i + ".outlet";
			// Not an empty field: a supply that was only forgotten would keep a fenced node running.
			if (pdus.size() > 1 && ask.peek(id).equalsIgnoreCase(NONE) && (i == 1 || !supplies.isEmpty())) {
				ask.text(id, NONE);
			} else {
				outlet = ask.value(id, String.valueOf(outlet), Counts::parse, outlet);
				Psu psu = ask.put(node, named(MAKE.createPsu(), "psu" + (supplies.size() + 1)), id);
				psu.setPdu(pdus.get(i - 1).getPdu());
				psu.setOutlet(outlet);
				supplies.put(id, psu);
			}
			ask.relabel(id, "Outlet on PDU " + i);
		}
		// A node with two supplies is down only while both are off.
		for (String action : supplies.size() == 1 ? List.of("reboot") : List.of("off", "on")) {
			supplies.forEach((id, psu) -> {
				FenceCall call = call(method, pdus.stream().filter(d -> d.getPdu() == psu.getPdu()).findFirst().orElseThrow(), id);
				Parameters.set(call, agents.words().plug(), psu.getOutlet().toString());
				Parameters.set(call, "action", action);
			});
		}
	}

	private FenceCall call(FenceMethod method, FenceDevice device, String id) {
		FenceCall call = ask.put(method, MAKE.createFenceCall(), id);
		call.setDevice(device);
		return call;
	}
}
