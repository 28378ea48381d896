package org.clusterwright.model.data;

import java.util.Optional;

import org.clusterwright.model.effective.Effective;

/**
 * A path at which a resource keeps data.
 *
 * @param mount the cluster's file system that holds it; empty for a device, and for a path on the node's own disk
 */
public record DataPlace(Kind kind, Effective<String> path, Optional<DataMount> mount) {

	public enum Kind {
		/** The directory of a database's tables. */
		DATABASE,
		/** Other files that a server writes or exports. */
		FILES,
		/** A file that is a guest's disk or a LUN. */
		IMAGE,
		/** A block device that is a guest's disk or a LUN. */
		DEVICE
	}

	/** Whether it is a guest's disk or a LUN, in a file or not. */
	public boolean isDisk() {
		return kind == Kind.IMAGE || kind == Kind.DEVICE;
	}
}
