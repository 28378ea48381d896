package org.clusterwright.dsl.validation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.PhysicalVolume;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.effective.BlockDevice;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Partitions;
import org.clusterwright.model.effective.PlannedArray;
import org.clusterwright.model.effective.ReplicaDisk;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.effective.Volumes;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EStructuralFeature;

/** Everything in a design that takes a block device of a node for itself, by whatever name it calls the device. */
final class DeviceUses {
	/** Meta-data of DRBD that share a device by an index are uses of parts of it. */
	enum Kind {
		ARRAY, GROUP, REPLICA, META_DATA, QUORUM_DISK, FILE_SYSTEM, GUEST, MOUNT
	}

	/** {@code path} is as written, {@code device} the one name that all its names stand for, with the index of meta-data that take only a part of it. */
	record Use(EffectiveNode node, Kind kind, String path, String device, String index, String user, EObject element, EStructuralFeature feature) {
		/** Whether both cannot have the device. */
		boolean excludes(Use other) {
			if (equals(other) || kind == Kind.MOUNT && other.kind == Kind.FILE_SYSTEM || !index.equals(other.index) && !index.isEmpty() && !other.index.isEmpty()) {
				return false;
			}
			// By one name of the device rgmanager itself sees to it: resource-collision.
			return !(kind == Kind.MOUNT && other.kind == Kind.MOUNT && path.equals(other.path) && user.split(" ")[0].equals(other.user.split(" ")[0]));
		}
	}

	private static final Pattern RAW_META_DISK = Pattern.compile("(?m)^[^#\"]*?\\b(?:flexible-)?meta-disk\\s+(/[^\\s;\\[]*)\\s*(?:\\[\\s*([0-9]+)\\s*\\])?\\s*;");

	private final EffectiveCluster cluster;
	private final List<Raw> raws;
	private final List<Use> uses = new ArrayList<>();
	/** Most paths are asked about for every node. */
	private final Map<String, String> devices = new HashMap<>();

	private DeviceUses(EffectiveCluster cluster) {
		this.cluster = cluster;
		raws = Statements.all(cluster.design(), Raw.class);
	}

	/** Those that were there first come first: the system and volumes with their contents, services that mount a device last. */
	static List<Use> of(Cluster design, EffectiveCluster cluster) {
		return cluster.theme(DeviceUses.class, () -> collect(design, cluster)).all();
	}

	private static DeviceUses collect(Cluster design, EffectiveCluster cluster) {
		DeviceUses all = new DeviceUses(cluster);
		all.arrays();
		List<VolumeGroup> groups = Statements.all(design, VolumeGroup.class);
		List<VolumeGroup> installed = groups.stream().filter(g -> cluster.volumes().of(g).filter(cluster.volumes()::isInstalled).isPresent()).toList();
		installed.forEach(all::group);
		cluster.replication().resources().forEach(all::replica);
		groups.stream().filter(g -> !installed.contains(g)).forEach(all::group);
		Statements.section(design, "quorumd").flatMap(q -> Settings.text(q, "device"))
				.ifPresent(d -> cluster.nodes().forEach(n -> all.add(n, Kind.QUORUM_DISK, d, "", "the quorum disk", d.origin().element())));
		cluster.services().defined().stream().filter(r -> r.type().equals("fs") || r.type().equals("clusterfs")).forEach(all::mount);
		cluster.guests().all().forEach(g -> g.disks().stream().filter(d -> d.replica().isPresent())
				.forEach(d -> cluster.nodes().forEach(n -> all.add(n, Kind.GUEST, d.device(), "", "guest " + g.name().value(), d.design()))));
		List<Use> uses = new ArrayList<>();
		all.uses.stream().map(Use::device).distinct().forEach(d -> cluster.volumes().at(d).ifPresent(v -> all.volume(v, uses)));
		all.uses.addAll(0, uses);
		return all;
	}

	private List<Use> all() {
		return Collections.unmodifiableList(uses);
	}

	private void add(EffectiveNode node, Kind kind, Effective<String> path, String index, String user, EObject owner) {
		EObject element = path.origin() instanceof Origin.Set set ? set.element() : owner;
		EStructuralFeature feature = path.origin() instanceof Origin.Set set ? set.feature() : Literals.NAMED__NAME;
		uses.add(new Use(node, kind, path.value(), device(cluster.partitions().of(node).device(path.value())
				.map(BlockDevice::path).orElse(path.value())), index, user, element, feature));
	}

