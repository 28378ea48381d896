package org.clusterwright.apply.step;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.apply.cib.ResourceChange;

/**
 * One step of a plan. Nothing in it but the actions may hold a secret.
 *
 * @param nodes        those that it is about
 * @param replicas     the DRBD resources that it is about
 * @param services     the services and guests that it interrupts
 * @param changes      what Pacemaker does to each resource
 * @param isOutage     whether it stops the cluster, or leaves a service that the design keeps with nowhere to run
 * @param isUnpredicted whether it may interrupt services that could not be named
 * @param diff         in the form of a unified diff, without line numbers
 * @param shortDiff    the same, with one line for what is new as a whole
 * @param crmDiff      the whole diff, with the CIB in crmsh's words
 * @param edits        a checksum for each thing that it changes, made of what is shown of it, with its name
 * @param lines        the lines of the design behind it
 * @param notes        sentences on what else to know
 * @param irreversible what of it cannot be undone, as phrases such as "growing /dev/drbd0"
 */
public record Step(StepKind kind, String title, List<String> nodes, List<String> replicas, Effect effect,
		List<String> services, List<ResourceChange> changes, boolean isOutage, boolean isUnpredicted, String diff,
		Map<String, String> edits, List<DesignLine> lines, List<String> notes, List<String> irreversible,
		List<Action> actions, StepConsequences consequences, String shortDiff, String crmDiff, Risk risk) {

	/** @param number counts from 1 */
	public record DesignLine(int number, String text) {
	}

	/** Each is checked just before the actions that depend on it. */
	public List<Precondition> preconditions() {
		return actions.stream().flatMap(action -> action.parts().stream()).filter(Check.class::isInstance)
				.flatMap(check -> ((Check) check).preconditions().stream()).distinct().toList();
	}

	/** Such as "restarts web and db; starts www". */
	public String effectText() {
		List<String> staying = services.stream().filter(name -> !consequences.deletedServices().contains(name))
				.toList();
		List<String> more = consequences.phrases(services);
		List<String> phrases = new ArrayList<>();
		if (effect == Effect.RESTARTS) {
			StepConsequences.add(phrases, "may restart", services.isEmpty() ? List.of("services") : List.of());
			StepConsequences.add(phrases, "restarts", staying.stream().filter(name -> !onlyStops(name)).toList());
			StepConsequences.add(phrases, "stops", staying.stream().filter(this::onlyStops).toList());
			if (isUnpredicted && !services.isEmpty()) {
				phrases.add("may restart other services");
			}
		} else if (consequences.formatsBlankSpace()) {
			phrases.add("formats blank space");
		} else if (effect != Effect.NONE || more.isEmpty() && risk.gaps().isEmpty()) {
			phrases.add(effect.words() + (isUnpredicted && services.isEmpty() ? "; services move" : ""));
			StepConsequences.add(phrases, "interrupts", staying);
		}
		phrases.addAll(more);
		if (!risk.gaps().isEmpty()) {
			phrases.add(phrases.isEmpty() ? "not checked" : "not fully checked");
		}
		return String.join("; ", phrases);
	}

	private boolean onlyStops(String service) {
		Set<ResourceChange.Kind> kinds = changes.stream().filter(change -> change.service().equals(service))
				.map(ResourceChange::kind).collect(Collectors.toSet());
		return kinds.equals(Set.of(ResourceChange.Kind.STOP));
	}

	public boolean formatsStorage() {
		return effect == Effect.DESTROYS_DATA && consequences.overwritten().isEmpty()
				|| consequences.formatsBlankSpace();
	}
}
