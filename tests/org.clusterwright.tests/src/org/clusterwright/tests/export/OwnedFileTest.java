package org.clusterwright.tests.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A file of the author's own, with an owner, a mode and a secret without quotes. */
@StartsPrograms
class OwnedFileTest {
	@TempDir
	Path folder;

	private static String design(String head, String text) {
		return Designs.tutorial().replaceFirst("}\\s*$", "raw " + head + " '''\n" + text + "\n''' }");
	}

	@Test
	void theNodeGetsItAndNothingShowsTheSecret() throws IOException {
		Installation.export(design("/etc/mill/mill.conf at file owner root:daemon mode 0640",
				"Port=9\nLogin miller:@SECRET(mill)@"), folder.resolve("out"));
		Installation node = Installation.of(folder.resolve("out"), "an-node01", folder);
		String secrets = Installation.put(folder.resolve("secrets"), "mill=hush$7\"\n", "rw-------").toString();
		node.install("dash", "--yes", "--secrets", secrets).assertOk();
		node.verify("dash").assertOk();
		Path file = node.root.resolve("etc/mill/mill.conf");
		assertEquals("Port=9\nLogin miller:hush$7\"\n", Files.readString(file));
		assertEquals("640 daemon", Tool.run(folder, "stat", "-c", "%a %G", file.toString()).output().strip());
		Files.writeString(file, Files.readString(file).replace("=9", "=8\nDebug=1"));
		String shown = node.install("dash", "--dry-run").output();
		assertTrue(shown.contains("Port=9") && !shown.contains("hush"), shown);
	}

	@ParameterizedTest
	@CsvSource({"/etc/a at file mode 4755, a, bad-value", "/etc/a at file mode 0644, a @SECRET(a)@, secret-readable",
			"/etc/a at file user a, a, bad-value", "/etc/hosts at file owner a, a, bad-value",
			"/etc/a at file, '#!/bin/sh\necho @SECRET(a)@', secret-as-text",
			"/etc/a at file, 'a\n@SECRET(a)@ b', secret-as-text"})
	void whatIsUnsafeIsRefused(String head, String text, String code) {
		assertTrue(Designs.codes(design(head, text)).contains(code));
	}
}
