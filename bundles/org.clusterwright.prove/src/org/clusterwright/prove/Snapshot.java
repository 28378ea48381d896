package org.clusterwright.prove;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.status.PacemakerView;
import org.clusterwright.status.PacemakerView.Resource;

/**
 * A practice cluster at one moment.
 *
 * @param running the nodes that have booted and do not hang
 * @param views   of those whose Pacemaker answers
 */
public record Snapshot(List<String> running, Map<String, PacemakerView> views) {
	List<Resource> resources() {
		return views.values().stream().findFirst().map(PacemakerView::resources).orElse(List.of());
	}

	/** What runs on one node at a time. */
	List<Resource> services() {
		return resources().stream().filter(r -> !r.cloned()).toList();
	}

	/** Where a resource runs. Each node speaks only for itself, because it may be wrong about one that it has lost. */
	List<String> nodesOf(String resource) {
		return running.stream().filter(n -> view(n).flatMap(v -> v.resource(resource)).filter(r -> r.nodes().contains(n)).isPresent()).toList();
	}

	Optional<PacemakerView> view(String node) {
		return Optional.ofNullable(views.get(node));
	}

	/** Whether the running nodes agree that they, and only they, are the cluster. */
	boolean isAgreed() {
		return running.stream().allMatch(n -> view(n).filter(v -> v.elected() && v.unclean().isEmpty() && v.online().size() == running.size() && v.online().containsAll(running)).isPresent());
	}

	/** Whether the same nodes run, and each resource on the same of them. */
	boolean isLike(Snapshot other) {
		return running.equals(other.running) && other.resources().stream().allMatch(r -> nodesOf(r.id()).equals(other.nodesOf(r.id())));
	}
}
