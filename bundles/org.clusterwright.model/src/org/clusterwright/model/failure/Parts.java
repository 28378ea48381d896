package org.clusterwright.model.failure;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.HardwareRaid;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.design.SwitchPort;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveTarget;
import org.clusterwright.model.effective.Hypervisors;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.StandIn;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.effective.Votes;
import org.clusterwright.model.failure.Part.Kind;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;

/** Everything in a design that can fail, by name. */
public final class Parts {
	/** Bounds the list for a design with an absurd number of drives. */
	private static final int MOST_DRIVES = 64;

	private final EffectiveCluster cluster;
	private final Map<String, Part> byName = new LinkedHashMap<>();
	private final Map<EObject, List<Part>> byDesign = new IdentityHashMap<>();
	private final Map<Hypervisors.Hypervisor, Part> hypervisors = new HashMap<>();

	private Parts(EffectiveCluster cluster) {
		this.cluster = cluster;
		cluster.nodes().forEach(n -> add(Kind.NODE, n.name().value(), Optional.of(n), n.design(), n.name().value()));
		cluster.hypervisors().all().forEach(h -> hypervisors.put(h,
				add(Kind.HYPERVISOR, h.name(), Optional.empty(), h.design(), "the hypervisor " + h.name())));
		Wiring wiring = Wiring.of(cluster);
		wiring.switches().forEach(s -> add(Kind.SWITCH, s.getName(), s, s.getName()));
		wiring.pdus().forEach(this::addPdu);
		wiring.switches().forEach(s -> addLinks(wiring, s));
		cluster.networks().all().forEach(n -> add(Kind.NETWORK, n.name().value(), n.design(), "the network " + n.name().value()));
		Votes.of(cluster).device().ifPresent(d -> add(Kind.QUORUM_DEVICE, "quorum-device", d.design(), "the quorum device"));
		cluster.partitions().common().disks().stream().filter(d -> d.shared().value()).forEach(d -> addDisk(Optional.empty(), d));
		cluster.iscsi().all().forEach(this::addTarget);
		cluster.nodes().forEach(this::addNode);
		if (CibStatements.isWritten(cluster.design())) {
			Stacks.resources(cluster).stream().flatMap(graph -> graph.implied().nodes().stream())
					.filter(remote -> remote.container().isEmpty())
					.forEach(remote -> add(Kind.REMOTE_NODE, remote.name(),
							remote.connection().element().origin().element(), remote.name()));
		}
	}

	public static Parts of(EffectiveCluster cluster) {
		return cluster.theme(Parts.class, () -> new Parts(cluster));
	}

	/** By kind, then in the author's order. */
	public List<Part> all() {
		return byName.values().stream().sorted(Comparator.comparing(Part::kind)).toList();
	}

	/** Stand-ins for the switches and the power feed of a design that describes none. They are not among {@link #all}, and their {@code design} is the cluster. */
	public List<Part> undescribed() {
		return standIns().filter(p -> !byName.containsKey(p.name()) && byName.values().stream().noneMatch(known -> known.kind() == p.kind())).toList();
	}

	/** The stand-in of this name, unless the design has statements for such parts. Fence devices only imply their PDUs. */
	public Optional<Part> standIn(String name) {
		return standIns().filter(p -> p.name().equals(name) && byName.values().stream()
				.noneMatch(known -> known.kind() == p.kind() && !StandIn.is(known.design()))).findFirst();
	}

	private Stream<Part> standIns() {
		Cluster design = cluster.design();
		return Stream.of(new Part(Kind.SWITCH, "switch", Optional.empty(), design, "the switch that the design does not describe"),
				new Part(Kind.PDU, "pdu", Optional.empty(), design, "the PDU that the design does not describe"))
				.filter(p -> !Wiring.of(cluster).isAllVirtual());
	}

	public Optional<Part> named(String name) {
		return Optional.ofNullable(byName.get(name));
	}

	/** The parts that an element of the design stands for. A disk or network that all nodes have stands for one on each. */
	public List<Part> at(EObject design) {
		return List.copyOf(byDesign.getOrDefault(design, List.of()));
	}

	public Optional<Part> of(Kind kind, EObject design) {
		return at(design).stream().filter(p -> p.kind() == kind).findFirst();
	}

	public Part of(Hypervisors.Hypervisor hypervisor) {
		return hypervisors.get(hypervisor);
	}

