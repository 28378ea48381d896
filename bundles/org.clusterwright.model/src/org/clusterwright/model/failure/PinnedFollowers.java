package org.clusterwright.model.failure;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.placement.Layout;
import org.clusterwright.model.placement.Scheduler;
import org.clusterwright.model.placement.Situation;

/**
 * Finds what stays down when its node loses a link, although another node could run it. Before 2.1.6, Pacemaker does
 * not move a chain of colocations for the sake of its last member.
 */
public final class PinnedFollowers {
	/** The outermost {@code follower} stops on {@code node}, because {@code leader} stays there. */
	public record Pinned(CibResource follower, CibResource leader, String node) {
	}

	private final Scheduler scheduler;
	private final Map<String, String> values;
	private final Map<List<String>, Layout> afterLoss = new HashMap<>();
	private final Layout healthy;

	private PinnedFollowers(Scheduler scheduler, Map<String, String> values) {
		this.scheduler = scheduler;
		this.values = values;
		healthy = scheduler.atRest(situation("", "")).getFirst();
	}

	public static List<Pinned> of(EffectiveCluster cluster, ResourceGraph graph) {
		Map<CibResource, CibResource> leaders = new HashMap<>();
		graph.colocations().stream().filter(tie -> tie.isMandatory() && !tie.primary().top().hasInstances())
				.forEach(tie -> leaders.putIfAbsent(tie.dependent().top(), tie.primary().top()));
		List<CibResource> ends = graph.locations().stream().filter(location -> !location.rules().isEmpty())
				.map(location -> location.resource().top()).filter(top -> leaders.containsKey(leaders.get(top)))
				.distinct().toList();
		if (ends.isEmpty() || cluster.nodes().size() < 2
				|| cluster.stack().versions(cluster).filter(Scheduler::seesThroughGroups).isPresent()) {
			return List.of();
		}
		PinnedFollowers trial = new PinnedFollowers(
				Scheduler.withLapsesOf(graph, cluster.stack().versions(cluster).orElseThrow()),
				new Monitors(cluster, graph).healthyValues());
		List<Pinned> pinned = new ArrayList<>();
		for (CibResource end : ends) {
			end.primitives().stream().limit(1).flatMap(first -> trial.healthy.nodes(first).stream()
					.filter(node -> trial.staysDown(first, node)))
					.forEach(node -> pinned.add(new Pinned(end, leaders.get(end), node)));
		}
		return pinned;
	}

	private boolean staysDown(CibResource primitive, String node) {
		return values.keySet().stream().anyMatch(attribute -> after(node, attribute).nodes(primitive).isEmpty())
				&& !after(node, "").nodes(primitive).isEmpty();
	}

	private Layout after(String node, String attribute) {
		return afterLoss.computeIfAbsent(List.of(node, attribute),
				_ -> scheduler.next(healthy, situation(node, attribute)));
	}

	/** On this node, one monitor reports a loss. Without an attribute, the whole node is gone. */
	private Situation situation(String node, String attribute) {
		Map<String, Map<String, String>> attributes = new HashMap<>();
		values.forEach((name, value) -> {
			Map<String, String> byNode = attributes.computeIfAbsent(name, _ -> new HashMap<>());
			scheduler.allNodes()
					.forEach(each -> byNode.put(each, each.equals(node) && name.equals(attribute) ? "0" : value));
		});
		Set<String> online = new HashSet<>(scheduler.nodes());
		if (attribute.isEmpty()) {
			online.remove(node);
		}
		return new Situation(online, attributes, Map.of(), Set.of());
	}
}
