package org.clusterwright.tests.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.core.imports.ImportRefused;
import org.clusterwright.core.imports.ImportSources;
import org.clusterwright.core.imports.ImportedDesign;
import org.clusterwright.core.output.plan.ComparedFiles;
import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Designs from files that exist: what they say must come out again, and the design must read like one. */
class DesignImportTest {
	private static final DesignImport IMPORT = new DesignImport(Designs.LANGUAGE);

	static ImportedDesign read(Path... files) throws IOException {
		List<FoundFile> found = new java.util.ArrayList<>();
		for (Path file : files) {
			found.addAll(ImportSources.read(file.toString()));
		}
		return IMPORT.read(found, List.of("/source"));
	}

	/** A file that the design makes, with the values of its secrets. */
	static Optional<String> made(ImportedDesign design, String path) {
		ParsedDesign parsed = Designs.LANGUAGE.validate(design.text());
		assertEquals(List.of(), parsed.findings().stream().filter(f -> f.isError() && !f.code().isHazard()).toList(), design.text());
		Plan plan = ComparedFiles.plan(Stacks.effective(parsed.root().orElseThrow()));
		return plan.trees().get(0).file(path).map(f -> {
			String text = f.content().text();
			for (Map.Entry<String, String> secret : design.secrets().entrySet()) {
				text = text.replace("@SECRET(" + secret.getKey() + ")@", f.syntax().escape(secret.getValue()));
			}
			return text;
		});
	}

	/** testdata/import/CASE/cluster.conf becomes testdata/import/CASE/expected.cluster. */
	@TestFactory
	Stream<DynamicTest> clusterConfs() throws IOException {
		return Files.list(Designs.root().resolve("testdata/import")).sorted().map(c -> dynamicTest(c.getFileName().toString(), () -> {
			ImportedDesign design = read(c.resolve("cluster.conf"));
			Path expected = c.resolve("expected.cluster");
			if (Boolean.getBoolean("golden.update")) {
				Files.writeString(expected, design.text());
			}
			assertEquals(Files.readString(expected), design.text());
			assertEquals(Meaning.ofXml(Files.readString(c.resolve("cluster.conf"))), Meaning.ofXml(made(design, "/etc/cluster/cluster.conf").orElseThrow()));
		}));
	}

	/** What a design makes for whole nodes becomes that design again, as far as those files say it. */
	@ParameterizedTest
	@ValueSource(strings = {"an-clusterA", "three-nodes"})
	void wholeNodesComeOutAgain(String example, @TempDir Path directory) throws IOException {
		Plan plan = ComparedFiles.plan(Designs.effective(Designs.read("examples/" + example + ".cluster")));
		for (NodeTree tree : plan.trees()) {
			for (NativeFile file : tree.files()) {
				Path path = directory.resolve(tree.name() + file.path());
				Files.createDirectories(path.getParent());
				Files.writeString(path, file.content().text());
			}
		}
		ImportedDesign design = read(directory);
		ParsedDesign parsed = Designs.LANGUAGE.validate(design.text());
		assertEquals(List.of(), parsed.findings().stream().filter(Finding::isError).map(Finding::message).toList(), design.text());
		assertFalse(design.text().contains(" at file "), design.text());
		Plan again = ComparedFiles.plan(Stacks.effective(parsed.root().orElseThrow()));
		for (NodeTree tree : plan.trees()) {
			for (NativeFile file : tree.files()) {
				assertEquals(lines(file), lines(again.tree(tree.name()).orElseThrow().file(file.path().text()).orElseThrow()), tree.name() + file.path() + "\n" + design.text());
			}
		}
	}

	/** Statements in any order, without comments. */
	private static List<String> lines(NativeFile file) {
		return file.syntax() == NativeSyntax.XML ? Meaning.ofXml(file.content().text()).entrySet().stream().map(Object::toString).toList()
				: file.content().text().lines().map(l -> l.replaceFirst("^\\s*#.*", "").strip()).filter(l -> !l.isEmpty()).sorted().toList();
	}

	/** The tutorial's own files, with their mistakes: nothing is kept raw, and what is missing is told. */
	@Test
	void theTutorialsFilesReadLikeTheExample() throws IOException {
		ImportedDesign design = read(Tool.oracle("seedfiles"));
		assertFalse(design.text().contains("raw "), design.text());
		List<String> example = Designs.tutorial().lines().map(String::strip).toList();
		List<String> other = new java.util.ArrayList<>(design.text().lines().map(String::strip).filter(l -> !l.isEmpty() && !example.contains(l)).toList());
		assertTrue(other.remove("not-imported nics"), "the tutorial has the network files of one node");
		assertTrue(other.remove("guessed disk-layout"), "and the partition table of one node");
		assertTrue(other.remove("manages resources") && other.removeIf(l -> l.startsWith("// The rest is only described")));
		assertTrue(other.size() <= 20, String.join("\n", other));
		assertTrue(design.text().contains("nic eth3 mac 00:1B:21:9D:59:FC in bond0 link 2 { leave-out HWADDR }"), design.text());
	}

