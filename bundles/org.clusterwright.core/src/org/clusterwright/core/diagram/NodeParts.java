package org.clusterwright.core.diagram;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.core.diagram.DiagramOptions.Layer;
import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.core.diagram.Shape.LinkKind;
import org.clusterwright.core.diagram.Shape.Mark;
import org.clusterwright.model.connections.ReplicationNetworks;
import org.clusterwright.model.design.Bmc;
import org.clusterwright.model.design.Plugged;
import org.clusterwright.model.design.Psu;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.effective.EffectiveBond;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNic;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.NetworkOwner;
import org.clusterwright.model.failure.SinglePoints;
import org.clusterwright.model.failure.Wiring;
import org.clusterwright.model.values.Address;
import org.eclipse.emf.ecore.EObject;

/** What the network diagram shows of one node, before anything has a place. */
final class NodeParts {
	/** {@code bar} is the switch, PDU, quorum device or network that it goes into. */
	record Cable(EObject bar, LinkKind kind, Labeled plug, List<String> tip) {
	}

	/** A NIC, BMC or power supply. {@code kind} is that of the line to its bond. */
	record Socket(Labeled box, LinkKind kind, List<Cable> cables) {
	}

	/** A network with the node's addresses, and the guests on its bridge. */
	record Floor(Labeled network, List<Labeled> guests) {
	}

	/** NICs with what is on them; {@code bond} is absent for a NIC alone. */
	record Group(Optional<Labeled> bond, List<Socket> nics, List<Floor> floors) {
	}

	/** If a bridge has more guests than these, the ones that normally run elsewhere are one box. */
	private static final int MANY_GUESTS = 12;
	private static final int HALF_MAC = 9;

	final Labeled frame;
	final Labeled title;
	final List<Group> groups = new ArrayList<>();
	/** The BMC and the power supplies. */
	final List<Socket> power = new ArrayList<>();
	final Optional<Cable> vote;

	private final EffectiveCluster cluster;
	private final EffectiveNode node;
	private final SinglePoints points;
	private final DiagramOptions options;
	private final GuestHomes homes;

	NodeParts(EffectiveCluster cluster, EffectiveNode node, SinglePoints points, DiagramOptions options) {
		this.cluster = cluster;
		this.node = node;
		this.points = points;
		this.options = options;
		this.homes = new GuestHomes(cluster);
		List<String> host = List.of(node.hostName().value()
				+ cluster.hypervisors().of(node).map(h -> " on " + h.name()).orElse(""));
		frame = new Labeled(Kind.NODE, List.of(node.name().value()), Mark.NONE, Optional.of(node.design()), host);
		title = new Labeled(Kind.TITLE, frame.label(), Mark.NONE, frame.element(), host);
		vote = cluster.daemons().section("qdevice").map(device -> new Cable(device, LinkKind.PART,
				plug(Optional.empty(), device, Mark.NONE), List.of("asks for a quorum vote")));
		cluster.bonding().all().forEach(this::addBond);
		List<EffectiveNic> nics = cluster.hardware().nics(node);
		nics.stream().filter(nic -> nic.bond().isEmpty()).forEach(nic -> groups.add(
				new Group(Optional.empty(), List.of(nic(nic, Optional.empty(), 0)), floors(nic.networks()))));
		// A network that others configure needs no NIC in the design.
		cluster.networks().all().stream().filter(n -> NetworkOwner.isExternal(n.design()))
				.filter(n -> nics.stream().noneMatch(nic -> nic.networks().contains(n))).forEach(this::addExternal);
		if (options.shows(Layer.POWER)) {
			cluster.hardware().bmc(node).ifPresent(this::addBmc);
			Wiring.of(cluster).feeds(node).forEach(this::addSupply);
		}
	}

	/** The end of a cable in its bar: the port's name, or a hole. */
	static Labeled plug(Optional<String> port, EObject element, Mark mark) {
		String tip = port.map(name -> "port " + name)
				.orElse(element instanceof Section ? "quorum vote" : "port not specified");
		return new Labeled(Kind.PLUG, List.of(port.orElse("o")), mark, Optional.of(element), List.of(tip));
	}

	/** The network whose subnet has an address; {@code address} may be null. */
	static Optional<EffectiveNetwork> networkOf(EffectiveCluster cluster, Address address) {
		return cluster.networks().all().stream()
				.filter(n -> address != null && cluster.subnets().containing(n, address).isPresent()).findFirst();
	}

	Stream<Cable> nicCables() {
		return groups.stream().flatMap(group -> group.nics().stream()).flatMap(nic -> nic.cables().stream());
	}

	private void addBond(EffectiveBond bond) {
		List<EffectiveNic> members = cluster.hardware().members(node, bond);
		if (!members.isEmpty()) {
			Labeled box = marked(Kind.BOND, bond.design(), List.of("bond, mode " + bond.mode().value()),
					bond.name().value());
			groups.add(new Group(Optional.of(box), IntStream.range(0, members.size())
					.mapToObj(i -> nic(members.get(i), Optional.of(bond), i)).toList(), floors(bond.networks())));
		}
	}

	private void addExternal(EffectiveNetwork network) {
		NetworkOwner owner = NetworkOwner.of(network.design());
		List<String> tip = List.of("configured by " + owner.title());
		Cable cable = new Cable(network.design(), LinkKind.CABLE,
				plug(Optional.empty(), network.design(), Mark.NONE), tip);
		Socket nic = new Socket(Labeled.of(Kind.NIC, network.design(), Mark.NONE, tip, owner.word()), LinkKind.CABLE,
				List.of(cable));
		groups.add(new Group(Optional.empty(), List.of(nic), floors(List.of(network))));
	}

