package org.clusterwright.dsl.validation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Route;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.NetworkOwner;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Subnets;
import org.clusterwright.model.failure.CloudAddresses;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;
import org.clusterwright.model.values.IpVersion;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.validation.Check;

/** Networks whose nodes are in different subnets. */
public class RoutedNetworkChecks extends DslChecks {
	@Check
	public void routedSubnetsFitTheNetwork(Network design) {
		EffectiveCluster cluster = effective(design);
		EffectiveNetwork network = cluster.networks().of(design).orElse(null);
		if (network == null || catalog(design).spec(design, Subnets.ROUTED).isEmpty()) {
			return;
		}
		List<Effective<String>> texts = Settings.list(design, Subnets.ROUTED);
		for (int i = 0; i < texts.size(); i++) {
			String text = texts.get(i).value();
			EObject setting = texts.get(i).origin().element();
			if (!ValueType.SUBNET.accepts(text)) {
				continue; // reported against the catalog
			}
			if (!text.contains("/")) {
				reportAt(Code.BAD_VALUE, setting, DesignPackage.Literals.SETTING__VALUES, i, Subnets.ROUTED,
						"'" + text + "' needs a prefix length, as in 10.0.2.0/24");
			} else if (network.subnet(IpVersion.of(text)).isEmpty()) {
				reportAt(Code.IP_VERSION_MISMATCH, setting, DesignPackage.Literals.SETTING__VALUES, i, text,
						IpVersion.of(text),
						"the network '" + design.getName() + "' has no " + IpVersion.of(text) + " subnet");
			}
		}
		for (IpVersion version : IpVersion.values()) {
			if (cluster.subnets().isRouted(network, version) && network.subnet(version).isPresent()) {
				subnets(cluster, network, version);
			}
		}
	}

	private void subnets(EffectiveCluster cluster, EffectiveNetwork network, IpVersion version) {
		Map<Cidr, List<EffectiveNode>> nodes = nodesBySubnet(cluster, cluster.nodes(), network, version);
		for (Effective<Cidr> subnet : cluster.subnets().all(network, version)) {
			if (!nodes.containsKey(subnet.value())) {
				reportOrigin(Code.SUBNET_WITHOUT_NODE, subnet.origin(), subnet.value(), network.name().value());
			}
			cluster.networks().gateways(network).stream().filter(gateway -> subnet.value().contains(gateway.value()))
					.skip(1).limit(1).forEach(second -> reportOrigin(Code.BAD_VALUE, second.origin(), "gateway",
							subnet.value() + " has more than one; list one for each subnet"));
		}
		if (!NetworkOwner.isExternal(network.design())) {
			nodes.forEach((from, senders) -> nodes.forEach((to, receivers) -> {
				if (!from.equals(to) && !hasRoute(cluster, senders.getFirst(), receivers, network, version)) {
					report(Code.NO_ROUTE_TO_PEER, network.design(), DesignPackage.Literals.NAMED__NAME,
							from, to, network.name().value());
				}
			}));
		}
	}

	private static Map<Cidr, List<EffectiveNode>> nodesBySubnet(EffectiveCluster cluster, List<EffectiveNode> nodes,
			EffectiveNetwork network, IpVersion version) {
		Map<Cidr, List<EffectiveNode>> found = new LinkedHashMap<>();
		for (EffectiveNode node : nodes) {
			cluster.networks().address(node, network, version)
					.flatMap(address -> cluster.subnets().containing(network, address.value()))
					.ifPresent(subnet -> found.computeIfAbsent(subnet.value(), _ -> new ArrayList<>()).add(node));
		}
		return found;
	}

	private static boolean hasRoute(EffectiveCluster cluster, EffectiveNode from, List<EffectiveNode> to,
			EffectiveNetwork network, IpVersion version) {
		if (cluster.subnets().gateway(from, network, version).isPresent()
				&& cluster.networks().defaultRoute(network).filter(Effective::value).isPresent()) {
			return true;
		}
		List<Route> routes = cluster.subnets().routes(from, network);
		return to.stream().flatMap(peer -> cluster.networks().address(peer, network, version).stream())
				.allMatch(address -> routes.stream().anyMatch(r -> r.getDestination().contains(address.value())));
	}

	@Check
	public void floatingAddressesCanMove(Cluster design) {
		EffectiveCluster cluster = effective(design);
		Map<EffectiveResource, Address> floating = cluster.services().floatingAddresses();
		for (EffectiveService service : cluster.services().all()) {
			service.all().stream().map(cluster.services()::definition).filter(floating::containsKey)
					.forEach(ip -> staysInItsSubnet(cluster, service, ip, floating.get(ip)));
		}
	}

	private void staysInItsSubnet(EffectiveCluster cluster, EffectiveService service, EffectiveResource ip,
			Address address) {
		for (EffectiveNetwork network : cluster.networks().all()) {
			cluster.subnets().containing(network, address).map(Effective::value).ifPresent(subnet -> {
				Map<Cidr, List<EffectiveNode>> others = nodesBySubnet(cluster, service.nodes(), network,
						address.version());
				others.remove(subnet);
				if (!others.isEmpty() && !CloudAddresses.of(cluster).isRouted(address)) {
					report(Code.FLOATING_ADDRESS_ACROSS_SUBNETS, ip.design(), DesignPackage.Literals.NAMED__NAME,
							address, subnet, Wording.nodes(others.values().stream().flatMap(List::stream).toList()));
				}
			});
		}
	}
}