	/** Every file of the field that a schema of cman accepts. */
	@Test
	void clusterConfsOfTheFieldComeOutAgain() throws IOException {
		Path corpus = Tool.oracle("corpus");
		List<String> accepted = Files.readAllLines(corpus.resolve("ACCEPTANCE.tsv")).stream().map(l -> l.split("\t")).filter(l -> l[1].startsWith("rng:") && l[2].equals("accept")).map(l -> l[0]).distinct().toList();
		assertTrue(accepted.size() > 25, accepted.toString());
		for (String file : accepted) {
			String text = Files.readString(corpus.resolve(file));
			ImportedDesign design;
			try {
				design = read(corpus.resolve(file));
			} catch (ImportRefused e) {
				// The file of Pacemaker on cman is imported by itself only if its stack is chosen.
				assertTrue(text.contains("fence_pcmk") && e.getMessage().contains("Pacemaker runs on cman"), e.getMessage());
				design = new DesignImport(Designs.LANGUAGE.on(StackName.RHCS3)).read(ImportSources.read(corpus.resolve(file).toString()), List.of("/source"));
			}
			assertEquals(List.of(), new ClusterEditor(Designs.LANGUAGE).format(design.text()), "the layout is the formatter's");
			assertEquals(Meaning.ofXml(text), Meaning.ofXml(made(design, "/etc/cluster/cluster.conf").orElseThrow()), file);
		}
	}

	/** Cut anywhere, in another encoding, or of two clusters: a design, or a reason. */
	@Test
	void brokenFilesGiveADesignOrAReason(@TempDir Path directory) throws IOException {
		String text = Files.readString(Designs.root().resolve("testdata/import/nfs-and-web/cluster.conf"));
		Path file = directory.resolve("cluster.conf");
		for (int end = 0; end < text.length(); end += 97) {
			Files.writeString(file, text.substring(0, end));
			try {
				assertFalse(Designs.LANGUAGE.parse(read(file).text()).hasSyntaxErrors());
			} catch (ImportRefused e) {
				assertTrue(end < 300, e.getMessage());
			}
		}
		Files.write(file, text.replace("nagios", "n #\u00e4gios").getBytes(StandardCharsets.ISO_8859_1));
		assertTrue(assertThrows(IOException.class, () -> read(file)).getMessage().contains("is not valid UTF-8"));
		Files.write(file, (text + "<!-- f\u00fcr -->\n").getBytes(StandardCharsets.ISO_8859_1));
		assertTrue(read(file).text().contains("cluster web version 42"));
		Files.writeString(file, text.replace("nagios", "n\ufffdgios"));
		assertTrue(read(file).text().contains("cluster web version 42"));
		Files.write(file, ("\ufeff" + text).getBytes(StandardCharsets.UTF_16LE));
		assertTrue(read(file).text().contains("cluster web version 42"));
		Files.writeString(file, text);
		Files.createDirectory(directory.resolve("other"));
		Files.writeString(directory.resolve("other/cluster.conf"), text.replace("name=\"web\"", "name=\"mail\""));
		assertEquals("the files belong to several clusters, mail, web; import each one separately", assertThrows(ImportRefused.class, () -> read(directory)).getMessage());
		Files.writeString(file, "<cluster name=\"x\">" + "<cman/>".repeat(20_000));
		assertTrue(assertThrows(ImportRefused.class, () -> read(file)).getMessage().endsWith("too many for one design"));
	}

	@Test
	void ofLvmOnlyWhatDiffersIsSaid(@TempDir Path directory) throws IOException {
		String conf = "devices {\n    dir = \"/dev\"\n    filter = [ \"a|^/dev/drbd.*|\", \"r/.*/\" ]\n    write_cache_state = 1\n}\nglobal {\n    # locking_type = 1\n    locking_type = 3\n    fallback_to_local_locking = 0\n}\nbackup {\n    retain_days = 30\n}\n";
		Files.createDirectories(directory.resolve("etc/lvm"));
		Files.writeString(directory.resolve("etc/lvm/lvm.conf"), conf);
		assertTrue(read(directory).text().contains("lvm { filter \"a|^/dev/drbd.*|\", \"r/.*/\"  locking-type 3  fallback-to-local-locking no }"), read(directory).text());
		ImportedDesign alone = read(directory.resolve("etc/lvm/lvm.conf"));
		assertFalse(alone.text().contains("raw "), alone.text());
		assertEquals(Meaning.ofSections(conf, "\n"), Meaning.ofSections(made(alone, "/etc/lvm/lvm.conf").orElseThrow(), "\n"));
	}

	@Test
	void passwordsAreNotInTheDesign() throws IOException {
		ImportedDesign design = read(Designs.root().resolve("testdata/import/nfs-and-web/cluster.conf"));
		assertFalse(design.text().contains("s3cret"));
		assertEquals("s3cret & more", design.secrets().get("ilo"));
		assertTrue(design.notes().stream().anyMatch(n -> n.kind() == ImportNote.Kind.KEPT_RAW && design.files().get(0).file().text().substring(n.place().offset()).strip().startsWith("<glusterfs")), design.notes().toString());
	}

	@Test
	void aDesignComesBackAsItWas() throws IOException {
		String made = ComparedFiles.plan(Designs.effective(Designs.tutorial())).trees().get(0).file("/etc/cluster/cluster.conf").orElseThrow().content().text();
		Path file = Files.createTempFile("cluster", ".conf");
		try {
			Files.writeString(file, made);
			ImportedDesign design = read(file);
			assertEquals(Meaning.ofXml(made), Meaning.ofXml(made(design, "/etc/cluster/cluster.conf").orElseThrow()));
			assertTrue(design.text().contains("service storage per node {\n        recovery restart\n"), design.text());
		} finally {
			Files.delete(file);
		}
	}
}
