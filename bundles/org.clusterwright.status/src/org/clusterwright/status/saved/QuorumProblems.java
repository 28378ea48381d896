package org.clusterwright.status.saved;

import static org.clusterwright.status.saved.Report.names;
import static org.clusterwright.status.saved.Report.parts;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.clusterwright.status.saved.Report.Draft;
import org.clusterwright.status.saved.Report.Rank;

/** Finds what is wrong in the output of corosync-quorumtool, corosync-cfgtool, cman_tool and fence_tool. */
final class QuorumProblems {
	static final String FENCED_LOG = "Read fenced's lines in the system log, and check the fence devices.";
	private static final String NOT_RUNNING = "(?i)(?:(?:error|crm_mon|cman_tool|status|crm_mon \\(rc=\\d+\\)"
			+ "|Unable to get quorum status): ){0,5}(?:cluster is not (?:currently running|available) on this node"
			+ "|Connection to cluster failed:|Could not connect to (?:CMAN|the CIB):|Cannot open connection to cman"
			+ "|Cannot initialize (?:CMAP|QUORUM) service|Could not initialize corosync configuration API).*";
	private static final Pattern VOTES = Pattern.compile("Quorate: (?:Yes|No)$|Quorum: \\d+(?: Activity blocked)?$");
	private static final Pattern VOTES_ONCE = Pattern.compile("Quorum information|Quorate:|Expected votes:");
	private static final Pattern LOCAL_NODE = Pattern.compile("Local node ID");
	private static final Pattern LINK = Pattern.compile("(?:RING|LINK) ID (?=\\d)");
	private static final String CMAN_NODE = "([1-9]\\d*) ([MXd]) \\d+ (?:[\\d-]{10} [\\d:]{8} )?(\\S+)";
	private static final String VOTER = "(0x\\p{XDigit}{1,8}|\\d{1,10}) \\d+ (?:(?:NR|N?A,N?V,N?MW) )?(\\S+)"
			+ "(?: \\(local\\))?";
	static final Pattern SIGN = Pattern.compile(String.join("|", VOTES.pattern(), LINK.pattern(),
			"Node Sts Inc Joined Name$", "victim count \\d", NOT_RUNNING));

	private QuorumProblems() {
	}

	static void find(List<Line> lines, Report report) {
		cmanNodes(lines, report);
		Line.outputs(lines, VOTES_ONCE, VOTES).forEach(output -> votes(output, report));
		Line.all(lines, CMAN_NODE).filter(node -> node.group(2).equals("M"))
				.forEach(node -> report.members.put(node.group(1), node.group(3)));
		for (List<Line> ofNode : Line.outputs(lines, LOCAL_NODE, LINK)) {
			String local = Line.value(ofNode, "Local node ID (\\d+).*");
			Line.outputs(ofNode, LINK, LINK).forEach(output -> link(output, local, report));
		}
		List<String> errors = Line.quote(lines, NOT_RUNNING);
		if (!errors.isEmpty()) {
			report.summaries.put("error", "a command got no answer from the cluster");
			report.add(Rank.ROOT, "not-running", "The cluster does not run, or does not answer, on the node where "
					+ "this was run.", "Ask as root. Start the cluster there; if it does not start, read the system "
					+ "log from its first error.", errors);
		}
	}

	private static void votes(List<Line> lines, Report report) {
		report.madeAt(Line.value(lines, "Date: (.*)"));
		String total = Line.value(lines, "Total votes: (\\d{1,9})");
		String expected = Line.value(lines, "Expected votes: (\\d{1,9})");
		String needed = Line.value(lines, "Quorum: (\\d{1,9})(?: .*)?");
		String flags = Line.value(lines, "(Flags: .*)");
		boolean isCounted = !total.isEmpty() && !expected.isEmpty() && !needed.isEmpty();
		boolean isShort = isCounted && Integer.parseInt(total) < Integer.parseInt(expected);
		boolean isBlocked = !Line.quote(lines, "Quorate: No|Quorum: \\d+ Activity blocked").isEmpty();
		List<String> quoted = Line.quote(lines, "(Quorate|Expected votes|Total votes|Quorum): .*");
		List<String> device = Line.quote(lines, "0(x0+)? 0 Qdevice.*");
		String votes = total + (isShort ? " of " + expected + " votes" : total.equals("1") ? " vote" : " votes");
		if (!report.summaries.containsKey("cluster")) {
			report.summaries.put("votes", parts(isCounted ? votes : "", isBlocked ? "without quorum" : "with quorum"));
		}
		report.hasAllVotes = isCounted && !isShort && !isBlocked;
		report.members.clear();
		Line.all(lines, VOTER).forEach(node -> report.members.put(node.group(1), node.group(2)));
		if (flags.contains(" Error")) {
			report.add(Rank.ROOT, "config-differs", "cman could not load the cluster's current configuration.",
					"Compare cluster.conf and its config_version on all nodes.", List.of(flags));
		}
		if (isBlocked) {
			Draft draft = report.noQuorum(List.of(), quoted);
			if (isCounted && Integer.parseInt(total) < Integer.parseInt(needed)) {
				draft.cause = "This side has " + votes + " and needs " + needed
						+ ". This output does not show why the others are missing.";
			} else if (isShort && flags.contains("WaitForAll")) {
				draft.cause("With wait_for_all, which two_node turns on, a node that starts has no quorum until it "
						+ "has seen all the others.");
			}
		} else if (isShort && device.isEmpty() && !report.summaries.containsKey("cluster")
				&& !report.summaries.containsKey("members")) {
			report.add(Rank.DEGRADED, "node-lost", "The cluster has only " + votes + ".",
					"Read corosync's log on the nodes that are not listed as members.", quoted);
		}
		if (!device.isEmpty()) {
			report.add(Rank.DEGRADED, "qdevice-lost", "The quorum device gives this node no vote.",
					"Read corosync-qdevice's log, and check the way to the qnetd host.", device);
		}
	}

