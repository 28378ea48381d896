package org.clusterwright.core.editing.forms;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.core.editing.properties.FormArea;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.GuestDisk;
import org.clusterwright.model.design.GuestNic;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.PhysicalVolume;
import org.clusterwright.model.design.RaidArray;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.edit.StorageGraph;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Settings;
import org.eclipse.emf.ecore.EObject;

/** Which of the forms' additions a diagram offers. */
public final class BoxEdits {
	private static final List<String> IN_FREE_SPACE = List.of("add-partition", "add-drbdresource", "add-volumegroup",
			"add-volume", "add-guest");
	private static final List<String> ON_DRBD = List.of("add-volumegroup", "add-volume", "add-guest");
	private static final List<String> OF_STORAGE = List.of("add-disk", "add-drbdresource", "add-volumegroup",
			"add-volume", "add-with-disk", "add-guest");
	private static final List<String> OF_NETWORK = List.of("add-network", "add-bond", "add-node", "add-switch",
			"add-pdu", "add-fencedevice");
	private static final List<String> OF_SERVICES = List.of("add-resourcestatement", "add-service", "add-with-disk",
			"add-guest");

	private BoxEdits() {
	}

	/** What can be made in the free space of a disk or a volume group, or on storage that nothing uses yet. */
	public static List<FormEdit> on(EffectiveCluster cluster, EObject storage) {
		boolean isUnused = !StorageGraph.of(cluster).isUsed(storage);
		List<String> ids = switch (storage) {
			case Disk disk when Settings.find(disk, "shared").isPresent() || disk.eContainer() instanceof Node ->
				List.of("add-partition");
			case Disk _ -> IN_FREE_SPACE;
			case RaidArray _ -> List.of("add-partition");
			case Partition _ when isUnused -> IN_FREE_SPACE.subList(1, IN_FREE_SPACE.size());
			case DrbdResource _ when isUnused -> ON_DRBD;
			case LogicalVolume _ when isUnused -> List.of("add-guest");
			case VolumeGroup group -> inGroup(cluster, group);
			case PhysicalVolume volume -> inGroup(cluster, (VolumeGroup) volume.eContainer());
			default -> List.of();
		};
		return offered(ids, cluster.design(), Optional.of(storage));
	}

	private static List<String> inGroup(EffectiveCluster cluster, VolumeGroup group) {
		if (group.isLocal()) {
			return List.of("add-logicalvolume", "add-drbdresource", "add-volume", "add-guest");
		}
		boolean isShared = cluster.volumes().of(group).filter(one -> one.clustered().value()).isPresent();
		return List.of("add-logicalvolume", isShared ? "add-guest" : "add-volume");
	}

	/** What the forms add only to an element of this kind, and what can be made on it. */
	public static List<FormEdit> of(EffectiveCluster cluster, EObject element) {
		Set<String> ids = new LinkedHashSet<>();
		on(cluster, element).forEach(edit -> ids.add(edit.id()));
		FormEdits.of(FormArea.of(element)).stream()
				.filter(edit -> edit.adds() && !edit.applies().test(cluster.design(), Optional.empty()))
				.forEach(edit -> ids.add(edit.id()));
		return offered(List.copyOf(ids), cluster.design(), Optional.of(element));
	}

	/** What the Add menu of the storage diagram always begins with. */
	public static List<FormEdit> ofStorage(Cluster design) {
		return offered(OF_STORAGE, design, Optional.empty());
	}

	/** The same for the diagram of networks and fencing. */
	public static List<FormEdit> ofNetwork(Cluster design) {
		return offered(OF_NETWORK, design, Optional.empty());
	}

	/** The same for the diagram of constraints. */
	public static List<FormEdit> ofServices(Cluster design) {
		return offered(OF_SERVICES, design, Optional.empty());
	}

	/** Whether the element of a box can be removed, as a row of a form can. A setting that is drawn cannot. */
	public static boolean isThing(EObject element) {
		return element instanceof Named && !(element instanceof Section) || element instanceof Partition
				|| element instanceof PhysicalVolume || element instanceof GuestDisk || element instanceof GuestNic;
	}

	private static List<FormEdit> offered(List<String> ids, Cluster design, Optional<EObject> row) {
		List<FormEdit> all = Stream.of(FormArea.values()).flatMap(page -> FormEdits.of(page).stream()).toList();
		return ids.stream().flatMap(id -> all.stream()
				.filter(edit -> edit.id().equals(id) && edit.applies().test(design, row)).limit(1)).toList();
	}
}
