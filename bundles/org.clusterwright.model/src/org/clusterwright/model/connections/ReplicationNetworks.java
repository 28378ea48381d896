package org.clusterwright.model.connections;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.ReplicaHost;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.values.Address;

/** Says over which networks DRBD replicates. Each host's address decides, and the role only gives its default. */
public record ReplicationNetworks(EffectiveCluster cluster) {
	/** Those of all resources, each once. Empty in a design without DRBD resources. */
	public List<EffectiveNetwork> all() {
		return of(cluster.replication().resources());
	}

	/** Those of the resources that a node has. */
	public List<EffectiveNetwork> on(EffectiveNode node) {
		return of(cluster.replication().resources().stream().filter(resource -> resource.isOn(node)).toList());
	}

	/** In the order of its hosts. Empty if their addresses lie in none of the design's networks. */
	public List<EffectiveNetwork> of(ReplicatedResource resource) {
		return of(List.of(resource));
	}

	private List<EffectiveNetwork> of(List<ReplicatedResource> resources) {
		List<EffectiveNetwork> found = new ArrayList<>();
		for (ReplicatedResource resource : resources) {
			List<EffectiveNetwork> own = resource.hosts().isEmpty()
					? cluster.networks().replicationNetwork().stream().toList()
					: resource.hosts().stream().flatMap(host -> of(host).stream()).toList();
			for (EffectiveNetwork network : own) {
				if (found.stream().noneMatch(known -> known == network)) {
					found.add(network);
				}
			}
		}
		return found;
	}

	/** Absent if its address lies in none of the design's networks. */
	public Optional<EffectiveNetwork> of(ReplicaHost host) {
		if (!host.hasOwnAddress()) {
			return cluster.networks().replicationNetwork();
		}
		Address address = host.address().map(Effective::value).orElseThrow();
		return cluster.networks().all().stream()
				.filter(network -> cluster.subnets().containing(network, address).isPresent()).findFirst();
	}

	/** Whether a resource replicates over the network. */
	public boolean includes(EffectiveNetwork network) {
		return all().stream().anyMatch(used -> used.design() == network.design());
	}

	/** The network's roles that count, with that of replication moved to where the hosts' addresses put it. */
	public List<NetworkRole> roles(EffectiveNetwork network) {
		List<NetworkRole> roles = new ArrayList<>(network.design().getRoles());
		roles.removeIf(role -> !cluster.networks().hasRole(network, role));
		if (cluster.replication().resources().isEmpty()) {
			return roles;
		}
		if (!includes(network)) {
			roles.remove(NetworkRole.REPLICATION);
		} else if (!roles.contains(NetworkRole.REPLICATION)
				&& cluster.networks().replicationNetwork().orElseThrow().design() != network.design()) {
			roles.add(NetworkRole.REPLICATION);
		}
		return roles;
	}
}
