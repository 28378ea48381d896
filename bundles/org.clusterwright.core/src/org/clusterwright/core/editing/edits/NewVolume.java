package org.clusterwright.core.editing.edits;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Size;
import org.eclipse.emf.common.util.ECollections;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.EcoreUtil2;

/**
 * Gives a service another file system, with all that it stands on. It is mounted before the service's servers start.
 */
public final class NewVolume {
	private final Service service;
	private final Optional<EObject> row;
	private final Cluster design;
	private final EffectiveCluster cluster;
	private final List<EffectiveResource> started;
	private Optional<Size> newDisk = Optional.empty();

	/** @param row the storage that the user has selected for it */
	public NewVolume(Service service, Optional<EObject> row) {
		this(service, Stacks.effective((Cluster) service.eContainer()), row);
	}

	/** @param cluster as it was before the edit */
	NewVolume(Service service, EffectiveCluster cluster, Optional<EObject> row) {
		this.service = service;
		this.cluster = cluster;
		this.row = row;
		design = cluster.design();
		started = cluster.services().instances(service).stream().limit(1).flatMap(one -> one.inStartOrder().stream())
				.toList();
	}

	/** A service that is on every node, or that starts shared storage, cannot mount an ordinary file system. */
	public static boolean canMount(Service service) {
		List<String> scripts = Stacks.of(service).conventions().storageScripts();
		return !service.isPerNode() && EcoreUtil2.getAllContentsOfType(service, ServiceResource.class).stream()
				.noneMatch(one -> "script".equals(one.getType()) && scripts.contains(String.valueOf(one.getName())));
	}

	/** Where the space can come from. Free space is first, and whatever shrinks other storage is last. */
	public List<String> places() {
		return List.copyOf(sources().keySet());
	}

	/** Whether a place, of a volume or of a guest's disk, is hardware that the design does not have yet. */
	public static boolean isNewDisk(String place) {
		return place.startsWith(FreeSpace.NEW_DISK);
	}

	/** Whether a place is storage that the design has already, so that its size is given. */
	public static boolean hasSize(String place) {
		return place.startsWith(FreeSpace.UNUSED);
	}

	/** Sets the size of the disk that each node gets, if the chosen place is a new one. */
	public void setNewDisk(Size size) {
		newDisk = Optional.of(size);
	}

	private Map<String, FreeSpace.Source> sources() {
		FreeSpace space = new FreeSpace(cluster, newDisk, row);
		// A resource that names a volume activates no other.
		Predicate<EffectiveVolumeGroup> activated = group -> values("lvm", "vg-name").contains(group.name().value())
				&& values("lvm", "lv-name").isEmpty();
		Map<String, FreeSpace.Source> sources = space.inGroups(activated);
		DrbdEdits.unused(cluster).forEach(replica -> sources.put(space.unused(replica), (_, _) -> replica));
		sources.putAll(space.replicated());
		sources.putAll(space.inFullGroups(activated));
		return space.sorted(sources);
	}

	/** @param place one of {@link #places} */
	public ServiceResource add(String place, Size size, String mountPoint) {
		String point = unhidden(mountPoint);
		Named storage = FreeSpace.chosen(sources(), place).add(nameOf(point), Optional.of(size));
		return complete(storage instanceof DrbdResource replica
				? ServiceEdits.addChild(Optional.of(promote(replica)), "fs") : mount((LogicalVolume) storage), point);
	}

	/** Has the service activate a new group, and mount its one volume. */
	void addGroup(LogicalVolume volume, String mountPoint) {
		String point = unhidden(mountPoint);
		VolumeGroup group = (VolumeGroup) volume.eContainer();
		ServiceResource lvm = DesignFactory.eINSTANCE.createServiceResource();
		lvm.setType("lvm");
		lvm.setName(NextFree.unused(design, Literals.SERVICE_RESOURCE, group.getName()));
		Parameters.set(lvm, "vg-name", group.getName());
		DrbdResource replica = group.getPhysicalVolumes().getFirst().getResource();
		if (replica == null) {
			startAfter("fs", lvm);
		} else {
			Insertions.put(promote(replica), lvm);
		}
		ServiceResource mount = Insertions.put(lvm, NewResources.make(lvm, "fs"));
		Parameters.set(mount, "device", "/dev/" + group.getName() + "/" + volume.getName());
		complete(mount, point);
	}

