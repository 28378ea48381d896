package org.clusterwright.core.editing.edits;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.LongStream;

import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.design.NodeAddress;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.NetworkOwner;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;

/** The name, subnet and addresses of a new network. */
public final class NewNetwork {
	private static final int USUAL_PREFIX = 24;

	private final Cluster design;
	private final NextFree free;
	private final EffectiveCluster cluster;

	public NewNetwork(Cluster design) {
		this.design = design;
		free = new NextFree(design);
		cluster = free.effective();
	}

	/** Whether the design has no network yet. Corosync uses the first one, whatever it is meant for. */
	public boolean isFirst() {
		return cluster.networks().all().isEmpty();
	}

	/** What it can be for. A role takes traffic from another network, so none is suggested. */
	public SequencedMap<String, Optional<NetworkRole>> uses() {
		SequencedMap<String, Optional<NetworkRole>> uses = new LinkedHashMap<>();
		if (isFirst()) {
			uses.put("Cluster traffic (corosync)", Optional.of(NetworkRole.CLUSTER));
			return uses;
		}
		uses.put("Clients, guests or other traffic", Optional.empty());
		uses.put("Storage replication (DRBD)", Optional.of(NetworkRole.REPLICATION));
		uses.put("Cluster traffic (corosync)", Optional.of(NetworkRole.CLUSTER));
		if (Stacks.resources(cluster).isPresent()) {
			uses.put("A second link for corosync", Optional.of(NetworkRole.RING1));
		}
		uses.put("Live migration of guests", Optional.of(NetworkRole.MIGRATION));
		return uses;
	}

	/** Adds the network alone, with a name that suits its role. */
	public Network begin(Optional<NetworkRole> role) {
		if (isFirst() && Settings.find(design, "imported-from").isPresent()) {
			throw new RefusedEdit("The nodes' networks were not imported, so corosync would move to this one. Import "
					+ "the cluster again, from the nodes themselves or with a copy of their /etc.");
		}
		Network network = DesignFactory.eINSTANCE.createNetwork();
		network.setName(role.map(one -> one == NetworkRole.REPLICATION ? "storage" : one.getLiteral())
				.map(name -> NextFree.unused(design, Literals.NETWORK, name.equals("ring1") ? "link1" : name))
				.orElseGet(() -> NextFree.first("net", NextFree.names(design, Literals.NETWORK))));
		return Insertions.put(design, network);
	}

	/** A private subnet that holds nothing of the design, not even a device behind a router. */
	public Optional<Cidr> freeSubnet() {
		for (int second = 30; second < 255; second += 10) {
			Cidr subnet = Cidr.parse("10." + second + ".0.0/" + USUAL_PREFIX);
			if (free.addresses().stream().noneMatch(subnet::contains) && cluster.networks().all().stream()
					.flatMap(other -> other.subnets().stream()).noneMatch(other -> other.value().overlaps(subnet))) {
				return Optional.of(subnet);
			}
		}
		return Optional.empty();
	}

	/** The first node's address in a subnet. It ends as that on the cluster's network does, if there is room. */
	public Address firstAddress(Cidr subnet) {
		Optional<EffectiveNetwork> other = cluster.networks().clusterNetwork();
		long host = other.flatMap(network -> cluster.nodes().stream().findFirst()
				.flatMap(node -> cluster.networks().address(node, network)))
				.map(address -> address.value().bits() & 0xFF).orElse(1L);
		boolean fits = host > 0 && subnet.isHost(subnet.network().plus(host + cluster.nodes().size()));
		return subnet.network().plus(fits ? host : 1);
	}

	/** Gives the nodes consecutive addresses, in the shortest way that the language has. */
	public void number(Network network, Address first) {
		List<Long> ids = cluster.nodes().stream().map(node -> node.id().value()).toList();
		List<Address> addresses = LongStream.range(0, ids.size()).mapToObj(first::plus).toList();
		for (Address address : addresses) {
			if (!network.getSubnet().isHost(address)) {
				throw new RefusedEdit(address + " is not a host address in " + network.getSubnet() + ".");
			}
		}
		if (!NetworkOwner.isExternal(network)
				&& addresses.equals(ids.stream().map(network.getSubnet().network()::plus).toList())) {
			return;
		}
		Optional<String> rule = addressRule(ids, addresses);
		rule.ifPresent(text -> Parameters.set(network, "addresses", text));
		for (int i = 0; rule.isEmpty() && i < ids.size(); i++) {
			NodeAddress own = DesignFactory.eINSTANCE.createNodeAddress();
			own.setNetwork(network);
			own.setAddress(addresses.get(i));
			Insertions.put(cluster.nodes().get(i).design(), own);
		}
	}

	/** The value of {@code addresses} that gives the nodes with these IDs these addresses, if there is one. */
	public static Optional<String> addressRule(List<Long> ids, List<Address> addresses) {
		return addresses.stream().findFirst().map(first -> first.toString().replaceFirst("1$", "{id}"))
				.filter(rule -> rule.contains("{id}") && ids.stream().map(id -> rule.replace("{id}", id.toString()))
						.toList().equals(addresses.stream().map(Address::toString).toList()));
	}
}
