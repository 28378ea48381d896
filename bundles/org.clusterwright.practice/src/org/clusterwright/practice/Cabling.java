package org.clusterwright.practice;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.design.Psu;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Interfaces;
import org.clusterwright.model.effective.NetworkOwner;
import org.clusterwright.model.effective.Subnets;
import org.clusterwright.model.failure.Part;
import org.clusterwright.model.failure.Parts;
import org.clusterwright.model.failure.Rack;
import org.clusterwright.model.failure.Wiring;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;
import org.clusterwright.model.values.IpVersion;

/**
 * The cables of the practice cluster, from the design's {@code nic}, {@code psu} and {@code via} statements. A node has one port for each network, which stands for its NICs,
 * bond, VLAN and bridge together; {@link Rack} says what that port reaches when parts have failed.
 */
final class Cabling {
	/** The kernel allows 15 characters. */
	private static final Pattern DEVICE = Pattern.compile("(?!lo$)[A-Za-z0-9][A-Za-z0-9_.-]{0,14}");

	/** A BMC, PDU or other host. */
	private record Attached(String port, Address address, EffectiveNetwork network, BiPredicate<Rack, EffectiveNode> isReached) {
	}

	private final EffectiveCluster cluster;
	private final Wiring wiring;
	private final List<EffectiveNetwork> networks;
	private final List<Attached> attached = new ArrayList<>();

	Cabling(EffectiveCluster cluster) {
		this.cluster = cluster;
		wiring = Wiring.of(cluster);
		networks = cluster.networks().all();
	}

	/** Plugs in a BMC, PDU or host; absent if the nodes have no route to its address. */
	Optional<RoomPlan.Port> attach(Address address, BiPredicate<Rack, EffectiveNode> isReached) {
		return wiring.network(address).map(network -> {
			String id = "device" + attached.size();
			attached.add(new Attached(id, address, network, isReached));
			return new RoomPlan.Port(id, "eth0", mac(0xff, attached.size()), Interfaces.USUAL_MTU, List.of(single(address)),
					List.of(address.isIpv6() ? "::/0" : "0.0.0.0/0"), interfaceName(network));
		});
	}

	/** Call it after everything has been attached. */
	List<RoomPlan.Port> ports(EffectiveNode node) throws PracticeException {
		Map<String, RoomPlan.Port> ports = new LinkedHashMap<>();
		for (EffectiveNetwork network : networks) {
			String device = device(network);
			if (!DEVICE.matcher(device).matches()) {
				throw new PracticeException("the network " + network.name().value() + " is on \"" + device + "\", which is not a valid interface name");
			}
			String name = interfaceName(network);
			long mtu = cluster.networks().mtu(network).map(Effective::value).orElse(Interfaces.USUAL_MTU);
			ports.put(name, new RoomPlan.Port(port(node, network), name, mac(cluster.nodes().indexOf(node), networks.indexOf(network)), mtu,
					addresses(node, network), routes(node, network), name));
		}
		return List.copyOf(ports.values());
	}

	/**
	 * By this name the room recognizes a network in a changed design. A second network on the same interface needs a
	 * port of its own, so that it can be cut alone.
	 */
	private String interfaceName(EffectiveNetwork network) {
		String device = device(network);
		int index = networks.indexOf(network);
		boolean taken = networks.stream().limit(index).anyMatch(other -> device(other).equals(device));
		return taken ? "net" + index : device;
	}

	/** A network that others configure need not name its interface. */
	private String device(EffectiveNetwork network) {
		String device = network.device().value();
		if (!NetworkOwner.isExternal(network.design()) || DEVICE.matcher(device).matches()) {
			return device;
		}
		// Not by its position, which a change of the design can shift.
		return "net" + Integer.toHexString(network.name().value().hashCode());
	}

	/** A node whose supplies the design does not describe has one that only "unplug" reaches. */
	List<RoomPlan.Supply> supplies(EffectiveNode node) {
		List<Psu> supplies = wiring.supplies(node);
		return supplies.isEmpty() ? List.of(new RoomPlan.Supply(node.name().value(), "", ""))
				: supplies.stream().map(s -> new RoomPlan.Supply(name(s), s.getPdu() == null ? "" : pduName(s), s.getOutlet() == null ? "" : s.getOutlet().toString())).toList();
	}

