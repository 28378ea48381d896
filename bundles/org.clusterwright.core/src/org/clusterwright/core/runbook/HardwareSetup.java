package org.clusterwright.core.runbook;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.core.bundle.packing.PackingText;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.model.design.Bmc;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Plugged;
import org.clusterwright.model.design.Psu;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.effective.EffectiveBond;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNic;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.FenceTargets;
import org.clusterwright.model.effective.NetworkMount;
import org.clusterwright.model.effective.NetworkOwner;
import org.clusterwright.model.effective.Statements;

/** What must be there before the first command: machines, switches, cables, power, and which socket is which interface. */
public final class HardwareSetup {
	public static final String TITLE = "Before you begin";
	static final String CABLES = "Cables and power";

	private HardwareSetup() {
	}

	public static void write(RunbookCluster site, DocumentBuilder out) {
		out.chapter(TITLE);
		needs(site, out);
		new VirtualMachines(site, out).write();
		if (!VirtualMachines.areAll(site)) {
			firmware(site, out);
			switches(site, out);
		}
		cables(site, out);
		interfaces(site, out);
	}

	private static void needs(RunbookCluster site, DocumentBuilder out) {
		out.section("What you need");
		List<String> needs = new ArrayList<>();
		String machine = VirtualMachines.areAll(site) ? "x86_64 virtual machine" : "x86_64 machine";
		needs.add(site.nodes().size() == 1 ? "An " + machine + " for " + site.system().title() + "."
				: site.nodes().size() + " " + machine + "s for " + site.system().title() + ", all on the same release.");
		NetworkMount.all(site.cluster()).forEach(m -> needs.add("A file server that exports " + RichText.value(m.value("host") + ":" + m.value("export")) + " to the nodes."));
		site.cluster().daemons().value("qdevice", "host").ifPresent(host -> needs
				.add("A machine outside the cluster for `corosync-qnetd`: " + RichText.value(host.value()) + "."));
		if (Placement.migrates(site)) {
			needs.add("The same CPU model in every node, or a `cpu-model` for each guest that they all support. Otherwise live migration may only work in one direction.");
		}
		needs.add("A console for each machine that works without the network. You are about to reconfigure the "
				+ (NetworkOwner.isAllExternal(site.cluster().design()) ? "firewall" : "network") + "; try the console now.");
		int switches = Statements.all(site.cluster().design(), Switch.class).size();
		if (switches > 1) {
			needs.add(switches + (channels(site).isEmpty() ? " switches, not stacked." : " switches that support port channels."));
		}
		List<String> volumes = site.cluster().volumes().undeclared().stream().map(RichText::value).toList();
		if (!volumes.isEmpty()) {
			needs.add("Room in LVM for " + RunbookCluster.listed(volumes) + ", which the design uses but does not create.");
		}
		needs.add((site.nodes().size() == 1 ? "The bundle" : "Each node's bundle") + ", and what this packing list names:");
		out.items(needs);
		PackingText packing = site.packing();
		packing.list(out);
		packing.timeServers(out);
		if (site.nodes().size() > 2) {
			out.note("Build the cluster from the machines that you have. If one has not arrived, remove it from the design and export again: "
					+ "the cluster would count its vote and try to fence it at startup. See [[" + Growth.ADD_NODE + "]] for later.");
		}
		if (site.nodes().size() > 1) {
			out.warn("Never run a cluster without working, tested fencing. The first failure would hang it until someone intervenes.");
		}
	}

	private static void firmware(RunbookCluster site, DocumentBuilder out) {
		List<String> settings = new ArrayList<>();
		boolean outlets = site.nodes().stream().flatMap(n -> site.cluster().fencing().methods(n).stream()).flatMap(m -> m.calls().stream()).anyMatch(FenceTargets::switchesOutlet);
		settings.add("**Power on after power loss:** on (often called \u201cAC recovery\u201d)." + (outlets ? " Otherwise a machine that was fenced through its outlet stays off." : " Otherwise a machine stays off after an outage."));
		if (!site.cluster().guests().all().isEmpty()) {
			settings.add("**Virtualization (VT-x or AMD-V):** on. KVM needs it.");
		}
		if (site.nodes().stream().anyMatch(n -> site.cluster().hardware().bmc(n).isPresent())) {
			settings.add("**BMC:** address, login and password as in the design, with IPMI over LAN enabled if the agent uses it.");
		}
		out.section("BIOS settings");
		out.items(settings);
		out.check(site.boxes(), "set; tested by pulling the power cord and plugging it back in");
	}

