package org.clusterwright.apply.guard;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Optional;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.step.Precondition;

/** A precondition that needs Pacemaker's simulator, and that agents bring about only with their next monitor. */
public interface SimulatedCondition extends Precondition {
	/** @param state has a node with quorum */
	Optional<String> fault(ClusterState state, ClusterMonitor monitor) throws IOException;

	@Override
	default Optional<String> violation(ClusterState state) {
		Optional<ClusterMonitor> monitor = state.quorateMonitor();
		try {
			return monitor.isEmpty() ? Optional.of(NodesAreOnline.NO_ANSWER) : fault(state, monitor.get());
		} catch (InterruptedIOException e) {
			Thread.currentThread().interrupt();
			return Optional.of("Canceled.");
		} catch (IOException e) {
			return Optional.of("It is not known whether " + text() + ": " + e.getMessage() + ".");
		}
	}

	@Override
	default int looks() {
		return 25;
	}
}
