package org.clusterwright.status;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.clusterwright.model.text.VisibleText;
import org.clusterwright.status.ApplyReport.Entry;
import org.clusterwright.status.ApplyReport.Step;

/** An apply or job that runs or has not finished, as the nodes' locks, marks and journals show it together. */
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

	/** The holder of the lock first, then the latest. Empty if all have finished, or if no node tells. */
	static List<ApplyState> of(List<NodeState> nodes) {
		List<ApplyReport> reports = new ArrayList<>();
		Map<String, Set<String>> marks = new HashMap<>();
		for (NodeState node : nodes.stream().filter(NodeState::answers).toList()) {
			reports.add(node.facts().failover().apply);
			marks.put(node.name(), reports.getLast().marks());
		}
		List<Entry> latest = latest(reports);
		List<ApplyState> states = new ArrayList<>();
		Optional<ApplyState> holder = lockHolder(reports, latest, marks);
		holder.ifPresent(states::add);
		boolean isMarked = marks.values().stream().anyMatch(own -> !own.isEmpty());
		for (Entry entry : latest) {
			// Fencing leaves nothing half done, and to repeat it could hit a node that has come back.
			boolean isOver = entry.isComplete() || entry.isFencing()
					|| latest.stream().anyMatch(other -> other.supersedes(entry));
			// A holder without an entry may be about to resume this one.
			boolean isHeld = holder.filter(state -> state.entry.orElse(entry).equals(entry)).isPresent();
			if (!isOver && !isHeld
					&& (entry.stepsDone() > 0 || isMarked && states.stream().allMatch(ApplyState::isFencing))) {
				states.add(new ApplyState(Concern.APPLY_UNFINISHED, "", Optional.of(entry), marks));
			}
		}
		return states;
	}

	/** The last apply and the last job, the later one first, and then the last fencing. */
	private static List<Entry> latest(List<ApplyReport> reports) {
		return Stream.<Predicate<Entry>>of(e -> !e.isJob(), e -> e.isJob() && !e.isFencing(), Entry::isFencing)
				.flatMap(kind -> reports.stream().flatMap(report -> report.entries().stream()).filter(kind)
						.max(Entry.PROGRESS).stream())
				.sorted(Comparator.comparing(Entry::isFencing).thenComparing(Entry::started, Comparator.reverseOrder()))
				.toList();
	}

	private static Optional<ApplyState> lockHolder(List<ApplyReport> reports, List<Entry> latest,
			Map<String, Set<String>> marks) {
		// Fencing goes ahead beside the holder of the lock, and does not end it.
		List<Entry> open = latest.stream().filter(entry -> !entry.hasEnded()
				&& latest.stream().noneMatch(other -> !other.isFencing() && other.supersedes(entry))).toList();
		Optional<ApplyReport> lock = reports.stream().filter(ApplyReport::isLocked)
				.max(Comparator.comparing(ApplyReport::isActive).thenComparing(ApplyReport::since));
		return lock.flatMap(held -> {
			// The holder takes the lock before it writes its entry, and gives it up after it has ended that.
			Optional<Entry> own = (held.isActive() ? latest : open).stream()
					.filter(entry -> entry.started().compareTo(held.since()) >= 0)
					.min(Comparator.comparing(Entry::hasEnded)).or(() -> open.stream().findFirst());
			return held.isActive() ? Optional.of(new ApplyState(Concern.APPLYING, held.who(), own, marks))
					: own.map(_ -> new ApplyState(Concern.APPLY_SILENT, "", own, marks));
		});
	}

	Concern concern() {
		return job().isEmpty() ? concern : switch (concern) {
			case APPLYING -> Concern.JOB_RUNNING;
			case APPLY_SILENT -> Concern.JOB_SILENT;
			default -> Concern.JOB_UNFINISHED;
		};
	}

	/** The words after "operate FILE"; absent for an apply. */
	Optional<String> job() {
		return entry.filter(Entry::isJob).map(e -> VisibleText.of(e.job().strip()));
	}

	boolean isRollback() {
		return entry.filter(e -> e.rollback() > 0).isPresent();
	}

	boolean isFencing() {
		return entry.filter(Entry::isFencing).isPresent();
	}

	/** Whether it runs, and changes the configuration, which no job does. */
	boolean isApplying() {
		return isRunning() && job().isEmpty();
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
				|| names(recentSteps(), "reboot", node) || names(recentSteps(), "restart-cluster", node)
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
		return entry.filter(_ -> isRunning()).map(e -> e.steps().subList(Math.max(0, e.stepsDone() - 1),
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
