package org.clusterwright.formats.gfs2;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.clusterwright.formats.EditableFormat;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.StepScript;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.edits.TracedEdits;
import org.clusterwright.formats.lvm.ChosenGroups;
import org.clusterwright.formats.lvm.LvmSteps;
import org.clusterwright.formats.lvm.SoleUse;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGfs2;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveMount;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.values.Size;

/** The steps of file systems on logical volumes: one node makes them, every node that mounts them gets the mount point and, where init mounts, the line of fstab. */
public final class FileSystemSteps implements EditableFormat {

	private static final String HAS = """
			# Fails only for a blank device, because mkfs follows.
			has_file_system() { # device, type, lock table of a GFS2 that several nodes share
				group=${1#/dev/}
				chosen "${group%/*}" || return 0
				[ "$(blkid -p -o value -s TYPE "$1" 2>/dev/null)" = "$2" ] || { must_be_blank "$1"; return 1; }
				[ "$#" = 2 ] || [ "$(blkid -p -o value -s LABEL "$1")" = "$3" ] || die "$1 has the lock table $(blkid -p -o value -s LABEL "$1") instead of $3; nothing was changed"
			}
			want() { # device
				todo="$todo $1"
			}
			todo=
			""";

	@Override
	public List<NativeChange> changes(EffectiveCluster cluster, EffectiveNode node, NativeFile file, String edited) {
		return new TracedEdits(this, cluster, node, file, edited).changes(new FileSystemEdits(file.content())::ways);
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		List<NativeFile> files = new ArrayList<>();
		for (EffectiveNode node : cluster.nodes()) {
			List<EffectiveVolume> ours = cluster.volumes().all().stream().filter(v -> !cluster.volumes().isInstalled(v)).toList();
			List<EffectiveVolume> made = ours.stream().filter(v -> v.fileSystem().isPresent() && cluster.volumes().groupOf(v).filter(g -> LvmSteps.madeOn(g, node)).isPresent()).toList();
			if (!made.isEmpty()) {
				files.add(create(cluster, node, made));
			}
			List<EffectiveVolume> mounted = ours.stream().filter(v -> v.mount().map(m -> m.nodes().contains(node)).orElse(false)).toList();
			if (!mounted.isEmpty()) {
				files.add(mount(cluster, node, mounted));
			}
		}
		return files;
	}

	private static NativeFile create(EffectiveCluster cluster, EffectiveNode node, List<EffectiveVolume> volumes) {
		Origin fixed = new Origin.Default(cluster.design(), "mkfs.gfs2(8)");
		String devices = volumes.stream().map(v -> v.device().value()).collect(Collectors.joining(" "));
		StepScript script = new StepScript(node, fixed, List.of("Creates the file systems on the logical volumes that this node created. Existing ones are left alone.", ChosenGroups.USAGE),
				"all data on " + devices + ".");
		List<EffectiveVolumeGroup> groups = volumes.stream().flatMap(v -> cluster.volumes().groupOf(v).stream()).distinct().toList();
		ChosenGroups.define(script, groups, fixed);
		if (volumes.stream().anyMatch(v -> v.gfs2().map(g -> g.lockProtocol().value().equals("lock_dlm")).orElse(false))) {
			ChosenGroups.whereShared(script, groups,
					() -> script.line(cluster.stack().storageTools().lockManagerCheck()));
		}
		SoleUse.during(script, cluster, groups, fixed);
		script.out().put(fixed, HAS);
		volumes.forEach(v -> has(script.out(), v, fixed).put(fixed, " || want ").put(v.device().origin(), word(v.device())).line(fixed, ""));
		script.line("[ -z \"$todo\" ] || confirm \"This creates file systems on$todo; any data on them will be lost.\"");
		for (EffectiveVolume volume : volumes) {
			has(script.out(), volume, fixed).put(fixed, " ||\n\t");
			// The script has asked already, so mkfs.gfs2 need not. EL6 keeps the command of the tutorial.
			make(script.out(), volume, cluster.stack().name().family() == StackFamily.PACEMAKER ? " -O" : "", fixed);
		}
		cluster.volumes().shared().filter(v -> volumes.contains(v) && !cluster.guests().all().isEmpty()).ifPresent(v -> directories(cluster, script, v));
		return script.finish(Procedure.FILE_SYSTEMS);
	}

