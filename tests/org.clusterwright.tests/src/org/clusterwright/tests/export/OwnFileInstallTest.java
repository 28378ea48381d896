package org.clusterwright.tests.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A bundle's scripts, with a file in place of a link and a password alone on its line. */
@StartsPrograms
class OwnFileInstallTest {
	private static final String SITE = "etc/nginx/sites-enabled/default";
	private static final String LOGIN = "var/opt/db/login";
	private static final String TEXT = "proxy_pass http://app:8080;\n";

	@TempDir
	static Path exported;
	@TempDir(factory = Installation.InMemory.class)
	Path directory;
	private Installation node;
	private Path link;
	private Path target;

	@BeforeAll
	static void export() throws IOException {
		Installation.export(Designs.read("examples/service.cluster").replace("    silence", "raw /" + SITE
				+ " at file '''" + TEXT + "'''\nraw /" + LOGIN + " at file '''monitor\n@SECRET(db)@\n'''\nsilence"),
				exported);
	}

	@BeforeEach
	void unpack() throws IOException {
		node = Installation.of(exported, "node1", directory);
		node.keepOnly(List.of("/" + SITE, "/" + LOGIN));
		target = Installation.put(node.root.resolve("etc/nginx/packaged"), "of the package\n", "rw-r--r--");
		link = node.root.resolve(SITE);
		Files.createDirectories(link.getParent());
		Files.createSymbolicLink(link, Path.of("../packaged"));
	}

	private static void assertSays(Tool.Result result, String words) {
		assertTrue(result.output().contains(words), result.output());
	}

	private String secrets(String line) throws IOException {
		return Installation.put(directory.resolve("secrets"), line + "\n", "rw-------").toString();
	}

	@ParameterizedTest
	@ValueSource(strings = { "dash", "busybox ash" })
	void aLinkIsReplacedAndComesBack(String shell) throws IOException {
		Map<String, String> before = node.tree();
		assertSays(node.verify(shell), "is a symbolic link instead");
		assertSays(node.install(shell, "--dry-run"), "+" + TEXT);
		assertSays(node.install(shell).assertOk(), "symbolic links will be replaced");
		assertEquals(TEXT, node.read(SITE));
		assertEquals("of the package\n", Files.readString(target));
		node.verify(shell).assertOk();
		node.rollback(shell).assertOk();
		assertEquals(before, node.tree());
		Installation.assertClean(node.root);
	}

	@Test
	void aLinkToADirectoryComesBackAndAnEditIsSaved() throws IOException {
		Files.delete(target);
		Files.createDirectory(target);
		Map<String, String> before = node.tree();
		node.install("dash").assertOk();
		Files.writeString(link, "edited\n");
		assertSays(node.rollback("dash", "--yes").assertOk(), "The edited versions are in");
		assertEquals(before.get(SITE), node.tree().get(SITE));
		assertEquals(0, target.toFile().list().length);
	}

	@Test
	void anInterruptedRunKeepsItsLink() throws IOException {
		node.install("dash").assertOk();
		Tool.run(node.root, "sh", "-c", "rm var/lib/clusterwright/*/*/done; ln -sf other " + SITE).assertOk();
		assertSays(node.install("dash"), "has become a symbolic link since the interrupted run");
		Tool.run(node.root, "ln", "-sf", "../packaged", SITE).assertOk();
		node.install("dash").assertOk();
		Files.delete(link);
		node.rollback("dash").assertOk();
		assertEquals(Path.of("../packaged"), Files.readSymbolicLink(link));
	}

	@Test
	void anotherUsersLinkIsRefused() throws IOException {
		assumeTrue(Files.getOwner(target).getName().equals("root"), "only root can give a link away");
		Tool.run(node.root, "chown", "-h", "nobody", SITE).assertOk();
		Map<String, String> before = node.tree();
		assertSays(node.install("dash"), "links are not followed");
		assertEquals(before, node.tree());
	}

	@Test
	void noSecretIsTakenFromBehindALink() throws IOException {
		Files.writeString(target, "monitor\nZq1\n");
		Files.createDirectories(node.root.resolve(LOGIN).getParent());
		Files.createSymbolicLink(node.root.resolve(LOGIN), target);
		assertSays(node.install("dash").assertOk(), LOGIN + ": it needs the values of its secrets");
		assertTrue(Files.isSymbolicLink(node.root.resolve(LOGIN)));
	}

	@Test
	void aPasswordAloneIsKeptOnlyInAnUnchangedFile() throws IOException {
		node.install("dash", "--secrets", secrets("db=Zq 1$")).assertOk();
		node.install("dash", "--secrets", secrets("other=x")).assertOk();
		assertEquals("monitor\nZq 1$\n", node.read(LOGIN));
		node.verify("dash").assertOk();

		Installation.put(node.root.resolve(LOGIN), "Zq2\n", "rw-r--r--");
		Tool.Result shown = node.install("dash", "--dry-run");
		assertSays(shown, "+monitor");
		assertFalse(shown.output().contains("Zq2"), shown.output());
		assertSays(node.install("dash"), "has passwords, and the new one would have placeholders");
		node.install("dash", "--secrets", secrets("db=Zq3")).assertOk();
		assertEquals("monitor\nZq3\n", node.read(LOGIN));
	}
}
