package org.clusterwright.apply.storage;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.state.NodeStorage.PhysicalVolume;
import org.clusterwright.apply.step.ShellLines;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.GroupSpace;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.VolumeSize;

/** Compares an existing volume group, as one node sees it, with the design. Each command can be run twice. */
record GroupGrowth(StorageSite site, EffectiveVolumeGroup group, EffectiveNode node) {
	/** The size of a share is a prediction: an array or a disk may differ from the design by about one percent. */
	private static final long SHARE_TOLERANCE = 50;

	static String path(EffectiveVolume volume) {
		return volume.group().value() + "/" + volume.name().value();
	}

	private List<String> devices() {
		return group.physicalVolumes().stream().map(volume -> volume.device().value()).toList();
	}

	private Optional<PhysicalVolume> member(String device) {
		return site.on(node).physicalVolume(device).filter(volume -> volume.group().equals(group.name().value()));
	}

	List<String> newDevices() {
		return devices().stream().filter(path -> member(path).isEmpty()).toList();
	}

	/** These are first writes to their devices. */
	List<String> newPhysicalVolumes() {
		List<String> commands = new ArrayList<>();
		String name = group.name().value();
		for (String device : newDevices()) {
			if (group.local()) {
				site.requireBlank(node, device, "", "a physical volume of " + name);
				commands.add("vgs --noheadings -o pv_name " + quote(name) + " | xargs readlink -f | grep -Fqx "
						+ "\"$(readlink -f " + quote(device) + ")\" || vgextend " + quote(name) + " " + quote(device));
			} else {
				site.refuse("The volume group " + name + " is not on " + device + ". Apply adds no physical volume to "
						+ "a group that several nodes use. Grow its device, or add another group.");
			}
		}
		return commands;
	}

	List<String> physicalVolumes() {
		List<String> growing = devices().stream()
				.filter(device -> member(device).filter(found -> site.grows(node, device)
						|| site.bytes(node, device).orElseThrow() - found.bytes() > 2 * extent()).isPresent())
				.toList();
		growing.stream().filter(device -> !group.local() && !site.grows(node, device)).forEach(this::requireSameSize);
		return growing.stream().map(device -> "pvresize " + quote(device)).toList();
	}

	/** A node that still has the old size of a shared disk cannot map a volume that reaches beyond it. */
	private void requireSameSize(String device) {
		long size = site.bytes(node, device).orElseThrow();
		group.nodes().stream()
				.filter(other -> site.bytes(other, device).filter(bytes -> bytes > 0 && bytes < size).isPresent())
				.forEach(other -> site.refuse(device + " is smaller on " + StorageSite.name(other) + " than on "
						+ StorageSite.name(node) + ". Have that kernel look at it again; for a SCSI disk: "
						+ "echo 1 > /sys/block/NAME/device/rescan"));
	}

	private long extent() {
		return group.extentSize().value().bytes();
	}

	/** Empty if the volume does not exist yet, or has its size. */
	List<String> extend(EffectiveVolume volume) {
		VolumeSize size = volume.size().value();
		Optional<Long> found = site.on(node).volume(path(volume));
		Optional<Long> designed = bytes(site.cluster(), group, volume);
		if (found.isEmpty() || designed.isEmpty()) {
			return List.of();
		}
		// LVM rounds a striped volume up to whole stripes.
		long stripes = Settings.text(volume.design(), "stripes")
				.map(text -> Long.parseLong(text.value())).orElse(1L);
		long tolerance = size.bytes().isPresent() ? 0 : Math.max(2 * extent(), designed.get() / SHARE_TOLERANCE);
		if (found.get() > designed.get() + tolerance + (stripes - 1) * extent()) {
			site.refuse("The volume " + path(volume) + " has " + ShellLines.size(found.get()) + ", but in the design "
					+ "only " + ShellLines.size(designed.get()) + ". Storage is never shrunk, because that cuts off "
					+ "the data at its end.");
		}
		if (found.get() >= designed.get() - tolerance) {
			return List.of();
		}
		(group.local() ? List.of(node) : group.nodes())
				.forEach(other -> site.grow(other, volume.device().value(), designed.get()));
		List<String> commands = new ArrayList<>();
		site.cluster().volumes().replicaOn(volume)
				.ifPresent(resource -> commands.addAll(DrbdGrowth.guard(site, resource)));
		String hasGrown = "[ " + sizeQuery(volume) + " -ge " + (designed.get() - tolerance) + " ]";
		String amount = size.bytes().isPresent() || size.percentOfGroup() > 0 ? size.option() + " " + size.amount()
				: volume.takesRest() ? "-l +100%FREE" : "-L " + designed.get() + "b";
		// Without this option, lvmlockd lets a volume that several nodes use grow only while a GFS2 is mounted.
		String sharing = group.clustered().value() ? "--lockopt shupdate " : "";
		commands.add(hasGrown + " || lvextend " + sharing + amount + " " + quote(path(volume)));
		commands.add(ShellLines.require(hasGrown, path(volume) + " has not grown to its size"));
		return commands;
	}

	/**
	 * For every node of a shared group. Debian's lvmlockd is built without libdlmcontrol, and so reports success
	 * without telling the other nodes. GFS2 would then grow beyond the end of their device.
	 */
	List<String> refresh(EffectiveVolume volume) {
		String device = volume.device().value();
		long size = site.on(node).volume(path(volume)).orElse(0L);
		if (!site.grows(node, device)) {
			if (group.nodes().stream().flatMap(other -> site.on(other).device(device).stream())
					.allMatch(active -> active.bytes() >= size)) {
				return List.of();
			}
			group.nodes().forEach(other -> site.grow(other, device, size));
		}
		String isWhole = "[ \"$(blockdev --getsize64 " + quote(device) + ")\" -ge " + sizeQuery(volume) + " ]";
		return ShellLines.onlyIf("[ -b " + quote(device) + " ]", List.of("lvchange --refresh " + quote(path(volume)),
				ShellLines.require(isWhole, device + " still has its old size here")));
	}

	private static String sizeQuery(EffectiveVolume volume) {
		return "\"$(lvs --noheadings --nosuffix --units b -o lv_size " + quote(path(volume)) + " | tr -d ' ')\"";
	}

	/** Absent for a share of a group whose size the design does not know. */
	static Optional<Long> bytes(EffectiveCluster cluster, EffectiveVolumeGroup group, EffectiveVolume volume) {
		long extent = group.extentSize().value().bytes();
		return volume.size().value().bytes().stream().boxed().findFirst()
				.map(bytes -> Math.ceilDiv(bytes, extent) * extent)
				.or(() -> GroupSpace.of(cluster, group).map(space -> space.bytes(volume.design())));
	}
}
