package org.clusterwright.apply;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.Step;
import org.clusterwright.apply.step.StepKind;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;

/** What the steps of a saved plan allow. After an interruption, what is left has to stay within it. */
final class Approval {
	/** The lines of a diff that say what changes. */
	private static final Pattern CHANGED_LINE = Pattern.compile("(?!--- )[-+].*|@@ (mode|a secret) .*");

	/** A step as {@link PlanJson} writes it. In the plans of release 14ae6c67, the last four are null. */
	private record Approved(String title, String effect, boolean outage, Set<String> services, String diff,
			boolean formatsBlankSpace, Set<String> irreversible, String kind, Set<String> nodes,
			Set<String> drbdResources, Set<String> edits) {
	}

	private final List<Approved> steps;

	/** @throws Refusal if the steps are not as a plan has them */
	Approval(JsonObject plan) throws Refusal {
		try {
			steps = Stream.of(new Gson().fromJson(plan.get("steps"), Approved[].class)).filter(Objects::nonNull)
					.toList();
		} catch (JsonParseException e) {
			throw new Refusal(RefusalCode.UNSUPPORTED, "the plan's steps cannot be read; plan again");
		}
	}

	/** What the plan does beyond the approved one, in phrases that complete "It would". */
	List<String> excess(ChangePlan rest) {
		Set<String> excess = new LinkedHashSet<>();
		Set<String> services = all(Approved::services);
		rest.services().stream().filter(service -> !services.contains(service))
				.forEach(service -> excess.add("interrupt " + service));
		Set<String> edits = all(Approved::edits);
		Set<String> lines = all(step -> Objects.toString(step.diff(), "").lines().toList());
		boolean hasEdits = steps.stream().allMatch(step -> step.edits() != null);
		for (Step step : rest.steps()) {
			if (!isApproved(step)) {
				excess.add("take the step \"" + step.title() + "\" (" + step.effectText()
						+ (step.isOutage() ? ", an outage)" : ")"));
			} else if (hasEdits) {
				step.edits().entrySet().stream().filter(edit -> !edits.contains(edit.getKey()))
						.forEach(edit -> excess.add("change " + edit.getValue()));
			} else if (step.kind() != StepKind.ADD_NODE
					&& !step.diff().lines().filter(CHANGED_LINE.asMatchPredicate()).allMatch(lines::contains)) {
				excess.add("change more in the step \"" + step.title() + "\"");
			}
		}
		return List.copyOf(excess);
	}

	/** @throws Refusal if a step that was approved for blank space would now destroy data */
	void requireStillBlank(ChangePlan now) throws Refusal {
		for (Step step : now.steps()) {
			if (step.effect() == Effect.DESTROYS_DATA && steps.stream()
					.anyMatch(approved -> approved.formatsBlankSpace() && step.title().equals(approved.title()))) {
				throw new Refusal(RefusalCode.CHANGED,
						"the space for the step \"" + step.title() + "\" is no longer seen to be blank. Plan again");
			}
		}
	}

	private Set<String> all(Function<Approved, Collection<String>> part) {
		return steps.stream().map(part).filter(Objects::nonNull).flatMap(Collection::stream)
				.collect(Collectors.toSet());
	}

	/** Checks change nothing, and a step for files does no more than its edits. */
	private boolean isApproved(Step step) {
		return step.kind() == StepKind.CHECK || step.kind() == StepKind.FILES
				|| all(Approved::irreversible).containsAll(step.irreversible())
						&& steps.stream().anyMatch(approved -> covers(approved, step));
	}

	private static boolean covers(Approved approved, Step step) {
		boolean isMild = step.effect().compareTo(Effect.RESTARTS) <= 0;
		if (step.isOutage() && !approved.outage()) {
			return false;
		}
		if (approved.kind() == null || approved.nodes() == null || approved.drbdResources() == null) {
			return isMild || step.title().equals(approved.title())
					&& (step.effect() != Effect.DESTROYS_DATA || step.effect().id().equals(approved.effect()));
		}
		// The CIB is the cluster's, whichever node loads it.
		return step.kind().id().equals(approved.kind()) && (isMild || step.effect().id().equals(approved.effect()))
				&& (step.kind() == StepKind.RESOURCES || approved.nodes().containsAll(step.nodes()))
				&& approved.drbdResources().containsAll(step.replicas());
	}
}
