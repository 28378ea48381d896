package org.clusterwright.core.edits;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.core.facts.DiskBarLayout;
import org.clusterwright.core.facts.SizeTexts;
import org.clusterwright.core.facts.StorageFacts;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.cibedit.CibRewrite;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.GroupSpace;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Size;
import org.eclipse.emf.common.util.ECollections;
import org.eclipse.emf.ecore.EClass;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.EcoreUtil2;

/**
 * Gives a service another file system, with all that it stands on. It is mounted before the service's servers start.
 */
public final class NewVolume {
	/** Makes the storage, and returns the resource that mounts it. */
	private interface Source {
		ServiceResource add(String name, Size size);
	}

	private final Service service;
	private final Cluster design;
	private final EffectiveCluster cluster;
	private final List<EffectiveResource> started;

	public NewVolume(Service service) {
		this.service = service;
		design = (Cluster) service.eContainer();
		cluster = Stacks.effective(design);
		started = cluster.services().instances(service).stream().limit(1).flatMap(one -> one.inStartOrder().stream())
				.toList();
	}

	/** Where the space can come from. Free space is first, and whatever shrinks other storage is last. */
	public List<String> places() {
		return List.copyOf(sources().keySet());
	}

	private Map<String, Source> sources() {
		Map<String, Source> sources = new LinkedHashMap<>();
		for (EffectiveVolumeGroup group : cluster.volumes().groups()) {
			long free = GroupSpace.of(cluster, group).map(GroupSpace::free).orElse(0L);
			// A resource that names a volume activates no other.
			if (free >= Size.GIB && values("lvm", "vg-name").contains(group.name().value()) && values("lvm", "lv-name")
					.isEmpty()) {
				sources.put("Volume group " + group.name().value() + " (" + SizeTexts.of(free) + " free)",
						(name, size) -> inGroup(group, free, name, size));
			}
		}
		List<Disk> disks = Statements.all(design, Disk.class).stream().filter(this::isPartitionedAlike).toList();
		disks.stream().filter(this::hasRoom).forEach(disk -> sources.put("Free space on " + disk.getName()
				+ ", with DRBD",
				(name, size) -> replicated(StorageEdits.addPartition(disk, size), name)));
		sources.put("A new disk in each node (" + newDisk(EcoreUtil.copy(design)).getName() + "), with DRBD",
				this::onNewDisk);
		for (Disk disk : disks) {
			StorageEdits.giving(disk).ifPresent(giving -> sources.put("Shrink " + ElementNames.of(giving)
					+ ", with DRBD",
					(name, size) -> replicated(StorageEdits.addPartition(disk, size), name)));
		}
		return sources;
	}

	/** A disk without partitions may be used as a whole, and a node's own partitions would lack the new one. */
	private boolean isPartitionedAlike(Disk disk) {
		return Statements.first(disk, Partition.class).isPresent()
				&& StorageFacts.planned(cluster, disk).filter(planned -> !planned.shared().value()).isPresent()
				&& EcoreUtil2.getAllContentsOfType(design, Disk.class).stream().noneMatch(other -> other != disk
						&& Objects.equals(other.getName(), disk.getName())
						&& Statements.first(other, Partition.class).isPresent());
	}

	private boolean hasRoom(Disk disk) {
		PlannedDisk planned = StorageFacts.planned(cluster, disk).orElseThrow();
		return StorageEdits.giving(disk).isEmpty() && planned.sectors().isPresent() && DiskBarLayout.of(planned, 1, 1)
				.parts().stream()
				.anyMatch(part -> part.partition().isEmpty() && part.sectors() * planned.sectorSize()
				.value() >= Size.GIB);
	}

	/** @param place one of {@link #places} */
	public ServiceResource add(String place, Size size, String mountPoint) {
		String point = mountPoint.replaceAll("/+", "/").replaceFirst("/$", "");
		if (!point.startsWith("/") || List.of(point.split("/")).stream().anyMatch(part -> part.matches("\\.\\.?"))) {
			throw new RefusedEdit("Mount point: Enter a full path, such as /srv/data.");
		}
		values("fs", "mountpoint").stream().filter(other -> (other + "/").startsWith(point + "/")).findFirst()
				.ifPresent(other -> {
			throw new RefusedEdit("Mount point: That would hide " + other + ", which the service already mounts.");
		});
		String name = point.substring(point.lastIndexOf('/') + 1).replaceAll("\\W", "_").replaceFirst("^(?![A-Za-z])",
				"v");
		ServiceResource mount = Optional.ofNullable(sources().get(place))
				.orElseThrow(() -> new RefusedEdit("The design's storage has changed. Try again.")).add(name, size);
		Parameters.set(mount, "mountpoint", point);
		if (Settings.find(mount, "fstype").isEmpty()) {
			Parameters.set(mount, "fstype", "ext4");
		}
		if (Settings.find(mount, "force-unmount").isEmpty()) {
			// Otherwise one open file keeps the service from stopping, and gets the node fenced.
			Parameters.set(mount, "force-unmount", "yes");
		}
		if (mount.eContainer() instanceof ServiceResource replica && replica.getType().equals("drbd")) {
			values("drbd", "resource").stream().findFirst().ifPresent(first -> promoteWith(replica.getName(), first));
		}
		return mount;
	}

