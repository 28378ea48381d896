package org.clusterwright.apply.guard;

import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.util.Optional;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.status.readers.CrmMon;

/** The cluster has quorum, and knows that nothing runs on a node. */
public record NodeIsGone(String name, String uname) implements Precondition {
	@Override
	public RefusalCode code() {
		return RefusalCode.NODE_NOT_GONE;
	}

	@Override
	public String text() {
		return "the cluster has quorum, and " + name + " has left it or was fenced";
	}

	@Override
	public Optional<String> violation(ClusterState state) {
		Optional<ClusterMonitor> monitor = state.quorateMonitor();
		if (monitor.isEmpty()) {
			return Optional.of("Without " + name + ", the cluster has no quorum or does not run. To start it all the "
					+ "same, use " + operate("start") + ".");
		}
		Optional<CrmMon.Node> node = monitor.get().report().node(uname);
		if (node.filter(CrmMon.Node::isUnclean).isPresent()) {
			return Optional.of(name + " is lost and has not been fenced, so it may still run services. "
					+ fencingAdvice(name));
		}
		return node.filter(one -> one.isOnline() || one.isJoining()).map(_ -> name + " is still in the cluster, so "
				+ "it cannot be left out. Repair the login to it, or first use " + operate("stop", name) + " or "
				+ operate("fence", name) + ".");
	}

	public static String fencingAdvice(String name) {
		return "Use " + operate("fence", name) + ", or cut its power and use " + operate("confirm-fenced", name) + ".";
	}
}
