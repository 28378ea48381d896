package org.clusterwright.apply.plan;

import java.util.List;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.core.readers.CrmMon;
import org.clusterwright.model.text.WordList;

/**
 * Nothing runs on a node, and its services have arrived elsewhere.
 *
 * @param elsewhere the primitives that must be in service on other nodes
 * @param retreats  whether the step ends the standby if this does not hold
 */
record NodeIsEmpty(String uname, List<String> elsewhere, boolean retreats) implements Precondition {
	@Override
	public String text() {
		return "nothing runs on " + uname + ", and its services run elsewhere";
	}

	@Override
	public Optional<String> violation(ClusterState state) {
		return state.quorateMonitor().map(this::fault).orElse(Optional.of(NodesAreOnline.NO_ANSWER))
				.map(fault -> fault + (retreats ? " The standby of " + uname + " has been ended."
						: " To use " + uname + " again, end its standby.") + NodesAreOnline.SEE_STATUS);
	}

	private Optional<String> fault(ClusterMonitor monitor) {
		List<String> left = monitor.report().instances().stream()
				.filter(instance -> !instance.isFenceDevice() && instance.nodes().contains(uname))
				.map(CrmMon.Instance::id).distinct().toList();
		if (!left.isEmpty()) {
			return Optional.of(uname + " still runs " + WordList.of(left) + ".");
		}
		Set<String> serving = monitor.inService();
		List<String> missing = elsewhere.stream().filter(id -> !serving.contains(id)).toList();
		return missing.isEmpty() ? Optional.empty()
				: Optional.of("No other node has taken over " + WordList.of(missing) + ".");
	}
}
