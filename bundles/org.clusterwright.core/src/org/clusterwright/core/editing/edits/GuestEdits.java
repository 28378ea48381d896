package org.clusterwright.core.editing.edits;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.design.Bridge;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.GuestDisk;
import org.clusterwright.model.design.GuestNic;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.edit.StorageGraph;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** New guests and their parts. */
public final class GuestEdits {
	private static final DesignFactory MAKE = DesignFactory.eINSTANCE;

	private GuestEdits() {
	}

	/** Adds a guest like another: the next name, the same parameters and bridges, the first volume that no guest has; its MAC addresses follow. */
	public static Guest add(Cluster cluster, Optional<EObject> beside) {
		List<Guest> guests = Statements.all(cluster, Guest.class);
		Optional<Guest> pattern = beside.filter(Guest.class::isInstance).map(Guest.class::cast).or(() -> guests.isEmpty() ? Optional.empty() : Optional.of(guests.get(guests.size() - 1)));
		Guest made = pattern.map(EcoreUtil::copy).orElseGet(MAKE::createGuest);
		Set<String> names = NextFree.names(cluster, DesignPackage.Literals.GUEST);
		made.setName(pattern.map(p -> NextFree.name(String.valueOf(p.getName()), names)).orElseGet(() -> NextFree.first("vm", names)));
		made.getStatements().removeIf(s -> s instanceof GuestDisk || s instanceof Setting setting && List.of("uuid", "vnc-port", "image-name").contains(setting.getKey()));
		Statements.all(made, GuestNic.class).forEach(n -> n.setMac(null));
		freeDisk(cluster).ifPresent(made.getStatements()::addFirst);
		return Insertions.put(cluster, pattern, made);
	}

	/** A disk on the first logical volume, or else DRBD resource, that nothing uses. */
	static Optional<GuestDisk> freeDisk(Cluster cluster) {
		return unusedStorage(cluster).stream().findFirst().map(storage -> {
			GuestDisk disk = MAKE.createGuestDisk();
			disk.eSet(storage instanceof DrbdResource ? DesignPackage.Literals.GUEST_DISK__RESOURCE : DesignPackage.Literals.GUEST_DISK__VOLUME, storage);
			return disk;
		});
	}

	/** The logical volumes and DRBD resources that could be a guest's disk as they are. */
	static List<Named> unusedStorage(Cluster cluster) {
		EffectiveCluster effective = Stacks.effective(cluster);
		Set<EObject> used = StorageGraph.of(effective).used();
		return Stream.<Named> concat(effective.volumes().all().stream().filter(v -> v.fileSystem().isEmpty() && v.mount().isEmpty() && !((VolumeGroup) v.design().eContainer()).isLocal())
				.map(EffectiveVolume::design).filter(v -> !used.contains(v)), DrbdEdits.unused(effective).stream()).toList();
	}

	public static GuestDisk addDisk(Guest guest, Optional<EObject> beside) {
		GuestDisk disk = freeDisk((Cluster) guest.eContainer())
				.orElseThrow(() -> new RefusedEdit("Every logical volume is in use. Add one on the LVM page or in the source first."));
		return Insertions.put(guest, beside, disk);
	}

	public static GuestNic addNic(Guest guest, Optional<EObject> beside) {
		GuestNic nic = MAKE.createGuestNic();
		List<EObject> bridges = ReferenceCandidates.all(guest, DesignPackage.Literals.BRIDGE);
		if (bridges.isEmpty()) {
			throw new RefusedEdit("No network has a bridge. Add one on the Nodes & Networks page first.");
		}
		nic.setBridge((Bridge) bridges.get(bridges.size() - 1));
		return Insertions.put(guest, beside, nic);
	}
}
