package org.clusterwright.core.editing.forms;

import static org.clusterwright.core.editing.forms.FormEdit.adding;
import static org.clusterwright.core.editing.forms.FormEdit.around;
import static org.clusterwright.core.editing.forms.FormEdit.idOf;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.ElementNames;
import org.clusterwright.core.editing.edits.NewStorage;
import org.clusterwright.core.editing.edits.NewStorage.Use;
import org.clusterwright.core.editing.edits.NewVolume;
import org.clusterwright.core.editing.edits.StorageEdits;
import org.clusterwright.core.editing.forms.FormEdit.Dialog;
import org.clusterwright.core.editing.properties.DiskSizeProperty;
import org.clusterwright.core.editing.properties.Entered;
import org.clusterwright.core.editing.properties.FeatureProperty;
import org.clusterwright.core.editing.properties.RoleProperty;
import org.clusterwright.core.editing.properties.SizeInput;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.DualPrimary;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.RestAmount;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.edit.StorageGraph;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Size;
import org.eclipse.emf.ecore.EObject;

/** The Add menus of the pages of disks, DRBD and LVM. */
final class StoragePageEdits {
	static final String SIZE_HINT = "Such as 50GiB";
	static final String DISK_HINT = "As on its label, such as 960GB";
	private static final String REST_HINT = "Such as 50GiB; empty for all that is free";
	private static final String MOUNT_POINT = "Mount point";

	/** Where storage gets its space, and how much. */
	private record Space(String place, String text) {
		/** Empty for all that is free there. */
		Optional<Size> size() {
			return sizeOf(text);
		}
	}

	private StoragePageEdits() {
	}

	static List<FormEdit> disks() {
		return Stream.concat(Stream.of(
				FormEdit.of(idOf(Literals.PARTITION), "Partition", Dialog.VALUES, StoragePageEdits::addPartition)
						.when((_, row) -> row.flatMap(FormEdits::diskOf).isPresent()),
				adding(Literals.DISK, "Disk", StoragePageEdits::addDisk).named().asking("Size", new DiskSizeProperty())
						.explained("Adds a blank disk that every node has. Enter its size as on its label."),
				adding(Literals.RAID_ARRAY, "RAID Array", StorageEdits::addArray)),
				IscsiEdits.all().stream()).toList();
	}

	static List<FormEdit> drbd() {
		return List.of(FormEdit.of(idOf(Literals.DRBD_RESOURCE), "DRBD Resource", Dialog.VALUES,
				StoragePageEdits::addResource));
	}

	static List<FormEdit> volumes() {
		return List.of(
				FormEdit.of(idOf(Literals.VOLUME_GROUP), "Volume Group", Dialog.VALUES, StoragePageEdits::addGroup),
				FormEdit.of(idOf(Literals.LOGICAL_VOLUME), "Logical Volume", Dialog.VALUES, StoragePageEdits::addVolume)
						.in(VolumeGroup.class),
				FormEdit.of(idOf(Literals.PHYSICAL_VOLUME), "Physical Volume", Dialog.VALUES,
						StoragePageEdits::addPhysicalVolume).in(VolumeGroup.class));
	}

	/** Only the user knows its size. */
	private static Disk addDisk(Cluster design, Optional<EObject> row) {
		Disk disk = StorageEdits.addDataDisk(design);
		disk.setSize(null);
		return disk;
	}

	private static EObject addPartition(Cluster design, Optional<EObject> row, Entries entries) {
		Block disk = row.flatMap(FormEdits::diskOf).orElseThrow();
		String name = ((Named) disk).getName();
		if (Statements.first(disk, Partition.class).isEmpty()
				&& StorageGraph.of(Stacks.effective(design)).isUsed(disk)) {
			throw new RefusedEdit(name + " is in use as a whole, so it cannot have partitions. Add another disk.");
		}
		Optional<Partition> giving = StorageEdits.giving(disk);
		entries.explain(giving.map(one -> name + " is full. The space comes from the end of "
				+ ElementNames.of(one) + ". On an installed cluster, shrinking that destroys its data.")
				.orElse("Adds a partition to " + name + ". Without a size, it takes all the free space."));
		String size = giving.isEmpty() ? entries.optional("Size", "", SIZE_HINT) : entries.text("Size", "", SIZE_HINT);
		entries.complete();
		return size.isEmpty() ? StorageEdits.addPartition(disk)
				: StorageEdits.addPartition(disk, SizeInput.ofStorage(size));
	}

