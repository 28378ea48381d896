package org.clusterwright.apply.step;

import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;

/** What must be true of the nodes for a step to go on. */
public interface Precondition {
	/** A clause, such as "node1 runs no service". */
	String text();

	RefusalCode code();

	/**
	 * Why it does not hold and what to do, in sentences. Empty only if the state shows that it holds.
	 *
	 * @param state has every node of the design
	 */
	Optional<String> violation(ClusterState state);

	/**
	 * How often the nodes are asked, a few seconds apart, before a violation counts. Pacemaker is idle for a moment
	 * while it waits for a promotion score, so one look may come too early.
	 */
	default int looks() {
		return 4;
	}

	/** For a written procedure, the command that shows whether it holds. */
	default String showCommand() {
		return switch (code()) {
			case QUORUM_LOSS, CANNOT_RETURN -> "corosync-quorumtool -s";
			case LAST_COPY, STALE_COPY, NOT_IN_SYNC -> "drbdadm status";
			case STORAGE, FILES_LEFT -> "lsblk -o NAME,SIZE,FSTYPE,PARTLABEL,MOUNTPOINT";
			default -> "crm_mon -1 -rfA";
		};
	}

	/** Whether further looks would only prolong an outage. */
	default boolean isHopeless(ClusterState state) {
		return false;
	}

	/** What the cluster is still working on, as a sentence. That is waited for much longer, and is no violation. */
	default Optional<String> awaited(ClusterState state) {
		return Optional.empty();
	}

	/** What it lets pass without knowing, in sentences for the result. */
	default List<String> doubts(ClusterState state) {
		return List.of();
	}
}
