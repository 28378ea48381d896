package org.clusterwright.model.stack.linux;

import java.util.List;
import java.util.Optional;

import org.clusterwright.model.effective.DrbdFiles;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.ReplicatedResource;

/** Which storage must be idle, or mounted, while a bundle replaces a file. */
public final class StorageGuards {
	private StorageGuards() {
	}

	/** In the words of a bundle's MANIFEST. */
	public static Optional<String> of(EffectiveCluster cluster, String path) {
		if (path.equals("/etc/drbd.conf") || path.startsWith("/etc/drbd.d/")) {
			return Optional.of(drbd(cluster, path));
		}
		if (path.startsWith("/etc/lvm/")) {
			return Optional.of("lvm");
		}
		return cluster.volumes().all().stream().filter(v -> v.gfs2().isPresent()).flatMap(v -> v.mount().stream()).map(m -> m.point().value())
				.filter(p -> path.startsWith(p.endsWith("/") ? p : p + "/")).findFirst().map(p -> "mount:" + p);
	}

	private static String drbd(EffectiveCluster cluster, String path) {
		List<ReplicatedResource> inside = cluster.replication().resources().stream().filter(r -> r.file().equals(path)).toList();
		boolean shared = path.equals(DrbdFiles.MAIN) || cluster.replication().design().filter(d -> new DrbdFiles(d).common().equals(path)).isPresent();
		return inside.size() == 1 && !shared ? "drbd:" + inside.get(0).name().value() : "drbd";
	}
}
