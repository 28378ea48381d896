package org.clusterwright.model.edit;

import java.util.ArrayList;
import java.util.List;

import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.ReplicaHost;
import org.clusterwright.model.values.Address;

/** A DRBD peer's own address that is its node's address on a network follows that one. */
final class PeerAddresses {
	private record Copy(Setting setting, Address address, Node node, Network network) {
	}

	private final List<Copy> copies = new ArrayList<>();

	PeerAddresses(EffectiveCluster cluster) {
		cluster.replication().resources().forEach(resource -> resource.hosts().forEach(host -> add(cluster, host)));
	}

	private void add(EffectiveCluster cluster, ReplicaHost host) {
		if (!host.hasOwnAddress() || !(host.address().orElseThrow().origin().element() instanceof Setting setting)) {
			return;
		}
		Address address = host.address().get().value();
		for (EffectiveNetwork network : cluster.networks().all()) {
			if (cluster.networks().address(host.node(), network, address.version())
					.filter(own -> own.value().equals(address)).isPresent()) {
				copies.add(new Copy(setting, address, host.node().design(), network.design()));
			}
		}
	}

	/** Call it after the edit. */
	void follow(EffectiveCluster now) {
		for (Copy copy : copies) {
			if (Parameters.texts(copy.setting().getValues()).equals(List.of(copy.address().toString()))) {
				now.node(copy.node()).flatMap(node -> now.networks().of(copy.network())
						.flatMap(network -> now.networks().address(node, network, copy.address().version())))
						.map(Effective::value).filter(address -> !address.equals(copy.address()))
						.ifPresent(address -> Parameters.set(copy.setting(), address.toString()));
			}
		}
	}
}
