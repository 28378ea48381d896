package org.clusterwright.status.saved;

import static org.clusterwright.status.saved.Report.names;
import static org.clusterwright.status.saved.Report.parts;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.status.readers.DrbdState;
import org.clusterwright.status.saved.Report.Rank;

/**
 * Finds what is wrong in /proc/drbd and in the status or events2 of drbdsetup. {@link DrbdState} takes only whole
 * answers, so each resource is handed to it as one.
 */
final class Drbd {
	/** Bounds the work for one resource, which grows with its volumes times its peers. */
	private static final int MOST_OBJECTS = 100;
	private static final String MINOR = "(\\d+): cs:\\w+ (?:ro|st):.*";
	private static final String EVENT = "(?:\\d\\S+ )?(exists|create|change|destroy) "
			+ "(resource|connection|device|peer-device) name:(\\S+)(.*)";
	private static final String HEAD = "([^ :]+) (?:node-id:\\d+ )?(role|connection):[A-Z]\\w+(?: [\\w-]+:.*)?";
	private static final String DISK = "(?:volume:\\d+ )?(?:minor:\\d+ )?disk:[A-Z].*";
	private static final String LOG = "Read DRBD's lines in the kernel log of each node.";
	static final Pattern SIGN = Pattern.compile(MINOR + "|" + EVENT + "|" + HEAD + "$");

	/** The fields of a resource's objects, by the start of their line in events2. Later fields win. */
	private record Listing(String name, Map<String, StringBuilder> objects, List<String> lines) {
		StringBuilder object(String kind, String peer, Line line) {
			return objects.computeIfAbsent("exists " + kind + " conn-name:" + peer + " volume:"
					+ line.find("volume:(\\d+)"), _ -> new StringBuilder());
		}
	}

	private record Fault(Rank rank, String kind, String what, String advice) {
	}

	private final Map<Fault, Map<String, List<String>>> faults = new LinkedHashMap<>();
	private final Map<String, Boolean> isWell = new HashMap<>();
	private final Map<String, Set<String>> peerNames = new HashMap<>();

	static void find(List<Line> lines, Report report) {
		Drbd drbd = new Drbd();
		// The flags at the end of the line may be cut off.
		Line.all(lines, MINOR).forEach(minor -> drbd.judge("minor " + minor.group(1),
				"version: 8.\n" + minor.group() + " r", List.of(minor.group())));
		Stream.concat(events(lines).stream(), status(lines).stream()).forEach(one -> drbd.judge(one.name,
				one.objects.size() > MOST_OBJECTS ? "" : one.objects.entrySet().stream()
						.filter(object -> !object.getValue().isEmpty())
						.map(object -> object.getKey() + object.getValue() + "\n")
						.collect(Collectors.joining("", "", "exists -")), one.lines));
		if (!drbd.isWell.isEmpty()) {
			report.summaries.put("drbd", "DRBD: " + Collections.frequency(drbd.isWell.values(), true) + " of "
					+ drbd.isWell.size() + " connected and up to date");
		}
		drbd.isWell.keySet().stream().filter(drbd.isWell::get)
				.forEach(name -> report.soundReplicas.put(name, drbd.peerNames.get(name)));
		List<String> minors = Line.all(lines, "(\\d+): cs:\\w+.*").map(minor -> "minor " + minor.group(1)).toList();
		report.hasAllMinors = !minors.isEmpty() && report.soundReplicas.keySet().containsAll(minors);
		drbd.faults.forEach((fault, resources) -> report.add(fault.rank, fault.kind,
				"DRBD " + names(resources.keySet()) + ": " + fault.what, fault.advice,
				resources.values().stream().flatMap(List::stream).toList())
				.about(resources.keySet().iterator().next().replaceFirst("^minor .*", ""), ""));
	}

	private static Collection<Listing> events(List<Line> lines) {
		List<Listing> all = new ArrayList<>();
		Map<String, Listing> current = new HashMap<>();
		lines.forEach(line -> line.match(EVENT).ifPresent(event -> {
			if (!current.containsKey(event.group(3)) || line.text().contains("exists resource ")) {
				all.add(new Listing(event.group(3), new LinkedHashMap<>(), new ArrayList<>()));
				current.put(event.group(3), all.getLast());
			}
			Listing one = current.get(event.group(3));
			StringBuilder fields = one.object(event.group(2), line.find("conn-name:(\\S+)"), line);
			fields.append(event.group(4)).setLength(event.group(1).equals("destroy") ? 0 : fields.length());
			one.lines.add(line.text());
		}));
		return all;
	}

