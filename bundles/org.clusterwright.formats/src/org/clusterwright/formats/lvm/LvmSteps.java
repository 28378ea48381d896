package org.clusterwright.formats.lvm;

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
import org.clusterwright.formats.TargetChecks;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.edits.TracedEdits;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectivePhysicalVolume;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.LvmConfiguration;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.values.Size;

/** The steps of LVM: every node reads its devices anew, then one node of each group makes physical volumes, group and volumes. */
public final class LvmSteps implements EditableFormat {
	/** The cluster need not run yet: without clvmd clustered groups cannot be locked, but then none of them is active. */
	private static final String RESCAN = """
			rm -f /etc/lvm/cache/.cache
			vgscan --ignorelockingfailure
			# The groups of all active volumes, from the names that device-mapper has: GROUP-VOLUME, with each - inside of a name doubled.
			active=$(dmsetup info -c --noheadings --separator ' ' -o name,uuid) ||
				die "dmsetup does not say which volumes are in use, so lvm.conf is not checked. Do not reboot yet"
			for group in $(say "$active" | awk '$2 ~ /^LVM-/ { print $1 }' | sed 's|--|/|g; s|-.*||; s|/|-|g' | sort -u); do
				vgs --ignorelockingfailure --noheadings -o vg_name | awk -v group="$group" '$1 == group { found = 1 } END { exit !found }' ||
					die "LVM no longer finds the volume group $group, which is in use. Do not reboot: restore /etc/lvm/lvm.conf (rollback.sh), then add the group to the design, or set a filter that accepts its devices: lvm { filter ... }"
			done
			case $(awk '$2 == "/" { print $1 }' /proc/mounts) in
			*/dev/mapper/* | */dev/dm-*)
				say "The root file system may be on LVM. The initramfs has a copy of lvm.conf: rebuild it with dracut -f."
				;;
			esac
			""";
	private static final String HAS = """
			has_volume() { # group/volume
				! chosen "${1%/*}" || lvs "$1" >/dev/null 2>&1
			}
			""";
	private static final String FREE = """
			real() {
				for device; do readlink -f "$device"; done | sort | tr '\\n' ' '
			}
			# Whether the group exists. If it does, it must be on these devices.
			has_group() { # group, devices
				chosen "$1" || return 0
				name=$1
				shift
				if ! found=$(vgs --noheadings -o pv_name "$name" 2>/dev/null); then
					case $(vgs "$name" 2>&1) in *"not found"*) return 1 ;; esac
					vgs >/dev/null || die "LVM does not say whether the volume group $name exists; nothing was changed"
					return 1
				fi
				# shellcheck disable=SC2086  # one device per line, with leading spaces
				[ "$(real $found)" = "$(real "$@")" ] || die "volume group $name already exists on other devices; nothing was changed: $found"
			}
			# A device must be blank, or a physical volume without a group, left by an earlier run.
			want() { # group, devices
				shift
				for device; do
					case $(pvs --noheadings -o pv_name,vg_name "$device" 2>/dev/null | awk '{ print NF }') in
					1) ;;
					*) must_be_blank "$device" ;;
					esac
					todo="$todo $device"
				done
			}
			todo=
			""";


	@Override
	public List<NativeChange> changes(EffectiveCluster cluster, EffectiveNode node, NativeFile file, String edited) {
		return new TracedEdits(this, cluster, node, file, edited).comparing(LvmCommandEdits::normalForm).changes(new LvmCommandEdits(cluster)::ways);
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		List<NativeFile> files = new ArrayList<>();
		if (cluster.lvmConfiguration().parameters().isEmpty()) {
			return files;
		}
		for (EffectiveNode node : cluster.nodes()) {
			files.add(rescan(cluster, node));
			List<EffectiveVolumeGroup> groups = cluster.volumes().groups().stream().filter(g -> madeOn(g, node) && hasWork(cluster, g)).toList();
			if (!groups.isEmpty()) {
				files.add(create(cluster, node, groups, new Clvmd(cluster)).finish(Procedure.LVM_CREATE));
			}
			List<EffectiveVolumeGroup> others = cluster.volumes().groups().stream().filter(g -> isPartial(cluster, g) && g.nodes().contains(node) && !madeOn(g, node)).toList();
			if (!others.isEmpty()) {
				files.add(activate(cluster, node, others));
			}
		}
		return files;
	}

	/** A shared group is made on the first node that reaches it, a local one on each. */
	public static boolean madeOn(EffectiveVolumeGroup group, EffectiveNode node) {
		return group.local() ? group.nodes().contains(node) : !group.nodes().isEmpty() && group.nodes().get(0) == node;
	}

	static boolean hasWork(EffectiveCluster cluster, EffectiveVolumeGroup group) {
		return !cluster.volumes().isInstalled(group) || group.volumes().stream().anyMatch(v -> !cluster.volumes().isInstalled(v));
	}

	/**
	 * Whether clvmd runs on nodes that do not reach the group. A new volume is activated on all of them, and the first that does not find the group makes lvcreate fail
	 * ("Volume group for uuid not found"): so it is made inactive, which needs -Zn, and activated where its device is.
	 */
	private static boolean isPartial(EffectiveCluster cluster, EffectiveVolumeGroup group) {
		return group.clustered().value() && group.nodes().size() < cluster.nodes().size();
	}

