package org.clusterwright.status;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.status.Judgement.Thing;
import org.clusterwright.status.StoragePaths.Disk;

/** Judges the nodes' iSCSI sessions, and the paths of their multipath disks. */
final class PathJudge {
	private final ClusterStatus status;
	private final Judgements found;

	PathJudge(ClusterStatus status, Judgements found) {
		this.status = status;
		this.found = found;
	}

	void judge() {
		Map<String, StoragePaths> nodes = new LinkedHashMap<>();
		// A practice node sees the kernel of the machine that it runs on.
		status.nodes().stream().filter(node -> node.answers() && !status.isPractice())
				.forEach(node -> node.facts().system().ifPresent(system -> nodes.put(node.name(), system.paths())));
		// The kernel forgets a path that stays away, so only another node tells how many there should be.
		Map<String, Integer> most = new HashMap<>();
		nodes.values().forEach(paths -> paths.disks().forEach(disk -> most.merge(disk.name(), disk.all(), Math::max)));
		nodes.forEach((node, paths) -> {
			paths.lostPortals().forEach(login -> add(Concern.SESSION_LOST, node, "portal", login.portal(), "target",
					login.target()));
			List<Disk> weak = paths.disks().stream()
					.filter(disk -> disk.working() > 0 && disk.working() < most.get(disk.name())).toList();
			List<Disk> gone = paths.disks().stream().filter(disk -> disk.working() == 0).toList();
			if (!weak.isEmpty()) {
				add(Concern.PATH_LOST, node, "disks", names(weak));
			}
			if (!gone.isEmpty()) {
				add(Concern.DISK_UNREACHED, node, "disks", names(gone));
			}
		});
	}

	private static String names(List<Disk> disks) {
		return FailoverReasons.some(disks.stream().map(disk -> "/dev/mapper/" + disk.name()).toList());
	}

	private void add(Concern concern, String node, String... words) {
		found.add(concern, Thing.NODE, node, Optional.of(node), words);
	}
}
