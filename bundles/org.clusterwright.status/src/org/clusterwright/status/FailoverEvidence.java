package org.clusterwright.status;

import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.text.WordList;
import org.clusterwright.status.readiness.NodeReadiness;
import org.clusterwright.status.readiness.Readiness;
import org.clusterwright.status.readiness.Readiness.Gap;
import org.clusterwright.status.state.ResourceState;

/** What a yes rests on, and what it leaves out. */
record FailoverEvidence(ClusterStatus status, List<String> members) {
	private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm").withZone(ZoneId.systemDefault());
	/** The main questions of the script, with their words. */
	private static final List<Map.Entry<String, String>> QUESTIONS = List.of(Map.entry("program", "programs"),
			Map.entry("path", "files"), Map.entry("configuration", "servers' own tests"), Map.entry("port", "ports"),
			Map.entry("room", "disk space"), Map.entry("limits", "the machines' inventories"));

	/** The gaps come first, each on a line of its own. What is true of every yes follows. */
	void addStarts(FailoverReasons reasons) {
		List<String> answered = new ArrayList<>();
		Set<String> questions = new HashSet<>();
		Set<String> untested = new LinkedHashSet<>();
		Map<String, List<String>> problems = new LinkedHashMap<>();
		for (String node : members) {
			NodeReadiness answer = status.readiness().on(node);
			if (!answer.problem().isEmpty()) {
				problems.computeIfAbsent(answer.problem(), _ -> new ArrayList<>()).add(node);
				continue;
			}
			answered.add(node);
			addGaps(node, answer, reasons);
			for (NodeReadiness.Entry entry : answer.resources().values()) {
				questions.addAll(entry.questions());
				if (entry.isUntested()) {
					untested.add(entry.id());
				}
			}
		}
		problems.forEach((why, nodes) -> reasons.limit("Not checked: whether " + FailoverReasons.some(nodes)
				+ " could start the services (" + why + ")."));
		List<String> checked = QUESTIONS.stream().filter(one -> questions.contains(one.getKey()))
				.map(Map.Entry::getValue).toList();
		if (!checked.isEmpty()) {
			reasons.note("Checked on " + FailoverReasons.some(answered) + " at "
					+ TIME.format(status.readiness().time()) + ": " + WordList.of(checked) + ".");
		}
		reasons.note("Not checked: " + (untested.isEmpty() ? ""
				: "the settings of " + FailoverReasons.some(List.copyOf(untested)) + "; ") + "a real start.");
	}

	private void addGaps(String node, NodeReadiness answer, FailoverReasons reasons) {
		List<NodeReadiness.Entry> entries = new ReadinessJudge(status).meantToRun(answer);
		List<String> lacking = withGap(entries, Gap.LACKS);
		if (!lacking.isEmpty() || answer.machine().has(Gap.LACKS)) {
			reasons.gap("a standby lacks something", "But " + node + " lacks something "
					+ (lacking.isEmpty() ? "that the active node has." : "for " + FailoverReasons.some(lacking) + "."));
		}
		entries.stream().map(entry -> entry.readiness().only(Gap.EXPIRES)).flatMap(one -> one.remarks().stream())
				.findFirst().ifPresent(first -> reasons.gap("a certificate needs renewal",
						"But on " + node + ", " + first.words() + "."));
		if (answer.reboot().isNotReady()) {
			reasons.gap("a reboot may fail", "But " + node + " is not ready for a reboot.");
		}
		List<String> other = withGap(entries, Gap.DIFFERS);
		if (!other.isEmpty()) {
			reasons.limit(node + " differs from the active node for " + FailoverReasons.some(other) + ".");
		}
		List<String> open = new ArrayList<>(withGap(entries, Gap.SILENT, Gap.UNASKED));
		if (answer.reboot().state() == Readiness.State.NOT_CHECKED) {
			open.add("a reboot");
		}
		if (answer.machine().has(Gap.UNASKED)) {
			open.add("a part of the inventory");
		}
		if (!open.isEmpty()) {
			reasons.limit("Not fully checked on " + node + ": " + FailoverReasons.some(open) + ".");
		}
	}

	private static List<String> withGap(List<NodeReadiness.Entry> entries, Gap... gaps) {
		return entries.stream().filter(entry -> Stream.of(gaps).anyMatch(entry.readiness()::has))
				.map(NodeReadiness.Entry::id).toList();
	}

	String fencing(MonitorReport monitor) {
		Map<String, List<String>> devices = new LinkedHashMap<>();
		monitor.fenceDevices().forEach(
				device -> devices.computeIfAbsent(lastAnswer(device), _ -> new ArrayList<>()).add(device.id()));
		List<String> clauses = new ArrayList<>();
		devices.forEach((when, ids) -> clauses.add(FailoverReasons.some(ids) + " " + when));
		Set<String> fenced = status.fenceHistory().stream()
				.filter(event -> event.hasSucceeded() && !event.isUnfencing() && !event.isByHand())
				.map(FenceEvent::target).collect(Collectors.toSet());
		List<String> untried = members.stream().filter(node -> !fenced.contains(node)).toList();
		return (clauses.isEmpty() ? "" : "Fence devices: " + String.join("; ", clauses) + ". ")
				+ (untried.isEmpty() ? "A fencing of each node is on record."
						: "No fencing is on record for " + FailoverReasons.some(untried) + ".");
	}

	/** Pacemaker records only a change of a monitor's result, so its interval is all that is known of its time. */
	private String lastAnswer(ResourceState device) {
		List<NodeReadiness.Entry> entries = status.readiness().nodes().values().stream()
				.map(node -> node.resources().get(device.id())).filter(Objects::nonNull).toList();
		if (entries.stream().flatMap(entry -> entry.readiness().remarks().stream())
				.anyMatch(remark -> remark.question().equals("login") && !remark.is(Gap.UNASKED))) {
			return "did not answer";
		} else if (entries.stream().anyMatch(entry -> entry.questions().contains("login"))) {
			return "answered at " + TIME.format(status.readiness().time());
		}
		return entries.stream().filter(_ -> !device.active().isEmpty()).flatMap(entry -> entry.monitor().stream())
				.findFirst().map(interval -> "passed Pacemaker's monitor within the last "
						+ (interval.toSeconds() < 120 ? interval.toSeconds() + " s" : interval.toMinutes() + " min"))
				.orElse("gave no recent answer that is known");
	}
}
