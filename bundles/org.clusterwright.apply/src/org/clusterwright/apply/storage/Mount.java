package org.clusterwright.apply.storage;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.Origin;

/**
 * A file system on a block device that a service or a volume of the design mounts.
 *
 * @param nodes those that may mount it
 */
record Mount(String device, String point, String type, List<EffectiveNode> nodes, Origin origin) {
	/** One for each mount point and device, without those of the operating system. */
	static List<Mount> all(EffectiveCluster cluster) {
		Map<String, Mount> mounts = new LinkedHashMap<>();
		for (EffectiveVolume volume : cluster.volumes().all()) {
			volume.mount().filter(_ -> !cluster.volumes().isInstalled(volume))
					.ifPresent(mount -> add(mounts, new Mount(volume.device().value(), mount.point().value(),
							volume.fileSystem().map(Effective::value).orElse("auto"), mount.nodes(),
							volume.size().origin())));
		}
		for (EffectiveService service : cluster.services().all()) {
			service.inStartOrder().stream().map(cluster.services()::definition)
					.filter(resource -> resource.type().matches("fs|clusterfs"))
					.forEach(resource -> of(cluster, service, resource).ifPresent(mount -> add(mounts, mount)));
		}
		return List.copyOf(mounts.values());
	}

	private static void add(Map<String, Mount> mounts, Mount mount) {
		mounts.putIfAbsent(mount.point + " " + mount.device, mount);
	}

	private static Optional<Mount> of(EffectiveCluster cluster, EffectiveService service, EffectiveResource resource) {
		Optional<String> written = text(resource, "device").filter(path -> path.startsWith("/"));
		Optional<EffectiveVolume> volume = written.flatMap(cluster.volumes()::at);
		String type = text(resource, "fstype")
				.or(() -> volume.flatMap(EffectiveVolume::fileSystem).map(Effective::value))
				.orElse(resource.type().equals("fs") ? "ext4" : "gfs2");
		Optional<String> device = volume.map(v -> v.device().value())
				.or(() -> written.flatMap(path -> cluster.replication().at(path).flatMap(r -> r.volumeAt(path)))
						.map(v -> v.device().value()))
				.or(() -> written);
		return device.flatMap(path -> text(resource, "mountpoint").map(point -> new Mount(path, point, type,
				cluster.storageStart().reachedFrom(service), resource.name().origin())));
	}

	private static Optional<String> text(EffectiveResource resource, String key) {
		return resource.parameter(key).map(parameter -> parameter.value().value()).filter(value -> !value.isBlank());
	}
}
