package org.clusterwright.apply.storage;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.act.MountStorage;
import org.clusterwright.apply.state.NodeStorage;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.ShellLines;
import org.clusterwright.apply.storage.StorageChanges.Kind;
import org.clusterwright.core.runbook.Storage;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.lvm.LvmSteps;
import org.clusterwright.formats.setup.WorkloadSteps;
import org.clusterwright.model.effective.EffectiveMount;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.ServiceFileSystem;
import org.clusterwright.model.values.Size;

/** Plans file systems: it creates the new ones, mounts those of volumes, and grows the others with their devices. */
final class FileSystemLayer {
	/** A file system leaves out a last group of blocks that would be too small to be of use. */
	private static final long UNUSABLE = 32 * Size.MIB;
	/** GFS2 does not count its resource groups' headers, and may leave out a last group. One has at most 2 GiB. */
	private static final long GFS2_UNUSABLE = 2 * Size.GIB;
	private static final long GFS2_HEADERS_SHARE = 1000;

	private final StorageSite site;
	private final LvmLayer lvm;
	private final List<EffectiveVolume> mountedByHand = new ArrayList<>();

	FileSystemLayer(StorageSite site, LvmLayer lvm) {
		this.site = site;
		this.lvm = lvm;
	}

	void plan() {
		Mount.all(site.cluster()).forEach(this::refuseSecondMount);
		Mount.all(site.cluster()).forEach(this::grow);
		// In a restore, a group may belong to any node. A volume without its file system then fails to mount.
		if (!site.keepsData()) {
			site.cluster().volumes().groups().forEach(this::create);
		}
		site.cluster().volumes().all().stream().filter(volume -> !site.cluster().volumes().isInstalled(volume))
				.forEach(volume -> volume.mount().ifPresent(mount -> mount(volume, mount)));
		ServiceFileSystem.all(site.cluster()).stream().filter(fs -> site.isHandedOver(fs.device().value()))
				.forEach(this::create);
	}

	/** Pacemaker looks only at the designed mount point, so it could mount the device on a second node. */
	private void refuseSecondMount(Mount mount) {
		String device = mount.device();
		if (site.wanted().hasFileSystem(device) && !site.managed().hasFileSystem(device)) {
			site.refuseIfMounted(mount.nodes().stream().filter(node -> !site.on(node).isInCib(device)
					&& !site.on(node).mountedAt(mount.point()).equals(site.kernelPath(node, device))).toList(), device);
		}
	}

	private void create(EffectiveVolumeGroup group) {
		List<EffectiveNode> nodes = group.nodes().stream().filter(node -> LvmSteps.madeOn(group, node)
				&& group.volumes().stream().anyMatch(volume -> lacksFileSystem(volume, node))).toList();
		if (!nodes.isEmpty()) {
			lvm.requireFirstNode(group, "A file system");
		}
		String title = "Create the file systems in the group " + group.name().value();
		Kind kind = site.blank().kindOf(title, BlankSpace.targets(nodes, node -> group.volumes().stream()
				.filter(volume -> lacksFileSystem(volume, node)).map(volume -> volume.device().value()).toList()));
		site.changes().add(title, kind, group.name().origin(), nodes,
				_ -> lvm.script(group, Procedure.FILE_SYSTEMS));
	}

	private boolean lacksFileSystem(EffectiveVolume volume, EffectiveNode node) {
		String device = volume.device().value();
		if (volume.fileSystem().isEmpty() || site.cluster().volumes().isInstalled(volume)
				|| site.managed().hasFileSystem(device) || site.on(node).isInCib(device)) {
			return false;
		}
		String type = volume.fileSystem().get().value();
		site.requireBlank(node, device, type, "a file system of the type " + type);
		return site.on(node).device(device).map(NodeStorage.Device::isBlank)
				.orElse(site.isCreated(node, device) || site.isHandedOver(device));
	}

	private void create(ServiceFileSystem fs) {
		EffectiveNode node = fs.nodes().getFirst();
		String device = fs.device().value();
		site.requireBlank(node, device, fs.type().value(), "a file system of the type " + fs.type().value());
		Optional<ReplicatedResource> managed = fs.replica()
				.filter(resource -> site.managed().hasDrbd(resource.name().value()));
		// On Pacemaker's DRBD, the node that fills a file system also makes it.
		// A service that goes back to its old disk finds one there.
		boolean hasIt = site.on(node).device(device).filter(found -> found.content().equals(fs.type().value()))
				.isPresent();
		if (hasIt || managed.isPresent() && FirstData.newDisks(site).anyMatch(disk -> disk.device().equals(device))) {
			return;
		}
		managed.map(resource -> resource.name().value()).filter(name -> !site.on(node).drbd().isPrimary(name))
				.ifPresent(name -> site.refuse("A file system can only be added on the DRBD resource " + name
						+ " while it is primary on " + StorageSite.name(node) + ". Move it there, and plan again."));
		String title = (site.keepsData() ? "Find the " : "Create the ") + fs.type().value() + " file system on "
				+ device;
		Kind kind = site.keepsData() ? Kind.PLAIN
				: site.blank().kindOf(title, List.of(new BlankSpace.Target(node, device)));
		site.changes().add(title, kind, fs.resource().name().origin(), List.of(node),
				_ -> List.of(site.call(Procedure.SERVICE_FILE_SYSTEMS, device)))
				.requires(site.deviceIsUnused(device));
	}

