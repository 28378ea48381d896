package org.clusterwright.apply.storage;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.apply.act.MountStorage;
import org.clusterwright.apply.cib.CibMount;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.state.NodeStorage;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.ShellLines;
import org.clusterwright.apply.storage.StorageChanges.Kind;
import org.clusterwright.core.runbook.DiskCommands;
import org.clusterwright.core.runbook.NodeDatabase;
import org.clusterwright.core.runbook.Placement;
import org.clusterwright.core.runbook.RunbookStep;
import org.clusterwright.core.runbook.ServiceData;
import org.clusterwright.core.runbook.ServiceDisk;
import org.clusterwright.formats.Procedure;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.ServiceFileSystem;
import org.clusterwright.model.text.WordList;

/**
 * What a new service needs on its storage before Pacemaker starts it for the first time.
 *
 * @param data empty if no node is asked about its files
 */
record FirstData(StorageSite site, Optional<DataSteps> data) {

	private EffectiveCluster cluster() {
		return site.cluster();
	}

	void plan() {
		Set<String> done = new HashSet<>();
		for (EffectiveService service : cluster().services().all()) {
			List<EffectiveNode> nodes = Placement.nodes(site.runbook(), service);
			if (nodes.isEmpty()) {
				continue;
			}
			List<ServiceDisk> disks = new ArrayList<>(newDisks(site, service)
					.filter(disk -> done.add(disk.device())).toList());
			while (!disks.isEmpty()) {
				ServiceDisk outer = disks.getFirst();
				Optional<MountChanges.LivePath> live = data.flatMap(steps -> steps.livePath(point(outer)));
				if (live.isPresent()) {
					fillLive(service, disks.removeFirst(), live.get());
				} else {
					List<ServiceDisk> nested = disks.stream()
							.filter(disk -> disk == outer || point(disk).startsWith(point(outer) + "/")).toList();
					fill(service, nested, nodes.getFirst());
					disks.removeAll(nested);
				}
			}
			NodeDatabase.of(site.runbook(), service).forEach(database -> database(service, database, nodes));
		}
		new FirstGuests(this).plan();
	}

	/** The file systems that {@link #plan} fills. */
	static Stream<ServiceDisk> newDisks(StorageSite site) {
		return site.cluster().services().all().stream().flatMap(service -> newDisks(site, service));
	}

	/** The outer ones come first. */
	private static Stream<ServiceDisk> newDisks(StorageSite site, EffectiveService service) {
		return ServiceData.disks(site.runbook(), service).stream().filter(disk -> site.isHandedOver(disk.device()))
				.sorted(Comparator.comparing(FirstData::point));
	}

	static String point(ServiceDisk disk) {
		return CibMount.plain(disk.mountPoint());
	}

	private Optional<EffectiveVolumeGroup> group(ServiceDisk disk) {
		return cluster().volumes().at(disk.device()).flatMap(cluster().volumes()::groupOf).filter(g -> !g.local());
	}

	private Optional<ServiceFileSystem> direct(ServiceDisk disk) {
		return ServiceFileSystem.all(cluster()).stream().filter(fs -> fs.device().value().equals(disk.device()))
				.findFirst();
	}

	private void refuseOtherMount(ServiceDisk disk) {
		for (String name : site.users(disk.device())) {
			Optional<String> mounted = site.named(name).mountedAt(disk.mountPoint());
			if (mounted.isPresent() && !mounted.equals(site.kernelPath(site.node(name), disk.device()))) {
				site.refuse("Another file system is mounted at " + disk.mountPoint() + " on " + name + ", which the "
						+ "cluster does not know. Unmount it. If the service needs its files, first add it to the "
						+ "design as it is, and then change the device.");
			}
		}
	}

	private Optional<ReplicatedResource> managedDrbd(ServiceDisk disk) {
		return direct(disk).flatMap(ServiceFileSystem::replica)
				.filter(resource -> site.managed().hasDrbd(resource.name().value()));
	}

