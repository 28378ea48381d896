package org.clusterwright.core.bundle;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

import org.apache.commons.compress.archivers.tar.TarConstants;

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

	/** A gzip member with the content and tar's padding; absent for a file that is not worth it. */
	Optional<byte[]> of(BundleEntry entry) {
		if (entry.size() < SMALLEST || !(entry.content() instanceof BundleEntry.Content.Bytes content)) {
			return Optional.empty();
		}
		return Optional.of(bySum.computeIfAbsent(entry.sha256(), _ -> member(content.bytes())));
	}

	private static byte[] member(byte[] content) {
		ByteArrayOutputStream member = new ByteArrayOutputStream();
		try (OutputStream gzip = GzipMembers.compressing(member)) {
			gzip.write(content);
			gzip.write(new byte[Math.floorMod(-content.length, TarConstants.DEFAULT_RCDSIZE)]);
		} catch (IOException e) {
			throw new UncheckedIOException("writing to memory has failed", e);
		}
		return member.toByteArray();
	}
}
