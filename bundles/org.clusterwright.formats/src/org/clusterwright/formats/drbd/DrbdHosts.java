package org.clusterwright.formats.drbd;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.formats.nodenames.MachineNames;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.guesses.ImportGuess;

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

	/** Finds the nodes of one resource's hosts, each by name with its address, and says which are guesses. */
	void assign(Map<String, String> hosts, FoundFile file) {
		for (String name : match(hosts)) {
			ImportGuess.NODE_NAMES.addTo(draft.design());
			draft.note(file, 0, 0, ImportNote.Kind.MISSING, "the cluster has no node " + name + ", so it was taken "
					+ "for another name of " + found.get(name).getName() + "; check that");
		}
	}

	/** One of these hosts, by name with its address, that the cluster's own list of nodes lacks. */
	Optional<String> outsider(Map<String, String> hosts) {
		match(hosts);
		return hosts.keySet().stream().filter(name -> !found.containsKey(name) && areNodesListed()).findFirst();
	}

	/** As opposed to nodes that only the files of single machines have named. */
	private boolean hasMembers() {
		return known.nodes().stream()
				.allMatch(node -> node.id().isSet() || !draft.linkAddresses(node.design()).isEmpty());
	}

	private boolean areNodesListed() {
		return known.nodes().size() > 1 && hasMembers() && !ImportGuess.in(draft.design()).contains(ImportGuess.NODES);
	}

	/** Returns the hosts whose nodes are guesses. */
	private List<String> match(Map<String, String> hosts) {
		hosts.forEach((name, address) -> found.computeIfAbsent(name, n -> existing(name, address).orElse(null)));
		List<String> open = hosts.keySet().stream().filter(name -> !found.containsKey(name)).sorted().toList();
		for (String name : open) {
			List<Node> alike = free().stream().filter(node -> MachineNames.areAlike(node.getName(), name)).toList();
			if (alike.size() == 1) {
				found.put(name, alike.getFirst());
			}
		}
		// Where DRBD uses the cluster's own names, another name is another machine.
		List<String> rest = open.stream().filter(name -> !found.containsKey(name)).toList();
		if (!rest.isEmpty() && rest.size() <= free().size() && hasMembers()
				&& hosts.keySet().stream().allMatch(name -> draft.node(name).isEmpty())) {
			rest.forEach(name -> found.put(name, free().getFirst()));
		}
		return open.stream().filter(found::containsKey).toList();
	}

	private List<Node> free() {
		return known.nodes().stream().map(EffectiveNode::design).filter(node -> !found.containsValue(node))
				.sorted(Comparator.comparing(Node::getName)).toList();
	}

	/** By the addresses of corosync's links, and by the hosts files. */
	private Optional<Node> byAlias(String name, String address) {
		Set<String> aliases = MachineNames.withAliases(List.of(name, address),
				draft.hostsFiles().stream().map(FoundFile::text).toList());
		return first(node -> aliases.contains(node.hostName().value())
				|| !Collections.disjoint(aliases, draft.linkAddresses(node.design())));
	}

	private Optional<Node> existing(String name, String address) {
		return draft.node(name).or(() -> first(node -> node.systemName().value().equals(name))).or(() -> first(node -> hasAddress(node, address)))
				.or(() -> first(node -> shortName(node.name().value()).equalsIgnoreCase(shortName(name))))
				.or(() -> byAlias(name, address));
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
