package org.clusterwright.status.readers;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.status.readers.DrbdState.Connection;
import org.clusterwright.status.readers.DrbdState.Peer;
import org.clusterwright.status.readers.DrbdState.Resource;
import org.clusterwright.status.readers.DrbdState.Volume;

/** Reads the /proc/drbd of DRBD 8. That of DRBD 9 has only the version. */
final class ProcDrbd {
	private static final String UNCONFIGURED = "Unconfigured";
	private static final Pattern BEFORE_MINOR = Pattern.compile("\n(?=\\d+(:|$))");
	/** The first flag is "s" while input and output are suspended. */
	private static final Pattern MINOR = Pattern.compile("(?<minor>\\d{1,7}): cs:(?:" + UNCONFIGURED
			+ "|(?<state>\\w+) (?:ro|st):(?<role>\\w+)/(?<peerRole>\\w+) ds:(?<disk>\\w+)/(?<peerDisk>\\w+)"
			+ "(?: +[ABC])? +(?<flag>[rs]))");
	private static final Pattern DONE = Pattern.compile("sync'ed:\\s*(\\d{1,3}(?:\\.\\d{1,9})?)%");
	private static final Pattern FINISH = Pattern.compile("finish:\\s*(\\d{1,9}:\\d\\d:\\d\\d)");
	private static final Pattern OUT_OF_SYNC = Pattern.compile(" oos:(\\d{1,18})");

	private ProcDrbd() {
	}

	static Optional<List<Resource>> read(List<String> lines) {
		List<String> blocks = List.of(BEFORE_MINOR.split(String.join("\n", lines)));
		if (blocks.getFirst().lines().noneMatch(line -> line.startsWith("version: 8."))) {
			return Optional.empty();
		}
		List<Resource> resources = new ArrayList<>();
		for (String block : blocks.subList(1, blocks.size())) {
			Matcher line = MINOR.matcher(block);
			if (!line.lookingAt()) {
				return Optional.empty();
			}
			List<Peer> peers = line.group("state") == null ? List.of() : List.of(peer(line, block));
			Volume volume = new Volume(OptionalLong.empty(), OptionalLong.of(Long.parseLong(line.group("minor"))),
					peers.isEmpty() ? UNCONFIGURED : line.group("disk"), false, true, false, peers);
			resources.add(new Resource(Optional.empty(), peers.isEmpty() ? "" : line.group("role"),
					"s".equals(line.group("flag")), peers.stream().map(Peer::connection).toList(), List.of(volume)));
		}
		return Optional.of(List.copyOf(resources));
	}

	private static Peer peer(Matcher line, String block) {
		String state = line.group("state");
		boolean isReplicating = DrbdState.isConnected(state) && !state.equals(DrbdState.CONNECTED);
		Connection connection = new Connection(Optional.empty(), isReplicating ? DrbdState.CONNECTED : state,
				line.group("peerRole"));
		return new Peer(connection, line.group("peerDisk"),
				isReplicating ? state : connection.isConnected() ? DrbdState.ESTABLISHED : DrbdState.OFF,
				find(DONE, block).mapToDouble(Double::parseDouble).findFirst(),
				find(FINISH, block).findFirst().orElse(""),
				find(OUT_OF_SYNC, block).mapToLong(Long::parseLong).findFirst());
	}

	private static Stream<String> find(Pattern pattern, String block) {
		return pattern.matcher(block).results().map(match -> match.group(1));
	}
}
