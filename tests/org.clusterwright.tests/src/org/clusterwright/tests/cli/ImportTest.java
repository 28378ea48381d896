package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImportTest {
	@TempDir
	Path directory;

	@Test
	void aClusterConfBecomesADesignThatMakesItAgain() throws IOException {
		Path source = directory.resolve("whatever.txt");
		Files.copy(Designs.root().resolve("testdata/import/nfs-and-web/cluster.conf"), source);
		Path design = directory.resolve("web.cluster");
		Path secrets = directory.resolve("web.secrets");
		CommandLine read = CommandLine.run("import", source.toString(), "-o", design.toString(), "--secrets", secrets.toString());
		assertEquals(0, read.exit(), read.err());
		assertTrue(read.err().contains("whatever.txt:67: kept-raw: "), read.err());
		assertTrue(read.err().contains("you will have to supply apc"), read.err());
		assertEquals("ilo=s3cret & more\n", Files.readString(secrets));
		assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(secrets)));
		assertEquals(2, CommandLine.run("import", source.toString(), "--secrets", secrets.toString()).exit(), "a file of secrets is never replaced");

		String out = directory.resolve("out").toString();
		assertEquals(1, CommandLine.run("generate", design.toString(), "-o", out).exit(), "some resources are a danger");
		CommandLine made = CommandLine.run("generate", design.toString(), "--for-comparison", "-o", out);
		assertEquals(0, made.exit(), made.err());
		assertTrue(made.err().contains(": error "), made.err());
		String conf = Files.readString(Path.of(out, "web1/etc/cluster/cluster.conf"));
		assertTrue(conf.contains("passwd=\"s3cret &amp; more\""), conf);
		assertFalse(Files.exists(Path.of(out, "web1/.clusterwright/steps")), "nobody should run these");
		assertEquals(1, CommandLine.run("export", design.toString(), "-o", out + "2").exit());
	}

	@Test
	void whatIsNoConfigurationIsRefused() throws IOException {
		Path file = Files.writeString(directory.resolve("x"), "hello");
		CommandLine run = CommandLine.run("import", file.toString());
		assertEquals(2, run.exit());
		assertTrue(run.err().contains("x: not a kind of configuration file that can be imported"), run.err());
		assertEquals(2, CommandLine.run("import").exit());
		assertEquals(2, CommandLine.run("import", directory.resolve("nowhere").toString()).exit());
	}

	@Test
	void jsonHasNotesAndTheDesign() {
		CommandLine run = CommandLine.run("import", Designs.root().resolve("testdata/import/nfs-and-web/cluster.conf").toString(), "--json");
		var json = JsonParser.parseString(run.out()).getAsJsonObject();
		assertTrue(json.get("design").getAsString().contains("cluster web version 42 {"));
		assertEquals("kept-raw", json.get("notes").getAsJsonArray().get(0).getAsJsonObject().get("kind").getAsString());
	}

	@Test
	void aLoneClusterConfComesBackAndReplacesNoNetworkFiles() throws IOException {
		Path source = Tool.oracle("seedfiles/cluster/cluster.conf.v8");
		String design = directory.resolve("lone.cluster").toString();
		Path out = directory.resolve("out");
		assertEquals(0, CommandLine.run("import", source.toString(), "-o", design).exit());
		assertEquals(0, CommandLine.run("generate", design, "--only", "/etc/**", "-o", out.toString()).exit());
		try (Stream<Path> files = Files.walk(out.resolve("an-node01/etc"))) {
			assertEquals(List.of(out.resolve("an-node01/etc/cluster/cluster.conf")), files.filter(Files::isRegularFile).toList());
		}
	}
}