	private void addBmc(Bmc bmc) {
		Labeled box = marked(Kind.BMC, bmc, List.of("BMC, used to fence " + node.name().value(), plugged(bmc)), "BMC",
				bmc.getAddress() == null ? "" : bmc.getAddress().toString());
		power.add(new Socket(box, LinkKind.FENCE,
				cables(bmc, LinkKind.FENCE, networkOf(cluster, bmc.getAddress()).stream().toList())));
	}

	private void addSupply(Psu psu) {
		String source = psu.getPdu() == null ? "PDU not specified" : "on " + psu.getPdu().getName();
		Labeled outlet = plug(Optional.ofNullable(psu.getOutlet()).map(String::valueOf), psu, mark(psu));
		power.add(new Socket(marked(Kind.PSU, psu, List.of("power supply", source), String.valueOf(psu.getName())),
				LinkKind.POWER, Stream.ofNullable(psu.getPdu())
						.map(pdu -> new Cable(pdu, LinkKind.POWER, outlet, List.of("power for " + node.name().value())))
						.toList()));
	}

	private Socket nic(EffectiveNic nic, Optional<EffectiveBond> bond, int index) {
		Optional<String> mac = nic.mac().map(address -> address.value().toString());
		List<String> tip = new ArrayList<>(List.of(mac.orElse("MAC address not set")));
		bond.ifPresent(b -> tip.add("link " + nic.link().map(link -> String.valueOf(link.value())).orElse("?") + " of "
				+ b.name().value() + (!b.isActiveBackup() ? "" : index == 0 ? ", active" : ", backup")));
		tip.add(plugged(nic.design()));
		String device = cluster.nicNames().device(nic.design()).value();
		if (!device.equals(nic.name().value())) {
			tip.add(device + " on the node");
		}
		LinkKind kind = index > 0 && bond.filter(EffectiveBond::isActiveBackup).isPresent() ? LinkKind.STANDBY_CABLE
				: LinkKind.CABLE;
		Labeled box = Labeled.of(Kind.NIC, nic.design(), Mark.NONE, tip, nic.name().value(),
				mac.map(text -> text.substring(0, HALF_MAC)).orElse(""),
				mac.map(text -> text.substring(HALF_MAC)).orElse(""));
		return new Socket(box, kind,
				cables(nic.design(), kind, bond.map(EffectiveBond::networks).orElse(nic.networks())));
	}

	/** Into the switch. Where the design names none, all that is known is which networks the cable reaches. */
	private List<Cable> cables(Plugged from, LinkKind kind, List<EffectiveNetwork> networks) {
		Labeled plug = plug(Optional.ofNullable(from.getSwitchPort()), from, mark(from));
		if (from.getSwitch() != null) {
			return List.of(new Cable(from.getSwitch(), kind, plug, List.of(plugged(from))));
		}
		return networks.stream().map(network -> new Cable(network.design(), kind, plug,
				List.of("on " + network.name().value()))).toList();
	}

	private static String plugged(Plugged plugged) {
		return plugged.getSwitch() == null ? "switch not specified" : "plugged into " + plugged.getSwitch().getName()
				+ (plugged.getSwitchPort() == null ? "" : " port " + plugged.getSwitchPort());
	}

	private List<Floor> floors(List<EffectiveNetwork> networks) {
		return networks.stream().map(network -> {
			boolean bridged = network.design().getBridge() != null;
			List<String> label = new ArrayList<>();
			label.add(network.name().value() + (bridged ? " " + network.device().value() : ""));
			cluster.networks().addresses(node, network).forEach(address -> label.add(address.value().toString()));
			return new Floor(new Labeled(Kind.ADDRESS, label, Mark.NONE, Optional.of(network.design()),
					tip(cluster, network)), bridged && options.shows(Layer.GUESTS) ? guests(network) : List.of());
		}).toList();
	}

	static List<String> tip(EffectiveCluster cluster, EffectiveNetwork network) {
		List<String> tip = new ArrayList<>(List.of(network.label().value()));
		cluster.subnets().all(network).forEach(subnet -> tip.add(subnet.value().toString()));
		new ReplicationNetworks(cluster).roles(network).forEach(role -> tip.add("carries " + role.getLiteral()));
		return tip;
	}

	private List<Labeled> guests(EffectiveNetwork network) {
		List<Labeled> all = cluster.guests().all().stream().filter(g -> g.nodes().isEmpty() || g.nodes().contains(node))
				.filter(g -> g.nics().stream().anyMatch(nic -> nic.bridge().value().equals(network.device().value())))
				.filter(g -> homes.isShownOn(g, node)).map(this::guest).toList();
		List<Labeled> here = new ArrayList<>(all.stream().filter(guest -> guest.mark() == Mark.NONE).toList());
		if (all.size() <= MANY_GUESTS || here.size() == all.size()) {
			return all;
		}
		here.add(Labeled.of(Kind.GUEST, network.design(), Mark.ELSEWHERE,
				List.of("guests that can fail over to this node"),
				all.size() - here.size() + (here.isEmpty() ? " guests" : " more guests")));
		return here;
	}

	private Labeled guest(EffectiveGuest guest) {
		Optional<EffectiveNode> home = homes.of(guest);
		return Labeled.of(Kind.GUEST, guest.design(), home.orElse(node) == node ? Mark.NONE : Mark.ELSEWHERE,
				List.of("guest", home.map(h -> "normally runs on " + h.name().value()).orElse("runs anywhere")),
				homes.label(guest));
	}

	private Labeled marked(Kind kind, EObject element, List<String> tip, String... label) {
		return Labeled.of(kind, element, mark(element),
				Stream.concat(tip.stream(), points.tip(node, element).stream()).toList(), label);
	}

	private Mark mark(EObject element) {
		return points.isOn(node, element) ? Mark.SINGLE_POINT : Mark.NONE;
	}
}
