package org.clusterwright.apply.client;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.effective.EffectiveCluster;

/**
 * What the user asks of the client check.
 *
 * @param commands by the name of a service or the ID of a resource, a command for this machine that succeeds while the
 *                 service answers. It may hold a password.
 * @param patience how long a service that lives is given to answer
 */
public record ClientOptions(Map<String, String> commands, Duration patience) {
	/** Large Java applications take minutes to listen. */
	public static final ClientOptions USUAL = new ClientOptions(Map.of(), Duration.ofMinutes(5));

	/** @throws Refusal if a command is for no service or resource, and so would never run */
	public void requireKnown(EffectiveCluster cluster, List<CibElement> cibs) throws Refusal {
		for (String name : commands.keySet()) {
			if (cluster.services().all().stream().noneMatch(service -> service.name().value().equals(name))
					&& cibs.stream().flatMap(cib -> cib.configuration().all().stream())
							.noneMatch(element -> element.isResource() && element.id().equals(name))) {
				throw new Refusal(RefusalCode.UNKNOWN_NAME, "Your check is for " + name + ", but the cluster has no "
						+ "such service or resource.");
			}
			if (cibs.stream().anyMatch(cib -> isUncheckedClone(cib.graph(), name))) {
				throw new Refusal(RefusalCode.UNKNOWN_NAME, "Your check is for " + name + ", which serves on several "
						+ "nodes, and so would never run. Give it for the service through which clients reach that.");
			}
		}
	}

	/** A clone that something has to run with is a part of that service. */
	private static boolean isUncheckedClone(ResourceGraph graph, String id) {
		return graph.resource(id).map(CibResource::top).filter(top -> top.isClone()
				&& top.meta(top.isPromotable() ? "promoted-max" : "clone-max").or(() -> top.meta("master-max"))
						.map(most -> !most.equals("1")).orElse(!top.isPromotable())
				&& graph.colocations().stream().noneMatch(tie -> tie.primary().top() == top)).isPresent();
	}
}
