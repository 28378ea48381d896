package org.clusterwright.cli;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.apply.ClusterChanges;
import org.clusterwright.apply.drift.Drift;
import org.clusterwright.apply.drift.Drift.Item;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.nodes.SshShell;
import org.clusterwright.apply.state.Design;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.text.WordList;
import org.clusterwright.status.Concern;
import org.clusterwright.status.Judgement;
import org.clusterwright.status.live.Place;

/** Puts drift into the few words that {@code status} has for it. */
final class StatusVerdict {
	private static final int MOST_NAMED = 4;

	private StatusVerdict() {
	}

	static DriftVerdict of(ClusterLanguage language, ParsedDesign parsed, Place place,
			Map<String, DriftVerdict.Node> nodes) throws IOException {
		Design design = Design.of(parsed).orElseThrow(() -> new IOException("the design has errors"));
		try (ClusterChanges changes = new ClusterChanges(language, login(nodes), place, Optional.empty())) {
			return of(changes.drift(design), design.name());
		}
	}

	/** Uses the connections that the command has already. */
	static Shells.Login login(Map<String, DriftVerdict.Node> nodes) {
		return node -> Optional.ofNullable(nodes.get(node.name()))
				.map(known -> new SshShell(known.host(), known.link()))
				.orElseThrow(() -> new IOException("status has no connection to it"));
	}

	private static DriftVerdict of(Drift drift, String cluster) {
		List<Judgement> judgements = new ArrayList<>();
		Map<Judgement, List<String>> cures = new HashMap<>();
		for (Item item : drift.items()) {
			if (item.isPendingRestart()) {
				judgements.add(Judgement.ofCluster(Concern.RESTART_PENDING, cluster, "what", item.title(), "advice",
						item.advice()));
				cures.put(judgements.getLast(), item.cure());
			} else if (!item.isDrift() && item.isProblem()) {
				// Standby and maintenance mode are seen by all. A ban is easily forgotten.
				Concern concern = item.id().matches("(ban|move):.*") ? Concern.NOWHERE_TO_GO : Concern.HELD;
				judgements.add(Judgement.ofCluster(concern, cluster, "what", item.title(), "advice", item.advice()));
				cures.put(judgements.getLast(), item.cure());
			}
		}
		List<String> ids = drift.items().stream().filter(item -> item.isDrift() && !item.isPendingRestart())
				.map(Item::id).toList();
		if (!ids.isEmpty()) {
			List<String> named = new ArrayList<>(ids.subList(0, Math.min(ids.size(), MOST_NAMED)));
			if (ids.size() > MOST_NAMED) {
				named.add(ids.size() - MOST_NAMED + " more");
			}
			judgements.add(Judgement.ofCluster(Concern.DRIFT, cluster, "things", WordList.of(named)));
		}
		return new DriftVerdict(drift.state(), drift.verdict(), judgements, cures);
	}
}
