package org.clusterwright.status.readers;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/** The DRBD resources of one node. Roles and states are in DRBD's words. */
public record DrbdState(List<Resource> resources) {
	/** Of a node on which the module is not loaded. */
	public static final DrbdState NONE = new DrbdState(List.of());
	/** Prints what {@link #read} takes, on any version. Asked without the module, drbdsetup would load it. */
	public static final String COMMAND = "if [ ! -e /proc/drbd ]; then echo 'exists -'; "
			+ "elif grep -q '^version: 8\\.[0-3]\\.' /proc/drbd; then cat /proc/drbd; "
			+ "else drbdsetup events2 --now --statistics; fi";

	static final String CONNECTED = "Connected";
	static final String ESTABLISHED = "Established";
	static final String OFF = "Off";
	private static final String UP_TO_DATE = "UpToDate";

	/**
	 * @param name        absent in /proc/drbd, where each minor is a resource of its own
	 * @param role        empty for a minor that /proc/drbd lists as Unconfigured
	 * @param connections with events2, DRBD 8.4 lists none while it is StandAlone
	 */
	public record Resource(Optional<String> name, String role, boolean isSuspended, List<Connection> connections,
			List<Volume> volumes) {
		public boolean isPrimary() {
			return role.equals("Primary");
		}

		/** To all of its peers. */
		public boolean isConnected() {
			return !connections.isEmpty() && connections.stream().allMatch(Connection::isConnected);
		}

		public boolean isStandAlone() {
			return connections.stream().allMatch(connection -> connection.state().equals("StandAlone"));
		}

		/** Whether all of the data is on peers too. Only a connection shows that: a peer that is cut off lags. */
		public boolean hasCurrentPeer() {
			return volumes.stream().allMatch(volume -> volume.peers().stream().anyMatch(Peer::isUpToDate));
		}

		/** What is wrong with this node's copy, to follow "It is". */
		public Optional<String> fault() {
			if (volumes.stream().anyMatch(volume -> !volume.isUpToDate() && !volume.isClient())) {
				return Optional.of("not up to date");
			}
			return isConnected() ? Optional.empty() : Optional.of(isStandAlone() ? "StandAlone" : "not connected");
		}

		/** All of its volumes on this node. */
		public boolean isUpToDate() {
			return !volumes.isEmpty() && volumes.stream().allMatch(Volume::isUpToDate);
		}
	}

	/**
	 * @param name  the peer's host name; absent before DRBD 9
	 * @param state Connected also during a resync
	 * @param role  the peer's
	 */
	public record Connection(Optional<String> name, String state, String role) {
		public boolean isConnected() {
			return state.equals(CONNECTED);
		}
	}

	/**
	 * @param number    absent in /proc/drbd
	 * @param isClient  it is diskless on purpose, like a tiebreaker
	 * @param hasQuorum false only if DRBD 9 says that it has lost its own quorum
	 * @param peers     one for each connection
	 */
	public record Volume(OptionalLong number, OptionalLong minor, String disk, boolean isClient, boolean hasQuorum,
			boolean isBlocked, List<Peer> peers) {
		public boolean isUpToDate() {
			return disk.equals(UP_TO_DATE);
		}
	}

	/**
	 * A peer's copy of a volume.
	 *
	 * @param replication Off, Established, SyncSource and so on
	 * @param percentDone of a resync that is under way
	 * @param timeLeft    of that resync, such as 1:08:24; may be empty
	 */
	public record Peer(Connection connection, String disk, String replication, OptionalDouble percentDone,
			String timeLeft, OptionalLong outOfSyncKiB) {
		public boolean isUpToDate() {
			return isCurrent(connection.state(), disk);
		}

		/** As in /proc/drbd, where the state of a resync takes the place of Connected. */
		public String state() {
			return replication.equals(OFF) || replication.equals(ESTABLISHED) ? connection.state() : replication;
		}
	}

	/**
	 * Reads the output of {@code drbdsetup events2 --now}, or the /proc/drbd of DRBD 8. Other lines do not matter.
	 * Empty if the text is neither, or is cut off. /proc/drbd has no last line: cut between two minors, it lacks the
	 * later ones.
	 */
	public static Optional<DrbdState> read(String text) {
		List<String> lines = text.lines().map(String::strip).toList();
		return (lines.stream().anyMatch(line -> line.startsWith("exists ")) ? DrbdEvents.read(lines)
				: ProcDrbd.read(lines)).map(DrbdState::new);
	}

	/** Whether a peer with this {@link Peer#state} and disk has all of the data. */
	public static boolean isCurrent(String state, String disk) {
		return isConnected(state) && disk.equals(UP_TO_DATE);
	}

	/** Whether a {@link Peer#state} is that of a connected peer. */
	public static boolean isConnected(String state) {
		return state.matches("Connected|Sync[ST].*|PausedSync.|StartingSync.|WFBitMap.|WFSyncUUID|Verify.|Ahead"
				+ "|Behind");
	}

	/** Empty if it is not up, and always for /proc/drbd. */
	public Optional<Resource> resource(String name) {
		return resources.stream().filter(resource -> resource.name().equals(Optional.of(name))).findFirst();
	}

	/** Finds it by its minors where DRBD gives no names. Empty if it is not up. */
	public Optional<Resource> resource(String name, Collection<Long> minors) {
		List<Resource> parts = resources.stream().filter(part -> part.name().isEmpty() && !part.role().isEmpty()
				&& minors.contains(part.volumes().getFirst().minor().orElseThrow())).toList();
		return parts.isEmpty() ? resource(name) : Optional.of(new Resource(Optional.of(name), parts.getFirst().role(),
				parts.stream().anyMatch(Resource::isSuspended),
				parts.stream().flatMap(part -> part.connections().stream()).distinct().toList(),
				parts.stream().flatMap(part -> part.volumes().stream()).toList()));
	}
}
