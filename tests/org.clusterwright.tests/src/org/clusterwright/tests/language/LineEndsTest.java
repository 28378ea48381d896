package org.clusterwright.tests.language;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.clusterwright.cli.Main;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a design was saved changes nothing that is made of it, and edits keep it that way. */
class LineEndsTest {
	private static final String DESIGN = Designs.read("examples/nfs.cluster").replaceFirst("\\}\\s*$", """
			    raw /usr/local/bin/one at file '''
			#!/bin/sh
			echo one
			'''
			    raw /usr/local/bin/two at file "#!/bin/sh
			echo two
			"
			    raw /etc/hosts '''
			192.0.2.250 backup
			'''
			}
			""");
	private static final List<String> ENDS = List.of("\r\n", "\r");
	private static final ClusterEditor EDITOR = new ClusterEditor(Designs.LANGUAGE);

	@TempDir
	Path directory;

	private static String run(String... words) {
		ByteArrayOutputStream said = new ByteArrayOutputStream();
		assertEquals(0, Main.run(words, InputStream.nullInputStream(), said, said), said::toString);
		return said.toString(StandardCharsets.UTF_8);
	}

	private Map<String, String> generated(String text) throws IOException {
		Path design = Files.writeString(directory.resolve("files.cluster"), text);
		Path out = Files.createTempDirectory(directory, "out");
		Map<String, String> files = new TreeMap<>(Map.of("findings", run("validate", design.toString())));
		run("generate", design.toString(), "-o", out.toString());
		try (Stream<Path> all = Files.walk(out)) {
			for (Path file : all.filter(Files::isRegularFile).toList()) {
				files.put(out.relativize(file).toString(), Files.isExecutable(file) + Files.readString(file));
			}
		}
		return files;
	}

	@Test
	void theFilesAndFindingsAreThoseOfTheCleanDesign() throws IOException {
		Map<String, String> clean = generated(DESIGN);
		assertTrue(clean.containsValue("true#!/bin/sh\necho one\n"), clean.keySet().toString());
		for (String end : ENDS) {
			assertEquals(clean, generated("\ufeff" + DESIGN.replace("\n", end)));
		}
	}

	private static String edited(String text, String raw) {
		EditResult result = EDITOR.edit(text, cluster -> {
			Statements.all(cluster, Raw.class).getFirst().setText(raw);
			Parameters.set(cluster, "ntp", "192.0.2.1");
		});
		return Replacement.apply(text, ((EditResult.Edited) result).replacements());
	}

	@Test
	void editsAndFormattingKeepTheLineEndsAndTheMark() throws IOException {
		Path file = directory.resolve("files.cluster");
		for (String end : ENDS) {
			assertEquals(edited(DESIGN, "\na\nb\n").replace("\n", end), edited(DESIGN.replace("\n", end), "\na\nb\n"));
			Files.writeString(file, "\ufeff" + DESIGN.replace("\n    raw", "\nraw").replace("\n", end));
			run("format", file.toString());
			assertEquals("\ufeff" + DESIGN.replace("\n", end), Files.readString(file));
		}
	}

	@Test
	void aTextThatNeedsCarriageReturnsKeepsThem() {
		String text = edited(DESIGN, "a\r\nb\r\n");
		assertEquals("a\r\nb\r\n",
				Statements.all(Designs.LANGUAGE.parse(text).root().orElseThrow(), Raw.class).getFirst().getText());
	}
}
