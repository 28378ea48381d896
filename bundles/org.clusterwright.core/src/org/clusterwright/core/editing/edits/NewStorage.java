package org.clusterwright.core.editing.edits;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.PhysicalVolume;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.edit.StorageGraph;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Size;
import org.eclipse.emf.common.util.ECollections;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.EcoreUtil2;

/** Adds a DRBD resource, a volume group or a logical volume, with what it lies on and what its use takes. */
public final class NewStorage {
	/** What a volume group is for. */
	public sealed interface Use {
		/** The disks of the guests that normally run on one node. It is active on all. */
		record Guests(Node node) implements Use {
		}

		/** One volume with GFS2, which every node mounts. */
		record SharedFiles() implements Use {
		}

		/** One volume that fails over with a service. */
		record OfService(Service service) implements Use {
		}

		/** Every node has a group of its own, whose volumes DRBD can replicate. */
		record Local() implements Use {
		}

		default boolean isShared() {
			return this instanceof Guests || this instanceof SharedFiles;
		}

		default boolean isMounted() {
			return this instanceof SharedFiles || this instanceof OfService;
		}
	}

	/** Adds what a physical volume lies on, and returns the name of its DRBD resource or its device. */
	private interface Device {
		String add(Optional<Size> size);
	}

	private static final String SHARED_DISK = FreeSpace.UNUSED + "shared disk ";

	private final Cluster design;
	private final EffectiveCluster cluster;
	private final Optional<EObject> row;
	private Optional<Size> newDisk = Optional.empty();

	/** @param row the storage that the user has selected, which is then the first of the places */
	public NewStorage(Cluster design, Optional<EObject> row) {
		this.design = design;
		this.row = row;
		cluster = Stacks.effective(design);
	}

	/** Sets the size of the disk that each node gets, if the chosen place is a new one. */
	public void setNewDisk(Size size) {
		newDisk = Optional.of(size);
	}

	private FreeSpace space() {
		return new FreeSpace(cluster, newDisk, row);
	}

	/** Where a DRBD resource can be. */
	public List<String> resourcePlaces() {
		return List.copyOf(backings().keySet());
	}

	private SequencedMap<String, FreeSpace.Backing> backings() {
		FreeSpace space = space();
		Map<String, FreeSpace.Backing> places = unusedPartitions(space);
		places.putAll(space.backings());
		return space.sorted(places);
	}

	private static Map<String, FreeSpace.Backing> unusedPartitions(FreeSpace space) {
		Map<String, FreeSpace.Backing> places = new LinkedHashMap<>();
		for (Partition partition : space.unusedPartitions()) {
			places.put(space.unused(partition), (_, _) -> DrbdEdits.device(partition));
		}
		return places;
	}

	/** The first free name of r0, r1 and so on. */
	public String resourceName() {
		Set<String> taken = NextFree.names(design, Literals.DRBD_RESOURCE);
		return taken.contains("r0") ? NextFree.name("r0", taken) : "r0";
	}

	/**
	 * @param place one of {@link #resourcePlaces}
	 * @param size  empty for all that is free there
	 */
	public DrbdResource addResource(String name, String place, Optional<Size> size, boolean isDualPrimary) {
		String device = FreeSpace.chosen(backings(), place).add(name, size);
		DrbdResource replica = DrbdEdits.add(design, device, row.filter(DrbdResource.class::isInstance));
		if (isDualPrimary) {
			SharedStorage.allowTwoPrimaries(replica);
		} else {
			DrbdEdits.endDualPrimary(replica);
		}
		return replica;
	}

