package org.clusterwright.tests.export;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.clusterwright.core.bundle.Bundle;
import org.clusterwright.core.bundle.BundleEntry;
import org.clusterwright.core.bundle.DeflatedFiles;
import org.clusterwright.core.bundle.ReadFiles;
import org.clusterwright.core.bundle.Tarball;
import org.clusterwright.tests.StartsPrograms;
import org.eclipse.core.runtime.NullProgressMonitor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files that were compressed once, or not at all, must come out of every archive as they went in. */
@StartsPrograms
class DeflatedFilesTest {
	/** Of the files that are stored as they are. It needs GNU's long names. */
	private static final String LONG = "p".repeat(100);

	private static byte[] text(int seed, int length) {
		Random random = new Random(seed);
		byte[] bytes = new byte[length];
		for (int i = 0; i < length; i++) {
			bytes[i] = (byte) (seed % 2 == 0 ? random.nextInt(256) : 'a' + random.nextInt(3));
		}
		return bytes;
	}

	private static byte[] packed(Bundle bundle, DeflatedFiles deflated) throws IOException {
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		Tarball.write(out, bundle, 0, deflated, new ReadFiles(), new NullProgressMonitor());
		return out.toByteArray();
	}

	@Test
	void archivesAreTheSameWithWhatOthersLeft(@TempDir Path directory) throws Exception {
		// Around the smallest size, a record's and the buffer's. The small ones repeat what stands before a large one.
		int[] sizes = {0, 300, 8191, 8192, 300, 8193, 65_536, 200_001, 300, 65_536};
		List<BundleEntry> entries = new ArrayList<>();
		for (int i = 0; i < sizes.length; i++) {
			entries.add(BundleEntry.of("file" + i, 0644, text(sizes[i] + 1, sizes[i])));
			entries.add(new ReadFiles().read(LONG + i, 0644,
					Files.write(directory.resolve("given" + i), text(sizes[i], sizes[i]))));
		}
		Bundle bundle = Bundle.of("top", entries, Optional.empty());
		DeflatedFiles shared = new DeflatedFiles();
		byte[] first = packed(bundle, shared);
		assertArrayEquals(first, packed(bundle, shared));

		Files.write(directory.resolve("top.tar.gz"), first);
		assertEquals(0, new ProcessBuilder("tar", "xzf", "top.tar.gz").directory(directory.toFile()).start().waitFor());
		for (int i = 0; i < sizes.length; i++) {
			assertArrayEquals(text(sizes[i] + 1, sizes[i]), Files.readAllBytes(directory.resolve("top/file" + i)));
			assertArrayEquals(text(sizes[i], sizes[i]), Files.readAllBytes(directory.resolve("top/" + LONG + i)));
		}
	}
}