	private static Optional<Size> sizeOf(String text) {
		return text.isEmpty() || text.equals("rest") ? Optional.empty() : Optional.of(SizeInput.ofStorage(text));
	}

	/** A new disk has no suggested size, because the step script refuses a disk of another size than the design's. */
	static String place(Entries entries, List<String> places, Consumer<Size> newDisk) {
		String place = entries.choice("Space from", places);
		if (NewVolume.isNewDisk(place)) {
			entries.size("Size of the new disk", DISK_HINT, newDisk);
		}
		return place;
	}

	private static Space space(Entries entries, List<String> places, NewStorage adding) {
		String place = place(entries, places, adding::setNewDisk);
		return new Space(place, NewVolume.hasSize(place) ? "" : entries.optional("Size", "", REST_HINT));
	}

	/** A path that the design does not have yet. */
	static String mountPoint(Cluster design, String usual) {
		Set<String> taken = new HashSet<>();
		design.eAllContents().forEachRemaining(element -> taken.add(element instanceof TextValue value ? value.getText()
				: element instanceof LogicalVolume volume ? volume.getMountPoint() : null));
		return taken.contains(usual) ? NextFree.name(usual, taken) : usual;
	}

	private static EObject addResource(Cluster design, Optional<EObject> row, Entries entries) {
		entries.explain("Adds a device that DRBD mirrors between the nodes. Put a volume or a guest on it next.");
		NewStorage adding = new NewStorage(design, row);
		String name = entries.text("Name", adding.resourceName(), "");
		Space space = space(entries, adding.resourcePlaces(), adding);
		SequencedMap<String, Boolean> primaries = new LinkedHashMap<>();
		primaries.put("One node at a time, for a service", false);
		primaries.put("Both nodes (dual-primary), for GFS2 or live migration", true);
		if (Statements.first(design, Drbd.class).flatMap(all -> Statements.first(all, DualPrimary.class)).isPresent()) {
			primaries = primaries.reversed();
		}
		boolean isDualPrimary = entries.choice("Used by", primaries);
		Runnable network = replicationNetwork(design, entries);
		entries.complete();
		network.run();
		DrbdResource replica = adding.addResource(name, space.place(), space.size(), isDualPrimary);
		Entered.write("Name", replica, FeatureProperty.name(), name);
		return replica;
	}

	/** The first resource settles which network DRBD uses, unless one has that role already. */
	private static Runnable replicationNetwork(Cluster design, Entries entries) {
		EffectiveCluster cluster = Stacks.effective(design);
		SequencedMap<String, Runnable> networks = new LinkedHashMap<>();
		networks.put(cluster.networks().replicationNetwork().map(usual -> usual.name().value()).orElse(""), () -> { });
		if (cluster.replication().resources().isEmpty()
				&& cluster.networks().withRole(NetworkRole.REPLICATION).isEmpty()) {
			for (Network one : Statements.all(design, Network.class)) {
				if (one.getSubnet() != null) {
					networks.putIfAbsent(one.getName(),
							() -> new RoleProperty(NetworkRole.REPLICATION).write(one, "yes"));
				}
			}
		}
		return entries.choice("Replicates over", networks);
	}

