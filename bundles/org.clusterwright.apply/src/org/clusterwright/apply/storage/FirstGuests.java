package org.clusterwright.apply.storage;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;

import org.clusterwright.apply.act.CibCommand;
import org.clusterwright.apply.act.MountStorage;
import org.clusterwright.apply.state.NodeStorage;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.ShellActions;
import org.clusterwright.apply.storage.StorageChanges.Kind;
import org.clusterwright.core.runbook.Placement;
import org.clusterwright.core.runbook.ServiceData;
import org.clusterwright.core.runbook.ServiceDisk;
import org.clusterwright.model.data.DataMount;
import org.clusterwright.model.data.DataPlace;
import org.clusterwright.model.data.DataPlaces;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.ReplicaDisk;

/**
 * Stops the apply until a person has installed each new guest, because Pacemaker would boot it from an empty disk. A
 * new file system for its images is mounted meanwhile, and stays so while the apply waits to be run again.
 */
final class FirstGuests {
	/** A file system that Pacemaker does not manage yet, and the node on which apply mounts it. */
	private record NewStore(EffectiveService service, ServiceDisk disk, EffectiveNode node, DeviceAccess access) {
	}

	private final StorageSite site;
	private final FirstData firstData;
	private final DataPlaces places;
	/** By their mount points, so the outer ones come first. */
	private final SequencedMap<String, NewStore> newStores = new TreeMap<>();

	FirstGuests(FirstData firstData) {
		this.firstData = firstData;
		site = firstData.site();
		places = DataPlaces.of(site.cluster());
	}

	void plan() {
		List<EffectiveService> waiting = Placement.guests(site.runbook()).stream().filter(this::isWaiting).toList();
		waiting.forEach(service -> places.storesOf(guest(service)).forEach(this::addIfNew));
		// All are mounted first, so that the guests can be installed side by side.
		newStores.values().forEach(this::mount);
		waiting.forEach(this::require);
		List<NewStore> mounted = new ArrayList<>(newStores.values());
		while (!mounted.isEmpty()) {
			unmount(mounted.removeLast(), mounted);
		}
	}

	/** A guest that the design keeps stopped can be installed later. */
	private boolean isWaiting(EffectiveService service) {
		return service.autostarts() && !Placement.nodes(site.runbook(), service).isEmpty()
				&& Placement.guest(site.runbook(), service).filter(guest -> !site.managed().hasGuest(name(guest))
						&& (!guest.hardDisks().isEmpty() || !places.storesOf(guest).isEmpty())).isPresent();
	}

	private EffectiveGuest guest(EffectiveService service) {
		return Placement.guest(site.runbook(), service).orElseThrow();
	}

	private static String name(EffectiveGuest guest) {
		return guest.name().value();
	}

	private void addIfNew(DataMount store) {
		if (!site.isHandedOver(store.device())) {
			return;
		}
		if (firstData.data().flatMap(steps -> steps.livePath(store.point())).isPresent()) {
			site.refuse("A new guest has its image on " + store.point() + ", whose storage changes too. Apply that "
					+ "first, and add the guest in a change of its own.");
			return;
		}
		for (EffectiveService service : places.servicesOf(store)) {
			for (ServiceDisk disk : ServiceData.disks(site.runbook(), service)) {
				if (FirstData.point(disk).equals(store.point())) {
					EffectiveNode node = firstData.usualNode(disk, site.runbook().first());
					newStores.putIfAbsent(store.point(),
							new NewStore(service, disk, node, firstData.borrow(disk, node, false)));
				}
			}
		}
	}

	private void mount(NewStore store) {
		ServiceDisk disk = store.disk();
		List<String> commands = new ArrayList<>(store.access().take());
		commands.addAll(MountStorage.overItsPoint(disk, ServiceData.commands(site.runbook(), store.service(), disk)));
		add("Mount " + disk.mountPoint() + " for the new guests", store, commands)
				.first(Marks.set(List.of(StorageSite.name(store.node())), NodeStorage.mountMark(disk.device())));
	}

	/** @param mounted the stores that are left, which may need the same device below them */
	private void unmount(NewStore store, List<NewStore> mounted) {
		String point = quote(store.disk().mountPoint());
		List<String> commands = new ArrayList<>(List.of("! mountpoint -q " + point + " || umount " + point));
		if (mounted.stream().noneMatch(other -> other.access().equals(store.access()))) {
			commands.addAll(store.access().giveBack());
		}
		add("Unmount " + store.disk().mountPoint(), store, commands).last(
				Marks.clear(List.of(StorageSite.name(store.node())), NodeStorage.mountMark(store.disk().device())));
	}

