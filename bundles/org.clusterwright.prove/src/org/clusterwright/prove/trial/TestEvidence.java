package org.clusterwright.prove.trial;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterwright.core.runbook.Exercise;
import org.clusterwright.core.runbook.PlannedTest;
import org.clusterwright.prove.trial.FencingJudge.Evidence;
import org.clusterwright.prove.trial.FencingJudge.Flaw;
import org.clusterwright.prove.trial.FencingJudge.Method;
import org.clusterwright.prove.trial.FencingJudge.Report;
import org.clusterwright.prove.trial.FencingJudge.Ruling;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.Concern;
import org.clusterwright.status.FenceEvent;
import org.clusterwright.status.Judgement;
import org.clusterwright.status.NodeState;

/** Gathers what the running cluster shows during a test, and says what of that speaks against a pass. */
final class TestEvidence {
	/** Reasons why a test has failed, and why it is not proven. */
	record Objections(List<String> failed, List<String> unproven) {
	}

	private final Exercise exercise;
	private final ClusterStatus before;
	private final Optional<String> victim;
	private final Optional<Method> method;
	/** A service, and the node that it must reach. */
	private final List<String> move;
	/** What each node remembered at the start. They do not agree on the times, so each is compared with itself. */
	private final Map<String, Set<FenceEvent>> old = new HashMap<>();
	private final Set<FenceEvent> history = new LinkedHashSet<>();
	private final Set<String> lost = new LinkedHashSet<>();
	/** The nodes that the fencer was seen to work on, and to finish with. */
	private final Set<String> finished = new HashSet<>();
	private ClusterStatus last;
	private boolean disabled;
	private boolean moved;

	/** It reads the design only here, because a model is for one thread. */
	TestEvidence(PlannedTest test, ClusterStatus before) {
		this.exercise = test.exercise();
		this.before = before;
		Optional<Exercise.Death> death = exercise instanceof Exercise.Death d ? Optional.of(d) : Optional.empty();
		victim = test.hangs().or(() -> death.map(d -> d.victim().name().value()));
		method = death.flatMap(Exercise.Death::method).map(Method::of);
		move = exercise instanceof Exercise.Move m ? List.of(m.service().name().value(), m.to().name().value())
				: List.of();
		before.nodes().stream().filter(NodeState::answers).forEach(node -> before.fenceHistory(node)
				.ifPresent(events -> old.put(node.name(), Set.copyOf(events))));
		last = before;
		add(before);
	}

	void add(ClusterStatus now) {
		disabled |= !named(now, Concern.FENCING_OFF).isEmpty();
		named(last, Concern.FENCING).stream().filter(node -> !named(now, Concern.FENCING).contains(node))
				.filter(_ -> now.knowsServices()).forEach(finished::add);
		for (NodeState node : now.nodes()) {
			if (!now.isSeen(node.name()).orElse(true) && last.isSeen(node.name()).orElse(true)) {
				lost.add(node.name());
			}
			// A node that comes back takes over the history of the others.
			if (old.containsKey(node.name()) && !lost.contains(node.name())) {
				now.fenceHistory(node).orElse(List.of()).stream()
						.filter(e -> !old.get(node.name()).contains(e) && !e.isUnfencing()).forEach(history::add);
			}
		}
		moved |= !move.isEmpty() && now.services().stream()
				.anyMatch(s -> s.name().equals(move.getFirst()) && s.nodes().equals(List.of(move.getLast())));
		last = now;
	}

	private static Set<String> named(ClusterStatus status, Concern concern) {
		return status.judgements().stream().filter(j -> j.concern() == concern).map(Judgement::name)
				.collect(Collectors.toSet());
	}

	/** Whether the test is about fencing, and the cluster does not fence. */
	boolean isHopeless() {
		return disabled && (victim.isPresent() || exercise instanceof Exercise.Split);
	}

	/** Whether the fencer's history has a new success for the node. */
	boolean isInHistory(String node) {
		return history.stream().anyMatch(event -> event.target().equals(node) && event.hasSucceeded());
	}

	/** Whether some node's view of the cluster is current. */
	boolean isObserved() {
		return last.nodes().stream().anyMatch(node -> node.answers() && !last.isStale(node)
				&& victim.filter(node.name()::equals).isEmpty() && node.facts().membership().isPresent());
	}

	Objections objections(List<String> log, Instant begun) {
		Objections objections = new Objections(new ArrayList<>(), new ArrayList<>());
		LoggedFencing logged = new LoggedFencing(log, begun, before.design()::called);
		fencing(logged, !log.isEmpty()).ifPresent(ruling -> (ruling.flaw() == Flaw.UNPROVEN ? objections.unproven()
				: objections.failed()).add(ruling.text()));
		if (exercise instanceof Exercise.Outage) {
			lost.forEach(node -> objections.failed().add(node + " dropped out of the cluster"));
		}
		if (!move.isEmpty() && !moved) {
			objections.unproven().add(move.getFirst() + " was never seen on " + move.getLast());
		}
		if (!isObserved() && !(exercise instanceof Exercise.LoneStart) && !(exercise instanceof Exercise.ByHand
				&& victim.isEmpty())) {
			objections.unproven().add("no node that stayed up has answered");
		}
		if (victim.isPresent() && before.nodes().stream().noneMatch(n -> n.answers() && n.isComplete())) {
			objections.unproven().add("no node had answered when the test began");
		}
		return objections;
	}

	private Optional<Ruling> fencing(LoggedFencing logged, boolean hasLog) {
		if (victim.isPresent()) {
			// fenced logs agents, not devices, so only Pacemaker's log can show the method.
			boolean namesDevices = before.nodes().stream().anyMatch(node -> node.facts().pacemaker().isPresent());
			return FencingJudge.judge(victim.get(), method.filter(_ -> namesDevices),
					evidence(victim.get(), logged, hasLog));
		}
		if (!(exercise instanceof Exercise.Split)) {
			return Optional.empty();
		}
		// Either side of a split may lose, but not both.
		List<String> nodes = before.nodes().stream().map(NodeState::name).toList();
		List<String> fenced = nodes.stream().filter(n -> report(n, logged, hasLog) == Report.FENCED).toList();
		if (fenced.size() > 1) {
			return Optional.of(new Ruling(Flaw.NOT_FENCED, String.join(" and ", fenced) + " were all fenced"));
		}
		String node = fenced.stream().findFirst().or(() -> lost.stream().findFirst()).orElse("the node");
		return FencingJudge.judge(node, Optional.empty(), evidence(node, logged, hasLog));
	}

	private Evidence evidence(String node, LoggedFencing logged, boolean hasLog) {
		return new Evidence(disabled, report(node, logged, hasLog), logged.devices(node, true),
				logged.devices(node, false), Optional.empty());
	}

	private Report report(String node, LoggedFencing logged, boolean hasLog) {
		if (logged.isConfirmedByHand(node) || history.stream().anyMatch(e -> e.target().equals(node) && e.isByHand())) {
			return Report.CONFIRMED_BY_HAND;
		}
		if (logged.isFenced(node) || isInHistory(node) || finished.contains(node) && logged.showsNoFailure(node)) {
			return Report.FENCED;
		}
		boolean hasFailed = history.stream().anyMatch(event -> event.target().equals(node) && event.hasFailed());
		return hasLog || hasFailed || named(last, Concern.FENCING).contains(node) ? Report.NOT_FENCED : Report.UNKNOWN;
	}
}
