package org.clusterwright.tests.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterwright.core.files.OutputLock;
import org.clusterwright.core.files.WorkDirectory;
import org.clusterwright.core.output.write.TreeFile;
import org.clusterwright.core.output.write.TreeRequest;
import org.clusterwright.core.output.write.TreeUpdate;
import org.clusterwright.core.output.write.TreeWriter;
import org.clusterwright.formats.NativePath;
import org.clusterwright.tests.FlatJava;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Wait;
import org.eclipse.core.runtime.NullProgressMonitor;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is written to a place where others write too, at the same moment and perhaps in bad faith. */
class SharedFolderTest {
	@TempDir
	Path top;

	private static List<TreeFile> files(String node, String text) {
		return IntStream.range(0, 20).mapToObj(i -> new TreeFile(node, new NativePath("/etc/f" + i), 0644, (text + i).getBytes(StandardCharsets.UTF_8))).toList();
	}

	private static TreeRequest request(Path out, String node, String text) {
		return new TreeRequest(out, "c", files(node, text), path -> path.startsWith(node + "/"), TreeRequest.Edited.KEEP);
	}

	/** Another name for our work directory, and under its own a link to somebody's files. */
	private static void lay(Path directory, String prefix, Path victim) throws IOException {
		List<Path> work;
		try (Stream<Path> all = Files.list(directory)) {
			work = all.filter(p -> p.getFileName().toString().startsWith(prefix) && !Files.isSymbolicLink(p)).toList();
		}
		for (Path one : work) {
			Files.move(one, directory.resolve("moved"));
			Files.createSymbolicLink(one, victim);
		}
	}

	private Path victim() throws IOException {
		Path victim = Files.createDirectories(top.resolve("victim/new/one/etc")).getParent().getParent().getParent();
		for (String name : List.of("new/one/etc/f3", "new/one/etc/f19", "precious")) {
			Files.setPosixFilePermissions(Files.writeString(victim.resolve(name), "precious"), PosixFilePermissions.fromString("rw-------"));
		}
		return victim;
	}

