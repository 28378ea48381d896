package org.clusterwright.model.placement;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.fencing.StonithDevice;

/** Which nodes may use a fence device. A node's fencer does not register one that has a negative score there. */
public final class FenceUsers {
	private final ResourceGraph graph;
	private final List<String> nodes;
	private final BiPredicate<CibResource, String> admission;

	public FenceUsers(ResourceGraph graph) {
		this.graph = graph;
		Scheduler scheduler = new Scheduler(graph);
		nodes = scheduler.nodes();
		admission = scheduler.admission(new Situation(Set.copyOf(nodes), Map.of(), Map.of(), Set.of()));
	}

	public boolean mayUse(String node, String device) {
		return !nodes.contains(node) || graph.resource(device).filter(found -> !admission.test(found, node)).isEmpty();
	}

	/** The ways for which each device has a user other than the target. */
	public List<List<StonithDevice>> ways(String target) {
		return graph.fencing().of(target).stream().filter(way -> way.stream().allMatch(device -> nodes.stream()
				.anyMatch(node -> !node.equals(target) && mayUse(node, device.id())))).toList();
	}
}
