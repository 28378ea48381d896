package org.clusterwright.apply.guard;

import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.model.sbd.SbdState;
import org.clusterwright.model.stack.pacemaker.SbdSettings;

/**
 * Each running sbd outlives corosync's new settings. It distrusts quorum if a quorum device's sync timeout exceeds its
 * own timeout (sbd-cluster.c), and then resets its node unless it has its disks.
 *
 * @param syncSeconds of the quorum device that corosync gets
 */
public record SbdTrustsQuorum(List<String> names, long syncSeconds) implements Precondition {
	@Override
	public RefusalCode code() {
		return RefusalCode.FENCING;
	}

	@Override
	public String text() {
		return "every running sbd has its disks, or a timeout of at least " + syncSeconds + " s";
	}

	@Override
	public Optional<String> violation(ClusterState state) {
		for (String name : names) {
			Optional<SurveyedNode> node = state.node(name);
			if (node.isEmpty() || !outlives(node.get())) {
				return Optional.of("With this quorum device, sbd on " + name + " may reset its node: it is not seen to "
						+ "have disks, or to run with a timeout of at least " + syncSeconds + " s. Raise 'timeout' in "
						+ "'sbd' first, or lower the device's 'sync-timeout'.");
			}
		}
		return Optional.empty();
	}
	private boolean outlives(SurveyedNode node) {
		if (node.answer("sbd").isUnknown()) {
			return false;
		}
		Optional<SbdState> sbd = node.sbd();
		if (sbd.isEmpty() || !sbd.get().isRunning() || sbd.get().livesOnDisks()) {
			return true;
		}
		// sbd reads its file only when it starts.
		boolean isBehindFile = SbdSettings.FILES.stream().anyMatch(node::isPending);
		return !isBehindFile && sbd.get().shortestTimeout() >= syncSeconds;
	}}
