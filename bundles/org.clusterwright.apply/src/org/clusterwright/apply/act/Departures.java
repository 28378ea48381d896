package org.clusterwright.apply.act;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.apply.cib.ResourceChange;

/**
 * What an act sends to other nodes, and so which services are watched on their way.
 *
 * @param predicted   the IDs of primitives
 * @param emptied     the cluster's names of the nodes that lose all that they run at the time
 * @param isUncertain whether a drill should reckon with any other service too
 * @param isUrgent    whether the node may be about to lose its power, so that clients are asked only after its stop
 */
record Departures(Set<String> predicted, List<String> emptied, boolean isUncertain, boolean isUrgent) {
	static final Departures NONE = new Departures(Set.of(), List.of(), false, false);
	static final Departures URGENT = new Departures(Set.of(), List.of(), false, true);

	static Departures of(Collection<ResourceChange> changes) {
		return new Departures(changes.stream().filter(change -> !change.isFenceDevice() && (!change.promoted().isEmpty()
				|| !change.from().isEmpty() && !change.to().isEmpty() && !change.from().containsAll(change.to())))
				.map(ResourceChange::resource).collect(Collectors.toSet()), List.of(), false, false);
	}

	static Departures from(String uname) {
		return new Departures(Set.of(), List.of(uname), false, false);
	}

	Departures orAnyInDrill() {
		return new Departures(predicted, emptied, true, isUrgent);
	}

	boolean isNone() {
		return predicted.isEmpty() && emptied.isEmpty();
	}
}
