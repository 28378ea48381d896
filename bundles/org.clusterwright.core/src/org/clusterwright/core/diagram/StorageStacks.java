package org.clusterwright.core.diagram;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

import org.clusterwright.core.diagram.DiagramOptions.Layer;
import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.core.diagram.StorageStack.Chain;
import org.clusterwright.core.diagram.StorageStack.Group;
import org.clusterwright.core.diagram.StorageStack.Item;
import org.clusterwright.core.diagram.StorageStack.Slice;
import org.clusterwright.core.diagram.StorageStack.Volume;
import org.clusterwright.model.connections.ReplicationNetworks;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.HardwareRaid;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.PartitionKind;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.edit.StorageGraph;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectivePhysicalVolume;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveTarget;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.NetworkMount;
import org.clusterwright.model.effective.Partitions;
import org.clusterwright.model.effective.PlannedArray;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.PlannedPartition;
import org.clusterwright.model.effective.ReplicaDisk;
import org.clusterwright.model.effective.ReplicaVolume;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.ServiceFileSystem;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.effective.StorageLayout;
import org.clusterwright.model.failure.Wiring;
import org.clusterwright.model.values.Size;
import org.eclipse.emf.ecore.EObject;

/** Gathers from a design what each node's storage is made of. */
final class StorageStacks {
	/** Less free space than this is alignment, not worth a box. */
	private static final long WORTH_SHOWING = 16 * Size.MIB;

	private final EffectiveCluster cluster;
	private final DiagramOptions options;
	private final GuestHomes homes;
	private final MountHomes mountHomes;
	private final Map<EObject, EffectiveResource> volumeMounts;
	private final Map<EObject, Long> volumeBytes = new HashMap<>();
	private final List<ServiceFileSystem> fileSystems;

	StorageStacks(EffectiveCluster cluster, DiagramOptions options) {
		this.cluster = cluster;
		this.options = options;
		this.homes = new GuestHomes(cluster);
		this.fileSystems = ServiceFileSystem.all(cluster);
		this.mountHomes = new MountHomes(cluster);
		this.volumeMounts = MountHomes.ofVolumes(cluster);
		cluster.volumes().groups().stream().filter(group -> options.sizes())
				.flatMap(group -> VolumeExtents.of(cluster, group).devices().stream())
				.flatMap(device -> device.pieces().stream()).forEach(piece -> piece.bytes()
						.ifPresent(bytes -> volumeBytes.merge(piece.volume().design(), bytes, Long::sum)));
	}

	StorageStack of(EffectiveNode node) {
		StorageLayout layout = cluster.partitions().of(node);
		List<Group> groups = new ArrayList<>();
		layout.disks().forEach(d -> groups.add(group(node, d)));
		layout.arrays().forEach(a -> groups.add(group(node, a)));
		List<Chain> chains = chains(node);
		for (Chain chain : chains) {
			if (groups.stream().noneMatch(g -> g.device().path().equals(chain.source()) || g.slices().stream().anyMatch(s -> s.path().equals(chain.source())))) {
				Item device = Item.of(Kind.DEVICE, chain.source(), chain.replica().or(chain::group).map(Item::element).orElseThrow(), "not described in the design");
				groups.add(new Group(List.of(), new Slice(device, chain.source(), Optional.empty()), List.of()));
			}
		}
		for (ReplicatedResource resource : cluster.replication().resources()) {
			resource.volumes().forEach(v -> v.on(node).filter(d -> d.host().isDiskless())
					.ifPresent(d -> groups.add(new Group(List.of(), new Slice(replica(resource, v, d), "", user(node, resource, v)), List.of()))));
		}
		for (NetworkMount mount : NetworkMount.all(cluster)) {
			String share = mount.value("host") + ":" + mount.value("export");
			groups.add(new Group(List.of(), new Slice(Item.of(Kind.DEVICE, share, mount.resource().design(), "on a file server"), share,
					Optional.of(Item.of(Kind.MOUNT, mount.point().value(), mount.resource().design(), "mounted on every node"))), List.of()));
		}
		return new StorageStack(node, groups, chains);
	}

