package org.clusterwright.model.stack.pacemaker;

import org.clusterwright.model.effective.EffectiveCluster;

/** Whether the cluster runs the distributed lock manager. */
public final class Locking {
	private Locking() {
	}

	/** dlm: for shared volume groups and GFS2. */
	public static boolean isNeeded(EffectiveCluster cluster) {
		return locksVolumes(cluster) || cluster.volumes().all().stream().anyMatch(v -> v.gfs2().isPresent())
				|| cluster.services().all().stream().flatMap(s -> s.all().stream()).anyMatch(r -> r.type().equals("clusterfs"));
	}

	/** lvmlockd: for shared volume groups. */
	public static boolean locksVolumes(EffectiveCluster cluster) {
		return cluster.volumes().groups().stream().anyMatch(g -> g.clustered().value());
	}
}