	/** With unequal scores, Pacemaker would promote the two on different nodes and leave the service stopped. */
	private void promoteWith(String added, String first) {
		if (Stacks.resources(cluster).isPresent()) {
			CibRewrite.edit(design, cib -> agentOf(cib, added)
					.ifPresent(dependent -> agentOf(cib, first).ifPresent(primary -> tie(cib, dependent, primary))));
		}
	}

	private static void tie(CibView cib, CibResource dependent, CibResource primary) {
		ConfigElement constraints = cib.root().child("configuration").flatMap(all -> all.child("constraints"))
				.orElseThrow();
		Origin origin = cib.root().origin();
		constraints.add("rsc_colocation", origin).set("id", "").set("rsc", dependent.top().id())
				.set("with-rsc", primary.top().id()).set("score", "INFINITY").set("rsc-role", "Promoted")
				.set("with-rsc-role", "Promoted");
		// The agent gives no score to a copy that may be stale, but the colocation alone would promote it anyway.
		constraints.add("rsc_location", origin).set("id", "").set("rsc", dependent.top().id())
				.add("rule", origin).set("id", "").set("role", "Promoted").set("score", "-INFINITY")
				.add("expression", origin).set("id", "").set("attribute", "master-" + dependent.id())
				.set("operation", "not_defined");
	}

	private static Optional<CibResource> agentOf(CibView cib, String replica) {
		return new ResourceGraph(cib).resources().stream().filter(one -> one.isPrimitive() && one.top().isPromotable()
				&& one.parameter("drbd_resource").equals(Optional.of(replica))).findFirst();
	}

	private ServiceResource inGroup(EffectiveVolumeGroup group, long free, String name, Size size) {
		if (size.bytes() > free) {
			throw new RefusedEdit(group.name().value() + " has only " + SizeTexts.of(free) + " free.");
		}
		LogicalVolume volume = VolumeEdits.addVolume(design, Optional.of(group.design()));
		volume.setName(unused(Literals.LOGICAL_VOLUME, name));
		volume.setAmount(StorageEdits.amount(size));
		ServiceResource mount = NewResources.make(service, "fs");
		mount.setName(unused(Literals.SERVICE_RESOURCE, volume.getName() + "_fs"));
		Parameters.set(mount, "device", "/dev/" + group.name().value() + "/" + volume.getName());
		return startAfter("fs|lvm", mount);
	}

	private ServiceResource onNewDisk(String name, Size size) {
		Disk disk = newDisk(design);
		disk.setSize(size);
		return replicated(StorageEdits.addPartition(disk), name);
	}

	/** In a design without disks, sda is the system's. */
	private static Disk newDisk(Cluster design) {
		Disk disk = StorageEdits.addDisk(design, Optional.empty());
		disk.setName(disk.getName().replaceFirst("^sda$", "sdb"));
		return disk;
	}

	private ServiceResource replicated(Partition partition, String name) {
		DrbdResource replica = DrbdEdits.addResource(partition, name);
		// The service can run only where all of its volumes are.
		Statements.all((Drbd) replica.eContainer(), DrbdResource.class).stream()
				.filter(other -> other != replica && values("drbd", "resource").contains(other.getName())).findFirst()
				.ifPresent(other -> ECollections.setEList(replica.getHosts(), other.getHosts()));
		ServiceResource promoted = DesignFactory.eINSTANCE.createServiceResource();
		promoted.setType("drbd");
		promoted.setName(replica.getName());
		return ServiceEdits.addChild(Optional.of(startAfter("fs", promoted)), "fs");
	}

	/** Right after the last resource of some types, or first in the service. */
	private ServiceResource startAfter(String types, ServiceResource added) {
		Block parent = started.reversed().stream().filter(one -> one.type().matches(types)).findFirst()
				.map(one -> (Block) one.design()).orElse(service);
		List<Statement> all = parent.getStatements();
		all.add(Statements.first(parent, ServiceResource.class).map(all::indexOf).orElse(all.size()), added);
		return added;
	}

	private String unused(EClass kind, String name) {
		Set<String> taken = NextFree.names(design, kind);
		return taken.contains(name) ? NextFree.name(name, taken) : name;
	}

	private List<String> values(String type, String key) {
		return started.stream().filter(one -> one.type().equals(type)).map(cluster.services()::definition)
				.flatMap(one -> one.parameter(key).stream()).map(parameter -> parameter.value().value()).toList();
	}
}
