package org.clusterwright.model.stack.rhcs3;

import static org.clusterwright.model.catalog.ValueType.FLAG;
import static org.clusterwright.model.catalog.ValueType.IP;
import static org.clusterwright.model.catalog.ValueType.PATH;
import static org.clusterwright.model.catalog.ValueType.TEXT;
import static org.clusterwright.model.catalog.ValueType.WRITTEN;
import static org.clusterwright.model.catalog.ValueType.millis;
import static org.clusterwright.model.catalog.ValueType.number;
import static org.clusterwright.model.catalog.ValueType.seconds;
import static org.clusterwright.model.catalog.ValueType.word;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.catalog.Protection;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.catalog.Unimported;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.guesses.ImportGuess;

/**
 * Parameters of the cluster as a whole and its daemons (cman, totem, fenced, qdiskd, logging, dlm, gfs). A key is the attribute of cluster.conf
 * with hyphens; the order is the one of the file. Vocabulary after cluster.rng of RHCS stable3 and EL6.
 */
final class ClusterSettings {
	private static final long DAY = 86_400;
	private static final long DAY_MILLIS = DAY * 1000;
	private static final ValueType ANY_COUNT = number(0, Integer.MAX_VALUE);
	private static final ValueType COUNT = number(1, Integer.MAX_VALUE);
	private static final ValueType PRIORITIES = word("emerg", "alert", "crit", "error", "warning", "notice", "info", "debug");

	static final ValueType FACILITIES = word("auth", "authpriv", "cron", "daemon", "kern", "lpr", "mail", "news", "syslog", "user", "uucp", "local0", "local1",
			"local2", "local3", "local4", "local5", "local6", "local7");

	static final Map<String, List<SettingSpec>> BLOCKS = Map.ofEntries(Map.entry("cluster", cluster()), Map.entry("cman", cman()), Map.entry("totem", totem()),
			Map.entry("fencing", fencing()), Map.entry("quorumd", quorumd()), Map.entry("heuristic", heuristic()), Map.entry("logging", logging()), Map.entry("dlm", dlm()),
			Map.entry("gfs", gfs()), Map.entry("groupd", groupd()), Map.entry("boot-services", bootServices()), Map.entry("cluster-conf", clusterConf()));

	private ClusterSettings() {
	}

	private static List<SettingSpec> cluster() {
		return List.of(
				SettingSpec.of("stack", word(StackName.all()), "The software that runs the cluster", "Clusterwright").orElse(StackName.RHCS3.toString()),
				SettingSpec.of("release", word("6.0", "6.1", "6.2", "6.3", "6.4", "6.5", "6.6", "6.7", "6.8", "6.9", "6.10"),
						"The oldest release that a node runs. Cluster traffic may use bonding modes 0 and 2 from 6.4, and mode 4 from 6.6", "Red Hat's support policy for cluster interconnects"),
				SettingSpec.of("domain", TEXT, "DNS domain of the nodes, PDUs and switches", "Clusterwright"),
				SettingSpec.of("quorum", word("two-node", "majority", "with-disk"),
						"How quorum is decided: two-node relies on fencing, majority counts votes, and with-disk adds the votes of a quorum disk (quorumd section)",
						"cman(5); derived from the number of nodes"),
				ManagedPart.setting(),
				Protection.setting(),
				Unimported.setting(Unimported.CLUSTER_CONF, Unimported.NICS, Unimported.DRBD_COMMON, Unimported.LINES,
					Unimported.OTHER_COMMANDS),
				ImportGuess.setting(),
				SettingSpec.of("imported-from", PATH, "The files that the design was imported from. generate --for-comparison reads secret values from them", "clusterwright import").many());
	}

