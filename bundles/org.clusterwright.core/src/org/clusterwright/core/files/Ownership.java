package org.clusterwright.core.files;

import java.io.IOException;
import java.nio.file.Path;

import org.clusterwright.remote.local.LocalFiles;

/** @deprecated {@link FileReplacement} and {@code TreeWriter} keep the ownership of what they replace. */
@Deprecated
public final class Ownership {
	private Ownership() {
	}

	/** Gives {@code to} the owner, group and mode of {@code from} as far as this user may. */
	public static void copy(Path from, Path to) throws IOException {
		LocalFiles.of(to).copyAccess(from, to);
	}
}
