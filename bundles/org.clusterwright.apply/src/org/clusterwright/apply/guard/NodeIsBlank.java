package org.clusterwright.apply.guard;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.CmapSettings;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.model.text.WordList;

/**
 * A node whose files put it in no cluster is in none by its daemons and its CIB either.
 *
 * @param isBuild whether all nodes are new, so that a CIB on this one may be the only record of a cluster
 */
public record NodeIsBlank(String node, boolean isBuild) implements Precondition {
	@Override
	public RefusalCode code() {
		return RefusalCode.WRONG_MACHINE;
	}

	@Override
	public String text() {
		return node + " runs no cluster";
	}

	@Override
	public Optional<String> violation(ClusterState state) {
		return doubt(state.node(node).orElseThrow()).map(doubt -> node + " would be set up as a new machine, but "
				+ doubt + ". If it belongs to the cluster, restore its " + CmapSettings.PATH + ", and remove "
				+ Marks.path(Marks.NEW) + " if it is there. To start over on it: pcs cluster destroy");
	}

	private Optional<String> doubt(SurveyedNode own) {
		Optional<String> gap = Stream.of("cmap", "cib", "stored-cib", "monitor")
				.flatMap(heading -> own.answer(heading).whyUnknown().stream()).findFirst();
		if (gap.isPresent()) {
			return gap;
		}
		boolean runsCluster = own.runs("corosync") || own.runs("pacemakerd") || own.monitor().isPresent();
		boolean isSample = own.runsSampleCluster();
		boolean isBegun = own.hasMark(Marks.NEW);
		if (runsCluster && !isSample && !isBegun) {
			return Optional.of("it runs corosync or Pacemaker");
		}
		List<String> resources = own.cib().value().or(own.storedCib()::value).stream()
				.flatMap(cib -> cib.services().stream())
				.filter(id -> isBuild || isSample || runsHere(own, id)).toList();
		return resources.isEmpty() ? Optional.empty() : Optional.of("its Pacemaker has " + WordList.of(resources));
	}

	private static boolean runsHere(SurveyedNode own, String resource) {
		return own.monitor().filter(monitor -> monitor.running().getOrDefault(resource, List.of())
				.contains(own.fact("uname"))).isPresent();
	}
}
