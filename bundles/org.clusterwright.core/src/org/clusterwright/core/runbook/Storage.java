package org.clusterwright.core.runbook;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.lvm.SoleUse;
import org.clusterwright.formats.setup.CopyFilesStep;
import org.clusterwright.model.effective.EffectiveGfs2;
import org.clusterwright.model.effective.EffectiveMount;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.LvmConfiguration;
import org.clusterwright.model.effective.Volumes;

/** LVM on top of DRBD, and the file systems on it. */
public final class Storage {
	private final RunbookCluster site;
	private final DocumentBuilder out;
	/** Without what the operating system's installer has made. */
	private final List<EffectiveVolume> volumes;
	private final List<EffectiveVolumeGroup> groups;

	public Storage(RunbookCluster site, DocumentBuilder out) {
		this.site = site;
		this.out = out;
		Volumes all = site.cluster().volumes();
		this.volumes = all.all().stream().filter(v -> !all.isInstalled(v) && !(site.hasStep(Procedure.LVM_BACKING) && all.isBelowDrbd(v))).toList();
		this.groups = all.groups().stream().filter(g -> !all.isInstalled(g) || g.volumes().stream().anyMatch(volumes::contains)).toList();
	}

	/** The groups that have something to create. */
	public List<EffectiveVolumeGroup> groups() {
		return groups;
	}

	public List<EffectiveVolume> volumes() {
		return volumes;
	}

	public boolean hasFileSystems() {
		return volumes.stream().anyMatch(v -> v.fileSystem().isPresent());
	}

	public boolean clustered() {
		return site.cluster().lvmConfiguration().clustered();
	}

	public void lvm() {
		out.chapter(clustered() ? "Clustered LVM" : "LVM");
		boolean failsOver = groups.stream().anyMatch(site.cluster().lvmConfiguration()::failsOver);
		List<LvmConfiguration.Parameter> parameters = site.cluster().lvmConfiguration().parameters().stream().filter(p -> !failsOver || !p.path().equals("activation/volume_list")).toList();
		if (!parameters.isEmpty()) {
			out.section("LVM settings");
			out.text("`install.sh` has set this in `/etc/lvm/lvm.conf`." + (site.hasDrbd() ? " LVM must use DRBD's devices and never their backing disks, even though both have the same signature." : "")
					+ (clustered() ? " Locking is cluster-wide." : ""));
			out.table(List.of("Parameter", "Value"), parameters.stream().map(p -> List.of(RichText.value(p.path()), RichText.value(p.list() ? p.values().value().stream().map(v -> "\""
					+ v + "\"").collect(Collectors.joining(", ", "[ ", " ]"))
					: String.join(" ", p.values().value())))).toList());
		}
		if (site.hasStep(Procedure.LVM_RESCAN)) {
			out.run("Rescan the devices. " + site.on(site.withStep(Procedure.LVM_RESCAN)), "sh steps/" + Procedure.LVM_RESCAN);
		}
	}

	private List<EffectiveVolume> made(EffectiveVolumeGroup group) {
		return group.volumes().stream().filter(volumes::contains).toList();
	}

	/** Begins the section that creates the groups. */
	public void plan() {
		out.section("Create groups and volumes");
		List<List<String>> rows = new ArrayList<>();
		for (EffectiveVolumeGroup g : groups) {
			for (EffectiveVolume v : made(g)) {
				rows.add(List.of(RunbookCluster.code(g.name()), g.physicalVolumes().stream().map(p -> RunbookCluster.code(p.device())).collect(Collectors.joining(", ")), RunbookCluster.code(v.device()),
						RichText.value(v.size().value().option() + " " + v.size().value().amount()),
						g.preferred().map(p -> RunbookCluster.code(p.value())).orElse(RunbookCluster.NOTHING)));
			}
			if (g.volumes().isEmpty()) {
				rows.add(List.of(RunbookCluster.code(g.name()), g.physicalVolumes().stream().map(p -> RunbookCluster.code(p.device())).collect(Collectors.joining(", ")), RunbookCluster.NOTHING, RunbookCluster.NOTHING,
						g.preferred().map(p -> RunbookCluster.code(p.value())).orElse(RunbookCluster.NOTHING)));
			}
		}
		int columns = groups.stream().anyMatch(g -> g.preferred().isPresent()) ? 5 : 4;
		out.table(List.of("Group", "On", "Volume", "Size", "Normally used on").subList(0, columns), rows.stream().map(r -> r.subList(0, columns)).toList());
		out.warn("This destroys everything on these devices." + (site.nodes().size() > 1 ? " Create each group once, on the node named below." : ""));
	}

