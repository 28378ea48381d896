package org.clusterwright.apply.storage;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

import org.clusterwright.apply.step.ShellLines;
import org.clusterwright.apply.storage.StorageChanges.Kind;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.lvm.LvmSteps;
import org.clusterwright.formats.lvm.SoleUse;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Volumes;

/** Plans volume groups and their volumes. */
final class LvmLayer {
	/** Keeps a step script from activating and deactivating a group, which is Pacemaker's job once it manages it. */
	private static final String LEAVE_ACTIVE = "export CLUSTERWRIGHT_HOLDS=yes";

	private final StorageSite site;
	private final DrbdLayer drbd;
	private final Volumes volumes;
	private final List<EffectiveVolumeGroup> started = new ArrayList<>();
	private boolean isChecked;
	private boolean needsLockManager;

	LvmLayer(StorageSite site, DrbdLayer drbd) {
		this.site = site;
		this.drbd = drbd;
		this.volumes = site.cluster().volumes();
	}

	/** The groups with backing disks come before DRBD, and the others after it. */
	void plan(boolean belowDrbd) {
		for (EffectiveVolumeGroup group : volumes.groups()) {
			if (group.volumes().stream().anyMatch(volumes::isBelowDrbd) == belowDrbd && !group.nodes().isEmpty()) {
				plan(group);
			}
		}
	}

	/** A node without a DRBD copy has no backing volume in a local group, and so has the other script for it. */
	private String step(EffectiveVolumeGroup group, EffectiveNode node) {
		return group.volumes().stream().anyMatch(v -> volumes.isBelowDrbd(v) && volumes.existsOn(v, node))
				? Procedure.LVM_BACKING : Procedure.LVM_CREATE;
	}

	private void plan(EffectiveVolumeGroup group) {
		String name = group.name().value();
		List<EffectiveNode> seeing = group.nodes().stream().filter(node -> site.on(node).seesGroup(name)).toList();
		boolean isManaged = site.managed().hasGroup(name);
		boolean isUnreadable = resources(group).anyMatch(resource -> !drbd.isStarted(resource)
				&& group.nodes().stream().noneMatch(node -> site.on(node).drbd().isPrimary(resource.name().value())));
		if (seeing.isEmpty() && (isManaged || isUnreadable)) {
			site.note("Not checked: the volumes of " + name + ", because no node can read the group now.");
			return;
		}
		if (isManaged && resources(group).findAny().isEmpty() && seeing.size() < group.nodes().size()) {
			site.note("LVM has yet to find the group " + name + " on " + StorageSite.names(group.nodes().stream()
					.filter(node -> !site.on(node).seesGroup(name)).toList()) + ". Where LVM uses a devices file, add "
					+ "the group's devices with lvmdevices --adddev.");
		}
		if (!volumes.isInstalled(group)) {
			grow(group, group.local() ? seeing : seeing.stream().limit(1).toList());
		}
		List<EffectiveNode> lacking = group.nodes().stream().filter(node -> LvmSteps.madeOn(group, node)
				&& (group.volumes().isEmpty() || group.volumes().stream().anyMatch(v -> volumes.existsOn(v, node)))
				&& site.runbook().step(node, step(group, node)).isPresent() && prepare(group, node, seeing)).toList();
		if (!lacking.isEmpty()) {
			checkSettings(group);
			requireFirstNode(group, "A volume");
		}
		if (site.keepsData()) {
			add("Find the volumes of the group " + name, Kind.PLAIN, group, isManaged ? List.of() : group.nodes(),
					node -> find(group, node));
		} else {
			String title = "Create the volumes of the group " + name;
			Kind kind = site.blank().kindOf(title, BlankSpace.targets(lacking, _ -> List.of(space(group))));
			add(title, kind, group, lacking, node -> script(group, step(group, node)));
		}
		if (!isManaged && !group.local() && (!lacking.isEmpty() || site.wanted().hasGroup(name))) {
			start(group, lacking.isEmpty() || site.keepsData());
		} else if (!lacking.isEmpty() && group.clustered().value() && !site.keepsData()) {
			add("Activate the new volumes of " + name, Kind.PLAIN, group, group.nodes(),
					node -> group.volumes().stream().filter(volume -> site.isCreated(node, volume.device().value()))
							.map(volume -> "lvchange -asy " + quote(GroupGrowth.path(volume))).toList());
		}
		if (!volumes.isInstalled(group)) {
			// Only now, because a volume that takes the rest leaves nothing for a new one.
			extend(group, group.local() ? seeing : seeing.stream().limit(1).toList(), true);
		}
	}