	/** Indentation may be lost, so a resource is told from a peer by the local disk that follows it. */
	private static List<Listing> status(List<Line> pasted) {
		List<Line> lines = pasted.stream().filter(line -> line.match(HEAD + "|" + DISK
				+ "|(?:volume|replication|peer-disk|quorum|blocked|client|peer-client):\\w.*").isPresent()).toList();
		List<Listing> all = new ArrayList<>();
		String peer = "";
		int peerIndent = -1;
		StringBuilder fields = new StringBuilder();
		for (int i = 0; i < lines.size(); i++) {
			Line line = lines.get(i);
			Optional<MatchResult> head = line.match(HEAD);
			if (head.filter(match -> match.group(2).equals("role")).isPresent()
					&& (all.isEmpty() || i + 1 < lines.size() && lines.get(i + 1).match(DISK).isPresent()
							&& line.indent() != peerIndent)) {
				peerIndent = i + 1 < lines.size() && lines.get(i + 1).indent() > line.indent()
						? lines.get(i + 1).indent() : -1;
				all.add(new Listing(head.get().group(1), new LinkedHashMap<>(), new ArrayList<>()));
				peer = "";
				fields = all.getLast().object("resource", peer, line);
			} else if (all.isEmpty()) {
				continue;
			} else if (head.isPresent()) {
				peer = head.get().group(1);
				fields = all.getLast().object("connection", peer, line).append(" connection:Connected");
			} else if (line.text().startsWith("volume:") || lines.get(i - 1).match(HEAD).isPresent()) {
				fields = all.getLast().object(peer.isEmpty() ? "device" : "peer-device", peer, line);
			}
			fields.append(' ').append(peer.isEmpty() ? line.text() : line.text().replaceFirst("^disk:", "peer-disk:"));
			all.getLast().lines.add(line.text());
		}
		return all;
	}

	private void judge(String name, String answer, List<String> lines) {
		Optional<DrbdState.Resource> read = DrbdState.read(answer)
				.flatMap(state -> state.resources().stream().findFirst());
		peerNames.put(name, read.stream().flatMap(resource -> resource.connections().stream())
				.flatMap(peer -> peer.name().stream()).collect(Collectors.toSet()));
		Optional<Fault> fault = read.filter(resource -> !resource.volumes().isEmpty())
				.map(resource -> fault(resource, answer))
				.orElse(Optional.of(new Fault(Rank.DEGRADED, "unknown", "the state cannot be read.",
						"Save the whole output again.")));
		isWell.merge(name, fault.isEmpty(), Boolean::logicalAnd);
		fault.ifPresent(found -> faults.computeIfAbsent(found, _ -> new LinkedHashMap<>()).put(name, lines));
	}

	private static Optional<Fault> fault(DrbdState.Resource resource, String answer) {
		List<DrbdState.Volume> volumes = resource.volumes();
		List<DrbdState.Peer> peers = volumes.stream().flatMap(volume -> volume.peers().stream()).toList();
		List<String> broken = resource.connections().stream().filter(peer -> !peer.isConnected())
				.map(peer -> peer.name().orElse("the peer") + " (" + peer.state() + ")").toList();
		List<String> disks = volumes.stream().filter(volume -> !volume.isUpToDate() && !volume.isClient())
				.map(DrbdState.Volume::disk).distinct().toList();
		List<String> peerDisks = peers.stream().filter(peer -> peer.connection().isConnected() && !peer.isUpToDate())
				.map(DrbdState.Peer::disk).distinct()
				.filter(disk -> !disk.equals("Diskless") || !answer.contains("peer-client:yes")).toList();
		boolean hasQuorum = volumes.stream().allMatch(DrbdState.Volume::hasQuorum);
		boolean isSyncing = peers.stream().anyMatch(peer -> peer.replication().startsWith("Sync"));
		boolean hasData = disks.isEmpty() || peers.stream().anyMatch(DrbdState.Peer::isUpToDate);
		String what = parts(peers.isEmpty() ? "no peer is listed" : "",
				broken.isEmpty() ? "" : "no replication to " + names(broken), hasQuorum ? "" : "no quorum",
				resource.isSuspended() ? "I/O is suspended" : "", isSyncing ? "a resync is under way" : "",
				disks.isEmpty() ? "" : "the local disk is " + names(disks), peerDisks.isEmpty() ? ""
						: "a peer's disk is " + names(peerDisks).replace("DUnknown", "not shown"));
		boolean isDiskless = Stream.concat(disks.stream(), peerDisks.stream())
				.anyMatch(disk -> disk.matches("Diskless|Failed"));
		String advice = resource.connections().stream().anyMatch(peer -> peer.state().equals("StandAlone"))
				? "StandAlone does not reconnect by itself. Search the kernel log "
				+ "of each node for \"Split-Brain\"; if there was none, run \"drbdadm connect RESOURCE\"."
				: !broken.isEmpty() ? "Check that DRBD is up on the peer and not StandAlone, then the network. " + LOG
				: isDiskless ? "Unless that node is diskless on purpose, check its backing disk. " + LOG
				: isSyncing ? "Keep the node with the good data running until the resync ends." : LOG;
		return what.isEmpty() ? Optional.empty() : Optional.of(new Fault(
				hasData && hasQuorum && !resource.isSuspended() ? Rank.DEGRADED : Rank.DATA,
				!hasQuorum ? "drbd-quorum" : isDiskless ? "disk" : "replication", what + ".", advice));
	}
}
