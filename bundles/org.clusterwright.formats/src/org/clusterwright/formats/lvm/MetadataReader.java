package org.clusterwright.formats.lvm;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

import org.clusterwright.formats.lvm.LvmTree.Group;
import org.clusterwright.model.values.Size;

/** Reads the metadata backups that LVM keeps in /etc/lvm/backup. */
final class MetadataReader {
	static final Pattern NAME = Pattern.compile("\\w[\\w+.-]{0,126}");
	static final Pattern DEVICE = Pattern.compile("/dev(?:/[\\w.:%+@-]++)++");
	private static final long SECTOR = 512;

	private MetadataReader() {
	}

	/** A group that is cut off is not read: its volumes could be missing or too small. */
	static List<FoundGroup> read(String text) {
		return new LvmParser().read(text).tree().stream().filter(Group.class::isInstance).map(Group.class::cast)
				.filter(g -> g.close().isPresent() && g.number("extent_size") > 0 && NAME.matcher(g.name().text()).matches()).map(MetadataReader::group).toList();
	}

	private static FoundGroup group(Group group) {
		long extent = group.number("extent_size") * SECTOR;
		Map<String, String> settings = new LinkedHashMap<>();
		settings.put(FoundGroup.CLUSTERED, group.values("status").contains("CLUSTERED") || !Collections.disjoint(group.values("lock_type"), List.of("dlm", "sanlock")) ? "yes" : "no");
		put(settings, "extent-size", Size.ofBytes(extent), extent != 4 * Size.MIB);
		put(settings, "max-volumes", group.number("max_lv"), group.number("max_lv") > 0);
		put(settings, "max-physical-volumes", group.number("max_pv"), group.number("max_pv") > 0);
		group.values("allocation_policy").forEach(policy -> settings.put("allocation", policy));
		List<String> devices = group.inside("physical_volumes").stream().flatMap(p -> p.values("device").stream()).toList();
		List<FoundGroup.Volume> volumes = group.inside("logical_volumes").stream()
				.filter(v -> v.values("status").contains("VISIBLE") && NAME.matcher(v.name().text()).matches()).map(v -> volume(v, extent)).toList();
		return new FoundGroup(group.name(), group.number("seqno"), devices, settings, volumes);
	}

	private static FoundGroup.Volume volume(Group volume, long extent) {
		long extents = Math.min(volume.groups().mapToLong(segment -> segment.number("extent_count")).sum(), Long.MAX_VALUE / extent);
		Group first = volume.groups().findFirst().orElse(volume);
		boolean striped = first.number("stripe_count") > 1;
		Map<String, String> settings = new LinkedHashMap<>();
		put(settings, "stripes", first.number("stripe_count"), striped);
		put(settings, "stripe-size", Size.ofBytes(first.number("stripe_size") * SECTOR), striped);
		put(settings, "contiguous", "yes", volume.values("allocation_policy").contains("contiguous"));
		put(settings, "permission", "r", volume.values("status").stream().noneMatch(s -> s.startsWith("WRITE")));
		Optional<String> type = first.values("type").stream().filter(t -> !t.equals("striped") && !t.equals("linear")).findFirst();
		return new FoundGroup.Volume(volume.name(), Size.ofBytes(extents * extent).text(), settings, type);
	}

	private static void put(Map<String, String> settings, String key, Object value, boolean unusual) {
		if (unusual) {
			settings.put(key, value.toString());
		}
	}
}
