package org.clusterwright.apply.guard;

import static org.clusterwright.model.text.AdvisedCommand.command;
import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.util.List;
import java.util.Optional;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readers.FeatureSet;

/** The others would let a node's Pacemaker join. Halfway through an update, an older node may stay but not return. */
public record VersionCanJoin(Draft draft, String name) implements Precondition {
	@Override
	public RefusalCode code() {
		return RefusalCode.CANNOT_RETURN;
	}

	@Override
	public String text() {
		return "the others accept the version of Pacemaker on " + name;
	}

	@Override
	public Optional<String> violation(ClusterState state) {
		String finishUpgrade = "Finish the upgrade with " + command("apply", "--upgrade") + ".";
		if (state.node(name).filter(node -> node.hasMark(Marks.UPGRADE)).isPresent()) {
			return Optional.of(name + " is halfway between Debian 12 and 13. " + finishUpgrade);
		}
		List<FeatureSet> members = state.nodes().stream()
				.filter(node -> !node.name().equals(name) && node.runs("pacemakerd"))
				.flatMap(node -> node.monitor().flatMap(monitor -> monitor.report().node(draft.uname(node)))
						.flatMap(CrmMon.Node::featureSet).or(node::featureSet).stream()).toList();
		return state.node(name).flatMap(SurveyedNode::featureSet).flatMap(own -> own.refusedBy(members)
				.map(theirs -> "Pacemaker on " + name + " has the feature set " + own + ", and cannot join nodes with "
						+ theirs + ". " + (own.major() > theirs.major() ? "Stop the whole cluster to update the others."
								: state.notUpgraded().contains(name) ? finishUpgrade
								: "Finish the update with " + operate("update", name) + ".")));
	}
}
