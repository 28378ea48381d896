package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The examples on el10 and ubuntu2404, from the command line. */
class NewerStacksTest {
	private static final Set<String> WITH_LOCK_MANAGER = Set.of("an-clusterA", "gfs2", "three-nodes");

	@TempDir
	Path directory;

	static List<String> examples() throws IOException {
		try (Stream<Path> files = Files.list(Designs.root().resolve("examples"))) {
			return files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".cluster"))
					.map(name -> name.replace(".cluster", "")).sorted().toList();
		}
	}

	private static Cli run(String command, String example, String stack, String... more) {
		String file = Designs.root().resolve("examples/" + example + ".cluster").toString();
		return Cli.run(Stream.concat(Stream.of(command, file, "--stack", stack), Stream.of(more))
				.toArray(String[]::new));
	}

	private Map<Path, String> generated(String example, String stack) throws IOException {
		Path out = directory.resolve(stack);
		Cli run = run("generate", example, stack, "-o", out.toString());
		assertEquals(0, run.exit(), run.out() + run.err());
		Map<Path, String> texts = new TreeMap<>();
		try (Stream<Path> files = Files.walk(out)) {
			for (Path file : files.filter(f -> Files.isRegularFile(f) && f.toString().contains("/etc/")).toList()) {
				texts.put(out.relativize(file), Files.readString(file));
			}
		}
		assertFalse(texts.isEmpty());
		return texts;
	}

	@ParameterizedTest
	@MethodSource("examples")
	void el10HasTheFilesOfEl9OrNamesTheAlternative(String example) throws IOException {
		if (!WITH_LOCK_MANAGER.contains(example)) {
			Map<Path, String> el9 = generated(example, "el9");
			el9.replaceAll((_, text) -> text.replace("systemd\" type=\"redis\"", "systemd\" type=\"valkey\""));
			assertEquals(el9, generated(example, "el10"));
			return;
		}
		List<String> errors = run("validate", example, "el10").out().lines().filter(l -> l.contains(" error "))
				.toList();
		assertFalse(errors.isEmpty());
		errors.forEach(error -> assertTrue(error.matches(".* no-lock-manager .*'start (lvm|fs)'.*"), error));
	}

	@ParameterizedTest
	@MethodSource("examples")
	void ubuntuDoesNotRestartTheClusterAfterAnUpdate(String example) throws IOException {
		if (example.equals("iscsi")) {
			assertTrue(run("validate", example, "ubuntu2404").assertExit(1).out().contains(" error portblock-broken "));
			return;
		}
		assertTrue(generated(example, "ubuntu2404").entrySet().stream().anyMatch(file -> file.getKey().toString()
				.contains("/etc/needrestart/conf.d/") && file.getValue().contains("$nrconf{restart} = 'l';")));
	}

	@Test
	void theRunbooksNameTheirOwnRepositoriesAndModules() {
		String el = run("runbook", "nfs", "el10").out();
		assertTrue(el.contains("--enable=rhel-10-for-x86_64-highavailability-rpms") && !el.contains("EL9"), el);
		String ubuntu = run("runbook", "gfs2", "ubuntu2404").out();
		assertTrue(ubuntu.contains("modinfo --field name drbd dlm gfs2\n"), ubuntu);
		assertTrue(ubuntu.contains("/etc/netplan.before-cluster") && !ubuntu.contains(".yaml` holds a"), ubuntu);
	}

	@Test
	void theFirstDrbdResourceOnUbuntuNeedsItsModule() throws IOException {
		String text = Designs.read("examples/nfs.cluster").replaceFirst("stack \\w+", "stack ubuntu2404");
		Path old = Files.writeString(directory.resolve("old.cluster"), text.replaceFirst(
				"(?s)\\n    disk .*\\}\\s*$", "\n}\n"));
		Path next = Files.writeString(directory.resolve("new.cluster"), text.replace("version 1", "version 2"));
		Cli change = Cli.run("runbook", next.toString(), "--since", old.toString());
		assertTrue(change.out().contains("modinfo --field name drbd"), change.out() + change.err());
	}

	@Test
	void theWizardOffersNfsInPlaceOfGfs2() {
		Cli refused = Cli.run("new", "gfs2", "--stack", "el10");
		assertEquals(1, refused.exit());
		assertTrue(refused.err().contains("Keep the guests on NFS"), refused.err());
		assertEquals(0, Cli.run("new", "gfs2", "--stack", "el10", "storage=nfs").exit());
	}
}