	private static List<SettingSpec> cman() {
		String source = "cman(5)";
		return List.of(SettingSpec.of("expected-votes", number(1, 1_000_000), "Total expected votes; defaults to the sum of all votes", source),
				SettingSpec.of("two-node", FLAG, "Lets one of two nodes keep running alone; fencing decides which", source),
				SettingSpec.of("cluster-id", number(1, 65_535), "Numeric cluster ID; derived from the cluster name by default", source),
				SettingSpec.of("hash-cluster-id", TEXT, "Use a stronger hash for the cluster ID", "cluster.rng"),
				SettingSpec.of("transport", word("udp", "udpb", "udpu", "rdma"), "Corosync transport: multicast, broadcast, unicast or InfiniBand", source).orElse("udp"),
				SettingSpec.of("multicast", IP, "Multicast address; derived from the cluster ID by default", source),
				SettingSpec.of("alt-multicast", IP, "Multicast address of the second ring", source),
				SettingSpec.of("broadcast", FLAG, "Broadcast instead of multicast", source).orElse("no"),
				SettingSpec.of("port", number(1, 65_535), "Corosync UDP port; the next lower port is also used", source).orElse("5405"),
				SettingSpec.of("keyfile", PATH, "Key file for signing messages; by default the key is derived from the cluster name", source),
				SettingSpec.of("quorum-dev-poll", millis(1, DAY_MILLIS), "Time without a poll before the quorum disk is considered dead", "cman's source").orElse("10s"),
				SettingSpec.of("shutdown-timeout", millis(1, DAY_MILLIS), "How long to wait for a daemon to agree to a shutdown", source).orElse("5s"),
				SettingSpec.of("ccsd-poll", millis(1, DAY_MILLIS), "How often to check the configuration version", "cluster.rng").orElse("1s"),
				SettingSpec.of("debug-mask", ANY_COUNT, "Bit mask for cman debug output", "cluster.rng"),
				SettingSpec.of("upgrading", FLAG, "Set during a rolling upgrade from the previous release", source).orElse("no"),
				SettingSpec.of("disallowed", FLAG, "Enable the legacy disallowed mode", source).orElse("no"),
				SettingSpec.of("disable-openais", FLAG, "Do not load the openais services", "cluster.rng").orElse("no"));
	}

	private static List<SettingSpec> totem() {
		String source = "corosync.conf(5)";
		return List.of(SettingSpec.of("token", millis(30, DAY_MILLIS), "Time without the token before a node is declared lost", "cman(5)").orElse("10000ms"),
				SettingSpec.of("token-retransmits-before-loss-const", COUNT, "Number of retransmits before the token is declared lost", source).orElse("20"),
				SettingSpec.of("consensus", millis(1, DAY_MILLIS), "Time to reach consensus before a new membership round starts; "
						+ "token + 2 s by default, or with two nodes a fifth of the token, from 200 ms to 2 s", "cman(5)"),
				SettingSpec.of("join", millis(1, DAY_MILLIS), "Time to wait for join messages", "corosync-objctl on EL6").orElse("60ms"),
				SettingSpec.of("fail-recv-const", COUNT, "Token rotations without receiving messages before a new membership is formed", "corosync-objctl on EL6").orElse("2500"),
				SettingSpec.of("seqno-unchanged-const", COUNT, "Token rotations without traffic before merge detection starts", source).orElse("30"),
				SettingSpec.of("netmtu", number(256, 65_536), "Network MTU in bytes", source).orElse("1500"),
				SettingSpec.of("window-size", COUNT, "Maximum messages per token rotation", source).orElse("50"),
				SettingSpec.of("max-messages", COUNT, "Maximum messages that a node may send while it holds the token", source).orElse("17"),
				SettingSpec.of("rrp", word("none", "active", "passive"), "Redundant ring mode (rrp_mode): both rings at once, alternating, or a single ring", source).orElse("none"),
				SettingSpec.of("rrp-problem-count-threshold", COUNT, "Number of errors before a ring is marked faulty", source).orElse("10"),
				SettingSpec.of("secauth", FLAG, "Sign and encrypt cluster messages, at some cost in performance", "corosync.conf(5); cman enables it").orElse("on"),
				SettingSpec.of("keyfile", PATH, "Key file for signing and encryption", "cman(5)"));
	}

	private static List<SettingSpec> fencing() {
		String source = "fenced(8)";
		return List.of(SettingSpec.of("post-join-delay", seconds(0, DAY), "How long to wait for missing nodes at startup before fencing them", source).orElse("6s"),
				SettingSpec.of("post-fail-delay", seconds(0, DAY), "How long to wait after a failure before fencing", source).orElse("0s"),
				SettingSpec.of("override-path", PATH, "The FIFO that fence_ack_manual uses to signal fenced", source).orElse("/var/run/cluster/fenced_override"),
				SettingSpec.of("override-time", seconds(0, DAY), "How long to wait for fence_ack_manual between attempts", source).orElse("3s"),
				SettingSpec.of("clean-start", FLAG, "Skip startup fencing and assume that missing nodes are dead", source).orElse("no"),
				SettingSpec.of("skip-undefined", FLAG, "Skip startup fencing for nodes without a fence method", source).orElse("no"));
	}