	private static void assertUntouched(Path victim) throws IOException {
		for (String name : List.of("new/one/etc/f3", "new/one/etc/f19", "precious")) {
			assertEquals("precious", Files.readString(victim.resolve(name)));
			assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(victim.resolve(name))));
		}
	}

	@Test
	void aWorkDirectoryIsTheSameUnderAnyName() throws IOException {
		Assumptions.assumeTrue(Files.isDirectory(Path.of("/proc/self/fd")));
		Path victim = victim();
		Path target = top.resolve("file");
		try (WorkDirectory work = WorkDirectory.beside(target, "new")) {
			lay(top, ".file.", victim);
			Files.writeString(work.path().resolve("new"), "text");
			Files.move(work.path().resolve("new"), work.place().resolve("file"));
			Files.writeString(work.path().resolve("old"), "goes with it");
		}
		assertEquals("text", Files.readString(target));
		assertUntouched(victim);
		assertEquals(0, top.resolve("moved").toFile().list().length);
	}

	@Test
	void aTreeIsNotWrittenThroughALink() throws IOException {
		Assumptions.assumeTrue(Files.isDirectory(Path.of("/proc/self/fd")));
		Path victim = victim();
		Path shared = Files.createDirectory(top.resolve("shared"));
		Path out = shared.resolve("out");
		AtomicBoolean laid = new AtomicBoolean();
		TreeUpdate update = TreeWriter.write(request(out, "one", "x"), new NullProgressMonitor() {
			@Override
			public void worked(int work) {
				try {
					if (laid.compareAndSet(false, true)) {
						lay(shared, ".out.clusterwright-new-", victim);
					}
				} catch (IOException e) {
					throw new AssertionError(e);
				}
			}
		});
		assertInstanceOf(TreeUpdate.Changes.class, update);
		assertTrue(laid.get());
		assertUntouched(victim);
		assertEquals("x19", Files.readString(out.resolve("one/etc/f19")));
	}

	/** A directory of the old tree leads to somebody's files when what stays in it is taken over. */
	@Test
	void nothingIsTakenOverThroughALink() throws IOException {
		Path victim = victim();
		Path out = top.resolve("out");
		TreeWriter.write(request(out, "one", "x"), new NullProgressMonitor());
		Files.writeString(Files.createDirectory(out.resolve("mine")).resolve("precious"), "mine");
		AtomicBoolean laid = new AtomicBoolean();
		TreeWriter.write(request(out, "one", "y"), new NullProgressMonitor() {
			@Override
			public void worked(int work) {
				try {
					if (laid.compareAndSet(false, true)) {
						Files.move(out.resolve("mine"), out.resolve("moved"));
						Files.createSymbolicLink(out.resolve("mine"), victim);
					}
				} catch (IOException e) {
					throw new AssertionError(e);
				}
			}
		});
		assertEquals(1, (int) Files.getAttribute(victim.resolve("precious"), "unix:nlink"));
		assertTrue(Files.isSymbolicLink(out.resolve("mine")));
		assertEquals("mine", Files.readString(out.resolve("moved/precious")));
		assertEquals("y19", Files.readString(out.resolve("one/etc/f19")));
	}

	/** Somebody saves new files as fast as he can while the tree is written again and again. */
	@Test
	void nothingIsLostThatSomebodySavesMeanwhile() throws Exception {
		Path out = top.resolve("out");
		TreeWriter.write(request(out, "one", "x"), new NullProgressMonitor());
		AtomicBoolean done = new AtomicBoolean();
		try (ExecutorService threads = Executors.newSingleThreadExecutor()) {
			Future<List<Path>> saved = threads.submit(() -> {
				List<Path> all = new ArrayList<>();
				for (int i = 0; i < 400 && !done.get(); i++) {
					all.add(Files.createFile(out.resolve("one/notes-" + i)));
					TimeUnit.MILLISECONDS.sleep(i % 8);
				}
				return all;
			});
			for (int round = 0; round < 12; round++) {
				TreeWriter.write(request(out, "one", "round " + round), new NullProgressMonitor());
			}
			done.set(true);
			assertEquals(List.of(), saved.get().stream().filter(Files::notExists).toList());
		}
	}

	@Test
	void twoRunsAtOnceBothCount() throws Exception {
		Path out = top.resolve("out");
		try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
			for (String text : List.of("a", "b", "c")) {
				List<Future<TreeUpdate>> runs = Stream.of("one", "two").map(n -> threads.submit(() -> TreeWriter.write(request(out, n, text), new NullProgressMonitor()))).toList();
				for (Future<TreeUpdate> run : runs) {
					assertInstanceOf(TreeUpdate.Changes.class, run.get());
				}
				assertEquals(text + "7" + text + "7", Files.readString(out.resolve("one/etc/f7")) + Files.readString(out.resolve("two/etc/f7")));
			}
		}
		assertEquals(List.of("out"), List.of(top.toFile().list()));
	}

	/** Another process waits, and then sees what was written while it did. */
	@Test
	@StartsPrograms
	void aProcessWaitsForAnother() throws Exception {
		Path out = top.toRealPath().resolve("out");
		Path other = top.resolve("other");
		TreeWriter.write(new TreeRequest(other, "d", files("one", "x"), _ -> true, TreeRequest.Edited.KEEP), new NullProgressMonitor());
		Process process;
		try (OutputLock lock = OutputLock.take(out.resolveSibling(".out.clusterwright-lock"), () -> { })) {
			process = new ProcessBuilder(FlatJava.command(List.of("--enable-native-access=ALL-UNNAMED"), Writing.class.getName(), out.toString(), "two", "3")).redirectErrorStream(true).start();
			Path staged = top.resolve(".out.clusterwright-new-" + process.pid() + "-1");
			Wait.untilMoment("the other process has begun to write",
					() -> !process.isAlive() || Files.exists(staged, LinkOption.NOFOLLOW_LINKS));
			Files.move(other, out);
		}
		Wait.forExit(process);
		String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertTrue(said.contains("contains the files of cluster d"), said);
		assertEquals("x3", Files.readString(out.resolve("one/etc/f3")));
	}
}