	/** @param isLate whether Pacemaker has promoted the disk's DRBD resource on that node by then */
	DeviceAccess borrow(ServiceDisk disk, EffectiveNode node, boolean isLate) {
		return DeviceAccess.of(site, disk.device(), node, isLate, "A file system can only be added on",
				disk.mountPoint());
	}

	/** Borrows the device, and makes the file system if no other layer does. */
	private DeviceAccess access(ServiceDisk disk, EffectiveNode node, boolean isLate) {
		DeviceAccess access = borrow(disk, node, isLate);
		managedDrbd(disk).ifPresent(resource -> access.take().addAll(0, makeIfBlank(disk, resource.name().value())));
		if (isFormattedHere(disk)) {
			site.requireBlank(node, disk.device(), disk.type(), "a file system of the type " + disk.type());
			access.take().add(ShellLines.confirmed(Procedure.OTHER_FILE_SYSTEM, disk.device()));
		}
		return access;
	}

	/** A secondary cannot be read, so only this step can see whether the device is blank. */
	private List<String> makeIfBlank(ServiceDisk disk, String resource) {
		String device = quote(disk.device());
		String hasIt = "[ \"$(blkid -p -o value -s TYPE " + device + ")\" = " + quote(disk.type()) + " ]";
		// A copy may go back to a device that has its file system, and so asks for no consent to destroy data.
		String isBlank = getsCopy(disk) ? "cmp -s -n 16777216 " + device + " /dev/zero"
				: "{ " + ShellLines.defineIsReadable() + "; blkid -p " + device
						+ " >/dev/null; [ $? = 2 ] && is_readable " + device + "; }";
		return List.of(
				ShellLines.require("drbdadm role " + quote(resource) + " | grep -q ^Primary",
						"the DRBD resource " + resource + " is not primary on this node. Move it here"),
				// The device is asked only once, because a read error in between would make it look blank.
				hasIt + " || { " + ShellLines.require(isBlank, disk.device() + " cannot be read, or is neither blank "
						+ "nor " + disk.type() + ". If you no longer need its data, make the file system yourself")
						+ "; " + quote("mkfs." + disk.type()) + " " + device + "; }");
	}

	/** @param disks one, and those that are mounted inside it */
	private void fill(EffectiveService service, List<ServiceDisk> disks, EffectiveNode home) {
		ServiceDisk outer = disks.getFirst();
		Optional<FirstFiles> files = data.map(DataSteps::firstFiles);
		// An earlier run may have left it mounted, for a guest's installation. No other node can get it then.
		Optional<String> mounting = site.users(outer.device()).stream()
				.filter(name -> site.named(name).isMounted(outer.mountPoint())).findFirst();
		Optional<String> holder = files.filter(_ -> mounting.isEmpty())
				.flatMap(found -> found.nodeOf(point(outer)));
		boolean copies = files.filter(found -> found.isLeft(point(outer))).isEmpty();
		EffectiveNode node = mounting.or(() -> holder).map(site::node).orElseGet(() -> usualNode(outer, home));
		holder.ifPresent(name -> site.note("The files that " + name + " has at " + outer.mountPoint()
				+ " are copied to " + outer.device() + ", unless that has files of its own."));
		disks.forEach(this::refuseOtherMount);
		List<DeviceAccess> accesses = disks.stream().map(disk -> access(disk, node, false)).toList();
		List<String> commands = new ArrayList<>();
		accesses.stream().flatMap(access -> access.take().stream()).distinct().forEach(commands::add);
		disks.forEach(disk -> commands.addAll(contents(service, disk, disk != outer, copies || disk != outer)));
		commands.addAll(site.supplies().commands(disks.stream().map(FirstData::point).toList()));
		disks.reversed().forEach(disk -> commands.addAll(unmount(disk)));
		accesses.stream().flatMap(access -> access.giveBack().stream()).distinct().forEach(commands::add);
		String title = title(service, disks);
		StorageChanges.Work work = site.changes().add(title, kind(title, node, disks), service.name().origin(),
				List.of(node), _ -> commands);
		List<String> marked = List.of(StorageSite.name(node));
		for (ServiceDisk disk : disks) {
			String mark = NodeStorage.mountMark(disk.device());
			work.requires(site.deviceIsUnused(disk.device())).first(Marks.set(marked, mark))
					.last(Marks.clear(marked, mark));
		}
	}

