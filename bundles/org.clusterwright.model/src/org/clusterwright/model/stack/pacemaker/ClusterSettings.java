package org.clusterwright.model.stack.pacemaker;

import static org.clusterwright.model.catalog.SettingSpec.of;
import static org.clusterwright.model.catalog.ValueType.FLAG;
import static org.clusterwright.model.catalog.ValueType.PATH;
import static org.clusterwright.model.catalog.ValueType.TEXT;
import static org.clusterwright.model.catalog.ValueType.WRITTEN;
import static org.clusterwright.model.catalog.ValueType.millis;
import static org.clusterwright.model.catalog.ValueType.number;
import static org.clusterwright.model.catalog.ValueType.seconds;
import static org.clusterwright.model.catalog.ValueType.word;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.catalog.Protection;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.catalog.Unimported;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.cib.CibOwnership;
import org.clusterwright.model.effective.ReservationSetup;
import org.clusterwright.model.guesses.ImportGuess;

/** Parameters of corosync, dlm and Pacemaker as a whole. A key is the native name, with hyphens. */
final class ClusterSettings {
	static final List<String> SECTIONS = List.of("totem", "votequorum", "qdevice", "pacemaker", "resource-defaults", "op-defaults", "logging", "dlm", "alerts",
			SbdSettings.SECTION, ReservationSetup.SECTION);

	private static final ValueType MILLIS = millis(1, 86_400_000);
	private static final ValueType SECONDS = seconds(0, 86_400);
	private static final ValueType COUNT = number(1, Integer.MAX_VALUE);
	private static final ValueType SCORE = number(0, 1_000_000);
	private static final ValueType PRIORITY = word("emerg", "alert", "crit", "err", "error", "warning", "notice", "info", "debug");

	private ClusterSettings() {
	}

	static Map<String, List<SettingSpec>> blocks(Distribution distribution) {
		String logFile = distribution.choose("/var/log/cluster/corosync.log", "/var/log/corosync/corosync.log");
		Map<String, List<SettingSpec>> blocks = new HashMap<>(Map.of("cluster", cluster(), "totem", totem(), "votequorum", votequorum(), "qdevice", qdevice(), "heuristic", List.of(),
				"pacemaker", properties(), "resource-defaults", resourceDefaults(), "op-defaults", operationDefaults(), "logging", logging(logFile), "dlm", dlm()));
		blocks.put("alerts", alerts());
		blocks.put(SbdSettings.SECTION, SbdSettings.SPECS);
		if (!distribution.stack().hasSystem()) {
			blocks.put("cluster", Stream.concat(cluster().stream(), StatedVersions.SETTINGS.stream()).toList());
			blocks.put("logging", logging(""));
		}
		return blocks;
	}

	private static List<SettingSpec> alerts() {
		String source = "Pacemaker Explained: alerts";
		return List.of(
				of("mail", ValueType.MAIL, "Who gets an email when a node joins, leaves or is fenced, and when a resource starts, stops or fails", source).many(),
				of("sender", ValueType.MAIL, "The From address. The default is hacluster at the node's host name", source),
				of("relay", new ValueType.Form("[A-Za-z0-9][\\w.-]{0,252}(?::(?:[1-9][0-9]{0,3}|[1-5][0-9]{4}))?", "a host name or IPv4 address, with an optional :PORT"),
						"The mail server that the nodes send through. By default they deliver directly", "postconf(5) relayhost"));
	}

	private static List<SettingSpec> cluster() {
		String source = "Clusterwright";
		return List.of(
				of("stack", word(StackName.all()), "The software that runs the cluster", source).orElse(StackName.RHCS3.toString()),
				of("domain", TEXT, "DNS domain of the nodes, PDUs and switches", source),
				of("quorum", word("two-node", "majority", "with-disk"), "two-node lets one of two nodes carry on after fencing the other; majority counts votes", source),
				PcsStyle.SETTING, PcsStyle.DEFAULTS,
				SettingSpec.of(CibOwnership.KEY, new ValueType.Form(CibOwnership.NAME_FORM, "a name, in which * stands for any text"),
						"The node attributes and properties that agents or scripts write, or none. RESOURCE:NAME names a value"
								+ " of a resource. Apply never writes them, and they are no drift", "Clusterwright").many(),
				ManagedPart.setting(),
				Protection.setting(),
				Unimported.setting(Unimported.CIB, Unimported.COROSYNC_CONF, Unimported.NICS, Unimported.DRBD_COMMON,
						Unimported.TOTEM, Unimported.SBD, Unimported.LINES, Unimported.NODE_ATTRIBUTES, Unimported.OPERATIONS,
					Unimported.OTHER_COMMANDS),
				ImportGuess.setting(),
				of("imported-from", PATH, "The files that the design was imported from", source).many());
	}

