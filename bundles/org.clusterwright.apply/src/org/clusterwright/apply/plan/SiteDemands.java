package org.clusterwright.apply.plan;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Plugged;
import org.clusterwright.model.design.Psu;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.design.SwitchPort;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveBond;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceCall;
import org.clusterwright.model.effective.EffectiveFenceMethod;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNic;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.NetworkMount;
import org.clusterwright.model.effective.NetworkOwner;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.pacemaker.QuorumDevice;
import org.clusterwright.model.text.WordList;
import org.clusterwright.model.values.Address;

/**
 * What a first build leaves to a person: cables, cords, switches, fence devices and other hosts. The runbook has the
 * same in its tables, and {@code ChangedEqualsNewTest} compares the two.
 */
final class SiteDemands {
	private static final String BEFORE = "Before you begin, ";
	private static final String JUST_BEFORE = "Just before you begin, ";
	private static final String WHILE_OUT = "While the plan has a node out of the cluster, ";
	private static final String ON_NEW_NETWORK = "While the plan runs, once the nodes have their new network, ";
	private static final String AFTER = "Afterward, ";

	private final EffectiveCluster cluster;
	private final EffectiveCluster earlier;
	private final Map<String, SiteDemand> demands = new LinkedHashMap<>();

	private SiteDemands(EffectiveCluster cluster, EffectiveCluster earlier) {
		this.cluster = cluster;
		this.earlier = earlier;
	}

	/**
	 * By their subjects.
	 *
	 * @param earlier what the cluster is now, which decides when a task can be done
	 * @param nodes   the names of the nodes whose own demands count
	 */
	static Map<String, SiteDemand> of(EffectiveCluster cluster, EffectiveCluster earlier, List<String> nodes) {
		SiteDemands site = new SiteDemands(cluster, earlier);
		Statements.all(cluster.design(), Switch.class).forEach(site::addSwitch);
		cluster.networks().all().forEach(site::addNetwork);
		cluster.bonding().all().forEach(site::addBond);
		Statements.all(cluster.design(), Pdu.class).forEach(site::addPdu);
		for (EffectiveNode node : cluster.nodes()) {
			if (nodes.contains(node.name().value())) {
				cluster.hardware().nics(node).forEach(nic -> site.addNic(node.name().value(), nic));
				site.addPower(node);
				site.addFencing(node);
				site.addAddresses(node);
			}
		}
		site.addOtherHosts();
		return site.demands;
	}

	private void add(SiteDemand demand) {
		demands.putIfAbsent(demand.subject(), demand);
	}

	private void add(String subject, String task, String detail) {
		add(SiteDemand.of(subject, task, detail));
	}

	private void addSwitch(Switch device) {
		String name = device.getName();
		if (device.getAddress() != null) {
			add("switch " + name, AFTER + "set the switch's address", device.getAddress() + " on " + name);
		}
		SiteDemand stack = SiteDemand.of("stack " + name, BEFORE + "change the stacking", name
				+ (device.getStackedWith() == null ? " by itself" : " with " + device.getStackedWith().getName()));
		add(device.getStackedWith() == null ? stack.onlyCorrected() : stack);
		for (SwitchPort port : Statements.all(device, SwitchPort.class)) {
			if (port.isUplink()) {
				String end = name + " port " + port.getName();
				add("uplink " + end, BEFORE + "connect the uplink",
						end + (port.getPeer() == null ? "" : " to " + port.getPeer().getName()));
			}
		}
	}

	private void addNetwork(EffectiveNetwork network) {
		String name = network.name().value();
		String ports = "the ports of " + network.link().value();
		boolean isNew = earlier.networks().all().stream().noneMatch(old -> old.name().value().equals(name));
		if (cluster.networks().isDirect(network)) {
			return;
		}
		Object vlan = network.design().getVlan();
		// A renamed network needs nothing, so the subject has the link and the tag instead of the name.
		String carried = network.link().value() + " " + vlan;
		add(new SiteDemand("carry " + carried, "", (isNew || vlan != null ? BEFORE : WHILE_OUT)
				+ "have the switches carry", name + (vlan == null ? " untagged" : " as tagged VLAN " + vlan) + " on "
				+ ports, false));
		cluster.networks().mtu(network).ifPresent(mtu -> add("mtu " + carried, BEFORE + "have the switches allow",
				"an MTU of " + mtu.value() + " on " + ports));
		for (Effective<Address> gateway : cluster.networks().gateways(network)) {
			add(new SiteDemand("gateway " + gateway.value(), "", BEFORE + "have the router answer",
					"at " + gateway.value() + " on " + name, false));
		}
	}

