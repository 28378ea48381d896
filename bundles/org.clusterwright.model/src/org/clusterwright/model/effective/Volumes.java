package org.clusterwright.model.effective;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.design.Amount;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.GuestDisk;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.PercentAmount;
import org.clusterwright.model.design.PercentBase;
import org.clusterwright.model.design.PhysicalVolume;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.SectorAmount;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.SizeAmount;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.values.Size;
import org.eclipse.emf.ecore.EObject;

/** Volume groups, logical volumes and the file systems on them. */
public final class Volumes {

	private static final Pattern VOLUME_PATH = Pattern.compile("/dev/(?!(disk|mapper|md|drbd|cciss|zvol|rbd)/)[^/]+/[^/]+");

	/** The options of the tutorial's fstab line. */
	private static final String MOUNT_OPTIONS = "rw,suid,dev,exec,nouser,async";

	private final EffectiveCluster cluster;
	private final List<EffectiveVolumeGroup> groups = new ArrayList<>();
	private final Map<VolumeGroup, EffectiveVolumeGroup> byDesign = new HashMap<>();
	private final Map<LogicalVolume, EffectiveVolume> volumes = new LinkedHashMap<>();
	private final Map<String, EffectiveVolume> gfs2 = new HashMap<>();
	private final Map<DrbdResource, Effective<String>> devices = new HashMap<>();
	private final Map<String, EffectiveVolume> byPath = new HashMap<>();
	private final Set<LogicalVolume> guestDisks = new HashSet<>();
	private final Map<LogicalVolume, ReplicatedResource> replicas = new HashMap<>();
	/** Null until it is asked for: every guest asks. */
	private Optional<EffectiveVolume> shared;

	Volumes(EffectiveCluster cluster) {
		this.cluster = cluster;
		cluster.replication().resources().forEach(r -> devices.put(r.design(), r.volume().device()));
		Statements.all(cluster.design(), Guest.class).forEach(g -> Statements.all(g, GuestDisk.class).forEach(d -> guestDisks.add(d.getVolume())));
		for (VolumeGroup group : Statements.all(cluster.design(), VolumeGroup.class)) {
			EffectiveVolumeGroup effective = effective(group);
			groups.add(effective);
			byDesign.put(group, effective);
			for (EffectiveVolume volume : effective.volumes()) {
				volumes.put(volume.design(), volume);
				byPath.putIfAbsent(volume.device().value(), volume);
				byPath.putIfAbsent("/dev/mapper/" + volume.group().value().replace("-", "--") + "-" + volume.name().value().replace("-", "--"), volume);
				volume.gfs2().ifPresent(g -> gfs2.putIfAbsent(g.name().value(), volume));
			}
		}
		for (ReplicatedResource resource : cluster.replication().resources()) {
			resource.volumes().stream().flatMap(v -> v.disks().stream()).flatMap(d -> Stream.concat(d.disk().map(Effective::value).stream(), d.metaDevice().stream()))
					.forEach(path -> at(path).ifPresent(v -> replicas.putIfAbsent(v.design(), resource)));
		}
	}

	/** In the author's order. */
	public List<EffectiveVolumeGroup> groups() {
		return List.copyOf(groups);
	}

	public Optional<EffectiveVolumeGroup> of(VolumeGroup design) {
		return Optional.ofNullable(byDesign.get(design));
	}

	public Optional<EffectiveVolume> of(LogicalVolume design) {
		return Optional.ofNullable(volumes.get(design));
	}

	/** The DRBD resource that keeps its data or metadata on a volume. */
	public Optional<ReplicatedResource> replicaOn(EffectiveVolume volume) {
		return Optional.ofNullable(replicas.get(volume.design()));
	}

	/** A volume below DRBD exists only on the nodes that keep a copy of the resource. */
	public boolean existsOn(EffectiveVolume volume, EffectiveNode node) {
		return volume.nodes().contains(node) && replicaOn(volume).stream().allMatch(r -> r.hosts().stream().anyMatch(h -> h.node() == node && !h.isDiskless()));
	}

	public boolean isBelowDrbd(EffectiveVolume volume) {
		return replicas.containsKey(volume.design());
	}

	/** The group of a volume. */
	public Optional<EffectiveVolumeGroup> groupOf(EffectiveVolume volume) {
		return volume.design().eContainer() instanceof VolumeGroup group ? of(group) : Optional.empty();
	}

	/** Whether the group is the operating system's: its installer makes it, and no step does. */
	public boolean isInstalled(EffectiveVolumeGroup group) {
		for (EffectiveNode node : group.nodes()) {
			if (!cluster.partitions().of(node).system().isOn(group.design())) {
				return false;
			}
		}
		return !group.nodes().isEmpty();
	}

