package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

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

import com.google.gson.JsonParser;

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

	@Test
	void onlyWritesTheFilesThatNoErrorAffects() throws IOException {
		String host = "on %s { device /dev/drbd0; disk /dev/sdb1; address 10.0.0.%d:7789; meta-disk internal; }\n";
		Path source = Files.writeString(directory.resolve("r0.res"), "resource r0 {\n" + host.formatted("a", 1) + host.formatted("b", 2) + "}\n");
		String design = directory.resolve("r0.cluster").toString();
		Path out = directory.resolve("out");
		CommandLine.run("import", source.toString(), "-o", design);
		assertEquals(1, CommandLine.run("generate", design, "--only", "/etc/**", "-o", out.toString()).exit(), "cluster.conf would have no fencing");
		assertFalse(Files.exists(out));
		CommandLine run = CommandLine.run("generate", design, "--only", "r0.res", "-o", out.toString());
		assertEquals(0, run.exit(), run.err());
		assertTrue(Files.readString(out.resolve("b/etc/drbd.d/r0.res")).contains("10.0.0.2:7789"));
	}

	@Test
	void nothingIsLostOrAddedSilently() throws IOException {
		Path etc = Files.createDirectories(directory.resolve("web1/etc/cluster")).getParent();
		Files.writeString(etc.resolve("cluster/cluster.conf"), Designs.read("testdata/import/nfs-and-web/cluster.conf")
				.replace("s3cret &amp; more", "two&#10;lines").replace("</cluster>", "<!-- ask Bob first --></cluster>"));
		Files.writeString(etc.resolve("ntp.conf"), "server 192.0.2.1\n");
		String design = directory.resolve("web.cluster").toString();
		String report = CommandLine.run("import", etc.toString(), "-o", design, "--secrets", directory.resolve("secrets").toString()).err();
		for (String note : List.of("ilo contains a line break", "does not keep this comment", "ntp.conf:1: left-out: not read", "/etc/sysconfig/nfs:1: added")) {
			assertTrue(report.contains(note), report);
		}
		assertEquals(0, CommandLine.run("generate", design, "--for-comparison", "-o", directory.resolve("out").toString()).exit());
		assertTrue(Files.readString(directory.resolve("out/web1/etc/cluster/cluster.conf")).contains("passwd=\"two&#10;lines\""));
	}
}
