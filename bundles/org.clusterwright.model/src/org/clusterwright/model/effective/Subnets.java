package org.clusterwright.model.effective;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Route;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;
import org.clusterwright.model.values.IpVersion;

/**
 * Which subnet, gateway and routes each node has. They are the same for all nodes unless a network has
 * {@code routed-subnets}; then a node's address decides.
 */
public final class Subnets {
	/** The parameter of a network that lists its subnets beyond the first. */
	public static final String ROUTED = "routed-subnets";

	private final EffectiveCluster cluster;
	private final Map<Network, List<Effective<Cidr>>> routed = new IdentityHashMap<>();

	Subnets(EffectiveCluster cluster) {
		this.cluster = cluster;
	}

	/** The further subnets of a network. Values that are no subnets are left to the rules. */
	public List<Effective<Cidr>> routed(EffectiveNetwork network) {
		return routed.computeIfAbsent(network.design(), design -> Settings.list(design, ROUTED).stream()
				.filter(_ -> cluster.catalog().spec(design, ROUTED).isPresent())
				.filter(text -> text.value().contains("/") && ValueType.SUBNET.accepts(text.value()))
				.map(text -> text.map(Cidr::parseAny)).toList());
	}

	public boolean isRouted(EffectiveNetwork network, IpVersion version) {
		return routed(network).stream().anyMatch(subnet -> subnet.value().version() == version);
	}

	/** Those in the network's head, then the routed ones. */
	public List<Effective<Cidr>> all(EffectiveNetwork network) {
		List<Effective<Cidr>> routed = routed(network);
		return routed.isEmpty() ? network.subnets()
				: Stream.concat(network.subnets().stream(), routed.stream()).toList();
	}

	public List<Effective<Cidr>> all(EffectiveNetwork network, IpVersion version) {
		return all(network).stream().filter(subnet -> subnet.value().version() == version).toList();
	}

	public Optional<Effective<Cidr>> containing(EffectiveNetwork network, Address address) {
		return all(network).stream().filter(subnet -> subnet.value().contains(address)).findFirst();
	}

	/** The subnet with the node's address; the network's first if none has it, which the rules report. */
	public Optional<Effective<Cidr>> of(EffectiveNode node, EffectiveNetwork network, IpVersion version) {
		return cluster.networks().address(node, network, version).flatMap(own -> containing(network, own.value()))
				.or(() -> network.subnet(version));
	}

	/** The gateway that the node can reach. */
	public Optional<Effective<Address>> gateway(EffectiveNode node, EffectiveNetwork network, IpVersion version) {
		return cluster.networks().gateways(network).stream()
				.filter(gateway -> gateway.value().version() == version && isFor(node, network, gateway.value()))
				.findFirst();
	}

	/** The complete routes whose gateway the node can reach, in the author's order. */
	public List<Route> routes(EffectiveNode node, EffectiveNetwork network) {
		return Statements.all(network.design(), Route.class).stream()
				.filter(route -> route.getDestination() != null && route.getGateway() != null)
				.filter(route -> isFor(node, network, route.getGateway())).toList();
	}

	/** A gateway outside all subnets is for every node: it is link-local, or the rules report it. */
	private boolean isFor(EffectiveNode node, EffectiveNetwork network, Address gateway) {
		Optional<Cidr> own = of(node, network, gateway.version()).map(Effective::value);
		return containing(network, gateway).map(subnet -> own.equals(Optional.of(subnet.value()))).orElse(true);
	}
}
