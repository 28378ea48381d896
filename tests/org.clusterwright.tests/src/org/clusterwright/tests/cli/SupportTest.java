package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.clusterwright.tests.remote.ReplayedNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;

/** The page of {@code support}. Every password here has Zq in it. */
@StartsPrograms
class SupportTest {
	private static final Path ROOT = Designs.root();
	private static final String MARKUP = "<script>alert(1)</script> [[nowhere]] **x**";

	@TempDir
	Path directory;

	/** The text that a browser shows. */
	private String page(String... words) throws Exception {
		Path file = directory.resolve("case.html");
		CommandLine run = CommandLine.run(Stream.concat(Stream.of("support", "-o", file.toString()), Stream.of(words))
				.toArray(String[]::new));
		assertEquals(0, run.exit(), run.err());
		assertFalse(run.err().contains("internal error"), run.err());
		Document page = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile());
		assertEquals(0, page.getElementsByTagName("script").getLength());
		String text = page.getElementsByTagName("body").item(0).getTextContent();
		assertEquals(List.of(), text.lines().filter(line -> line.contains("Zq")).toList());
		return text;
	}

	private static void assertHas(String page, String... parts) {
		Stream.of(parts).forEach(part -> assertTrue(page.contains(part), part + " in " + page));
	}

	private String design(String text) throws IOException {
		return Files.writeString(directory.resolve("d.cluster"), text).toString();
	}

	@Test
	void aReportGivesTheVerdictsOfLogsAndItsConfiguration() throws Exception {
		Path node = Files.createDirectories(directory.resolve("report/node1"));
		Path logs = ROOT.resolve("testdata/incidents/stop-failed");
		String log = Files.readString(logs.resolve("node1.log"));
		String last = log.lines().toList().getLast();
		String start = last.substring(0, last.indexOf(" node1 ")) + " node1 pacemaker-fenced[1]: error: ";
		Files.writeString(node.resolve("ha-log.txt"), log + start + "tried Zq-in-cib, Zq-in-drbd, Zq-in-design\n"
				+ start + MARKUP + "\n");
		Files.copy(logs.resolve("node2.log"), Files.createDirectories(node.resolveSibling("node2"))
				.resolve("ha-log.txt"));
		Files.writeString(node.resolve("cib.xml"), """
				<cib><configuration><resources><primitive id="bmc" class="stonith" type="fence_ipmilan">
				<instance_attributes id="a"><nvpair id="b" name="passwd" value="Zq-in-cib"/></instance_attributes>
				</primitive></resources></configuration><status><node_state id="Zq"/></status></cib>""");
		Files.writeString(Files.createDirectories(node.resolve("drbd.d")).resolve("r0.res"),
				"resource r0 { net { shared-secret \"Zq-in-drbd\"; } }\n");
		Files.writeString(node.resolve("notes.txt"), "the BMC takes Zq-in-notes\n");
		Files.writeString(node.resolve("crm_mon.txt"), "Cluster Summary:\n");
		Tool.run(directory, "tar", "czf", "report.tar.gz", "report").assertOk();
		String report = directory.resolve("report.tar.gz").toString();
		String design = design("// " + MARKUP + "\n" + Files.readString(ROOT.resolve("examples/nfs.cluster"))
				.replace("password secret bmc", "password\n Zq-in-design"));

		String page = page(design, report, "--own-files");
		List<JsonObject> verdicts = CommandLine.run("logs", report, "--events", "--json").out().lines()
				.map(line -> JsonParser.parseString(line).getAsJsonObject()).filter(o -> o.has("verdict")).toList();
		assertFalse(verdicts.isEmpty());
		verdicts.forEach(verdict -> assertHas(page, verdict.get("verdict").getAsString(),
				verdict.get("cause").getAsString(), verdict.get("advice").getAsString()));
		assertHas(page, "tried *****, *****, *****", "error: " + MARKUP, "// " + MARKUP, "<primitive id=\"bmc\"",
				"Cluster Summary:",
				"resource r0 { net {", "/etc/corosync/corosync.conf (node1, node2)",
				"Missing: the nodes were not asked");
	}

	@Test
	void aZipAndTheTextOfPcsAreReadAsAnImportReadsThem() throws Exception {
		Path zip = directory.resolve("report.zip");
		try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip))) {
			out.putNextEntry(new ZipEntry("n1/var/log/messages"));
			out.write("""
					2026-03-02T10:00:01.000000+00:00 n1 pacemaker-controld[90]:  notice: Node n2 state is now lost
					2026-03-02T10:00:02.000000+00:00 n1 pacemaker-fenced[91]:  error: tried Zq-in-pcs
					""".getBytes(StandardCharsets.UTF_8));
		}
		Path pcs = Files.writeString(directory.resolve("setup.txt"),
				"pcs stonith create bmc fence_ipmilan ip=192.0.2.1 password=Zq-in-pcs\n");
		assertHas(page(zip.toString(), pcs.toString()), "state is now lost", "pcs stonith create bmc", "tried *****");
	}

	@Test
	void aBrokenDesignAndAFileThatIsNoLogDoNotStopIt() throws Exception {
		Path secrets = Files.writeString(directory.resolve("secrets"), "bmc=Zq-in-file\n");
		assertHas(page(design("cluster a { passwd Zq-in-design { {"), secrets.toString()), "cluster a { passwd *****",
				"Missing: the design has errors", "Missing: no log lines were found");
	}

	@Test
	void nodesThatAreDownAreNamed() throws Exception {
		String design = design(Designs.tutorial());
		String config;
		try (ReplayedNode one = ReplayedNode.start(directory, "an-node01");
				ReplayedNode two = ReplayedNode.start(directory, "an-node02")) {
			config = ReplayedNode.config(directory, Map.of("an-node01", one, "an-node02", two)).toString();
			two.close();
			one.says("3-moved");
			assertHas(page(design, "-F", config, "--since", "1s"), "1 of 2 nodes in the cluster",
					"an-node02 cannot be reached",
					"refuses connections");
		}
		assertHas(page(design, "-F", config), "Missing: no node can be reached", "<clusternode name=");
	}

	@Test
	void anInputIsNeverReplaced() throws Exception {
		String design = design(Designs.tutorial());
		assertEquals(2, CommandLine.run("support", design, design + ".log", "-o", design).exit());
		assertEquals(Designs.tutorial(), Files.readString(Path.of(design)));
	}
}
