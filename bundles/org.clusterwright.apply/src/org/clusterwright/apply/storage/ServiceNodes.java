package org.clusterwright.apply.storage;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.model.constraints.Scores;

/** Where resources are, after the steps so far. A procedure cannot ask, and has its reader use the first node. */
record ServiceNodes(PredictedCluster forecast) {

	/** Those on which any of these primitives is active. */
	List<String> running(List<String> ids) {
		Draft draft = forecast.draft();
		if (draft.isOffline()) {
			return draft.members().subList(0, 1);
		}
		return draft.members().stream().filter(node -> forecast.monitor()
				.filter(now -> !Collections.disjoint(now.activeOn(List.of(draft.uname(node))), ids)).isPresent())
				.toList();
	}

	/** Where a part of a group or another resource runs, or else where the storage that it needs is ready. */
	Optional<String> of(String id) {
		CibElement configuration = forecast.cib().configuration();
		Map<String, CibElement> ids = configuration.byId();
		List<String> nodes = new ArrayList<>(running(primitives(ids.get(id))));
		for (CibElement tie : configuration.all("rsc_colocation").toList()) {
			if (tie.get("rsc").equals(id) && Scores.parse(tie.get("score")) == Scores.INFINITY) {
				List<String> primaries = primitives(ids.get(tie.get("with-rsc")));
				nodes.addAll(isWithPromoted(tie) ? promoted(primaries) : running(primaries));
			}
		}
		return nodes.stream().findFirst();
	}

	private List<String> promoted(List<String> ids) {
		List<String> unames = forecast.monitor().stream()
				.flatMap(now -> ids.stream().flatMap(id -> now.promoted(id).stream())).toList();
		return forecast.draft().members().stream().filter(node -> unames.contains(forecast.draft().uname(node)))
				.toList();
	}

	static boolean isWithPromoted(CibElement colocation) {
		return colocation.get("with-rsc-role").matches("Promoted|Master");
	}

	private static List<String> primitives(CibElement resource) {
		return resource == null ? List.of() : resource.all("primitive").map(CibElement::id).toList();
	}
}