	private static void switches(RunbookCluster site, DocumentBuilder out) {
		List<Switch> switches = Statements.all(site.cluster().design(), Switch.class);
		List<EffectiveNetwork> switched = site.cluster().networks().all().stream().filter(n -> !site.cluster().networks().isDirect(n)).toList();
		List<EffectiveNetwork> jumbo = NetworkChapter.jumbo(site).stream().filter(switched::contains).toList();
		if (switches.isEmpty() && site.cluster().bonding().all().isEmpty() && jumbo.isEmpty() && switched.stream().allMatch(n -> n.design().getVlan() == null)) {
			return;
		}
		int networks = switched.size();
		out.section("Switches");
		List<String> rules = new ArrayList<>();
		for (EffectiveBond bond : channels(site)) {
			rules.add("Put each node's ports for " + RunbookCluster.code(bond.name()) + " into " + (bond.isLacp() ? "an **LACP**" : "a **static**") + " port channel of their own.");
		}
		if (switches.size() != 1) {
			rules.add(channels(site).isEmpty() ? "Each switch must be able to fail without affecting the other. That is simplest if you do not stack them; if you do, run the switch tests of the test plan on every member, including the master."
					: "A port channel across two switches needs MLAG or a stack. Prefer MLAG: a stack can fail or reboot as a whole.");
		}
		jumbo.forEach(n -> rules.add("Allow an MTU of at least " + site.cluster().networks().mtu(n).orElseThrow().value() + " on every switch port that carries "
				+ RunbookCluster.code(n.name()) + "."));
		for (EffectiveNetwork network : switched) {
			if (network.design().getVlan() != null) {
				rules.add("Carry " + RunbookCluster.code(network.name()) + " as **tagged** VLAN " + network.design().getVlan() + " on the ports of " + RunbookCluster.code(network.link())
						+ ", and between the switches.");
			}
		}
		rules.add("Turn spanning tree (STP) **off** on the ports of the nodes, or make them edge ports (PortFast), and leave it on between switches. An ordinary STP port blocks traffic for half a minute when its switch comes back, and the cluster falls apart.");
		if (networks > 1) {
			rules.add("Separate the " + networks + " networks: give each its own VLAN or switches" + (site.nodes().size() == 2 ? ", or a direct cable between the nodes." : "."));
			outside(site).ifPresent(n -> rules.add("The nodes' default gateway is on the " + RichText.plain(n.title()) + "."));
		}
		out.items(rules);
		if (!switches.isEmpty()) {
			out.check(switches.stream().map(s -> RichText.plain(s.getName())).toList(), "configured as described");
		}
	}

	private static List<EffectiveBond> channels(RunbookCluster site) {
		return site.cluster().bonding().all().stream().filter(b -> b.needsPortChannel() && b.networks().stream().noneMatch(site.cluster().networks()::isDirect)).toList();
	}

	/** The network with the way out. */
	static Optional<EffectiveNetwork> outside(RunbookCluster site) {
		return site.cluster().networks().all().stream().filter(n -> site.cluster().networks().gateway(n).isPresent()).findFirst();
	}

