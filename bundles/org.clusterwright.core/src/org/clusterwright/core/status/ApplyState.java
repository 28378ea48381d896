package org.clusterwright.core.status;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

import org.clusterwright.core.status.ApplyReport.Entry;
import org.clusterwright.core.status.ApplyReport.Step;

/** An apply that runs or has not finished, as the nodes' locks, marks and journals show it together. */
final class ApplyState {
	private static final Set<String> NODE_MARKS = Set.of("new", "standby", "out", "stopped");

	private final Concern concern;
	private final String holder;
	private final Optional<Entry> entry;
	private final Map<String, Set<String>> marks;

	private ApplyState(Concern concern, String holder, Optional<Entry> entry, Map<String, Set<String>> marks) {
		this.concern = concern;
		this.holder = holder;
		this.entry = entry;
		this.marks = marks;
	}

	/** Absent if the last apply has finished, or if no node tells. */
	static Optional<ApplyState> of(List<NodeState> nodes) {
		List<ApplyReport> reports = new ArrayList<>();
		Map<String, Set<String>> marks = new HashMap<>();
		for (NodeState node : nodes.stream().filter(NodeState::answers).toList()) {
			reports.add(node.facts().failover().apply);
			marks.put(node.name(), reports.getLast().marks());
		}
		Optional<Entry> last = reports.stream().flatMap(report -> report.entry().stream()).max(Entry.PROGRESS);
		Optional<Entry> open = last.filter(entry -> !entry.hasEnded());
		Optional<ApplyReport> active = reports.stream().filter(r -> r.isLocked() && r.isActive()).findFirst();
		if (active.isPresent()) {
			// An apply takes the lock before it writes its entry, and gives it up after it has ended that.
			return Optional.of(new ApplyState(Concern.APPLYING, active.get().who(),
					last.filter(entry -> entry.started().compareTo(active.get().since()) >= 0).or(() -> open), marks));
		}
		if (open.isPresent() && reports.stream().anyMatch(ApplyReport::isLocked)) {
			return Optional.of(new ApplyState(Concern.APPLY_SILENT, "", open, marks));
		}
		boolean isMarked = marks.values().stream().anyMatch(own -> !own.isEmpty());
		return last.filter(entry -> !entry.isComplete() && (entry.stepsDone() > 0 || isMarked))
				.map(entry -> new ApplyState(Concern.APPLY_UNFINISHED, "", last, marks));
	}

	Concern concern() {
		return concern;
	}

	boolean isRunning() {
		return concern == Concern.APPLYING;
	}

	String who() {
		return entry.map(Entry::who).orElse(holder.isEmpty() ? "Somebody" : holder);
	}

	/** Such as "step 2 of 7". */
	String position() {
		return entry.map(e -> e.stepsDone() == e.steps().size() ? "the final check"
				: "step " + (e.stepsDone() + 1) + " of " + e.steps().size()).orElse("the first checks");
	}

	/** Of the step that runs, or at which it has stopped. */
	Optional<String> title() {
		return entry.flatMap(e -> e.steps().stream().filter(step -> !step.done()).findFirst()).map(Step::title);
	}

	boolean hasMarks() {
		return marks.values().stream().anyMatch(own -> !own.isEmpty());
	}

	boolean hasMark(String mark) {
		return marks.values().stream().anyMatch(own -> own.contains(mark));
	}

	boolean stopsCluster() {
		return hasMark("stopped") || hasMark("held")
				|| recentSteps().stream().anyMatch(step -> step.effect().equals("full-stop"));
	}

	/** Whether it adds or removes this node. The name may be a host name. */
	boolean addsOrRemoves(String node) {
		return names(steps(), "add-node", node) || names(steps(), "remove-node", node);
	}

	/** Whether it may have stopped the cluster software on this node, or has not started it yet. */
	boolean takesOut(String node) {
		return stopsCluster() || addsOrRemoves(node) || names(recentSteps(), "restart-node", node)
				|| marks.getOrDefault(node, Set.of()).stream().anyMatch(NODE_MARKS::contains);
	}

	/** Whether it sets up, moves or removes this DRBD resource. */
	boolean changesReplica(String name) {
		return subjects(steps(), "drbd-copies", Step::drbdResources).anyMatch(name::equals);
	}

	private List<Step> steps() {
		return entry.map(Entry::steps).orElse(List.of());
	}

	/** The step before counts too, since the other probes are asked less often than the journal. */
	private List<Step> recentSteps() {
		return entry.filter(e -> isRunning()).map(e -> e.steps().subList(Math.max(0, e.stepsDone() - 1),
				Math.min(e.steps().size(), e.stepsDone() + 1))).orElse(List.of());
	}

	private static Stream<String> subjects(List<Step> steps, String kind, Function<Step, List<String>> part) {
		return steps.stream().filter(step -> kind.equals(step.kind())).map(part).filter(Objects::nonNull)
				.flatMap(List::stream).filter(Objects::nonNull);
	}

	private static boolean names(List<Step> steps, String kind, String node) {
		return subjects(steps, kind, Step::nodes)
				.anyMatch(named -> named.equals(node) || node.startsWith(named + ".") || named.startsWith(node + "."));
	}
}
