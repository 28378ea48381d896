package org.clusterwright.formats.drbd;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.effective.DrbdDialect;

/** What the files say beside an option: the tutorial's explanations in our words. */
final class DrbdComments {
	static final List<String> MAIN = List.of("Everything is in drbd.d: the common part, and a file for each resource.");
	static final List<String> COMMON = List.of("What holds for every DRBD resource of this cluster.");
	static final List<String> DEVICE = List.of("The block device that programs use.");
	static final List<String> INTERNAL = List.of("DRBD's own data lies at the end of the backing disk (about 32 MB for each TB).");
	static final List<String> EXTERNAL = List.of("DRBD's own data.");
	static final List<String> HOSTS = List.of("Each host by its `uname -n`: its address on the replication network with the port, which no other resource has,",
			"and the disk below.");
	private static final Pattern STOCK = Pattern.compile("DRBD resource \\S+|/etc/drbd\\.conf|resource \\S+ on \\S+: (not )?ignored, (not )?stacked|defined at \\S+"
			+ "|minor-count dialog-refresh disable-ip-verification|You can find an example in .*");
	private static final Map<String, List<String>> OPTIONS = Map.ofEntries(
			Map.entry("pri-on-incon-degr", List.of("The handlers that DRBD ships: they tell root and stop the machine rather than let it go on with bad data.")),
			Map.entry("fence-peer", List.of("Called when the peer is lost: has the cluster fence it and tells DRBD, by exit code 7, that it is down.")),
			Map.entry("become-primary-on", List.of("Which node DRBD's start makes primary.")),
			Map.entry("wfc-timeout", List.of("How many seconds the start waits for the peer. This must be longer than the cluster takes to notice a", "dead node, fence it and let it boot again; too short, and data can be corrupted. 0 waits for ever.")),
			Map.entry("degr-wfc-timeout", List.of("The same when the peer was already missing before this node went down, so that a cluster of which one", "node is away for long starts sooner.")),
			Map.entry("fencing", List.of("resource-and-stonith stops all I/O when the peer is lost, until the fence-peer handler has fenced it:", "this is what keeps two primaries from parting ways (split brain).")),
			Map.entry("allow-two-primaries", List.of("Both nodes may be primary at once; become-primary-on both needs it.")),
			Map.entry("after-sb-0pri", List.of("What to do after a split brain, by how many sides are primary then. With two primaries no data can be", "discarded safely: disconnect, and let a person decide.")),
			Map.entry("rate", List.of("How fast a background synchronisation may be. Much too fast starves the programs, and it can stall if disk", "or network do not keep up: about a third of what was measured on the slower of the two.")));

	/** Where Pacemaker, and not the init script, starts and promotes DRBD. */
	private static final Map<String, List<String>> SINCE_8_4 = Map.of(
			"fence-peer", List.of("Called when a peer is lost, to keep it from being promoted until it is up to date again."),
			"allow-two-primaries", List.of("Whether two nodes may be primary at once, as GFS2 and live migration need."),
			"c-max-rate", List.of("The highest resync rate: about a third of what the disk and the network sustain."));

	private DrbdComments() {
	}

	static List<String> of(DrbdDialect dialect, String option) {
		return (dialect != DrbdDialect.V8_3 && SINCE_8_4.containsKey(option) ? SINCE_8_4 : OPTIONS).getOrDefault(option, List.of());
	}

	/** Whether a line of comment comes and goes with an option. */
	static boolean explainsAnOption(String line) {
		return Stream.of(OPTIONS, SINCE_8_4).flatMap(o -> o.values().stream()).anyMatch(lines -> lines.contains(line));
	}

	/** Whether Clusterwright, drbdadm or DRBD's package wrote a line of comment, rather than a person. */
	static boolean isGenerated(String line) {
		return explainsAnOption(line) || Stream.of(MAIN, COMMON, DEVICE, INTERNAL, EXTERNAL, HOSTS).anyMatch(lines -> lines.contains(line)) || STOCK.matcher(line).matches();
	}
}
