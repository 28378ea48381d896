package org.clusterwright.model.effective;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.GuestDisk;
import org.clusterwright.model.design.GuestNic;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.values.Mac;
import org.clusterwright.model.values.Size;

/** The guests, and where their definitions lie. */
public final class Guests {
	private static final Pattern DIRECTORY = Pattern.compile("(?:/[A-Za-z0-9_][A-Za-z0-9_.+-]{0,199}){1,20}");

	private final EffectiveCluster cluster;
	private final List<EffectiveGuest> guests = new ArrayList<>();
	private final Map<Guest, EffectiveGuest> byDesign = new HashMap<>();
	private final Map<DrbdResource, EffectiveGuest> byReplica = new HashMap<>();
	private final Set<Mac> taken = new HashSet<>();
	private final Map<String, Effective<String>> directories = new HashMap<>();

	Guests(EffectiveCluster cluster) {
		this.cluster = cluster;
		List<Guest> designs = Statements.all(cluster.design(), Guest.class);
		designs.forEach(g -> Statements.all(g, GuestNic.class).forEach(n -> take(n.getMac())));
		cluster.nodes().forEach(n -> Statements.all(n.design(), Nic.class).forEach(c -> take(c.getMac())));
		for (Guest guest : designs) {
			EffectiveGuest effective = effective(guest);
			guests.add(effective);
			byDesign.put(guest, effective);
			effective.disks().forEach(d -> d.replica().ifPresent(r -> byReplica.putIfAbsent(r.design(), effective)));
		}
	}

	/** In the author's order. */
	public List<EffectiveGuest> all() {
		return Collections.unmodifiableList(guests);
	}

	public Optional<EffectiveGuest> of(Guest design) {
		return Optional.ofNullable(byDesign.get(design));
	}

	/** The directory of the libvirt definitions, on the shared file system: what rgmanager's vm resources name as their path. */
	public Effective<String> definitions() {
		return below("definitions");
	}

	/** The directory of one guest's definition. */
	public Effective<String> definitions(Guest guest) {
		return Optional.ofNullable(guest).flatMap(g -> Settings.text(g, "defined-in")).filter(d -> isDirectory(d.value())).orElseGet(this::definitions);
	}

	/** The directory of one guest's image files. */
	public Effective<String> images(Guest guest) {
		return Settings.text(guest, "images-in").filter(d -> isDirectory(d.value())).orElseGet(() -> below("images"));
	}

	/** The volumes that hold a guest's disks, directly or as files on GFS2. */
	public List<EffectiveVolume> volumesOf(EffectiveGuest guest) {
		return Stream.concat(guest.disks().stream().flatMap(d -> d.volume().stream()), guest.diskPaths().stream().flatMap(p -> holder(p).stream())).distinct().toList();
	}

	private Optional<EffectiveVolume> holder(Effective<String> path) {
		return cluster.volumes().at(path.value()).or(() -> cluster.volumes().sharedAt(path.value()));
	}

	/** Whether definitions and images can be written to this path. */
	public static boolean isDirectory(String path) {
		return DIRECTORY.matcher(path).matches();
	}

	/** Whether the design has nothing but the name of a guest that the cluster manages. Its definition on the nodes must not be replaced. */
	public boolean isOnlyNamed(Guest guest) {
		return guest.getStatements().isEmpty() && cluster.theme(ManagedNames.class, () -> new ManagedNames(cluster.services()
				.all().stream().filter(EffectiveService::isVm).map(s -> s.name().value()).collect(Collectors.toSet())))
				.names().contains(guest.getName());
	}

	/** Checks ask for every guest, so the names are collected once. */
	private record ManagedNames(Set<String> names) {
	}

	/** The guest that uses a DRBD resource directly. */
	public Optional<EffectiveGuest> on(ReplicatedResource resource) {
		return Optional.ofNullable(byReplica.get(resource.design()));
	}

	/** The guests that get a definition and an installation script. */
	public List<EffectiveGuest> described() {
		return guests.stream().filter(g -> !isOnlyNamed(g.design())).toList();
	}

	/** The directory of the scripts that install the guests. */
	public Effective<String> provision() {
		return below("provision");
	}

	/** The directory of installation images. */
	public Effective<String> files() {
		return below("files");
	}

	/** Where the shared file system is mounted; a directory on each node where the design has none. */
	public Effective<String> sharedDirectory() {
		return cluster.volumes().shared().flatMap(EffectiveVolume::mount).map(EffectiveMount::point)
				.orElseGet(() -> Effective.byDefault(cluster.stack().storageTools().guestDirectory(), cluster.design(), "the design has no shared file system"));
	}

