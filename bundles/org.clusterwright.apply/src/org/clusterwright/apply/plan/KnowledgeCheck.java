package org.clusterwright.apply.plan;

import java.util.Optional;
import java.util.Set;

import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.FileComparison;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.WholeTexts;

/** Refuses to plan from answers with gaps. A question counts unless it is named here, so a new one is covered. */
record KnowledgeCheck(Draft draft) {
	/** A daemon that is starting or stopping answers a little later. */
	private static final Set<String> OF_DAEMONS = Set.of("cmap", "quorum", "cib", "monitor");
	/** They fail on a broken nftables.conf, which apply must be able to replace. Without them, no step is added. */
	private static final Set<String> OF_FIREWALL = Set.of("firewall", "firewall-file");

	void run() {
		for (SurveyedNode node : draft.state().nodes()) {
			node.unknowns().forEach((heading, reason) -> {
				if (OF_FIREWALL.contains(heading)) {
					draft.warn("The running firewall was not compared with its file: " + reason + ".");
				} else if (isNeeded(node, heading)) {
					draft.known(node.answer(heading));
					if (OF_DAEMONS.contains(heading)) {
						draft.expectSettling();
					}
				}
			});
		}
		// install.sh would find out only after earlier steps have run.
		for (FileChange file : draft.files(change -> !change.isRemoved() && !replacesLink(change))) {
			draft.node(file.node()).link(file.path()).ifPresent(link -> draft.refuse(RefusalCode.UNSUPPORTED,
					file.path() + " has to change on "
					+ file.node() + ", but " + (link.equals(file.path()) ? "it" : link) + " is a symbolic link, which "
					+ "apply neither replaces nor writes through. Put what it points to in its place."));
		}
	}

	private boolean replacesLink(FileChange file) {
		EffectiveCluster cluster = draft.design().cluster();
		return draft.node(file.node()).isRootsLink(file.path()) && FileComparison.isOwnPath(file.path())
				&& cluster.nodes().stream().filter(node -> node.name().value().equals(file.node()))
						.anyMatch(node -> WholeTexts.of(cluster, Optional.of(node.design())).containsKey(file.path()));
	}

	private boolean isNeeded(SurveyedNode node, String heading) {
		boolean plansSoftware = draft.design().software().hasUnits() && !draft.state().skips(Skip.PACKAGES);
		return switch (heading) {
			case "packages" -> plansSoftware && draft.design().manages(ManagedPart.PACKAGES);
			// A new node gets all of its units set.
			case "units" -> plansSoftware && draft.members().contains(node.name());
			default -> true;
		};
	}
}