	private static EObject addGroup(Cluster design, Optional<EObject> row, Entries entries) {
		entries.explain("Adds an LVM volume group, with the storage below it.");
		NewStorage adding = new NewStorage(design, row);
		SequencedMap<String, Use> uses = adding.uses();
		if (row.filter(DrbdResource.class::isInstance).isPresent() && uses.size() > 1) {
			uses.values().removeIf(Use.Local.class::isInstance);
		}
		Use use = entries.choice("Used for", uses);
		String name = entries.text("Name", adding.groupName(use), "");
		Space space = space(entries, adding.devicePlaces(use instanceof Use.Local), adding);
		String point = !use.isMounted() ? ""
				: entries.text(MOUNT_POINT, mountPoint(design, use.isShared() ? "/shared" : "/srv/data"), "");
		Runnable link = use.isShared() ? secondLink(design, entries) : () -> { };
		VolumeGroup group = Insertions.put(design, DesignFactory.eINSTANCE.createVolumeGroup());
		group.setName(adding.groupName(use));
		entries.complete();
		Entered.write("Name", group, FeatureProperty.name(), name);
		adding.complete(group, use, space.place(), space.size(), point);
		link.run();
		return group;
	}

	/** Asks about corosync's second link if the edit brings in the lock manager, which would then need SCTP. */
	private static Runnable secondLink(Cluster design, Entries entries) {
		EffectiveCluster cluster = Stacks.effective(design);
		Optional<EffectiveNetwork> second = cluster.networks().withRole(NetworkRole.RING1);
		if (second.isEmpty() || Stacks.resources(cluster).isEmpty() || cluster.stack().startsLockManager(cluster)) {
			return () -> { };
		}
		SequencedMap<String, Runnable> answers = new LinkedHashMap<>();
		answers.put("Give it up: the lock manager works best on one link",
				() -> second.get().design().getRoles().remove(NetworkRole.RING1));
		answers.put("Keep it: the lock manager then needs SCTP", () -> { });
		return entries.choice("Corosync's second link", answers);
	}

	private static EObject addVolume(Cluster design, Optional<EObject> row, Entries entries) {
		VolumeGroup group = around(row, VolumeGroup.class);
		NewStorage adding = new NewStorage(design, row);
		Optional<LogicalVolume> rest = Statements.all(group, LogicalVolume.class).stream()
				.filter(one -> one.getAmount() instanceof RestAmount).findFirst();
		entries.explain(rest.map(one -> group.getName() + " is full. The space comes from volume " + one.getName()
				+ ".").orElse("Adds a volume to " + group.getName() + "."));
		String name = entries.text("Name", adding.volumeName(group), "");
		String size = rest.isEmpty() ? entries.optional("Size", "", REST_HINT) : entries.text("Size", "", SIZE_HINT);
		SequencedMap<String, Boolean> contents = new LinkedHashMap<>();
		contents.put("None yet", false);
		if (Stacks.effective(design).volumes().of(group).filter(one -> one.clustered().value()).isPresent()) {
			contents.put("GFS2, which all nodes mount at once", true);
		}
		Optional<String> point = !entries.choice("File system", contents) ? Optional.empty()
				: Optional.of(entries.text(MOUNT_POINT, mountPoint(design, "/shared"), ""));
		entries.complete();
		// A share, such as "50% of group", is left to the form's own field.
		boolean isShare = size.contains("%") && rest.isEmpty();
		LogicalVolume volume = adding.addVolume(group, isShare ? Optional.empty() : sizeOf(size), point);
		if (isShare) {
			Entered.write("Size", volume, FormFields.SIZE, size);
		}
		Entered.write("Name", volume, FeatureProperty.name(), name);
		return volume;
	}

	private static EObject addPhysicalVolume(Cluster design, Optional<EObject> row, Entries entries) {
		VolumeGroup group = around(row, VolumeGroup.class);
		entries.explain("Gives " + group.getName() + " more space.");
		NewStorage adding = new NewStorage(design, Optional.empty());
		Space space = space(entries, adding.devicePlaces(group), adding);
		entries.complete();
		return adding.addPhysicalVolume(group, space.place(), space.size());
	}
}
