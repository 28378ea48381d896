package org.clusterwright.tests.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.core.imports.ImportRefused;
import org.clusterwright.core.imports.ImportSources;
import org.clusterwright.core.imports.ImportedDesign;
import org.clusterwright.core.imports.merge.DesignMerge;
import org.clusterwright.core.imports.merge.Difference;
import org.clusterwright.core.output.plan.ComparedFiles;
import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.cib.Cib;
import org.clusterwright.formats.corosync.CorosyncConf;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** corosync.conf and the CIB must come back with the same meaning, from a design that reads like one. */
class PacemakerImportTest {
	private static final Path DATA = Designs.root().resolve("testdata/pacemaker-import");
	private static final String CIB = Designs.read("testdata/pacemaker-import/cib.xml");
	private static final String COROSYNC = Designs.read("testdata/pacemaker-import/corosync.conf");

	@TempDir
	Path directory;

	private Path write(String path, String text) throws IOException {
		Files.createDirectories(directory.resolve(path).getParent());
		return Files.writeString(directory.resolve(path), text);
	}

	private static void assertComesBack(String text, ImportedDesign design) {
		if (text.contains("<cib")) {
			assertEquals(Meaning.ofDesignedCib(text), Meaning.ofXml(DesignImportTest.made(design, Cib.PATH.text()).orElseThrow()));
		} else {
			assertEquals(Meaning.ofSections(text, "\n"), Meaning.ofSections(DesignImportTest.made(design, CorosyncConf.PATH.text()).orElseThrow(), "\n"));
		}
	}

	@Test
	void aClusterBuiltWithPcs() throws IOException {
		ImportedDesign design = DesignImportTest.read(DATA.resolve("cib.xml"), DATA.resolve("corosync.conf"));
		if (Boolean.getBoolean("golden.update")) {
			Files.writeString(DATA.resolve("shop.expected"), design.text());
		}
		assertEquals(Files.readString(DATA.resolve("shop.expected")), design.text());
		assertComesBack(CIB, design);
		assertComesBack(COROSYNC, design);
		assertEquals(Set.of("s3cret & more", "bm90LWEtcmVhbC1rZXk"), Set.copyOf(design.secrets().values()));
		assertEquals(List.of(), design.findings().stream().filter(Finding::isError).map(Finding::message).toList());
		assertEquals(List.of(), design.notes());
		assertEquals(List.of(), new ClusterEditor(Designs.LANGUAGE).format(design.text()));
	}

	@ParameterizedTest
	@CsvSource({ "an-clusterA, el9", "an-clusterA, debian12", "guests, el9", "nfs, el9", "nfs, debian13", "apache, debian12" })
	void theExamplesNeedNoOverrides(String example, String stack) throws IOException {
		Plan plan = ComparedFiles.plan(Designs.effective(Designs.read("examples/" + example + ".cluster").replaceFirst("(?m)^ +stack \\w+", "stack " + stack)));
		for (NodeTree tree : plan.trees()) {
			for (NativeFile file : tree.files()) {
				write(tree.name() + file.path(), file.content().text());
			}
		}
		ImportedDesign design = DesignImportTest.read(directory);
		assertTrue(design.text().contains("stack " + stack) && design.text().contains(" per node agent fence_ipmilan"), design.text());
		assertFalse(design.text().contains("configure "), design.text());
		assertFalse(design.text().contains("fence-peer"), design.text());
		String interfaces = "/etc/network/interfaces.d/ha-apache";
		DesignImportTest.made(design, interfaces).ifPresent(made -> assertEquals(plan.trees().getFirst().file(interfaces).orElseThrow().content().text(), made));
		assertEquals(example.equals("nfs"), design.text().contains("setup clients=192.168.10.0/24"), design.text());
		assertEquals(List.of(), design.notes().stream().filter(n -> n.file().matches(".*(firewalld|nftables).*")).toList());
		assertEquals(example.equals("guests"), design.text().contains("race-winner node1"));
		assertComesBack(Files.readString(directory.resolve(plan.trees().getFirst().name() + Cib.PATH)), design);
	}

	@Test
	void smallFilesFromTheFieldComeBack() throws IOException {
		Path corpus = Tool.oracle("corpus");
		List<Path> files = Files.readAllLines(corpus.resolve("ACCEPTANCE.tsv")).stream().filter(l -> l.matches(".*\t(?:cib-schema|corosync.*)\taccept.*"))
				.map(l -> corpus.resolve(l.split("\t")[0])).filter(f -> f.toFile().length() < 8_000).toList();
		assertTrue(files.size() > 25, files.toString());
		for (Path file : files) {
			assertComesBack(Files.readString(file), DesignImportTest.read(file));
		}
	}

