package org.clusterwright.tests.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.clusterwright.core.output.write.TreeFile;
import org.clusterwright.core.output.write.TreeRequest;
import org.clusterwright.core.output.write.TreeUpdate;
import org.clusterwright.core.output.write.TreeWriter;
import org.clusterwright.formats.NativePath;
import org.clusterwright.remote.local.LocalMachine;
import org.clusterwright.tests.FlatJava;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.clusterwright.tests.Wait;
import org.eclipse.core.runtime.NullProgressMonitor;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TreeWriterTest {
	@TempDir
	Path top;

	private static TreeFile file(String node, String path, int mode, String text) {
		return new TreeFile(node, new NativePath(path), mode, text.getBytes(StandardCharsets.UTF_8));
	}

	private static final List<TreeFile> FILES = List.of(file("one", "/etc/hosts", 0644, "hosts\n"), file("one", "/sbin/go.sh", 0755, "go\n"), file("two", "/etc/secret", 0600, "x\n"));

	private static TreeUpdate write(Path directory, List<TreeFile> files) throws IOException {
		return TreeWriter.write(new TreeRequest(directory, "c", files, _ -> true, TreeRequest.Edited.KEEP), new NullProgressMonitor());
	}

	private static TreeUpdate.Changes changes(TreeUpdate update) {
		return assertInstanceOf(TreeUpdate.Changes.class, update);
	}

	private static String refusal(Path directory) throws IOException {
		TreeUpdate.Refused refused = assertInstanceOf(TreeUpdate.Refused.class, write(directory, FILES));
		assertEquals(refused, TreeWriter.compare(new TreeRequest(directory, "c", FILES, _ -> true, TreeRequest.Edited.KEEP)));
		return refused.reason();
	}

	/** Path to content of a directory; what lies beside it too, so that left-overs show. */
	private TreeMap<String, String> tree() throws IOException {
		TreeMap<String, String> tree = new TreeMap<>();
		try (Stream<Path> all = Files.walk(top)) {
			for (Path path : all.filter(p -> Files.isRegularFile(p, LinkOption.NOFOLLOW_LINKS)).toList()) {
				tree.put(top.relativize(path).toString(), Files.readString(path));
			}
		}
		return tree;
	}

	@Test
	@StartsPrograms
	void writesAllFilesWithTheirModesAndAMarker() throws IOException {
		Path out = top.resolve("out");
		TreeUpdate.Changes changes = changes(write(out, FILES));
		assertEquals(top.toRealPath().resolve("out"), changes.directory());
		assertEquals(List.of("one/etc/hosts", "one/sbin/go.sh", "two/etc/secret"), changes.added());
		assertEquals(List.of("out/.clusterwright-tree", "out/one/etc/hosts", "out/one/sbin/go.sh", "out/two/etc/secret"), List.copyOf(tree().keySet()));
		assertEquals("rwxr-xr-x", mode(out.resolve("one/sbin/go.sh")));
		assertEquals("rw-------", mode(out.resolve("two/etc/secret")));
		assertEquals("rw-------", mode(out.resolve(".clusterwright-tree")), "the sum of a password tells whether a guess is right");
		Tool.Result sums = Tool.run(out, "sha256sum", "-c", "--strict", ".clusterwright-tree");
		assertEquals(0, sums.exit(), sums.output());
	}

	private static String mode(Path path) throws IOException {
		return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
	}

	@Test
	void replacesWhatItWroteAndEmptyDirectories() throws IOException {
		Path out = Files.createDirectory(top.resolve("out"));
		write(out, FILES);
		TreeUpdate.Changes changes = changes(write(out, List.of(file("one", "/etc/hosts", 0644, "other\n"), file("three", "/a", 0644, "new\n"))));
		assertEquals(List.of("three/a"), changes.added());
		assertEquals(List.of("one/etc/hosts"), changes.replaced());
		assertEquals(List.of("one/sbin/go.sh", "two/etc/secret"), changes.removed());
		assertEquals(List.of("out/.clusterwright-tree", "out/one/etc/hosts", "out/three/a"), List.copyOf(tree().keySet()));
		assertEquals("other\n", tree().get("out/one/etc/hosts"));
		assertFalse(Files.exists(out.resolve("two")));
	}

	@Test
	void whatIsAsItShouldBeIsNotTouched() throws IOException {
		Path out = top.resolve("out");
		write(out, FILES);
		Object directory = key(out);
		assertTrue(changes(write(out, FILES)).isNone());
		assertEquals(directory, key(out));
		Object hosts = key(out.resolve("one/etc/hosts"));
		assertFalse(changes(write(out, FILES.subList(0, 2))).isNone());
		assertEquals(hosts, key(out.resolve("one/etc/hosts")));
		Files.setPosixFilePermissions(out.resolve("one/etc/hosts"), PosixFilePermissions.fromString("rw-rw-rw-"));
		assertEquals(List.of("one/etc/hosts"), changes(write(out, FILES.subList(0, 2))).replaced());
		assertEquals("rw-r--r--", mode(out.resolve("one/etc/hosts")));
	}

	private static Object key(Path path) throws IOException {
		return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
	}

	@Test
	void editedFilesAreKeptAndNamed() throws IOException {
		Path out = top.resolve("out");
		write(out, FILES);
		Files.writeString(out.resolve("one/etc/hosts"), "hosts\nmine\n");
		Files.writeString(out.resolve("two/etc/secret"), "mine\n");
		List<TreeFile> next = List.of(file("one", "/etc/hosts", 0644, "new hosts\n"), file("one", "/sbin/go.sh", 0755, "go on\n"));
		assertEquals(TreeWriter.compare(new TreeRequest(out, "c", next, _ -> true, TreeRequest.Edited.KEEP)), write(out, next));
		assertEquals("hosts\nmine\n", tree().get("out/one/etc/hosts"));
		assertEquals("mine\n", tree().get("out/two/etc/secret"), "not in the design any more, but edited");
		assertEquals("go on\n", tree().get("out/one/sbin/go.sh"));
		assertEquals(List.of("one/etc/hosts", "two/etc/secret"), changes(write(out, next)).kept(), "also the next time");
		Files.writeString(out.resolve("one/etc/hosts"), "hosts\n");
		assertEquals(List.of("one/etc/hosts"), changes(write(out, next)).replaced(), "the edit was taken back");
		Files.delete(out.resolve("one/etc/hosts"));
		assertEquals(List.of("one/etc/hosts"), changes(write(out, next)).added());
	}

	@Test
	void editedFilesCanMakeRoomWithoutBeingLost() throws IOException {
		Path out = top.resolve("out");
		write(out, FILES);
		for (String suffix : List.of("", ".2")) {
			Files.writeString(out.resolve("one/etc/hosts"), suffix.isEmpty() ? "mine\n" : "mine too\n");
			TreeRequest request = new TreeRequest(out, "c", FILES, path -> true, TreeRequest.Edited.PUT_ASIDE);
			assertEquals(Map.of("one/etc/hosts", ".clusterwright-edited/one/etc/hosts" + suffix), changes(TreeWriter.write(request, new NullProgressMonitor())).aside());
			assertEquals("hosts\n", tree().get("out/one/etc/hosts"));
		}
		assertEquals("mine\n", tree().get("out/.clusterwright-edited/one/etc/hosts"));
		assertEquals("mine too\n", tree().get("out/.clusterwright-edited/one/etc/hosts.2"));
		Files.writeString(out.resolve("two/etc/secret"), "mine\n");
		TreeWriter.write(new TreeRequest(out, "c", FILES.subList(0, 2), path -> true, TreeRequest.Edited.PUT_ASIDE), new NullProgressMonitor());
		assertEquals("mine\n", tree().get("out/.clusterwright-edited/two/etc/secret"), "not in the design any more");
		assertFalse(Files.exists(out.resolve("two")));
		assertEquals(List.of(), changes(write(out, FILES)).foreign());
	}

	@Test
	void whatIsNotOursStays() throws IOException {
		Path out = Files.createDirectory(top.resolve("out"));
		Files.writeString(out.resolve("mine"), "mine\n");
		assertTrue(refusal(out).contains("not written by clusterwright"));
		Files.delete(out.resolve("mine"));
		write(out, FILES);
		Files.writeString(out.resolve("one/etc/notes"), "mine\n");
		Files.createDirectories(out.resolve(".git/objects/12"));
		Files.writeString(out.resolve(".git/objects/12/34"), "object\n");
		Files.createDirectory(out.resolve("two/empty"));
		Files.createSymbolicLink(out.resolve("dangling"), Path.of("nowhere"));
		Files.setPosixFilePermissions(out, PosixFilePermissions.fromString("rwxrwx---"));
		TreeUpdate.Changes changes = changes(write(out, List.of(file("one", "/etc/hosts", 0644, "new\n"))));
		assertEquals(List.of(".git/", "dangling", "one/etc/notes", "two/empty/"), changes.foreign());
		assertEquals("mine\n", tree().get("out/one/etc/notes"));
		assertEquals("object\n", tree().get("out/.git/objects/12/34"));
		assertTrue(Files.isDirectory(out.resolve("two/empty")));
		assertEquals(Path.of("nowhere"), Files.readSymbolicLink(out.resolve("dangling")));
		assertEquals("rwxrwx---", mode(out));
	}

	@Test
	void aRunForSomeFilesLeavesTheOthers() throws IOException {
		Path out = top.resolve("out");
		write(out, FILES);
		TreeRequest one = new TreeRequest(out, "c", List.of(file("one", "/etc/hosts", 0644, "new\n")), path -> path.startsWith("one/"), TreeRequest.Edited.KEEP);
		assertEquals(List.of("one/sbin/go.sh"), changes(TreeWriter.write(one, new NullProgressMonitor())).removed());
		assertEquals("x\n", tree().get("out/two/etc/secret"));
		assertEquals(List.of("two/etc/secret"), changes(write(out, one.files())).removed(), "it is still known as ours");
	}

	@Test
	void anotherClustersFilesAreNotTouched() throws IOException {
		Path out = top.resolve("out");
		write(out, FILES);
		TreeMap<String, String> before = tree();
		TreeUpdate.Refused refused = assertInstanceOf(TreeUpdate.Refused.class, TreeWriter.write(new TreeRequest(out, "d", FILES, _ -> true, TreeRequest.Edited.KEEP), new NullProgressMonitor()));
		assertEquals(TreeUpdate.Cause.OTHER_CLUSTER, refused.cause());
		assertTrue(refused.reason().contains("of cluster c") && refused.reason().contains("Use another directory for d"), refused.reason());
		assertEquals(before, tree());
	}

	@Test
	void refusesOtherVersionsFilesLinksAndMissingParents() throws IOException {
		Path out = top.resolve("out");
		write(out, FILES);
		Files.writeString(out.resolve(".clusterwright-tree"), "clusterwright-tree 1\n");
		assertTrue(refusal(out).contains("another version"));
		assertTrue(refusal(Files.createSymbolicLink(top.resolve("link"), out)).contains("symbolic link"));
		assertTrue(refusal(Files.writeString(top.resolve("file"), "")).contains("not a directory"));
		assertTrue(refusal(top.resolve("missing/out")).contains("does not exist"));
		assertTrue(refusal(Path.of("/")).contains("cannot be replaced"));
		assertTrue(refusal(Path.of("")).contains("current directory"));
		assertTrue(refusal(Path.of("/proc")).contains("mount point"));
	}

	@Test
	void upFromALinkIsWhereTheShellGoes() throws IOException {
		Files.createDirectories(top.resolve("a/b"));
		Files.createSymbolicLink(top.resolve("link"), Path.of("a/b"));
		assertEquals(top.toRealPath().resolve("a/out"), changes(write(top.resolve("link/../out"), FILES)).directory());
	}

	@Test
	void neverFollowsALinkInsideATreeThatItReplaces() throws IOException {
		Path precious = Files.createDirectories(top.resolve("precious/etc")).getParent();
		Files.writeString(precious.resolve("etc/hosts"), "precious\n");
		Path out = top.resolve("out");
		write(out, FILES);
		Files.delete(out.resolve("one/etc/hosts"));
		Files.createSymbolicLink(out.resolve("one/etc/hosts"), precious.resolve("etc/hosts"));
		assertEquals(List.of("one/etc/hosts"), changes(write(out, FILES)).kept());
		assertTrue(Files.isSymbolicLink(out.resolve("one/etc/hosts")));
		Files.move(out.resolve("one"), top.resolve("away"));
		Files.createSymbolicLink(out.resolve("one"), precious);
		assertTrue(refusal(out).contains("out/one is not a directory"));
		assertEquals("precious\n", Files.readString(precious.resolve("etc/hosts")));
	}

	@Test
	@StartsPrograms
	void twoDirectoriesChangePlacesInOneStep() throws IOException {
		Files.createDirectories(top.resolve("sch\u00f6n a/1"));
		Files.createDirectories(top.resolve("b/2"));
		List<String> names = List.of(top.resolve("sch\u00f6n a").toString(), top.resolve("b").toString());
		List<String> java = FlatJava.command(List.of("--enable-native-access=ALL-UNNAMED", "-Dsun.jnu.encoding=UTF-8"), Exchanging.class.getName(), names.toArray(String[]::new));
		Tool.Result result = Tool.run(top, Map.of("LC_ALL", "C.UTF-8"), "", java.toArray(String[]::new));
		assertEquals("true\n", result.output());
		assertTrue(Files.isDirectory(top.resolve("sch\u00f6n a/2")) && Files.isDirectory(top.resolve("b/1")));
	}

	/** A process that may call the system. */
	public static final class Exchanging {
		public static void main(String[] args) {
			System.out.println(LocalMachine.current().files().exchange(Path.of(args[0]), Path.of(args[1])));
		}
	}

	@Test
	void pathsCannotLeadOut() {
		assertThrows(IllegalArgumentException.class, () -> file("..", "/etc/hosts", 0644, ""));
		assertThrows(IllegalArgumentException.class, () -> file("a/b", "/etc/hosts", 0644, ""));
		assertThrows(IllegalArgumentException.class, () -> file("one", "/../../etc/hosts", 0644, ""));
	}

	@Test
	void bringsBackWhatARunPutAsideBeforeItDied() throws IOException {
		Path out = top.resolve("out");
		write(out, FILES);
		Path left = Files.createDirectory(top.resolve(".out.clusterwright-new-999999999-1"), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
		Files.move(out, left.resolve("old"));
		Files.writeString(Files.createDirectory(left.resolve("new")).resolve("part"), "part\n");
		Files.writeString(left.resolve("old/mine"), "mine\n");
		assertEquals(List.of("mine"), changes(write(out, FILES)).foreign(), "what was put aside counts as what was there");
		assertEquals("mine\n", Files.readString(out.resolve("mine")));
		assertTrue(Files.notExists(top.resolve(".out.clusterwright-new-999999999-1")));
	}

	/** It would be emptied with the old tree. */
	@Test
	@StartsPrograms
	void whatIsMountedInsideIsNotTouched() throws IOException {
		Tool.require("unshare");
		Assumptions.assumeTrue(Tool.run(top, "unshare", "-m", "true").exit() == 0, "only root can mount");
		Path out = top.resolve("out");
		write(out, FILES);
		Path precious = Files.createDirectory(top.resolve("precious"));
		Files.writeString(precious.resolve("file"), "precious\n");
		Files.createDirectory(out.resolve("one/a b"));
		List<String> java = FlatJava.command(List.of(), Writing.class.getName(), out.toString(), "x", "1");
		String[] inside = {"unshare", "-m", "sh", "-c", "mount --bind precious 'out/one/a b' && exec \"$@\"", "sh"};
		Tool.Result result = Tool.run(top, Stream.concat(Stream.of(inside), java.stream()).toArray(String[]::new));
		assertTrue(result.output().contains("something is mounted on " + top.toRealPath().resolve("out/one/a b")), result.output());
		assertEquals("precious\n", Files.readString(precious.resolve("file")));
	}

	@Test
	@StartsPrograms
	void aFullDiskChangesNothing() throws IOException {
		Tool.require("unshare");
		Assumptions.assumeTrue(Tool.run(top, "unshare", "-m", "true").exit() == 0, "only root can mount");
		Path script = Files.writeString(top.resolve("full.sh"), """
				set -e
				mount -t tmpfs -o size=64k none "$1"
				mkdir "$1/empty"
				shift
				"$@" small 1
				before=$(find "$T" | sort; cat "$T/out/.clusterwright-tree")
				if "$@" big 200; then echo "wrote more than there was room"; exit 3; fi
				[ "$before" = "$(find "$T" | sort; cat "$T/out/.clusterwright-tree")" ] || { echo "changed:"; find "$T"; exit 4; }
				""");
		Path small = Files.createDirectory(top.resolve("small"));
		List<String> java = FlatJava.command(List.of(), Writing.class.getName(), small.resolve("out").toString());
		Tool.Result result = Tool.run(top, Map.of("T", small.toString()), "", Stream.concat(Stream.of("unshare", "-m", "sh", script.toString(), small.toString()), java.stream()).toArray(String[]::new));
		assertEquals(0, result.exit(), result.output());
		assertTrue(result.output().contains("No space left on device"), result.output());
	}

	@Test
	@StartsPrograms
	void aKilledRunLeavesTheOldTreeOrTheNewOne() throws Exception {
		Path out = top.resolve("out");
		for (int round = 0; round < 4; round++) {
			Process process = new ProcessBuilder(FlatJava.command(List.of("--enable-native-access=ALL-UNNAMED"), Writing.class.getName(), out.toString(), "r" + round, "1500")).redirectErrorStream(true)
					.redirectOutput(top.resolve("log").toFile()).start();
			try {
				awaitWork(process, round);
			} finally {
				Wait.forExit(process.destroyForcibly());
			}
			if (Files.exists(out)) {
				long files;
				try (Stream<Path> all = Files.walk(out)) {
					files = all.filter(Files::isRegularFile).count();
				}
				assertEquals(1501, files, "a half-written tree");
			}
		}
		Files.delete(top.resolve("log"));
		write(out, FILES);
		try (Stream<Path> left = Files.list(top)) {
			assertEquals(List.of("out"), left.map(p -> p.getFileName().toString()).toList(), "left-overs are cleaned up");
		}
	}

	/** Until the run is in the middle of writing, each time a little further on; the last one to its end. */
	private void awaitWork(Process process, int round) {
		int wanted = 1 + round * 500;
		Wait.untilMoment(wanted + " files are written", () -> {
			if (!process.isAlive()) {
				return true;
			}
			try (Stream<Path> all = Files.walk(top.resolve(".out.clusterwright-new-" + process.pid() + "-1"))) {
				return round < 3 && all.count() > wanted;
			} catch (NoSuchFileException | UncheckedIOException e) {
				return false;
			}
		});
	}
}
