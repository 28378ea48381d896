package org.clusterwright.dsl.validation;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.design.Route;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveInterface;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Interfaces;
import org.clusterwright.model.effective.NetworkOwner;
import org.clusterwright.model.effective.Networks;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;
import org.clusterwright.model.values.IpVersion;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EStructuralFeature;
import org.eclipse.xtext.EcoreUtil2;
import org.eclipse.xtext.validation.Check;

/** Networks: subnets, roles, gateways and routes, and what a network stands on. */
public class NetworkChecks extends DslChecks {
	private static final List<NetworkRole> INNER = List.of(NetworkRole.CLUSTER, NetworkRole.REPLICATION, NetworkRole.RING1);
	/** IPv6 routers are often known by such an address, which is valid on every link. */
	private static final Cidr LINK_LOCAL = Cidr.parseAny("fe80::/10");

	@Check
	public void subnetsAreApart(Cluster cluster) {
		Map<Cidr, String> earlier = new LinkedHashMap<>();
		for (EffectiveNetwork network : effective(cluster).networks().all()) {
			for (Effective<Cidr> subnet : effective(cluster).subnets().all(network)) {
				earlier.keySet().stream().filter(subnet.value()::overlaps).findFirst().ifPresent(
						o -> report(Code.SUBNETS_OVERLAP, subnet.origin().element(), feature(subnet.origin()), earlier.get(o), network.name().value(), o, Arg.of("subnet", subnet.value())));
				earlier.putIfAbsent(subnet.value(), network.name().value());
			}
		}
	}

	@Check
	public void nodesHaveValidAddresses(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		for (EffectiveNetwork network : effective.networks().all()) {
			for (Effective<Cidr> subnet : network.subnets()) {
				effective.nodes().forEach(n -> checkAddress(effective, n, network,
						effective.subnets().of(n, network, subnet.value().version()).orElseThrow().value()));
			}
		}
	}

	private void checkAddress(EffectiveCluster cluster, EffectiveNode node, EffectiveNetwork network, Cidr subnet) {
		Optional<Effective<Address>> address = cluster.networks().address(node, network, subnet.version());
		if (address.isEmpty()) {
			Optional<Effective<String>> rule = cluster.networks().addressRule(network, subnet.version());
			String why = rule.isPresent() ? "the rule " + rule.get().value() + " gives no address for ID " + node.id().value()
					: "ID " + node.id().value() + " is too large for " + subnet;
			report(Code.NO_NODE_ADDRESS, node.design(), DesignPackage.Literals.NAMED__NAME, node.name().value(), network.name().value(), why);
			return;
		}
		Origin origin = address.get().origin();
		EObject place = origin instanceof Origin.Set ? origin.element() : node.design();
		EStructuralFeature feature = origin instanceof Origin.Set set ? set.feature() : DesignPackage.Literals.NAMED__NAME;
		if (!subnet.contains(address.get().value())) {
			report(Code.ADDRESS_OUTSIDE_SUBNET, place, feature, Arg.of("address", address.get().value()), node.name().value(),
					cluster.subnets().all(network, subnet.version()).stream().map(s -> s.value().toString())
							.collect(Collectors.joining(" or ")));
		} else if (!subnet.isHost(address.get().value())) {
			report(Code.ADDRESS_NOT_A_HOST, place, feature, Arg.of("address", address.get().value()), node.name().value(), subnet);
		}
	}