	private Group group(EffectiveNode node, PlannedDisk disk) {
		long members = disk.design() instanceof Disk d ? Statements.first(d, HardwareRaid.class).filter(r -> r.getMembers() != null).map(HardwareRaid::getMembers).orElse(1L) : 1L;
		String raid = disk.design() instanceof Disk d ? Statements.first(d, HardwareRaid.class).map(r -> "hardware RAID " + r.getLevel()).orElse(disk.shared().value() ? "the same disk on all nodes" : "a single disk") : "";
		List<Item> disks = new ArrayList<>();
		Optional<EffectiveTarget> target = cluster.iscsi().of(disk);
		target.ifPresent(t -> t.portals().forEach(portal -> disks.add(Item.of(Kind.DISK, t.name() + " " + portal.value(), t.design(),
				"a path to the iSCSI target " + t.iqn().map(Effective::value).orElse(t.name()),
				Wiring.of(cluster).network(portal.value().address()).map(n -> "over " + n.label().value()).orElse("over a router"),
				"as " + cluster.iscsi().initiator(node).value()))));
		for (long i = 1; i <= Math.min(members, 64) && target.isEmpty(); i++) {
			disks.add(Item.of(Kind.DISK, (disk.shared().value() ? "shared " : "") + (members == 1 ? "disk" : "disk " + i), disk.design(), raid));
		}
		return new Group(disks, new Slice(device(disk, raid), disk.device(),
				mount(node, f -> f.device().value().equals(disk.device()))), slices(node, disk));
	}

	private Group group(EffectiveNode node, PlannedArray array) {
		List<Item> members = array.members().stream().map(m -> Item.of(Kind.DISK, m.value(), array.design(), "member of " + array.device())).toList();
		Optional<Item> use = systemUse(array.design(), array.design().getMountPoint(), array.design().isSwap());
		return new Group(members,
				new Slice(device(array.disk(), "software RAID " + array.level().value()), array.device(), use),
				slices(node, array.disk()));
	}

	private Item device(PlannedDisk disk, String tip) {
		Optional<Long> bytes = disk.sectors().map(s -> s.value() * disk.sectorSize().value());
		return Item.of(Kind.DEVICE, sized(disk.device(), bytes), disk.design(), tip, bytes.map(b -> Sizes.exact(b) + ", " + disk.label().value() + " partition table").orElse(""));
	}

	private List<Slice> slices(EffectiveNode node, PlannedDisk disk) {
		List<Slice> slices = new ArrayList<>();
		for (PlannedPartition partition : disk.partitions()) {
			boolean ofSystem = partition.design().isSwap() || partition.design().getMountPoint() != null;
			if (partition.kind() != PartitionKind.EXTENDED && (!ofSystem || options.shows(Layer.SYSTEM))) {
				slices.add(slice(node, disk, partition));
			}
		}
		free(disk).filter(f -> options.shows(Layer.SYSTEM))
				.ifPresent(f -> slices.add(new Slice(Item.of(Kind.FREE, "free " + Sizes.rounded(f), disk.design(), "not in any partition: " + Sizes.exact(f)), "", Optional.empty())));
		return slices;
	}

	private Slice slice(EffectiveNode node, PlannedDisk disk, PlannedPartition partition) {
		Optional<Long> bytes = partition.isPlaced() ? Optional.of(partition.sectors() * disk.sectorSize().value()) : Optional.empty();
		Partition design = partition.design();
		List<String> tip = new ArrayList<>();
		tip.add("partition " + partition.number() + " of " + disk.device());
		if (partition.isPlaced()) {
			tip.add("sectors " + partition.start().get().value() + " to " + partition.end().get().value() + ", " + Sizes.exact(bytes.get()));
		}
		Optional<Item> use = systemUse(design, design.getMountPoint(), design.isSwap())
				.or(() -> mount(node, f -> f.device().value().equals(partition.device())));
		return new Slice(new Item(Kind.PARTITION, sized(partition.device(), bytes), false, design, tip), partition.device(), use);
	}

