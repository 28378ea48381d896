package org.clusterwright.apply.storage;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.apply.act.MountStorage;
import org.clusterwright.apply.cib.CibMount;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.state.NodeStorage;
import org.clusterwright.apply.step.Commands;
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
import org.clusterwright.formats.lvm.SoleUse;
import org.clusterwright.formats.setup.CopyFilesStep;
import org.clusterwright.formats.setup.PafSteps;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.ReplicaDisk;
import org.clusterwright.model.effective.ServiceFileSystem;
import org.clusterwright.model.stack.PafDatabase;
import org.clusterwright.model.text.WordList;

/**
 * What a new service or guest needs on its storage before Pacemaker starts it for the first time.
 *
 * @param livePaths the mount points within services that the cluster has already
 */
record FirstData(StorageSite site, Map<String, MountChanges.LivePath> livePaths) {
	/** How a node gets a device for itself, and gives it back. */
	private record Access(List<String> take, List<String> giveBack) {
	}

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
			Placement.guest(site.runbook(), service).ifPresent(guest -> guest(service, guest, nodes.getFirst()));
			List<ServiceDisk> disks = new ArrayList<>(newDisks(service).filter(disk -> done.add(disk.device()))
					.toList());
			while (!disks.isEmpty()) {
				ServiceDisk outer = disks.getFirst();
				if (livePaths.containsKey(point(outer))) {
					fillLive(service, disks.removeFirst());
				} else {
					List<ServiceDisk> nested = disks.stream()
							.filter(disk -> disk == outer || point(disk).startsWith(point(outer) + "/")).toList();
					fill(service, nested, nodes.getFirst());
					disks.removeAll(nested);
				}
			}
			NodeDatabase.of(site.runbook(), service).forEach(database -> database(service, database, nodes));
		}
		PafSteps.databases(cluster()).stream().filter(database -> !site.managed().hasPostgres(database.pgdata()))
				.forEach(this::replicate);
	}

	private void replicate(PafDatabase database) {
		List<EffectiveNode> first = database.nodes().subList(0, 1);
		String name = database.primitive().id();
		Origin origin = database.primitive().element().origin();
		site.changes().add("Make the primary of " + name, Kind.PLAIN, origin, first,
				node -> List.of(PafSteps.call(database, "primary")));
		site.changes().add("Copy " + name + " to its standbys", Kind.PLAIN, origin,
				database.nodes().stream().skip(1).toList(), node -> List.of(PafSteps.call(database, "standby")));
		site.changes().add("Hand " + name + " over to the cluster", Kind.PLAIN, origin, first,
				node -> List.of(PafSteps.call(database, "stop")));
	}

	/** Those of the file systems that {@link #plan} fills. */
	Stream<String> points() {
		return cluster().services().all().stream().flatMap(this::newDisks).map(FirstData::point);
	}

	/** The outer ones come first. */
	private Stream<ServiceDisk> newDisks(EffectiveService service) {
		return ServiceData.disks(site.runbook(), service).stream().filter(disk -> site.isHandedOver(disk.device()))
				.sorted(Comparator.comparing(FirstData::point));
	}

	private static String point(ServiceDisk disk) {
		return CibMount.plain(disk.mountPoint());
	}

	private Optional<EffectiveVolumeGroup> group(ServiceDisk disk) {
		return cluster().volumes().at(disk.device()).flatMap(cluster().volumes()::groupOf).filter(g -> !g.local());
	}

	private Optional<ServiceFileSystem> direct(ServiceDisk disk) {
		return ServiceFileSystem.all(cluster()).stream().filter(fs -> fs.device().value().equals(disk.device()))
				.findFirst();
	}

	private Access access(ServiceDisk disk, EffectiveNode node) {
		if (site.on(node).isMounted(disk.mountPoint())
				&& !site.on(node).mountedAt(disk.mountPoint()).equals(site.kernelPath(node, disk.device()))) {
			site.refuse("Another file system is mounted at " + disk.mountPoint() + " on " + StorageSite.name(node)
					+ ". Remove it in a change of its own before you add the new one. Apply does not rename a volume; "
					+ "if you have, give it its old name back.");
		}
		Access access = new Access(new ArrayList<>(), new ArrayList<>());
		direct(disk).flatMap(ServiceFileSystem::replica)
				.filter(r -> !cluster().replication().isDualPrimary(r) && !site.managed().hasDrbd(r.name().value()))
				.map(resource -> quote(resource.name().value())).ifPresent(name -> {
					access.take.add("drbdadm primary " + name);
					access.giveBack.addAll(List.of("udevadm settle || true", "drbdadm secondary " + name));
				});
		group(disk).filter(g -> !site.managed().hasGroup(g.name().value())).ifPresent(group -> {
			access.take.addAll(new SoleUse(cluster(), group).take());
			access.giveBack.addAll(new SoleUse(cluster(), group).giveBack());
			if (group.nodes().getFirst() != node && !group.clustered().value()) {
				site.refuse("The new group " + group.name().value() + " belongs to "
						+ StorageSite.name(group.nodes().getFirst())
						+ " at first. Move the service that gets " + disk.mountPoint() + " there, and plan again.");
			}
		});
		if (direct(disk).isEmpty() && cluster().volumes().at(disk.device()).flatMap(EffectiveVolume::fileSystem)
				.isEmpty()) {
			site.requireBlank(node, disk.device(), disk.type(), "a file system of the type " + disk.type());
			access.take.add(ShellLines.confirmed(Procedure.OTHER_FILE_SYSTEM, disk.device()));
		}
		return access;
	}

	/** @param disks one, and those that are mounted inside it */
	private void fill(EffectiveService service, List<ServiceDisk> disks, EffectiveNode home) {
		ServiceDisk outer = disks.getFirst();
		// The node that has created it, so that a run after a crash finds nothing left active on another one.
		EffectiveNode node = direct(outer).map(ServiceFileSystem::nodes)
				.or(() -> group(outer).map(EffectiveVolumeGroup::nodes)).map(List::getFirst).orElse(home);
		List<Access> accesses = disks.stream().map(disk -> access(disk, node)).toList();
		List<String> commands = new ArrayList<>();
		accesses.stream().flatMap(access -> access.take.stream()).distinct().forEach(commands::add);
		disks.forEach(disk -> commands.addAll(contents(service, disk, disk != outer)));
		disks.reversed().forEach(disk -> commands.addAll(unmount(disk)));
		accesses.stream().flatMap(access -> access.giveBack.stream()).distinct().forEach(commands::add);
		StorageChanges.Work work = site.changes().add(title(service, disks), Kind.CREATE, service.name().origin(),
				List.of(node), here -> commands);
		List<String> mounting = List.of(StorageSite.name(node));
		for (ServiceDisk disk : disks) {
			String mark = NodeStorage.mountMark(disk.device());
			work.requires(site.deviceIsUnused(disk.device())).first(Marks.set(mounting, mark))
					.last(Marks.clear(mounting, mark));
		}
	}

	private static String title(EffectiveService service, List<ServiceDisk> disks) {
		return "Put the first data of " + service.name().value() + " on "
				+ WordList.of(disks.stream().map(ServiceDisk::mountPoint).toList());
	}

	private void fillLive(EffectiveService service, ServiceDisk disk) {
		MountChanges.LivePath path = livePaths.get(point(disk));
		String name = path.copy().node();
		EffectiveNode node = cluster().nodes().stream().filter(one -> StorageSite.name(one).equals(name)).findFirst()
				.orElseThrow();
		Access access = access(disk, node);
		DesignedStorage.bytes(cluster(), node, disk.device()).filter(size -> size < path.bytes())
				.ifPresent(size -> site.refuse("The files at " + disk.mountPoint() + " take "
						+ ShellLines.size(path.bytes()) + ", but " + disk.device() + " has only "
						+ ShellLines.size(size) + ". Make it larger."));
		List<String> filling = new ArrayList<>(contents(service, disk, true));
		filling.addAll(path.holdsFiles() ? List.of("umount " + quote(disk.mountPoint())) : unmount(disk));
		List<String> commands = new ArrayList<>();
		if (!path.holdsFiles()) {
			commands.add(ShellLines.require("! find " + quote(disk.mountPoint() + "/")
					+ " ! -type d 2>/dev/null | grep -q .",
					disk.mountPoint() + " holds files now. Plan again, so that they are copied"));
			commands.addAll(access.take);
		}
		commands.add(MountStorage.privately(filling));
		commands.addAll(access.giveBack);
		StorageChanges.Work work = site.changes().add(path.holdsFiles()
				? "Copy the files at " + disk.mountPoint() + " to " + disk.device() : title(service, List.of(disk)),
				Kind.CREATE, service.name().origin(), List.of(node), here -> commands)
				.requires(site.deviceIsUnused(disk.device()));
		if (path.holdsFiles()) {
			String[] operands = { disk.mountPoint(), disk.device(), disk.type() };
			List<String> checks = new ArrayList<>(access.take);
			checks.add(CopyFilesStep.call("check", operands));
			work.parts().addFirst(step -> path.copy().add(step.note("The new volume would hide the files that " + name
					+ " has there, so they are copied and verified. The service must be on that node, and is "
					+ "stopped from here until the design is loaded. The originals stay below the mount."), checks,
					CopyFilesStep.call("onto", operands), access.giveBack));
		}
	}

	private List<String> unmount(ServiceDisk disk) {
		String point = quote(disk.mountPoint());
		return Stream.concat(site.runbook().system().relabel(point).stream(), Stream.of("umount " + point)).toList();
	}

	/** A file system that has data keeps it. The mark tells such data from that of an interrupted run. */
	private List<String> contents(EffectiveService service, ServiceDisk disk, boolean isNested) {
		String point = quote(disk.mountPoint());
		DiskCommands runbook = ServiceData.commands(site.runbook(), service, disk);
		List<String> commands = new ArrayList<>(MountStorage.forFirstData(disk, runbook, isNested));
		if (!runbook.fill().isEmpty()) {
			String mark = quote(Scripts.STATE + "/filling" + disk.device().replace('/', '-'));
			List<String> filling = new ArrayList<>(List.of("mkdir -p " + Scripts.STATE, "touch " + mark, "sync"));
			filling.addAll(runbook.fill());
			filling.addAll(List.of("sync", "rm " + mark));
			// A node's own files lack what the cluster adds for a server, but a database among them is complete.
			commands.addAll(ShellLines.onlyIf("! ls -A " + point + " | grep -qvx lost+found"
					+ (isNested || disk.hasDatabase() ? "" : " || " + MountStorage.HAS_COPIED), filling));
			commands.add(ShellLines.require("[ ! -e " + mark + " ]", "an interrupted run has left incomplete data in "
					+ disk.device() + ". Empty that file system, and apply again. If you have completed "
					+ "the data since, remove " + mark + " instead"));
			// Copied files may lack a directory that the service exports.
			runbook.fill().stream().filter(line -> isNested && line.startsWith("mkdir -p ")).forEach(commands::add);
		}
		return commands;
	}

	private void database(EffectiveService service, NodeDatabase database, List<EffectiveNode> nodes) {
		String data = service.all().stream().map(cluster().services()::definition)
				.filter(resource -> resource.type().equals("pgsql")).flatMap(r -> r.parameter("pgdata").stream())
				.map(parameter -> parameter.value().value()).findFirst().orElse(site.runbook().system().postgresData());
		if (site.managed().hasPostgres(data)) {
			return;
		}
		String name = service.name().value();
		if (database.replicationUser().isEmpty()) {
			site.changes().add("Create the database of " + name, Kind.CREATE, service.name().origin(), nodes,
					node -> database.steps().stream().filter(step -> step.nodes().contains(StorageSite.name(node)))
							.map(RunbookStep::lines).flatMap(List::stream).map(line -> line + " || exit 1").toList());
			return;
		}
		String advice = "Set up PostgreSQL's replication as in the runbook's section \"The PostgreSQL database\", "
				+ "which takes a password from you. Then apply again.";
		// pg_basebackup leaves a backup_label, which the server renames when it starts.
		site.changes().add("Have PostgreSQL's replication for " + name + " set up", service.name().origin(),
				new Commands.Require(nodes.stream().skip(1).map(StorageSite::name).toList(),
						"[ -s ~postgres/.pgpass ] && ls " + quote(data) + "/backup_label* >/dev/null", advice));
	}

	/** Pacemaker would boot a guest from its empty disk, unless the design keeps it stopped. */
	private void guest(EffectiveService service, EffectiveGuest guest, EffectiveNode home) {
		String name = guest.name().value();
		if (site.managed().hasGuest(name) || guest.disks().isEmpty()
				|| !service.autostarts()) {
			return;
		}
		EffectiveGuest.Disk disk = guest.disks().getFirst();
		// A DRBD secondary cannot be read, but its backing disk can.
		String path = quote(disk.replica().flatMap(resource -> resource.volumeAt(disk.device().value()))
				.flatMap(volume -> volume.on(home)).flatMap(ReplicaDisk::disk).orElse(disk.device()).value());
		String advice = "Install the guest " + name + " there with sh " + cluster().guests().provision().value() + "/"
				+ name + ".sh, as in the runbook's chapter \"Install the guests\". When that has ended, apply again.";
		site.changes().add("Have the system of the guest " + name + " installed", guest.name().origin(),
				new Commands.Require(List.of(StorageSite.name(home)), "[ \"$(dd if=" + path
						+ " bs=1M count=1 iflag=direct 2>/dev/null | tr -d '\\0' | wc -c)\" -gt 0 ] "
						+ "&& ! virsh --connect qemu:///system domstate " + quote(name) + " >/dev/null 2>&1", advice));
	}
}