	RoomPlan.Faults faults(Set<Part> failed) {
		Map<String, String> sentences = new LinkedHashMap<>();
		failed.forEach(part -> sentences.put(part.name(), part.failure()));
		Rack rack = Rack.of(cluster, failed);
		Map<String, String> segments = new HashMap<>();
		networks.forEach(network -> connect(rack, network, segments));
		List<String> blocked = failed.stream().filter(p -> p.kind() == Part.Kind.HEARTBEAT).flatMap(p -> networks.stream().map(n -> port(p.node().orElseThrow(), n))).toList();
		List<String> dead = new ArrayList<>();
		for (EffectiveNode node : cluster.nodes()) {
			if (rack.isPowered(node)) {
				wiring.supplies(node).stream().filter(s -> !rack.feeds(s)).forEach(s -> dead.add(name(s)));
			} else {
				supplies(node).forEach(s -> dead.add(s.name()));
			}
		}
		return new RoomPlan.Faults(sentences, segments, blocked, dead);
	}

	/** Each port joins the segment of the first node that reaches it. A segment is named after its first node. */
	private void connect(Rack rack, EffectiveNetwork network, Map<String, String> segments) {
		for (EffectiveNode node : cluster.nodes()) {
			if (rack.isAttached(node, network)) {
				segments.put(port(node, network), segment(network, other -> rack.reaches(other, node, network), segments).orElse("s" + port(node, network)));
			}
		}
		for (Attached device : attached) {
			if (device.network() == network) {
				segment(network, node -> device.isReached().test(rack, node), segments).ifPresent(s -> segments.put(device.port(), s));
			}
		}
	}

	private Optional<String> segment(EffectiveNetwork network, Predicate<EffectiveNode> reaches, Map<String, String> segments) {
		return cluster.nodes().stream().filter(n -> segments.containsKey(port(n, network)) && reaches.test(n)).findFirst().map(n -> segments.get(port(n, network)));
	}

	private List<String> addresses(EffectiveNode node, EffectiveNetwork network) {
		return cluster.networks().addresses(node, network).stream().map(Effective::value)
				.flatMap(a -> cluster.subnets().of(node, network, a.version()).map(subnet -> a + "/" + subnet.value().prefix()).stream()).toList();
	}

	/** There are no routers: what a node would reach through one hangs on the same network, with a route of its own. */
	private List<String> routes(EffectiveNode node, EffectiveNetwork network) {
		List<String> routes = new ArrayList<>();
		attached.stream().filter(a -> a.network() == network && !cluster.networks().isNear(a.address())).forEach(a -> routes.add(single(a.address())));
		Subnets subnets = cluster.subnets();
		List<Cidr> others = subnets.all(network).stream().map(Effective::value)
				.filter(s -> subnets.of(node, network, s.version()).filter(own -> own.value().equals(s)).isEmpty()).toList();
		others.forEach(subnet -> routes.add(subnet.toString()));
		subnets.routes(node, network).stream()
				.filter(r -> others.stream().noneMatch(s -> s.prefix() <= r.getDestination().prefix() && s.overlaps(r.getDestination())))
				.forEach(r -> routes.add(r.getDestination() + " via " + r.getGateway()));
		Stream.of(IpVersion.values()).flatMap(version -> subnets.gateway(node, network, version).stream())
				.forEach(g -> routes.add("default via " + g.value()));
		return routes;
	}

	private String port(EffectiveNode node, EffectiveNetwork network) {
		return "node" + cluster.nodes().indexOf(node) + "-" + networks.indexOf(network);
	}

	private String name(Psu supply) {
		return Parts.of(cluster).of(Part.Kind.SUPPLY, supply).orElseThrow().name();
	}

	private String pduName(Psu supply) {
		return Parts.of(cluster).of(Part.Kind.PDU, supply.getPdu()).map(Part::name).orElse("");
	}

	private static String single(Address address) {
		return address + (address.isIpv6() ? "/128" : "/32");
	}

	/** The same at every boot, so that no neighbor is left with a stale one. */
	private static String mac(int owner, int number) {
		return "02:00:00:%02x:%02x:%02x".formatted(owner, number >> 8 & 0xff, number & 0xff);
	}
}
