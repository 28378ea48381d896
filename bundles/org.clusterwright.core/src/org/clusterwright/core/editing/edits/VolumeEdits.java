package org.clusterwright.core.editing.edits;

import java.util.List;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.PhysicalVolume;
import org.clusterwright.model.design.RestAmount;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.GroupSpace;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.EcoreUtil2;

/** New volume groups, physical and logical volumes. */
public final class VolumeEdits {
	private static final DesignFactory MAKE = DesignFactory.eINSTANCE;

	private VolumeEdits() {
	}

	/** The volume group that an element is, or is in. */
	public static Optional<VolumeGroup> groupOf(Optional<EObject> selected) {
		for (EObject e = selected.orElse(null); e != null; e = e.eContainer()) {
			if (e instanceof VolumeGroup group) {
				return Optional.of(group);
			}
		}
		return Optional.empty();
	}

	/** Adds a volume to the selected group; it takes the rest of it. */
	public static LogicalVolume addVolume(Cluster cluster, Optional<EObject> selected) {
		VolumeGroup group = groupOf(selected).orElseThrow(() -> new RefusedEdit("Select the volume group first."));
		needRoom(cluster, group);
		List<LogicalVolume> there = Statements.all(group, LogicalVolume.class);
		LogicalVolume volume = MAKE.createLogicalVolume();
		Set<String> taken = NextFree.names(cluster, Literals.LOGICAL_VOLUME);
		volume.setName(there.isEmpty() ? NextFree.first("lv", taken) : NextFree.name(String.valueOf(there.get(there.size() - 1).getName()), taken));
		volume.setAmount(MAKE.createRestAmount());
		return Insertions.put(group, volume);
	}

	private static void needRoom(Cluster cluster, VolumeGroup group) {
		List<LogicalVolume> there = Statements.all(group, LogicalVolume.class);
		there.stream().filter(v -> v.getAmount() instanceof RestAmount).findFirst().ifPresent(v -> {
			throw new RefusedEdit("Volume " + v.getName() + " takes the rest of " + group.getName() + ". Give it a fixed size first to make room for another.");
		});
		EffectiveCluster effective = Stacks.effective(cluster);
		// Shares are rounded down to whole extents, so a little is always left.
		boolean full = effective.volumes().of(group).flatMap(g -> GroupSpace.of(effective, g).map(s -> s.free() <= there.size() * g.extentSize().value().bytes())).orElse(false);
		if (full) {
			throw new RefusedEdit(group.getName() + " is full. Shrink a volume first to make room for another.");
		}
	}

	/** What a physical volume is on: the DRBD resource of that name, else the device. @param design any element of the design that the volume is, or comes, in */
	public static void layOn(PhysicalVolume volume, EObject design, String text) {
		Optional<EObject> resource = ReferenceCandidates.find(design, Literals.DRBD_RESOURCE, text);
		volume.setResource((DrbdResource) resource.orElse(null));
		volume.setDevice(resource.isPresent() ? null : text);
	}
}
