package org.clusterwright.model.failure;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.effective.ClusterVersions;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.placement.Layout;
import org.clusterwright.model.placement.Scheduler;
import org.clusterwright.model.placement.Situation;
import org.clusterwright.model.placement.StartProof;
import org.clusterwright.model.placement.Traits;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.why.StartReasons;

/**
 * Finds what is enabled, and yet stays stopped when the cluster starts with all its nodes and nothing fails. What may
 * only be waiting for a date or for a value that an agent sets is not among that. What waits only for a disabled
 * resource counts as disabled, and is listed apart.
 */
public final class NeverStarts {
	/**
	 * A service, or an outermost resource, that never starts in whole or in part.
	 *
	 * @param resources the IDs of its primitives that stay stopped; none on a stack without a CIB
	 * @param subject how a sentence names what stays stopped, such as "web" or "nginx in web"
	 * @param reason clauses, without a period
	 * @param advice whole sentences
	 * @param isService false for a fence device, which no client misses
	 */
	public record Stopped(String name, List<String> resources, String subject, String reason, String advice,
			Origin origin, boolean isService) {
	}

	private final EffectiveCluster cluster;
	private final List<Stopped> stopped = new ArrayList<>();
	private final List<Stopped> waiting = new ArrayList<>();

	private NeverStarts(EffectiveCluster cluster) {
		this.cluster = cluster;
		Optional<ResourceGraph> graph = Stacks.resources(cluster);
		if (graph.isEmpty()) {
			addDependencyLoops();
		} else if (!cluster.nodes().isEmpty()
				&& !StartProof.holds(graph.get(), () -> new Monitors(cluster, graph.get()).healthyValues())) {
			schedule(graph.get());
		}
	}

	/** In the order of the configuration, with fence devices last. */
	public static List<Stopped> stopped(EffectiveCluster cluster) {
		return List.copyOf(of(cluster).stopped);
	}

	/** What would start if the disabled resources were enabled. */
	public static List<Stopped> waitingForDisabled(EffectiveCluster cluster) {
		return List.copyOf(of(cluster).waiting);
	}

	/** Whether a primitive is among {@link #waitingForDisabled}. */
	public static boolean waitsForDisabled(EffectiveCluster cluster, CibResource primitive) {
		return of(cluster).waiting.stream().anyMatch(one -> one.resources().contains(primitive.id()));
	}

	private static NeverStarts of(EffectiveCluster cluster) {
		return cluster.theme(NeverStarts.class, () -> new NeverStarts(cluster));
	}

	private void addDependencyLoops() {
		for (EffectiveService service : cluster.services().all()) {
			if (cluster.services().dependsOnItself(service) && cluster.failover().startsByItself(service)) {
				String name = service.name().value();
				stopped.add(new Stopped(name, List.of(), name, "its dependencies lead back to itself",
						"Remove one 'depend'.", service.name().origin(), true));
			}
		}
	}

	private void schedule(ResourceGraph graph) {
		ClusterVersions versions = cluster.stack().versions(cluster).orElseThrow();
		Scheduler scheduler = Scheduler.withLapsesOf(graph, versions);
		Monitors monitors = new Monitors(cluster, graph);
		Map<String, Map<String, String>> attributes = new HashMap<>();
		monitors.healthyValues().forEach((name, value) -> attributes.put(name,
				scheduler.allNodes().stream().collect(Collectors.toMap(node -> node, _ -> value))));
		Situation healthy = new Situation(Set.copyOf(scheduler.nodes()), attributes, Map.of(), Set.of());
		List<CibResource> left = new ArrayList<>();
		for (CibResource resource : graph.resources()) {
			if ((resource.isPrimitive() || resource.isBundle() && resource.children().isEmpty())
					&& !scheduler.isDisabled(resource) && Traits.count(resource.top(), "clone-max", 1) > 0) {
				left.add(resource);
			}
		}
		removeRunning(left, graph, scheduler.atRest(healthy));
		if (left.isEmpty()) {
			return;
		}
		OpenStatements open = new OpenStatements(scheduler, monitors, healthy);
		removeRunning(left, graph, open.otherStarts());
		ResourceGraph lenient = LenientCib.of(graph, open, monitors.healthyValues());
		List<Layout> layouts = Scheduler.withLapsesOf(lenient, versions).atRest(healthy);
		removeRunning(left, graph, layouts);
		if (left.isEmpty()) {
			return;
		}
		List<CibResource> stuck = new ArrayList<>(left);
		if (graph.resources().stream().anyMatch(scheduler::isDisabled)) {
			ResourceGraph enabled = LenientCib.allEnabled(graph, open, monitors.healthyValues());
			removeRunning(stuck, graph, Scheduler.withLapsesOf(enabled, versions).atRest(healthy));
		}
		left.removeAll(new HashSet<>(stuck));
		ServiceNames names = new ServiceNames(cluster, graph);
		StartReasons reasons = new StartReasons(lenient, layouts.getFirst());
		stopped.addAll(explain(stuck, names, reasons));
		waiting.addAll(explain(left, names, reasons));
	}

	private static void removeRunning(List<CibResource> resources, ResourceGraph graph, List<Layout> layouts) {
		for (Layout layout : layouts) {
			resources.removeIf(resource -> resource.isPrimitive() ? !layout.nodes(resource).isEmpty()
					: graph.implied().bundle(resource).replicas().stream()
							.anyMatch(replica -> !layout.nodes(replica.container()).isEmpty()));
		}
	}

	private static List<Stopped> explain(List<CibResource> resources, ServiceNames names, StartReasons reasons) {
		List<Stopped> all = new ArrayList<>();
		Map<CibResource, List<CibResource>> byTop = new LinkedHashMap<>();
		resources.forEach(resource -> byTop.computeIfAbsent(resource.top(), _ -> new ArrayList<>()).add(resource));
		byTop.forEach((top, parts) -> {
			CibResource first = parts.getFirst();
			boolean isWhole = parts.size() >= top.primitives().size();
			String name = names.of(top);
			StartReasons.Reason reason = reasons.of(first.id());
			all.add(new Stopped(name, parts.stream().map(CibResource::id).toList(),
					isWhole ? name : first.id() + " in " + name, reason.text(), reason.advice(),
					(isWhole ? top : first).element().origin(), !first.isFenceDevice()));
		});
		all.sort(Comparator.comparing(one -> !one.isService()));
		return all;
	}
}
