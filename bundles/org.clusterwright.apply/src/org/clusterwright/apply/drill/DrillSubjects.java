package org.clusterwright.apply.drill;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

import org.clusterwright.apply.client.ClientService;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;

/**
 * Tells what has clients, and so needs a test of its own, from what only supports something else.
 *
 * @param services those that can move
 */
public record DrillSubjects(ResourceGraph graph, List<ClientService> services) {
	/** Whether it is only storage, locking, monitoring or the like. An agent that we do not know may be a server. */
	public static boolean isSupport(ClientService service) {
		return service.tops().stream().allMatch(DrillSubjects::hasNoServer);
	}

	private static boolean hasNoServer(CibResource top) {
		return !top.isBundle() && top.primitives().stream().allMatch(one -> one.isFenceDevice()
				|| one.needs().has("is", "mount", "volume", "drbd", "locking", "support"));
	}

	/**
	 * The running servers that are no part of any service that moves, such as a clone behind a proxy.
	 *
	 * @param inService the IDs of the primitives that run
	 * @param names     gives the design's name for a resource at the top
	 */
	public List<String> others(Set<String> inService, UnaryOperator<String> names) {
		Set<String> parts = new HashSet<>();
		services.forEach(service -> service.tops().forEach(top -> parts.add(top.id())));
		List<String> others = new ArrayList<>();
		for (CibResource top : graph.tops()) {
			if (!parts.contains(top.id()) && top.all().anyMatch(one -> inService.contains(one.id()))
					&& !hasNoServer(top) && (hasClients(top) || !isNeeded(top))) {
				others.add(names.apply(top.id()));
			}
		}
		return others;
	}

	private static boolean hasClients(CibResource top) {
		return top.primitives().stream().anyMatch(one -> one.needs().has("serves", "data")
				|| one.needs().has("is", "server", "address") && !one.needs().has("clients", "none"));
	}

	/** Such as the clone of libvirtd below the guests, whose tests show that it works. */
	private boolean isNeeded(CibResource top) {
		return graph.orderings().stream().anyMatch(order -> order.mandatory() && order.first().top() == top
				&& order.then().top() != top)
				|| graph.colocations().stream().anyMatch(tie -> tie.isMandatory() && tie.primary().top() == top
						&& tie.dependent().top() != top);
	}
}