	@Test
	void aCrmReportGivesTheNewestConfigurationWithoutItsState() throws IOException {
		write("web1/cib.xml", CIB);
		write("web2/cib.xml", CIB.replace("epoch=\"31\"", "epoch=\"32\""));
		write("corosync.conf", COROSYNC);
		write("web1/sysinfo.txt", "Platform: Linux\nDistribution: Debian GNU/Linux 12 (bookworm)\n");
		ImportedDesign design = DesignImportTest.read(directory);
		assertTrue(design.text().contains("cluster shop version 32") && design.text().contains("stack debian12"), design.text());
		assertFalse(design.text().contains("node_state") || design.text().contains("dc-uuid"), design.text());
		assertEquals(List.of(ImportNote.Kind.CONTRADICTED), design.notes().stream().map(ImportNote::kind).toList());
		assertTrue(new DesignImport(Designs.LANGUAGE.on(StackName.EL9)).read(ImportSources.read(directory.toString()), List.of()).text().contains("stack el9"));
	}

	@Test
	void aNodeWithoutAFirewallGetsNone() throws IOException {
		write("etc/corosync/corosync.conf", "totem {\ncluster_name: c\n}\nnodelist {\nnode {\nname: a\nnodeid: 1\nring0_addr: 10.0.0.1\n}\n}\n");
		write("etc/hostname", "a\n");
		write("etc/network/interfaces", "auto eno1\niface eno1 inet static\n address 10.0.0.1/24\n");
		String design = DesignImportTest.read(directory).text();
		assertTrue(design.contains("manage no"), design);
	}

	@Test
	void aRootHasItsCibBelowVar() throws IOException {
		write("var/lib/pacemaker/cib/cib.xml", CIB);
		write("etc/os-release", "ID=ubuntu\nVERSION_ID=24.04\n");
		String design = DesignImportTest.read(directory).text();
		assertTrue(design.contains("stack ubuntu2404") && design.contains("group web"), design);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			os-release     | ID=debian~VERSION_ID="13" | debian13
			os-release     | ID=debian~VERSION_ID="12" | debian12
			os-release     | ID=ubuntu~ID_LIKE=debian~VERSION_ID="24.04" | ubuntu2404
			os-release     | ID=rocky~VERSION_ID="10.1" | el10
			os-release     | ID=fedora~VERSION_ID=42   | other
			os-release     | ID=debian~VERSION_ID="14" | other
			sysinfo.txt    | Distribution: Description: Ubuntu 24.04.3 LTS | ubuntu2404
			debian_version | 13.1                      | debian13
			debian_version | trixie/sid                | debian12
			""")
	void theReleaseOfDebianIsRecognized(String file, String text, String stack) throws IOException {
		write("var/lib/pacemaker/cib/cib.xml", CIB);
		write("etc/" + file, text.replace('~', '\n') + "\n");
		String design = DesignImportTest.read(directory).text();
		assertTrue(design.contains("stack " + stack), design);
	}

	@Test
	void namesThatCollideWithTheLanguageSurvive() throws IOException {
		String pairs = Stream.of("without", "rule", "set-id", "@x", "secret", "a&#10;b", "rack", "")
				.map(name -> "<nvpair id=\"p" + name.hashCode() + "\" name=\"" + name + "\" value=\"&lt;'\\&#9;&#13;,\"/>").collect(Collectors.joining());
		String text = CIB.replace("<nvpair id=\"nodes-1-rack\"", pairs + "<nvpair id-ref=\"p0\"/><future sequence=\"1\"/><nvpair id=\"nodes-1-rack\"");
		assertComesBack(text, DesignImportTest.read(write("odd", text)));
	}

	@Test
	void entitiesAreNotExpanded() throws IOException {
		Path file = write("cib.xml", "<!DOCTYPE cib [<!ENTITY x SYSTEM \"/etc/passwd\">]>" + CIB);
		assertTrue(assertThrows(ImportRefused.class, () -> DesignImportTest.read(file)).getMessage().contains("entities"));
	}

	@Test
	void aChangedCibIsMergedIntoItsDesign() throws IOException {
		String design = DesignImportTest.read(write("cib.xml", CIB).getParent()).text();
		write("cib.xml", CIB.replace("192.0.2.254", "192.0.2.253").replace("num_updates=\"4\"", "num_updates=\"9\""));
		DesignMerge merge = new DesignMerge(Designs.LANGUAGE, design, DesignImportTest.read(directory));
		assertEquals(1, merge.differences().size(), merge.differences().stream().map(Difference::title).toList().toString());
		assertEquals(design.replace("192.0.2.254", "192.0.2.253"), merge.take(merge.differences()).text());
	}
}
