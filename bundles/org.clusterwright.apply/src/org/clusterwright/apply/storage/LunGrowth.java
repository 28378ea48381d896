package org.clusterwright.apply.storage;

import java.util.List;

import org.clusterwright.apply.state.NodeStorage;
import org.clusterwright.apply.step.ShellLines;
import org.clusterwright.apply.storage.StorageChanges.Kind;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.san.IscsiFiles;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveTarget;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.PlannedDisk;

/** Has the nodes look again at an iSCSI disk that is larger in the design than they know it. */
record LunGrowth(StorageSite site) {
	void plan() {
		for (EffectiveTarget target : site.cluster().iscsi().all()) {
			for (PlannedDisk disk : target.disks()) {
				disk.sectors().ifPresent(sectors -> plan(disk, sectors.value() * disk.sectorSize().value(),
						sectors.origin()));
			}
		}
	}

	private void plan(PlannedDisk disk, long bytes, Origin origin) {
		String path = disk.device();
		List<EffectiveNode> behind = site.cluster().nodes().stream()
				.filter(node -> site.on(node).disk(path).map(NodeStorage.Disk::bytes).or(() -> site.bytes(node, path))
						.filter(known -> known > 0 && known < bytes).isPresent()).toList();
		if (behind.isEmpty()) {
			return;
		}
		site.cluster().nodes().forEach(node -> site.grow(node, path, bytes));
		site.changes().add("Read the new size of " + path, Kind.PLAIN, origin, behind, _ -> List.of(
				IscsiFiles.PROGRAM + " rescan",
				ShellLines.require("[ \"$(blockdev --getsize64 " + ShellWords.quote(path) + ")\" -ge " + bytes + " ]",
						path + " is smaller than the " + ShellLines.size(bytes) + " of the design. Enlarge the LUN on "
								+ "its target, or correct the design")));
	}
}
