package org.clusterwright.status.saved;

import static org.clusterwright.status.saved.Report.names;
import static org.clusterwright.status.saved.Report.part;
import static org.clusterwright.status.saved.Report.parts;
import static org.clusterwright.status.saved.Report.subject;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.clusterwright.status.readers.Clustat;
import org.clusterwright.status.saved.Report.Rank;
import org.clusterwright.status.state.NodeCondition;
import org.clusterwright.status.state.ResourceState;
import org.clusterwright.status.state.ShownState;

/** Finds what is wrong in one output of clustat. */
final class Rgmanager {
	private static final String NODE = "(\\S*[^ :]) (?:\\d+ )?(Online|Offline)(, .*|)";
	private static final String SERVICE = "(\\S+) \\(?([^ ()]+)\\)? (started|starting|stopping|stopped|failed|disabled"
			+ "|checking|recoverable|recovering|migrating|uninitialized)( ?\\[\\w+\\]|)";
	static final Pattern ONCE = Pattern.compile("Cluster Status for|Member Status:");
	static final Pattern SIGN = Pattern.compile("Member Status: (?:Q|Inq)uorate|Service Name Owner|Member Name ID ");

	private Rgmanager() {
	}

	static void find(List<Line> lines, Report report) {
		report.madeAt(Line.value(lines, "Cluster Status for (.*)"));
		List<MatchResult> nodes = Line.all(lines, NODE).filter(node -> !node.group(3).contains("Quorum Disk")).toList();
		List<String> online = ids(nodes, node -> node.group(2).equals("Online"));
		List<String> offline = ids(nodes, node -> node.group(2).equals("Offline"));
		Set<String> lost = new HashSet<>(offline);
		Set<String> known = new HashSet<>(ids(nodes, _ -> true));
		// Three words of prose can look like a service.
		List<MatchResult> services = Line.all(lines, SERVICE).filter(row -> row.group(1).matches("\\w+:.+")
				|| known.contains(row.group(2)) || row.group(2).equals("none")).toList();
		String quorum = Line.value(lines, "Member Status: (Quorate|Inquorate)");
		report.summaries.put("cluster", parts(part(online, "online"), part(offline, "offline"), quorum.isEmpty()
				? "quorum not shown" : quorum.equals("Quorate") ? "with quorum" : "without quorum") + "; "
				+ parts(services.isEmpty() ? "no services listed" : ids(services, row -> !state(row, lost).running()
				.isEmpty()).size()
						+ " of " + services.size()
						+ " services running", part(ids(services, row -> row.group(3).equals("disabled")), "disabled"),
						part(ids(services, row -> row.group(4).contains("Z")), "frozen")));
		if (!services.isEmpty()) {
			// It does not show whether a node that is offline has been fenced.
			report.state = new ShownState(new LinkedHashMap<>(), new HashMap<>(), !quorum.equals("Inquorate"), false);
			services.forEach(row -> report.state.resources().put(row.group(1), state(row, lost)));
			known.forEach(node -> report.state.nodes().put(node,
					lost.contains(node) ? NodeCondition.LOST : NodeCondition.MEMBER));
		}
		List<String> absent = Line.quote(lines, "Member Status: Inquorate|\\S+ (\\d+ )?Offline(, .*)?");
		Line.all(lines, "\\S+ (\\d+ )?Offline, Quorum Disk").forEach(disk -> report.add(Rank.DEGRADED, "qdevice-lost",
				"The quorum disk is offline.", "Read qdiskd's lines in the system log.", List.of(disk.group())));
		if (quorum.equals("Inquorate")) {
			report.noQuorum(offline, absent);
			return;
		}
		report.offline(offline, absent);
		List<String> idle = ids(nodes, node -> node.group(2).equals("Online") && !node.group(3).contains("rgmanager")
				&& !node.group(3).contains("RG-"));
		List<String> timeout = Line.quote(lines, Clustat.TIMED_OUT + ".*");
		if (!timeout.isEmpty()) {
			report.add(Rank.STOPPED, "daemon-hung", "rgmanager does not answer, so the services are unknown.",
					"Run \"fence_tool ls\": rgmanager blocks while a node waits to be fenced.", timeout);
		} else if (!idle.isEmpty() && !services.isEmpty()) {
			report.add(Rank.DEGRADED, "not-running", "rgmanager does not run on " + names(idle) + ".",
					"Start it there, or read its log if it has ended.", nodes.stream().map(MatchResult::group).toList())
					.about("", idle.getFirst());
		} else if (!idle.isEmpty() && idle.equals(online)
				&& Line.quote(lines, "Current DC: .*").isEmpty()) {
			report.add(Rank.DEGRADED, "unknown", "clustat shows no rgmanager, so the services are unknown.",
					"If this cluster uses it, run \"service rgmanager status\" and \"fence_tool ls\".",
					nodes.stream().map(MatchResult::group).toList());
		}
		services(services, lost, report);
	}

	private static ResourceState state(MatchResult row, Set<String> lost) {
		return ResourceState.ofRgmanager(row.group(1), row.group(3),
				lost.contains(row.group(2)) ? Set.of() : Set.of(row.group(2)));
	}

	private static void services(List<MatchResult> services, Set<String> lost, Report report) {
		services.stream().collect(Collectors.groupingBy(row -> List.of(row.group(2), row.group(3)), LinkedHashMap::new,
				Collectors.toList())).forEach((key, rows) -> {
					List<String> ids = ids(rows, _ -> true);
					List<String> lines = rows.stream().map(MatchResult::group).toList();
					String node = key.getFirst().replaceFirst("^(none|unknown)$", "");
					String log = "Read rgmanager's log on " + (node.isEmpty() ? "each node" : node) + ". ";
					if (key.getLast().equals("failed")) {
						report.add(Rank.FAILED, "resource-failed", subject(ids, "has", "have")
								+ " failed, and will not be recovered.", log + "Make sure that no part still runs, "
								+ "then disable and enable the service with clusvcadm -d and -e.", lines)
								.about(ids.getFirst(), node);
					} else if (key.getLast().matches("stopped|recover.*")) {
						report.add(lost.contains(node) ? Rank.DEGRADED : Rank.STOPPED, "stopped",
								subject(ids, "runs", "run") + " nowhere.",
								log + "Check that a node of the failover domain runs rgmanager.", lines)
								.about(ids.getFirst(), node);
					} else if (lost.contains(node) && !key.getLast().equals("disabled")) {
						report.add(Rank.FENCING, "fencing-pending", node + " is lost, and " + names(ids)
								+ " cannot be recovered until it is fenced.", QuorumProblems.FENCED_LOG, lines)
								.about("", node);
					}
				});
	}

	private static List<String> ids(List<MatchResult> rows, Predicate<MatchResult> test) {
		return rows.stream().filter(test).map(row -> row.group(1)).distinct().toList();
	}
}
