package org.clusterwright.model.agents;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Packaging;
import org.clusterwright.model.values.Address;

/** A primitive of the finished CIB, with its service and the nodes that may run it. No fence device is one. */
public record HostedResource(CibResource primitive, EffectiveService service, List<EffectiveNode> nodes) {
	public static List<HostedResource> all(EffectiveCluster cluster, ResourceGraph graph) {
		// A clone stands for one service on each node.
		Map<String, List<EffectiveService>> services = new LinkedHashMap<>();
		for (EffectiveService service : cluster.services().all()) {
			for (String id : cluster.stack().resourceIds(cluster, service)) {
				services.computeIfAbsent(id, _ -> new ArrayList<>()).add(service);
			}
		}
		List<HostedResource> found = new ArrayList<>();
		services.forEach((id, instances) -> {
			Map<String, EffectiveNode> nodes = new LinkedHashMap<>();
			instances.forEach(service -> service.nodes().forEach(node -> nodes.put(node.name().value(), node)));
			for (CibResource primitive : graph.resource(id).map(CibResource::primitives).orElse(List.of())) {
				if (!primitive.isFenceDevice()) {
					found.add(new HostedResource(primitive, instances.getFirst(), List.copyOf(nodes.values())));
				}
			}
		});
		return found;
	}

	public String id() {
		return primitive.id();
	}

	public AgentNeeds needs() {
		return primitive.needs();
	}

	public List<String> facts(String key) {
		return AgentNeeds.facts(primitive.agent(), key);
	}

	/** The floating address that a primitive puts on its node. */
	public static Optional<Address> heldAddress(CibResource primitive) {
		return ParameterKind.OWN_ADDRESS.of(primitive.needs()).values().stream()
				.flatMap(text -> AddressOwners.address(text.value()).stream()).findFirst();
	}

	/** As the table of agents calls the cluster's family of systems. */
	static String family(EffectiveCluster cluster) {
		return cluster.stack().packaging().format() == Packaging.Format.DEB ? "debian" : "el";
	}
}
