package org.clusterwright.tests.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.clusterwright.cli.Main;
import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.core.imports.ImportedDesign;
import org.clusterwright.core.output.plan.ComparedFiles;
import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.stacks.StackChoice;
import org.clusterwright.formats.stacks.StackDetection;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Part of a cluster gives one message for each missing part, and a guessed stack is called a guess. */
class PartialImportTest {
	private static final String COROSYNC = Designs.read("testdata/pacemaker-import/corosync.conf");
	private static final String DRBD = """
			resource r0 {
			    handlers { fence-peer "/usr/lib/drbd/crm-fence-peer.sh"; }
			    on a { device /dev/drbd0; disk /dev/sdb; meta-disk internal; address 10.0.0.1:7789; }
			    on b { device /dev/drbd0; disk /dev/sdb; meta-disk internal; address 10.0.0.2:7789; }
			}
			""";

	@TempDir
	Path directory;

	/** Imports the files of an example that pass a test of node number and path. */
	private ImportedDesign part(String example, BiPredicate<Integer, String> wanted) throws IOException {
		Path root = Files.createTempDirectory(directory, "part");
		List<NodeTree> trees = ComparedFiles.plan(Designs.effective(Designs.read("examples/" + example + ".cluster")))
				.trees();
		for (NodeTree tree : trees) {
			for (NativeFile file : tree.files()) {
				if (wanted.test(trees.indexOf(tree), file.path().text())) {
					Path path = root.resolve(tree.name() + file.path());
					Files.createDirectories(path.getParent());
					Files.writeString(path, file.content().text());
				}
			}
		}
		return DesignImportTest.read(root);
	}

	private static List<String> errors(String design) {
		return Designs.LANGUAGE.validate(design).findings().stream().filter(Finding::isError).map(f -> f.code().id())
				.toList();
	}

	@ParameterizedTest
	@CsvSource({ "nfs, cib.xml", "guests, cib.xml", "an-clusterA, cluster.conf" })
	void eachMissingPartIsOneMessage(String example, String resources) throws IOException {
		ImportedDesign design = part(example, (_, path) -> !path.endsWith(resources));
		assertEquals(List.of("resources-not-imported"), errors(design.text()), design.text());
		assertTrue(design.missingParts().getFirst().startsWith(resources + " was not imported"));
		design = part(example, (node, _) -> node == 0);
		assertEquals(List.of("nics-not-imported"), errors(design.text()), design.text());
		design = part(example, (_, path) -> !path.endsWith("corosync.conf"));
		assertEquals(List.of(), errors(design.text()), design.text());
		assertEquals(resources.equals("cib.xml") ? 1 : 0, design.missingParts().size());
	}

	private String run(int exit, String... words) {
		ByteArrayOutputStream said = new ByteArrayOutputStream();
		assertEquals(exit, Main.run(words, InputStream.nullInputStream(), said, said), said::toString);
		return said.toString();
	}

	@Test
	void aDesignWithoutItsCibIsRefusedButNotCalledUnfenced() throws IOException {
		String source = Files.writeString(directory.resolve("corosync.conf"), COROSYNC).toString();
		String design = directory.resolve("d.cluster").toString();
		String said = run(0, "import", source, "-o", design);
		assertTrue(said.contains("cibadmin --query") && said.contains("guessed the stack el9"), said);
		assertTrue(run(0, "import", source, "--json").matches("(?s).*\"guessed\": ?true.*--stack.*"));
		assertFalse(run(0, "import", source, "--stack", "el9").contains("guessed"));
		for (String command : List.of("generate", "export")) {
			said = run(1, command, design, "-o", directory.resolve("out").toString());
			assertTrue(said.contains("cibadmin --query") && !said.contains("no fence method"), said);
		}
		run(0, "generate", design, "--only", "corosync.conf", "-o", directory.resolve("out").toString());
		String own = Files.readString(Path.of(design)).replace("not-imported cib.xml", "");
		assertEquals(List.of("not-fenced", "not-fenced"), errors(own));
	}

	@Test
	void aCibWithoutNodesNamesCorosyncConf() {
		ImportedDesign design = new DesignImport(Designs.LANGUAGE).read(files("/cib.xml",
				"<cib><configuration><crm_config/><nodes/><resources/><constraints/></configuration></cib>"),
				List.of());
		assertEquals(List.of("corosync-not-imported"), errors(design.text()));
	}

	private static List<FoundFile> files(String... pathsAndTexts) {
		return IntStream.range(0, pathsAndTexts.length / 2).mapToObj(i -> new FoundFile(pathsAndTexts[2 * i],
				pathsAndTexts[2 * i], Optional.empty(), pathsAndTexts[2 * i + 1], true)).toList();
	}

	private static void assertGuess(StackName name, String reason, String... pathsAndTexts) {
		StackChoice choice = StackDetection.choose(files(pathsAndTexts));
		assertTrue(choice.name() == name && choice.guessed() && choice.reason().contains(reason), choice.toString());
	}

	@Test
	void theGuessFollowsTheEvidence() {
		assertGuess(StackName.DEBIAN12, "handlers call Pacemaker", "/r0.res", DRBD);
		assertGuess(StackName.EL9, "version 9", "/r0.res", DRBD.replace(".sh", ".9.sh"));
		String cib = "<cib><crm_config><nvpair name=\"dc-version\" value=\"%s\"/></crm_config></cib>";
		assertGuess(StackName.DEBIAN12, "dc-version", "/cib.xml", cib.formatted("2.1.5-a3f44794f94"));
		assertGuess(StackName.EL9, "dc-version", "/cib.xml", cib.formatted("2.1.2-4.el9-ada5c3b"), "/r0.res", DRBD);
		assertGuess(StackName.EL10, "dc-version", "/cib.xml", cib.formatted("3.0.0-5.1.el10_0-8818a21"));
		assertGuess(StackName.UBUNTU2404, "dc-version", "/cib.xml", cib.formatted("2.1.6-6fdc9deea29"));
		assertGuess(StackName.DEBIAN12, "ifupdown", "/etc/os-release", "ID=ubuntu\nVERSION_ID=16.04\n",
				"/etc/network/interfaces", "auto eth0\niface eth0 inet static\n\taddress 10.0.0.1/24\n");
		assertGuess(StackName.EL9, "nearest", "/r0.res", DRBD, "/etc/os-release", "ID=centos\nVERSION_ID=\"7\"\n");
		assertGuess(StackName.UBUNTU2404, "nearest", "/r0.res", DRBD, "/etc/os-release",
				"ID=ubuntu\nVERSION_ID=\"22.04\"\n");
		assertEquals(new StackChoice(StackName.EL9, false, "os-release names it"),
				StackDetection.choose(files("/c", COROSYNC, "/etc/os-release", "ID=rocky\nVERSION_ID=\"9.4\"\n")));
	}
}
