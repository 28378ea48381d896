package org.clusterwright.core.editing.edits;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.failure.StrandedData;
import org.clusterwright.model.stack.Stacks;

/** Where a new server needs a file system, so that its data does not stay behind in a failover. */
public final class NewServerData {
	private NewServerData() {
	}

	/** The first mount point that a service lacks, or probably lacks. */
	public static Optional<String> advisedMount(Service service) {
		return mountPoint(service, _ -> true);
	}

	/** The first that it certainly lacks. */
	public static Optional<String> missingMount(Service service) {
		return mountPoint(service, StrandedData.Place::isCertain);
	}

	private static Optional<String> mountPoint(Service service, Predicate<StrandedData.Place> counts) {
		EffectiveCluster cluster = Stacks.effective((Cluster) service.eContainer());
		List<EffectiveService> instances = cluster.services().instances(service);
		return instances.isEmpty() ? Optional.empty() : mountPoint(cluster, instances.getFirst(), counts);
	}

	/** The mount point for the first of the service's stranded places that counts. */
	public static Optional<String> mountPoint(EffectiveCluster cluster, EffectiveService service,
			Predicate<StrandedData.Place> counts) {
		// PostgreSQL must own its directory, and wants no lost+found in it.
		String postgres = cluster.stack().conventions().postgresql().directory();
		return StrandedData.of(cluster, service).stream().filter(counts).map(place -> place.path().value())
				.map(path -> AgentNeeds.isWithin(path, postgres) ? postgres : path).findFirst();
	}
}