	private static Optional<Item> systemUse(EObject design, String mountPoint, boolean swap) {
		return mountPoint != null ? Optional.of(Item.of(Kind.MOUNT, mountPoint, design, "mounted at " + mountPoint))
				: swap ? Optional.of(Item.of(Kind.SWAP, "<swap>", design, "swap space")) : Optional.empty();
	}

	private Optional<Item> mount(EffectiveNode node, Predicate<ServiceFileSystem> which) {
		return fileSystems.stream().filter(which).findFirst()
				.map(f -> mount(node, f.mountPoint().value(), f.nodes(), f.resource().design(),
						f.type().value() + ", mounted where its service runs"));
	}

	private Item mount(EffectiveNode node, String point, List<EffectiveNode> reaching, EObject element, String tip) {
		Optional<EffectiveNode> home = mountHomes.of(point, reaching);
		List<Item> guests = mountHomes.guestsOn(point).stream().filter(g -> options.shows(Layer.GUESTS) && homes.isShownOn(g, node)).map(g -> guest(node, g)).toList();
		return new Item(Kind.MOUNT, point, home.filter(h -> h != node).isPresent(), element, home.isPresent() ? List.of(tip, "on one node at a time") : List.of(tip), guests);
	}

	/** Bytes outside all partitions, as far as everything is placed. */
	private Optional<Long> free(PlannedDisk disk) {
		// Without partitions, a disk may be used as a whole, or have some that the design does not list.
		boolean isBlank = disk.partitions().isEmpty() && disk.label().isSet() && !disk.shared().value() && !StorageGraph.of(cluster).isUsed(disk.design());
		if (!isBlank && !disk.isPlanned() || disk.lastUsable().isEmpty()) {
			return Optional.empty();
		}
		long sector = disk.sectorSize().value();
		long next = 0;
		long free = 0;
		for (PlannedPartition p : disk.partitions().stream().filter(p -> p.kind() != PartitionKind.LOGICAL).sorted(Comparator.comparing(p -> p.start().get().value())).toList()) {
			free += worth(p.start().get().value() - next, sector);
			next = p.end().get().value() + 1;
		}
		free += worth(disk.lastUsable().get() + 1 - next, sector);
		PlannedPartition extended = disk.partitions().stream().filter(p -> p.kind() == PartitionKind.EXTENDED).findFirst().orElse(null);
		if (extended != null) {
			next = extended.start().get().value();
			for (PlannedPartition p : disk.partitions().stream().filter(p -> p.kind() == PartitionKind.LOGICAL).sorted(Comparator.comparing(p -> p.start().get().value())).toList()) {
				free += worth(p.start().get().value() - next, sector);
				next = p.end().get().value() + 1;
			}
			free += worth(extended.end().get().value() + 1 - next, sector);
		}
		return free > 0 ? Optional.of(free) : Optional.empty();
	}

	private static long worth(long sectors, long sector) {
		return sectors * sector >= WORTH_SHOWING ? sectors * sector : 0;
	}

	private List<Chain> chains(EffectiveNode node) {
		List<Chain> chains = new ArrayList<>();
		for (ReplicatedResource resource : cluster.replication().resources()) {
			resource.volumes().stream().flatMap(v -> v.on(node).stream().map(d -> chain(node, resource, v, d))).flatMap(Optional::stream).forEach(chains::add);
		}
		for (EffectiveVolumeGroup group : cluster.volumes().groups()) {
			for (EffectivePhysicalVolume volume : group.physicalVolumes()) {
				if (volume.resource().isEmpty() && group.nodes().contains(node)
						&& (group.volumes().isEmpty() || group.volumes().stream().anyMatch(v -> cluster.volumes().existsOn(v, node)))) {
					chains.add(new Chain(Partitions.devicePath(volume.device().value()), Optional.empty(), Optional.empty(), Optional.of(lvm(group)), Optional.of(physical(volume)), Optional.of(item(group)),
							volumes(node, group, volume), Optional.empty()));
				}
			}
		}
		return chains;
	}