	private void addBond(EffectiveBond bond) {
		if (bond.networks().stream().anyMatch(cluster.networks()::isDirect)) {
			return;
		}
		String channel = !bond.needsPortChannel() ? "no" : bond.isLacp() ? "an LACP" : "a static";
		SiteDemand demand = SiteDemand.of("channel " + bond.name().value(), WHILE_OUT + "give its switch ports",
				channel + " port channel for " + bond.name().value());
		add(bond.needsPortChannel() ? demand : demand.onlyCorrected());
	}

	private static Optional<String> socket(Plugged plugged) {
		return Optional.ofNullable(plugged.getSwitch()).map(device -> device.getName()
				+ (plugged.getSwitchPort() == null ? "" : " port " + plugged.getSwitchPort()));
	}

	private void addPdu(Pdu pdu) {
		if (pdu.getAddress() != null) {
			add("address of " + pdu.getName(), whenToMove(pdu.getAddress()) + "set the PDU's address",
					pdu.getAddress() + " on " + pdu.getName());
		}
		socket(pdu).ifPresent(socket -> add("cable of " + pdu.getName(), BEFORE + "plug in the network cable",
				pdu.getName() + " into " + socket));
	}

	/** Fencing must not wait for a device on a network that the nodes do not have yet. */
	private String whenToMove(Address address) {
		return needsNewNetwork(address) ? ON_NEW_NETWORK : JUST_BEFORE;
	}

	private boolean needsNewNetwork(Address address) {
		return cluster.networks().isNear(address) && !earlier.networks().isNear(address);
	}

	private void addNic(String node, EffectiveNic nic) {
		String port = nic.name().value() + " of " + node;
		nic.mac().ifPresent(mac -> add(SiteDemand.of("mac " + port, BEFORE + "check which NIC has the cable",
				port + " is now " + mac.value()).onlyCorrected()));
		boolean isDirect = nic.networks().stream().anyMatch(cluster.networks()::isDirect);
		Optional<String> socket = isDirect ? Optional.of("the same NIC of the other node") : socket(nic.design());
		// A node that loses its only cable is fenced.
		String task = BEFORE + (nic.bond().isPresent() ? "plug in one cable at a time"
				: "stop the cluster on a node if the NIC is in use, and plug in its cable");
		SiteDemand cable = SiteDemand.of("cable " + port, task, port + " into " + socket.orElse("a switch"));
		add(socket.isPresent() ? cable : cable.onlyCorrected());
		nic.bond().ifPresentOrElse(
				bond -> add("link " + port, WHILE_OUT + "connect its NIC", port + " like the rest of "
						+ bond.name().value()),
				() -> add(new SiteDemand("link " + port, "", WHILE_OUT + "connect its NIC", port + " to "
						+ networks(nic), nic.networks().isEmpty())));
	}

	private static String networks(EffectiveNic nic) {
		return nic.networks().isEmpty() ? "no network"
				: WordList.of(nic.networks().stream().map(network -> network.name().value()).toList());
	}

	private void addPower(EffectiveNode node) {
		String name = node.name().value();
		cluster.hardware().bmc(node).ifPresent(bmc -> {
			if (bmc.getAddress() != null) {
				add("bmc " + name, whenToMove(bmc.getAddress()) + "set the BMC's address",
						bmc.getAddress() + " on " + name);
			}
			socket(bmc).ifPresent(socket -> add("bmc cable " + name, BEFORE + "plug in the network cable",
					"the BMC of " + name + " into " + socket));
		});
		List<Psu> supplies = Statements.all(node.design(), Psu.class);
		String task = JUST_BEFORE + (supplies.size() > 1 ? "plug in one power cord at a time"
				: "shut the node down, plug in its power cord, and start it again");
		for (Psu psu : supplies) {
			if (psu.getPdu() != null) {
				String cord = psu.getName() + " of " + name;
				add("cord " + cord, task, cord + " into " + psu.getPdu().getName()
						+ (psu.getOutlet() == null ? "" : " outlet " + psu.getOutlet()));
			}
		}
		cluster.hypervisors().of(node).ifPresent(hypervisor -> add("hypervisor " + name,
				JUST_BEFORE + "have the virtual machine run", name + " on " + hypervisor.name()));
	}

