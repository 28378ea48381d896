package org.clusterwright.model.failure;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Address;

/**
 * The links of the finished corosync.conf, or on EL6 the rings of the design.
 *
 * @param unplaced an address of each link that is on none of the design's networks
 */
record CorosyncLinks(List<EffectiveNetwork> networks, List<String> unplaced) {
	static CorosyncLinks of(EffectiveCluster cluster) {
		Map<String, String> links = new TreeMap<>();
		Stacks.corosync(cluster).stream().flatMap(ConfigElement::all).filter(section -> section.tag().equals("node"))
				.forEach(node -> node.attributes().forEach((key, value) -> links.putIfAbsent(key, value.value())));
		links.keySet().removeIf(key -> !key.matches("ring[0-7]_addr"));
		List<EffectiveNetwork> all = cluster.networks().all();
		if (links.isEmpty()) {
			return new CorosyncLinks(all.stream().filter(cluster.networks()::isRing).toList(), List.of());
		}
		List<EffectiveNetwork> found = new ArrayList<>();
		List<String> unplaced = new ArrayList<>();
		links.forEach((key, host) -> network(cluster, key, host).ifPresentOrElse(found::add, () -> unplaced.add(host)));
		return new CorosyncLinks(all.stream().filter(found::contains).toList(), unplaced);
	}

	private static Optional<EffectiveNetwork> network(EffectiveCluster cluster, String key, String host) {
		Optional<Address> address = AddressOwners.address(host)
				.or(() -> cluster.addressOwners().of(host).map(AddressOwners.Owner::address));
		if (address.isPresent()) {
			return cluster.networks().all().stream()
					.filter(network -> cluster.subnets().containing(network, address.get()).isPresent()).findFirst();
		}
		// Only DNS knows the name, so the role has to tell.
		return key.equals("ring0_addr") ? cluster.networks().clusterNetwork()
				: cluster.networks().withRole(NetworkRole.RING1).filter(_ -> key.equals("ring1_addr"));
	}
}
