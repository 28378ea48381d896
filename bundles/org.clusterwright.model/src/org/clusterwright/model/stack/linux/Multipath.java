package org.clusterwright.model.stack.linux;

import java.util.stream.Stream;

import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.PlannedDisk;

/** Whether a design uses a device that multipathd provides. */
public final class Multipath {
	private Multipath() {
	}

	public static boolean isNeeded(EffectiveCluster cluster) {
		// Of a shared disk, a name that device-mapper gives is multipathd's, also an alias.
		Stream<String> volumes = cluster.volumes().groups().stream().flatMap(g -> g.physicalVolumes().stream().map(p -> p.device().value()).filter(d -> !g.local() || d.startsWith("/dev/mapper/mpath")));
		Stream<String> drbd = cluster.replication().resources().stream().flatMap(r -> r.volumes().stream()).flatMap(v -> v.disks().stream()).flatMap(d -> d.disk().stream())
				.map(Effective::value).filter(d -> d.startsWith("/dev/mapper/mpath"));
		Stream<String> quorum = cluster.daemons().value("quorumd", "device").stream().map(Effective::value);
		Stream<String> disks = cluster.nodes().stream().flatMap(n -> cluster.partitions().of(n).disks().stream()).map(PlannedDisk::device);
		Stream<String> mounted = cluster.services().defined().stream().flatMap(r -> r.parameter("device").stream()).map(p -> p.value().value())
				.filter(d -> d.startsWith("/dev/mapper/mpath"));
		return Stream.of(volumes, drbd, quorum, disks, mounted).flatMap(s -> s).anyMatch(d -> d.startsWith("/dev/mapper/"));
	}
}