	/** The mount point without doubled and trailing slashes. */
	static String checked(String mountPoint) {
		String point = mountPoint.replaceAll("/+", "/").replaceFirst("/$", "");
		if (!point.startsWith("/") || List.of(point.split("/")).stream().anyMatch(part -> part.matches("\\.\\.?"))) {
			throw new RefusedEdit("Mount point: Enter a full path, such as /srv/data.");
		}
		return point;
	}

	/** Storage is named after the last part of its mount point. */
	static String nameOf(String mountPoint) {
		String point = checked(mountPoint);
		return point.substring(point.lastIndexOf('/') + 1).replaceAll("\\W", "_").replaceFirst("^(?![A-Za-z])", "v");
	}

	private String unhidden(String mountPoint) {
		String point = checked(mountPoint);
		for (String other : values("fs", "mountpoint")) {
			if ((other + "/").startsWith(point + "/")) {
				throw new RefusedEdit("Mount point: That would hide " + other + ", which the service already mounts.");
			}
		}
		return point;
	}

	private static ServiceResource complete(ServiceResource mount, String point) {
		Parameters.set(mount, "mountpoint", point);
		if (Settings.find(mount, "fstype").isEmpty()) {
			Parameters.set(mount, "fstype", "ext4");
		}
		if (Settings.find(mount, "force-unmount").isEmpty()) {
			// Otherwise one open file keeps the service from stopping, and gets the node fenced.
			Parameters.set(mount, "force-unmount", "yes");
		}
		return mount;
	}

	private ServiceResource mount(LogicalVolume volume) {
		ServiceResource mount = NewResources.make(service, "fs");
		mount.setName(NextFree.unused(design, Literals.SERVICE_RESOURCE, volume.getName() + "_fs"));
		Parameters.set(mount, "device", "/dev/" + ((Named) volume.eContainer()).getName() + "/" + volume.getName());
		return startAfter("fs|lvm", mount);
	}

	private ServiceResource promote(DrbdResource replica) {
		DrbdEdits.endDualPrimary(replica);
		if (!CibStatements.addsDefaults(design) && !values("drbd", "resource").isEmpty()) {
			Parameters.set(service, CibStatements.PROMOTE_TOGETHER, "yes");
		}
		// The hosts of a resource that was there before may hold its data.
		if (cluster.replication().resource(replica).isEmpty()) {
			placeWithService(replica);
		}
		ServiceResource promoted = DesignFactory.eINSTANCE.createServiceResource();
		promoted.setType("drbd");
		promoted.setName(replica.getName());
		return startAfter("fs", promoted);
	}

	private void placeWithService(DrbdResource replica) {
		if (!replica.getHosts().isEmpty()) {
			cluster.services().instances(service).stream().limit(1).map(EffectiveService::nodes)
					.filter(nodes -> nodes.size() > 1).forEach(nodes -> ECollections.setEList(replica.getHosts(),
							nodes.stream().limit(2).map(EffectiveNode::design).toList()));
		}
		// The service can run only where all of its volumes are.
		Statements.all((Drbd) replica.eContainer(), DrbdResource.class).stream()
				.filter(other -> other != replica && values("drbd", "resource").contains(other.getName())).findFirst()
				.ifPresent(other -> ECollections.setEList(replica.getHosts(), other.getHosts()));
	}

	/** Right after the last resource of some types, or first in the service. */
	private ServiceResource startAfter(String types, ServiceResource added) {
		Block parent = started.reversed().stream().filter(one -> one.type().matches(types)).findFirst()
				.map(one -> (Block) one.design()).orElse(service);
		List<Statement> all = parent.getStatements();
		all.add(Statements.first(parent, ServiceResource.class).map(all::indexOf).orElse(all.size()), added);
		return added;
	}

	private List<String> values(String type, String key) {
		return started.stream().filter(one -> one.type().equals(type)).map(cluster.services()::definition)
				.flatMap(one -> one.parameter(key).stream()).map(parameter -> parameter.value().value()).toList();
	}
}
