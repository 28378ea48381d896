package org.clusterwright.core.diagram;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.data.DataMount;
import org.clusterwright.model.data.DataPlaces;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.eclipse.emf.ecore.EObject;

/** Where the file systems that fail over are normally mounted. */
final class MountHomes {
	private final EffectiveCluster cluster;
	private final Map<String, List<EffectiveGuest>> guests = new HashMap<>();

	MountHomes(EffectiveCluster cluster) {
		this.cluster = cluster;
		for (EffectiveGuest guest : cluster.guests().all()) {
			DataPlaces.of(cluster).storesOf(guest)
					.forEach(store -> guests.computeIfAbsent(store.point(), _ -> new ArrayList<>()).add(guest));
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
		return service(point).flatMap(service -> home(service, reaching));
	}

	/** Where the file system with a guest's images normally is, if that fails over. */
	Optional<EffectiveNode> of(EffectiveGuest guest) {
		return DataPlaces.of(cluster).storesOf(guest).stream().flatMap(store -> service(store.point()).stream())
				.findFirst().flatMap(service -> home(service, cluster.storageStart().reachedFrom(service)));
	}

	/** The guests that have an image on a file system that fails over. */
	List<EffectiveGuest> guestsOn(String point) {
		return guests.getOrDefault(DataPlaces.plain(point), List.of());
	}

	private Optional<EffectiveService> service(String point) {
		DataPlaces places = DataPlaces.of(cluster);
		List<DataMount> mounts = places.mountsOf(point).stream()
				.filter(mount -> mount.point().equals(DataPlaces.plain(point))).toList();
		if (mounts.size() != 1 || mounts.getFirst().isShared()) {
			return Optional.empty();
		}
		return Optional.of(places.servicesOf(mounts.getFirst())).filter(all -> all.size() == 1).map(List::getFirst);
	}

	private static Optional<EffectiveNode> home(EffectiveService service, List<EffectiveNode> reaching) {
		return Stream.concat(service.preferred().stream(), service.nodes().stream()).filter(reaching::contains)
				.findFirst();
	}
}
