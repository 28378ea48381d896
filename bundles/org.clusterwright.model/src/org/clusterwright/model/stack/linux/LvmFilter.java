package org.clusterwright.model.stack.linux;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectivePhysicalVolume;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.text.AsciiWords;

/** Which devices LVM scans. */
public record LvmFilter(EffectiveCluster cluster, Optional<Section> section) {
	/**
	 * devices/filter: what is written, else the DRBD devices and those of the other volume groups. Where the design says what the operating system is on, LVM sees nothing
	 * else, as in the tutorial. Elsewhere the system may have volume groups that the design does not know: then only the disks behind DRBD are hidden, and what is inside
	 * of the design's own volumes, which belongs to the guests.
	 */
	public Effective<List<String>> filter() {
		List<Effective<String>> written = section.map(s -> Settings.list(s, "filter")).orElse(List.of());
		if (!written.isEmpty()) {
			return new Effective<>(written.stream().map(Effective::value).toList(), written.get(0).origin());
		}
		Set<String> patterns = new LinkedHashSet<>();
		List<Origin> inputs = new ArrayList<>();
		// A node that activates a guest's own volume groups holds the device open, and DRBD can no longer be demoted.
		cluster.guests().all().stream().flatMap(g -> g.disks().stream()).filter(d -> d.replica().isPresent()).forEach(d -> patterns.add("r|^" + quoted(d.device().value()) + "$|"));
		if (Statements.first(cluster.design(), Drbd.class).isPresent()) {
			patterns.add("a|^/dev/drbd[0-9]+$|");
		}
		for (EffectiveVolumeGroup group : cluster.volumes().groups()) {
			for (EffectivePhysicalVolume volume : group.physicalVolumes()) {
				if (volume.resource().isEmpty() && !isOnNamedDisk(volume)) {
					patterns.add("a|^" + quoted(volume.device().value()) + "$|");
					inputs.add(volume.device().origin());
				}
			}
		}
		if (filterIsClosed()) {
			patterns.add("r|.*|");
			return Effective.derived(List.copyOf(patterns), cluster.design(), "DRBD devices and the devices of local volume groups, but no DRBD backing disks",
					inputs.toArray(Origin[]::new));
		}
		for (Effective<String> disk : behindDrbd()) {
			patterns.add("r|^" + quoted(disk.value()) + "$|");
			inputs.add(disk.origin());
		}
		cluster.volumes().groups().forEach(g -> patterns.add("r|^/dev/" + quoted(g.name().value()) + "/|"));
		return Effective.derived(List.copyOf(patterns), cluster.design(), "everything except DRBD backing disks and the contents of logical volumes",
				inputs.toArray(Origin[]::new));
	}

	public boolean filterIsClosed() {
		Set<String> known = cluster.partitions().physicalVolumes();
		return !cluster.nodes().isEmpty() && cluster.nodes().stream().allMatch(n -> cluster.partitions().of(n).system().isDescribed(known))
				&& behindDrbd().stream().noneMatch(d -> mayBeVolume(d.value()))
				&& cluster.volumes().groups().stream().flatMap(g -> g.physicalVolumes().stream())
						.noneMatch(this::isOnNamedDisk);
	}

	/**
	 * A filter cannot pick out such a physical volume: the kernel's name moves, and udev runs LVM's autoactivation
	 * before it makes the link with the stable name.
	 */
	private boolean isOnNamedDisk(EffectivePhysicalVolume volume) {
		return cluster.nodes().stream().map(cluster.partitions()::of)
				.anyMatch(layout -> layout.diskOf(volume.device().value()).flatMap(layout::stableName).isPresent());
	}

	/** DRBD may lie on a volume of a group that the design does not describe: /dev/GROUP/VOLUME. */
	private boolean mayBeVolume(String device) {
		return device.indexOf('/', "/dev/".length()) > 0 && cluster.nodes().stream().allMatch(n -> cluster.partitions().of(n).diskOf(device).isEmpty())
				&& cluster.volumes().all().stream().noneMatch(v -> v.device().value().equals(device));
	}

	private List<Effective<String>> behindDrbd() {
		return cluster.replication().resources().stream().flatMap(r -> r.volumes().stream()).flatMap(v -> v.disks().stream()).flatMap(d -> d.disk().stream()).toList();
	}

	private static String quoted(String text) {
		return AsciiWords.isWord(text, "/_-") ? text : text.replaceAll("[.+*?()\\[\\]^$\\\\|]", "\\\\$0");
	}
}
