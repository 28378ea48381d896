package org.clusterwright.model.stack.pacemaker;

import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.effective.Effective;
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

	/** Whether dlm runs over SCTP, as it does by default with a second corosync link. */
	public static boolean usesSctp(EffectiveCluster cluster) {
		return isNeeded(cluster) && cluster.daemons().value("dlm", "protocol").filter(Effective::isSet).map(p -> p.value().equals("sctp"))
				.orElseGet(() -> cluster.networks().withRole(NetworkRole.RING1).isPresent());
	}
}
