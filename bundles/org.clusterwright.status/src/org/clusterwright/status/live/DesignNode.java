package org.clusterwright.status.live;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.Regions;
import org.clusterwright.model.catalog.SshHop;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Settings;
import org.eclipse.xtext.EcoreUtil2;

/**
 * What a design says of a node that matters for reaching it.
 *
 * @param address   on the cluster's own network
 * @param addresses by the name of the network
 * @param route     the jump hosts and then the node itself; empty if the design does not say
 */
public record DesignNode(String name, Optional<String> address, Map<String, String> addresses, List<SshHop> route) {
	/** Without a route. */
	public DesignNode(String name, Optional<String> address, Map<String, String> addresses) {
		this(name, address, addresses, List.of());
	}

	/** All nodes, in the author's order. */
	public static List<DesignNode> of(EffectiveCluster cluster) {
		return cluster.nodes().stream().map(node -> {
			Map<String, String> addresses = new LinkedHashMap<>();
			cluster.networks().all().forEach(n -> cluster.networks().address(node, n).ifPresent(a -> addresses.put(n.name().value(), a.value().toString())));
			return new DesignNode(node.name().value(), cluster.networks().clusterNetwork().flatMap(n -> cluster.networks().address(node, n)).map(a -> a.value().toString()), addresses,
					Settings.list(node.design(), SshHop.KEY).stream().flatMap(hop -> SshHop.parse(hop.value()).stream()).toList());
		}).toList();
	}

	/** The name of the node that a place of the text speaks of: one that is referred to there, or in whose block it is. */
	public static Optional<String> nameAt(ClusterSnapshot state, int offset) {
		ParsedDesign design = state.design();
		return ElementsInText.referenced(design, offset).filter(Node.class::isInstance).or(() -> Regions.elementAt(design, offset).map(e -> EcoreUtil2.getContainerOfType(e, Node.class))).map(n -> ((Node) n).getName());
	}
}