	private static List<SettingSpec> totem() {
		String source = "corosync.conf(5)";
		return List.of(
				of("transport", word("knet", "udpu", "udp"), "In corosync 3, only knet supports encryption and several links", source).orElse("knet"),
				of("crypto-cipher", word("aes256", "aes192", "aes128", "none"), "Encryption of cluster traffic", source).orElse("aes256"),
				of("crypto-hash", word("sha256", "sha384", "sha512", "sha1", "md5", "none"), "Authentication of cluster traffic", source).orElse("sha256"),
				of("keyfile", PATH, "The shared key", source).orElse("/etc/corosync/authkey"),
				of("link-mode", word("passive", "active", "rr"), "Use one link at a time, all at once, or each in turn", source).orElse("passive"),
				of("port", number(1, 65_534), "UDP port of the first link; the second uses the next one", source).orElse("5405"),
				of("token", millis(200, 86_400_000), "Time without the token before a node is declared lost", source).orElse("3000ms"),
				of("token-coefficient", millis(0, 86_400_000), "Added to the token timeout for each node beyond two", source).orElse("650ms"),
				of("token-retransmits-before-loss-const", COUNT, "Retransmits before the token is declared lost", source).orElse("4"),
				of("consensus", MILLIS, "Time to agree on a new membership; 1.2 times the token timeout by default", source),
				of("join", MILLIS, "Time to wait for join messages", source).orElse("50ms"),
				of("fail-recv-const", COUNT, "Token rotations without receiving messages before a new membership is formed", source).orElse("2500"),
				of("seqno-unchanged-const", COUNT, "Token rotations without traffic before merge detection starts", source).orElse("30"),
				of("netmtu", number(256, 65_536), "Largest packet in bytes", source),
				of("window-size", COUNT, "Messages per token rotation", source).orElse("50"),
				of("max-messages", COUNT, "Messages per node and token rotation", source).orElse("17"));
	}

	private static List<SettingSpec> votequorum() {
		String source = "votequorum(5)";
		return List.of(
				of("expected-votes", COUNT, "Total votes; the sum of all votes by default", source),
				of("wait-for-all", FLAG, "After a full stop, wait until all nodes have been seen; on by default with two nodes", source),
				of("auto-tie-breaker", FLAG, "In an even split, the half with the tie-breaker node keeps quorum", source).orElse("no"),
				of("auto-tie-breaker-node", TEXT, "lowest, highest, or node IDs", source).orElse("lowest"),
				of("last-man-standing", FLAG, "Lower the expected votes as nodes leave one by one", source).orElse("no"),
				of("last-man-standing-window", MILLIS, "Time before the expected votes are lowered", source).orElse("10s"));
	}

	private static List<SettingSpec> qdevice() {
		String source = "corosync-qdevice(8)";
		return List.of(
				of("host", TEXT, "Name or address of the host that runs corosync-qnetd, outside the cluster", source),
				of("port", number(1, 65_535), "TCP port of corosync-qnetd", source).orElse("5403"),
				of("algorithm", word("ffsplit", "lms"), "ffsplit gives one vote to one half of an even split; lms keeps the last node running", source).orElse("ffsplit"),
				of("tie-breaker", TEXT, "lowest, highest, or the ID of the node that wins a tie", source).orElse("lowest"),
				of("tls", word("on", "off", "required"), "Encrypt the connection", source).orElse("on"),
				of("timeout", MILLIS, "How often the device reports to corosync", source).orElse("10s"),
				of("sync-timeout", MILLIS, "How often the device reports to corosync during a membership change", source).orElse("30s"),
				of("heuristics-interval", MILLIS, "Time between runs of the heuristics", source).orElse("30s"));
	}