	private static void link(List<Line> output, String local, Report report) {
		// Corosync 3.0 lists the node itself like a peer.
		List<Line> lines = output.stream()
				.filter(line -> local.isEmpty() || !line.find("^node(?:id)? (\\d+):").equals(local)).toList();
		String link = "link " + Line.value(lines, "(?:RING|LINK) ID (\\d+).*");
		String down = "node(?:id)?:? (\\d+): ?(?:disconnected|link enabled: ?1 ?link connected: ?0)";
		List<String> faults = Line.quote(lines, down + "|status = (.*(FAULTY|problem counter).*|(?=.*1)\\d*n\\d*)");
		List<String> peers = Line.all(lines, down).map(match -> "node " + match.group(1)).toList();
		List<String> loopback = Line.quote(lines, "(id|addr) = 127\\..*");
		boolean isShown = !Line.quote(lines, "status = (.*no faults|OK|[3n]+)|node.* connected(: ?1)?").isEmpty();
		report.summaries.merge(link, link + (!faults.isEmpty() ? " faulty" : !loopback.isEmpty() ? " on loopback"
				: isShown ? " up" : " unknown"), (old, last) -> old.endsWith(" up") ? last : old);
		if (!loopback.isEmpty()) {
			report.add(Rank.ROOT, "network", "Corosync's " + link + " has a loopback address, which no other node "
					+ "can reach.", "Check what the node's name resolves to (/etc/hosts), and that its NIC is up.",
					loopback);
		} else if (!faults.isEmpty()) {
			report.add(Rank.DEGRADED, "link", "Corosync's " + link + (peers.isEmpty() ? " is faulty."
					: " does not reach " + names(peers) + "."), "If corosync runs on the other nodes, check that "
					+ "network and its firewall. Corosync's log shows when it began.", faults);
		}
	}

	private static void cmanNodes(List<Line> lines, Report report) {
		Map<String, String> names = new HashMap<>();
		Set<String> absent = new LinkedHashSet<>();
		Line.all(lines, CMAN_NODE).forEach(node -> {
			names.put(node.group(1), node.group(3));
			if (!node.group(2).equals("M")) {
				absent.add(node.group(3));
			}
		});
		if (!names.isEmpty() && !report.summaries.containsKey("cluster")) {
			report.summaries.put("members", names.size() - absent.size() + " of " + names.size() + " nodes online");
		}
		report.offline(List.copyOf(absent), Line.quote(lines, "\\d+ [Xd] \\d+ .*"));
		Line.all(lines, "\\S+ (\\d+) Offline").forEach(row -> names.put(row.group(1), row.group().split(" ")[0]));
		if (Line.quote(lines, "victim count \\d+").isEmpty()) {
			return;
		}
		List<String> waits = Line.quote(lines, "victim (count|now) [1-9]\\d*|wait state (?!none).+");
		String victim = Line.value(lines, "victim now ([1-9]\\d*)");
		report.summaries.put("fenced", waits.isEmpty() ? "no fencing pending" : "the fence domain waits");
		if (waits.contains("wait state quorum")) {
			report.noQuorum(absent, waits);
		} else if (!waits.isEmpty()) {
			report.add(Rank.FENCING, "fencing-pending", "Recovery waits " + (victim.isEmpty() ? "for the fence domain."
					: "until " + names.getOrDefault(victim, "node " + victim) + " is fenced."), FENCED_LOG, waits)
					.about("", names.getOrDefault(victim, ""));
		}
	}
}
