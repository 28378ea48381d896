package org.clusterwright.model.edit;

import java.util.List;
import java.util.Optional;

import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DrbdPeer;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.DrbdVolume;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.GuestDisk;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.RestAmount;
import org.clusterwright.model.design.SizeAmount;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.GuestStates;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Size;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Gives a guest storage for its UEFI variables and its TPM, of the same kind as its first disk. */
public final class StateDisks {
	/** It leaves room for DRBD's metadata. */
	public static final Size SIZE = Size.ofBytes(32 * Size.MIB);
	private static final DesignFactory MAKE = DesignFactory.eINSTANCE;

	private StateDisks() {
	}

	/** Whether the guest would leave its state behind in a failover. */
	public static boolean lacks(Guest guest) {
		EffectiveCluster cluster = Stacks.effective((Cluster) guest.eContainer());
		return cluster.guests().of(guest).flatMap(one -> GuestStates.losingService(cluster, one)).isPresent();
	}

	/** What the storage is called. */
	public static String nameFor(Guest guest) {
		return guest.getName().replaceAll("[^\\w-]", "_") + "_state";
	}

	/** The logical volume of the guest's first disk, directly or under DRBD. Only beside that can one be added. */
	public static Optional<EffectiveVolume> neighbor(EffectiveCluster cluster, EffectiveGuest guest) {
		return guest.hardDisks().stream().findFirst().flatMap(disk -> disk.volume().or(() -> disk.replica()
				.map(ReplicatedResource::design).filter(StateDisks::isPlain)
				.flatMap(replica -> cluster.volumes().at("/dev/" + replica.getDisk().replaceFirst("^/dev/", "")))));
	}

	/** Whether a copy needs no more than another disk, minor and port. */
	private static boolean isPlain(DrbdResource replica) {
		return replica.getDisk() != null && replica.getStatements().stream()
				.noneMatch(one -> one instanceof DrbdPeer || one instanceof DrbdVolume || one instanceof Raw)
				&& Settings.find(replica, "meta-disk").isEmpty() && Settings.find(replica, "device").isEmpty();
	}

	/** Returns false, and changes nothing, if the guest has no {@link #neighbor}. */
	public static boolean add(Guest guest) {
		Cluster design = (Cluster) guest.eContainer();
		EffectiveCluster cluster = Stacks.effective(design);
		EffectiveGuest known = cluster.guests().of(guest).orElseThrow();
		EffectiveVolume neighbor = neighbor(cluster, known).orElse(null);
		if (neighbor == null) {
			return false;
		}
		long extent = cluster.volumes().groupOf(neighbor).orElseThrow().extentSize().value().bytes();
		VolumeGroup group = (VolumeGroup) neighbor.design().eContainer();
		LogicalVolume volume = addVolume(group, nameFor(guest), SIZE.roundedUpTo(extent));
		GuestDisk disk = MAKE.createGuestDisk();
		disk.setState(true);
		known.hardDisks().getFirst().replica().ifPresentOrElse(
				first -> disk.setResource(addLike(first.design(), nameFor(guest), volume)),
				() -> disk.setVolume(volume));
		Insertions.put(guest, disk);
		return true;
	}

	private static LogicalVolume addVolume(VolumeGroup group, String name, Size size) {
		LogicalVolume volume = MAKE.createLogicalVolume();
		volume.setName(NextFree.unused(group, Literals.LOGICAL_VOLUME, name));
		SizeAmount amount = MAKE.createSizeAmount();
		amount.setSize(size);
		volume.setAmount(amount);
		List<Statement> statements = group.getStatements();
		statements.add(Statements.all(group, LogicalVolume.class).stream()
				.filter(one -> one.getAmount() instanceof RestAmount).map(statements::indexOf).findFirst()
				.orElse(statements.size()), volume);
		return volume;
	}

	private static DrbdResource addLike(DrbdResource first, String name, LogicalVolume volume) {
		Drbd drbd = (Drbd) first.eContainer();
		DrbdResource replica = EcoreUtil.copy(first);
		replica.setName(NextFree.unused(drbd, Literals.DRBD_RESOURCE, name));
		replica.setLabel(null);
		replica.setDisk(((VolumeGroup) volume.eContainer()).getName() + "/" + volume.getName());
		new NextFree((Cluster) drbd.eContainer()).number(replica);
		Insertions.put(drbd, replica);
		DrbdDefaults.decideRaces(replica);
		return replica;
	}
}
