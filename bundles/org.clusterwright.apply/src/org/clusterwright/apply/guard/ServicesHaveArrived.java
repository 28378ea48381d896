package org.clusterwright.apply.guard;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.model.text.WordList;
import org.clusterwright.status.readers.CrmMon;

/** What was in service before a node was closed is in service again. */
record ServicesHaveArrived(ClusterMonitor before, Set<String> excused) implements Precondition {
	@Override
	public String text() {
		return "its services run elsewhere";
	}

	@Override
	public RefusalCode code() {
		return RefusalCode.NO_TAKEOVER;
	}

	/** A database's agent may need a few monitors to choose the next primary, and Pacemaker is idle meanwhile. */
	@Override
	public int looks() {
		return 25;
	}

	private List<String> missing(ClusterMonitor now) {
		return before.lostBy(now).keySet().stream().filter(id -> !excused.contains(id)).toList();
	}

	@Override
	public Optional<String> violation(ClusterState state) {
		if (state.quorateMonitor().isEmpty()) {
			return Optional.of(NodesAreOnline.NO_ANSWER + NodesAreOnline.SEE_STATUS);
		}
		List<String> missing = missing(state.quorateMonitor().get());
		if (missing.isEmpty()) {
			return Optional.empty();
		}
		return Optional.of("No other node has taken over " + WordList.of(missing) + "." + NodesAreOnline.SEE_STATUS);
	}
	@Override
	public boolean isHopeless(ClusterState state) {
		if (state.quorateMonitor().isEmpty()) {
			return false;
		}
		ClusterMonitor now = state.quorateMonitor().get();
		for (String uname : before.online()) {
			if (isMember(uname) && !now.online().contains(uname)) {
				return true;
			}
		}
		return hasFailed(now);
	}
	/** A guest node is away while it moves. */
	private boolean isMember(String uname) {
		return before.report().node(uname).filter(CrmMon.Node::isRemote).isEmpty();
	}

	private boolean hasFailed(ClusterMonitor now) {
		List<CrmMon.FailCount> counts = new ArrayList<>(now.report().failCounts());
		counts.removeAll(before.report().failCounts());
		return counts.stream().filter(CrmMon.FailCount::isAtThreshold).map(CrmMon.FailCount::resource)
				.anyMatch(missing(now)::contains);
	}
}