	/** The node that has created it, so that a run after a crash finds nothing left active on another one. */
	EffectiveNode usualNode(ServiceDisk disk, EffectiveNode home) {
		List<EffectiveNode> nodes = direct(disk).map(ServiceFileSystem::nodes)
				.or(() -> group(disk).map(EffectiveVolumeGroup::nodes)).orElse(List.of(home));
		return managedDrbd(disk).flatMap(resource -> nodes.stream()
				.filter(node -> site.on(node).drbd().isPrimary(resource.name().value())).findFirst())
				.orElse(nodes.getFirst());
	}

	private static String title(EffectiveService service, List<ServiceDisk> disks) {
		return "Put the first data of " + service.name().value() + " on "
				+ WordList.of(disks.stream().map(ServiceDisk::mountPoint).toList());
	}

	private void fillLive(EffectiveService service, ServiceDisk disk, MountChanges.LivePath path) {
		if (path.filling() == MountChanges.Filling.NONE) {
			return;
		}
		EffectiveNode node = site.node(path.node());
		// A copy comes late, so that its service is not kept waiting for the promotion.
		boolean isLate = direct(disk).flatMap(ServiceFileSystem::replica).flatMap(data.orElseThrow()::promotedOn)
				.isPresent() && (path.transfer().isPresent() || managedDrbd(disk).isPresent());
		boolean isMove = path.transfer().flatMap(FileTransfer::source).isPresent();
		if (!isMove && path.filling() != MountChanges.Filling.WITHOUT_FILES) {
			refuseOtherMount(disk);
		}
		DeviceAccess access = access(disk, node, isLate);
		List<String> commands = new ArrayList<>();
		if (path.filling() == MountChanges.Filling.FIRST_DATA) {
			commands.add(ShellLines.require(ShellLines.hasNoFiles(disk.mountPoint(), true),
					disk.mountPoint() + " cannot be read, or holds files now. Plan again, so that they are copied"));
		}
		List<String> filling = contents(service, disk, true, path.filling() == MountChanges.Filling.FIRST_DATA);
		if (path.transfer().isEmpty()) {
			commands.addAll(access.take());
			filling.addAll(unmount(disk));
		} else {
			filling.add("umount " + quote(disk.mountPoint()));
		}
		commands.add(isMove ? "sync" : MountStorage.privately(filling));
		commands.addAll(access.giveBack());
		String title = getsCopy(disk) ? "Copy the files at " + disk.mountPoint() + " to " + disk.device()
				: title(service, List.of(disk));
		Kind kind = kind(title, node, List.of(disk));
		// A rollback moves the files back.
		StorageChanges.Work work = site.changes()
				.add(title, isMove && kind == Kind.FILL ? Kind.PLAIN : kind, service.name().origin(), List.of(node),
						_ -> commands)
				.requires(site.deviceIsUnused(disk.device()));
		if (isLate) {
			site.changes().postpone(work);
		}
		path.transfer().ifPresent(transfer -> {
			DesignedStorage.bytes(cluster(), node, disk.device()).filter(size -> size < transfer.bytes())
					.ifPresent(size -> site.refuse("The files at " + disk.mountPoint() + " take "
							+ ShellLines.size(transfer.bytes()) + ", but " + disk.device() + " has only "
							+ ShellLines.size(size) + ". Make it larger."));
			work.parts().addFirst(step -> transfer.addCopy(step, disk.type(), access.take(), access.giveBack()));
		});
	}

