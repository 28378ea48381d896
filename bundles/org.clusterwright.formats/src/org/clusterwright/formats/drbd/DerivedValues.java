package org.clusterwright.formats.drbd;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DrbdPeer;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.DrbdVolume;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.DrbdLayout;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Counts;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Removes from imported resources what the design derives anyway. */
final class DerivedValues {
	private final DesignDraft draft;
	private final Drbd drbd;
	private final List<DrbdResource> resources;

	DerivedValues(DesignDraft draft, Drbd drbd) {
		this.draft = draft;
		this.drbd = drbd;
		this.resources = Statements.all(drbd, DrbdResource.class);
	}

	/** What depends on the drbd block alone. */
	void shortenResources() {
		if (resources.isEmpty()) {
			return;
		}
		numbers("minor", resources.stream().<Block>flatMap(r -> Statements.first(r, DrbdVolume.class).isEmpty() ? Stream.of(r)
				: Statements.all(r, DrbdVolume.class).stream()).toList());
		numbers("port", resources);
		if (resources.stream().map(r -> Settings.find(r, DrbdLayout.KEY).map(s -> Parameters.texts(s.getValues()))).distinct().count() == 1) {
			Settings.find(resources.get(0), DrbdLayout.KEY).ifPresent(layout -> Insertions.put(drbd, layout));
			resources.forEach(r -> Parameters.unset(r, DrbdLayout.KEY));
		}
	}

	/** A number is derived if it is the next free one when its resource's turn comes. */
	private void numbers(String key, List<? extends Block> blocks) {
		List<Long> numbers = blocks.stream().map(r -> Settings.parsed(r, key, Counts::parse).map(Effective::value).orElse(-1L)).toList();
		long next = draft.effective().replication().first("first-" + key);
		if (numbers.size() > 1 && numbers.get(0) != next && numbers.get(1) == numbers.get(0) + 1) {
			next = numbers.get(0);
			Parameters.set(drbd, "first-" + key, String.valueOf(next));
		}
		Set<Long> taken = new HashSet<>();
		for (int i = 0; i < numbers.size(); i++) {
			while (taken.contains(next)) {
				next++;
			}
			if (numbers.get(i) == next && numbers.lastIndexOf(next) == i) {
				Parameters.unset(blocks.get(i), key);
			}
			taken.add(numbers.get(i));
		}
	}

	/** Gives the replication role to the first network that DRBD uses. */
	void markNetwork() {
		List<Network> networks = Statements.all(draft.design(), Network.class);
		if (networks.stream().noneMatch(n -> n.getRoles().contains(NetworkRole.REPLICATION))) {
			peers().flatMap(p -> Settings.parsed(p, "address", Address::parse).stream())
					.flatMap(a -> networks.stream().filter(n -> n.getSubnet() != null && n.getSubnet().contains(a.value()))).findFirst()
					.ifPresent(n -> n.getRoles().add(NetworkRole.REPLICATION));
		}
	}

	/** What depends on the nodes and networks, once they are all known. */
	void shortenPeers() {
		EffectiveCluster cluster = draft.effective();
		for (DrbdPeer peer : peers().toList()) {
			EffectiveNode node = cluster.node(peer.getNode()).orElseThrow();
			unset(peer, "uname", node.systemName().value());
			unset(peer, "node-id", String.valueOf(node.id().value()));
			cluster.networks().replicationNetwork().flatMap(n -> cluster.networks().address(node, n)).ifPresent(a -> unset(peer, "address", a.value().toString()));
			if (peer.getStatements().isEmpty() && peer.getDisk() == null) {
				EcoreUtil.remove(peer);
			}
		}
		if (cluster.nodes().size() == 2) {
			// A mesh lists the hosts in their order.
			resources.stream().filter(r -> !DrbdLayout.MESH.appliesTo(r)).forEach(r -> r.getHosts().clear());
		}
	}

	private Stream<DrbdPeer> peers() {
		return resources.stream().flatMap(r -> Statements.all(r, DrbdPeer.class).stream());
	}

	private static void unset(Block block, String key, String derived) {
		Settings.text(block, key).filter(t -> t.value().equals(derived)).ifPresent(t -> Parameters.unset(block, key));
	}
}
