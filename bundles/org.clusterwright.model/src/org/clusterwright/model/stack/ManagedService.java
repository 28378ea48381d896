package org.clusterwright.model.stack;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;

/**
 * A service as a running cluster shows it, for status, operate and plans. On Pacemaker the instances of a per-node
 * service are one clone, under the clone's ID, and each stated resource goes by its own ID.
 *
 * @param ids the outermost resources that run it
 * @param cloned the primitives of a clone; empty for anything else
 * @param service for a clone, its first instance
 */
public record ManagedService(String name, List<String> ids, List<String> cloned, List<EffectiveNode> nodes,
		EffectiveService service) {

	/** In the order of the services. */
	public static List<ManagedService> all(EffectiveCluster cluster) {
		Map<Object, List<EffectiveService>> byResource = new LinkedHashMap<>();
		for (EffectiveService service : cluster.services().all()) {
			List<String> ids = cluster.stack().resourceIds(cluster, service);
			byResource.computeIfAbsent(ids.isEmpty() ? service.id() : ids, _ -> new ArrayList<>()).add(service);
		}
		return byResource.values().stream().flatMap(instances -> of(cluster, instances)).toList();
	}

	private static Stream<ManagedService> of(EffectiveCluster cluster, List<EffectiveService> instances) {
		EffectiveService first = instances.getFirst();
		List<String> ids = cluster.stack().resourceIds(cluster, first);
		List<EffectiveNode> nodes = instances.stream().flatMap(each -> each.nodes().stream()).distinct().toList();
		List<String> cloned = ids.stream().filter(_ -> instances.size() > 1 || first.isPerNode())
				.flatMap(id -> Stacks.resources(cluster).flatMap(graph -> graph.resource(id)).stream())
				.filter(CibResource::isClone).flatMap(clone -> clone.primitives().stream()).map(CibResource::id)
				.toList();
		if (!cloned.isEmpty() || first.isStated() && !first.isVm()) {
			return ids.stream().map(id -> new ManagedService(id, List.of(id), cloned, nodes, first));
		}
		return Stream.of(new ManagedService(first.name().value(), ids, cloned, nodes, first));
	}

	/** Where it runs while all nodes are up; absent where that is open, and for a clone. */
	public Optional<EffectiveNode> preferred() {
		return service.preferred().filter(_ -> cloned.isEmpty());
	}
}
