package org.clusterwright.core.editing.edits;

import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Heuristic;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.text.WordList;
import org.eclipse.emf.ecore.EObject;

/** Changes of the cluster as a whole, and what an overview says of it. */
public final class ClusterEdits {
	private ClusterEdits() {
	}

	/** Raises config_version by one; one that is not written counts as 1. */
	public static void raiseVersion(Cluster cluster) {
		cluster.setVersion(cluster.getVersion() == null ? 2L : cluster.getVersion() + 1);
	}

	/** Adds a test to those of the quorum disk, to be filled in: one that asks the default gateway. */
	public static Heuristic addHeuristic(Cluster cluster, Optional<EObject> beside) {
		Section arbiter = Stacks.effective(cluster).quorum().disk().filter(s -> Stream.of("label", "device", "host").anyMatch(k -> Settings.find(s, k).isPresent()))
				.orElseThrow(() -> new RefusedEdit("Set up the quorum disk or quorum device first."));
		Heuristic made = DesignFactory.eINSTANCE.createHeuristic();
		made.setProgram("ping -c1 -w1 " + Statements.all(cluster, Network.class).stream().flatMap(n -> Settings.text(n, "gateway").stream()).map(Effective::value).findFirst().orElse("192.0.2.1"));
		return Insertions.put(arbiter, beside, made);
	}

	/** "2 nodes, 3 networks, 4 guests, 2 services". */
	public static Effective<String> counts(EffectiveCluster cluster) {
		String text = String.join(", ", WordList.count(cluster.nodes().size(), "node"), WordList.count(cluster.networks().all().size(), "network"), WordList.count(cluster.guests().all().size(), "guest"),
				WordList.count((int) cluster.services().all().stream().filter(s -> !s.isVm()).count(), "service"));
		return Effective.derived(text, cluster.design(), "the contents of the design");
	}

	/** "2 in all, 1 needed". */
	public static Effective<String> votes(EffectiveCluster cluster) {
		return Effective.derived(cluster.quorum().totalVotes() + " total, " + cluster.quorum().quorum() + " needed", cluster.design(), "the node and quorum disk votes; see " + cluster.stack().programs().membership() + "(5)");
	}
}