	private Effective<String> below(String name) {
		return directories.computeIfAbsent(name, this::belowShared);
	}

	private Effective<String> belowShared(String name) {
		Effective<String> shared = sharedDirectory();
		String directory = (shared.value().endsWith("/") ? shared.value() : shared.value() + "/") + name;
		return Effective.derived(directory, shared.origin().element(), "a directory on the shared file system", shared.origin());
	}

	private void take(Mac mac) {
		if (mac != null) {
			taken.add(mac);
		}
	}

	private EffectiveGuest effective(Guest guest) {
		Effective<String> name = Effective.set(guest.getName() == null ? "" : guest.getName(), guest, DesignPackage.Literals.NAMED__NAME);
		Effective<String> uuid = Settings.text(guest, "uuid")
				.orElseGet(() -> Effective.derived(UUID.nameUUIDFromBytes(identity(name)).toString(), guest, "the cluster and guest names", cluster.name().origin(),
						name.origin()));
		Effective<Size> memory = Settings.parsed(guest, "memory", Size::parse).orElseGet(() -> Effective.byDefault(Size.ofBytes(Size.GIB), guest, "Clusterwright's default"));
		Effective<Long> cpus = Settings.parsed(guest, "cpus", Long::valueOf).orElseGet(() -> Effective.byDefault(1L, guest, "virt-install(1): one CPU"));
		List<EffectiveGuest.Disk> disks = disks(guest);
		List<EffectiveNode> nodes = reach(guest, disks);
		return new EffectiveGuest(cluster.catalog(), cluster.stack().storageTools().libvirt(), guest, name, uuid, memory, cpus, disks, nics(guest, name), nodes, preferred(guest, disks));
	}

	private byte[] identity(Effective<String> guest) {
		return (cluster.name().value() + "/" + guest.value()).getBytes(StandardCharsets.UTF_8);
	}

	private List<EffectiveGuest.Disk> disks(Guest guest) {
		String prefix = switch (Settings.text(guest, "disk-bus").map(Effective::value).orElse("virtio")) {
			case "ide" -> "hd";
			case "scsi", "sata" -> "sd";
			default -> "vd";
		};
		List<EffectiveGuest.Disk> disks = new ArrayList<>();
		Setting images = Settings.find(guest, "image").orElse(null);
		for (Statement statement : guest.getStatements()) {
			Supplier<Effective<String>> target = () -> Effective.derived(prefix + letters(disks.size()), statement, "the disk's position in the guest");
			if (statement instanceof GuestDisk disk && !disk.isState()) {
				addDevices(disk, target, disks);
			} else if (statement == images) {
				addImages(guest, images, target, disks);
			}
		}
		Statements.all(guest, GuestDisk.class).stream().filter(GuestDisk::isState).forEach(
				disk -> addDevices(disk, () -> Effective.derived("UEFI and TPM", disk, "it is no disk of the guest"), disks));
		return disks;
	}

	private void addDevices(GuestDisk disk, Supplier<Effective<String>> target, List<EffectiveGuest.Disk> disks) {
		Optional<ReplicatedResource> replica = cluster.replication().resource(disk.getResource());
		if (replica.isPresent()) {
			replica.get().volumes().forEach(v -> disks.add(new EffectiveGuest.Disk(disk, Optional.empty(), replica, Optional.empty(),
					Effective.set(v.device().value(), disk, DesignPackage.Literals.GUEST_DISK__RESOURCE), target.get())));
			return;
		}
		Optional<EffectiveVolume> volume = Optional.ofNullable(disk.getVolume()).flatMap(cluster.volumes()::of);
		Effective<String> device = volume.map(v -> Effective.set(v.device().value(), disk, DesignPackage.Literals.GUEST_DISK__VOLUME))
				.orElseGet(() -> Effective.derived("", disk, "unknown volume"));
		disks.add(new EffectiveGuest.Disk(disk, volume, replica, Optional.empty(), device, target.get()));
	}

