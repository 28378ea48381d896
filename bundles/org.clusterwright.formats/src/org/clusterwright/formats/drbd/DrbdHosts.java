package org.clusterwright.formats.drbd;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;

/** Finds the node behind a host of DRBD. DRBD goes by uname -n, and cluster.conf often by another name of the same machine. */
final class DrbdHosts {
	private final DesignDraft draft;
	private final EffectiveCluster known;
	private final Map<String, Node> found = new HashMap<>();

	DrbdHosts(DesignDraft draft) {
		this.draft = draft;
		this.known = draft.effective();
	}

	/** The node with this name, address or short name, or else a new one. */
	Node find(String name, String address) {
		return found.computeIfAbsent(name, n -> existing(name, address).orElseGet(() -> add(name)));
	}

	/** One of these hosts, by name with its address, that the cluster's own list of nodes lacks. With fewer than two matches, the names may only differ. */
	Optional<String> outsider(Map<String, String> hosts) {
		List<String> others = hosts.keySet().stream().filter(name -> existing(name, hosts.get(name)).isEmpty()).toList();
		return others.stream().findFirst().filter(name -> hosts.size() - others.size() > 1 && known.nodes().stream().allMatch(node -> node.id().isSet()));
	}

	private Optional<Node> existing(String name, String address) {
		return draft.node(name).or(() -> first(node -> node.systemName().value().equals(name))).or(() -> first(node -> hasAddress(node, address)))
				.or(() -> first(node -> shortName(node.name().value()).equals(shortName(name))));
	}

	private Optional<Node> first(Predicate<EffectiveNode> test) {
		return known.nodes().stream().filter(n -> !found.containsValue(n.design())).filter(test).findFirst().map(EffectiveNode::design);
	}

	private boolean hasAddress(EffectiveNode node, String address) {
		return known.networks().all().stream().flatMap(n -> known.networks().address(node, n).stream()).anyMatch(a -> a.value().toString().equals(address));
	}

	private static String shortName(String name) {
		return name.replaceFirst("\\..*", "");
	}

	private Node add(String name) {
		Node node = DesignFactory.eINSTANCE.createNode();
		node.setName(known.domain().filter(d -> name.equals(shortName(name) + "." + d.value())).isPresent() ? shortName(name) : name);
		return Insertions.put(draft.design(), node);
	}
}
