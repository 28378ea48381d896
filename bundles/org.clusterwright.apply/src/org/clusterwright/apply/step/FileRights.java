package org.clusterwright.apply.step;

import java.util.Optional;

import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.formats.NativeFile;

/**
 * What install.sh makes of the rights of a file that a node has already; see settle_generated in its parts/access.sh.
 *
 * @param earlier the same file in the last design
 */
record FileRights(SurveyedNode node, NativeFile file, Optional<NativeFile> earlier) {
	private static final String ROOT = "root:root";
	private static final int READ = 0444;
	private static final int READ_BY_GROUP = 040;
	private static final int READ_BY_OTHERS = 04;

	/** Whether the node has the rights of the last design, which are no choice of its own, and this one has others. */
	boolean isReset() {
		// A rollback may go back to a design that left a key readable without saying so.
		if (file.isWithheld() && file.access().mode().isEmpty() && (file.installedMode() & READ_BY_OTHERS) != 0) {
			return false;
		}
		return earlier.filter(old -> old instanceof NativeFile.Whole && file instanceof NativeFile.Whole
				&& (old.installedMode() != file.installedMode() || !ownerOf(old).equals(ownerOf(file)))
				&& node.mode(path()).equals(Optional.of(old.installedMode())) && node.isOwnedBy(path(), ownerOf(old)))
				.isPresent();
	}

	/** Unless the design states it, nobody gains a right, and a group that the file was given to can still read it. */
	int mode() {
		Optional<Integer> now = node.mode(path());
		if (now.isEmpty() || file.access().mode().isPresent() || isReset()) {
			return file.installedMode();
		}
		boolean hasOwner = file.access().owner().isPresent();
		int mode = file.installedMode() & (now.get() | (now.get() & READ) >> 2 | (hasOwner ? 0770 : 0));
		if (hasOwner || (mode & READ_BY_OTHERS) != 0 || node.owner(path()).orElse(ROOT).endsWith(":root")) {
			return mode;
		}
		int group = now.get() & READ_BY_GROUP;
		return mode | group | group >> 2 & mode >> 3;
	}

	/** Owners count only where this design or the last one names them. */
	Optional<String> owner() {
		boolean wasNamed = earlier.flatMap(old -> old.access().owner()).isPresent();
		return file.access().owner().or(() -> Optional.of(ROOT).filter(_ -> wasNamed && heir().isEmpty()));
	}

	/** The account with which a private file stays, although the design does not name it. */
	Optional<String> heir() {
		if (!(file instanceof NativeFile.Whole) || file.access().owner().isPresent()
				|| file.access().mode().isPresent() || isReset() || (mode() & READ_BY_OTHERS) != 0) {
			return Optional.empty();
		}
		return node.owner(path()).filter(owner -> !owner.equals(ROOT));
	}

	private String path() {
		return file.path().text();
	}

	private static String ownerOf(NativeFile file) {
		return file.access().owner().orElse(ROOT);
	}
}