	@Check
	public void rolesAreGivenOnce(Cluster cluster) {
		List<EffectiveNetwork> networks = effective(cluster).networks().all();
		Map<NetworkRole, List<EffectiveNetwork>> byRole = new EnumMap<>(NetworkRole.class);
		for (EffectiveNetwork network : networks) {
			for (NetworkRole role : network.design().getRoles().stream().distinct().toList()) {
				if (effective(cluster).networks().hasRole(network, role)) {
					byRole.computeIfAbsent(role, k -> new ArrayList<>()).add(network);
				} else {
					report(Code.SECOND_LINK_UNUSED, network.design(), DesignPackage.Literals.NETWORK__ROLES,
							network.name().value(), effective(cluster).networks().withRole(role)
									.map(other -> "its second link is '" + other.name().value() + "'")
									.orElse("only the knet transport has a second link"));
				}
			}
		}
		byRole.forEach((role, same) -> {
			if (same.size() > 1) {
				same.forEach(n -> report(Code.NETWORK_ROLE_TWICE, n.design(), DesignPackage.Literals.NETWORK__ROLES, Arg.of("role", role.getLiteral())));
			}
		});
		if (!networks.isEmpty() && !byRole.containsKey(NetworkRole.CLUSTER) && !effective(cluster).nodes().isEmpty()) {
			report(Code.NO_CLUSTER_NETWORK, cluster, DesignPackage.Literals.NAMED__NAME, networks.get(0).name().value());
		}
	}

	@Check
	public void networkStandsOnADevice(Network network) {
		if (network.getBond() == null && network.getNic() == null && !NetworkOwner.isExternal(network)) {
			report(Code.NETWORK_WITHOUT_DEVICE, network, DesignPackage.Literals.NAMED__NAME, network.getName());
		}
		if (network.getSubnet() == null && network.getRoles().stream().anyMatch(INNER::contains)) {
			report(Code.NETWORK_WITHOUT_SUBNET, network, DesignPackage.Literals.NAMED__NAME, network.getName());
		}
		if (network.getVlan() != null && (network.getVlan() < 1 || network.getVlan() > 4094)) {
			report(Code.BAD_VLAN, network, DesignPackage.Literals.NETWORK__VLAN, network.getVlan());
		}
	}

	/** One link carries one network without a VLAN, and each VLAN once. */
	@Check
	public void linksAreSharedByVlans(Cluster cluster) {
		Map<String, EffectiveNetwork> seen = new HashMap<>();
		for (EffectiveNetwork network : effective(cluster).networks().all()) {
			if (!network.link().value().isEmpty()) {
				EffectiveNetwork other = seen.putIfAbsent(network.link().value() + " " + network.design().getVlan(), network);
				if (other != null) {
					report(Code.LINK_SHARED, network.design(), DesignPackage.Literals.NAMED__NAME, other.name().value(), network.name().value(), Arg.of("link", network.link().value()));
				}
			}
		}
	}

	/** A device below VLANs carries the largest packets of any of them. Only a network that uses it directly cannot have a size of its own. */
	@Check
	public void packetsAreAsLargeAsTheirNetwork(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		Set<EffectiveNetwork> reported = new HashSet<>();
		for (EffectiveInterface device : effective.nodes().stream().flatMap(n -> effective.interfaces().of(n).stream()).filter(d -> d.network().isPresent() && d.mtu().isPresent()).toList()) {
			EffectiveNetwork network = device.network().get();
			Effective<Long> mtu = device.mtu().get();
			if (mtu.value() > effective.networks().mtu(network).map(Effective::value).orElse(Interfaces.USUAL_MTU) && reported.add(network)) {
				report(Code.MTU_OF_VLAN, network.design(), DesignPackage.Literals.NAMED__NAME, network.name().value(), Arg.of("mtu", mtu.value()), EcoreUtil2.getContainerOfType(mtu.origin().element(), Network.class).getName(), device.device().value());
			}
		}
	}