	private static void cables(RunbookCluster site, DocumentBuilder out) {
		if (VirtualMachines.areAll(site) && site.nodes().stream().allMatch(n -> site.cluster().hardware().nics(n).isEmpty())) {
			return;
		}
		boolean virtual = VirtualMachines.areAll(site);
		out.section(virtual ? "Virtual NICs" : CABLES);
		List<List<String>> rows = new ArrayList<>();
		for (EffectiveNode node : site.nodes()) {
			for (EffectiveNic nic : site.cluster().hardware().nics(node)) {
				rows.add(List.of(RunbookCluster.code(node), RunbookCluster.code(site.device(nic)), nic.mac().map(m -> RichText.value(m.value())).orElse(RunbookCluster.NOTHING),
						nic.bond().map(b -> RunbookCluster.code(b.name()) + nic.link().map(l -> " link " + l.value()).orElse("")).orElse(RunbookCluster.NOTHING), networks(nic.networks()),
						nic.networks().stream().anyMatch(site.cluster().networks()::isDirect) ? "the same NIC of the other node" : plug(nic.design())));
			}
		}
		List<String> head = List.of("Node", "NIC", "MAC address", "Bond", "Carries", "Plugged into");
		if (virtual && Statements.all(site.cluster().design(), Switch.class).isEmpty()) {
			out.table(head.subList(0, head.size() - 1), rows.stream().map(row -> row.subList(0, row.size() - 1)).toList());
		} else {
			out.table(head, rows);
		}
		List<List<String>> power = new ArrayList<>();
		for (EffectiveNode node : site.nodes()) {
			site.cluster().hardware().bmc(node).ifPresent(b -> power.add(List.of(RunbookCluster.code(node), "BMC " + address(b), plug(b))));
			for (Psu psu : Statements.all(node.design(), Psu.class)) {
				power.add(List.of(RunbookCluster.code(node), "power supply " + RichText.plain(psu.getName() == null ? "" : psu.getName()),
						psu.getPdu() == null ? RunbookCluster.NOTHING : RichText.value(psu.getPdu().getName()) + (psu.getOutlet() == null ? "" : " outlet " + psu.getOutlet())));
			}
		}
		for (Pdu pdu : Statements.all(site.cluster().design(), Pdu.class)) {
			power.add(List.of(RichText.value(pdu.getName()), "PDU" + (pdu.getAddress() == null ? "" : " " + RichText.value(pdu.getAddress())), plug(pdu)));
		}
		out.table(List.of("Device", "Part", "Plugged into"), power);
		if (site.nodes().stream().anyMatch(n -> site.cluster().hardware().bmc(n).isPresent()) && !Statements.all(site.cluster().design(), Pdu.class).isEmpty()) {
			out.warn("Plug the BMCs into one switch and the PDUs into the other. Otherwise one dead switch disables all fencing.");
		}
		if (!rows.isEmpty() || !power.isEmpty()) {
			out.check(site.boxes(), virtual ? "every NIC is connected to its network" : "cabled as shown, and every cable is labeled");
		}
	}

	private static String address(Bmc bmc) {
		return bmc.getAddress() == null ? "" : RichText.value(bmc.getAddress());
	}

	private static String networks(List<EffectiveNetwork> networks) {
		return networks.isEmpty() ? RunbookCluster.NOTHING : RunbookCluster.listed(networks.stream().map(n -> RichText.plain(n.name().value())).toList());
	}

	static String plug(Plugged plugged) {
		return plugged.getSwitch() == null ? RunbookCluster.NOTHING : RichText.value(plugged.getSwitch().getName()) + (plugged.getSwitchPort() == null ? "" : " port "
				+ RichText.plain(plugged.getSwitchPort()));
	}

	private static String withoutMacs(RunbookCluster site) {
		List<EffectiveNode> nodes = site.nodes().stream().filter(n -> site.cluster().hardware().nics(n).stream().anyMatch(nic -> nic.mac().isEmpty())).toList();
		return nodes.isEmpty() ? "" : " On " + RunbookCluster.names(nodes) + ", a NIC without a MAC address must already have the name that the design gives it.";
	}

	private static void interfaces(RunbookCluster site, DocumentBuilder out) {
		if (site.nodes().stream().allMatch(n -> site.cluster().hardware().nics(n).isEmpty())
				|| NetworkOwner.isAllExternal(site.cluster().design())) {
			return;
		}
		boolean bonds = !site.cluster().bonding().all().isEmpty();
		out.section("Which " + (VirtualMachines.areAll(site) ? "virtual NIC" : "port") + " is which interface");
		out.text((site.hasMacs() ? site.system().nicNames() + withoutMacs(site) : "The design has no MAC addresses, so each NIC must already have the name that the design gives it.") + (bonds && !VirtualMachines.areAll(site)
				? " If possible, pair an onboard port with a port on an add-in card in each bond." : ""));
		out.run(site.onAll(), "ip link");
		String what = site.hasMacs() ? "addresses" : "names";
		out.text("Compare the " + what + " with the table above. Then "
				+ (VirtualMachines.areAll(site) ? "disconnect one virtual NIC" : "pull one cable") + " at a time and check that the right interface shows `NO-CARRIER`. If "
				+ (site.hasMacs() ? "an address" : "a name") + " differs, correct the design and export again.");
		out.check(site.boxes(), "every " + (site.hasMacs() ? "MAC address" : "name") + " is as in the table, and every "
				+ (VirtualMachines.areAll(site) ? "NIC is on the right network" : "cable is in the right port"));
	}
}
