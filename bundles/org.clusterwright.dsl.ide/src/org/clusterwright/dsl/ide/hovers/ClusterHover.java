package org.clusterwright.dsl.ide.hovers;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

import org.clusterwright.model.connections.ReplicationNetworks;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.Quorum;

/** The cluster as a whole: its identity on the wire, and its votes. */
final class ClusterHover {
	private ClusterHover() {
	}

	static String cluster(EffectiveCluster cluster, HoverCardBuilder facts) {
		Quorum quorum = cluster.quorum();
		facts.add("Version", cluster.version()).add("Stack", cluster.stackName()).add("Domain", cluster.domain());
		facts.add("Nodes", cluster.nodes().stream().map(n -> n.name().value()).collect(Collectors.joining(", ")));
		facts.add("Cluster ID", Optional.of(quorum.clusterId()).filter(id -> id.value() != 0)).add("Multicast", quorum.multicast()).add("Port", quorum.port());
		Effective<Boolean> twoNode = quorum.twoNode();
		facts.add("Two-node mode", twoNode.value() ? "yes" : "no", twoNode.origin()).add("Expected votes", quorum.expectedVotes());
		facts.add("Quorum", quorum.quorum() + " of " + quorum.totalVotes() + " votes");
		facts.add("Cluster network", cluster.networks().clusterNetwork().map(n -> n.name().value()).orElse(""));
		List<EffectiveNetwork> replication = cluster.replication().resources().isEmpty() ? cluster.networks().replicationNetwork().stream().toList()
				: new ReplicationNetworks(cluster).all();
		facts.add("Replication network", replication.stream().map(n -> n.name().value()).collect(Collectors.joining(", ")));
		return "A cluster design";
	}
}
