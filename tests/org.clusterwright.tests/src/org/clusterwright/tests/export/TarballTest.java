package org.clusterwright.tests.export;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.clusterwright.core.bundle.Bundle;
import org.clusterwright.core.bundle.BundleEntry;
import org.clusterwright.core.bundle.Tarball;
import org.eclipse.core.runtime.NullProgressMonitor;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Our tar headers are those that Commons Compress writes. */
class TarballTest {

	/** The last two are the largest time that fits as octal digits, and the first that does not. */
	@ParameterizedTest
	@ValueSource(longs = { 0, 1_262_304_000, 077777777777L, 077777777777L + 1 })
	void hasTheBytesOfTheLibrary(long time) throws IOException {
		List<BundleEntry> files = new ArrayList<>();
		for (int length = 90; length < 102; length++) {
			files.add(BundleEntry.of("a".repeat(length), 0644, "x".repeat(length + 415)));
			files.add(BundleEntry.of("b".repeat(length) + "\u20ac\u20ac", 0755, ""));
		}
		files.add(BundleEntry.of("large", 0600, "text\n".repeat(5000)));
		Bundle bundle = Bundle.of("top", files, Optional.empty());
		ByteArrayOutputStream packed = new ByteArrayOutputStream();
		Tarball.write(packed, bundle, time, new NullProgressMonitor());

		try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(packed.toByteArray()))) {
			assertArrayEquals(byLibrary(bundle, time), in.readAllBytes());
		}
	}

	private static byte[] byLibrary(Bundle bundle, long time) throws IOException {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes, "UTF-8")) {
			tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_TRUNCATE);
			tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_STAR);
			put(tar, "top/", TarConstants.LF_DIR, 0755, new byte[0], time);
			for (BundleEntry entry : bundle.entries()) {
				String path = "top/" + entry.path();
				byte[] name = (path + "\0").getBytes(StandardCharsets.UTF_8);
				if (name.length > TarConstants.NAMELEN) {
					put(tar, TarConstants.GNU_LONGLINK, TarConstants.LF_GNUTYPE_LONGNAME, 0644, name, time);
				}
				byte[] content = ((BundleEntry.Content.Bytes) entry.content()).bytes();
				put(tar, path, TarConstants.LF_NORMAL, entry.mode(), content, time);
			}
		}
		return bytes.toByteArray();
	}

	private static void put(TarArchiveOutputStream tar, String path, byte type, int mode, byte[] content, long time)
			throws IOException {
		TarArchiveEntry header = new TarArchiveEntry(path, type);
		header.setMode(mode);
		header.setSize(content.length);
		header.setIds(0, 0);
		header.setNames("root", "root");
		header.setModTime(time * 1000);
		tar.putArchiveEntry(header);
		tar.write(content);
		tar.closeArchiveEntry();
	}
}