	/** The subjects have no names of devices, since a renamed one needs nothing. */
	private void addFencing(EffectiveNode node) {
		String name = node.name().value();
		for (EffectiveFenceMethod method : cluster.fencing().allMethods(node)) {
			for (EffectiveFenceCall call : method.calls()) {
				Optional<String> address = call.address().map(parameter -> parameter.value().value());
				if (address.isPresent()) {
					addCall(name, call, address.get());
				}
			}
		}
	}

	private void addCall(String node, EffectiveFenceCall call, String address) {
		Optional<Pdu> pdu = call.device().map(device -> device.design().getPdu());
		boolean isBmc = call.isForBmc() && cluster.hardware().bmc(call.victim()).isPresent();
		String device = isBmc ? "the BMC of " + node : pdu.map(Pdu::getName).orElse(address);
		if (!isBmc && pdu.isEmpty()) {
			add("device " + address, AddressOwners.address(address).map(this::whenToMove).orElse(JUST_BEFORE)
					+ "have the fence device answer", "at " + address);
		}
		call.parameter(call.words().user()).map(user -> user.value().value())
				.ifPresent(user -> add("login " + user + " " + device, BEFORE + "create the login for fencing",
						user + " on " + device));
		boolean hasCord = Statements.all(call.victim().design(), Psu.class).stream()
				.anyMatch(psu -> pdu.isPresent() && psu.getPdu() == pdu.get() && psu.getOutlet() != null);
		call.plug().filter(_ -> !hasCord && !isBmc).map(plug -> plug.value().value())
				.ifPresent(plug -> add("plug " + plug + " " + device + " " + node,
						JUST_BEFORE + "make sure that the fence device switches the right machine",
						node + " as " + plug + " on " + device));
	}

	private void addAddresses(EffectiveNode node) {
		String name = node.name().value();
		for (EffectiveNetwork network : cluster.networks().all()) {
			NetworkOwner owner = NetworkOwner.of(network.design());
			for (Effective<Address> address : cluster.networks().addresses(node, network)) {
				String subject = name + " " + network.name().value() + " " + address.value().version();
				String detail = address.value() + " for " + name;
				add(owner == NetworkOwner.DESIGN ? SiteDemand.of(subject,
						AFTER + "correct the nodes' addresses in DNS and in other hosts' access lists", detail)
						.onlyCorrected()
						: SiteDemand.of(subject, WHILE_OUT + "have " + owner.title() + " set its address", detail));
			}
		}
	}

	private void addOtherHosts() {
		QuorumDevice.of(cluster).flatMap(QuorumDevice::host).map(Effective::value).ifPresent(this::addQuorumHost);
		for (NetworkMount mount : NetworkMount.all(cluster)) {
			String export = mount.value("host") + ":" + mount.value("export");
			add("export " + export, BEFORE + "have the file server export to the nodes", export);
		}
		for (EffectiveService service : cluster.services().all()) {
			List<String> addresses = service.addresses().stream()
					.map(address -> address.value().replaceFirst("/[0-9]+$", "")).toList();
			if (!addresses.isEmpty()) {
				String name = service.name().value();
				add(SiteDemand.of("service " + name, AFTER + "point DNS names and clients to the new address",
						WordList.of(addresses) + " for " + name).onlyCorrected());
			}
		}
	}

	private void addQuorumHost(String host) {
		String when = AddressOwners.address(host).map(this::whenToMove).orElse(JUST_BEFORE);
		String port = cluster.daemons().value("qdevice", "port").map(value -> ", port " + value.value()).orElse("");
		// The nodes keep their certificates, and trust only the authority that has signed those.
		String certificates = QuorumDevice.of(earlier).isEmpty() ? ""
				: ". Another machine needs the old one's /etc/corosync/qnetd/nssdb";
		add(new SiteDemand("qnetd", host + port, when + "have corosync-qnetd answer",
				"at " + host + port + certificates, false));
	}
}
