package org.clusterwright.core.status;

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

import org.clusterwright.core.readiness.NodeReadiness;
import org.clusterwright.core.readiness.Readiness;
import org.clusterwright.core.state.ResourceState;
import org.clusterwright.model.text.WordList;

/** What a yes rests on, and what it leaves out. */
record FailoverEvidence(ClusterStatus status, List<String> members) {
	private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm").withZone(ZoneId.systemDefault());
	/** The main questions of the script, with their words. */
	private static final List<Map.Entry<String, String>> QUESTIONS = List.of(Map.entry("program", "programs"),
			Map.entry("path", "files"), Map.entry("configuration", "servers' own tests"), Map.entry("port", "ports"),
			Map.entry("room", "disk space"));

	String starts() {
		Set<String> answered = new LinkedHashSet<>();
		Set<String> questions = new HashSet<>();
		Set<String> untested = new LinkedHashSet<>();
		Map<String, List<String>> problems = new LinkedHashMap<>();
		List<String> gaps = new ArrayList<>();
		for (String node : members) {
			NodeReadiness answer = status.readiness().on(node);
			if (!answer.problem().isEmpty()) {
				problems.computeIfAbsent(answer.problem(), same -> new ArrayList<>()).add(node);
				continue;
			}
			answered.add(node);
			List<String> open = new ArrayList<>();
			for (NodeReadiness.Entry entry : answer.resources().values()) {
				questions.addAll(entry.questions());
				if (entry.readiness().state() == Readiness.State.NOT_CHECKED) {
					open.add(entry.id());
				} else if (entry.isUntested()) {
					untested.add(entry.id());
				}
			}
			if (answer.reboot().state() == Readiness.State.NOT_CHECKED) {
				open.add("a reboot");
			}
			if (!open.isEmpty()) {
				gaps.add(FailoverReasons.some(open) + " on " + node);
			}
		}
		problems.forEach((why, nodes) -> gaps
				.add("whether " + FailoverReasons.some(nodes) + " could start the services (" + why + ")"));
		if (!untested.isEmpty()) {
			gaps.add("the settings of " + FailoverReasons.some(List.copyOf(untested)));
		}
		gaps.add("a real start");
		List<String> checked = QUESTIONS.stream().filter(one -> questions.contains(one.getKey()))
				.map(Map.Entry::getValue).toList();
		return (checked.isEmpty() ? "" : "Checked on " + FailoverReasons.some(List.copyOf(answered)) + " at "
				+ TIME.format(status.readiness().time()) + ": " + WordList.of(checked) + ". ") + "Not checked: "
				+ String.join("; ", gaps) + ".";
	}

	String fencing(MonitorReport monitor) {
		Map<String, List<String>> devices = new LinkedHashMap<>();
		monitor.fenceDevices().forEach(
				device -> devices.computeIfAbsent(lastAnswer(device), same -> new ArrayList<>()).add(device.id()));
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
				.anyMatch(remark -> remark.question().equals("login"))) {
			return "did not answer";
		} else if (entries.stream().anyMatch(entry -> entry.questions().contains("login"))) {
			return "answered at " + TIME.format(status.readiness().time());
		}
		return entries.stream().filter(entry -> !device.active().isEmpty()).flatMap(entry -> entry.monitor().stream())
				.findFirst().map(interval -> "passed Pacemaker's monitor within the last "
						+ (interval.toSeconds() < 120 ? interval.toSeconds() + " s" : interval.toMinutes() + " min"))
				.orElse("gave no recent answer that is known");
	}
}
