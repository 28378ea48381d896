package org.clusterwright.model.effective;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;
import org.clusterwright.model.values.IpVersion;

/**
 * Whom a port between the nodes admits on a network: the IPv4 addresses from which the nodes may send there, and the
 * hosts that the design lists as peers. Where those addresses are not known, it is the whole subnet.
 */
public final class NodeSenders {
	/** How a program comes by the address that it sends from. */
	public enum Sender {
		/** It binds its node's own address, as corosync and dlm do. */
		BOUND,
		/** It leaves the choice to the kernel. */
		UNBOUND,
		/** A resource may bind a floating address, and may run on a remote node. */
		RESOURCE,
		/** It binds an address that the design does not have. */
		UNKNOWN
	}

	private final EffectiveCluster cluster;
	private List<AgentNeeds> agents;

	NodeSenders(EffectiveCluster cluster) {
		this.cluster = cluster;
	}

	/** Addresses and subnets, each of them once. */
	public List<Effective<String>> on(EffectiveNetwork network, Sender sender) {
		if (network.subnet().isEmpty()) {
			return List.of();
		}
		List<Effective<String>> found = new ArrayList<>();
		if (!areKnown(network, sender)) {
			cluster.subnets().all(network, IpVersion.V4).forEach(subnet -> found.add(subnet.map(String::valueOf)));
		} else {
			found.addAll(Firewall.nodeAddresses(cluster, network));
			if (sender != Sender.BOUND) {
				agents().forEach(agent -> addFloating(agent, network, sender, found));
			}
			if (sender == Sender.RESOURCE) {
				cluster.stack().remoteNodes(cluster).stream().flatMap(name -> address(name).stream())
						.filter(address -> cluster.subnets().containing(network, address.value()).isPresent()
								&& !address.value().isIpv6())
						.forEach(address -> found.add(address.map(String::valueOf)));
			}
		}
		found.addAll(cluster.firewall().peers());
		Map<String, Effective<String>> distinct = new LinkedHashMap<>();
		found.forEach(source -> distinct.putIfAbsent(source.value(), source));
		return List.copyOf(distinct.values());
	}

	/** Whether the design has the address of every such sender on the network. */
	public boolean areKnown(EffectiveNetwork network, Sender sender) {
		// No change loads EL6's firewall, so the running rules must already admit a node that is yet to be added.
		return cluster.stack().name().family() == StackFamily.PACEMAKER && sender != Sender.UNKNOWN
				&& cluster.nodes().stream().allMatch(node -> isKnown(node, network))
				&& (sender != Sender.RESOURCE
						|| cluster.stack().remoteNodes(cluster).stream().allMatch(name -> address(name).isPresent()));
	}

	/**
	 * Where others configure the network, an address that is only derived from the node's ID is a guess. It is none if
	 * the design's /etc/hosts has the nodes call each other there.
	 */
	private boolean isKnown(EffectiveNode node, EffectiveNetwork network) {
		Optional<Effective<Address>> address = cluster.networks().address(node, network);
		return address.isPresent() && (address.get().isSet()
				|| cluster.networks().addressRule(network, IpVersion.V4).isPresent()
				|| !NetworkOwner.isExternal(network.design()) && (cluster.manages(ManagedPart.NETWORK)
						|| cluster.manages(ManagedPart.HOSTS) || !cluster.manages(ManagedPart.FIREWALL)));
	}

	/**
	 * The kernel sends from a floating address only if a route names it. Agents make such routes, and so does an
	 * address whose prefix is not that of its subnet.
	 */
	private void addFloating(AgentNeeds agent, EffectiveNetwork network, Sender sender, List<Effective<String>> found) {
		List<String> keys = Stream.of("holds", "sends-from")
				.flatMap(fact -> AgentNeeds.facts(agent.agent(), fact).stream()).toList();
		for (String key : keys) {
			Optional<Address> address = agent.parameter(key).flatMap(AddressOwners::address).filter(a -> !a.isIpv6());
			Optional<Cidr> subnet = address.flatMap(a -> cluster.subnets().containing(network, a))
					.map(Effective::value);
			if (subnet.isPresent() && (sender == Sender.RESOURCE || agent.has("sends-from", key)
					|| hasOwnRoute(agent, subnet.get()))) {
				found.add(agent.parameters().get(key).map(_ -> address.get().toString()));
			}
		}
	}

	private static boolean hasOwnRoute(AgentNeeds address, Cidr subnet) {
		return address.parameter("cidr_netmask").filter(mask -> !mask.equals(String.valueOf(subnet.prefix()))
				&& !mask.equals(subnet.netmask().toString())).isPresent();
	}

	private Optional<Effective<Address>> address(Effective<String> name) {
		return AddressOwners.address(name.value())
				.or(() -> cluster.addressOwners().of(name.value()).map(AddressOwners.Owner::address))
				.map(address -> name.map(_ -> address));
	}

	private List<AgentNeeds> agents() {
		if (agents == null) {
			agents = cluster.stack().agentNeeds(cluster);
		}
		return agents;
	}
}