	/** Whether the file system is there: GFS2 has its lock table for a label. */
	private static TracedWriter has(TracedWriter out, EffectiveVolume volume, Origin fixed) {
		Effective<String> type = volume.fileSystem().orElseThrow();
		out.put(fixed, "has_file_system ").put(volume.device().origin(), word(volume.device())).put(type.origin(), " " + ShellWords.quote(type.value()));
		volume.gfs2().filter(g -> g.lockProtocol().value().equals("lock_dlm")).ifPresent(g -> out.put(fixed, " ").put(g.lockTable().origin(), word(g.lockTable())));
		return out;
	}

	static void make(TracedWriter out, EffectiveVolume volume, Origin fixed) {
		make(out, volume, "", fixed);
	}

	private static void make(TracedWriter out, EffectiveVolume volume, String gfs2Option, Origin fixed) {
		if (volume.gfs2().isEmpty()) {
			Effective<String> type = volume.fileSystem().orElseThrow();
			out.put(type.origin(), "mkfs." + ShellWords.quote(type.value())).put(fixed, " ").put(volume.device().origin(), word(volume.device())).line(fixed, "");
			return;
		}
		EffectiveGfs2 gfs2 = volume.gfs2().get();
		out.put(gfs2.lockProtocol().origin(), "mkfs.gfs2" + gfs2Option + " -p " + word(gfs2.lockProtocol())).put(fixed, " -j ").put(gfs2.journals());
		size(out, gfs2.journalSize(), " -J ", Size.MIB);
		size(out, gfs2.blockSize(), " -b ", 1);
		size(out, gfs2.resourceGroupSize(), " -r ", Size.MIB);
		size(out, gfs2.quotaChangeSize(), " -c ", Size.MIB);
		out.put(fixed, " -t ").put(gfs2.lockTable().origin(), word(gfs2.lockTable())).put(fixed, " ").put(volume.device().origin(), word(volume.device())).line(fixed, "");
	}

	private static void size(TracedWriter out, Optional<Effective<Size>> size, String option, long unit) {
		size.ifPresent(s -> out.put(s.origin(), option + s.value().bytes() / unit));
	}

	/** Mounted aside, since the tree of files may lie at / with its own copies under the mount point. */
	private static void directories(EffectiveCluster cluster, StepScript script, EffectiveVolume volume) {
		Origin origin = cluster.guests().sharedDirectory().origin();
		script.line("").line("# Copy the guest definitions and scripts to the shared file system. Existing files are kept.");
		cluster.volumes().groupOf(volume).ifPresent(g -> script.line(g.name().origin(), "chosen " + word(g.name()) + " || exit 0"));
		script.line("tree=$(cd \"$(dirname \"$0\")/..\" && pwd)");
		script.line("if [ -d \"$tree/files\" ]; then tree=$tree/files; else tree=${tree%/*}; fi");
		Effective<String> point = volume.mount().orElseThrow().point();
		script.out().put(point.origin(), "if awk -v point=" + word(point) + " '$2 == point { found = 1 } END { exit !found }' /proc/mounts; then\n\tsay \"").put(point)
				.line(point.origin(), " is mounted; its contents are left alone\"").line(point.origin(), "\texit 0").line(point.origin(), "fi");
		script.line("work=$(mktemp -d /tmp/clusterwright.XXXXXX)");
		script.line("(").line("\ttrap 'cd / && umount \"$work\"' EXIT");
		script.out().put(volume.fileSystem().orElseThrow().origin(), "\tmount -t gfs2 ").put(volume.device().origin(), word(volume.device())).line(origin, " \"$work\"");
		script.line(origin, "\tmkdir -p \"$work/definitions\" \"$work/provision\" \"$work/files\"");
		for (Effective<String> directory : List.of(cluster.guests().definitions(), cluster.guests().provision())) {
			String name = directory.value().substring(directory.value().lastIndexOf('/') + 1);
			script.out().line(directory.origin(), "\tif [ -d \"$tree\"" + word(directory) + " ]; then")
					.line(directory.origin(), "\t\tcp -Rpn \"$tree\"" + word(directory) + "/. \"$work/" + name + "\"").line(directory.origin(), "\tfi");
		}
		for (EffectiveGuest guest : cluster.guests().described()) {
			Effective<String> file = cluster.guests().definitions(guest.design()).map(d -> d + "/" + guest.name().value() + ".xml");
			if (file.isSet() && file.value().startsWith(point.value() + "/")) {
				String target = "\"$work\"" + ShellWords.quote(file.value().substring(point.value().length()));
				script.line(file.origin(), "\t[ -e " + target + " ] || [ ! -f \"$tree\"" + word(file) + " ] || install -Dp -m 644 \"$tree\"" + word(file) + " " + target);
			}
		}
		script.line(")").line("rmdir \"$work\"");
	}