	/** Whether the installer makes the volume: all of the system's group but the disks of guests and DRBD. */
	public boolean isInstalled(EffectiveVolume volume) {
		return groupOf(volume).filter(this::isInstalled).isPresent() && !guestDisks.contains(volume.design())
				&& !(isBelowDrbd(volume) && cluster.stack().storageTools().backingStep());
	}

	/** The volume with the GFS2 file system of a name: what {@code start clusterfs NAME} of a service means. */
	public Optional<EffectiveVolume> gfs2(String name) {
		return Optional.ofNullable(gfs2.get(name));
	}

	/** All volumes, group by group. */
	public List<EffectiveVolume> all() {
		return List.copyOf(volumes.values());
	}

	/** The GFS2 file system that the whole cluster shares: the first that is mounted somewhere. The guests' definitions lie there. */
	public Optional<EffectiveVolume> shared() {
		if (shared == null) {
			shared = volumes.values().stream().filter(v -> v.gfs2().isPresent() && v.mount().isPresent()).findFirst();
		}
		return shared;
	}

	/** The GFS2 file system that a path lies in; the innermost, if they are nested. */
	public Optional<EffectiveVolume> sharedAt(String path) {
		return volumes.values().stream().filter(v -> v.gfs2().isPresent() && v.mount().filter(m -> m.holds(path)).isPresent())
				.max(Comparator.comparingInt(v -> v.mount().orElseThrow().point().value().length()));
	}

	/** Whether a service of rgmanager mounts the file system. */
	public boolean startedByService(EffectiveVolume volume) {
		return cluster.services().mounts(volume);
	}

	/** The volume of a device's path: /dev/GROUP/VOLUME or the device mapper's name. */
	public Optional<EffectiveVolume> at(String device) {
		return Optional.ofNullable(byPath.get(device));
	}

	/** Whether a path has the form /dev/GROUP/VOLUME, but the design has no such volume: the administrator creates it. */
	public boolean isUndeclared(String device) {
		return VOLUME_PATH.matcher(device).matches() && at(device).isEmpty();
	}

	/** The undeclared volumes that DRBD or a service's file system lies on. */
	public List<String> undeclared() {
		Stream<Effective<String>> backing = cluster.replication().resources().stream().flatMap(r -> r.volumes().stream()).flatMap(v -> v.disks().stream()).flatMap(d -> d.disk().stream());
		return Stream.concat(backing, ServiceFileSystem.all(cluster).stream().map(ServiceFileSystem::device)).map(Effective::value).filter(this::isUndeclared).distinct().toList();
	}

	/** The name by which services know the file system on a volume. */
	public static String fileSystemName(EffectiveVolume volume) {
		return volume.gfs2().map(g -> g.name().value()).orElse(volume.name().value());
	}

	/** The nodes that have a copy of a DRBD resource: its hosts, or all nodes while they are not said. */
	public List<EffectiveNode> nodesOf(DrbdResource resource) {
		List<EffectiveNode> hosts = cluster.replication().resource(resource).stream().flatMap(r -> r.hosts().stream()).map(ReplicaHost::node).toList();
		return hosts.isEmpty() ? cluster.nodes() : cluster.nodes().stream().filter(hosts::contains).toList();
	}

	private EffectiveVolumeGroup effective(VolumeGroup group) {
		List<EffectivePhysicalVolume> physical = group.getPhysicalVolumes().stream().map(this::effective).flatMap(Optional::stream).toList();
		List<EffectiveNode> nodes = reach(physical);
		Effective<Boolean> clustered = Settings.flag(group, "clustered")
				.orElseGet(() -> group.isLocal() ? Effective.set(false, group, DesignPackage.Literals.VOLUME_GROUP__LOCAL)
						: shared(physical, nodes, group));
		Effective<Size> extent = extentSize(group);
		Effective<String> name = name(group.getName(), group);
		Optional<Effective<EffectiveNode>> preferred = Optional.ofNullable(group.getPrefers()).flatMap(cluster::node)
				.map(n -> Effective.set(n, group, DesignPackage.Literals.VOLUME_GROUP__PREFERS));
		List<EffectiveVolume> inside = Statements.all(group, LogicalVolume.class).stream().map(v -> effective(v, name, clustered, nodes)).toList();
		return new EffectiveVolumeGroup(group, name, group.isLocal(), clustered, extent, physical, nodes, preferred, inside);
	}

	private Effective<Boolean> shared(List<EffectivePhysicalVolume> physical, List<EffectiveNode> nodes, VolumeGroup group) {
		if (nodes.size() > 1 && cluster.stack().storageTools().systemIds() && physical.stream().allMatch(p -> p.resource().isEmpty()) && belongsToOneService(group)) {
			return Effective.derived(false, group, "a service activates the group on one node at a time");
		}
		boolean moves = physical.stream().flatMap(p -> p.resource().stream()).anyMatch(this::moves);
		return Effective.derived(nodes.size() > 1 && !moves, group,
				nodes.size() < 2 ? "only one node has access to the group" : moves ? "a service promotes DRBD on one node at a time" : "several nodes have access to the group");
	}

