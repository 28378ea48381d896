package org.clusterwright.core.imports.merge;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.imports.merge.DesignFacts.Entry;
import org.clusterwright.core.imports.merge.Evidence.Subject;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.Secrets;

/** Picks, from the suggested edits, those that bring the design closer to the sources. */
final class EditSearch {

	/** One edit may clear the way for another: a failover domain can only go after the service that uses it. */
	private static final int ROUNDS = 4;
	/** How many edits may be combined because the first has unwanted effects on its own. */
	private static final int MOST_COMBINED = 20;
	/** Bounds the time spent on sources that belong to another cluster. What is left is reported as not takeable. */
	private static final int MOST_TRIALS = 2_000;

	/** The edits behind one difference. */
	record Step(List<Edit> edits, Set<Subject> resolved, Difference difference) {
	}

	private record State(WorkingCopy copy, DesignFacts facts, Map<Subject, Mismatch> mismatches, List<Edit> edits) {
	}

	private record Ranked(Edit edit, int resolved, int sideEffects) {
	}

	private final Evidence evidence;
	private final DesignFacts imported;
	private final List<Step> steps = new ArrayList<>();
	private State current;
	private int trials;

	EditSearch(Evidence evidence, DesignFacts imported, WorkingCopy start) {
		this.imported = imported;
		this.evidence = evidence;
		DesignFacts facts = new DesignFacts(start.cluster());
		current = new State(start, facts, evidence.against(facts, format -> true), List.of());
	}

	List<Step> run(List<Edit> modelEdits) {
		for (int round = 0; round < ROUNDS && !unresolved().isEmpty(); round++) {
			int before = steps.size();
			List<Edit> all = Stream.concat(modelEdits.stream(), FormatEdits.of(unresolved(), current.facts(), imported).stream()).toList();
			List<Edit> promising = ranked(all);
			promising.forEach(edit -> attempt(edit).map(this::unpinned).ifPresent(this::acceptIfSound));
			if (steps.size() == before) {
				promising.forEach(edit -> attempt(edit).filter(this::isMostlyRight).map(state -> repaired(state, all)).ifPresent(this::acceptIfSound));
			}
			if (steps.size() == before) {
				break;
			}
		}
		return steps;
	}

	Map<Subject, Mismatch> unresolved() {
		return current.mismatches();
	}

	/** One change to a shared value beats an override on each node; after that, the fewer side effects the better. */
	private List<Edit> ranked(List<Edit> edits) {
		return edits.stream().flatMap(edit -> attempt(edit).map(s -> new Ranked(edit, only(current, s).size(), sideEffects(s).size())).stream())
				.sorted(Comparator.comparingInt(Ranked::resolved).reversed().thenComparingInt(Ranked::sideEffects)).map(Ranked::edit).toList();
	}

	private Optional<State> attempt(Edit edit) {
		return attempt(current, edit, unresolved().keySet());
	}

	/** The state after an edit, provided that it resolves one of the goals. */
	private Optional<State> attempt(State from, Edit edit, Set<Subject> goals) {
		if (Thread.currentThread().isInterrupted()) {
			throw new CancellationException();
		}
		if (goals.isEmpty() || ++trials > MOST_TRIALS) {
			return Optional.empty();
		}
		Set<ImportableFormat> formats = goals.stream().map(Subject::format).collect(Collectors.toSet());
		return from.copy().with(edit).flatMap(copy -> {
			DesignFacts facts = new DesignFacts(copy.cluster());
			if (evidence.against(facts, formats::contains).keySet().containsAll(goals)) {
				return Optional.empty();
			}
			return Optional.of(new State(copy, facts, evidence.against(facts, f -> true), Stream.concat(from.edits().stream(), Stream.of(edit)).toList()));
		});
	}

	/** An edit pins values that would otherwise change, such as where a service may run once there is a new node. The sources overrule that. */
	private State unpinned(State state) {
		Cluster wanted = imported.cluster().design();
		Set<Optional<String>> known = ModelEdits.values(wanted, current.copy().cluster()).stream().map(Edit::title).collect(Collectors.toSet());
		return repaired(state, ModelEdits.values(wanted, state.copy().cluster()).stream().filter(edit -> !known.contains(edit.title())).toList());
	}

	/** With enough repairs nearly any edit fits the sources, so one that does more harm than good gets none. */
	private boolean isMostlyRight(State state) {
		return only(state, current).size() < only(current, state).size();
	}

