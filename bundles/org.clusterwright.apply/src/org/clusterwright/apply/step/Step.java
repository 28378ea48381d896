package org.clusterwright.apply.step;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.model.text.WordList;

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
 * @param edits        a checksum for each thing that it changes, made of what is shown of it, with its name
 * @param lines        the lines of the design behind it
 * @param notes        sentences on what else to know
 * @param irreversible what of it cannot be undone, as phrases such as "growing /dev/drbd0"
 */
public record Step(StepKind kind, String title, List<String> nodes, List<String> replicas, Effect effect,
		List<String> services, List<ResourceChange> changes, boolean isOutage, boolean isUnpredicted, String diff,
		Map<String, String> edits, List<DesignLine> lines, List<String> notes, List<String> irreversible,
		List<Action> actions) {

	/** @param number counts from 1 */
	public record DesignLine(int number, String text) {
	}

	/** Each is checked just before the actions that depend on it. */
	public List<Precondition> preconditions() {
		return actions.stream().filter(Check.class::isInstance)
				.flatMap(check -> ((Check) check).preconditions().stream()).distinct().toList();
	}

	/** Such as "restarts web and db". */
	public String effectText() {
		if (services.isEmpty()) {
			return effect == Effect.RESTARTS ? "may restart services"
					: effect.words() + (isUnpredicted ? "; services move" : "");
		}
		if (effect != Effect.RESTARTS) {
			return effect.words() + "; interrupts " + WordList.of(services);
		}
		List<String> stopped = services.stream().filter(this::onlyStops).toList();
		List<String> restarted = services.stream().filter(service -> !stopped.contains(service)).toList();
		return (restarted.isEmpty() ? "" : "restarts " + WordList.of(restarted) + (stopped.isEmpty() ? "" : "; "))
				+ (stopped.isEmpty() ? "" : "stops " + WordList.of(stopped));
	}

	private boolean onlyStops(String service) {
		Set<ResourceChange.Kind> kinds = changes.stream().filter(change -> change.service().equals(service))
				.map(ResourceChange::kind).collect(Collectors.toSet());
		return kinds.equals(Set.of(ResourceChange.Kind.STOP));
	}
}