	/** Whether one resource of one service activates the whole group, and nothing else has a use for it. */
	private boolean belongsToOneService(VolumeGroup group) {
		List<LogicalVolume> inside = Statements.all(group, LogicalVolume.class);
		if (inside.stream().anyMatch(v -> v.getGfs2() != null || guestDisks.contains(v))) {
			return false;
		}
		List<Service> services = Statements.all(cluster.design(), Service.class);
		List<Block> activations = services.stream().flatMap(s -> activations(s, group)).toList();
		List<ResourceStatement> stated = StatedValues.primitives(cluster.design(), "LVM-activate")
				.filter(r -> StatedValues.value(r, "params", "vgname").filter(n -> n.value().equals(group.getName())).isPresent()).toList();
		if (!stated.isEmpty()) {
			return stated.stream().noneMatch(r -> StatedValues.isCloned(r)
					|| StatedValues.value(r, "params", "vg_access_mode").filter(mode -> mode.value().equals("lvmlockd")).isPresent());
		}
		return activations.size() == 1 && (inside.size() < 2 || Settings.find(activations.getFirst(), "lv-name").isEmpty())
				&& services.stream().filter(Service::isPerNode).flatMap(s -> activations(s, group)).findAny().isEmpty();
	}

	/** The definitions of the resources in a block that activate a group. From the design, because the effective services depend on the volumes. */
	private Stream<Block> activations(Block block, VolumeGroup group) {
		return Statements.all(block, ServiceResource.class).stream().flatMap(r -> {
			Stream<Block> shared = Statements.all(cluster.design(), ResourceDefinition.class).stream()
					.filter(d -> "lvm".equals(d.getType()) && Objects.equals(d.getName(), r.getName())).map(Block.class::cast);
			Stream<Block> own = "lvm".equals(r.getType()) ? Stream.concat(Stream.of(r), shared) : Stream.empty();
			return Stream.concat(own.filter(b -> Settings.text(b, "vg-name").filter(n -> n.value().equals(group.getName())).isPresent()).limit(1), activations(r, group));
		});
	}

	/** Whether a DRBD resource has one Primary, which a service of rgmanager makes it. */
	private boolean moves(DrbdResource resource) {
		return cluster.replication().resource(resource).filter(r -> !cluster.replication().isDualPrimary(r)).isPresent()
				&& (Statements.all(cluster.design(), Service.class).stream().anyMatch(s -> starts(s, "drbd"))
						|| StatedValues.primitives(cluster.design(), "drbd").findAny().isPresent());
	}

	private static boolean starts(Block block, String type) {
		return Statements.all(block, ServiceResource.class).stream().anyMatch(r -> type.equals(r.getType()) || starts(r, type));
	}

	private static Effective<String> name(String name, EObject element) {
		return Effective.set(name == null ? "" : name, element, DesignPackage.Literals.NAMED__NAME);
	}

	private Optional<EffectivePhysicalVolume> effective(PhysicalVolume volume) {
		if (volume.getResource() != null) {
			return Optional.ofNullable(devices.get(volume.getResource())).map(d -> new EffectivePhysicalVolume(volume, d, Optional.of(volume.getResource())));
		}
		return Optional.ofNullable(volume.getDevice()).map(cluster.partitions()::stablePath)
				.map(d -> new EffectivePhysicalVolume(volume, Effective.set(d, volume, DesignPackage.Literals.PHYSICAL_VOLUME__DEVICE), Optional.empty()));
	}

	private List<EffectiveNode> reach(List<EffectivePhysicalVolume> physical) {
		Set<EffectiveNode> nodes = new LinkedHashSet<>(cluster.nodes());
		for (EffectivePhysicalVolume volume : physical) {
			volume.resource().ifPresent(r -> nodes.retainAll(new HashSet<>(nodesOf(r))));
		}
		return List.copyOf(nodes);
	}

