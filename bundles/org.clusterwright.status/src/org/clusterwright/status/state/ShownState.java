package org.clusterwright.status.state;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.status.state.ResourceState.Trait;

/**
 * What one source shows of a cluster. What it does not show is unknown.
 *
 * @param hasQuorum    without it, nodes that the source does not see may run anything
 * @param listsStopped whether it also has the resources that run nowhere
 */
public record ShownState(Map<String, ResourceState> resources, Map<String, NodeCondition> nodes, boolean hasQuorum,
		boolean listsStopped) {
	public static final ShownState NOTHING = new ShownState(Map.of(), Map.of(), false, false);

	public Optional<Condition> condition(String id) {
		if (resources.containsKey(id)) {
			return Optional.of(resources.get(id).condition()).filter(found -> hasQuorum || found != Condition.DOWN);
		} else if (!listsStopped || !isSettled()) {
			// In maintenance, crm_mon leaves out the groups of a dead node.
			return Optional.empty();
		} else if (resources.values().stream().noneMatch(one -> one.is(Trait.CLONED) || one.is(Trait.BUNDLED))) {
			return Optional.of(Condition.DELETED);
		}
		// A clone or bundle may stand for members that it does not name.
		return Optional.of(Condition.RUNNING).filter(_ -> resources.values().stream()
				.filter(one -> one.is(Trait.CLONED) || one.is(Trait.BUNDLED)).map(ResourceState::condition)
				.noneMatch(found -> found == Condition.DOWN || found == Condition.BARRED));
	}

	/** The resources at the top of which a part is down. */
	public List<String> down() {
		return resources.values().stream().filter(one -> condition(one.id()).equals(Optional.of(Condition.DOWN)))
				.map(ResourceState::top).distinct().toList();
	}

	/** Whether recovery waits neither for quorum nor for fencing. */
	public boolean isSettled() {
		return hasQuorum && !nodes.containsValue(NodeCondition.LOST);
	}
}
