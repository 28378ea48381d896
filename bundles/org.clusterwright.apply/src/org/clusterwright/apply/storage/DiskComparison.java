package org.clusterwright.apply.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.model.data.DataPlace;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.ReplicaVolume;

/** Compares the disks of a guest or a LUN before and after a change, by what holds them and not by their paths. */
record DiskComparison(ServicePaths before, ServicePaths after) {

	/** @param successor the disk that takes its place; empty if the user would start on one that it has already */
	record Replacement(DataPlace old, Optional<DataPlace> successor) {
	}

	/** A disk that is only added or removed is none of these, unless the guest then boots from another. */
	List<Replacement> replacements(List<DataPlace> old, List<DataPlace> wanted) {
		List<DataPlace> going = old.stream().filter(disk -> wanted.stream().noneMatch(other -> isSame(disk, other)))
				.toList();
		List<DataPlace> coming = wanted.stream().filter(disk -> old.stream().noneMatch(other -> isSame(other, disk)))
				.toList();
		List<Replacement> found = new ArrayList<>();
		for (int i = 0; i < old.size() && !wanted.isEmpty(); i++) {
			DataPlace disk = old.get(i);
			boolean isGoing = going.contains(disk);
			if (isGoing && i < wanted.size() && coming.contains(wanted.get(i))) {
				found.add(new Replacement(disk, Optional.of(wanted.get(i))));
			} else if (isGoing && !coming.isEmpty() || i == 0 && !isSame(disk, wanted.getFirst())) {
				found.add(new Replacement(disk, Optional.empty()));
			}
		}
		return found;
	}

	/** The files of a mount that gets another device are for {@link MountChanges} to follow. */
	boolean isSame(DataPlace old, DataPlace wanted) {
		String from = old.path().value();
		String to = wanted.path().value();
		if (old.kind() != DataPlace.Kind.DEVICE || wanted.kind() != DataPlace.Kind.DEVICE) {
			return from.equals(to) || before.placeOf(from).equals(after.placeOf(to));
		}
		// A minor may go to another resource, and a resource may get another name or minor.
		Optional<Replica> source = Replica.at(before.cluster(), from);
		Optional<Replica> target = Replica.at(after.cluster(), to);
		if (source.isPresent() && target.isPresent()) {
			return source.get().name.equals(target.get().name) || source.get().disks.equals(target.get().disks);
		}
		return hasSamePath(from, to);
	}

	boolean hasSamePath(String from, String to) {
		return ManagedStorage.usualPath(before.cluster(), from).equals(ManagedStorage.usualPath(after.cluster(), to));
	}

	/** A volume of a DRBD resource, with its backing disks. */
	private record Replica(String name, List<String> disks) {
		static Optional<Replica> at(EffectiveCluster cluster, String device) {
			return cluster.replication().at(device).flatMap(resource -> resource.volumeAt(device)
					.map(volume -> new Replica(resource.name().value() + "/" + volume.number(), disks(volume))));
		}

		private static List<String> disks(ReplicaVolume volume) {
			return volume.copies().stream().flatMap(copy -> copy.disk().stream()
					.map(disk -> copy.host().name().value() + ":" + disk.value())).toList();
		}
	}
}