	private EffectiveVolume effective(LogicalVolume volume, Effective<String> group, Effective<Boolean> clustered, List<EffectiveNode> nodes) {
		Effective<String> name = name(volume.getName(), volume);
		Effective<String> device = Effective.derived("/dev/" + group.value() + "/" + name.value(), volume, "the volume's name in its group", group.origin(), name.origin());
		Optional<EffectiveGfs2> fileSystem = volume.getGfs2() == null ? Optional.empty() : Optional.of(gfs2(volume, name, clustered, nodes));
		Optional<Effective<String>> type = fileSystem.isPresent() ? Optional.of(Effective.set("gfs2", volume, DesignPackage.Literals.LOGICAL_VOLUME__GFS2))
				: Optional.ofNullable(volume.getFileSystem()).map(t -> Effective.set(t, volume, DesignPackage.Literals.LOGICAL_VOLUME__FILE_SYSTEM));
		Optional<EffectiveMount> mount = volume.getMountPoint() == null ? Optional.empty() : Optional.of(mount(volume, fileSystem.isPresent(), nodes));
		return new EffectiveVolume(volume, name, group, device, size(volume), type, fileSystem, mount, nodes);
	}

	static Effective<Size> extentSize(VolumeGroup group) {
		return Settings.parsed(group, "extent-size", Size::parse).orElseGet(() -> Effective.byDefault(Size.ofBytes(4 * Size.MIB), group, "vgcreate(8) -s"));
	}

	static Effective<VolumeSize> size(LogicalVolume volume) {
		Amount amount = volume.getAmount();
		VolumeSize size = switch (amount) {
			case SizeAmount s when s.getSize() != null -> VolumeSize.ofBytes(s.getSize().bytes());
			case SectorAmount s when s.getSectors() != null && s.getSectors() < Long.MAX_VALUE / 512 -> VolumeSize.ofBytes(s.getSectors() * 512);
			case PercentAmount p when p.getPercent() != null && p.getBase() == PercentBase.GROUP -> VolumeSize.ofGroup(p.getPercent().value());
			case PercentAmount p when p.getPercent() != null -> VolumeSize.ofFree(p.getPercent().value());
			case null, default -> VolumeSize.ofFree(100);
		};
		return amount == null ? Effective.byDefault(size, volume, "no size is set") : Effective.set(size, volume, DesignPackage.Literals.LOGICAL_VOLUME__AMOUNT);
	}

	private EffectiveGfs2 gfs2(LogicalVolume volume, Effective<String> lv, Effective<Boolean> clustered, List<EffectiveNode> nodes) {
		Effective<String> name = volume.getGfs2().getName() != null ? Effective.set(volume.getGfs2().getName(), volume.getGfs2(), DesignPackage.Literals.GFS2__NAME)
				: Effective.derived(lv.value().startsWith("lv_") ? lv.value().substring(3) : lv.value(), volume, "the volume's name without lv_", lv.origin());
		boolean alone = nodes.size() < 2 && !clustered.value();
		Effective<String> protocol = Settings.text(volume, "lock-protocol").orElseGet(
				() -> Effective.derived(alone ? "lock_nolock" : "lock_dlm", volume, alone ? "only one node has access to the volume" : "the nodes coordinate locks through DLM", clustered.origin()));
		Effective<String> table = Settings.text(volume, "lock-table").orElseGet(() -> Effective.derived(cluster.name().value() + ":" + name.value(), volume,
				"the cluster and file system names", cluster.name().origin(), name.origin()));
		Effective<Long> journals = Settings.parsed(volume, "journals", Long::valueOf)
				.orElseGet(() -> Effective.derived(Math.max(1L, nodes.size()), volume, "one journal for each node that mounts the file system"));
		return new EffectiveGfs2(name, protocol, table, journals, size(volume, "journal-size"), size(volume, "block-size"), size(volume, "resource-group-size"),
				size(volume, "quota-change-size"));
	}

	private static Optional<Effective<Size>> size(LogicalVolume volume, String key) {
		return Settings.parsed(volume, key, Size::parse);
	}

	private EffectiveMount mount(LogicalVolume volume, boolean shared, List<EffectiveNode> nodes) {
		Effective<String> point = Effective.set(volume.getMountPoint(), volume, DesignPackage.Literals.LOGICAL_VOLUME__MOUNT_POINT);
		List<Effective<String>> written = Settings.list(volume, "mount-options");
		Effective<String> options = written.isEmpty() ? Effective.byDefault(MOUNT_OPTIONS, volume, "mount(8)")
				: new Effective<>(String.join(",", written.stream().map(Effective::value).toList()), written.get(0).origin());
		Effective<EffectiveMount.Owner> owner = Settings.text(volume, "mounted-by")
				.map(t -> t.map(o -> o.equals("init") ? EffectiveMount.Owner.BOOT : EffectiveMount.Owner.SERVICE))
				.orElseGet(() -> shared ? Effective.derived(EffectiveMount.Owner.SERVICE, volume, cluster.stack().programs().services() + "'s services mount GFS2 after DRBD and " + cluster.stack().programs().volumeLocks())
						: Effective.derived(EffectiveMount.Owner.BOOT, volume, "a single-node file system is mounted at boot"));
		return new EffectiveMount(point, options, owner, nodes);
	}
}
