package org.clusterwright.status.incidents;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.text.VisibleText;
import org.clusterwright.model.text.WordList;
import org.clusterwright.status.saved.SavedStatus;

/** The DRBD resources whose last stated connection is not up, whether or not the logs show how it was lost. */
final class UnconnectedReplicas {
	private static final Pattern CHANGE = Pattern.compile("conn\\( \\S+ -> (\\w+) ?\\)");
	private static final Set<String> NOT_UP = Set.of("StandAlone", "Disconnecting", "Unconnected", "Timeout",
			"BrokenPipe", "NetworkFailure", "ProtocolError", "TearDown", "Connecting", "WFConnection");
	/** The replicas of a node that starts need a moment to find their peers. */
	private static final long CONNECT_MILLIS = 60_000;

	/** @param peer empty with DRBD 8, which has only one */
	private record Connection(String host, String resource, String peer) {
	}

	private final IncidentTimeline timeline;
	private final NodeHistory nodes;
	private final long until;
	private final Map<Connection, Logged> open = new LinkedHashMap<>();

	UnconnectedReplicas(IncidentTimeline timeline, NodeHistory nodes, List<SavedStatus> statuses, long until) {
		this.timeline = timeline;
		this.nodes = nodes;
		this.until = until;
		for (Logged line : timeline.all()) {
			if (line.time() <= until && line.is("booted")) {
				open.keySet().removeIf(connection -> connection.host().equals(line.host()));
			} else if (line.time() <= until && line.kind().startsWith("drbd-")) {
				state(line).ifPresent(state -> take(line, state));
			}
		}
		statuses.forEach(status -> open.keySet().removeIf(connection -> isShownSound(connection, status.sound())));
	}

	private static Optional<String> state(Logged line) {
		Matcher change = CHANGE.matcher(line.message());
		return change.find() ? Optional.of(change.group(1)) : Optional.empty();
	}

	private void take(Logged line, String state) {
		String peer = LoggedReplicas.peer(line).isEmpty() ? "" : timeline.names().of(LoggedReplicas.peer(line));
		Connection connection = new Connection(line.host(), LoggedReplicas.resource(line), peer);
		if (NOT_UP.contains(state)) {
			open.put(connection, line);
			return;
		}
		// DRBD 8.4 may name a resource when it is lost and its minor when it is back, which tells of a single loss.
		if (peer.isEmpty() && LoggedReplicas.isMinor(connection.resource())
				&& open.keySet().stream().map(Connection::resource).distinct().count() == 1) {
			open.keySet().removeIf(other -> other.peer().isEmpty() && !LoggedReplicas.isMinor(other.resource()));
		}
		// Either end can tell that it is back. The log of the other one may have ended before.
		open.keySet().removeIf(other -> other.resource().equals(connection.resource()) && (peer.isEmpty()
				? other.peer().isEmpty()
				: Set.of(connection, new Connection(peer, connection.resource(), line.host())).contains(other)));
	}

	private boolean isShownSound(Connection connection, SavedStatus.Sound sound) {
		Set<String> peers = sound.replicas().get(LoggedReplicas.isMinor(connection.resource())
				? connection.resource().replace("drbd", "minor ") : connection.resource());
		if (connection.peer().isEmpty()) {
			return peers != null || sound.hasAllMinors();
		}
		return peers != null && peers.stream().map(timeline.names()::of).anyMatch(
				peer -> peer.equals(connection.peer()) || peers.size() == 1 && peer.equals(connection.host()));
	}

	/** One for each host. */
	Stream<String> sentences() {
		return byHost().entrySet().stream().map(host -> VisibleText.of("DRBD is not connected on " + host.getKey()
				+ ": " + named(host.getValue()) + "."));
	}

	private Map<String, List<Logged>> byHost() {
		Map<String, List<Logged>> lines = new LinkedHashMap<>();
		open.forEach((connection, line) -> lines.computeIfAbsent(connection.host(), _ -> new ArrayList<>()).add(line));
		return lines;
	}

	private static String named(List<Logged> lines) {
		return WordList.of(lines.stream().map(line -> LoggedReplicas.resource(line) + " (" + state(line).orElseThrow()
				+ (LoggedReplicas.peer(line).isEmpty() ? "" : ", peer " + LoggedReplicas.peer(line)) + ")").toList());
	}

	/** So that the answer is not calm where nothing else tells of it, and no node is known to be away. */
	List<IncidentVerdict> verdictsBeside(List<IncidentVerdict> others) {
		if (others.stream().anyMatch(other -> !other.isOver() && (other.subject().isMembership()
				|| other.kind().matches("replication|split-brain|drbd-.*")))) {
			return List.of();
		}
		List<IncidentVerdict> verdicts = new ArrayList<>();
		byHost().forEach((host, all) -> {
			List<Logged> lines = all.stream().filter(this::isUnexplained).toList();
			if (!lines.isEmpty()) {
				verdicts.add(Cause.unknown("replication", "These logs do not show why. Writes are not replicated.",
						"Check the storage network and the other node. \"drbdadm status\" shows the present state.")
						.verdict("On " + host + ", DRBD is not connected: " + named(lines) + ".",
								new IncidentVerdict.Subject(host, "", "", false),
								new IncidentVerdict.Course(lines.getFirst().time(), lines.getLast().time(),
										IncidentTimeline.NEVER, "These logs do not show that it ended.", 1),
								lines.stream()));
			}
		});
		return verdicts;
	}

	private boolean isUnexplained(Logged line) {
		return timeline.hasLogged(line.host(), line.time() + CONNECT_MILLIS, until) && !nodes.isAnyStopping(line.time())
				&& !nodes.isAnyStopping(line.time() + CONNECT_MILLIS)
				&& !state(line).orElseThrow().equals("StandAlone");
	}
}
