package org.clusterwright.tests.imports;

import static org.clusterwright.tests.imports.DesignImportTest.made;
import static org.clusterwright.tests.imports.DesignImportTest.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.core.imports.ImportRefused;
import org.clusterwright.core.imports.ImportedDesign;
import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.drbd.DrbdParser;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.TableLine;
import org.clusterwright.formats.lvm.LvmParser;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Importing DRBD, LVM, partition tables, arrays and fstab. */
class StorageImportTest {
	private static final Path DATA = Designs.root().resolve("testdata/import-storage");
	private static final DesignImport IMPORT = new DesignImport(Designs.LANGUAGE);

	private static ImportedDesign alone(String text) {
		return IMPORT.read(List.of(new FoundFile("pasted.txt", "/pasted.txt", Optional.empty(), text, true)), List.of());
	}

	private static void assertHas(ImportedDesign design, String part) {
		assertTrue(design.text().contains(part), design.text());
	}

	@Test
	void theWholeStackOfTwoNodesIsImported() throws IOException {
		ImportedDesign design = read(DATA.resolve("nodes"));
		if (Boolean.getBoolean("golden.update")) {
			Files.writeString(DATA.resolve("expected.cluster"), design.text());
		}
		assertEquals(Files.readString(DATA.resolve("expected.cluster")), design.text());
		assertEquals(Meaning.ofXml(Files.readString(DATA.resolve("nodes/db1/etc/cluster/cluster.conf"))), Meaning.ofXml(made(design, "/etc/cluster/cluster.conf").orElseThrow()));
		assertComesBack(Files.readString(DATA.resolve("nodes/db1/etc/drbd.conf")), design, "/etc/drbd.conf");
		assertTrue(design.findings().stream().map(Finding::code).toList().containsAll(List.of(Code.DUAL_PRIMARY_FENCING, Code.LVM_LOCAL_FALLBACK, Code.GFS2_FOREIGN_CLUSTER)));
		for (String note : List.of("its metadata is newer", "DRBD does not read it", "only some nodes have volume group scratch", "/backup stays in fstab")) {
			assertTrue(design.notes().stream().anyMatch(n -> n.text().contains(note)), note);
		}
	}