	private String device(String path) {
		return devices.computeIfAbsent(path, this::resolve);
	}

	private String resolve(String path) {
		return cluster.volumes().at(path).map(v -> v.device().value()).or(() -> cluster.replication().at(path).flatMap(r -> r.volumeAt(path)).map(v -> v.device().value()))
				.orElseGet(() -> path.startsWith("/dev/md/") ? path.replaceFirst("^/dev/md/([0-9]+)$", "/dev/md$1") : path);
	}

	private void arrays() {
		for (EffectiveNode node : cluster.nodes()) {
			for (PlannedArray array : cluster.partitions().of(node).arrays()) {
				array.members().forEach(m -> uses.add(new Use(node, Kind.ARRAY, m.value(), device(m.value()), "", "array " + array.name(), array.design(), Literals.RAID_ARRAY__MEMBERS)));
			}
		}
	}

	private void replica(ReplicatedResource resource) {
		String name = resource.name().value();
		for (ReplicaDisk disk : resource.volumes().stream().flatMap(v -> v.disks().stream()).toList()) {
			disk.disk().ifPresent(d -> add(disk.host().node(), Kind.REPLICA, d, "", "DRBD resource " + name, resource.design()));
			disk.metaDevice().ifPresent(device -> metaDisk(disk.host().node(), disk.metaDisk().map(m -> device), disk.metaIndex().orElse(""), resource));
		}
		Statements.all(resource.design(), Raw.class).forEach(r -> metaDisks(r, resource));
		raws.stream().filter(r -> ("/etc/drbd.d/" + name + ".res").equals(r.getPath())).forEach(r -> metaDisks(r, resource));
	}

	private void metaDisks(Raw raw, ReplicatedResource resource) {
		Matcher meta = RAW_META_DISK.matcher(String.valueOf(raw.getText()));
		while (meta.find()) {
			String path = meta.group(1);
			String index = meta.group(2) == null ? "" : meta.group(2);
			resource.hosts().forEach(h -> metaDisk(h.node(), Effective.set(path, raw, Literals.RAW__TEXT), index, resource));
		}
	}

	private void metaDisk(EffectiveNode node, Effective<String> path, String index, ReplicatedResource resource) {
		add(node, Kind.META_DATA, path, index, "the metadata of " + resource.name().value(), resource.design());
	}

	private void group(VolumeGroup group) {
		for (PhysicalVolume volume : group.getPhysicalVolumes()) {
			Optional<DrbdResource> resource = Optional.ofNullable(volume.getResource());
			Optional<Effective<String>> path = resource.isPresent()
					? resource.flatMap(cluster.replication()::resource).map(r -> Effective.set(r.volume().device().value(), volume, Literals.PHYSICAL_VOLUME__RESOURCE))
					: Optional.ofNullable(volume.getDevice()).map(d -> Effective.set(Partitions.devicePath(d), volume, Literals.PHYSICAL_VOLUME__DEVICE));
			path.ifPresent(p -> cluster.nodes().forEach(n -> add(n, Kind.GROUP, p, "", "volume group " + group.getName(), volume)));
		}
	}

	/** Labels and UUIDs are no names of a device. */
	private void mount(EffectiveResource resource) {
		resource.parameter("device").filter(d -> d.value().value().startsWith("/"))
				.ifPresent(d -> cluster.nodes().forEach(n -> add(n, Kind.MOUNT, d.value(), "", resource.text(), resource.design())));
	}

	/** What a volume is for, where something else lies on it too. */
	private void volume(EffectiveVolume volume, List<Use> uses) {
		Optional<String> guest = cluster.guests().all().stream().filter(g -> g.disks().stream().anyMatch(d -> d.volume().filter(v -> v.design() == volume.design()).isPresent())).findFirst()
				.map(g -> "guest " + g.name().value());
		boolean swap = guest.isEmpty() && volume.isSwap() && cluster.volumes().isInstalled(volume);
		Optional<String> user = guest.or(() -> volume.fileSystem().map(f -> f.value() + " " + Volumes.fileSystemName(volume))).or(() -> Optional.of("the nodes' swap").filter(s -> swap));
		String device = volume.device().value();
		user.ifPresent(u -> volume.nodes()
				.forEach(n -> uses.add(new Use(n, guest.isPresent() || swap ? Kind.GUEST : Kind.FILE_SYSTEM, device, device, "", u, volume.design(), Literals.NAMED__NAME))));
	}
}
