package org.clusterwright.status;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.StorageStart;

/**
 * The other services that one needs, by their names. rgmanager knows only the dependency: it stops storage under a
 * running guest, and moves a guest to a node without storage.
 *
 * @param isHard  whether it stops with its dependency, and does not only start after it
 * @param storage by node, those that start its storage there
 */
public record ServiceNeeds(Optional<String> dependency, boolean isHard, Map<String, List<String>> storage) {
	public static final ServiceNeeds NONE = new ServiceNeeds(Optional.empty(), false, Map.of());

	/** @param pinned the services that can run on one node only */
	static ServiceNeeds of(EffectiveCluster cluster, EffectiveService service, List<EffectiveService> pinned) {
		Set<StorageStart.Part> parts = pinned.isEmpty() ? Set.of() : cluster.storageStart().neededBy(service);
		return new ServiceNeeds(service.parameter("depend").map(p -> p.value().value().replaceFirst("^\\w+:", "")),
				service.parameter("depend-mode").filter(mode -> mode.value().value().equals("soft")).isEmpty(),
				pinned.stream().filter(other -> !Collections.disjoint(parts, cluster.storageStart().startedBy(other)))
						.collect(Collectors.groupingBy(other -> other.nodes().getFirst().name().value(),
								Collectors.mapping(other -> other.name().value(), Collectors.toList()))));
	}

	public List<String> storageOn(String node) {
		return storage.getOrDefault(node, List.of());
	}
}