	/** Adds edits that undo the mismatches which the first one caused. */
	private State repaired(State first, List<Edit> edits) {
		State best = first;
		for (Edit edit : edits) {
			Set<Subject> caused = only(best, current);
			if (best.edits().size() < MOST_COMBINED) {
				best = attempt(best, edit, caused).filter(s -> only(s, current).size() < caused.size() && !only(current, s).isEmpty()).orElse(best);
			}
		}
		return best;
	}

	private void acceptIfSound(State next) {
		if (!only(next, current).isEmpty()) {
			return;
		}
		Set<Subject> resolved = only(current, next);
		List<Entry> sideEffects = sideEffects(next);
		if (!rewritesPassword(next, resolved) && !removesUnseen(next, resolved, sideEffects)) {
			List<Mismatch> mismatches = resolved.stream().map(unresolved()::get).toList();
			String title = next.edits().getFirst().title().orElseGet(() -> effect(mismatches));
			List<String> files = sideEffects.stream().map(Entry::path).filter(path -> !path.startsWith("/proc/")).distinct().sorted().toList();
			steps.add(new Step(next.edits(), resolved, new Difference(title, mismatches, files, true)));
			current = new State(next.copy(), next.facts(), next.mismatches(), List.of());
		}
	}

	/** A secret agrees with any value in the sources, so the comparison with those would not notice. */
	private boolean rewritesPassword(State next, Set<Subject> resolved) {
		Set<String> keys = resolved.stream().map(Subject::key).collect(Collectors.toSet());
		return next.facts().values().entrySet().stream().anyMatch(fact -> fact.getValue().contains(Secrets.MARK) && !keys.contains(fact.getKey().key())
				&& !current.facts().values().getOrDefault(fact.getKey(), fact.getValue()).equals(fact.getValue()));
	}

	private static String effect(List<Mismatch> mismatches) {
		Mismatch first = mismatches.getFirst();
		boolean added = mismatches.stream().allMatch(m -> m.design().isEmpty());
		boolean removed = mismatches.stream().allMatch(m -> m.found().isEmpty());
		boolean oneNode = mismatches.stream().allMatch(m -> m.file().node().equals(first.file().node()));
		String node = first.file().node().filter(n -> oneNode).map(n -> " (" + n + ")").orElse("");
		return (added ? "Add " : removed ? "Remove " : "Change ") + first.key() + " in " + first.file().fileName() + node;
	}

	/** A name missing from /etc/hosts is no reason to remove a node. Only the file that lists nodes and services may take their other files with them. */
	private boolean removesUnseen(State next, Set<Subject> resolved, List<Entry> sideEffects) {
		if (resolved.stream().anyMatch(s -> s.format().listsNodes())) {
			return false;
		}
		Set<String> keys = resolved.stream().map(Subject::key).collect(Collectors.toSet());
		if (resolved.stream().allMatch(s -> unresolved().get(s).found().isEmpty())) {
			return sideEffects.stream().anyMatch(e -> !keys.contains(e.key()));
		}
		// Some keys contain a value, so a changed setting can look like one removed and one added.
		Map<String, Integer> balance = sideEffects.stream().filter(e -> !keys.contains(e.key()))
				.collect(Collectors.groupingBy(e -> e.node() + e.path(), Collectors.summingInt(e -> count(next, e) - count(current, e))));
		return balance.values().stream().anyMatch(change -> change < 0);
	}

	private static int count(State state, Entry entry) {
		return state.facts().values().containsKey(entry) ? 1 : 0;
	}

	/** The values that change in files which were not among the sources. */
	private List<Entry> sideEffects(State next) {
		Map<Entry, String> before = current.facts().values();
		Map<Entry, String> after = next.facts().values();
		Predicate<Entry> covered = evidence.coverage(current.facts()).or(evidence.coverage(next.facts()));
		return Stream.concat(before.keySet().stream(), after.keySet().stream()).filter(e -> !Objects.equals(before.get(e), after.get(e))).distinct()
				.filter(covered.negate()).toList();
	}

	/** The mismatches that one state has and the other does not. */
	private static Set<Subject> only(State state, State other) {
		Set<Subject> subjects = new LinkedHashSet<>(state.mismatches().keySet());
		subjects.removeAll(other.mismatches().keySet());
		return subjects;
	}
}
