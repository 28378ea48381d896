package org.clusterwright.core.files;

import java.nio.file.Path;

import org.clusterwright.remote.local.LocalFiles;
import org.clusterwright.remote.local.LocalMachine;

/** @deprecated {@link FileReplacement} and {@code TreeWriter} replace files on every system. */
@Deprecated
public final class DirectoryExchange {
	private DirectoryExchange() {
	}

	/** Lets two absolute paths change places in one step. False, with nothing changed, where that cannot be done. */
	public static boolean exchange(Path one, Path other) {
		return LocalFiles.of(one).exchange(one, other);
	}

	public static void prepare() {
		LocalMachine.current().files().prepare();
	}
}
