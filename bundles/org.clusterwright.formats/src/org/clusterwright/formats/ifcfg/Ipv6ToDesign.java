package org.clusterwright.formats.ifcfg;

import org.clusterwright.formats.NativeChange.DesignChange;
import org.clusterwright.formats.NativeChange.Reach;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.NodeAddress;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.NetworkValues;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Networks;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;
import org.clusterwright.model.values.IpVersion;
import org.eclipse.emf.ecore.EObject;

/** How the design expresses an edited IPV6ADDR or IPV6_DEFAULTGW. Throws IllegalArgumentException, with a message for the user, for a bad value. */
final class Ipv6ToDesign {
	private final Networks networks;
	private final EffectiveNode node;
	private final EffectiveNetwork network;

	Ipv6ToDesign(EffectiveCluster cluster, EffectiveNode node, EffectiveNetwork network) {
		this.networks = cluster.networks();
		this.node = node;
		this.network = network;
	}

	/** A new prefix changes the subnet, for all nodes. If the address is still not the one typed, the next round of the search sets it. */
	DesignChange address(String text) {
		Address address = IpVersion.V6.parse(text.replaceFirst("/.*", ""));
		Cidr subnet = Cidr.around(text.contains("/") ? text : text + "/64"); // the default of ifup-ipv6
		if (network.subnet(IpVersion.V6).filter(s -> s.value().equals(subnet)).isEmpty()) {
			return forAllNodes("IPv6 subnet " + subnet, () -> NetworkValues.setSubnet(network.design(), subnet));
		}
		EObject written = networks.address(node, network, IpVersion.V6).map(a -> a.origin().element()).orElse(null);
		return new DesignChange(Reach.HERE, "node " + node.name().value() + ": address on " + network.name().value() + " " + address, () -> {
			NodeAddress statement = written instanceof NodeAddress own ? own : Insertions.put(node.design(), DesignFactory.eINSTANCE.createNodeAddress());
			statement.setNetwork(network.design());
			statement.setAddress(address);
		});
	}

	DesignChange gateway(String text) {
		Address gateway = IpVersion.V6.parse(text);
		return forAllNodes("gateway " + gateway, () -> NetworkValues.setGateway(network.design(), gateway));
	}

	private DesignChange forAllNodes(String what, Runnable change) {
		return new DesignChange(Reach.WIDER, "network " + network.name().value() + ": " + what + " on every node", change);
	}
}