	private static List<SettingSpec> quorumd() {
		String source = "qdisk(5)";
		return List.of(SettingSpec.of("device", PATH, "The shared disk, the same on every node; never DRBD", source),
				SettingSpec.of("label", TEXT, "Label given to mkqdisk. If set, qdiskd finds the disk by it, and only the runbook uses device", source),
				SettingSpec.of("votes", number(0, 1_000_000), "Votes for the disk; defaults to the number of nodes minus one", source),
				SettingSpec.of("interval", seconds(1, 3600), "Time between read/write cycles", source).orElse("1s"),
				SettingSpec.of("tko", COUNT, "Cycles that a node may miss before it is declared dead; defaults to (token - interval) / 2, in seconds", source),
				SettingSpec.of("tko-up", COUNT, "Successful cycles before a node is declared alive", source),
				SettingSpec.of("upgrade-wait", ANY_COUNT, "Cycles to wait before a node bids for master", source).orElse("2"),
				SettingSpec.of("master-wins", FLAG, "Only the master gets the disk's votes (two nodes, no heuristics)", source),
				SettingSpec.of("min-score", ANY_COUNT, "Minimum score for a healthy node; defaults to half the total, rounded up", source),
				SettingSpec.of("cman-label", TEXT, "Name of the disk in cman's output", source),
				SettingSpec.of("status-file", WRITTEN, "File that qdiskd writes its status to", source),
				SettingSpec.of("scheduler", word("rr", "fifo", "other"), "Scheduling policy for qdiskd", source).orElse("rr"),
				SettingSpec.of("priority", number(1, 99), "Scheduling priority for qdiskd", source).orElse("1"),
				SettingSpec.of("reboot", FLAG, "Reboot when the score is too low", source).orElse("yes"),
				SettingSpec.of("allow-kill", FLAG, "Tell cman to evict nodes that stopped writing", source).orElse("yes"),
				SettingSpec.of("paranoid", FLAG, "Reboot when the daemon itself is too slow", source).orElse("no"),
				SettingSpec.of("stop-cman", FLAG, "Stop cman when the disk is not found", source).orElse("no"),
				SettingSpec.of("io-timeout", FLAG, "Reboot if a write takes longer than interval times tko", source).orElse("no"),
				SettingSpec.of("max-error-cycles", ANY_COUNT, "Exit after this many cycles with I/O errors; 0 means never", source).orElse("0"),
				SettingSpec.of("use-uptime", FLAG, "Read the time from /proc/uptime", source).orElse("yes"));
	}

	private static List<SettingSpec> heuristic() {
		String source = "qdisk(5)";
		return List.of(SettingSpec.of("score", COUNT, "Weight of the heuristic", source).orElse("1"),
				SettingSpec.of("interval", seconds(1, 3600), "Time between runs", source).orElse("2s"),
				SettingSpec.of("tko", COUNT, "Consecutive failures before the score is lost", source).orElse("1"));
	}

	private static List<SettingSpec> logging() {
		String source = "cluster.conf(5)";
		return List.of(SettingSpec.of("to-syslog", FLAG, "Log to syslog", source).orElse("yes"),
				SettingSpec.of("to-logfile", FLAG, "Log to one file per daemon", source).orElse("yes"),
				SettingSpec.of("syslog-facility", FACILITIES, "Syslog facility", source).orElse("local4"),
				SettingSpec.of("syslog-priority", PRIORITIES, "Minimum priority for syslog", source).orElse("info"),
				SettingSpec.of("logfile-priority", PRIORITIES, "Minimum priority for the log file", source).orElse("info"),
				SettingSpec.of("logfile", WRITTEN, "Path of the log file", source).orElse("/var/log/cluster/corosync.log"),
				SettingSpec.of("debug", FLAG, "Enable debug logging for all daemons", source).orElse("off"),
				SettingSpec.of("debug-daemons", word("corosync", "qdiskd", "groupd", "fenced", "dlm_controld", "gfs_controld", "rgmanager"),
						"Daemons to enable debug logging for (logging_daemon)", source).many());
	}

