package org.clusterwright.core.bundle;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Objects;
import java.util.zip.CRC32C;

import org.clusterwright.core.files.Sha256;

/** A file of a bundle: its path below the top, its POSIX mode, its size in bytes and its SHA-256 in lower case. Owner is root:root always. */
public record BundleEntry(String path, int mode, long size, String sha256, Content content) {
	private static final int BUFFER = 60 * 1024;

	/** Where the bytes are: generated ones in memory, the user's packages where the user has them. */
	public sealed interface Content {
		record Bytes(byte[] bytes) implements Content {
		}

		record OnDisk(Path file) implements Content {
		}
	}

	public BundleEntry {
		Objects.requireNonNull(sha256);
		Objects.requireNonNull(content);
		BundlePath.complaint(path).ifPresent(c -> {
			throw new IllegalArgumentException(path + " " + c);
		});
	}

	public static BundleEntry of(String path, int mode, byte[] bytes) {
		return new BundleEntry(path, mode, bytes.length, HexFormat.of().formatHex(Sha256.digest().digest(bytes)), new Content.Bytes(bytes));
	}

	public static BundleEntry of(String path, int mode, String text) {
		return of(path, mode, text.getBytes(StandardCharsets.UTF_8));
	}

	/** Returns the CRC32C of what it has read. */
	static long copy(Path file, OutputStream out) throws IOException {
		CRC32C crc = new CRC32C();
		byte[] buffer = new byte[BUFFER];
		try (InputStream in = Files.newInputStream(file)) {
			for (int count = in.readNBytes(buffer, 0, BUFFER); count > 0; count = in.readNBytes(buffer, 0, BUFFER)) {
				crc.update(buffer, 0, count);
				out.write(buffer, 0, count);
			}
		}
		return crc.getValue();
	}

	/** The same file further down. */
	public BundleEntry below(String directory) {
		return new BundleEntry(directory + "/" + path, mode, size, sha256, content);
	}

	/** @throws IOException also when a file of the user's is not what it was when its sum was taken */
	public void writeTo(OutputStream out, ReadFiles read) throws IOException {
		switch (content) {
			case Content.Bytes b -> out.write(b.bytes());
			case Content.OnDisk d -> read.copy(this, d.file(), out);
		}
	}

	/** The SHA-256 of a file, in lower case. */
	public static String sum(Path file) throws IOException {
		MessageDigest digest = Sha256.digest();
		copy(file, new DigestOutputStream(OutputStream.nullOutputStream(), digest));
		return HexFormat.of().formatHex(digest.digest());
	}
}
