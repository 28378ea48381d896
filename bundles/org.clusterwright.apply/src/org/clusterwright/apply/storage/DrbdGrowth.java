package org.clusterwright.apply.storage;

import static org.clusterwright.formats.ShellWords.quote;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.guard.AwaitSync;
import org.clusterwright.apply.step.ShellActions;
import org.clusterwright.apply.step.ShellLines;
import org.clusterwright.apply.storage.StorageChanges.Kind;
import org.clusterwright.model.effective.DrbdSums;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.ReplicaDisk;
import org.clusterwright.model.effective.ReplicaVolume;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.values.Size;

/** Grows an existing DRBD device into the room that its backing disks have, or get. */
record DrbdGrowth(StorageSite site, ReplicatedResource resource) {
	/** The metadata may have been created for more peers than the design has. 31 bitmaps take less than this. */
	private static final long BITMAPS_SHARE = 1000;

	static boolean isBelow(ReplicatedResource resource, EffectiveNode node, String path) {
		return resource.volumes().stream().flatMap(volume -> volume.on(node).flatMap(ReplicaDisk::disk).stream())
				.anyMatch(disk -> disk.value().equals(path));
	}

	/** Internal metadata is at the end of the backing disk, and only a running resource moves it to the new end. */
	static List<String> guard(StorageSite site, ReplicatedResource resource) {
		String name = resource.name().value();
		return !site.managed().hasDrbd(name) ? List.of()
				: List.of(ShellLines.require(AwaitSync.shellTest(resource),
						"the DRBD resource " + name + " is not in sync, so its disk must not grow"));
	}

	void plan() {
		for (ReplicaVolume volume : resource.volumes()) {
			boolean isPushed = volume.copies().stream().anyMatch(
					copy -> copy.disk().filter(disk -> site.grows(copy.host().node(), disk.value())).isPresent());
			Optional<Long> room = room(volume);
			boolean hasRoom = room.isPresent() && resource.hosts().stream()
					.flatMap(host -> site.on(host.node()).device(volume.device().value()).stream())
					.anyMatch(device -> device.bytes() > 0 && device.bytes() < least(room.get()));
			if (isPushed && !isHealthy()) {
				site.refuse("The disks of the DRBD resource " + resource.name().value() + " can only grow while it "
						+ "is connected, up to date on all nodes, and primary on one, because its metadata has to "
						+ "move. Start the service that uses it, and wait for any resync.");
			} else if (hasRoom && !isHealthy()) {
				site.note("The DRBD resource " + resource.name().value() + " has room to grow. That is planned once "
						+ "it is connected, up to date on all nodes, and primary on one.");
			} else if (isPushed || hasRoom) {
				room.ifPresent(bytes -> grow(volume, bytes));
			}
		}
	}

	private static long least(long bytes) {
		return bytes - bytes / BITMAPS_SHARE - Size.MIB;
	}

	/** What the smallest backing disk leaves for data. Absent if one is not known, or if the design fixes the size. */
	private Optional<Long> room(ReplicaVolume volume) {
		List<Optional<Long>> sizes = volume.copies().stream().map(copy -> copy.disk()
				.flatMap(disk -> site.bytes(copy.host().node(), disk.value()))
				.map(bytes -> copy.metaDevice().isPresent() ? bytes
						: DrbdSums.internal(bytes, resource.maxPeers().value()).usableKib() * Size.KIB)).toList();
		boolean isFixed = site.cluster().replication().option(resource, "disk", "size").isPresent();
		return isFixed || sizes.contains(Optional.empty()) ? Optional.empty()
				: sizes.stream().flatMap(Optional::stream).min(Long::compare);
	}

	private boolean isHealthy() {
		String name = resource.name().value();
		return primary().isPresent() && resource.hosts().stream().allMatch(host -> site.on(host.node()).drbd()
				.isConnected(name) && (host.isDiskless() || site.on(host.node()).drbd().isUpToDate(name)));
	}

	private Optional<EffectiveNode> primary() {
		return DrbdLayer.nodes(resource).stream()
				.filter(node -> site.on(node).drbd().isPrimary(resource.name().value())).findFirst();
	}

	private void grow(ReplicaVolume volume, long bytes) {
		String numbered = resource.name().value() + "/" + volume.number();
		String name = quote(numbered);
		String title = resource.volumes().size() == 1 ? resource.name().value() : numbered;
		site.changes().add("Grow the DRBD resource " + title + " to " + ShellLines.size(bytes), Kind.GROW,
				resource.name().origin(), List.of(primary().orElseThrow()), _ -> List.of("drbdadm resize " + name));
		List<String> nodes = DrbdLayer.nodes(resource).stream().map(StorageSite::name).toList();
		site.changes().add("Check the new size of " + title, resource.name().origin(), new ShellActions.Await(nodes,
				"[ \"$(cat /sys/block/drbd" + volume.minor().value() + "/size)\" -ge "
						+ least(bytes) / DiskSearch.SECTOR + " ]",
				title + " has its new size", Duration.ofMinutes(2)));
		site.changes().add("Sync the new space of " + title, resource.name().origin(), AwaitSync.of(nodes, resource));
		DrbdLayer.nodes(resource).forEach(node -> site.grow(node, volume.device().value(), bytes));
		site.note("While the new space of " + title + " is synced, it cannot fail over.");
	}
}