	@Check
	public void gatewaysAreReachable(Network design) {
		EffectiveCluster cluster = effective(design);
		EffectiveNetwork network = cluster.networks().of(design).orElse(null);
		if (network == null) {
			return;
		}
		Networks networks = cluster.networks();
		networks.gateways(network).forEach(g -> {
			checkGateway(network, g.value(), g.origin().element(), DesignPackage.Literals.SETTING__VALUES);
			boolean another = networks.all().stream().anyMatch(n -> n != network && n.subnet().isPresent())
					&& !cluster.subnets().isRouted(network, IpVersion.V4);
			// The LAN is the usual place for a second link.
			if (another && design.getRoles().stream().anyMatch(r -> r != NetworkRole.RING1 && INNER.contains(r)) && !ReplicationLinkChecks.isForUsers(cluster, network)) {
				report(Code.GATEWAY_ON_INNER_NETWORK, g.origin().element(), DesignPackage.Literals.SETTING__VALUES, network.name().value());
			}
		});
		for (Route route : Statements.all(design, Route.class)) {
			if (route.getGateway() != null) {
				checkGateway(network, route.getGateway(), route, DesignPackage.Literals.ROUTE__GATEWAY);
			}
		}
		networks.defaultRoute(network).filter(d -> d.value() && networks.gateways(network).isEmpty())
				.ifPresent(d -> report(Code.DEFAULT_ROUTE_WITHOUT_GATEWAY, d.origin().element(), null, network.name().value()));
		if (networks.dns(network).size() > 3) {
			Setting setting = Settings.find(design, "dns").orElseThrow();
			reportAt(Code.TOO_MANY_NAME_SERVERS, setting, DesignPackage.Literals.SETTING__VALUES, 3);
		}
	}

	private void checkGateway(EffectiveNetwork network, Address gateway, EObject element, EStructuralFeature feature) {
		if (network.subnet(gateway.version()).isEmpty() || LINK_LOCAL.contains(gateway)) {
			return;
		}
		Cidr subnet = effective(element).subnets().containing(network, gateway)
				.or(() -> network.subnet(gateway.version())).get().value();
		if (!subnet.contains(gateway)) {
			report(Code.GATEWAY_OUTSIDE_SUBNET, element, feature, gateway, Arg.of("subnet", subnet), network.name().value());
		} else if (!subnet.isHost(gateway)) {
			report(Code.ADDRESS_NOT_A_HOST, element, feature, Arg.of("address", gateway), "the gateway", subnet);
		}
	}

	@Check
	public void thereIsOneDefaultRoute(Cluster cluster) {
		Stream.of(IpVersion.values()).forEach(v -> oneDefaultRoute(effective(cluster).networks(), v));
	}

	private void oneDefaultRoute(Networks networks, IpVersion version) {
		List<EffectiveNetwork> all = networks.all().stream().filter(n -> networks.gateway(n, version).isPresent() && networks.defaultRoute(n).map(Effective::value).orElse(false))
				.toList();
		if (all.size() > 1) {
			String names = all.stream().map(n -> n.name().value()).collect(Collectors.joining(", "));
			all.forEach(n -> report(Code.TWO_DEFAULT_ROUTES, n.design(), DesignPackage.Literals.NAMED__NAME, names));
		}
	}

	/** Everything with an address that is written or derived: no address means two things. */
	@Check
	public void addressesAreUnique(Cluster cluster) {
		Map<Address, Map<String, Origin>> users = new LinkedHashMap<>();
		EffectiveCluster effective = effective(cluster);
		effective.hostNames().groups().forEach(g -> g.lines().forEach(l -> users.computeIfAbsent(l.address().value(), k -> new LinkedHashMap<>())
				.putIfAbsent(l.names().isEmpty() ? g.node().map(n -> n.name().value()).orElse(l.label()) : l.label(), l.address().origin())));
		for (EffectiveNetwork network : effective.networks().all()) {
			effective.networks().gateways(network).stream().filter(g -> !LINK_LOCAL.contains(g.value()))
					.forEach(g -> users.computeIfAbsent(g.value(), k -> new LinkedHashMap<>())
					.putIfAbsent("the gateway of " + network.name().value(), g.origin()));
		}
		users.forEach((address, same) -> {
			if (same.size() > 1) {
				same.forEach((user, origin) -> report(Code.DUPLICATE_ADDRESS, origin.element(), feature(origin), Arg.of("address", address), user, same.keySet().stream().filter(u -> !u.equals(user)).collect(Collectors.joining(", "))));
			}
		});
	}

	private static EStructuralFeature feature(Origin origin) {
		return origin instanceof Origin.Set set ? set.feature() : origin.element() instanceof Named ? DesignPackage.Literals.NAMED__NAME : null;
	}
}