	/** A node's connection to a network. */
	public Optional<Part> network(EffectiveNode node, EffectiveNetwork network) {
		return at(network.design()).stream().filter(p -> p.node().orElse(null) == node).findFirst();
	}

	/** The portals follow the target in {@link #at}, in their order. */
	private void addTarget(EffectiveTarget target) {
		add(Kind.ISCSI_TARGET, target.name(), target.design(), "the iSCSI target " + target.name());
		target.portals().forEach(portal -> add(Kind.PORTAL, target.name() + "/" + portal.value(), target.design(),
				"the portal " + portal.value() + " of " + target.name()));
	}

	private void addPdu(Pdu pdu) {
		add(Kind.PDU, pdu.getName(), pdu, pdu.getName());
		add(Kind.CABLE, pdu.getName() + "/cable", pdu, "the network cable of " + pdu.getName());
	}

	private void addLinks(Wiring wiring, Switch of) {
		List<Switch> stack = wiring.stack(of);
		if (stack.size() > 1 && stack.getFirst() == of) {
			add(Kind.STACK, of.getName() + "/stack", of, "the stack of " + Phrases.listed(stack.stream().map(Switch::getName)));
		}
		for (SwitchPort port : wiring.uplinks()) {
			if (port.eContainer() == of) {
				add(Kind.UPLINK, of.getName() + "/" + port.getPeer().getName(), port, "the link between " + of.getName() + " and " + port.getPeer().getName());
			}
		}
	}

	private void addNode(EffectiveNode node) {
		String name = node.name().value();
		add(Kind.POWER, name + "/power", Optional.of(node), node.design(), name);
		cluster.hardware().bmc(node).ifPresent(bmc -> {
			add(node, Kind.BMC, "bmc", bmc, "the BMC");
			add(node, Kind.CABLE, "bmc/cable", bmc, "the BMC cable");
		});
		Wiring.of(cluster).supplies(node).forEach(s -> add(node, Kind.SUPPLY, s.getName(), s, s.getName()));
		Set<String> cards = new HashSet<>();
		for (Nic nic : Statements.all(node.design(), Nic.class)) {
			add(node, Kind.NIC, nic.getName(), nic, nic.getName());
			add(node, Kind.CABLE, nic.getName() + "/cable", nic, "the cable in " + nic.getName());
			Wiring.card(nic).filter(cards::add).ifPresent(card -> add(node, Kind.CARD, card, nic, "the card " + card));
		}
		cluster.networks().all().forEach(n -> add(node, Kind.NODE_NETWORK, n.name().value(), n.design(), "the " + n.name().value() + " connection"));
		add(node, Kind.HEARTBEAT, "corosync", node.design(), "the corosync traffic");
		cluster.partitions().of(node).disks().stream().filter(d -> !d.shared().value()).forEach(d -> addDisk(Optional.of(node), d));
	}

	private void addDisk(Optional<EffectiveNode> node, PlannedDisk disk) {
		String name = node.map(n -> n.name().value() + "/").orElse("") + disk.name();
		String title = disk.name() + node.map(n -> " of " + n.name().value()).orElse("");
		Optional<HardwareRaid> raid = Disks.raid(disk);
		add(Kind.DISK, name, node, disk.design(), (raid.isPresent() ? "the whole RAID volume " : "the disk ") + title);
		long drives = raid.map(r -> Math.min(Disks.drives(r), MOST_DRIVES)).orElse(0L);
		for (int i = 1; i <= drives; i++) {
			add(Kind.RAID_MEMBER, name + "/" + i, node, disk.design(), "drive " + i + " in " + title);
		}
	}

	private void add(EffectiveNode node, Kind kind, String name, EObject design, String title) {
		add(kind, node.name().value() + "/" + name, Optional.of(node), design, title + " of " + node.name().value());
	}

	private void add(Kind kind, String name, EObject design, String title) {
		add(kind, String.valueOf(name), Optional.empty(), design, String.valueOf(title));
	}

	/** Different kinds of things may have the same name in a design; the later ones are numbered. */
	private Part add(Kind kind, String name, Optional<EffectiveNode> node, EObject design, String title) {
		String free = name;
		for (int i = 2; byName.containsKey(free); i++) {
			free = name + ":" + i;
		}
		Part part = new Part(kind, free, node, design, title);
		byName.put(free, part);
		byDesign.computeIfAbsent(design, d -> new ArrayList<>()).add(part);
		return part;
	}
}