	private static NativeFile mount(EffectiveCluster cluster, EffectiveNode node, List<EffectiveVolume> volumes) {
		Origin fixed = new Origin.Default(cluster.design(), "fstab(5)");
		StepScript script = new StepScript(node, fixed, List.of("Creates the mount points, and the /etc/fstab entries for file systems that are mounted at boot.",
				"Run it once the file systems exist and their volume groups are active on this node."), "");
		script.line("# Whether /etc/fstab has an active line for a mount point.");
		script.line("in_fstab() {");
		script.line("\tawk -v point=\"$1\" '$1 !~ /^#/ && $2 == point { found = 1 } END { exit !found }' /etc/fstab");
		script.line("}");
		if (volumes.stream().anyMatch(v -> v.mount().orElseThrow().owner().value() == EffectiveMount.Owner.BOOT)) {
			script.line("[ -e /etc/fstab.before-clusterwright ] || cp -p /etc/fstab /etc/fstab.before-clusterwright");
			script.line("# Make sure that the file ends with a newline before appending.");
			script.line("[ -z \"$(tail -c 1 /etc/fstab)\" ] || echo >> /etc/fstab");
		}
		for (EffectiveVolume volume : volumes) {
			EffectiveMount mount = volume.mount().orElseThrow();
			script.out().put(fixed, "mkdir -p ").put(mount.point().origin(), word(mount.point())).line(fixed, "");
			switch (mount.owner().value()) {
				case SERVICE -> script.out().put(mount.owner().origin(), "! in_fstab ").put(mount.point().origin(), word(mount.point())).put(mount.owner().origin(),
						" || die \"" + cluster.stack().programs().services() + " mounts ").put(mount.point()).line(mount.owner().origin(), ": remove its entry from /etc/fstab\"");
				case BOOT -> fstab(script, volume, mount);
			}
		}
		return script.finish(Procedure.MOUNT_POINTS);
	}

	private static void fstab(StepScript script, EffectiveVolume volume, EffectiveMount mount) {
		Origin owner = mount.owner().origin();
		String type = volume.fileSystem().map(Effective::value).orElse("auto");
		script.out().put(owner, "if in_fstab ").put(mount.point().origin(), word(mount.point())).line(owner, "; then");
		script.out().put(owner, "\tsay \"/etc/fstab mounts ").put(mount.point()).line(owner, " already: left alone\"");
		script.line(owner, "else");
		script.out().put(owner, "\tuuid=$(blkid -p -o value -s UUID ").put(volume.device().origin(), word(volume.device())).line(owner, " | tr A-F a-f)");
		script.out().put(owner, "\t[ -n \"$uuid\" ] || die \"").put(volume.device()).line(owner, " has no file system with a UUID\"");
		script.out().put(owner, "\tprintf 'UUID=%s %s\\t\\t%s\\t%s\\t0 0\\n' \"$uuid\" ").put(mount.point().origin(), word(mount.point())).put(owner, " " + ShellWords.quote(type) + " ")
				.put(mount.options().origin(), word(mount.options())).line(owner, " >> /etc/fstab");
		script.line(owner, "fi");
	}

	private static String word(Effective<String> text) {
		return ShellWords.quote(text.value());
	}
}