	private StorageChanges.Work add(String title, NewStore store, List<String> commands) {
		return site.changes().add(title, Kind.PLAIN, store.service().name().origin(), List.of(store.node()),
				_ -> commands).requires(site.deviceIsUnused(store.disk().device()));
	}

	private void require(EffectiveService service) {
		EffectiveGuest guest = guest(service);
		List<DataMount> stores = places.storesOf(guest);
		List<EffectiveNode> nodes = nodes(service, stores);
		List<String> tests = new ArrayList<>();
		stores.forEach(store -> tests.add("mountpoint -q " + quote(store.point())));
		places.of(guest).stream().filter(disk -> disk.kind() == DataPlace.Kind.IMAGE && disk.mount().isPresent())
				.forEach(image -> tests.add("[ -s " + quote(image.path().value()) + " ]"));
		guest.hardDisks().stream().findFirst().ifPresent(disk -> tests.add(hasData(disk, nodes.getFirst())));
		tests.add("known=$(virsh --connect qemu:///system list --all --name)");
		tests.add("! echo \"$known\" | grep -qxF -e " + quote(name(guest)));
		String test = String.join(" && ", tests);
		String advice = "Install the guest " + name(guest) + " there with sh "
				+ site.cluster().guests().provision().value() + "/" + name(guest) + ".sh, as in the runbook's chapter "
				+ "\"Install the guests\". ";
		if (nodes.size() > 1) {
			// The node that has the file system by then answers for the guest. The others only see that it runs.
			DataMount store = stores.getFirst();
			test = "if mountpoint -q " + quote(store.point()) + "; then " + test + "; else " + CibCommand.LOCATE
					+ quote(store.id()) + " 2>/dev/null | grep -q 'is running on'; fi";
			advice += "That takes the node on which " + store.point() + " is mounted. ";
		}
		// The way back from a change that has not removed the guest yet finds it running.
		test = "cibadmin --query --xpath " + quote("//primitive//nvpair[@name=\"config\" and contains(@value, \"/"
				+ name(guest) + ".xml\")]") + " > /dev/null 2>&1 || { " + test + "; }";
		site.changes().add("Have the system of the guest " + name(guest) + " installed", guest.name().origin(),
				new ShellActions.Require(nodes.stream().map(StorageSite::name).toList(), test,
						advice + "When that has ended, apply again."));
	}

	/** Where the guest's disks are. That is one of several nodes if Pacemaker mounts them already. */
	private List<EffectiveNode> nodes(EffectiveService service, List<DataMount> stores) {
		List<EffectiveNode> own = Placement.nodes(site.runbook(), service);
		List<EffectiveNode> mounting = stores.stream().flatMap(store -> mountingNode(store).stream()).distinct()
				.toList();
		if (mounting.size() > 1) {
			site.refuse("The images of the guest " + name(guest(service)) + " are on file systems of "
					+ StorageSite.names(mounting) + ", so it can be installed on no node. Add those file systems "
					+ "first, move them to one node, and then add the guest.");
		}
		if (!stores.isEmpty() && stores.stream().allMatch(store -> site.managed().hasFileSystem(store.device()))) {
			return places.servicesOf(stores.getFirst()).stream().findFirst()
					.map(store -> Placement.nodes(site.runbook(), store)).filter(all -> !all.isEmpty()).orElse(own);
		}
		return List.of(mounting.isEmpty() ? own.getFirst() : mounting.getFirst());
	}

	private Optional<EffectiveNode> mountingNode(DataMount store) {
		return Optional.ofNullable(newStores.get(store.point())).map(NewStore::node).or(() -> site.cluster().nodes()
				.stream().filter(node -> site.on(node).isMounted(store.point())).findFirst());
	}

	private static String hasData(EffectiveGuest.Disk disk, EffectiveNode node) {
		// An empty qcow2 file has a header, which a failed installation leaves behind.
		if (disk.image().filter(image -> image.format().value().equals("qcow2")).isPresent()) {
			return "qemu-img map -f qcow2 --output=json " + quote(disk.device().value())
					+ " 2>/dev/null | grep -q '\"data\": true'";
		}
		// A DRBD secondary cannot be read, but its backing disk can.
		String path = quote(disk.replica().flatMap(resource -> resource.volumeAt(disk.device().value()))
				.flatMap(volume -> volume.on(node)).flatMap(ReplicaDisk::disk).orElse(disk.device()).value());
		return "[ \"$(dd if=" + path + " bs=1M count=1 iflag=direct 2>/dev/null | tr -d '\\0' | wc -c)\" -gt 0 ]";
	}
}
