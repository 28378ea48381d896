package org.clusterwright.model.stack.pacemaker;

import java.util.List;

import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;

/** Whether the cluster runs the distributed lock manager. */
public final class Locking {
	private Locking() {
	}

	/** dlm, whether the storage implies it or the CIB states it. */
	public static boolean isNeeded(EffectiveCluster cluster) {
		return isImplied(cluster) || runs(cluster, "ocf:pacemaker:controld");
	}

	/** lvmlockd, likewise. */
	static boolean runsVolumeLocks(EffectiveCluster cluster) {
		return locksVolumes(cluster) || runs(cluster, "ocf:heartbeat:lvmlockd");
	}

	static boolean runs(EffectiveCluster cluster, String agent) {
		return cluster.stack() instanceof PacemakerStack
				&& CibTree.graph(cluster).resources().stream().anyMatch(resource -> resource.agent().equals(agent));
	}

	/** dlm: for the design's shared volume groups and GFS2. The CIB is derived from this. */
	public static boolean isImplied(EffectiveCluster cluster) {
		return locksVolumes(cluster) || cluster.volumes().all().stream().anyMatch(v -> v.gfs2().isPresent())
				|| cluster.services().all().stream().flatMap(s -> s.all().stream()).anyMatch(r -> r.type().equals("clusterfs"));
	}

	/** What must run before the design's shared storage can be created: dlm and lvmlockd, and what they are in. */
	public static List<String> resourceIds(EffectiveCluster cluster) {
		return !isImplied(cluster) ? List.of() : CibTree.graph(cluster).resources().stream()
				.filter(resource -> resource.primitives().stream()
						.anyMatch(primitive -> AgentNeeds.facts(primitive.agent(), "is").contains("locking")))
				.map(CibResource::id).toList();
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
