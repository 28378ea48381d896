package org.clusterwright.core.bundle;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The large files of an export, each compressed once. The documents and scripts are in every archive, and several times
 * in that of the whole cluster. For several threads.
 */
public final class DeflatedFiles {
	/** Smaller files compress better together with their neighbors. */
	private static final int SMALLEST = 8 * 1024;

	private final Map<String, byte[]> bySum = new ConcurrentHashMap<>();

	/** Compresses what an archive of these files will need. */
	public void prepare(List<BundleEntry> entries) {
		entries.forEach(this::of);
	}

	/** Deflate blocks that refer to nothing before them and end on a byte; absent for a file that is not worth it. */
	Optional<byte[]> of(BundleEntry entry) {
		if (entry.size() < SMALLEST || !(entry.content() instanceof BundleEntry.Content.Bytes content)) {
			return Optional.empty();
		}
		return Optional.of(bySum.computeIfAbsent(entry.sha256(), _ -> GzipStream.blocks(content.bytes())));
	}
}
