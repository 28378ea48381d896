package org.clusterwright.apply.guard;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.model.text.WordList;
import org.clusterwright.status.PlannedCluster.Replica;
import org.clusterwright.status.readers.DrbdState;
import org.clusterwright.status.readers.DrbdState.Volume;

/**
 * What a node knows of its copy of a DRBD resource.
 *
 * @param version     of the kernel module, such as 8.4.11
 * @param disks       the state of each volume
 * @param connections the state by the peer's host name, which is empty before DRBD 9
 * @param changedKiB  how much is marked as out of sync
 * @param users       mount points, and devices that are built on it
 * @param log         the kernel's last line about a split brain
 */
public record DrbdCopy(String node, String version, String role, List<String> disks, Map<String, String> connections,
		OptionalLong changedKiB, List<String> users, Optional<String> log) {
	/** Asked without the module, drbdsetup would load it. */
	public static final String SCRIPT = """
			if [ -r /proc/drbd ]; then
				section drbd-proc; cat /proc/drbd
				section drbd-events
				! grep -q '^version: 9' /proc/drbd || timeout 10 drbdsetup events2 --now --statistics
				section drbd-users
				sed -n 's,^/dev/\\(drbd[0-9]*\\) \\([^ ]*\\) .*,\\1 \\2,p' /proc/mounts
				for holder in /sys/block/drbd*/holders/*; do
					[ ! -r "$holder/dm/name" ] || echo "$(echo "$holder" | cut -d / -f 4) $(cat "$holder/dm/name")"
				done
				section drbd-log; dmesg 2> /dev/null | grep -i 'split-brain detected' | tail -n 200
			fi
			""";
	private static final String STAND_ALONE = "StandAlone";

	/** Empty if the resource is not up on the node, or its state cannot be read. */
	public static Optional<DrbdCopy> of(SurveyedNode node, Replica replica) {
		Matcher found = Pattern.compile("^version: (\\S+)").matcher(node.section("drbd-proc"));
		String version = found.find() ? found.group(1) : "";
		Optional<DrbdState.Resource> resource = DrbdState
				.read(node.section(version.startsWith("9") ? "drbd-events" : "drbd-proc"))
				.flatMap(state -> state.resource(replica.name(), replica.minors()));
		List<Volume> volumes = resource.map(DrbdState.Resource::volumes).orElse(List.of());
		if (volumes.isEmpty()) {
			return Optional.empty();
		}
		Map<String, String> connections = new LinkedHashMap<>();
		Map<String, Long> changed = new HashMap<>();
		for (DrbdState.Peer peer : volumes.stream().flatMap(volume -> volume.peers().stream()).toList()) {
			String name = peer.connection().name().orElse("");
			connections.put(name, peer.state());
			peer.outOfSyncKiB().ifPresent(size -> changed.merge(name, size, Long::sum));
		}
		List<String> devices = replica.minors().stream().map(minor -> "drbd" + minor).toList();
		return Optional.of(new DrbdCopy(node.name(), version, resource.get().role(),
				volumes.stream().map(Volume::disk).toList(), connections,
				changed.values().stream().mapToLong(Long::longValue).max(),
				node.lines("drbd-users").stream().map(line -> line.split(" ", 2))
						.filter(words -> words.length == 2 && devices.contains(words[0])).map(words -> words[1])
						.toList(),
				node.lines("drbd-log").stream().filter(line -> line.contains("drbd " + replica.name() + " ")
						|| Stream.of(line.split("[ :]")).anyMatch(devices::contains)).reduce((_, b) -> b)));
	}

	public boolean isPrimary() {
		return role.equals("Primary");
	}

	public boolean isStandAlone() {
		return connections.containsValue(STAND_ALONE);
	}

	public boolean isWhollyStandAlone() {
		return connections.values().stream().allMatch(STAND_ALONE::equals);
	}

	public boolean hasConnection() {
		return connections.values().stream().anyMatch(DrbdState::isConnected);
	}

	/** Such as "node1: Primary, UpToDate, StandAlone". */
	public String states() {
		return node + ": " + role + ", " + String.join("/", disks.stream().distinct().toList()) + ", "
				+ String.join("/", connections.values().stream().distinct().toList());
	}

	public String text() {
		return states() + "; " + (changedKiB.isPresent() ? changedKiB.getAsLong() + " KiB are marked as changed"
				: "how much has changed is unknown") + "; "
				+ (users.isEmpty() ? "no mount or volume uses it" : "used by " + WordList.of(users)) + "."
				+ log.map(line -> " Its kernel says: " + line.strip()).orElse("");
	}
}
