package org.clusterwright.apply.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.formats.guests.GuestStateFiles;
import org.clusterwright.model.effective.EffectiveGuest;

/**
 * The file that says which disks a guest has.
 *
 * @param storeFile the one that names the store for its UEFI variables and its TPM, if it has such a store
 */
record GuestDefinition(Draft draft, String name, String path, String storeFile) {

	/** Those that the design writes. */
	static List<GuestDefinition> all(Draft draft) {
		List<GuestDefinition> all = new ArrayList<>();
		for (EffectiveGuest guest : draft.cluster().guests().described()) {
			String name = guest.name().value();
			all.add(new GuestDefinition(draft, name,
					draft.cluster().guests().definitions(guest.design()).value() + "/" + name + ".xml",
					GuestStateFiles.pathOf(guest)));
		}
		return all;
	}

	/** Whether a path may be that of an earlier definition of this guest. */
	boolean isNamedLike(String other) {
		return other.endsWith("/" + name + ".xml");
	}

	/** The definition that is in effect on a node, if the change replaces or removes it there. */
	Optional<FileChange> changeOn(String node) {
		List<FileChange> changes = draft.allFiles().stream().filter(file -> file.node().equals(node)
				&& isNamedLike(file.path()) && file.before().filter(text -> text.contains("</domain>")).isPresent())
				.toList();
		return changes.stream().filter(FileChange::isRemoved).findFirst().or(() -> changes.stream().findFirst());
	}

	List<String> wantedDisks(String node) {
		return EffectiveGuest.diskPathsIn(draft.design().text(node, path));
	}
}