	/** A replica on a logical volume is drawn beside that volume instead. */
	private Optional<Chain> chain(EffectiveNode node, ReplicatedResource resource, ReplicaVolume volume, ReplicaDisk disk) {
		Optional<Item> bond = new ReplicationNetworks(cluster).of(disk.host()).map(n -> Item.of(Kind.BOND, n.linkTitle(), n.design(), "replicates over " + n.label().value()));
		Optional<EffectivePhysicalVolume> physical = physicalOn(node, resource, volume);
		Optional<EffectiveVolumeGroup> group = physical.map(this::groupOf);
		return disk.disk().filter(d -> backingVolume(disk).isEmpty()).map(d -> new Chain(d.value(), Optional.of(replica(resource, volume, disk)), bond,
				group.map(this::lvm), physical.map(StorageStacks::physical), group.map(StorageStacks::item),
				physical.map(p -> volumes(node, groupOf(p), p)).orElse(List.of()), user(node, resource, volume).filter(u -> group.isEmpty())));
	}

	/** Only in groups that are not on DRBD themselves, so that a circular design cannot be followed forever. */
	private Optional<EffectiveVolume> backingVolume(ReplicaDisk disk) {
		return disk.disk().flatMap(d -> cluster.volumes().at(d.value()))
				.filter(v -> cluster.volumes().groupOf(v).orElseThrow().physicalVolumes().stream().allMatch(p -> p.resource().isEmpty()));
	}

	private Optional<EffectivePhysicalVolume> physicalOn(EffectiveNode node, ReplicatedResource resource, ReplicaVolume volume) {
		return cluster.volumes().groups().stream().flatMap(g -> g.physicalVolumes().stream())
				.filter(p -> p.design().getResource() == resource.design() && volume == resource.volume() && groupOf(p).nodes().contains(node)).findFirst();
	}

	private EffectiveVolumeGroup groupOf(EffectivePhysicalVolume volume) {
		return cluster.volumes().of((VolumeGroup) volume.design().eContainer()).orElseThrow();
	}

	private Item replica(ReplicatedResource resource, ReplicaVolume volume, ReplicaDisk disk) {
		String peers = String.join(", ", resource.hosts().stream().filter(h -> h != disk.host()).map(h -> h.node().name().value()).toList());
		List<String> tip = new ArrayList<>(List.of("DRBD resource " + resource.name().value(), peers.isEmpty() ? "no peer" : "replicated with " + peers));
		disk.host().address().ifPresent(a -> tip.add(a.value() + ":" + disk.host().port().value()));
		disk.usableBytes().ifPresent(b -> tip.add("usable: " + Sizes.exact(b)));
		return new Item(Kind.DRBD, sized(volume.device().value(), disk.usableBytes()) + (disk.host().isDiskless() ? " diskless" : ""), false, resource.design(), tip);
	}

	/** The guest or file system directly on a DRBD device. */
	private Optional<Item> user(EffectiveNode node, ReplicatedResource resource, ReplicaVolume volume) {
		return cluster.guests().on(resource).filter(g -> options.shows(Layer.GUESTS) && homes.isShownOn(g, node)).map(g -> guest(node, g))
				.or(() -> mount(node, f -> resource.volumeAt(f.device().value()).filter(v -> v == volume).isPresent()));
	}

	Item lvm(EffectiveVolumeGroup group) {
		if (group.clustered().value()) {
			return Item.of(Kind.LVM, "Clustered LVM", group.design(), "shared through " + cluster.stack().programs().volumeLocks());
		}
		return Item.of(Kind.LVM, "LVM", group.design(), group.local() || group.nodes().size() < 2 ? "local to this node" : "active on one node at a time");
	}