	private static NativeFile rescan(EffectiveCluster cluster, EffectiveNode node) {
		Origin fixed = new Origin.Default(cluster.design(), "lvm.conf(5): after a change of the filter");
		StepScript script = new StepScript(node, fixed, List.of("Clears LVM's device cache and checks that the new filter still finds the volume groups in use.",
				"Run it after /etc/lvm/lvm.conf has been patched."), "");
		LvmConfiguration.Parameter filter = cluster.lvmConfiguration().parameters().get(0);
		script.out().put(fixed, "grep -Fq -e ").put(filter.values().origin(), ShellWords.quote("filter = " + LvmConf.value(filter))).line(fixed,
				" /etc/lvm/lvm.conf || die \"/etc/lvm/lvm.conf does not have this design's filter yet\"");
		script.out().put(fixed, RESCAN);
		return script.finish(Procedure.LVM_RESCAN);
	}

	static StepScript create(EffectiveCluster cluster, EffectiveNode node, List<EffectiveVolumeGroup> groups, LockDaemon locks) {
		Origin fixed = new Origin.Default(cluster.design(), "lvm(8)");
		List<EffectiveVolumeGroup> made = groups.stream().filter(g -> !cluster.volumes().isInstalled(g)).toList();
		String devices = made.stream().flatMap(g -> g.physicalVolumes().stream()).map(p -> p.device().value()).collect(Collectors.joining(" "));
		StepScript script = new StepScript(node, fixed, List.of("Creates the volume groups and logical volumes that this node is responsible for. Existing ones are left alone.", ChosenGroups.USAGE),
				made.isEmpty() ? "" : "all data on " + devices + ".");
		ChosenGroups.define(script, groups, fixed);
		ChosenGroups.whereShared(script, groups, () -> locks.require(script, groups, fixed));
		SoleUse.during(script, cluster, groups, fixed);
		script.out().put(fixed, HAS);
		if (!made.isEmpty()) {
			script.out().put(fixed, FREE);
			TargetChecks.notOnSystemDisk(script.out(), cluster, node, made.stream()
					.flatMap(g -> g.physicalVolumes().stream()).map(EffectivePhysicalVolume::device).toList(), fixed);
			for (EffectiveVolumeGroup group : made) {
				group(script.out(), "has_group ", group, fixed).put(fixed, " || ");
				group(script.out(), "want ", group, fixed).line(fixed, "");
			}
			script.line("[ -z \"$todo\" ] || confirm \"This creates physical volumes on$todo; any data on them will be lost.\"");
		}
		for (EffectiveVolumeGroup group : groups) {
			script.line("");
			if (made.contains(group)) {
				group(script.out().put(fixed, "if ! "), "has_group ", group, fixed).line(fixed, "; then");
				locks.createGroup(script.out(), group, fixed);
				script.line("fi");
			}
			group.volumes().stream().filter(v -> !cluster.volumes().isInstalled(v)).forEach(v -> {
				script.out().put(fixed, "if ! has_volume ").put(v.device().origin(), volumePath(v)).line(fixed, "; then");
				locks.createVolume(script.out(), group, v, fixed);
				script.line("fi");
			});
		}
		return script.line("").line("lvs");
	}

	private static NativeFile activate(EffectiveCluster cluster, EffectiveNode node, List<EffectiveVolumeGroup> groups) {
		Origin fixed = new Origin.Default(cluster.design(), "vgchange(8)");
		StepScript script = new StepScript(node, fixed, List.of("Activates the volumes that another node created with " + Procedure.LVM_CREATE + ".",
				"From then on, clvmd does this when it starts."), "");
		daemons(script, cluster, groups, fixed);
		groups.forEach(g -> script.out().put(fixed, "vgchange -aly ").put(g.name().origin(), word(g.name())).line(fixed, ""));
		script.line("lvs");
		return script.finish(Procedure.LVM_ACTIVATE);
	}

	/** What must run before the groups can be seen and locked. */
	private static void daemons(StepScript script, EffectiveCluster cluster, List<EffectiveVolumeGroup> groups, Origin fixed) {
		boolean clustered = groups.stream().anyMatch(g -> g.clustered().value());
		if (clustered) {
			script.line("# clvmd needs cman to be running on all nodes.");
			script.line("service cman status >/dev/null || die \"start cman on all nodes first: service cman start\"");
		}
		groups.stream().filter(g -> !new SoleUse(cluster, g).isHidden()).forEach(g -> g.physicalVolumes().forEach(p -> p.resource().ifPresent(r -> primary(script, p, r.getName(), fixed))));
		if (clustered) {
			script.line("service clvmd status >/dev/null || die \"start clvmd on all nodes first: service clvmd start\"");
		}
	}

	/** A shell function called with the group and its devices. */
	private static TracedWriter group(TracedWriter out, String function, EffectiveVolumeGroup group, Origin fixed) {
		out.put(fixed, function).put(group.name().origin(), word(group.name()));
		group.physicalVolumes().forEach(p -> out.put(fixed, " ").put(p.device().origin(), word(p.device())));
		return out;
	}

