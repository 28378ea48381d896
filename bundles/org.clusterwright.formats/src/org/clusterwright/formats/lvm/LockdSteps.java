package org.clusterwright.formats.lvm;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

import org.clusterwright.formats.EditableFormat;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.StepScript;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.edits.TracedEdits;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectivePhysicalVolume;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.LvmConfiguration;
import org.clusterwright.model.effective.Origin;

/** The steps for LVM 2.03, with lvmlockd, system IDs and the devices file. */
public final class LockdSteps implements EditableFormat {
	private static final String DEVICES_FILE = """
			# Without a devices file LVM scans everything, including disks that it must leave alone. A new one must list what the system uses.
			if [ ! -e /etc/lvm/devices/system.devices ]; then
				mkdir -p /etc/lvm/devices
				found=$(vgs --nolocking --noheadings -o vg_name) || [ -n "$found" ] ||
					die "vgs has failed, so the system's volume groups are not known; nothing was changed"
				if [ -n "$found" ]; then
					lvm vgimportdevices --config global/use_lvmlockd=0 -a
				else
					touch /etc/lvm/devices/system.devices
				fi
			fi
			""";
	private static final String STILL_FOUND = """
			active=$(dmsetup info -c --noheadings --separator ' ' -o subsystem,vg_name) ||
				die "dmsetup does not say which volumes are in use, so lvm.conf is not checked. Do not reboot yet"
			for group in $(say "$active" | awk '$1 == "LVM" { print $2 }' | sort -u); do
				vgs --nolocking "$group" >/dev/null ||
					die "LVM no longer finds the volume group $group, which is in use. Do not reboot: restore /etc/lvm/lvm.conf (rollback.sh), then add the group to the design"
			done
			say "LVM is set up."
			""";

	@Override
	public List<NativeChange> changes(EffectiveCluster cluster, EffectiveNode node, NativeFile file, String edited) {
		return new TracedEdits(this, cluster, node, file, edited).comparing(LvmCommandEdits::normalForm).changes(new LvmCommandEdits(cluster)::ways);
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		List<NativeFile> files = new ArrayList<>();
		Origin fixed = new Origin.Default(cluster.design(), "lvmlockd(8), lvmdevices(8)");
		LockDaemon locks = new Lvmlockd(cluster);
		boolean needed = !cluster.volumes().groups().isEmpty() || !cluster.lvmConfiguration().parameters().isEmpty()
				|| cluster.guests().all().stream().anyMatch(g -> !g.replicas().isEmpty());
		for (EffectiveNode node : needed ? cluster.nodes() : List.<EffectiveNode>of()) {
			files.add(check(cluster, node, fixed));
			cluster.volumes().groups().stream().filter(g -> g.nodes().contains(node) && LvmSteps.hasWork(cluster, g)).flatMap(g -> neededOn(cluster, g, node).stream())
					.collect(Collectors.groupingBy(g -> step(cluster, g, node), TreeMap::new, Collectors.toList())).forEach((step, groups) -> files.add(
							(step.equals(Procedure.LVM_ACTIVATE) ? join(cluster, node, groups, locks, fixed) : LvmSteps.create(cluster, node, groups, locks)).finish(step)));
		}
		return files;
	}

	/** The group without the volumes below DRBD resources of which the node keeps no copy; absent if that leaves none. */
	private static Optional<EffectiveVolumeGroup> neededOn(EffectiveCluster cluster, EffectiveVolumeGroup group, EffectiveNode node) {
		List<EffectiveVolume> volumes = group.volumes().stream().filter(v -> cluster.volumes().existsOn(v, node)).toList();
		return volumes.isEmpty() && !group.volumes().isEmpty() ? Optional.empty() : Optional.of(new EffectiveVolumeGroup(group.design(), group.name(), group.local(),
				group.clustered(), group.extentSize(), group.physicalVolumes(), group.nodes(), group.preferred(), volumes));
	}

	private static String step(EffectiveCluster cluster, EffectiveVolumeGroup group, EffectiveNode node) {
		if (!LvmSteps.madeOn(group, node)) {
			return Procedure.LVM_ACTIVATE;
		}
		return group.volumes().stream().anyMatch(cluster.volumes()::isBelowDrbd) ? Procedure.LVM_BACKING : Procedure.LVM_CREATE;
	}

