package org.clusterwright.model.effective;

import java.util.Optional;
import org.clusterwright.model.design.DrbdPeer;
import org.clusterwright.model.values.Address;

/** A host of a DRBD resource. {@code address} is absent where the node has none on the replication network. */
public record ReplicaHost(EffectiveNode node, Optional<DrbdPeer> peer, Optional<Effective<Address>> address, Effective<Long> port) {
	/** The name after {@code on}: what uname -n prints. */
	public Effective<String> name() {
		return peer.flatMap(p -> Settings.text(p, "uname")).orElse(node.uname());
	}
}
