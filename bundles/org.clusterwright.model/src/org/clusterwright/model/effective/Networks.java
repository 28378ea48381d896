package org.clusterwright.model.effective;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.design.Bond;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.design.NodeAddress;
import org.clusterwright.model.design.Route;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;
import org.clusterwright.model.values.Counts;
import org.clusterwright.model.values.IpVersion;
import org.eclipse.emf.ecore.EAttribute;

/** Networks and the nodes' addresses on them. */
public final class Networks {
	/** The parameter that names a VLAN device, on the stacks that have it. */
	public static final String VLAN_DEVICE = "vlan-device";
	/** Nodes are numbered from here in an IPv6 subnet, because ::1 is nearly always the router. */
	private static final long IPV6_NODES = 0x100;

	private record Key(EffectiveNode node, Network network, IpVersion version) {
	}

	private final EffectiveCluster cluster;
	private final List<EffectiveNetwork> networks = new ArrayList<>();
	private final Map<Network, EffectiveNetwork> byDesign = new HashMap<>();
	private final Map<Bond, List<EffectiveNetwork>> byBond = new HashMap<>();
	private final Map<String, List<EffectiveNetwork>> byNic = new HashMap<>();
	private final Map<Key, Optional<Effective<Address>>> addresses = new HashMap<>();

	Networks(EffectiveCluster cluster) {
		this.cluster = cluster;
		for (Network network : Statements.all(cluster.design(), Network.class)) {
			EffectiveNetwork effective = effective(network);
			networks.add(effective);
			byDesign.put(network, effective);
			if (network.getBond() != null) {
				byBond.computeIfAbsent(network.getBond(), k -> new ArrayList<>()).add(effective);
			} else if (network.getNic() != null) {
				byNic.computeIfAbsent(network.getNic(), k -> new ArrayList<>()).add(effective);
			}
		}
	}

	/** In the author's order. */
	public List<EffectiveNetwork> all() {
		return List.copyOf(networks);
	}

	public Optional<EffectiveNetwork> of(Network design) {
		return Optional.ofNullable(byDesign.get(design));
	}

	/** The network of corosync's ring 0: the one with the role, else the first. */
	public Optional<EffectiveNetwork> clusterNetwork() {
		return withRole(NetworkRole.CLUSTER).or(() -> networks.stream().findFirst());
	}

	/** Whether corosync speaks on the network: as ring 0 or as a second ring. */
	public boolean isRing(EffectiveNetwork network) {
		return hasRole(network, NetworkRole.RING1) || clusterNetwork().filter(n -> n.design() == network.design()).isPresent();
	}

	/** The network that DRBD replicates over: the one with the role, else the cluster's. */
	public Optional<EffectiveNetwork> replicationNetwork() {
		return withRole(NetworkRole.REPLICATION).or(this::clusterNetwork);
	}

	/** The network that live migration of guests has for itself; absent where it goes over the cluster's. */
	public Optional<EffectiveNetwork> migrationNetwork() {
		return withRole(NetworkRole.MIGRATION).filter(n -> clusterNetwork().filter(c -> c.design() == n.design()).isEmpty());
	}

	public Optional<EffectiveNetwork> withRole(NetworkRole role) {
		for (EffectiveNetwork network : networks) {
			if (hasRole(network, role)) {
				return Optional.of(network);
			}
		}
		return Optional.empty();
	}

	/**
	 * Whether the network has the role, and the role counts. The second link that a new design comes with gives way
	 * to what its author adds: another second link, or a transport that has only one.
	 */
	public boolean hasRole(EffectiveNetwork network, NetworkRole role) {
		if (!network.design().getRoles().contains(role)) {
			return false;
		} else if (role != NetworkRole.RING1 || usualSecondLink().orElse(null) != network) {
			return true;
		}
		return networks.stream().noneMatch(other -> other != network && other.design().getRoles().contains(role))
				&& cluster.daemons().section("totem").flatMap(totem -> Settings.text(totem, "transport"))
						.filter(transport -> !transport.value().equals("knet")).isEmpty();
	}

	/** Where a new design has its second link: the quietest of the templates' networks that has other NICs than the first. */
	public Optional<EffectiveNetwork> usualSecondLink() {
		Stack stack = cluster.stack();
		return clusterNetwork().filter(any -> stack.versions(cluster).isPresent() && stack.name().hasSystem())
				.flatMap(first -> Stream.of("storage", "cluster", "lan")
						.flatMap(name -> networks.stream().filter(n -> n != first && n.name().value().equals(name)))
						.filter(n -> n.link().value().isEmpty() || !n.link().value().equals(first.link().value()))
						.findFirst());
	}

