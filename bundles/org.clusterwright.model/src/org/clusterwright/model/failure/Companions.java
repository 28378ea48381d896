package org.clusterwright.model.failure;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.stack.Stacks;

/** What runs together in the finished CIB. */
public final class Companions {
	private final EffectiveCluster cluster;
	private final Optional<ResourceGraph> graph;
	private final Map<CibResource, List<CibResource>> neighbors = new HashMap<>();
	private final Map<CibResource, List<CibResource>> companions = new HashMap<>();

	private Companions(EffectiveCluster cluster) {
		this.cluster = cluster;
		graph = Stacks.resources(cluster);
		graph.stream().flatMap(cib -> cib.colocations().stream()).filter(tie -> tie.score() > 0).forEach(tie -> {
			neighbors.computeIfAbsent(tie.dependent().top(), _ -> new ArrayList<>()).add(tie.primary().top());
			neighbors.computeIfAbsent(tie.primary().top(), _ -> new ArrayList<>()).add(tie.dependent().top());
		});
	}

	public static Companions in(EffectiveCluster cluster) {
		return cluster.theme(Companions.class, () -> new Companions(cluster));
	}

	public boolean areTied(EffectiveService one, EffectiveService other) {
		return resources(one).anyMatch(own -> resources(other).anyMatch(foreign -> of(own) == of(foreign)));
	}

	private Stream<CibResource> resources(EffectiveService service) {
		return graph.stream().flatMap(cib -> cluster.stack().resourceIds(cluster, service).stream()
				.flatMap(id -> cib.resource(id).stream())).filter(resource -> isOnOneNode(resource.top()));
	}

	/** The primitives that groups and colocations keep with this one, and itself. */
	public List<CibResource> of(CibResource primitive) {
		if (!companions.containsKey(primitive.top())) {
			List<CibResource> found = new ArrayList<>();
			Deque<CibResource> left = new ArrayDeque<>(List.of(primitive.top()));
			while (!left.isEmpty()) {
				CibResource top = left.pop();
				if (companions.putIfAbsent(top, found) == null) {
					found.addAll(top.primitives());
					// What follows a clone that runs everywhere may follow different instances.
					neighbors.getOrDefault(top, List.of()).stream()
							.filter(other -> isOnOneNode(top) && isOnOneNode(other)).forEach(left::add);
				}
			}
		}
		return companions.get(primitive.top());
	}

	private static boolean isOnOneNode(CibResource top) {
		return !top.hasInstances() || top.isPromotable();
	}
}
