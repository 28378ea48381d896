package org.clusterwright.core.bundle;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** A directory as it travels: the name of its top, and its files in the order of their paths, with the sums of all of them in SHA256SUMS. */
public record Bundle(String top, List<BundleEntry> entries) {
	public static final String SUMS = "SHA256SUMS";

	public Bundle {
		entries = List.copyOf(entries);
	}

	/** Sorts the files and adds their sums, and the signature of these. */
	public static Bundle of(String top, List<BundleEntry> files, Optional<BundleSigner> signer) throws IOException {
		List<BundleEntry> entries = new ArrayList<>(files);
		entries.sort(Comparator.comparing(BundleEntry::path, BundlePath.ORDER));
		StringBuilder sums = new StringBuilder();
		entries.forEach(e -> sums.append(e.sha256()).append("  ").append(e.path()).append('\n'));
		entries.add(BundleEntry.of(SUMS, 0644, sums.toString()));
		if (signer.isPresent()) {
			entries.add(BundleEntry.of(BundleSigner.FILE, 0644, signer.get().sign(sums.toString().getBytes(StandardCharsets.UTF_8))));
		}
		entries.sort(Comparator.comparing(BundleEntry::path, BundlePath.ORDER));
		return new Bundle(top, entries);
	}

	/** The sum of its sums: another one when anything in it is. */
	public String sha256() {
		return entries.stream().filter(e -> e.path().equals(SUMS)).findFirst().orElseThrow().sha256();
	}

	/** The sum of each file, by its path with the top. */
	public Map<String, String> sums() {
		return entries.stream().collect(Collectors.toMap(e -> top + "/" + e.path(), BundleEntry::sha256));
	}

	/** All directories below the top, parents first. */
	List<String> directories() {
		TreeSet<String> directories = new TreeSet<>(BundlePath.ORDER);
		for (BundleEntry entry : entries) {
			for (int slash = entry.path().indexOf('/'); slash >= 0; slash = entry.path().indexOf('/', slash + 1)) {
				directories.add(entry.path().substring(0, slash));
			}
		}
		return List.copyOf(directories);
	}
}
