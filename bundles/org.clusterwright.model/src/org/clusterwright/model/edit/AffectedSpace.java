package org.clusterwright.model.edit;

import java.util.Map;
import java.util.Objects;
import java.util.Set;

import org.clusterwright.model.effective.EffectiveCluster;

/**
 * A partition, DRBD resource, volume group or volume whose data an edit of something else endangers: it moves on its disk or gets smaller.
 *
 * @param name what to call it, as {@code /dev/sda7} or {@code DRBD resource r2}
 * @param movedBy bytes by which it moves towards the end of the disk; negative towards the start
 * @param before its size in bytes
 * @param after its size after the edit; as before where the edit itself says another
 */
public record AffectedSpace(String name, long movedBy, long before, long after) {
	public AffectedSpace {
		Objects.requireNonNull(name);
	}

	/** The {@link #name}s that the storage of a design would have here. */
	public static Set<String> names(EffectiveCluster cluster) {
		return Spaces.names(cluster);
	}

	/** The bytes that the storage of a design has under each {@link #name}, where they are known. */
	public static Map<String, Long> sizes(EffectiveCluster cluster) {
		return new Spaces(cluster).bytesByName();
	}

	public boolean isMoved() {
		return movedBy != 0;
	}

	public boolean isSmaller() {
		return after < before;
	}

	/** What both edits do to it, one after the other. */
	public AffectedSpace and(AffectedSpace next) {
		return new AffectedSpace(name, movedBy + next.movedBy, before, next.after);
	}
}
