package org.clusterwright.model.effective;

import java.util.Locale;
import java.util.stream.Stream;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DrbdResource;

/** Ways to write a resource that all mean the same to DRBD. */
public enum DrbdLayout {
	DEVICE_PER_HOST, META_DISK_PER_HOST,
	/** The backing disk is named once, above the hosts. */
	COMMON_DISK,
	/** {@code device /dev/drbd0 minor 0}, as drbdadm dump prints it. */
	EXPLICIT_MINOR,
	/** {@code device minor 0}. */
	MINOR_ONLY,
	/** {@code address ipv4 ...}. */
	ADDRESS_FAMILY;

	public static final String KEY = "layout";

	/** The spelling in a design. */
	public String word() {
		return name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

	/** Whether the resource, or the drbd block around it, asks for this. */
	public boolean appliesTo(DrbdResource resource) {
		return Stream.of(resource, (Block) resource.eContainer()).flatMap(b -> Settings.list(b, KEY).stream()).anyMatch(w -> w.value().equals(word()));
	}
}