	private static NativeFile check(EffectiveCluster cluster, EffectiveNode node, Origin fixed) {
		StepScript script = new StepScript(node, fixed, List.of("Checks that LVM has this design's settings and still finds what the system uses.",
				"Run it on every node before any volume group is created."), "");
		for (LvmConfiguration.Parameter parameter : cluster.lvmConfiguration().parameters().stream().filter(p -> !p.values().isSet()).toList()) {
			String line = parameter.path().replaceFirst(".*/", "") + " = " + LvmConf.value(parameter);
			script.line(parameter.values().origin(), "sed '/^[[:space:]]*#/d' /etc/lvm/lvm.conf | grep -Fq -e " + ShellWords.quote(line)
					+ " || die 'install the bundle first: lvm.conf lacks its " + parameter.path() + "'");
		}
		script.out().put(fixed, (cluster.lvmConfiguration().usesDevicesFile() ? DEVICES_FILE : "") + STILL_FOUND);
		return script.finish(Procedure.LVM_RESCAN);
	}

	private static StepScript join(EffectiveCluster cluster, EffectiveNode node, List<EffectiveVolumeGroup> groups, LockDaemon locks, Origin fixed) {
		StepScript script = new StepScript(node, fixed, List.of("Lets this node use the volume groups that another has created with " + Procedure.LVM_CREATE + ".",
				"Run it on one node at a time.", ChosenGroups.USAGE), "");
		ChosenGroups.define(script, groups, fixed);
		locks.require(script, groups, fixed);
		groups.stream().filter(g -> g.clustered().value() || cluster.lvmConfiguration().usesDevicesFile())
				.forEach(g -> ChosenGroups.only(script, "", g, () -> join(script, cluster, g)));
		return script.line("lvs --foreign");
	}

	private static void join(StepScript script, EffectiveCluster cluster, EffectiveVolumeGroup group) {
		if (cluster.lvmConfiguration().usesDevicesFile()) {
			group.physicalVolumes().forEach(p -> addDevice(script, p, new SoleUse(cluster, group).isHidden()));
		}
		if (group.clustered().value()) {
			script.line(group.name().origin(), "\tvgchange --lockstart " + LvmSteps.word(group.name()));
			script.line(group.name().origin(), "\tvgchange -asy " + LvmSteps.word(group.name()));
		}
	}

	/** lvmdevices reads the device, and a DRBD secondary cannot be read. */
	private static void addDevice(StepScript script, EffectivePhysicalVolume volume, boolean secondary) {
		Origin origin = volume.device().origin();
		Optional<String> resource = volume.resource().filter(r -> secondary).map(r -> ShellWords.quote(r.getName()));
		resource.ifPresent(r -> script.line(origin, "\tdrbdadm primary " + r));
		script.line(origin, "\tlvm lvmdevices --yes --adddev " + LvmSteps.word(volume.device()));
		resource.ifPresent(r -> script.line("\tudevadm settle || true").line(origin, "\tdrbdadm secondary " + r));
	}

	private record Lvmlockd(EffectiveCluster cluster) implements LockDaemon {
		@Override
		public void require(StepScript script, List<EffectiveVolumeGroup> groups, Origin fixed) {
			groups.stream().filter(g -> !new SoleUse(cluster, g).isHidden()).flatMap(g -> g.physicalVolumes().stream()).forEach(p -> p.resource()
					.map(r -> ShellWords.quote(r.getName())).ifPresent(r -> script.line(p.device().origin(),
							"drbdadm role " + r + " | grep -q ^Primary || die " + r + " 'is not primary here: run " + Procedure.DRBD_FIRST_START + " first'")));
			if (groups.stream().anyMatch(g -> g.clustered().value())) {
				script.line(cluster.stack().storageTools().lockManagerCheck());
				script.line("pgrep -x lvmlockd >/dev/null || die 'lvmlockd is not running: see pcs status'");
				script.line("vgchange --lockstart");
			}
		}

		/** No pvcreate: it needs the global lock, which only exists once there is a shared group. */
		@Override
		public void createGroup(TracedWriter out, EffectiveVolumeGroup group, Origin fixed) {
			String options = cluster.lvmConfiguration().createOptions(group) + LvmSteps.alignment(group).map(Effective::value).orElse("");
			LvmSteps.vgcreate(out.put(fixed, "\t"), group, options, false, fixed);
		}

		@Override
		public void createVolume(TracedWriter out, EffectiveVolumeGroup group, EffectiveVolume volume, Origin fixed) {
			LvmSteps.lvcreate(out.put(fixed, "\t"), volume, group.clustered().value() ? "-asy " : "", fixed);
		}
	}
}
