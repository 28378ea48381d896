package org.clusterwright.status;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import org.clusterwright.status.readers.DrbdState;

/**
 * A DRBD device as one node sees it, from {@code /proc/drbd} (8.3, 8.4) or {@code drbdsetup events2} (9).
 *
 * @param resource its name; absent in {@code /proc/drbd}, which knows only minors
 * @param blocked  programs that read or write it wait
 * @param quorate  false only if DRBD 9 says that it has lost its own quorum
 * @param client   it is diskless on purpose, like a tiebreaker
 */
public record ReplicaState(Optional<String> resource, OptionalLong minor, String role, String disk, boolean blocked, List<Peer> peers,
		boolean quorate, boolean client) {
	/**
	 * @param name       absent in {@code /proc/drbd}, where there is only one
	 * @param connection what DRBD calls it: Connected, WFConnection, StandAlone, SyncSource ...
	 * @param done       percent of a synchronisation that runs
	 * @param left       how long it will take, in DRBD's words; may be empty
	 */
	public record Peer(Optional<String> name, String connection, String role, String disk, OptionalDouble done, String left) {
		/** It is being made equal, in one direction or the other. */
		public boolean isSyncing() {
			return done.isPresent() || connection.startsWith("Sync") || connection.startsWith("PausedSync");
		}
	}

	static final Comparator<ReplicaState> BY_TROUBLE = Comparator
			.comparing((ReplicaState r) -> !r.disk().equals("UpToDate")).thenComparing(ReplicaState::blocked)
			.thenComparing(r -> r.peers().stream().anyMatch(p -> !p.disk().equals("UpToDate")));

	public ReplicaState {
		peers = List.copyOf(peers);
	}

	/** One for each resource. Of several volumes, the one in the worst state stands for it. */
	static List<ReplicaState> of(DrbdState state) {
		return state.resources().stream().flatMap(resource -> resource.volumes().stream()
				.map(volume -> of(resource, volume)).max(BY_TROUBLE).stream()).toList();
	}

	private static ReplicaState of(DrbdState.Resource resource, DrbdState.Volume volume) {
		return new ReplicaState(resource.name(), volume.minor(), resource.role(), volume.disk(),
				resource.isSuspended() || volume.isBlocked(),
				volume.peers().stream().map(peer -> new Peer(peer.connection().name(), peer.state(),
						peer.connection().role(), peer.disk(), peer.percentDone(), peer.timeLeft())).toList(),
				resource.volumes().stream().allMatch(DrbdState.Volume::hasQuorum), volume.isClient());
	}
}
