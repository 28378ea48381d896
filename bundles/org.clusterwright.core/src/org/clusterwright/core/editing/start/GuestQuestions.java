package org.clusterwright.core.editing.start;

import static org.clusterwright.core.editing.start.Elements.MAKE;
import static org.clusterwright.core.editing.start.Elements.named;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.clusterwright.core.editing.edits.StorageEdits;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.Amount;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Bridge;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DrbdPeer;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.GuestDisk;
import org.clusterwright.model.design.GuestNic;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.PhysicalVolume;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.SizeAmount;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.edit.DrbdDefaults;
import org.clusterwright.model.edit.GuestServices;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.Names;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.GuestEndpoint;
import org.clusterwright.model.effective.NetworkOwner;
import org.clusterwright.model.effective.RaceWinners;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Counts;
import org.clusterwright.model.values.Mac;

/** Guests and the storage under them. */
final class GuestQuestions {
	static final String STORAGE = "guest-storage";
	static final String IMAGES = "images";
	private static final String LIBVIRT_IMAGES = "/var/lib/libvirt/images";
	private static final int MOST_GUESTS = 16;
	private static final int FILER_DISTANCE = 39;
	private static final String SHARED = "shared";

	/** A volume group for guests, and the nodes that can reach it. */
	private record Pool(VolumeGroup group, List<Node> hosts) {
	}

	private record Row(String id, Guest guest, LogicalVolume volume, Node home, String address,
			List<String> ports) {
	}

	private final Interview ask;
	private final Cluster cluster;
	private final NetworkQuestions networks;
	private final Network lan;
	private final StorageQuestions storage;
	private final List<Node> nodes;

	GuestQuestions(Interview ask, Cluster cluster, NetworkQuestions networks, StorageQuestions storage) {
		this.ask = ask;
		this.cluster = cluster;
		this.networks = networks;
		this.lan = networks.lan();
		this.storage = storage;
		nodes = Statements.all(cluster, Node.class);
	}

	void onLocalDisks() {
		if (storage.isReplicated() && ask.choice(STORAGE, "resources", List.of("resources", IMAGES)).equals(IMAGES)) {
			inStores();
		} else {
			onOwnResources();
		}
	}

	/** The guests of each node are files on one file system, and fail over with it. */
	private void inStores() {
		List<Row> rows = new ArrayList<>();
		guests(1, LIBVIRT_IMAGES, rows::add);
		List<Node> homes = nodes.stream().filter(node -> rows.stream().anyMatch(row -> row.home() == node)).toList();
		List<String> partitions = homes.size() == 1 ? List.of(storage.allocate(MAKE.createRestAmount(), "size")) : storage.divide(homes.size());
		String type = ask.choice("fstype", Stacks.of(cluster).conventions().fileSystem(), List.of("xfs", "ext4"));
		Map<Node, Service> stores = new HashMap<>();
		homes.forEach(home -> stores.put(home, store(home, partitions.get(homes.indexOf(home)), type)));
		for (Row row : rows) {
			Service store = stores.get(row.home());
			image(row);
			Parameters.set(row.guest(), "images-in", mountPoint(store));
			VmService vm = service(row);
			vm.setDomain(store.getDomain());
			GuestServices.follow(vm, "service:" + store.getName());
		}
	}

	private Service store(Node home, String partition, String type) {
		String name = "store" + home.getNodeId();
		ask.row("Guests of " + home.getName());
		List<Node> hosts = storage.hosts("node." + home.getNodeId() + ".peers", home);
		storage.resource(name, partition, hosts, "size");
		Service service = ask.put(cluster, named(MAKE.createService(), name), STORAGE);
		service.setDomain(Elements.domain(cluster, hosts));
		ServiceResource fs = Elements.start(Elements.start(service, "drbd", name), "fs", name + "_fs");
		Parameters.set(fs, "mountpoint", mountPoint(service));
		ask.set(fs, "fstype", type, "fstype");
		Parameters.set(fs, "force-unmount", "yes");
		return service;
	}

	/** SELinux and AppArmor expect images below libvirt's own directory. */
	private static String mountPoint(Service store) {
		return LIBVIRT_IMAGES + "/" + store.getName();
	}

