package org.clusterwright.model.failure;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;

/** What a prediction calls the resources of a CIB. */
final class ServiceNames {
	private final Map<CibResource, String> names = new HashMap<>();

	ServiceNames(EffectiveCluster cluster, ResourceGraph graph) {
		for (EffectiveService service : cluster.services().all()) {
			List<CibResource> tops = tops(cluster, graph, service);
			// Stated resources that run together are one service, named after one of them. That one may run alone.
			if (!service.isStated() || tops.size() == 1) {
				tops.forEach(top -> names.putIfAbsent(top, service.name().value()));
			}
		}
	}

	/** The outermost resources of a service that the final CIB has. */
	static List<CibResource> tops(EffectiveCluster cluster, ResourceGraph graph, EffectiveService service) {
		return cluster.stack().resourceIds(cluster, service).stream().flatMap(id -> graph.resource(id).stream())
				.map(CibResource::top).distinct().toList();
	}

	/** The name of the service that a resource is part of, or else the ID of its outermost resource. */
	String of(CibResource resource) {
		CibResource top = resource.top();
		return top.isClone() ? top.id() : names.getOrDefault(top, top.id());
	}
}
