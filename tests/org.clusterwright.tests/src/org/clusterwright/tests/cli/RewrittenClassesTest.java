package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The desktop and the command line ship rewritten classes, which must behave like those that the tests run. */
@StartsPrograms
class RewrittenClassesTest {
	private static final Path JDK = Path.of(System.getProperty("java.home"), "bin");

	@TempDir
	Path folder;

	@Test
	void behaveAsTheCompilerWroteThem() throws IOException {
		Path bundle = folder.resolve("org.clusterwright.sample");
		Files.createDirectories(bundle.resolve("META-INF"));
		Files.writeString(bundle.resolve("META-INF/MANIFEST.MF"), "");
		Files.writeString(folder.resolve("Sample.java"), Designs.read("testdata/cli/rewriting/Sample.java.txt"));
		Tool.run(folder, JDK.resolve("javac").toString(), "-d", bundle.toString(), "Sample.java").assertOk();
		String plain = run(bundle);
		assertTrue(plain.contains("ClassCastException"), plain);

		Tool.run(folder, Map.of("CLUSTERWRIGHT_REWRITE", "on", "JAVA_HOME", JDK.getParent().toString()), "",
				Designs.root().resolve("releng/cli/rewrite-bundles").toString(), folder.toString()).assertOk();
		assertTrue(Files.exists(bundle.resolve("org/clusterwright/sample/Sample$$Lambdas0.class")));
		assertEquals(plain, run(bundle));
	}

	private String run(Path bundle) {
		return Tool.run(folder, JDK.resolve("java").toString(), "-cp", bundle.toString(),
				"org.clusterwright.sample.Sample").assertOk().output();
	}
}