	/** Each guest has a DRBD resource on a local logical volume; on a single node, just the volume. */
	private void onOwnResources() {
		VolumeGroup group = group(ask.required("volume-group", "vg_guests"), "size", pv -> pv.setDevice("/dev/" + storage.allocate(MAKE.createRestAmount(), "size")));
		if (!Names.isSafe(group, group.getName())) {
			ask.reject("volume-group", "Use only letters, digits, '_', '-' and '.'");
		}
		group.setLocal(true);
		List<DrbdResource> resources = new ArrayList<>();
		List<Node> homes = new ArrayList<>();
		guests(1, LIBVIRT_IMAGES, row -> {
			String name = row.guest().getName();
			List<Node> hosts = storage.hosts(row.id() + ".peers", row.home());
			ask.put(group, row.volume(), row.id() + ".disk", row.id() + ".name");
			GuestDisk disk = Insertions.put(row.guest(), MAKE.createGuestDisk());
			if (storage.isReplicated()) {
				disk.setResource(storage.resource(name, group.getName() + "/" + name, hosts, row.id() + ".name"));
				resources.add(disk.getResource());
				homes.add(row.home());
			} else {
				disk.setVolume(row.volume());
			}
			manage(row, hosts);
		});
		if (storage.isReplicated() && ask.flag("live-migration", true)) {
			resources.forEach(r -> ask.put(r, MAKE.createDualPrimary(), "live-migration"));
			chooseRaceWinners();
			// If the idle node won, the only guest would freeze until its migration and its stop have timed out.
			if (homes.size() == 1 && nodes.size() == 2) {
				DrbdDefaults.addRaceWinner(Statements.first(cluster, Drbd.class).orElseThrow(),
						homes.getFirst().getName());
			}
			networks.migration();
		}
	}

	void onSharedStorage() {
		if (storage.isNfs()) {
			onNfs();
		} else {
			onClusteredVolumes();
		}
		networks.migration();
	}

	private void onNfs() {
		Service service = ask.put(cluster, named(MAKE.createService(), "vmstore"), "nfs-server");
		service.setPerNode(true);
		ServiceResource mount = Elements.start(service, "netfs", "images");
		ask.set(mount, "host", networks.address("nfs-server", networks.storage(), FILER_DISTANCE).toString(), "nfs-server");
		ask.set(mount, "export", ask.required("nfs-export", "/vmstore"), "nfs-export");
		String directory = ask.required("nfs-mountpoint", LIBVIRT_IMAGES).replaceFirst("(?<=.)/$", "");
		ask.set(mount, "mountpoint", directory, "nfs-mountpoint");
		ask.set(mount, "options", ask.text("nfs-options", "vers=4.1,hard"), "nfs-options");
		guests(0, directory, row -> {
			image(row);
			ask.set(row.guest(), "images-in", directory, "nfs-mountpoint");
			manage(row, Elements.from(row.home(), nodes));
		});
	}

	private void image(Row row) {
		ask.set(row.guest(), "image", ((SizeAmount) row.volume().getAmount()).getSize().text(), row.id() + ".disk");
	}

	/** The tutorial's layout. DRBD has two primaries at most, so more than two nodes get GFS2 only on a SAN. */
	private void onClusteredVolumes() {
		boolean gfs2 = nodes.size() == 2 || !storage.isReplicated();
		boolean images = storage.isShared() && ask.choice("guest-disks", "volumes", List.of("volumes", "images")).equals("images");
		Map<Node, Pool> pools = storage.isReplicated() ? replicatedPools(gfs2) : sanPool(images);
		List<String> scripts = Stacks.of(cluster).conventions().storageScripts().stream().filter(s -> storage.isReplicated() || !s.equals("drbd")).toList();
		if (!scripts.isEmpty()) {
			storageService(scripts, gfs2);
		}
		guests(0, gfs2 ? "/shared/files" : LIBVIRT_IMAGES, row -> {
			Pool pool = pools.get(row.home());
			if (images) {
				image(row);
			} else {
				Insertions.put(row.guest(), MAKE.createGuestDisk()).setVolume(ask.put(pool.group(), row.volume(), row.id() + ".disk", row.id() + ".name"));
			}
			VmService vm = manage(row, pool.hosts());
			if (!scripts.isEmpty()) {
				Parameters.set(vm, "autostart", "no");
			}
		});
		Statements.first(cluster, VmService.class).filter(vm -> !scripts.isEmpty())
				.ifPresent(vm -> ask.comments.put(vm, "After a cold start, enable the guests once the storage service is up."));
	}

	/** With image files, GFS2 takes the whole LUN. */
	private Map<Node, Pool> sanPool(boolean images) {
		VolumeGroup group = group("vg_san", "size", pv -> pv.setDevice(storage.lun()));
		gfs2(group, images ? MAKE.createRestAmount() : StorageEdits.amount(ask.size(SHARED, "40GiB")));
		return nodes.stream().collect(Collectors.toMap(n -> n, n -> new Pool(group, Elements.from(n, nodes))));
	}

