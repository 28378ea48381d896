package org.clusterwright.apply.guard;

import java.util.List;
import java.util.Optional;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.status.readers.CrmMon;

/** Each of these nodes has answered, sees all nodes in service, and sees no resource in trouble or under way. */
public record ClusterIsWhole(List<String> names) implements Precondition {
	@Override
	public RefusalCode code() {
		return RefusalCode.NOT_RUNNING;
	}

	@Override
	public String text() {
		return "every node is online, and no resource has failed, is changing or is unmanaged";
	}

	@Override
	public Optional<String> violation(ClusterState state) {
		for (String name : names) {
			Optional<String> fault = state.node(name).flatMap(SurveyedNode::monitor).filter(seen -> seen.hasQuorum())
					.map(seen -> fault(seen.report()))
					.orElse(Optional.of(name + " has no quorum, or its Pacemaker does not answer"));
			if (fault.isPresent()) {
				return Optional.of("The cluster is not whole: " + fault.get() + ". Put that right first."
						+ NodesAreOnline.SEE_STATUS);
			}
		}
		return Optional.empty();
	}

	private static Optional<String> fault(CrmMon report) {
		for (CrmMon.Node node : report.nodes()) {
			if (!node.isRemote() && (!node.isOnline() || node.isLeaving()) || node.isUnclean()) {
				return Optional.of(node.name() + " is not online");
			} else if (node.isInStandby() || node.isInMaintenance() || report.isInMaintenance()) {
				return Optional.of(node.name() + " is in standby or maintenance mode");
			}
		}
		for (CrmMon.Instance instance : report.instances()) {
			if (instance.isFailed() || instance.isChanging() || instance.isActive() && !instance.isManaged()) {
				return Optional.of(instance.id() + " has failed, is changing or is unmanaged");
			}
		}
		return report.failCounts().stream().filter(CrmMon.FailCount::isAtThreshold).findFirst()
				.map(count -> count.resource() + " has failed on " + count.node());
	}
}