	/** Filling destroys nothing. But on a disk that no other layer formats, it also makes the file system. */
	private Kind kind(String title, EffectiveNode node, List<ServiceDisk> disks) {
		List<BlankSpace.Target> formatted = disks.stream()
				.filter(disk -> isFormattedHere(disk) || managedDrbd(disk).isPresent() && !getsCopy(disk))
				.map(disk -> new BlankSpace.Target(node, disk.device())).toList();
		return formatted.isEmpty() ? Kind.FILL : site.blank().kindOf(title, formatted);
	}

	private boolean getsCopy(ServiceDisk disk) {
		return data.flatMap(steps -> steps.livePath(point(disk))).flatMap(MountChanges.LivePath::transfer).isPresent();
	}

	private boolean isFormattedHere(ServiceDisk disk) {
		return direct(disk).isEmpty()
				&& cluster().volumes().at(disk.device()).flatMap(EffectiveVolume::fileSystem).isEmpty();
	}

	private List<String> unmount(ServiceDisk disk) {
		String point = quote(disk.mountPoint());
		return Stream.concat(site.runbook().system().relabel(point).stream(), Stream.of("umount " + point)).toList();
	}

	/** A file system that has data keeps it. The mark tells such data from that of an interrupted run. */
	private List<String> contents(EffectiveService service, ServiceDisk disk, boolean isNested, boolean copies) {
		String point = quote(disk.mountPoint());
		DiskCommands runbook = ServiceData.commands(site.runbook(), service, disk);
		List<String> commands = new ArrayList<>(copies ? MountStorage.forFirstData(disk, runbook, isNested)
				: MountStorage.overItsPoint(disk, runbook));
		if (!runbook.fill().isEmpty()) {
			String mark = quote(Scripts.STATE + "/filling" + disk.device().replace('/', '-'));
			List<String> filling = new ArrayList<>(List.of("mkdir -p " + Scripts.STATE, "touch " + mark, "sync"));
			filling.addAll(runbook.fill());
			filling.addAll(List.of("sync", "rm " + mark));
			// A node's own files lack what the cluster adds for a server, but a database among them is complete.
			commands.addAll(ShellLines.onlyIf("! ls -A " + point + " 2>&1 | grep -qvx lost+found"
					+ (isNested || !copies || disk.hasDatabase() ? "" : " || " + MountStorage.HAS_COPIED), filling));
			commands.add(ShellLines.require("[ ! -e " + mark + " ]", "an interrupted run has left incomplete data in "
					+ disk.device() + ". Empty that file system, and apply again. If you have completed "
					+ "the data since, remove " + mark + " instead"));
			// Copied files may lack a directory that the service exports.
			runbook.fill().stream().filter(line -> isNested && line.startsWith("mkdir -p ")).forEach(commands::add);
		}
		return commands;
	}

	private void database(EffectiveService service, NodeDatabase database, List<EffectiveNode> nodes) {
		String pgdata = service.all().stream().map(cluster().services()::definition)
				.filter(resource -> resource.type().equals("pgsql")).flatMap(r -> r.parameter("pgdata").stream())
				.map(parameter -> parameter.value().value()).findFirst().orElse(site.runbook().system().postgresData());
		// A restore leaves the database disabled, since a new one would be empty.
		if (site.managed().hasPostgres(pgdata) || site.changes().keepsData()) {
			return;
		}
		String name = service.name().value();
		// After a change of pgdata, the service would get an empty database in place of its own.
		Kind kind = database.streaming().isEmpty() || site.managed().hasAnyPostgres() ? Kind.CREATE : Kind.FILL;
		site.changes().add("Create the database of " + name, kind, service.name().origin(), nodes,
				node -> database.creation().stream().filter(step -> step.nodes().contains(StorageSite.name(node)))
						.map(RunbookStep::lines).flatMap(List::stream).map(line -> line + " || exit 1").toList());
		database.streaming().map(script -> new FirstCopies(script, nodes.stream().map(StorageSite::name).toList(),
				nodes.getFirst().hostName().value())).ifPresent(copies -> site.changes().addOwnStep(
						"Copy the database of " + name + " to its standbys", Kind.FILL, service.name().origin(),
						step -> step.add(copies)));
	}
}