	/** One resource for each node's guests: after a split brain, each resource then has one side that is right. */
	private Map<Node, Pool> replicatedPools(boolean gfs2) {
		Insertions.put(Statements.first(cluster, Drbd.class).orElseThrow(), MAKE.createDualPrimary());
		if (gfs2) {
			DrbdResource resource = storage.resource("r0", storage.allocate(StorageEdits.amount(ask.size(SHARED, "40GiB")), SHARED), nodes, SHARED);
			gfs2(group("vg_shared", SHARED, pv -> pv.setResource(resource)), MAKE.createRestAmount());
		}
		List<List<Node>> pairs = nodes.stream().map(this::pair).toList();
		Function<Node, List<Node>> homesOn = node -> pairs.stream().filter(p -> p.contains(node)).map(List::getFirst).toList();
		List<String> partitions = storage.divide(nodes.stream().mapToInt(n -> homesOn.apply(n).size()).max().orElseThrow());
		Map<Node, Pool> pools = new HashMap<>();
		for (List<Node> pair : pairs) {
			Node home = pair.getFirst();
			List<String> devices = pair.stream().map(n -> partitions.get(homesOn.apply(n).indexOf(home))).toList();
			DrbdResource resource = storage.resource("r" + home.getNodeId(), devices.getFirst(), pair, "size");
			if (!devices.getFirst().equals(devices.getLast())) {
				DrbdPeer peer = Insertions.put(resource, MAKE.createDrbdPeer());
				peer.setNode(pair.getLast());
				peer.setDisk(devices.getLast());
			}
			VolumeGroup group = group("vg_" + home.getName(), "size", pv -> pv.setResource(resource));
			group.setPrefers(home);
			pools.put(home, new Pool(group, pair));
		}
		chooseRaceWinners();
		return pools;
	}

	/** Where two nodes share several resources, the first of them keeps all when replication fails. */
	private void chooseRaceWinners() {
		Drbd drbd = Statements.first(cluster, Drbd.class).orElseThrow();
		if (Stacks.catalog(drbd).spec(drbd, RaceWinners.KEY).isEmpty()) {
			return;
		}
		List<List<Node>> hosts = Statements.all(drbd, DrbdResource.class).stream()
				.map(r -> nodes.stream().filter(n -> r.getHosts().isEmpty() || r.getHosts().contains(n)).toList())
				.toList();
		hosts.stream().filter(pair -> pair.size() == 2 && Collections.frequency(hosts, pair) > 1)
				.forEach(pair -> DrbdDefaults.addRaceWinner(drbd, pair.getFirst().getName()));
	}

	private List<Node> pair(Node home) {
		List<Node> others = Elements.from(home, nodes).subList(1, nodes.size());
		ask.row("Guests of " + home.getName());
		return List.of(home, ask.node("node." + home.getNodeId() + ".peer", others.getFirst(), others));
	}

	private VolumeGroup group(String name, String id, Consumer<PhysicalVolume> place) {
		VolumeGroup group = ask.put(cluster, named(MAKE.createVolumeGroup(), name), id);
		group.getPhysicalVolumes().add(MAKE.createPhysicalVolume());
		place.accept(group.getPhysicalVolumes().getFirst());
		return group;
	}

	private void gfs2(VolumeGroup group, Amount amount) {
		LogicalVolume volume = ask.put(group, Elements.volume("lv_shared", amount), SHARED);
		volume.setGfs2(MAKE.createGfs2());
		volume.getGfs2().setName(SHARED);
		volume.setMountPoint("/shared");
	}

	private void storageService(List<String> scripts, boolean gfs2) {
		Service service = Insertions.put(cluster, named(MAKE.createService(), "storage"));
		service.setPerNode(true);
		Block parent = service;
		for (String script : scripts) {
			parent = Elements.start(parent, "script", script);
		}
		if (gfs2) {
			Elements.start(parent, "clusterfs", SHARED);
		}
	}

