package org.clusterwright.tests.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.core.output.write.SecretFile;
import org.clusterwright.formats.SecretLines;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The product and the scripts on a node read the same values from a secrets file, and doubt the same ones. */
@StartsPrograms
class SecretSpellingsTest {
	private static final List<String> DOUBTFUL = List.of(" hunter2", "hunter2 ", "hunter2\t", "\"hunter2\"",
			"'hunter2'", "\"hunter2\"# rack 4", "\u201chunter2\u201d", "hunter2  # rack 4", "hunter2 ; rack 4",
			"hunter2\u00a0", "\u200bhunter2");
	private static final List<String> PLAIN = List.of("hunter2", "hun#ter2", "#hunter2", "hun ter2", "hun\"ter2\"",
			"'hunter2", "a=b\\n$x`y`", "h\u00fcnter2\u20ac");

	@TempDir
	Path directory;

	private Path file(byte[] content) throws IOException {
		Path file = Files.write(directory.resolve("secrets"), content);
		return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
	}

	private Path file(String text) throws IOException {
		return file(text.getBytes(StandardCharsets.UTF_8));
	}

	/** The output has the messages; the values are in the file "values". */
	private Tool.Result onNode(Path file) {
		return Tool.run(directory, "sh", "-c",
				SecretLines.shell() + "LC_ALL=C awk -v file=\"$0\" \"$read_secrets\" \"$0\" > values", file.toString());
	}

	private List<String> assertReads(Path file, String value) throws IOException {
		SecretFile secrets = SecretFile.read(file);
		assertEquals(Optional.of(value), secrets.value("bmc"));
		String said = onNode(file).assertOk().output();
		assertTrue(Files.readAllLines(directory.resolve("values")).contains("bmc=" + value), value);
		assertEquals(secrets.warnings(), said.replace("warning: ", "").lines().toList());
		assertFalse(said.contains("hunter2"), said);
		return secrets.warnings();
	}

	@Test
	void lineEndsAndByteOrderMarksAreNoPartOfAValue() throws IOException {
		for (String end : List.of("\n", "\r\n", "\r", "\r\r\n")) {
			for (String value : PLAIN) {
				assertEquals(List.of(), assertReads(file("\ufeffbmc=" + value + end + end + "pdu=x" + end), value));
			}
		}
		assertEquals("hunter2", SecretFile.firstLine(file("\ufeffhunter2\r\n")));
	}

	@Test
	void aValueThatLooksMistypedIsUsedWithAWarning() throws IOException {
		for (String value : DOUBTFUL) {
			Path file = file("# site\r\n\r\nbmc=" + value + "\r\n");
			assertTrue(assertReads(file, value).getFirst().startsWith(file + ":3: the value of the secret bmc "));
		}
	}

	@Test
	void whatImportWritesReadsBackWithoutAWarning() throws IOException {
		for (String value : DOUBTFUL) {
			Path file = directory.resolve("made" + DOUBTFUL.indexOf(value));
			SecretFile.create(file, Map.of("bmc", value));
			assertEquals(List.of(), assertReads(file, value));
		}
	}

	@Test
	void anEmptyValueIsPointedOutHereAndRefusedOnANode() throws IOException {
		Path file = file("pdu=hunter2\nbmc=\n");
		String reason = ":2: the secret bmc has no value";
		assertTrue(SecretFile.read(file).warnings().getFirst().contains(reason));
		Tool.Result result = onNode(file);
		assertTrue(result.exit() != 0 && result.output().contains(reason), result.output());
	}

	@Test
	void utf16IsRefused() throws IOException {
		assertRefused(file("\ufeffbmc=hunter2\r\n".getBytes(StandardCharsets.UTF_16LE)), "UTF-16");
	}

	private void assertRefused(Path file, String reason) throws IOException {
		assertTrue(assertThrows(IOException.class, () -> SecretFile.read(file)).getMessage().contains(reason));
		Tool.Result result = onNode(file);
		assertTrue(result.exit() == 1 && result.output().contains(reason), result.output());
		assertEquals("", Files.readString(directory.resolve("values")));
	}
}
