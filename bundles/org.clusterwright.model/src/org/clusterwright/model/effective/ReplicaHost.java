package org.clusterwright.model.effective;

import java.util.Optional;

import org.clusterwright.model.design.DrbdPeer;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Counts;

/** A host of a DRBD resource. {@code address} is absent where the node has none on the replication network. */
public record ReplicaHost(EffectiveNode node, Optional<DrbdPeer> peer, Optional<Effective<Address>> address, Effective<Long> port) {
	/** In place of a disk, for a host that has none. */
	public static final String NO_DISK = "none";
	private static final int NODE_IDS = 32;

	/** The name after {@code on}: what uname -n prints. */
	public Effective<String> name() {
		return peer.flatMap(p -> Settings.text(p, "uname")).orElse(node.systemName());
	}

	/** DRBD 9 stores it in the metadata, so it follows the node's id and never the order of the hosts. */
	public Effective<Long> nodeId() {
		return peer.flatMap(p -> Settings.parsed(p, "node-id", Counts::parse))
				.orElseGet(() -> Effective.derived(node.id().value() % NODE_IDS, node.design(), "the node's id, modulo " + NODE_IDS, node.id().origin()));
	}

	/** Whether the design sets its address, which otherwise is the node's on the replication network. */
	public boolean hasOwnAddress() {
		return peer.flatMap(p -> Settings.parsed(p, "address", Address::parseAny)).isPresent();
	}

	/** Whether it keeps no copy, like a quorum tiebreaker. */
	public boolean isDiskless() {
		return peer.filter(p -> NO_DISK.equals(p.getDisk())).isPresent();
	}
}
