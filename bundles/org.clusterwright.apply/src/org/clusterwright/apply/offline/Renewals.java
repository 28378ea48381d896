package org.clusterwright.apply.offline;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.core.bundle.packing.PackingItem;
import org.clusterwright.core.bundle.packing.PackingItem.Kind;
import org.clusterwright.core.bundle.packing.PackingList;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.model.text.WordList;

/** Advice on the user's files, of which the folders for a first installation and for a change may each have one. */
final class Renewals {
	private Renewals() {
	}

	/** @param other the collected folder of the other kind of export */
	static List<String> advice(PackingList list, Optional<Path> folder, Optional<Path> other) {
		List<String> advice = new ArrayList<>();
		List<String> renewable = new ArrayList<>();
		for (PackingItem item : list.items()) {
			if (item.kind() != Kind.FILE && item.kind() != Kind.RENEWAL) {
				continue;
			}
			String name = item.file().orElseThrow();
			Optional<Path> own = folder.map(path -> path.resolve(name)).filter(Files::exists);
			Optional<Path> twin = other.map(path -> path.resolve(name)).filter(Files::isRegularFile);
			if (own.isEmpty() && item.kind() == Kind.RENEWAL) {
				renewable.add(VisibleText.of(name));
			} else if (own.isPresent() && twin.isPresent() && isOlder(own.get(), twin.get())) {
				advice.add("There is a newer " + VisibleText.of(name) + " in " + other.get() + ". These bundles would "
						+ "install the older one; copy the newer one first.");
			}
		}
		if (!renewable.isEmpty()) {
			advice.add("To renew one of your files, save it in the collected folder as " + WordList.of(renewable)
					+ ", and press Refresh.");
		}
		return advice;
	}

	private static boolean isOlder(Path file, Path other) {
		try {
			return Files.isRegularFile(file) && Files.mismatch(file, other) >= 0
					&& Files.getLastModifiedTime(file).compareTo(Files.getLastModifiedTime(other)) < 0;
		} catch (IOException e) {
			// Reading the folder reports a file of its own that cannot be read.
			return false;
		}
	}
}
