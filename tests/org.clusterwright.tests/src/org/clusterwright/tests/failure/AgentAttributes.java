package org.clusterwright.tests.failure;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.RemoteNode;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.constraints.Scores;
import org.clusterwright.model.placement.Scheduler;

/** Writes into a CIB the node attributes that the agents and the fencer set on healthy nodes. */
final class AgentAttributes {
	private AgentAttributes() {
	}

	static void addTo(ResourceGraph graph) {
		ConfigElement nodes = graph.cib().root().child("configuration").orElseThrow().child("nodes").orElseThrow();
		// crm_simulate would add the missing ones as cluster nodes.
		graph.implied().nodes().stream().map(RemoteNode::name).forEach(name -> {
			if (nodes.children().stream().noneMatch(node -> node.value("uname").orElseThrow().equals(name))) {
				nodes.add("node", nodes.origin()).set("id", name).set("uname", name).set("type", "remote");
			}
		});
		Map<String, Integer> values = values(graph,
				nodes.all().flatMap(pair -> pair.value("name").stream()).toList());
		for (ConfigElement node : nodes.children()) {
			Set<String> own = graph.values(node, "instance_attributes").keySet();
			ConfigElement set = node.add("instance_attributes", node.origin()).set("id", "agents-" + node.id());
			values.keySet().stream().filter(name -> !own.contains(name))
					.forEach(name -> set.add("nvpair", node.origin()).set("id", set.id() + "-" + set.children().size())
							.set("name", name).set("value", values.get(name).toString()));
		}
	}

	private static Map<String, Integer> values(ResourceGraph graph, List<String> stored) {
		Map<String, Integer> values = new TreeMap<>(Map.of("#node-unfenced", 1));
		for (CibResource resource : graph.resources()) {
			int factor = Scores.parse(resource.parameter("multiplier").orElse("1"));
			if (resource.isPrimitive() && (resource.isPromotable() || resource.top().isBundle())) {
				String name = "master-" + resource.id();
				values.put(name, stored.contains(name) ? 1 : Scheduler.PROMOTION_SCORE);
				if (resource.meta("globally-unique").filter(CibResource::isTrue).isPresent()) {
					IntStream.range(0, resource.meta("clone-max").map(Scores::parse).orElse(graph.cib().section("nodes")
							.size())).forEach(number -> values.put(name + ":" + number, values.get(name)));
				}
			} else if (resource.agent().matches(".*:pingd?")) {
				values.put(resource.parameter("name").orElse("pingd"),
						factor * resource.parameter("host_list").orElse("").strip().split(" +").length);
			} else if (resource.agent().endsWith(":ethmonitor")) {
				values.put(resource.parameter("name")
						.orElse("ethmonitor-" + resource.parameter("interface").orElse("")), factor);
			}
		}
		return values;
	}
}