	private static Item physical(EffectivePhysicalVolume volume) {
		return Item.of(Kind.PHYSICAL_VOLUME, "PV", volume.design(), "physical volume " + volume.device().value());
	}

	private static Item item(EffectiveVolumeGroup group) {
		return Item.of(Kind.VOLUME_GROUP, group.name().value(), group.design(), "volume group", group.preferred().map(p -> "normally used by " + p.value().name().value()).orElse(""));
	}

	/** Told once, at the group's first physical volume. */
	private List<Volume> volumes(EffectiveNode node, EffectiveVolumeGroup group, EffectivePhysicalVolume at) {
		return group.physicalVolumes().indexOf(at) > 0 ? List.of() : group.volumes().stream().filter(v -> cluster.volumes().existsOn(v, node)).map(v -> volume(node, v)).toList();
	}

	private Volume volume(EffectiveNode node, EffectiveVolume volume) {
		List<Item> users = new ArrayList<>();
		volume.gfs2().ifPresent(g -> users.add(Item.of(Kind.FILE_SYSTEM, "GFS2", volume.design(), "lock table " + g.lockTable().value(), g.journals().value() + " journals")));
		if (volume.gfs2().isEmpty()) {
			volume.fileSystem().ifPresent(f -> users.add(Item.of(Kind.FILE_SYSTEM, f.value(), volume.design())));
		}
		volume.mount().filter(m -> m.nodes().contains(node)).ifPresent(m -> users.add(
				mount(node, m.point().value(), m.nodes(), volume.design(), "mounted at " + m.point().value())));
		Optional.ofNullable(volumeMounts.get(volume.design())).ifPresent(fs -> users.add(mount(node,
				MountHomes.point(fs).orElseThrow(), volume.nodes(), fs.design(), "mounted where its service runs")));
		for (EffectiveGuest guest : cluster.guests().all()) {
			if (options.shows(Layer.GUESTS) && guest.disks().stream().anyMatch(d -> d.volume().filter(v -> v == volume).isPresent())
					&& homes.isShownOn(guest, node)) {
				users.add(guest(node, guest));
			}
		}
		List<Volume> inner = new ArrayList<>();
		cluster.volumes().replicaOn(volume).ifPresent(resource -> resource.volumes().forEach(v -> v.on(node)
				.filter(d -> backingVolume(d).filter(b -> b == volume).isPresent()).ifPresent(disk -> {
					users.add(replica(resource, v, disk));
					physicalOn(node, resource, v).ifPresentOrElse(p -> {
						users.add(item(groupOf(p)));
						inner.addAll(volumes(node, groupOf(p), p));
					}, () -> user(node, resource, v).ifPresent(users::add));
				})));
		String size = volume.size().value().option() + " " + volume.size().value().amount();
		String amount = Optional.ofNullable(volumeBytes.get(volume.design())).map(Sizes::rounded)
				.orElseGet(() -> Sizes.requested(volume));
		String label = options.sizes() ? volume.device().value() + " " + amount : volume.device().value();
		return new Volume(Item.of(Kind.VOLUME, label, volume.design(), "logical volume", "lvcreate " + size), users, inner);
	}

	private Item guest(EffectiveNode node, EffectiveGuest guest) {
		List<String> tip = List.of("guest, " + guest.memory().value() + " of memory, " + guest.cpus().value() + (guest.cpus().value() == 1 ? " CPU" : " CPUs"),
				homes.of(guest).map(h -> "normally runs on " + h.name().value()).orElse("runs anywhere"));
		return new Item(Kind.GUEST, homes.label(guest), homes.of(guest).filter(h -> h != node).isPresent(), guest.design(), tip);
	}

	private String sized(String label, Optional<Long> bytes) {
		return options.sizes() && bytes.isPresent() ? label + " " + Sizes.rounded(bytes.get()) : label;
	}
}
