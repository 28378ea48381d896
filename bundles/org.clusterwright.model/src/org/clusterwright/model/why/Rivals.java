package org.clusterwright.model.why;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.Role;
import org.clusterwright.model.placement.Layout;
import org.clusterwright.model.placement.Scheduler;
import org.clusterwright.model.placement.Traits;
import org.clusterwright.model.text.WordList;

/** What keeps a primitive off a node because of where the others are: capacity, and the limits of clones. */
record Rivals(CibStatus status, Layout layout) {
	/** Where a resource, or the start of a group, is. */
	List<String> nodes(CibResource resource, Role role) {
		List<CibResource> heads = resource.primitives().isEmpty() ? status.containers(resource)
				: resource.primitives().subList(0, 1);
		return heads.stream().flatMap(head -> layout.nodes(head).stream().filter(node -> role == Role.STARTED
				|| role == Role.PROMOTED == layout.promotedOn(head).contains(node))).distinct().toList();
	}

	String named(List<String> nodes) {
		return WordList.of(nodes.stream().map(status.called).toList());
	}

	Optional<Blocker> limit(CibResource primitive, String node, Role role) {
		CibResource top = primitive.top();
		String name = role == Role.PROMOTED ? "promoted-max" : "clone-max";
		int most = Traits.count(top, name, role == Role.PROMOTED ? 1 : Integer.MAX_VALUE);
		List<String> taken = nodes(top, role);
		return Optional.of(Blocker.of(BlockKind.LIMIT, top.id(), "").with(name,
				name + "=" + most + (taken.isEmpty() ? "" : ", which is used up on " + named(taken))))
				.filter(_ -> top.isClone() && taken.size() >= most && !taken.contains(node));
	}

	List<Blocker> capacity(CibResource primitive, String node) {
		Scheduler scheduler = status.scheduler;
		if (scheduler.strategy().equals("default") || layout.nodes(primitive).contains(node)) {
			return List.of();
		}
		List<CibResource> earlier = primitive.top().primitives().stream().takeWhile(other -> other != primitive)
				.toList();
		List<Blocker> found = new ArrayList<>();
		new TreeMap<>(scheduler.traits(primitive).utilization()).forEach((kind, need) -> {
			long all = scheduler.capacity(scheduler.index(node)).getOrDefault(kind, 0L);
			long used = status.graph.resources().stream()
					.filter(other -> layout.nodes(other).contains(node) || earlier.contains(other))
					.mapToLong(other -> scheduler.traits(other).utilization().getOrDefault(kind, 0L)).sum();
			if (need > Math.max(0, all - used)) {
				found.add(Blocker.of(BlockKind.FULL, primitive.id(), status.called.apply(node)).with(kind,
						kind + "=" + need + ", with " + Math.max(0, all - used) + " of " + all + " left"));
			}
		});
		return found;
	}
}
