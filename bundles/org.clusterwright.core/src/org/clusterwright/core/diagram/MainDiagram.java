package org.clusterwright.core.diagram;

import java.util.List;
import java.util.Set;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.NetworkMount;

/** Decides which diagram stands for a cluster until the user chooses one. */
public final class MainDiagram {
	private static final DiagramOptions WITHOUT_NOTES = new DiagramOptions(false, Set.of(),
			Set.of(DiagramOptions.Layer.NOTES));

	private MainDiagram() {
	}

	/** Whether the storage diagram has anything to show. Otherwise the cluster opens on its network. */
	public static boolean isStorage(EffectiveCluster cluster) {
		return !cluster.replication().resources().isEmpty() || !cluster.volumes().groups().isEmpty()
				|| cluster.nodes().stream().anyMatch(node -> !cluster.partitions().of(node).disks().isEmpty())
				|| !NetworkMount.all(cluster).isEmpty();
	}

	/**
	 * The arrangements of the main diagram for {@link DiagramSpace#choose}, without notes; none if there are no nodes.
	 */
	public static List<Scene> arrangements(EffectiveCluster cluster) {
		if (cluster.nodes().isEmpty() || !isStorage(cluster)) {
			return ofNetwork(cluster);
		}
		return StorageDiagram.arrangements(cluster, WITHOUT_NOTES).stream().map(StorageDiagram::scene).toList();
	}

	/** The same for the network, whether or not the cluster has disks. */
	public static List<Scene> ofNetwork(EffectiveCluster cluster) {
		if (cluster.nodes().isEmpty()) {
			return List.of();
		}
		if (hasOnlyResources(cluster)) {
			return ConstraintScene.arrangements(cluster, WITHOUT_NOTES);
		}
		return NetworkScene.arrangements(cluster, WITHOUT_NOTES);
	}

	/** Whether the constraints stand in for the network. An import of the cluster's own files has no NICs to draw. */
	public static boolean hasOnlyResources(EffectiveCluster cluster) {
		return cluster.nodes().stream().allMatch(node -> cluster.hardware().nics(node).isEmpty())
				&& ConstraintScene.obstacle(cluster).isEmpty();
	}
}