	private static void primary(StepScript script, EffectivePhysicalVolume volume, String resource, Origin fixed) {
		script.out().put(fixed, "case $(drbdadm role ").put(new Origin.Set(volume.design(), DesignPackage.Literals.PHYSICAL_VOLUME__RESOURCE),
				ShellWords.quote(String.valueOf(resource))).line(fixed, ") in");
		script.line("Primary/*) ;;");
		script.out().put(fixed, "*) die \"DRBD resource ").put(volume.device().origin(), String.valueOf(resource))
				.line(fixed, " is not primary here: start drbd on both of its nodes first, service drbd start\" ;;");
		script.line("esac");
	}

	static void vgcreate(TracedWriter out, EffectiveVolumeGroup group, String sharing, boolean tagged, Origin fixed) {
		VolumeGroup design = group.design();
		out.put(fixed, "vgcreate ").put(group.clustered().origin(), sharing);
		size(design, "extent-size").ifPresent(s -> out.put(s.origin(), "-s " + amount(s.value()) + " "));
		flag(out, design, "max-volumes", "-l ");
		flag(out, design, "max-physical-volumes", "-p ");
		flag(out, design, "allocation", "--alloc ");
		options(out, Statements.all(design, Option.class));
		out.put(fixed, tagged ? "--addtag " + SoleUse.tag(group) + " " : "");
		group(out, "", group, fixed).line(fixed, "");
	}

	static void lvcreate(TracedWriter out, EffectiveVolume volume, String activation, Origin fixed) {
		out.put(fixed, "lvcreate ").put(fixed, activation).put(volume.size().origin(), volume.size().value().option() + " " + volume.size().value().amount() + " ");
		flag(out, volume.design(), "stripes", "-i ");
		size(volume.design(), "stripe-size").ifPresent(s -> out.put(s.origin(), "-I " + amount(s.value()) + " "));
		Settings.flag(volume.design(), "contiguous").ifPresent(c -> out.put(c.origin(), c.value() ? "-C y " : "-C n "));
		flag(out, volume.design(), "permission", "-p ");
		options(out, Statements.all(volume.design(), Option.class));
		out.put(fixed, "-n ").put(volume.name().origin(), word(volume.name())).put(fixed, " ").put(volume.group().origin(), word(volume.group())).line(fixed, "");
	}

	/** GROUP/VOLUME. */
	private static String volumePath(EffectiveVolume volume) {
		return ShellWords.quote(volume.group().value() + "/" + volume.name().value());
	}

	private static Optional<Effective<Size>> size(Block block, String key) {
		return Settings.parsed(block, key, Size::parse);
	}

	private static void flag(TracedWriter out, Block block, String key, String option) {
		Settings.text(block, key).ifPresent(v -> out.put(v.origin(), option + ShellWords.quote(v.value()) + " "));
	}

	/** A raw argument of the command: {@code option "--addtag" "web"}. */
	private static void options(TracedWriter out, List<Option> options) {
		for (Option option : options) {
			Origin origin = new Origin.Set(option, DesignPackage.Literals.OPTION__KEY);
			out.put(origin, ShellWords.quote(String.valueOf(option.getKey())) + " ");
			option.getValues().forEach(v -> out.put(origin, ShellWords.quote(Settings.text(v)) + " "));
		}
	}

	/** In k, which for LVM is 1024 bytes. */
	private static String amount(Size size) {
		return size.bytes() / Size.KIB + "k";
	}

	static String word(Effective<String> text) {
		return ShellWords.quote(text.value());
	}

	static Optional<Effective<String>> alignment(EffectiveVolumeGroup group) {
		return size(group.design(), "data-alignment").map(s -> s.map(size -> "--dataalignment " + amount(size) + " "));
	}

	private record Clvmd(EffectiveCluster cluster) implements LockDaemon {
		@Override
		public void require(StepScript script, List<EffectiveVolumeGroup> groups, Origin fixed) {
			daemons(script, cluster, groups, fixed);
		}

		@Override
		public void createGroup(TracedWriter out, EffectiveVolumeGroup group, Origin fixed) {
			for (EffectivePhysicalVolume volume : group.physicalVolumes()) {
				out.put(fixed, "\tpvcreate ");
				alignment(group).ifPresent(out::put);
				out.put(volume.device().origin(), word(volume.device())).line(fixed, "");
			}
			vgcreate(out.put(fixed, "\t"), group, cluster.lvmConfiguration().createOptions(group), cluster.lvmConfiguration().isTagged(group), fixed);
		}

		@Override
		public void createVolume(TracedWriter out, EffectiveVolumeGroup group, EffectiveVolume volume, Origin fixed) {
			lvcreate(out.put(fixed, "\t"), volume, isPartial(cluster, group) ? "-an -Zn " : "", fixed);
			if (isPartial(cluster, group)) {
				out.put(fixed, "\tlvchange -aly ").put(volume.device().origin(), volumePath(volume)).line(fixed, "");
			}
		}
	}
}
