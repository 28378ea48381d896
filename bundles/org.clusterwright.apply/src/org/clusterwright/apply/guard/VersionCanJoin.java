package org.clusterwright.apply.guard;

import static org.clusterwright.model.text.AdvisedCommand.command;
import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.util.ArrayList;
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
		Optional<SurveyedNode> node = state.node(name);
		if (node.isPresent() && node.get().hasMark(Marks.UPGRADE)) {
			return Optional.of(name + " is halfway between Debian 12 and 13. " + finishUpgrade());
		}
		Optional<FeatureSet> own = node.flatMap(SurveyedNode::featureSet);
		Optional<FeatureSet> theirs = own.flatMap(set -> set.refusedBy(ofMembers(state)));
		if (theirs.isEmpty()) {
			return Optional.empty();
		}
		return Optional.of("Pacemaker on " + name + " has the feature set " + own.get() + ", and cannot join nodes "
				+ "with " + theirs.get() + ". " + advice(own.get(), theirs.get(), state));
	}

	private List<FeatureSet> ofMembers(ClusterState state) {
		List<FeatureSet> sets = new ArrayList<>();
		for (SurveyedNode node : state.nodes()) {
			if (!node.name().equals(name) && node.runs("pacemakerd")) {
				Optional<FeatureSet> running = node.monitor()
						.flatMap(monitor -> monitor.report().node(draft.uname(node))).flatMap(CrmMon.Node::featureSet);
				running.or(node::featureSet).ifPresent(sets::add);
			}
		}
		return sets;
	}

	private String advice(FeatureSet own, FeatureSet theirs, ClusterState state) {
		if (own.major() > theirs.major()) {
			return "Stop the whole cluster to update the others.";
		} else if (state.notUpgraded().contains(name)) {
			return finishUpgrade();
		}
		return "Finish the update with " + operate("update", name) + ".";
	}

	private static String finishUpgrade() {
		return "Finish the upgrade with " + command("apply", "--upgrade") + ".";
	}}
