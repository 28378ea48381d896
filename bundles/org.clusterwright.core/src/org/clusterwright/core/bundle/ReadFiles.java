package org.clusterwright.core.bundle;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import org.clusterwright.core.files.Sha256;

/**
 * The files that an export has read. Their CRC32C shows a later change at a fraction of the cost of another SHA-256.
 * For several threads.
 */
public final class ReadFiles {
	private final Map<String, Long> crcBySum = new ConcurrentHashMap<>();

	/** @param path in the bundle */
	public BundleEntry read(String path, int mode, Path file) throws IOException {
		MessageDigest digest = Sha256.digest();
		long size = Files.size(file);
		long crc = BundleEntry.copy(file, new DigestOutputStream(OutputStream.nullOutputStream(), digest));
		String sum = HexFormat.of().formatHex(digest.digest());
		crcBySum.put(sum, crc);
		return new BundleEntry(path, mode, size, sum, new BundleEntry.Content.OnDisk(file));
	}

	/** Fails if the file is no longer what the entry says. */
	void copy(BundleEntry entry, Path file, OutputStream out) throws IOException {
		Long known = crcBySum.get(entry.sha256());
		MessageDigest digest = Sha256.digest();
		long crc = BundleEntry.copy(file, known == null ? new DigestOutputStream(out, digest) : out);
		boolean isSame = known == null ? HexFormat.of().formatHex(digest.digest()).equals(entry.sha256())
				: crc == known;
		if (!isSame || Files.size(file) != entry.size()) {
			throw new IOException(file + " changed while it was being read");
		}
	}
}
