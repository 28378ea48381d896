package org.clusterwright.core.diagram;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.eclipse.emf.ecore.EObject;

/** Where the file systems that fail over are normally mounted. */
final class MountHomes {
	private final Map<String, List<EffectiveService>> services = new HashMap<>();

	MountHomes(EffectiveCluster cluster) {
		for (EffectiveService service : cluster.services().all()) {
			service.inStartOrder().stream().filter(resource -> resource.type().equals("fs"))
					.flatMap(resource -> point(cluster.services().definition(resource)).stream())
					.forEach(point -> services.computeIfAbsent(point, absent -> new ArrayList<>()).add(service));
		}
	}

	/** The resources that mount logical volumes which name no mount point themselves, by volume. */
	static Map<EObject, EffectiveResource> ofVolumes(EffectiveCluster cluster) {
		Map<EObject, EffectiveResource> mounts = new HashMap<>();
		cluster.services().all().stream().flatMap(service -> service.inStartOrder().stream())
				.map(cluster.services()::definition).filter(resource -> point(resource).isPresent())
				.forEach(resource -> resource.parameter("device")
						.flatMap(device -> cluster.volumes().at(device.value().value()))
						.filter(volume -> volume.mount().isEmpty())
						.ifPresent(volume -> mounts.putIfAbsent(volume.design(), resource)));
		return mounts;
	}

	static Optional<String> point(EffectiveResource resource) {
		return resource.parameter("mountpoint").map(point -> point.value().value());
	}

	/**
	 * The preferred node of its service, or else the first that can mount it, as for a guest. Absent if it may be
	 * mounted on several nodes at once.
	 */
	Optional<EffectiveNode> of(String point, List<EffectiveNode> reaching) {
		return Optional.ofNullable(services.get(point)).filter(all -> all.size() == 1).map(List::getFirst)
				.filter(service -> !service.isPerNode())
				.flatMap(service -> Stream.concat(service.preferred().stream(), service.nodes().stream())
						.filter(reaching::contains).findFirst());
	}
}