	/** What a service mounts is mounted meanwhile only if guests are to be installed from it or on it. */
	private void mount(EffectiveVolume volume, EffectiveMount mount) {
		String point = mount.point().value();
		boolean atBoot = mount.owner().value() == EffectiveMount.Owner.BOOT;
		if (!atBoot && !site.isHandedOver(volume.device().value())) {
			return;
		}
		boolean mounts = atBoot || volume.gfs2().isPresent() && !site.cluster().guests().all().isEmpty();
		List<EffectiveNode> nodes = mount.nodes().stream()
				.filter(node -> !atBoot || !site.on(node).isMounted(point)).toList();
		StorageChanges.Work work = site.changes()
				.add((mounts ? "Mount " : "Prepare the mount point ") + point, Kind.PLAIN, mount.point().origin(),
				nodes, _ -> {
					String prepare = ShellLines.script(Procedure.MOUNT_POINTS, List.of());
					return !mounts ? List.of(prepare)
							: Stream.concat(Stream.of(prepare), MountStorage.onEmptyPoint(volume).stream()).toList();
				});
		site.changes().add("Prepare " + point + " for the guests", Kind.PLAIN, mount.point().origin(),
				nodes.stream().filter(_ -> mounts).limit(1).toList(), _ -> forGuests(volume, mount));
		// Until now, these files would have been hidden under the mount.
		site.changes().add("Install the files on " + point, Kind.PLAIN, mount.point().origin(),
				nodes.stream().filter(_ -> mounts).limit(1).toList(), node -> {
					String only = site.runbook().paths(node, point + "/").stream().map(path -> " --only " + quote(path))
							.collect(Collectors.joining());
					return only.isEmpty() ? List.of() : List.of("sh install.sh --live --yes" + only);
				});
		site.changes().add("Put the collected files on " + point, Kind.PLAIN, mount.point().origin(),
				nodes.stream().filter(_ -> mounts).limit(volume.gfs2().isPresent() ? 1 : nodes.size()).toList(),
				_ -> site.supplies().commands(List.of(point)));
		if (mounts && !atBoot) {
			String device = volume.device().value();
			work.requires(site.deviceIsUnused(device)).first(Marks.set(names(nodes), NodeStorage.mountMark(device)));
			mountedByHand.add(volume);
		}
	}

	private List<String> forGuests(EffectiveVolume volume, EffectiveMount mount) {
		List<String> commands = new ArrayList<>();
		if (WorkloadSteps.guestMounts(site.cluster()).contains(mount)) {
			commands.addAll(site.runbook().system().relabel(quote(mount.point().value())));
		}
		site.cluster().volumes().shared().filter(shared -> shared == volume && !site.cluster().guests().all().isEmpty())
				.ifPresent(shared -> commands.add(Storage.makeGuestDirectories(site.runbook(), shared)));
		return commands;
	}

	/** Unmounts what the plan has mounted for Pacemaker's resources, the inner mount points first. */
	void release() {
		mountedByHand.sort(Comparator.comparing(volume -> volume.mount().orElseThrow().point().value()));
		for (EffectiveVolume volume : mountedByHand.reversed()) {
			EffectiveMount mount = volume.mount().orElseThrow();
			String point = quote(mount.point().value());
			String device = volume.device().value();
			site.changes().add("Unmount " + mount.point().value(), Kind.PLAIN, mount.point().origin(), mount.nodes(),
					_ -> List.of("! mountpoint -q " + point + " || umount " + point))
					.requires(site.deviceIsUnused(device))
					.last(Marks.clear(names(mount.nodes()), NodeStorage.mountMark(device)));
		}
	}

	private static List<String> names(List<EffectiveNode> nodes) {
		return nodes.stream().map(StorageSite::name).toList();
	}

	private void grow(Mount mount) {
		List<EffectiveNode> mounting = mount.nodes().stream().filter(node -> site.on(node).isMounted(mount.point()))
				.filter(node -> site.on(node).mountedAt(mount.point()).equals(site.kernelPath(node, mount.device())))
				.toList();
		boolean isPushed = mount.nodes().stream().anyMatch(node -> site.grows(node, mount.device()));
		if (!isPushed && mounting.stream().noneMatch(node -> hasRoom(mount, node))) {
			return;
		}
		Optional<String> command = growCommand(mount);
		if (command.isEmpty() || mounting.isEmpty()) {
			site.note("The file system at " + mount.point() + " does not grow with its device, because "
					+ (command.isEmpty() ? "apply grows only ext3, ext4, XFS and GFS2."
							: "it is not mounted. Apply again once it is."));
			return;
		}
		// Another file system may have moved by the time of the step. GFS2 is grown by one node for all.
		boolean isShared = mount.type().equals("gfs2");
		site.changes().add("Grow the file system at " + mount.point(), Kind.GROW, mount.origin(),
				isShared ? mounting.subList(0, 1) : mount.nodes(), _ -> ShellLines.onlyIf(
						"mountpoint -q " + quote(mount.point()), List.of(command.get())));
	}

	private boolean hasRoom(Mount mount, EffectiveNode node) {
		long unusable = !mount.type().equals("gfs2") ? UNUSABLE
				: GFS2_UNUSABLE + site.bytes(node, mount.device()).orElse(0L) / GFS2_HEADERS_SHARE;
		return site.on(node).unused(mount.point()).orElse(0) > unusable;
	}

	/** gfs2_grow fails if there is less room than for one resource group, which is not an error here. */
	private static Optional<String> growCommand(Mount mount) {
		String point = quote(mount.point());
		return Optional.ofNullable(switch (mount.type()) {
			case "ext3", "ext4" -> "resize2fs " + quote(mount.device());
			case "xfs" -> "xfs_growfs " + point;
			case "gfs2" -> "said=$(LC_ALL=C gfs2_grow " + point + " 2>&1) || echo \"$said\" | grep 'has not grown' "
					+ "|| { echo \"$said\" >&2; exit 1; }";
			default -> null;
		});
	}
}
