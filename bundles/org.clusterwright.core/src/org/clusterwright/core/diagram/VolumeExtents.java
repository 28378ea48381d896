package org.clusterwright.core.diagram;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.model.design.Option;
import org.clusterwright.model.effective.BlockDevice;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectivePhysicalVolume;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.GroupSpace;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.values.Size;

/**
 * Where the step scripts put a group's volumes on empty physical volumes. They run lvcreate in the design's order and
 * name no device. LVM then takes the first physical volume that holds the whole volume; if none does, it takes all of
 * the one with most room and looks again. releng/lvm-extents compares this with LVM itself.
 *
 * @param devices one for each physical volume, in the group's order
 * @param unknown the volumes whose place cannot be told, each with the reason
 */
public record VolumeExtents(List<Device> devices, Map<EffectiveVolume, String> unknown) {
	/** {@code start} counts bytes from the first extent; {@code bytes} is absent for a share of an unknown size. */
	public record Piece(EffectiveVolume volume, long start, Optional<Long> bytes) {
	}

	/** {@code bytes} are those of its extents, if they are known. */
	public record Device(EffectivePhysicalVolume volume, Optional<Long> bytes, List<Piece> pieces) {
		/** The bytes that the pieces of known size take. */
		public long used() {
			return pieces.isEmpty() ? 0 : pieces.getLast().start() + pieces.getLast().bytes().orElse(0L);
		}

		long free() {
			return bytes.orElse(Long.MAX_VALUE) - used();
		}

		void add(EffectiveVolume volume, Optional<Long> size) {
			pieces.add(new Piece(volume, used(), size));
		}
	}

	public static VolumeExtents of(EffectiveCluster cluster, EffectiveVolumeGroup group) {
		long extent = Math.max(1, group.extentSize().value().bytes());
		List<Device> devices = group.physicalVolumes().stream().map(volume -> new Device(volume,
				size(cluster, group, volume).map(bytes -> Math.max(0, bytes - Size.MIB) / extent * extent),
				new ArrayList<>())).toList();
		Optional<GroupSpace> space = GroupSpace.of(cluster, group)
				.filter(_ -> devices.stream().allMatch(device -> device.bytes().isPresent()));
		Map<EffectiveVolume, String> unknown = new LinkedHashMap<>();
		Optional<String> reason = doubt(cluster, group, space.isPresent());
		for (EffectiveVolume volume : group.volumes()) {
			Optional<Long> bytes = space.map(known -> known.bytes(volume.design())).or(() -> volume.size().value()
					.bytes().stream().mapToObj(exact -> Math.ceilDiv(exact, extent) * extent).findFirst());
			Optional<String> own = reason.or(() -> doubt(cluster, group, volume))
					.or(() -> place(volume, bytes, extent, devices));
			own.ifPresent(why -> unknown.put(volume, why));
			if (reason.isEmpty() && (own.isPresent() || bytes.isEmpty())) {
				reason = Optional.of("it is created after " + volume.name().value());
			}
		}
		return new VolumeExtents(devices, unknown);
	}

	/** Absent also where it differs between nodes, or the extents begin elsewhere than after the first MiB. */
	private static Optional<Long> size(EffectiveCluster cluster, EffectiveVolumeGroup group,
			EffectivePhysicalVolume volume) {
		return GroupSpace.bytes(cluster, volume)
				.filter(_ -> Settings.find(group.design(), "data-alignment").isEmpty())
				.filter(bytes -> volume.resource().isPresent() || group.nodes().stream()
						.allMatch(node -> cluster.partitions().of(node).device(volume.device().value())
								.flatMap(BlockDevice::bytes).map(Effective::value).equals(Optional.of(bytes))));
	}

	private static Optional<String> doubt(EffectiveCluster cluster, EffectiveVolumeGroup group, boolean hasSizes) {
		boolean several = group.physicalVolumes().size() > 1;
		if (group.physicalVolumes().isEmpty()) {
			return Optional.of("the group has no physical volume");
		}
		if (cluster.volumes().isInstalled(group)) {
			return Optional.of("the system's installer creates the group");
		}
		if (!Statements.all(group.design(), Option.class).isEmpty()) {
			return Optional.of("the group has native options");
		}
		if (several && !hasSizes) {
			return Optional.of("the size of a physical volume is unknown");
		}
		return Settings.text(group.design(), "allocation").map(Effective::value)
				.filter(policy -> several && !policy.equals("normal")).map(policy -> "allocation is " + policy);
	}

	private static Optional<String> doubt(EffectiveCluster cluster, EffectiveVolumeGroup group,
			EffectiveVolume volume) {
		if (!Statements.all(volume.design(), Option.class).isEmpty()) {
			return Optional.of("it has native options");
		}
		return Optional.of("only some nodes have it")
				.filter(_ -> !group.nodes().stream().allMatch(node -> cluster.volumes().existsOn(volume, node)));
	}

	/** Returns why the volume was not placed. */
	private static Optional<String> place(EffectiveVolume volume, Optional<Long> bytes, long extent,
			List<Device> devices) {
		int stripes = Settings.parsed(volume.design(), "stripes", Integer::parseInt).map(Effective::value).orElse(1);
		if (stripes > 1 && stripes != devices.size()) {
			return Optional.of("LVM chooses the devices of its " + stripes + " stripes");
		}
		if (bytes.isEmpty()) {
			devices.getFirst().add(volume, bytes);
			return Optional.empty();
		}
		long wanted = bytes.get();
		if (stripes > 1) {
			long each = Math.ceilDiv(wanted / extent, stripes) * extent;
			// LVM rounds a share down to whole stripes, and a size up.
			boolean isRounded = each * stripes != wanted;
			if (isRounded || wanted == 0 || devices.stream().anyMatch(device -> device.free() < each)) {
				return Optional.of("its stripes do not fit evenly");
			}
			devices.forEach(device -> device.add(volume, Optional.of(each)));
			return Optional.empty();
		}
		boolean inOnePiece = Settings.flag(volume.design(), "contiguous").map(Effective::value).orElse(false);
		long room = devices.stream().mapToLong(Device::free).reduce(0, inOnePiece ? Math::max : Long::sum);
		if (wanted == 0 || wanted > room) {
			return Optional.of("it does not fit");
		}
		while (wanted > 0) {
			long rest = wanted;
			Device device = devices.stream().filter(each -> each.free() >= rest).findFirst()
					.orElseGet(() -> devices.stream().max(Comparator.comparingLong(Device::free)).orElseThrow());
			long taken = Math.min(rest, device.free());
			device.add(volume, Optional.of(taken));
			wanted -= taken;
		}
		return Optional.empty();
	}
}
