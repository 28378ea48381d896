package org.clusterwright.core.runbook.monitoring;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.failure.NeverStarts;
import org.clusterwright.model.placement.Layout;
import org.clusterwright.model.placement.Scheduler;
import org.clusterwright.model.placement.Situation;
import org.clusterwright.model.stack.pacemaker.CibTree;

/** Where the resources of the finished CIB run while nothing has failed. */
final class HealthyState {
	private final EffectiveCluster cluster;
	private final Scheduler scheduler;
	private final Layout layout;

	HealthyState(EffectiveCluster cluster) {
		this.cluster = cluster;
		ResourceGraph graph = CibTree.graph(cluster);
		scheduler = new Scheduler(graph);
		Map<String, Map<String, String>> attributes = new HashMap<>();
		for (CibResource resource : graph.resources()) {
			monitorAttribute(resource).ifPresent(attribute -> attributes.put(attribute.getKey(), scheduler.nodes()
					.stream().distinct().collect(Collectors.toMap(node -> node, _ -> attribute.getValue()))));
		}
		layout = scheduler.first(new Situation(Set.copyOf(scheduler.nodes()), attributes, Map.of(), Set.of()));
	}

	/** The node attribute that a link or ping monitor sets when all is well, by the defaults of its agent. */
	private static Optional<Map.Entry<String, String>> monitorAttribute(CibResource resource) {
		long multiplier = resource.parameter("multiplier").filter(text -> text.matches("[0-9]{1,9}"))
				.map(Long::parseLong).orElse(1L);
		if (resource.agent().endsWith(":ethmonitor")) {
			return Optional.of(Map.entry(resource.parameter("name")
					.orElse("ethmonitor-" + resource.parameter("interface").orElse("")), String.valueOf(multiplier)));
		}
		int hosts = resource.parameter("host_list").orElse("").strip().split("\\s+").length;
		return Optional.of(Map.entry(resource.parameter("name").orElse("pingd"), String.valueOf(multiplier * hosts)))
				.filter(_ -> resource.agent().matches(".*:pingd?"));
	}

	/** False if the design keeps the primitive stopped, or something that it needs. */
	boolean shouldRun(CibResource primitive) {
		return primitive.primitives().stream().noneMatch(scheduler::isDisabled)
				&& !NeverStarts.waitsForDisabled(cluster, primitive);
	}

	/** Once for each instance. Empty if that depends on more than the CIB, such as an attribute that a script sets. */
	List<String> nodes(CibResource primitive) {
		return Collections.unmodifiableList(layout.nodes(primitive));
	}

	int promoted(CibResource primitive) {
		return layout.promotedOn(primitive).size();
	}

	boolean isManaged(CibResource resource) {
		return scheduler.isManaged(resource);
	}
}
