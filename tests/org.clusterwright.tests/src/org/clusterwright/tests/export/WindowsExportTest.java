package org.clusterwright.tests.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import org.clusterwright.core.bundle.BundleFormat;
import org.clusterwright.core.bundle.export.BundleRequest;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.WindowsDisk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Exporting to a disk like that of Windows. */
class WindowsExportTest {
	private final WindowsDisk disk = new WindowsDisk();
	private final Path out = disk.path("out");

	@AfterEach
	void removeDisk() throws IOException {
		disk.close();
	}

	private BundleRequest request(BundleFormat format, String first, String second) {
		return Exports.request("cluster c {\n node " + first + " id 1 {}\n node " + second + " id 2 {}\n}\n",
				Designs.FORMATS, out, format);
	}

	@ParameterizedTest
	@EnumSource(BundleFormat.class)
	void exportsWhatLinuxDoes(BundleFormat format, @TempDir Path linux) throws IOException {
		BundleRequest request = request(format, "a", "b");
		Exports.write(request(format, "a", "gone"));
		Exports.write(request);
		Exports.write(Exports.to(request, linux, format));
		assertEquals(WindowsDisk.contents(linux), WindowsDisk.contents(out));
	}

	@Test
	void refusesNamesThatDifferOnlyInCase() throws IOException {
		String said = Exports.refusal(request(BundleFormat.TAR_GZ, "a", "A"));
		assertTrue(said.contains("differ only in case"), said);
		assertFalse(Files.exists(out));
	}

	@Test
	void namesAHeldFileAndChangesNothing() throws IOException {
		Exports.write(request(BundleFormat.DIRECTORY, "a", "b"));
		Map<String, String> before = WindowsDisk.contents(out);
		disk.hold(out.resolve("b/SHA256SUMS"));
		String said = assertThrows(IOException.class, () -> Exports.write(request(BundleFormat.DIRECTORY, "a", "d")))
				.getMessage();
		assertTrue(said.contains("out\\b\\SHA256SUMS is open in another program"), said);
		assertEquals(before, WindowsDisk.contents(out));
	}

	/** Three bundles and the marker leave, then the marker and three bundles arrive. */
	@ParameterizedTest
	@ValueSource(ints = {2, 5, 6, 8})
	void aFailedMoveLeavesAllOldOrAllNew(int failing) throws IOException {
		BundleRequest old = request(BundleFormat.TAR_GZ, "a", "b");
		BundleRequest next = request(BundleFormat.TAR_GZ, "a", "d");
		Exports.write(next);
		Map<String, String> after = WindowsDisk.contents(out);
		Exports.write(old);
		Map<String, String> before = WindowsDisk.contents(out);
		failMoves(failing, failing);
		assertThrows(IOException.class, () -> Exports.write(next));
		assertEquals(before, WindowsDisk.contents(out));

		// As after a kill, nothing is undone. An export of one node must bring the others back.
		failMoves(failing, Integer.MAX_VALUE);
		assertThrows(IOException.class, () -> Exports.write(next));
		failMoves(0, 0);
		Exports.write(Exports.of(failing > 5 ? next : old, List.of("a")));
		assertEquals(failing > 5 ? after : before, WindowsDisk.contents(out));
	}

	private void failMoves(int first, int last) {
		AtomicInteger moves = new AtomicInteger();
		disk.onRename((_, _) -> {
			if (moves.incrementAndGet() >= first && moves.get() <= last) {
				throw new IOException("the share has gone");
			}
		});
	}
}