	/** For a restore. The step script would create a missing volume without asking. */
	private List<String> find(EffectiveVolumeGroup group, EffectiveNode node) {
		List<String> commands = new ArrayList<>();
		String name = quote(group.name().value());
		// A group on a secondary cannot be read, and Pacemaker fails to start it if it is not there.
		if (volumes.isInstalled(group) || !resources(group).allMatch(site.cluster().replication()::isDualPrimary)) {
			return commands;
		}
		if (resources(group).findAny().isEmpty()) {
			BlankSpace.physicalVolumes(group).forEach(device -> commands
					.add("! lvmdevices > /dev/null 2>&1 || lvmdevices --yes --adddev " + quote(device)));
		}
		if (group.clustered().value()) {
			commands.add("vgchange --lockstart " + name);
		}
		for (EffectiveVolume volume : group.volumes()) {
			if (volumes.existsOn(volume, node)) {
				commands.add(ShellLines.require("lvs --foreign " + quote(GroupGrowth.path(volume)), StorageSite.LOST));
			}
		}
		if (group.local() && !commands.isEmpty()) {
			commands.add("vgchange -ay " + name);
		}
		return commands;
	}

	/** Stands for the group's free extents. */
	private static String space(EffectiveVolumeGroup group) {
		return "/dev/" + group.name().value();
	}

	private Stream<ReplicatedResource> resources(EffectiveVolumeGroup group) {
		return group.physicalVolumes().stream().flatMap(volume -> volume.resource().stream())
				.flatMap(resource -> site.cluster().replication().resource(resource).stream());
	}

	/** Whether the node has to create the group or a volume. Refuses devices that are not blank. */
	private boolean prepare(EffectiveVolumeGroup group, EffectiveNode node, List<EffectiveNode> seeing) {
		Optional<EffectiveNode> witness = seeing.stream().filter(other -> !group.local() || other == node).findFirst();
		List<EffectiveVolume> missing = group.volumes().stream()
				.filter(volume -> !volumes.isInstalled(volume) && volumes.existsOn(volume, node)
						&& witness.flatMap(other -> site.on(other).volume(GroupGrowth.path(volume))).isEmpty())
				.toList();
		missing.forEach(volume -> (group.local() ? List.of(node) : group.nodes())
				.forEach(other -> site.create(other, volume.device().value())));
		missing.forEach(volume -> site.blank().addDevice(node, volume.device().value(), List.of(space(group))));
		boolean isNew = witness.isEmpty() && !volumes.isInstalled(group);
		if (isNew) {
			// The free extents of a group that exists are not read, and may hold what a removed volume has left.
			site.blank().addDevice(node, space(group), BlankSpace.physicalVolumes(group));
			group.physicalVolumes().stream().map(volume -> volume.device().value()).forEach(device -> {
				boolean isFree = site.on(node).physicalVolume(device).filter(p -> p.group().isEmpty()).isPresent();
				site.requireBlank(node, device, isFree ? "LVM2_member" : "",
						"a physical volume of " + group.name().value());
			});
		}
		return isNew || !missing.isEmpty();
	}

	/** The step scripts of a group are in the bundle of its first node. */
	void requireFirstNode(EffectiveVolumeGroup group, String what) {
		EffectiveNode first = group.nodes().getFirst();
		if (site.managed().hasGroup(group.name().value()) && new SoleUse(site.cluster(), group).isNeeded()
				&& group.volumes().stream().allMatch(v -> site.on(first).device(v.device().value()).isEmpty())) {
			site.refuse(what + " can only be added to the group " + group.name().value() + " while it is active on "
					+ StorageSite.name(first) + ". Move the service that uses it there, and plan again.");
		}
	}

	/** Runs a step script for one group. */
	List<String> script(EffectiveVolumeGroup group, String step) {
		String command = ShellLines.confirmed(step, group.name().value());
		return site.managed().hasGroup(group.name().value()) ? List.of(LEAVE_ACTIVE, command) : List.of(command);
	}

	private void checkSettings(EffectiveVolumeGroup group) {
		if (!isChecked) {
			isChecked = true;
			add("Check LVM's settings", Kind.PLAIN, group, site.runbook().withStep(Procedure.LVM_RESCAN),
					_ -> List.of(ShellLines.script(Procedure.LVM_RESCAN, List.of())));
		}
	}

