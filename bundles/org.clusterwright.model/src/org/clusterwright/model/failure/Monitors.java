package org.clusterwright.model.failure;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.model.catalog.Unimported;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.constraints.Scores;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Span;

/** The node attributes that the agents ping and ethmonitor keep, and that location rules ask for. */
final class Monitors {
	/** What a monitor reports, as a clause, and how long it takes to notice. */
	record Alarm(String why, Span delay) {
	}

	/** It counts the networks that a node reaches. An absent network is one that the design does not describe. */
	private record Monitor(String attribute, long multiplier, List<Optional<EffectiveNetwork>> targets, boolean pings) {
		long value(Rack rack, EffectiveNode node) {
			return multiplier * targets.stream()
					.filter(target -> target.map(network -> rack.isAttached(node, network)).orElse(true)).count();
		}
	}

	private final EffectiveCluster cluster;
	private final ResourceGraph graph;
	private final List<Monitor> all = new ArrayList<>();

	Monitors(EffectiveCluster cluster, ResourceGraph graph) {
		this.cluster = cluster;
		this.graph = graph;
		graph.resources().stream().filter(r -> r.meta("target-role").filter("Stopped"::equalsIgnoreCase).isEmpty())
				.forEach(this::add);
	}

	/** Whether the nodes may have attributes that an import has not seen. */
	boolean lacksAttributes() {
		return cluster.lacks(Unimported.NODE_ATTRIBUTES);
	}

	boolean keeps(String attribute) {
		return all.stream().anyMatch(monitor -> monitor.attribute().equals(attribute));
	}

	/** The value of each attribute on a node that reaches everything. */
	Map<String, String> healthyValues() {
		Map<String, String> values = new HashMap<>();
		for (Monitor monitor : all) {
			values.put(monitor.attribute(), String.valueOf(monitor.multiplier() * monitor.targets().size()));
		}
		return values;
	}

	/** For each attribute, its value on each node. */
	Map<String, Map<String, String>> values(Rack rack) {
		Map<String, Map<String, String>> values = new HashMap<>();
		all.forEach(monitor -> cluster.nodes().forEach(node -> values
				.computeIfAbsent(monitor.attribute(), _ -> new HashMap<>())
				.put(node.uname().value(), String.valueOf(monitor.value(rack, node)))));
		// The design does not describe the links of remote nodes, so they never fail.
		all.forEach(monitor -> graph.implied().nodes().forEach(remote -> values.get(monitor.attribute())
				.put(remote.name(), String.valueOf(monitor.multiplier() * monitor.targets().size()))));
		return values;
	}

	Optional<Alarm> alarm(Rack healthy, Rack rack, EffectiveNode node) {
		return all.stream().filter(monitor -> monitor.value(rack, node) < monitor.value(healthy, node)).findFirst()
				.map(monitor -> monitor.pings()
						? new Alarm(node.name().value() + " gets no answer to its pings",
								cluster.failover().pingCheck())
						: new Alarm(Phrases.noLink(node, monitor.targets().getFirst().orElseThrow()),
								cluster.failover().linkCheck()));
	}

	private void add(CibResource resource) {
		long multiplier = resource.parameter("multiplier").map(Scores::parse).orElse(1);
		if (resource.agent().matches("ocf:(pacemaker|heartbeat):pingd?")) {
			all.add(new Monitor(resource.parameter("name").orElse("pingd"), multiplier,
					Stream.of(resource.parameter("host_list").orElse("").strip().split("\\s+"))
							.map(host -> Wiring.of(cluster).towards(AddressOwners.address(host))).toList(), true));
		} else if (resource.agent().equals("ocf:heartbeat:ethmonitor")) {
			String link = resource.parameter("interface").orElse("");
			all.add(new Monitor(resource.parameter("name").orElse("ethmonitor-" + link), multiplier,
					List.of(cluster.networks().all().stream()
							.filter(n -> n.carrier().value().equals(link) || n.link().value().equals(link))
							.findFirst()), false));
		}
	}
}
