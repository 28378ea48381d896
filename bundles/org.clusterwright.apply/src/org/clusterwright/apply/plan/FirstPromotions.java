package org.clusterwright.apply.plan;

import java.io.IOException;
import java.util.List;
import java.util.Set;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.model.text.WordList;

/** A new clone is promoted only once its agent has set a score, and Pacemaker then places everything anew. */
record FirstPromotions(PredictedCluster forecast) {
	/** @param known the IDs that the cluster has before the step */
	void addTo(StepBuilder step, Set<String> known, List<ResourceChange> changes) throws IOException {
		List<String> waiting = forecast.cib().configuration().all("primitive")
				.filter(one -> !known.contains(one.id()) && ResourceNames.isPromotable(one.topResource()))
				.map(CibElement::id).toList();
		if (waiting.isEmpty() || forecast.draft().isBuild()) {
			return;
		}
		List<String> named = ResourceChange.interruptedServices(changes);
		List<String> later = ResourceChange.interruptedServices(forecast.supposing(cib -> withScores(cib, waiting)))
				.stream().filter(service -> !named.contains(service)).toList();
		if (!later.isEmpty()) {
			step.interrupts(later).note("Once " + WordList.of(waiting) + " can be promoted, Pacemaker may move "
					+ WordList.of(later) + ".");
		}
	}

	private static CibElement withScores(CibElement cib, List<String> resources) {
		CibElement scored = cib.copy();
		for (CibElement node : scored.configuration().section("nodes").children()) {
			resources.forEach(id -> node.setPair("instance_attributes", "master-" + id, "5"));
		}
		return scored;
	}
}
