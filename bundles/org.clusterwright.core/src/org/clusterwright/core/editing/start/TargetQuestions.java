package org.clusterwright.core.editing.start;

import static org.clusterwright.core.editing.start.Elements.MAKE;
import static org.clusterwright.core.editing.start.Elements.named;

import java.util.stream.Collectors;

import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.IscsiTarget;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.IscsiTargets;
import org.clusterwright.model.stack.Stacks;

/** The iSCSI target that has the cluster's LUNs, and the nodes' names there. */
final class TargetQuestions {
	private static final int PORTAL_DISTANCE = 89;

	private TargetQuestions() {
	}

	static IscsiTarget build(Interview ask, Cluster cluster, NetworkQuestions networks) {
		ask.topic(Question.Topic.STORAGE);
		IscsiTarget target = ask.put(cluster, named(MAKE.createIscsiTarget(), "san"), "san-target", "portals");
		ask.set(target, IscsiTargets.IQN, ask.required("san-target", "iqn.2003-01.com.example:array"), "san-target");
		String usual = networks.storagePaths().stream().map(network -> networks.free(network, PORTAL_DISTANCE))
				.map(String::valueOf).collect(Collectors.joining(", "));
		ask.setAll(target, IscsiTargets.PORTALS, Interview.words(ask.required("portals", usual)), "portals");
		String user = ask.text("san-user", cluster.getName());
		if (!user.isEmpty()) {
			ask.set(target, IscsiTargets.USER, user, "san-user");
			Parameters.set(target, IscsiTargets.PASSWORD, Parameters.secret("san"));
		}
		// The array's administrator has to copy them, and they must not change with the domain.
		EffectiveCluster effective = Stacks.effective(cluster);
		for (EffectiveNode node : effective.nodes()) {
			String id = "node." + node.design().getNodeId() + ".initiator";
			ask.row(node.name().value());
			ask.set(node.design(), IscsiTargets.INITIATOR, ask.text(id, effective.iscsi().initiator(node).value()), id);
		}
		return target;
	}
}