	/** The networks on a bond, in the author's order. */
	public List<EffectiveNetwork> on(Bond bond) {
		return byBond.getOrDefault(bond, List.of());
	}

	/** The networks on a NIC of this name, in the author's order. */
	public List<EffectiveNetwork> onNic(String nic) {
		return byNic.getOrDefault(nic, List.of());
	}

	/** Those with a bridge. */
	public List<EffectiveNetwork> bridged() {
		return networks.stream().filter(n -> n.design().getBridge() != null && n.design().getBridge().getName() != null).toList();
	}

	/** The IPv4 gateway. */
	public Optional<Effective<Address>> gateway(EffectiveNetwork network) {
		return gateway(network, IpVersion.V4);
	}

	public Optional<Effective<Address>> gateway(EffectiveNetwork network, IpVersion version) {
		return setting(network, "gateway", version).flatMap(g -> AddressOwners.address(g.value()).map(a -> new Effective<>(a, g.origin())));
	}

	/** At most one for each IP version, IPv4 first; all that are listed where the network is routed. */
	public List<Effective<Address>> gateways(EffectiveNetwork network) {
		return Stream.of(IpVersion.values()).flatMap(v -> cluster.subnets().isRouted(network, v)
				? listedGateways(network).filter(g -> g.value().version() == v) : gateway(network, v).stream()).toList();
	}

	private static Stream<Effective<Address>> listedGateways(EffectiveNetwork network) {
		return Settings.list(network.design(), "gateway").stream()
				.flatMap(g -> AddressOwners.address(g.value()).map(a -> new Effective<>(a, g.origin())).stream());
	}

	/** The pattern for the nodes' addresses, if the design has one. */
	public Optional<Effective<String>> addressRule(EffectiveNetwork network, IpVersion version) {
		return setting(network, "addresses", version);
	}

	/** An option of the same name takes precedence over the list. */
	private static Optional<Effective<String>> setting(EffectiveNetwork network, String key, IpVersion version) {
		Optional<Effective<String>> first = Settings.text(network.design(), key);
		// Without a first value there is no list.
		return first.isEmpty() || IpVersion.of(first.get().value()) == version ? first
				: Settings.list(network.design(), key).stream().filter(t -> IpVersion.of(t.value()) == version).findFirst();
	}

	/** Whether a network has an IPv6 subnet or a service has an IPv6 address. */
	public boolean usesIpv6() {
		return networks.stream().anyMatch(n -> n.subnet(IpVersion.V6).isPresent()) || cluster.services().floatingAddresses().values().stream().anyMatch(Address::isIpv6);
	}

	/** Whether the default route goes through the network; absent where nothing says so: the network has no gateway. */
	public Optional<Effective<Boolean>> defaultRoute(EffectiveNetwork network) {
		return Settings.flag(network.design(), "default-route")
				.or(() -> gateways(network).stream().findFirst().map(g -> Effective.derived(Boolean.TRUE, network.design(), "the network has a gateway", g.origin())));
	}

	/** Whether the nodes have an address in the same subnet, or a route that is written; the default route leads anywhere else. */
	public boolean isNear(Address address) {
		return networks.stream().anyMatch(n -> cluster.subnets().containing(n, address).isPresent()
				|| Statements.all(n.design(), Route.class).stream().anyMatch(r -> r.getDestination() != null && r.getDestination().contains(address)));
	}

	/** Whether any packet to the address can leave a node. */
	public boolean isReached(Address address) {
		return isNear(address) || networks.stream().anyMatch(n -> gateway(n, address.version()).isPresent());
	}

	/** Name servers, in the order they are asked. */
	public List<Effective<String>> dns(EffectiveNetwork network) {
		return Settings.list(network.design(), "dns");
	}

	/** Whether its cables run from node to node. So do those of any network on the same NICs. */
	public boolean isDirect(EffectiveNetwork network) {
		return all().stream().filter(n -> n == network || !n.link().value().isEmpty() && n.link().value().equals(network.link().value()))
				.anyMatch(n -> Settings.flag(n.design(), "direct").filter(Effective::value).isPresent());
	}

	/** Largest packet in bytes; absent where the driver's holds. */
	public Optional<Effective<Long>> mtu(EffectiveNetwork network) {
		return Settings.parsed(network.design(), "mtu", Counts::parse);
	}

	/** What the nodes' names on the network end in, behind the dot. */
	public Effective<String> suffix(EffectiveNetwork network) {
		return Settings.text(network.design(), "suffix")
				.orElseGet(() -> Effective.derived(network.name().value(), network.design(), "the network's name", network.name().origin()));
	}

