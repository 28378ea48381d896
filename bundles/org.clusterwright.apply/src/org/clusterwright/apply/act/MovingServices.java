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
record MovingServices(Set<String> predicted, List<String> emptied, boolean isUncertain, boolean isUrgent) {
	static final MovingServices NONE = new MovingServices(Set.of(), List.of(), false, false);
	static final MovingServices URGENT = new MovingServices(Set.of(), List.of(), false, true);

	static MovingServices of(Collection<ResourceChange> changes) {
		return new MovingServices(changes.stream()
				.filter(change -> !change.isFenceDevice() && (!change.promoted().isEmpty()
				|| !change.from().isEmpty() && !change.to().isEmpty() && !change.from().containsAll(change.to())))
				.map(ResourceChange::resource).collect(Collectors.toSet()), List.of(), false, false);
	}

	static MovingServices from(String uname) {
		return new MovingServices(Set.of(), List.of(uname), false, false);
	}

	MovingServices orAnyInDrill() {
		return new MovingServices(predicted, emptied, true, isUrgent);
	}

	boolean isNone() {
		return predicted.isEmpty() && emptied.isEmpty();
	}
}
