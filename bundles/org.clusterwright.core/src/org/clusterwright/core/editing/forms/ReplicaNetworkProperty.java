package org.clusterwright.core.editing.forms;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.core.editing.facts.DrbdFacts;
import org.clusterwright.core.editing.properties.PeerProperty;
import org.clusterwright.core.editing.properties.Property;
import org.clusterwright.core.editing.properties.SettingProperty;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.dsl.ide.Regions;
import org.clusterwright.dsl.ide.Regions.Region;
import org.clusterwright.model.connections.ReplicationNetworks;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DrbdPeer;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Networks;
import org.clusterwright.model.effective.ReplicaHost;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.util.OnChangeEvictingCache;

/**
 * The network over which a DRBD resource replicates. The language has no word for that: the role gives the default, and
 * a resource leaves it when its peers have addresses on another network.
 */
public record ReplicaNetworkProperty() implements Property {
	private static final String ADDRESS = "address";

	@Override
	public Optional<String> written(EObject owner) {
		if (addresses(owner).isEmpty()) {
			return Optional.empty();
		}
		return Optional.of(networks(clusterOf(owner), owner).orElse("addresses outside the networks"));
	}

	@Override
	public Optional<Effective<String>> effective(EffectiveCluster cluster, EObject owner) {
		String rule = addresses(owner).isEmpty() ? "the roles of the networks" : "the addresses of its peers";
		return networks(cluster, owner).map(names -> Effective.derived(names, owner, rule));
	}

	@Override
	public void write(EObject owner, String text) {
		complaint(owner, text).ifPresent(reason -> {
			throw new RefusedEdit(reason);
		});
		EffectiveCluster cluster = clusterOf(owner);
		EffectiveNetwork network = find(cluster, text).orElseThrow();
		if (network == cluster.networks().replicationNetwork().orElseThrow()) {
			erase(owner);
			return;
		}
		Map<Node, String> addresses = new LinkedHashMap<>();
		for (EffectiveNode host : hosts(cluster, owner)) {
			addresses.put(host.design(), cluster.networks().address(host, network).orElseThrow().value().toString());
		}
		addresses.forEach(peerAddress(owner)::write);
	}

	@Override
	public void erase(EObject owner) {
		for (DrbdPeer peer : Statements.all((Block) owner, DrbdPeer.class)) {
			if (Settings.find(peer, ADDRESS).isPresent()) {
				peerAddress(owner).erase(peer.getNode());
			}
		}
	}

	@Override
	public Optional<String> complaint(EObject owner, String text) {
		EffectiveCluster cluster = clusterOf(owner);
		Optional<EffectiveNetwork> network = find(cluster, text);
		if (network.isEmpty()) {
			return Optional.of("There is no network called '" + text + "'.");
		}
		return hosts(cluster, owner).stream().filter(host -> cluster.networks().address(host, network.get()).isEmpty())
				.findFirst().map(host -> host.name().value() + " has no address on " + text + ". Give it one first.");
	}

	@Override
	public List<Region> regions(EObject owner) {
		return addresses(owner).stream().flatMap(address -> Regions.of(address).stream()).toList();
	}

	@Override
	public String help(EObject owner) {
		return "The network over which this resource replicates. By default, it is the one with the replication role, "
				+ "or else the cluster network. Another one is written as an address for each peer.";
	}

	/** The networks that have addresses. The default is not among them, since choosing nothing means that. */
	@Override
	public List<String> choices(EObject owner) {
		Networks networks = clusterOf(owner).networks();
		return networks.all().stream().filter(network -> !network.subnets().isEmpty())
				.filter(network -> network != networks.replicationNetwork().orElseThrow())
				.map(network -> network.name().value()).toList();
	}

	private static Property peerAddress(EObject resource) {
		return new PeerProperty(((Named) resource).getName(), SettingProperty.of(ADDRESS),
				(_, _) -> Optional.empty());
	}

	private static List<Setting> addresses(EObject resource) {
		return Statements.all((Block) resource, DrbdPeer.class).stream()
				.flatMap(peer -> Settings.find(peer, ADDRESS).stream()).toList();
	}

	private static Optional<String> networks(EffectiveCluster cluster, EObject resource) {
		List<String> names = DrbdFacts.resource(cluster, resource).map(new ReplicationNetworks(cluster)::of)
				.orElse(List.of()).stream().map(network -> network.name().value()).toList();
		return names.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", names));
	}

	private static List<EffectiveNode> hosts(EffectiveCluster cluster, EObject resource) {
		return DrbdFacts.resource(cluster, resource).stream().flatMap(found -> found.hosts().stream())
				.map(ReplicaHost::node).toList();
	}

	private static Optional<EffectiveNetwork> find(EffectiveCluster cluster, String name) {
		return cluster.networks().all().stream().filter(network -> network.name().value().equals(name)).findFirst();
	}

	/** Fields ask on the UI thread. Xtext's cache forgets the values when the model changes. */
	private static EffectiveCluster clusterOf(EObject element) {
		return new OnChangeEvictingCache().get(ReplicaNetworkProperty.class, element.eResource(),
				() -> Stacks.effective((Cluster) EcoreUtil.getRootContainer(element)));
	}
}
