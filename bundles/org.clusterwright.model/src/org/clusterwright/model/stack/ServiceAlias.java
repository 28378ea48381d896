package org.clusterwright.model.stack;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.NodePattern;
import org.clusterwright.model.stack.pacemaker.StatedGuests;

/**
 * Another name of a service on Pacemaker. Up to release 1.1.0, each instance of a clone was a service with a name of
 * its own, and an imported guest was named after its definition.
 *
 * @param id of the outermost resource
 * @param node of the instance; absent if the name stands for the whole resource
 */
public record ServiceAlias(String name, String id, Optional<String> node) {
	/** None hides the name of a service, or the ID of a resource. */
	public static List<ServiceAlias> all(EffectiveCluster cluster) {
		Optional<ResourceGraph> graph = Stacks.resources(cluster);
		Set<String> taken = new HashSet<>();
		ManagedService.all(cluster).forEach(service -> taken.add(service.name()));
		return graph.stream().flatMap(cib -> Stream.concat(
				cluster.services().all().stream().filter(service -> service.isPerNode() && !service.isStated())
						.flatMap(instance -> ofInstance(cluster, instance)),
				cib.tops().stream().filter(top -> top.element().origin().element() instanceof ResourceStatement)
						.flatMap(top -> ofStated(cluster, top)))
				.filter(alias -> cib.resource(alias.name).filter(same -> !same.top().id().equals(alias.id)).isEmpty()))
				.filter(alias -> taken.add(alias.name)).toList();
	}

	private static Stream<ServiceAlias> ofInstance(EffectiveCluster cluster, EffectiveService instance) {
		return cluster.stack().resourceIds(cluster, instance).stream().flatMap(id -> Stream.of(
				new ServiceAlias(((Named) instance.design()).getName(), id, Optional.empty()),
				new ServiceAlias(instance.name().value(), id,
						instance.nodes().stream().findFirst().map(node -> node.name().value()))));
	}

	private static Stream<ServiceAlias> ofStated(EffectiveCluster cluster, CibResource top) {
		if (top.agent().endsWith(":VirtualDomain")) {
			return StatedGuests.names(top).map(name -> new ServiceAlias(name, top.id(), Optional.empty()));
		}
		return top.children().stream().filter(_ -> top.isClone()).map(CibResource::id)
				.flatMap(name -> Stream.concat(Stream.of(new ServiceAlias(name, top.id(), Optional.empty())),
						cluster.nodes().stream().map(node -> new ServiceAlias(
								NodePattern.expand(NodePattern.usual(name), name, node), top.id(),
								Optional.of(node.name().value())))));
	}
}