	/** Creates the groups with the steps, and shows the commands that they run. */
	public void createByHand() {
		for (EffectiveNode node : site.withStep(Procedure.LVM_CREATE)) {
			checkedStep(node, Procedure.LVM_CREATE, "pvcreate ", "vgcreate ", "lvcreate ", "lvchange ");
		}
		for (EffectiveNode node : site.withStep(Procedure.LVM_ACTIVATE)) {
			out.run("Then, on " + RunbookCluster.code(node) + ":", "sh steps/" + Procedure.LVM_ACTIVATE);
		}
	}

	private void checkedStep(EffectiveNode node, String step, String... mainCommands) {
		out.run("Once, on " + RunbookCluster.code(node) + ":", "sh steps/" + step);
		out.expect("It checks that the devices are blank, asks, and then runs:",
				RunbookCluster.lines(site.commands(node, step, mainCommands)));
	}

	public void check() {
		List<EffectiveVolumeGroup> hidden = groups.stream().filter(g -> new SoleUse(site.cluster(), g).isHidden()).toList();
		if (!hidden.isEmpty()) {
			out.text("Only one node at a time can access " + RunbookCluster.listed(hidden.stream().map(g -> RunbookCluster.code(g.name())).toList())
					+ ", so it has been deactivated again; the service will activate it.");
		}
		if (hidden.size() == groups.size()) {
			return;
		}
		out.run(site.onAll(), groups.stream().anyMatch(g -> site.cluster().lvmConfiguration().failsOver(g) && !site.cluster().lvmConfiguration().isTagged(g))
				? "pvs --foreign\nvgs --foreign\nlvs --foreign" : "pvs\nvgs\nlvs");
		if (SharedDisks.isMultipath(site)) {
			out.text("`pvs` must list the multipath devices, not their individual paths, and must not report a `duplicate PV`. Otherwise set a `filter` in the design's `lvm` section that rejects the paths.");
		}
		for (EffectiveNode node : site.nodes()) {
			String shown = RunbookCluster.listed(groups.stream().filter(g -> g.nodes().contains(node) && !hidden.contains(g)).map(g -> withVolumes(g, node)).toList());
			if (!shown.isEmpty()) {
				out.check(List.of(RunbookCluster.plain(node)), "shows " + shown);
			}
		}
	}

	private String withVolumes(EffectiveVolumeGroup group, EffectiveNode node) {
		long count = group.volumes().stream().filter(v -> site.cluster().volumes().existsOn(v, node)).count();
		return RunbookCluster.code(group.name()) + " with " + count + (count == 1 ? " volume" : " volumes");
	}

	public void fileSystems() {
		boolean gfs2 = volumes.stream().anyMatch(v -> v.gfs2().isPresent());
		out.chapter(gfs2 && site.nodes().size() > 1 && volumes.stream().filter(v -> v.fileSystem().isPresent()).count() == 1 ? "The shared file system" : "File systems");
		out.section("Create");
		for (EffectiveVolume v : volumes) {
			v.gfs2().ifPresent(g -> describe(v, g));
		}
		out.warn("`mkfs` destroys whatever is on a volume. Do this only for new volumes.");
		for (EffectiveNode node : site.withStep(Procedure.FILE_SYSTEMS)) {
			checkedStep(node, Procedure.FILE_SYSTEMS, "mkfs.");
		}
		mount();
		directories();
	}

	private void describe(EffectiveVolume volume, EffectiveGfs2 gfs2) {
		if (!gfs2.lockProtocol().value().equals("lock_dlm")) {
			return;
		}
		out.text(RunbookCluster.code(volume.device()) + " becomes GFS2 with " + gfs2.journals().value() + " journals, one for each node that mounts it. Its lock table " + RunbookCluster.code(gfs2.lockTable())
				+ " begins with the cluster's name; with any other name it cannot be mounted.");
	}

