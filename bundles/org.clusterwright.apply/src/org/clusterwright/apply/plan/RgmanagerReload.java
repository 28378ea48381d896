package org.clusterwright.apply.plan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What rgmanager stops when it loads another cluster.conf. The rules are those of do_condstops and do_condstarts in
 * its groups.c; testdata/rhcs3/reloads has recordings.
 *
 * @param places by ID, the node where each service runs, or all where it may if that is not known
 */
record RgmanagerReload(RgmanagerConfiguration before, RgmanagerConfiguration after, Map<String, List<String>> places) {
	/**
	 * An agent's stop action, run for one service.
	 *
	 * @param backOn the node where that service is sure to start it again at once, if any
	 */
	record Stop(RgmanagerResource service, RgmanagerResource resource, List<String> nodes, List<String> backOn) {
	}

	List<String> placesOf(RgmanagerResource service) {
		return places.getOrDefault(service.id(), List.of());
	}

	List<RgmanagerResource> running() {
		return before.services().stream().filter(service -> !placesOf(service).isEmpty()).toList();
	}

	/** Whether rgmanager takes a service of the new configuration for a new one, even if it knows the name. */
	boolean adds(RgmanagerResource next) {
		return before.services().stream().noneMatch(old -> old.survivesAs(next));
	}

	boolean removes(RgmanagerResource old) {
		return after.services().stream().noneMatch(old::survivesAs);
	}

	/** Once it adds any service, rgmanager enables all that have autostart and whose attributes have changed. */
	boolean enables(RgmanagerResource next) {
		return next.startsByItself() && after.services().stream().anyMatch(this::adds)
				&& before.service(next.id()).filter(old -> old.attributes().equals(next.attributes())).isEmpty();
	}

	private List<Stop> stops() {
		List<Stop> stops = new ArrayList<>();
		running().stream().filter(old -> !old.isBareGuest()).forEach(old -> old.stoppedBy(after.services())
				.forEach(resource -> stops.add(new Stop(old, resource, placesOf(old), List.of()))));
		// A new service is initialized by stopping all of it on every node, whatever its domain.
		after.services().stream().filter(next -> adds(next) && !next.isBareGuest()).forEach(next -> {
			List<String> allowed = after.allowedNodes(next);
			List<String> backOn = next.startsByItself() && allowed.size() == 1 ? allowed : List.of();
			next.tree().forEach(resource -> stops.add(new Stop(next, resource, after.nodes(), backOn)));
		});
		return stops;
	}

	/** For each running service that loses a resource, the stops that hit it: its own, and those of others. */
	Map<RgmanagerResource, List<Stop>> hits() {
		List<Stop> stops = stops();
		Map<RgmanagerResource, List<Stop>> hits = new LinkedHashMap<>();
		for (RgmanagerResource service : running()) {
			Set<String> targets = service.tree().map(RgmanagerResource::target).collect(Collectors.toSet());
			hits.put(service, stops.stream().filter(stop -> targets.contains(stop.resource().target())
					&& !Collections.disjoint(stop.nodes(), placesOf(service))).toList());
		}
		hits.values().removeIf(List::isEmpty);
		return hits;
	}

	/** Of the stops that hit a service, those of resources that its own change would have left running. */
	static List<Stop> foreign(RgmanagerResource service, List<Stop> hits) {
		Set<String> own = hits.stream().filter(stop -> stop.service().id().equals(service.id()))
				.map(stop -> stop.resource().target()).collect(Collectors.toSet());
		return hits.stream().filter(stop -> !own.contains(stop.resource().target())).toList();
	}

	/**
	 * The running services that stop because their dependency does. A service stays "started" while a part of it is
	 * replaced, but not when it is removed, or when a status check misses one of its resources.
	 */
	List<RgmanagerResource> dependents() {
		Set<String> down = new TreeSet<>();
		hits().forEach((service, stops) -> {
			if (removes(service) || foreign(service, stops).stream()
					.anyMatch(stop -> !stop.backOn().containsAll(placesOf(service)))) {
				down.add(service.id());
			}
		});
		List<RgmanagerResource> dependents = new ArrayList<>();
		for (int known = -1; known < dependents.size();) {
			known = dependents.size();
			for (RgmanagerResource service : running()) {
				if (down.contains(service.dependency()) && !service.get("depend_mode").equals("soft")
						&& down.add(service.id())) {
					dependents.add(service);
				}
			}
		}
		return dependents;
	}
}
