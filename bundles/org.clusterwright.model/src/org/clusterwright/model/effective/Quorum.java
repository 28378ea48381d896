package org.clusterwright.model.effective;

import java.util.Optional;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.values.Address;

/** Votes, and the cluster's identity on the wire. */
public interface Quorum {
	/** The quorum disk's section. */
	Optional<Section> disk();

	/** Whether one node of two goes on alone: written, or because there are two nodes of one vote and no quorum disk. */
	Effective<Boolean> twoNode();

	/** The votes that the configuration names as expected; absent where the sum of the nodes' votes is meant. */
	Optional<Effective<Long>> expectedVotes();

	/** Votes of the quorum disk, where there is one. */
	Optional<Effective<Long>> diskVotes();

	long nodeVotes();

	/** Votes of all nodes and the quorum disk. */
	default long totalVotes() {
		return nodeVotes() + diskVotes().map(Effective::value).orElse(0L);
	}

	/** Votes that must be present for the cluster to work. */
	long quorum();

	/** The number of the cluster on the wire: written, or predicted. */
	Effective<Long> clusterId();

	/** The multicast address: written, or predicted from the cluster's number; absent where corosync does not send multicast. */
	Optional<Effective<Address>> multicast();

	/** The UDP port that corosync receives on; it also sends from the port below. */
	Effective<Long> port();
}
