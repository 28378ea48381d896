package org.clusterwright.core.editing.facts;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

import org.clusterwright.model.design.Disk;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.GroupSpace;
import org.clusterwright.model.effective.PlannedDisk;

/** How the disks, partitions and volumes that an edit has resized compare with those of some earlier design. */
public final class Resizes {
	private static final long UNKNOWN = -1;

	private record Space(String name, long bytes, boolean isDisk) {
	}

	/** In rising order of what is at stake. */
	public enum Kind {
		NEW, SAME, UNKNOWN, GROWS, SHRINKS
	}

	/** @param isDiskEnlarged whether hardware has to change */
	public record Comparison(Kind kind, String sentence, boolean isDiskEnlarged) {
	}

	/** From the lowest layer up. */
	private final List<Space> resized;

	public Resizes(EffectiveCluster beforeEdit, EffectiveCluster afterEdit) {
		Map<String, Space> before = spaces(beforeEdit);
		resized = spaces(afterEdit).values().stream()
				.filter(now -> now.bytes() != UNKNOWN && before.getOrDefault(now.name(), now).bytes() != now.bytes())
				.toList();
	}

	public boolean isEmpty() {
		return resized.isEmpty();
	}

	/** The lowest of the layers with the most at stake. There must be one. */
	public Comparison against(EffectiveCluster baseline) {
		Map<String, Space> earlier = spaces(baseline);
		return resized.stream().map(now -> compare(earlier.get(now.name()), now))
				.reduce((a, b) -> b.kind().compareTo(a.kind()) > 0 ? b : a).orElseThrow();
	}

	private static Comparison compare(Space was, Space now) {
		if (was == null) {
			return new Comparison(Kind.NEW, now.name() + " is new, so nothing grows or shrinks.", false);
		}
		if (was.bytes() == UNKNOWN) {
			return new Comparison(Kind.UNKNOWN, "the earlier size of " + now.name() + " is unknown.", false);
		}
		if (was.bytes() == now.bytes()) {
			return new Comparison(Kind.SAME, now.name() + " has the same size.", false);
		}
		boolean grows = was.bytes() < now.bytes();
		return new Comparison(grows ? Kind.GROWS : Kind.SHRINKS, now.name() + (grows ? " grows" : " shrinks")
				+ " from " + SizeTexts.of(was.bytes()) + " to " + SizeTexts.of(now.bytes()) + ".",
				grows && now.isDisk());
	}

	private static Map<String, Space> spaces(EffectiveCluster cluster) {
		List<Space> spaces = new ArrayList<>();
		cluster.partitions().common().partitioned().forEach(disk -> add(disk, "", spaces));
		for (EffectiveNode node : cluster.nodes()) {
			cluster.partitions().of(node).partitioned().filter(disk -> disk.design().eContainer() == node.design())
					.forEach(disk -> add(disk, " of " + node.name().value(), spaces));
		}
		for (EffectiveVolumeGroup group : cluster.volumes().groups()) {
			Optional<GroupSpace> space = GroupSpace.of(cluster, group);
			group.volumes().forEach(volume -> spaces.add(new Space(volume.device().value(),
					space.map(known -> known.bytes(volume.design())).orElse(UNKNOWN), false)));
		}
		return spaces.stream().collect(Collectors.toMap(Space::name, space -> space, (a, _) -> a, LinkedHashMap::new));
	}

	private static void add(PlannedDisk disk, String owner, List<Space> spaces) {
		long sector = disk.sectorSize().value();
		spaces.add(new Space("/dev/" + disk.name() + owner,
				disk.sectors().map(sectors -> sectors.value() * sector).orElse(UNKNOWN),
				disk.design() instanceof Disk));
		disk.partitions().forEach(partition -> spaces.add(new Space(disk.plainDevice(partition) + owner,
				partition.isPlaced() ? partition.sectors() * sector : UNKNOWN, false)));
	}
}
