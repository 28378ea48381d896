package org.clusterwright.formats.drbd;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.effective.DrbdDialect;

/** What the files say beside an option: the tutorial's explanations in our words. */
final class DrbdComments {
	static final List<String> MAIN = List.of("The common settings and one file per resource are in drbd.d.");
	static final List<String> COMMON = List.of("Settings common to all DRBD resources in this cluster.");
	static final List<String> DEVICE = List.of("The block device that applications use.");
	static final List<String> INTERNAL = List.of("The metadata is stored at the end of the backing disk (about 32 MB per TB).");
	static final List<String> EXTERNAL = List.of("Where the metadata is stored.");
	static final List<String> HOSTS = List.of("One section per host, named as in `uname -n`: its replication address, with a port unique to this resource,",
			"and its backing disk.");
	private static final Pattern STOCK = Pattern.compile("DRBD resource \\S+|/etc/drbd\\.conf|resource \\S+ on \\S+: (not )?ignored, (not )?stacked|defined at \\S+"
			+ "|minor-count dialog-refresh disable-ip-verification|You can find an example in .*");
	private static final Map<String, List<String>> OPTIONS = Map.ofEntries(
			Map.entry("pri-on-incon-degr", List.of("DRBD's stock handlers: notify root and stop the machine rather than continue with bad data.")),
			Map.entry("fence-peer", List.of("Called when the peer is lost. Asks the cluster to fence it, and exits with 7 once it is down.")),
			Map.entry("become-primary-on", List.of("The node to promote when DRBD starts.")),
			Map.entry("wfc-timeout", List.of("Seconds to wait for the peer at startup. Allow enough time for the cluster to detect, fence and reboot", "a failed node; too short a timeout risks data corruption. 0 waits forever.")),
			Map.entry("degr-wfc-timeout", List.of("The timeout if the peer was already missing when this node went down, so that a degraded", "cluster starts sooner.")),
			Map.entry("fencing", List.of("resource-and-stonith suspends all I/O when the peer is lost, until the fence-peer handler has fenced it.", "This prevents a split brain between two primaries.")),
			Map.entry("allow-two-primaries", List.of("Both nodes may be primary at once; become-primary-on both needs it.")),
			Map.entry("after-sb-0pri", List.of("Split-brain recovery, by the number of primaries. With two primaries, no data can be", "discarded safely, so disconnect and recover manually.")),
			Map.entry("rate", List.of("The background resync rate. Too high a rate starves applications and can stall the resync.", "Use about a third of the measured disk or network throughput, whichever is lower.")));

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