	/** A parameter of the network's bridge; the catalogue's default where the design says nothing. */
	public Effective<String> bridgeSetting(EffectiveNetwork network, String key, String otherwise) {
		return Statements.section(network.design(), "bridge").flatMap(s -> Settings.text(s, key))
				.orElseGet(() -> Effective.byDefault(otherwise, network.design(), "brctl(8): a forward delay or spanning tree would disrupt cluster startup"));
	}

	/** The node's IPv4 address on the network. */
	public Optional<Effective<Address>> address(EffectiveNode node, EffectiveNetwork network) {
		return address(node, network, IpVersion.V4);
	}

	/** Written at the node, else the network's rule with the node's id. Absent where the network has no subnet of that version. */
	public Optional<Effective<Address>> address(EffectiveNode node, EffectiveNetwork network, IpVersion version) {
		return addresses.computeIfAbsent(new Key(node, network.design(), version),
				k -> written(k).or(() -> network.subnet(version).flatMap(s -> derived(node, network, s))));
	}

	/** At most one for each IP version, IPv4 first. */
	public List<Effective<Address>> addresses(EffectiveNode node, EffectiveNetwork network) {
		return Stream.of(IpVersion.values()).flatMap(v -> address(node, network, v).stream()).toList();
	}

	private static Optional<Effective<Address>> written(Key key) {
		return Statements.all(key.node().design(), NodeAddress.class).stream()
				.filter(a -> a.getNetwork() == key.network() && a.getAddress() != null && a.getAddress().version() == key.version()).findFirst()
				.map(a -> Effective.set(a.getAddress(), a, DesignPackage.Literals.NODE_ADDRESS__ADDRESS));
	}

	/** The address that a node with this ID gets unless it sets one. */
	public Optional<Address> addressOfId(long id, EffectiveNetwork network, IpVersion version) {
		Optional<Effective<String>> rule = addressRule(network, version);
		if (rule.isPresent()) {
			return AddressOwners.address(rule.get().value().replace("{id}", String.valueOf(id)));
		}
		return network.subnet(version).map(Effective::value).flatMap(subnet -> Optional
				.of(subnet.network().plus((version == IpVersion.V6 ? IPV6_NODES : 0) + id)).filter(subnet::contains));
	}

	private Optional<Effective<Address>> derived(EffectiveNode node, EffectiveNetwork network, Effective<Cidr> subnet) {
		Optional<Effective<String>> rule = addressRule(network, subnet.value().version());
		Optional<Address> address = addressOfId(node.id().value(), network, subnet.value().version());
		if (rule.isPresent()) {
			return address
					.map(a -> Effective.derived(a, network.design(), "the network's address rule and the node ID", rule.get().origin(), node.id().origin()));
		}
		Address first = subnet.value().network();
		String how = (first.isIpv6() ? "::100 in the subnet" : "first address of the subnet") + " plus the node ID";
		return address
				.map(a -> Effective.derived(a, node.design(), how, subnet.origin(), node.id().origin()));
	}

	private static List<Effective<Cidr>> subnets(Network network) {
		Map<IpVersion, Effective<Cidr>> subnets = new EnumMap<>(IpVersion.class);
		for (EAttribute feature : List.of(DesignPackage.Literals.NETWORK__SUBNET, DesignPackage.Literals.NETWORK__SECOND_SUBNET)) {
			if (network.eGet(feature) instanceof Cidr subnet) {
				subnets.putIfAbsent(subnet.version(), Effective.set(subnet, network, feature));
			}
		}
		return List.copyOf(subnets.values());
	}

	private EffectiveNetwork effective(Network network) {
		Effective<String> name = Effective.set(network.getName() == null ? "" : network.getName(), network, DesignPackage.Literals.NAMED__NAME);
		Effective<String> label = network.getLabel() == null ? Effective.derived(name.value(), network, "the network's name", name.origin())
				: Effective.set(network.getLabel(), network, DesignPackage.Literals.NETWORK__LABEL);
		Effective<String> link = network.getBond() != null && network.getBond().getName() != null
				? Effective.set(network.getBond().getName(), network, DesignPackage.Literals.NETWORK__BOND)
				: network.getNic() != null ? Effective.set(cluster.nicNames().device(network.getNic()), network, DesignPackage.Literals.NETWORK__NIC)
						: Effective.derived("", network, "the network has no bond or NIC");
		Effective<String> carrier = network.getVlan() == null ? link : Settings.text(network, VLAN_DEVICE)
				.orElseGet(() -> Effective.set(link.value() + "." + network.getVlan(), network, DesignPackage.Literals.NETWORK__VLAN));
		Effective<String> device = network.getBridge() != null && network.getBridge().getName() != null
				? Effective.set(network.getBridge().getName(), network.getBridge(), DesignPackage.Literals.NAMED__NAME)
				: carrier;
		return new EffectiveNetwork(network, name, label, subnets(network), link, carrier, device);
	}
}
