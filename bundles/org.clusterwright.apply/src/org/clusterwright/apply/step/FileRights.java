package org.clusterwright.apply.step;

import java.util.Optional;

import org.clusterwright.apply.state.NodeState;
import org.clusterwright.formats.NativeFile;

/** The mode that install.sh gives a file which a node has already; see settle_generated in its parts/access.sh. */
final class FileRights {
	private static final int GROUP = 070;
	private static final int READ = 0444;
	private static final int READ_BY_OTHERS = 04;

	private FileRights() {
	}

	/** Unless the design states it, nobody gains a right, and the group that the file was given to keeps its own. */
	static int mode(NodeState node, NativeFile file) {
		String path = file.path().text();
		Optional<Integer> now = node.mode(path);
		if (now.isEmpty() || file.access().mode().isPresent()) {
			return file.installedMode();
		}
		boolean hasOwner = file.access().owner().isPresent();
		int mode = file.installedMode() & (now.get() | (now.get() & READ) >> 2 | (hasOwner ? 0770 : 0));
		boolean keepsGroup = !hasOwner && keepsOwner(mode)
				&& node.owner(path).filter(owner -> !owner.endsWith(":root")).isPresent();
		return keepsGroup ? mode | now.get() & GROUP : mode;
	}

	/** Whether a file of this mode stays with its owner, who could not read it otherwise. */
	static boolean keepsOwner(int mode) {
		return (mode & READ_BY_OTHERS) == 0;
	}
}