	private void mount() {
		List<EffectiveVolume> mounted = volumes.stream().filter(v -> v.mount().isPresent()).toList();
		if (mounted.isEmpty()) {
			return;
		}
		out.section("Mount");
		mounted.stream().map(v -> v.mount().orElseThrow().point()).filter(p -> p.value().startsWith("/var/") && !p.value().startsWith("/var/lib/libvirt/")).forEach(
				p -> out.warn("Mounting hides whatever is in " + RunbookCluster.code(p) + " now. Stop any program that uses it, and copy over what you want to keep."));
		out.text("The script prepares the mount points; it mounts nothing." + (!site.hasStep(CopyFilesStep.NAME) ? ""
				: " If one holds files, copy them first with " + RichText.value(CopyFilesStep.call("onto", "POINT", "DEVICE", "TYPE")) + "."));
		site.runEach(out, n -> {
			List<EffectiveVolume> here = mounted.stream().filter(v -> v.mount().orElseThrow().nodes().contains(n)).toList();
			boolean script = site.step(n, Procedure.MOUNT_POINTS).isPresent();
			Stream<String> points = script ? Stream.of("sh steps/" + Procedure.MOUNT_POINTS)
					: here.stream().map(v -> "mkdir -p " + point(v));
			List<String> commands = Stream.concat(points, here.stream().map(Storage::mountCommand)).toList();
			return commands.isEmpty() ? commands : List.of(CommandChain.of(commands));
		});
		out.run(site.onAll(), "df -hT " + mounted.stream().map(Storage::point).distinct().collect(Collectors.joining(" ")));
		for (EffectiveVolume v : mounted) {
			out.check(RunbookCluster.boxes(v.mount().orElseThrow().nodes()), RichText.value(v.mount().orElseThrow().point().value())
					+ (v.gfs2().isPresent() && v.mount().orElseThrow().nodes().size() > 1 ? " is mounted; a file created on one node shows up on the others" : " is mounted"));
		}
	}

	public static String point(EffectiveVolume volume) {
		return ShellWords.quote(volume.mount().orElseThrow().point().value());
	}

	private void directories() {
		Optional<EffectiveVolume> shared = site.cluster().volumes().shared().filter(v -> !site.cluster().guests().all().isEmpty());
		if (shared.isEmpty()) {
			return;
		}
		out.section("Guest files");
		volumes.stream().filter(v -> v == shared.get() || v.gfs2().isPresent() && holdsGuests(v)).flatMap(v -> v.mount().stream())
				.forEach(mount -> site.system().labelForGuests(site, out, mount));
		List<String> definitions = definitions(site, shared.get());
		out.text("The guests' " + (definitions.isEmpty() ? "" : "definitions and ")
				+ "installation scripts are stored on the shared file system, so that every node sees the same ones. `install.sh` skipped them earlier. Install them now:");
		String paths = Stream.concat(definitions.stream(), Stream.of(site.cluster().guests().provision().value())).map(ShellWords::quote).collect(Collectors.joining(" "));
		EffectiveNode node = shared.get().mount().map(EffectiveMount::nodes).filter(n -> !n.isEmpty()).map(n -> n.get(0)).orElse(site.first());
		String prepare = CommandChain.of("mountpoint " + point(shared.get()), makeGuestDirectories(site, shared.get()));
		out.run(RunbookCluster.on(node),
				CommandChain.of(prepare, "cd " + site.bundle(node), "sh install.sh --live") + "\nls -l " + paths);
		out.text("Copy installation images to " + RunbookCluster.code(site.cluster().guests().files()) + ".");
	}

	private static List<String> definitions(RunbookCluster site, EffectiveVolume shared) {
		return site.cluster().guests().all().stream().map(g -> site.cluster().guests().definitions(g.design()).value())
				.distinct().filter(shared.mount().orElseThrow()::holds).toList();
	}

	/** The command that makes the guests' directories, once the shared file system is mounted. */
	public static String makeGuestDirectories(RunbookCluster site, EffectiveVolume shared) {
		return Stream.concat(definitions(site, shared).stream(),
				Stream.of(site.cluster().guests().provision().value(), site.cluster().guests().files().value()))
				.map(ShellWords::quote).collect(Collectors.joining(" ", "mkdir -p ", ""));
	}

	private boolean holdsGuests(EffectiveVolume volume) {
		return site.cluster().guests().all().stream().anyMatch(g -> site.cluster().guests().volumesOf(g).contains(volume));
	}

	public static String mountCommand(EffectiveVolume volume) {
		String options = volume.mount().orElseThrow().options().isSet() ? "-o " + ShellWords.quote(volume.mount().orElseThrow().options().value()) + " " : "";
		return "mount -t " + ShellWords.quote(volume.fileSystem().map(f -> f.value()).orElse("auto")) + " " + options + ShellWords.quote(volume.device().value()) + " "
				+ ShellWords.quote(volume.mount().orElseThrow().point().value());
	}
}
