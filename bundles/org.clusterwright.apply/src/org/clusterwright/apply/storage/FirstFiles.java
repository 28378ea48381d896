package org.clusterwright.apply.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.core.runbook.ServiceDisk;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.text.WordList;

/** Finds the node that has the files for a new service's file system, as a single server that becomes a cluster has. */
final class FirstFiles {

	private final PredictedCluster forecast;
	private final Draft draft;
	private final LeftFiles left;
	private final Map<String, String> nodes = new HashMap<>();
	private final Set<String> leftPoints = new HashSet<>();
	private final List<String> points = new ArrayList<>();

	FirstFiles(PredictedCluster forecast, LeftFiles left) {
		this.forecast = forecast;
		this.left = left;
		draft = forecast.draft();
	}

	/** @param livePoints those of services that the cluster has already */
	void find(StorageSite site, Set<String> livePoints) throws IOException {
		for (ServiceDisk disk : FirstData.newDisks(site).toList()) {
			String point = FirstData.point(disk);
			if (livePoints.contains(point) || points.stream().anyMatch(outer -> AgentNeeds.isWithin(point, outer))) {
				continue;
			}
			points.add(point);
			if (left.isAgreed(point)) {
				leftPoints.add(point);
				continue;
			}
			Map<String, PathView> holding = new LinkedHashMap<>();
			for (String node : site.users(disk.device())) {
				if (site.named(node).hasOwnFiles(point)) {
					holding.put(node, PathView.ask(forecast, node, point, ""));
				}
			}
			holding.values().removeIf(view -> !view.hasFiles() || disk.hasDatabase() && !view.mayHaveTables());
			if (holding.size() > 1 && !disk.hasDatabase()) {
				holding.keySet().removeIf(node -> draft.node(node).hasMark(mark(point)));
			}
			choose(point, holding);
		}
	}

	private void choose(String point, Map<String, PathView> holding) {
		List<PathView> views = List.copyOf(holding.values());
		if (views.size() > 1 && !views.stream().allMatch(views.getFirst()::hasSameFilesAs)) {
			left.refuse(point, WordList.of(holding.keySet()) + " each have files at " + point + ", which the new "
					+ "volume would hide. Move them away on all nodes but the one whose files count.");
		}
		holding.keySet().stream().findFirst().ifPresent(node -> nodes.put(point, node));
		views.stream().findFirst().ifPresent(view -> view.warnOfLosses(draft));
	}

	/** Empty if no node has any. */
	Optional<String> nodeOf(String point) {
		return Optional.ofNullable(nodes.get(point));
	}

	boolean isLeft(String point) {
		return leftPoints.contains(point);
	}

	/** What the packages put at a mount point must not pass for the user's data when the apply is resumed. */
	void markEmptyPoints(StorageSite site, StepBuilder installation) {
		List<String> installing = installation.nodes();
		for (String point : points) {
			List<String> empty = installing.stream().filter(node -> !site.named(node).hasOwnFiles(point)).toList();
			if (!empty.isEmpty()) {
				installation.addFirst(Marks.set(empty, mark(point)));
			}
		}
	}

	void clearMarks(StepBuilder load) {
		for (String point : points) {
			if (draft.firstStep(StepKind.PACKAGES).isPresent() || draft.state().hasMark(mark(point))) {
				load.add(Marks.clear(draft.nodes(), mark(point)));
			}
		}
	}

	private static String mark(String point) {
		return "was-empty" + point.replace('/', '-');
	}
}