	private static List<SettingSpec> dlm() {
		String source = "dlm_controld(8)";
		List<SettingSpec> all = new ArrayList<>(List.of(SettingSpec.of("log-debug", FLAG, "Enable kernel debug messages", source).orElse("no"),
				SettingSpec.of("timewarn", ANY_COUNT, "Warn if a lock is blocked for this many centiseconds", source),
				SettingSpec.of("protocol", word("detect", "tcp", "sctp"), "Protocol for lock traffic; use sctp with two rings", source).orElse("detect"),
				SettingSpec.of("enable-fencing", FLAG, "Recovery waits for fencing", source).orElse("yes"),
				SettingSpec.of("enable-quorum", FLAG, "Recovery waits for quorum", source).orElse("no"),
				SettingSpec.of("enable-deadlk", FLAG, "Enable deadlock detection", source).orElse("no")));
		all.addAll(posixLocks(source, "10000"));
		return List.copyOf(all);
	}

	private static List<SettingSpec> gfs() {
		String source = "gfs_controld(8)";
		List<SettingSpec> all = new ArrayList<>(List.of(SettingSpec.of("enable-withdraw", FLAG, "Handle file system withdrawals", source).orElse("yes")));
		all.addAll(posixLocks(source, "10000"));
		return List.copyOf(all);
	}

	private static List<SettingSpec> posixLocks(String source, String age) {
		return List.of(SettingSpec.of("enable-plock", FLAG, "Enable cluster-wide POSIX locks", source).orElse("yes"),
				SettingSpec.of("plock-debug", FLAG, "Enable debug messages for POSIX locks", source).orElse("no"),
				SettingSpec.of("plock-rate-limit", ANY_COUNT, "Maximum POSIX lock operations per second; 0 means no limit", source).orElse("0"),
				SettingSpec.of("plock-ownership", FLAG, "Cache locks on the node that uses them", source).orElse("yes"),
				SettingSpec.of("drop-resources-time", millis(1, DAY_MILLIS), "How often unused locks are dropped", source).orElse("10000ms"),
				SettingSpec.of("drop-resources-count", ANY_COUNT, "How many unused locks are dropped at a time", source).orElse("10"),
				SettingSpec.of("drop-resources-age", millis(1, DAY_MILLIS), "How long a lock must be unused before it is dropped", source).orElse(age + "ms"));
	}

	private static List<SettingSpec> groupd() {
		return List.of(SettingSpec.of("groupd-compat", FLAG, "Compatibility with cluster 2 nodes", "groupd(8)").orElse("no"));
	}

	/** What only changes the looks of the file, so that one that was taken over stays as it was. */
	private static List<SettingSpec> clusterConf() {
		String source = "existing configurations";
		return List.of(SettingSpec.of("leave-out", word("cluster/clusternodes", "cluster/config_version", "cluster/name", "clusternode/nodeid", "clusterfs/device", "clusterfs/force_unmount", "clusterfs/fstype", "clusterfs/mountpoint",
				"clusterfs/options", "cman/expected_votes", "drbd/resource", "failoverdomain/nofailback", "failoverdomain/ordered", "failoverdomain/restricted", "failoverdomainnode/priority",
				"fencedevice/ipaddr", "quorumd/votes", "script/file", "vm/migration_mapping", "vm/path"), "Derived attributes to omit from cluster.conf", source).many(),
				SettingSpec.of("keep-empty", word("cman", "dlm", "failoverdomains", "fence", "fence_daemon", "fencedevices", "gfs_controld", "group", "logging", "quorumd", "resources", "rm", "totem"),
						"Empty elements to keep in cluster.conf", source).many());
	}

	private static List<SettingSpec> bootServices() {
		String source = "off, so that you can check a fenced node before it rejoins";
		return List.of(SettingSpec.of("cman", FLAG, "Join the cluster when the node boots", source).orElse("off"),
				SettingSpec.of("rgmanager", FLAG, "Start services when the node boots", source).orElse("off"));
	}
}
