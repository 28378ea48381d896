package org.clusterwright.model.effective;

import java.util.List;
import java.util.Optional;

import org.clusterwright.model.design.IscsiTarget;

/**
 * An iSCSI target, and the disks of the design that are its LUNs. Times are seconds.
 *
 * @param iqn     absent while the design lacks it
 * @param portals those that can be read
 * @param ping    how often an idle session is tested, and how long the answer may take
 * @param timeout how long I/O waits for a target that is gone, before it fails
 */
public record EffectiveTarget(IscsiTarget design, Optional<Effective<String>> iqn, List<Effective<Portal>> portals,
		Effective<Long> ping, Effective<Long> timeout, List<PlannedDisk> disks) {
	/** multipathd's fast_io_fail_tmo, with which it replaces the timeout of a session. */
	public static final long FAST_FAIL = 5;
	/** multipathd's polling_interval, the unit of no_path_retry. */
	public static final long POLLING = 5;

	public String name() {
		return String.valueOf(design.getName());
	}

	/** The longest that I/O stands still when a path falls silent and another works. */
	public long pathSeconds() {
		return 2 * ping.value() + FAST_FAIL;
	}

	/** A multipath disk without a WWID waits as long as its vendor's settings say. */
	public boolean decidesWaiting() {
		return disks.stream().allMatch(disk -> !disk.isMultipath() || disk.wwid().isPresent());
	}

	/** From the silence of the last path until I/O fails. */
	public long outageSeconds() {
		return pathSeconds() + timeout.value();
	}
}
