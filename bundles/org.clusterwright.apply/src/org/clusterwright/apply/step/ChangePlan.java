package org.clusterwright.apply.step;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.apply.cib.Hold;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.model.text.WordList;

/**
 * What it takes to bring a cluster to a design.
 *
 * @param refusals      why it cannot be applied, in sentences, with their codes
 * @param holds         what operators have set, and what is kept
 * @param notes         other things to know
 * @param secrets       the names of those that apply needs values for
 * @param siteObstacles on a practice cluster, why real nodes would refuse it
 * @param siteWork      on a practice cluster, what real nodes would also do to their storage, in phrases
 * @param warnings      those of the notes that say what is not in order, or was not checked
 * @param isOnlyUnwell  whether the nodes have the design, and the obstacles are what does not run
 */
public record ChangePlan(String cluster, List<Step> steps, Map<String, RefusalCode> refusals, List<Hold> holds,
		List<String> notes, List<String> secrets, List<String> siteObstacles, List<String> siteWork,
		List<String> warnings, boolean isOnlyUnwell, Review review) {
	/** One that nothing stands in the way of. */
	public ChangePlan(String cluster, List<Step> steps) {
		this(cluster, steps, Map.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), false,
				Review.NONE);
	}

	public List<String> obstacles() {
		return List.copyOf(refusals.keySet());
	}

	public ChangePlan withReview(Review other) {
		return new ChangePlan(cluster, steps, refusals, holds, notes, secrets, siteObstacles, siteWork, warnings,
				isOnlyUnwell, other);
	}

	/** In the design's words. Where it has none, as for a missing package, the steps' titles stand in. */
	public List<String> changes() {
		return !review.changes().isEmpty() ? review.changes()
				: steps.stream().filter(step -> step.kind() != StepKind.CHECK).map(Step::title).distinct().toList();
	}

	public StepConsequences consequences() {
		return StepConsequences.of(steps);
	}

	/** That real nodes would refuse what this practice cluster takes, with the first reason. It is shown first. */
	public Optional<String> practiceWarning() {
		return siteObstacles.stream().findFirst().map(reason -> "On real nodes, apply would refuse this change: "
				+ reason);
	}

	public boolean isOutage() {
		return steps.stream().anyMatch(Step::isOutage);
	}

	public boolean destroysData() {
		return steps.stream().anyMatch(step -> step.effect() == Effect.DESTROYS_DATA);
	}

	public Effect effect() {
		return steps.stream().map(Step::effect).max(Comparator.naturalOrder()).orElse(Effect.NONE);
	}

	/** The services and guests that any step interrupts. */
	public List<String> services() {
		return steps.stream().flatMap(step -> step.services().stream()).distinct().toList();
	}

	public List<String> irreversible() {
		return steps.stream().flatMap(step -> step.irreversible().stream()).distinct().toList();
	}

	public Risk risk() {
		return steps.stream().map(Step::risk).reduce(Risk.NONE, Risk::and);
	}

	/** Earlier files and settings can be put back, but data cannot. */
	private List<String> uncheckedForData() {
		return risk().gaps().stream().filter(gap -> gap.subjects().contains(Risk.Subject.DATA)).map(Risk.Gap::cause)
				.toList();
	}

	/** One sentence for somebody who does not run the cluster. */
	public String summary() {
		if (isOnlyUnwell) {
			return cluster + " has the design's configuration, but does not run as it should.";
		}
		if (!refusals.isEmpty()) {
			return "The change to " + cluster + " cannot be made now.";
		}
		if (steps.isEmpty() && !warnings.isEmpty() && siteWork.isEmpty() && siteObstacles.isEmpty()) {
			return "Nothing to change, but not everything in " + cluster + " is known to be in order; see the notes.";
		}
		if (steps.isEmpty()) {
			return siteWork.isEmpty() && siteObstacles.isEmpty() ? "Nothing to change: " + cluster + " is as designed."
					: "This change to " + cluster + " concerns only real nodes; a practice cluster just records it.";
		}
		List<String> impacts = new ArrayList<>(impacts());
		impacts.addAll(consequences().phrases(services()));
		if (steps.stream().anyMatch(Step::formatsStorage)) {
			impacts.add("formats new storage");
		}
		impacts.addAll(review.phrases());
		String gaps = "";
		if (!risk().gaps().isEmpty()) {
			String subjects = WordList.of(Risk.words(risk().gaps().stream()
					.flatMap(gap -> gap.subjects().stream()).toList()));
			if (impacts.isEmpty()) {
				return "This change to " + cluster + " may have effects on " + subjects + " that are not checked.";
			}
			gaps = " It may have effects on " + subjects + " that are not checked.";
		}
		// Commas would run the lists of names into each other.
		boolean hasLists = impacts.size() > 1 && impacts.stream().anyMatch(impact -> impact.contains(" and "));
		String between = impacts.size() > 2 ? "; " : ", ";
		return "This change to " + cluster + " " + (!hasLists ? WordList.of(impacts)
				: String.join(between, impacts.subList(0, impacts.size() - 1)) + between + "and " + impacts.getLast())
				+ "." + gaps;
	}

	private List<String> impacts() {
		List<String> services = services();
		if (has(Effect.FULL_STOP)) {
			return List.of("stops the whole cluster with all its services for a while");
		}
		List<String> impacts = new ArrayList<>();
		steps.stream().filter(step -> step.effect() == Effect.ONE_NODE_AT_A_TIME)
				.map(step -> step.kind() == StepKind.REMOVE_NODE ? "removes " + WordList.of(step.nodes())
						: "takes one node at a time out of service").distinct().forEach(impacts::add);
		if (steps.stream().anyMatch(step -> step.isUnpredicted() && step.effect() == Effect.ONE_NODE_AT_A_TIME)) {
			impacts.add("moves the services that run there");
		} else if (services.isEmpty()) {
			impactWithoutServices().ifPresent(impacts::add);
		}
		// A service whose every interrupted resource only stops does not come back by itself.
		List<String> deleted = consequences().deletedServices();
		List<String> staying = services.stream().filter(service -> !deleted.contains(service)).toList();
		List<String> stopped = staying.stream().filter(service -> steps.stream().flatMap(s -> s.changes().stream())
				.filter(change -> change.service().equals(service)).map(ResourceChange::kind)
				.collect(Collectors.toSet()).equals(Set.of(ResourceChange.Kind.STOP))).toList();
		List<String> others = staying.stream().filter(service -> !stopped.contains(service)).toList();
		if (!stopped.isEmpty()) {
			impacts.add("stops all or part of " + WordList.of(stopped));
		}
		if (!others.isEmpty()) {
			impacts.add("interrupts " + WordList.of(others));
		}
		if (!services.isEmpty()
				&& steps.stream().anyMatch(step -> step.isUnpredicted() && step.effect() == Effect.RESTARTS)) {
			impacts.add("may restart other services");
		}
		return impacts;
	}

	/** A lost node may be running services of which the others know nothing. */
	private Optional<String> impactWithoutServices() {
		List<String> fenced = steps.stream().filter(step -> step.kind() == StepKind.FENCE && step.isOutage())
				.flatMap(step -> step.nodes().stream()).toList();
		if (!fenced.isEmpty()) {
			return Optional.of("stops whatever still runs on " + WordList.of(fenced));
		}
		if (has(Effect.RESTARTS) || isOutage()) {
			return Optional.of(has(Effect.RESTARTS) ? "may restart services" : "may interrupt services");
		}
		return Optional.of("interrupts no service").filter(_ -> risk().gaps().isEmpty());
	}

	public String undoSentence() {
		if (!irreversible().isEmpty()) {
			return "This cannot be undone: " + WordList.of(irreversible()) + ".";
		}
		if (!siteWork.isEmpty()) {
			return "On real nodes, the change to the storage cannot be undone.";
		}
		if (!siteObstacles.isEmpty()) {
			return "It can be undone on a practice cluster, which says nothing about real nodes.";
		}
		if (!uncheckedForData().isEmpty()) {
			return "It is not checked whether " + WordList.of(uncheckedForData()) + " can be undone.";
		}
		List<String> lasting = consequences().lasting();
		return lasting.isEmpty() ? "Every step can be undone."
				: "A rollback undoes it, but keeps " + WordList.of(lasting) + ".";
	}

	/** Whether it can be undone, also on real nodes. */
	public boolean isReversible() {
		return irreversible().isEmpty() && uncheckedForData().isEmpty() && siteWork.isEmpty()
				&& siteObstacles.isEmpty();
	}

	private boolean has(Effect effect) {
		return steps.stream().anyMatch(step -> step.effect() == effect);
	}
}
