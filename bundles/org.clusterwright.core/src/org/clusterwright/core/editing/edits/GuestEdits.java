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
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.StorageGraph;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;

/** New guests and their parts. */
public final class GuestEdits {
	private static final DesignFactory MAKE = DesignFactory.eINSTANCE;

	private GuestEdits() {
	}

	/** The logical volumes and DRBD resources that could be a guest's disk as they are. */
	static List<Named> unusedStorage(Cluster cluster) {
		EffectiveCluster effective = Stacks.effective(cluster);
		Set<EObject> used = StorageGraph.of(effective).used();
		return Stream.<Named> concat(effective.volumes().all().stream().filter(v -> v.fileSystem().isEmpty() && v.mount().isEmpty() && !((VolumeGroup) v.design().eContainer()).isLocal())
				.map(EffectiveVolume::design).filter(v -> !used.contains(v)), DrbdEdits.unused(effective).stream()).toList();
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
