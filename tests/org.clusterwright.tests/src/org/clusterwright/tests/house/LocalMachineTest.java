package org.clusterwright.tests.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.clusterwright.tests.Designs;
import org.clusterwright.tests.FlatJava;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;

/** Only {@code remote.local} may assume an operating system. */
class LocalMachineTest {
	private static final List<String> ASSUMPTIONS = List.of("attribute.PosixFilePermission;", "PosixFilePermissions",
			"PosixFileAttribute", ".fileKey()", "::fileKey", "\"unix:", "\"posix:", "\"dos:", "FileAttributeViews",
			"AclFileAttributeView", "ATOMIC_MOVE", "FileLock", "UnixDomainSocket", "SSHAgentConnector", "com.sun.jna",
			"\"os.name\"", "\"os.arch\"", "\"/dev/tty\"", "\"stty\"", "\"/proc/self\"", "ProcessBuilder(\"sh\"",
			"Path.of(\"/proc", "Path.of(\"/dev", "Path.of(\"/etc", "Path.of(\"/tmp", "new File(\"/proc",
			"new File(\"/dev");

	@Test
	void nothingElseAssumesASystem() throws IOException {
		Set<String> found = new TreeSet<>();
		try (Stream<Path> bundles = Files.list(Designs.root().resolve("bundles"))) {
			for (Path bundle : bundles.toList()) {
				for (Path source : sources(bundle)) {
					// A native path is on a node.
					String text = Files.readString(source).replace("NativePath.of", "");
					ASSUMPTIONS.stream().filter(text::contains)
							.forEach(word -> found.add(source.getFileName() + ": " + word));
				}
			}
		}
		assertEquals(Set.of(), found, "use LocalMachine");
	}

	/** Without the two classes that run a practice cluster, which is refused anywhere but on Linux. */
	private static List<Path> sources(Path bundle) throws IOException {
		try (Stream<Path> all = Files.walk(bundle.resolve("src"))) {
			return all.filter(file -> file.toString().endsWith(".java") && !file.getParent().endsWith("remote/local")
					&& !file.endsWith("practice/LabDirectory.java") && !file.endsWith("practice/Room.java")).toList();
		}
	}

	@Test
	@StartsPrograms
	void practiceIsRefusedOnArm() {
		Tool.Result result = FlatJava.clusterwright(Designs.root(), List.of("-Dos.arch=aarch64"), "practice",
				"examples/nfs.cluster", "status");
		assertEquals(2, result.exit());
		assertTrue(result.output().contains("need Linux on x86-64, and this is Linux on aarch64"), result.output());
	}
}