	private void guests(int least, String images, Consumer<Row> place) {
		networks.bridge();
		int count = ask.count("guests", 2, least, MOST_GUESTS);
		Set<Mac> macs = new HashSet<>();
		for (int i = 1; i <= count; i++) {
			String id = "guest." + i;
			ask.row("Guest " + i);
			Guest guest = ask.put(cluster, named(MAKE.createGuest(), ask.required(id + ".name", "vm" + i)), id + ".name");
			LogicalVolume volume = Elements.volume(guest.getName(), StorageEdits.amount(ask.size(id + ".disk", "50GiB")));
			ask.set(guest, "memory", ask.size(id + ".memory", "4GiB").text(), id + ".memory");
			ask.set(guest, "cpus", ask.required(id + ".cpus", "2"), id + ".cpus");
			system(guest, id + ".os");
			GuestNic nic = Insertions.put(guest, MAKE.createGuestNic());
			nic.setBridge(bridge(id + ".vlan"));
			ask.identities().ifPresent(identities -> {
				identities.give(guest, id);
				identities.give(nic, id, macs);
			});
			Node home = ask.node(id + ".node", nodes.get((i - 1) % nodes.size()), nodes);
			boolean isChecked = Stacks.catalog(cluster).spec("vmservice", GuestEndpoint.ADDRESS).isPresent();
			String address = isChecked ? ask.text(id + ".address", "") : "";
			List<String> ports = Interview.words(isChecked ? ask.text(id + ".ports", "") : "");
			if (address.isEmpty() && !ports.isEmpty()) {
				ask.reject(id + ".address", "Enter the address of these ports");
			}
			place.accept(new Row(id, guest, volume, home, address, ports));
		}
		if (count > 0) {
			String source = ask.required("install", images + "/install.iso");
			Statements.all(cluster, Guest.class).forEach(g -> ask.set(g, "install", source, "install"));
			if (Stacks.catalog(cluster).spec("guest", "firmware").isPresent() && ask.choice("firmware", "bios", List.of("bios", "uefi")).equals("uefi")) {
				Statements.all(cluster, Guest.class).stream().filter(g -> Settings.find(g, "firmware").isEmpty()).forEach(g -> ask.set(g, "firmware", "uefi", "firmware"));
			}
		}
	}

	/** A VLAN other than the LAN's gets a bridge of its own on the LAN's NICs, where the nodes have no address. */
	private Bridge bridge(String id) {
		Optional<Long> vlan = ask.optional(id, "", Counts::parse).filter(v -> !v.equals(lan.getVlan()));
		if (vlan.isEmpty()) {
			return lan.getBridge();
		}
		Network network = Statements.all(cluster, Network.class).stream()
				.filter(n -> vlan.get().equals(n.getVlan()) && n.getBond() == lan.getBond() && Objects.equals(n.getNic(), lan.getNic())).findFirst().orElseGet(() -> {
					Network added = ask.put(cluster, named(MAKE.createNetwork(), "vlan" + vlan.get()), id);
					added.setVlan(vlan.get());
					added.setBond(lan.getBond());
					added.setNic(lan.getNic());
					Settings.text(lan, NetworkOwner.KEY).ifPresent(by -> Parameters.set(added, NetworkOwner.KEY, by.value()));
					return added;
				});
		if (network.getBridge() == null) {
			network.setBridge(named(MAKE.createBridge(), "br" + vlan.get()));
		}
		return network.getBridge();
	}

	private void system(Guest guest, String id) {
		String variant = ask.text(id, "");
		ask.set(guest, "os-variant", variant, id);
		if (variant.startsWith("win") && Stacks.catalog(cluster).spec("guest", "disk-bus").isPresent()) {
			ask.comments.put(guest, "Windows comes without virtio drivers. Switch to virtio once the guest has them.");
			Parameters.set(guest, "disk-bus", usable("disk-bus", "sata", "ide"));
			Parameters.set(guest, "nic-model", usable("nic-model", "e1000e", "e1000"));
			Parameters.set(guest, "clock", "localtime");
			if (Stacks.catalog(cluster).spec("guest", "firmware").isPresent()) {
				Parameters.set(guest, "video", "vga");
				ask.set(guest, "firmware", variant.equals("win11") ? "uefi" : "", id);
			}
		}
	}

	/** Older hypervisors lack the newer devices. */
	private String usable(String key, String newer, String older) {
		return Stacks.catalog(cluster).spec("guest", key).orElseThrow().type() instanceof ValueType.Word known && !known.words().contains(newer) ? older : newer;
	}

	private VmService manage(Row row, List<Node> hosts) {
		VmService vm = service(row);
		vm.setDomain(Elements.domain(cluster, hosts));
		return vm;
	}

	private VmService service(Row row) {
		VmService vm = ask.put(cluster, MAKE.createVmService(), row.id() + ".name");
		vm.setGuest(row.guest());
		ask.set(vm, GuestEndpoint.ADDRESS, row.address(), row.id() + ".address");
		ask.setAll(vm, GuestEndpoint.PORTS, row.ports(), row.id() + ".ports");
		return vm;
	}
}
