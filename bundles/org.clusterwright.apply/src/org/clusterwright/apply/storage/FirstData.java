package org.clusterwright.apply.storage;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.ReplicaDisk;
import org.clusterwright.model.effective.ServiceFileSystem;

/** What a new service or guest needs on its storage before Pacemaker starts it for the first time. */
record FirstData(StorageSite site) {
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
			for (ServiceDisk disk : ServiceData.disks(site.runbook(), service)) {
				if (site.isHandedOver(disk.device()) && done.add(disk.device())) {
					fill(service, disk, nodes.getFirst());
				}
			}
			NodeDatabase.of(site.runbook(), service).forEach(database -> database(service, database, nodes));
		}
	}

	private void fill(EffectiveService service, ServiceDisk disk, EffectiveNode home) {
		Optional<EffectiveVolume> volume = cluster().volumes().at(disk.device());
		Optional<EffectiveVolumeGroup> group = volume.flatMap(cluster().volumes()::groupOf).filter(g -> !g.local());
		Optional<ServiceFileSystem> direct = ServiceFileSystem.all(cluster()).stream()
				.filter(fs -> fs.device().value().equals(disk.device())).findFirst();
		// The node that has created it, so that a run after a crash finds nothing left active on another one.
		EffectiveNode node = direct.map(ServiceFileSystem::nodes).or(() -> group.map(EffectiveVolumeGroup::nodes))
				.map(List::getFirst).orElse(home);
		Optional<String> drbd = direct.flatMap(ServiceFileSystem::replica)
				.filter(r -> !cluster().replication().isDualPrimary(r) && !site.managed().hasDrbd(r.name().value()))
				.map(resource -> quote(resource.name().value()));
		Optional<SoleUse> use = group.filter(g -> !site.managed().hasGroup(g.name().value()))
				.map(g -> new SoleUse(cluster(), g));
		if (site.on(node).isMounted(disk.mountPoint())
				&& !site.on(node).mountedAt(disk.mountPoint()).equals(site.kernelPath(node, disk.device()))) {
			site.refuse("Another file system is mounted at " + disk.mountPoint() + " on " + StorageSite.name(node)
					+ ". Remove it in a change of its own before you add the new one.");
		}
		List<String> commands = new ArrayList<>();
		drbd.ifPresent(name -> commands.add("drbdadm primary " + name));
		use.ifPresent(u -> commands.addAll(u.take()));
		if (direct.isEmpty() && volume.flatMap(EffectiveVolume::fileSystem).isEmpty()) {
			site.requireBlank(node, disk.device(), disk.type(), "a file system of the type " + disk.type());
			commands.add(ShellLines.confirmed(Procedure.OTHER_FILE_SYSTEM, disk.device()));
		}
		commands.addAll(contents(service, disk));
		use.ifPresent(u -> commands.addAll(u.giveBack()));
		drbd.ifPresent(name -> commands.addAll(List.of("udevadm settle || true", "drbdadm secondary " + name)));
		List<String> mounting = List.of(StorageSite.name(node));
		String mark = NodeStorage.mountMark(disk.device());
		site.changes().add("Put the first data of " + service.name().value() + " on " + disk.mountPoint(),
				Kind.CREATE, service.name().origin(), List.of(node), here -> commands)
				.requires(site.deviceIsUnused(disk.device())).first(Marks.set(mounting, mark))
				.last(Marks.clear(mounting, mark));
	}

	/** A file system that has data keeps it. The mark tells such data from that of an interrupted run. */
	private List<String> contents(EffectiveService service, ServiceDisk disk) {
		String point = quote(disk.mountPoint());
		DiskCommands runbook = ServiceData.commands(site.runbook(), service, disk);
		List<String> commands = new ArrayList<>(List.of(runbook.makeMountPoint(),
				"findmnt --source " + quote(disk.device()) + " --mountpoint " + point + " >/dev/null || "
						+ runbook.mount()));
		if (!runbook.fill().isEmpty()) {
			String mark = quote(Scripts.STATE + "/filling" + disk.device().replace('/', '-'));
			List<String> filling = new ArrayList<>(List.of("mkdir -p " + Scripts.STATE, "touch " + mark, "sync"));
			filling.addAll(runbook.fill());
			filling.addAll(List.of("sync", "rm " + mark));
			commands.addAll(ShellLines.onlyIf("! ls -A " + point + " | grep -qvx lost+found", filling));
			commands.add(ShellLines.require("[ ! -e " + mark + " ]", "an interrupted run has left incomplete data in "
					+ disk.mountPoint() + ". It is mounted now; empty it, and apply again. If you have completed "
					+ "the data since, remove " + mark + " instead"));
		}
		commands.addAll(site.runbook().system().relabel(point));
		commands.add("umount " + point);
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