	/** What a new group can be for. Uses that bring in the lock manager come after those that can do without. */
	public SequencedMap<String, Use> uses() {
		SequencedMap<String, Use> shared = new LinkedHashMap<>();
		if (cluster.stack().hasLockManager() && cluster.nodes().size() > 1) {
			List<Node> preferred = Statements.all(design, VolumeGroup.class).stream().map(VolumeGroup::getPrefers)
					.toList();
			cluster.nodes().stream().map(EffectiveNode::design)
					.sorted(Comparator.comparing(node -> Collections.frequency(preferred, node)))
					.forEach(node -> shared.put("Guests that normally run on " + node.getName(), new Use.Guests(node)));
			shared.put("GFS2, which all nodes mount at once", new Use.SharedFiles());
		}
		SequencedMap<String, Use> uses = new LinkedHashMap<>();
		if (cluster.volumes().groups().stream().anyMatch(group -> group.clustered().value())) {
			uses.putAll(shared);
		}
		for (Service service : Statements.all(design, Service.class)) {
			// rgmanager would need the names of the system's own groups, which the design may not know.
			if (NewVolume.canMount(service) && Stacks.resources(cluster).isPresent()) {
				uses.put("A file system of service " + service.getName(), new Use.OfService(service));
			}
		}
		if (!DrbdEdits.unused(cluster).isEmpty() || !new NextFree(design).luns().isEmpty()) {
			uses.putAll(shared);
		}
		uses.put("Volumes for DRBD resources, on each node", new Use.Local());
		uses.putAll(shared);
		return uses;
	}

	/** Where a physical volume can be, for a group that each node has for itself or for one that they share. */
	public List<String> devicePlaces(boolean isLocal) {
		return List.copyOf(devices(isLocal).keySet());
	}

	/** The same for a group that is there. It does not mix shared disks with DRBD. */
	public List<String> devicePlaces(VolumeGroup group) {
		boolean isReplicated = group.getPhysicalVolumes().stream().anyMatch(one -> one.getResource() != null);
		List<String> places = new ArrayList<>(devicePlaces(group.isLocal()));
		if (!group.isLocal() && !group.getPhysicalVolumes().isEmpty()) {
			places.removeIf(place -> place.startsWith(SHARED_DISK) == isReplicated);
		}
		if (places.isEmpty()) {
			throw new RefusedEdit(group.getName() + " is on shared disks, and none is unused. Add a disk first, and "
					+ "mark it as shared.");
		}
		return places;
	}

	private SequencedMap<String, Device> devices(boolean isLocal) {
		FreeSpace space = space();
		Map<String, Device> places = new LinkedHashMap<>();
		Map<String, FreeSpace.Backing> backings = unusedPartitions(space);
		backings.putAll(isLocal ? space.partitions() : space.backings());
		if (!isLocal) {
			DrbdEdits.unused(cluster).forEach(one -> places.put(space.unused(one), _ -> one.getName()));
			for (String lun : new NextFree(design).luns()) {
				places.put(SHARED_DISK + lun, _ -> lun);
			}
		}
		backings.forEach((place, backing) -> places.put(isLocal ? place : place + FreeSpace.WITH_DRBD, size -> {
			String name = resourceName();
			String device = backing.add(name, size);
			return isLocal ? device : DrbdEdits.addResource(design, device, name).getName();
		}));
		return space.sorted(places);
	}

	/** A name that says what the group is for. */
	public String groupName(Use use) {
		String stem = switch (use) {
			case Use.Guests guests -> guests.node().getName();
			case Use.SharedFiles _ -> "shared";
			case Use.OfService own -> own.service().getName();
			case Use.Local _ -> "local";
		};
		return NextFree.unused(design, Literals.VOLUME_GROUP, "vg_" + stem.replaceAll("\\W", "_"));
	}

	/**
	 * Adds a group that has its name, and nothing else yet.
	 *
	 * @param place      one of {@link #devicePlaces}
	 * @param mountPoint only for a use that is mounted
	 */
	public void complete(VolumeGroup group, Use use, String place, Optional<Size> size, String mountPoint) {
		group.setLocal(use instanceof Use.Local);
		DrbdResource replica = lay(group, place, size).getResource();
		switch (use) {
			case Use.Guests guests -> {
				if (replica != null && cluster.replication().resource(replica).isEmpty()) {
					SharedStorage.keepOn(replica, guests.node());
				}
				group.setPrefers(guests.node());
				SharedStorage.share(group);
				SharedStorage.startOnEveryNode(group);
			}
			case Use.SharedFiles _ -> SharedStorage.addGfs2(wholeOf(group, mountPoint), mountPoint);
			case Use.OfService own -> new NewVolume(own.service(), cluster, Optional.empty())
					.addGroup(wholeOf(group, mountPoint), mountPoint);
			case Use.Local _ -> {
				// Add > DRBD Resource and Add > Guest take their volumes from it.
			}
		}
	}