	private void addImages(Guest guest, Setting images, Supplier<Effective<String>> target, List<EffectiveGuest.Disk> disks) {
		Effective<String> format = Settings.text(guest, "image-format").orElseGet(() -> Effective.byDefault("qcow2", guest, "Clusterwright's default"));
		Effective<String> directory = images(guest);
		ValueType type = cluster.catalog().spec(guest, "image").orElseThrow().type();
		int number = 0;
		for (Effective<String> size : Settings.list(guest, "image")) {
			String path = directory.value() + "/" + imageName(guest).value() + "-disk" + ++number + (format.value().equals("raw") ? ".img" : ".qcow2");
			if (type.accepts(size.value())) {
				disks.add(new EffectiveGuest.Disk(images, Optional.empty(), Optional.empty(), Optional.of(new EffectiveGuest.Image(size.map(Size::parse), format)),
						Effective.derived(path, images, "the guest's name and the image's position", directory.origin()), target.get()));
			}
		}
	}

	/** What the names of a guest's image files begin with. */
	public Effective<String> imageName(Guest guest) {
		return Settings.text(guest, "image-name")
				.filter(name -> cluster.catalog().spec(guest, "image-name").orElseThrow().type().accepts(name.value()))
				.orElseGet(() -> Effective.derived(String.valueOf(guest.getName()), guest, "the guest's name"));
	}

	/** a to z, then aa, ab. */
	private static String letters(int position) {
		return (position < 26 ? "" : letters(position / 26 - 1)) + (char) ('a' + position % 26);
	}

	private List<EffectiveNode> reach(Guest guest, List<EffectiveGuest.Disk> disks) {
		List<EffectiveNode> nodes = new ArrayList<>(cluster.nodes());
		List<Effective<String>> paths = new ArrayList<>(RawDisks.paths(guest));
		for (EffectiveGuest.Disk disk : disks) {
			disk.image().ifPresent(image -> paths.add(disk.device()));
			disk.volume().ifPresent(v -> nodes.retainAll(v.nodes()));
			disk.replica().ifPresent(r -> nodes.retainAll(cluster.volumes().nodesOf(r.design())));
		}
		for (Effective<String> path : paths) {
			holder(path).ifPresent(v -> nodes.retainAll(v.mount().map(EffectiveMount::nodes).orElse(v.nodes())));
			cluster.replication().at(path.value()).ifPresent(r -> nodes.retainAll(cluster.volumes().nodesOf(r.design())));
		}
		return List.copyOf(nodes);
	}

	private Optional<Effective<EffectiveNode>> preferred(Guest guest, List<EffectiveGuest.Disk> disks) {
		if (guest.getPrefers() != null) {
			return cluster.node(guest.getPrefers()).map(n -> Effective.set(n, guest, DesignPackage.Literals.GUEST__PREFERS));
		}
		return disks.stream().flatMap(d -> d.volume().stream()).findFirst().flatMap(cluster.volumes()::groupOf).flatMap(EffectiveVolumeGroup::preferred)
				.map(n -> Effective.derived(n.value(), guest, "the preferred node of its volume group", n.origin()));
	}

	private List<EffectiveGuest.Nic> nics(Guest guest, Effective<String> name) {
		List<EffectiveGuest.Nic> nics = new ArrayList<>();
		for (GuestNic nic : Statements.all(guest, GuestNic.class)) {
			String bridge = nic.getBridge() == null || nic.getBridge().getName() == null ? "" : nic.getBridge().getName();
			Effective<Mac> mac = nic.getMac() != null ? Effective.set(nic.getMac(), nic, DesignPackage.Literals.GUEST_NIC__MAC)
					: Effective.derived(free(name, nics.size()), nic, "52:54:00 plus a hash of the cluster and guest names", name.origin());
			nics.add(new EffectiveGuest.Nic(nic, Effective.set(bridge, nic, DesignPackage.Literals.GUEST_NIC__BRIDGE), mac));
		}
		return nics;
	}

	/** Of KVM's range, by a hash (FNV-1a) of the names, so that a new guest changes no other's; the next free one where two hashes meet. */
	private Mac free(Effective<String> guest, int position) {
		int hash = 0x811c9dc5;
		for (byte b : identity(guest)) {
			hash = (hash ^ b & 0xff) * 0x01000193;
		}
		int number = ((hash >>> 24 ^ hash) & 0xffffff) + position;
		Mac mac;
		do {
			mac = new Mac(HexFormat.ofDelimiter(":").formatHex(new byte[] { 0x52, 0x54, 0, (byte) (number >> 16), (byte) (number >> 8), (byte) number }));
			number++;
		} while (!taken.add(mac));
		return mac;
	}

	/** The guest that a service runs. */
	public Optional<EffectiveGuest> runBy(EffectiveService service) {
		return service.guest().flatMap(this::of);
	}
}