	private static List<SettingSpec> properties() {
		String source = "Pacemaker Explained: cluster options";
		return List.of(
				of("stonith-enabled", FLAG, "Fence lost nodes before recovering their resources", source).orElse("yes"),
				of("no-quorum-policy", word("stop", "freeze", "demote", "suicide", "ignore"), "What a partition does without quorum. The default is freeze with dlm, otherwise stop", source),
				of("stonith-action", word("reboot", "off"), "What fencing does to a node", source).orElse("reboot"),
				of("stonith-timeout", SECONDS, "Time allowed for a fence action", source).orElse("60s"),
				of("stonith-max-attempts", COUNT, "Number of failed attempts after which fencing is no longer retried immediately", source).orElse("10"),
				of("priority-fencing-delay", SECONDS, "Head start in a fence race for the node that runs the highest-priority resources", source).orElse("0s"),
				of("startup-fencing", FLAG, "Fence nodes that have not been seen at startup", source).orElse("yes"),
				of("concurrent-fencing", FLAG, "Fence several nodes at once", source),
				of("dc-deadtime", SECONDS, "Time to wait for other nodes at startup", source).orElse("20s"),
				of("cluster-recheck-interval", SECONDS, "How often time-based settings are re-evaluated", source).orElse("900s"),
				of("start-failure-is-fatal", FLAG, "Move a resource after one failed start", source).orElse("yes"),
				of("migration-limit", COUNT, "Simultaneous live migrations per node", source),
				of("maintenance-mode", FLAG, "Do not start, stop or monitor any resources", source).orElse("no"));
	}

	private static List<SettingSpec> resourceDefaults() {
		String source = "Pacemaker Explained: resource meta-attributes";
		return List.of(
				of("resource-stickiness", SCORE, "How strongly a resource prefers to stay where it is; failover domains score up to 100", source).orElse("0"),
				of("migration-threshold", SCORE, "Failures before a resource moves to another node", source),
				of("failure-timeout", SECONDS, "Time after which failures are forgotten", source),
				of("priority", SCORE, "Weight of a resource for priority-fencing-delay", source).orElse("0"));
	}

	private static List<SettingSpec> operationDefaults() {
		String source = "Pacemaker Explained: operations";
		return List.of(
				of("timeout", SECONDS, "Timeout for operations that do not set one", source).orElse("20s"),
				of("record-pending", FLAG, "Show operations in the status while they run", source).orElse("yes"));
	}

	/** {@code file} is empty if it is not known which directory the system has for it. */
	private static List<SettingSpec> logging(String file) {
		String source = "corosync.conf(5)";
		SettingSpec logFile = of("logfile", WRITTEN, "The log file", source);
		return List.of(
				of("to-logfile", FLAG, "Log to a file", source).orElse(file.isEmpty() ? "no" : "yes"),
				file.isEmpty() ? logFile : logFile.orElse(file),
				of("to-syslog", FLAG, "Log to syslog", source).orElse("yes"),
				of("timestamp", word("on", "off", "hires"), "Timestamps in the log file", source).orElse("on"),
				of("syslog-facility", word("daemon", "local0", "local1", "local2", "local3", "local4", "local5", "local6", "local7"), "Syslog facility", source).orElse("daemon"),
				of("syslog-priority", PRIORITY, "Lowest priority sent to syslog", source).orElse("info"),
				of("logfile-priority", PRIORITY, "Lowest priority written to the file", source).orElse("info"),
				of("debug", FLAG, "Debug messages", source).orElse("off"));
	}

	private static List<SettingSpec> dlm() {
		String source = "dlm.conf(5)";
		return List.of(
				of("protocol", word("detect", "tcp", "sctp"), "Protocol for lock traffic; two corosync links need sctp", source).orElse("detect"),
				of("log-debug", FLAG, "Enable kernel debug messages", source).orElse("no"),
				of("enable-fencing", FLAG, "Recovery waits for fencing", source).orElse("yes"),
				of("enable-quorum-fencing", FLAG, "Fencing needs quorum", source).orElse("yes"),
				of("enable-quorum-lockspace", FLAG, "Lockspace operations need quorum", source).orElse("yes"),
				of("enable-plock", FLAG, "Enable cluster-wide POSIX locks", source).orElse("yes"),
				of("plock-debug", FLAG, "Enable debug messages for POSIX locks", source).orElse("no"),
				of("plock-rate-limit", SCORE, "Maximum POSIX lock operations per second; 0 means no limit", source).orElse("0"),
				of("plock-ownership", FLAG, "Cache locks on the node that uses them", source).orElse("no"),
				of("drop-resources-time", MILLIS, "How often unused locks are dropped", source).orElse("10s"),
				of("drop-resources-count", SCORE, "How many unused locks are dropped at a time", source).orElse("10"),
				of("drop-resources-age", MILLIS, "How long a lock must be unused before it is dropped", source).orElse("10s"));
	}
}