	private LogicalVolume wholeOf(VolumeGroup group, String mountPoint) {
		String name = NextFree.unused(design, Literals.LOGICAL_VOLUME, "lv_" + NewVolume.nameOf(mountPoint));
		LogicalVolume volume = VolumeEdits.addVolume(design, Optional.of(group));
		volume.setName(name);
		return volume;
	}

	private PhysicalVolume lay(VolumeGroup group, String place, Optional<Size> size) {
		PhysicalVolume volume = DesignFactory.eINSTANCE.createPhysicalVolume();
		VolumeEdits.layOn(volume, design, FreeSpace.chosen(devices(group.isLocal()), place).add(size));
		group.getPhysicalVolumes().add(volume);
		return volume;
	}

	/** Extends a group. A new DRBD resource is on the nodes of the group's first, and is promoted like that. */
	public PhysicalVolume addPhysicalVolume(VolumeGroup group, String place, Optional<Size> size) {
		boolean isShared = cluster.volumes().of(group).filter(one -> one.clustered().value()).isPresent();
		DrbdResource first = group.getPhysicalVolumes().stream().map(PhysicalVolume::getResource)
				.filter(Objects::nonNull).findFirst().orElse(null);
		PhysicalVolume volume = lay(group, place, size);
		DrbdResource replica = volume.getResource();
		if (replica != null && first != null && cluster.replication().resource(replica).isEmpty()) {
			ECollections.setEList(replica.getHosts(), first.getHosts());
		}
		if (replica != null && isShared) {
			SharedStorage.allowTwoPrimaries(replica);
		} else if (replica != null) {
			promoteBefore(group, replica);
		}
		return volume;
	}

	private void promoteBefore(VolumeGroup group, DrbdResource replica) {
		DrbdEdits.endDualPrimary(replica);
		for (ResourceStatement user : EcoreUtil2.getAllContentsOfType(design, ResourceStatement.class)) {
			if (StorageGraph.of(cluster).below(user).contains(group)) {
				throw new RefusedEdit(user.getName() + " uses " + group.getName() + ", and would not wait for a new "
						+ "DRBD resource. Enlarge the one below the group instead, or add the resource and its "
						+ "constraints in the source.");
			}
		}
		for (ServiceResource lvm : EcoreUtil2.getAllContentsOfType(design, ServiceResource.class)) {
			if ("lvm".equals(lvm.getType()) && StorageGraph.of(cluster).below(lvm).contains(group)) {
				ServiceResource promoted = DesignFactory.eINSTANCE.createServiceResource();
				promoted.setType("drbd");
				promoted.setName(replica.getName());
				EcoreUtil.replace(lvm, promoted);
				promoted.getStatements().add(lvm);
				if (!CibStatements.addsDefaults(design)) {
					Parameters.set(NewResources.service(promoted), CibStatements.PROMOTE_TOGETHER, "yes");
				}
			}
		}
	}

	/**
	 * Adds a volume to a group. If the group is full, the volume that has its rest shrinks.
	 *
	 * @param gfs2At where every node mounts it as GFS2; empty for a volume without a file system
	 */
	public LogicalVolume addVolume(VolumeGroup group, Optional<Size> size, Optional<String> gfs2At) {
		FreeSpace space = space();
		Map<String, FreeSpace.Source> sources = space.inGroups(one -> one.design() == group);
		if (size.isPresent()) {
			sources.putAll(space.inFullGroups(one -> one.design() == group));
		}
		LogicalVolume volume;
		if (sources.isEmpty()) {
			volume = VolumeEdits.addVolume(design, Optional.of(group));
			size.ifPresent(wanted -> volume.setAmount(StorageEdits.amount(wanted)));
		} else {
			volume = (LogicalVolume) sources.values().iterator().next().add(volumeName(group), size);
		}
		gfs2At.ifPresent(point -> SharedStorage.addGfs2(volume, point));
		return volume;
	}

	/** A name that follows that of the group's last volume. */
	public String volumeName(VolumeGroup group) {
		Set<String> taken = NextFree.names(design, Literals.LOGICAL_VOLUME);
		List<LogicalVolume> there = Statements.all(group, LogicalVolume.class);
		return there.isEmpty() ? NextFree.first("lv", taken) : NextFree.name(there.getLast().getName(), taken);
	}
}