	/** @param exists whether an earlier run has created the group, and may have stopped it again */
	private void start(EffectiveVolumeGroup group, boolean exists) {
		String name = group.name().value();
		started.add(group);
		group.volumes().forEach(volume -> site.refuseIfMounted(group.nodes(), volume.device().value()));
		if (group.clustered().value() && exists) {
			add("Activate the group " + name, Kind.PLAIN, group, group.nodes().subList(0, 1),
					_ -> List.of("vgchange --lockstart " + quote(name), "vgchange -asy " + quote(name)));
		}
		for (EffectiveNode node : group.nodes().subList(1, group.nodes().size())) {
			if (site.runbook().step(node, Procedure.LVM_ACTIVATE).isPresent()) {
				add("Let " + StorageSite.name(node) + " use the group " + name, Kind.PLAIN, group, List.of(node),
						_ -> List.of(ShellLines.script(Procedure.LVM_ACTIVATE, List.of(name))));
			}
		}
	}

	private void grow(EffectiveVolumeGroup group, List<EffectiveNode> witnesses) {
		String title = "Initialize new disks for the group " + group.name().value();
		Kind kind = site.blank().kindOf(title,
				BlankSpace.targets(witnesses, node -> new GroupGrowth(site, group, node).newDevices()));
		add(title, kind, group, witnesses, node -> new GroupGrowth(site, group, node).newPhysicalVolumes());
		addWhereOwned("Grow the group " + group.name().value(), group, witnesses,
				node -> new GroupGrowth(site, group, node).physicalVolumes());
		extend(group, witnesses, false);
	}

	private void extend(EffectiveVolumeGroup group, List<EffectiveNode> witnesses, boolean takesRest) {
		for (EffectiveVolume volume : group.volumes()) {
			if (volume.takesRest() == takesRest && !witnesses.isEmpty()) {
				String size = GroupGrowth.bytes(site.cluster(), group, volume).map(ShellLines::size).orElse("");
				addWhereOwned("Grow the volume " + GroupGrowth.path(volume) + " to " + size, group, witnesses,
						node -> new GroupGrowth(site, group, node).extend(volume));
				if (group.clustered().value()) {
					List<String> refresh = new GroupGrowth(site, group, witnesses.getFirst()).refresh(volume);
					add("Load the new size of " + GroupGrowth.path(volume) + " on all nodes", Kind.PLAIN, group,
							group.nodes(), _ -> refresh);
				}
			}
		}
	}

	/** A group that fails over is changed by whichever node has it when the step runs. The others cannot see it. */
	private void addWhereOwned(String title, EffectiveVolumeGroup group, List<EffectiveNode> witnesses,
			Function<EffectiveNode, List<String>> commands) {
		boolean moves = site.cluster().lvmConfiguration().failsOver(group)
				|| new SoleUse(site.cluster(), group).isHidden();
		if (!moves || witnesses.isEmpty()) {
			add(title, Kind.GROW, group, witnesses, commands);
			return;
		}
		List<String> work = commands.apply(witnesses.getFirst());
		add(title, Kind.GROW, group, work.isEmpty() ? List.of() : group.nodes(),
				_ -> ShellLines.onlyIf("vgs " + quote(group.name().value()) + " >/dev/null 2>&1", work));
	}

	/** Deactivates what the plan has activated, so that Pacemaker finds it stopped everywhere. */
	void release() {
		for (EffectiveVolumeGroup group : started) {
			String name = quote(group.name().value());
			add("Deactivate the group " + group.name().value(), Kind.PLAIN, group, group.nodes(),
					_ -> ShellLines.onlyIf("vgs " + name + " >/dev/null 2>&1", group.clustered().value()
							? List.of("vgchange -an " + name, "vgchange --lockstop " + name)
							: List.of("vgchange -an " + name)));
		}
	}

	private void add(String title, Kind kind, EffectiveVolumeGroup group, List<EffectiveNode> nodes,
			Function<EffectiveNode, List<String>> commands) {
		int before = site.changes().work().size();
		site.changes().add(title, kind, group.name().origin(), nodes, commands);
		needsLockManager |= group.clustered().value() && site.changes().work().size() > before;
	}

	boolean needsLockManager() {
		return needsLockManager;
	}
}