	@Test
	void filesOfTheFieldComeBack() throws IOException {
		Path corpus = Tool.oracle("corpus");
		List<Path> accepted = Files.readAllLines(corpus.resolve("ACCEPTANCE.tsv")).stream().map(l -> l.split("\t")).filter(l -> l[1].matches("(drbd|lvm).*") && l[2].equals("accept"))
				.map(l -> corpus.resolve(l[0])).distinct().filter(Files::isRegularFile).toList();
		assertTrue(accepted.size() > 60, accepted.toString());
		for (Path file : accepted) {
			String text = Files.readString(file, StandardCharsets.ISO_8859_1);
			ImportedDesign design = alone(text);
			assertFalse(design.text().contains(" at file "), file.toString());
			assertComesBack(text, design, file.toString().endsWith("lvm.conf") ? "/etc/lvm/lvm.conf" : "/etc/drbd.conf");
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '~', textBlock = """
			address 192.0.2.#:7788; ~ net { protocol C; allow-two-primaries yes; } ~ stack debian12
			address ipv6 [fd00::#]:7788; node-id #; ~ connection-mesh { hosts n2 n1; } ~ between n2, n1
			node-id #; ~ connection { path { host n1 address 192.0.2.1:7000; host n2 address 192.0.2.2:7000; } } ~ paths
			node-id 1#; address 192.0.2.#:7788; volume 1 { device minor 1; disk /dev/sdc#; meta-disk internal; } ~ '' ~ volume-disks
			node-id #; address 192.0.2.#:7788; ~ protocol A; disk { no-md-flushes; c-max-rate 1G; } ~ rate 1GiB/s
			""")
	void laterVersionsNeedNoRawText(String host, String rest, String expected) {
		String body = "volume 0 { device minor 0; disk /dev/sdb; meta-disk internal; } " + host;
		String text = "resource r { on n1 { %s } on n2 { %s } %s }\n".formatted(body.replace("#", "1"), body.replace("#", "2"), rest);
		ImportedDesign design = alone(text);
		assertHas(design, expected);
		assertFalse(design.text().contains("raw "), design.text());
		assertComesBack(text, design, "/etc/drbd.conf");
	}

	private static void assertComesBack(String text, ImportedDesign design, String path) {
		String end = path.contains("lvm") ? "\n" : ";";
		assertEquals(Meaning.ofSections(text, end), Meaning.ofSections(made(design, path).orElseThrow(), end), design.text());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '~', textBlock = """
			device minor 3; disk /dev/sdb; meta-disk /dev/sdc [2]; ~ '' ~ disk /dev/sdd; ~ peer b on sdd
			device /dev/drbd_web minor 3; disk /dev/sdb; ~ flexible-meta-disk internal; ~ meta-disk /dev/sdc[0]; ~ device /dev/drbd_web
			disk /dev/sdb; meta-disk internal; ~ device /dev/drbd1; ~ device /dev/drbd2; ~ raw /etc/drbd.conf
			device /dev/drbd0; disk /dev/sdb; meta-disk internal; options { cpu-mask 1; } ~ '' ~ '' ~ resource r on sdb
			""")
	void aResourceComesBackWordForWord(String shared, String first, String second, String expected) {
		String text = "resource r { %s on a { %s address 192.0.2.1:7788; } on b { %s address 192.0.2.2:7799; } }\n".formatted(shared, first, second);
		ImportedDesign design = alone(text);
		assertHas(design, expected);
		assertComesBack(text, design, "/etc/drbd.conf");
		assertEquals(!expected.startsWith("raw"), design.findings().stream().anyMatch(f -> f.code() == Code.DRBD_UNFENCED));
	}

	@Test
	void anLvmConfComesBackInItsOwnSpelling() {
		String text = Designs.read("testdata/base/etc/lvm/lvm.conf").replace("[ \"a/.*/\" ]", "[\"a|drbd\\.x|\",\n\t\"r/.*/\"]\nglobal_filter = [ \"r/cd/\" ]");
		ImportedDesign design = alone(text);
		assertHas(design, "filter \"a|drbd\\\\.x|\", \"r/.*/\"");
		assertComesBack(text, design, "/etc/lvm/lvm.conf");
	}

	@Test
	void oneNodesTagNeverGoesToAllNodes(@TempDir Path root) throws IOException {
		Files.createDirectories(root.resolve("etc/lvm/backup"));
		Files.writeString(root.resolve("etc/cluster.conf"),
				Files.readString(DATA.resolve("nodes/db1/etc/cluster/cluster.conf")).replace("<clusterfs ref=\"files\"/>", "<lvm name=\"l\" vg_name=\"scratch\"/>"));
		Files.writeString(root.resolve("etc/lvm/lvm.conf"), "activation {\nvolume_list = [ \"system\", \"@db1.example.com\" ]\n}\n");
		assertFalse(read(root).text().contains("volume-list"));
		Files.copy(DATA.resolve("nodes/db2/etc/lvm/backup/scratch"), root.resolve("etc/lvm/backup/scratch"));
		ImportedDesign design = read(root);
		assertHas(design, "volume-list system");
		assertFalse(design.text().contains("@db1"), design.text());
	}

	@ParameterizedTest
	@ValueSource(strings = { "msdos", "gpt" })
	void everyToolsListingGivesTheSameTable(String label) throws IOException {
		List<String> expected = rows(Files.readString(DATA.resolve(label + "/sfdisk.txt")));
		for (Path listing : files(DATA.resolve(label))) {
			assertEquals(expected, rows(made(read(listing), "/.clusterwright/storage/sda.sfdisk").orElseThrow()), listing.toString());
		}
	}

	private static List<String> rows(String dump) {
		return dump.lines().filter(l -> l.startsWith("/dev/")).map(l -> l.replaceAll(", uuid=.*| ", "")).toList();
	}

	@Test
	void cylindersGiveSizesButNoStarts() throws IOException {
		ImportedDesign design = read(DATA.resolve("cylinders.txt"));
		assertHas(design, "partition 2 primary 300001 sectors type 8e");
		assertTrue(design.notes().stream().anyMatch(n -> n.text().contains("only their sizes are exact")));
	}

	@ParameterizedTest
	@ValueSource(strings = { "an-clusterA", "three-nodes" })
	void generatedStepsGiveTheSameStepsAgain(String example, @TempDir Path directory) throws IOException {
		Plan plan = plan(Designs.read("examples/" + example + ".cluster"));
		for (NodeTree tree : plan.trees()) {
			for (NativeFile file : tree.files()) {
				Path path = directory.resolve(tree.name() + file.path());
				Files.createDirectories(path.getParent());
				Files.writeString(path, file.content().text());
			}
		}
		assertEquals(storage(plan), storage(plan(read(directory).text())));
	}

	private static Plan plan(String design) {
		return (Plan) new Planner().plan(Stacks.effective(Designs.LANGUAGE.parse(design).root().orElseThrow()), List.of());
	}

	private static List<String> storage(Plan plan) {
		return plan.trees().stream().flatMap(t -> t.files().stream()).filter(f -> f.path().text().matches(".*(partition|array|lvm|gfs2).*")).flatMap(f -> f.content().text().lines())
				.map(String::strip).filter(l -> l.matches("(want|system|make|mark|mdadm|[lv][vg]create|mkfs|printf).*")).sorted().toList();
	}

	@Test
	void damagedFilesLoseNoByteAndGiveADesignOrAReason() throws IOException {
		Random random = new Random(1);
		for (Path file : files(DATA)) {
			for (int i = 0; i < 8; i++) {
				StringBuilder damaged = new StringBuilder(Files.readString(file));
				int at = random.nextInt(damaged.length());
				String text = damaged.replace(at, at + (i == 0 ? damaged.length() : random.nextInt(9)), List.of("", "\"", "{", "}", "[", "\n", "0", "9".repeat(20)).get(i)).toString();
				assertEquals(text, new LvmParser().print(new LvmParser().read(text).tree()));
				assertEquals(text, new DrbdParser().print(new DrbdParser().read(text).tree()));
				assertEquals(text, TableLine.of(text).map(TableLine::source).collect(Collectors.joining()));
				try {
					assertEquals(List.of(), alone(text).findings().stream().filter(f -> f.code() == Code.CHECK_FAILED).toList(), text);
				} catch (ImportRefused e) {
					assertFalse(e.getMessage().isBlank());
				}
			}
		}
	}

	private static List<Path> files(Path directory) throws IOException {
		try (Stream<Path> all = Files.walk(directory)) {
			return all.filter(Files::isRegularFile).sorted().toList();
		}
	}
}
