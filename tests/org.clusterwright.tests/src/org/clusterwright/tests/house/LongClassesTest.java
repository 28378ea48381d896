package org.clusterwright.tests.house;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** releng/check limits a class to 500 lines, and does not count its tables. */
@StartsPrograms
class LongClassesTest {
	private static final String CONSTANTS = numbered(600, "\n\t/** A comment; it has a {@code brace. */\n"
			+ "\tCODE_%d(Severity.ERROR, '{',\n\t\t\t\"text; with { and -> in it\"), // and a comment;\n");
	private static final String KEYS = numbered(600, "\n\t@Deprecated\n\tpublic static String key_%d;\n");
	private static final String METHOD = "\n\tint get%d() {\n\t\treturn 1;\n\t}\n";

	@TempDir
	Path folder;

	@Test
	void aLongTablePasses() throws IOException {
		assertEquals(List.of(), complaints("public enum Long {\n" + CONSTANTS + "\t;\n" + methods(100) + "}\n"));
		assertEquals(List.of(), complaints("class Long {\n\tenum Inner {\n" + CONSTANTS + "\t}\n}\n"));
		assertEquals(List.of(), complaints("public final class Long extends NLS {\n" + KEYS + "}\n"));
	}

	@Test
	void logicMayHave500Lines() throws IOException {
		assertEquals(List.of(), complaints("class Long {\n" + methods(124) + "\n\n}\n"));
		assertTooLong(501, "class Long {\n" + methods(124) + "\n\n\n}\n");
	}

	@Test
	void logicBesideATableCounts() throws IOException {
		assertTooLong(502, "enum Long {\n" + CONSTANTS + "\tLAST;\n" + methods(125) + "}\n");
		assertTooLong(504, "class Long {\n\tenum Inner {\n" + CONSTANTS + "\t}\n" + methods(125) + "}\n");
		assertTooLong(502, "class Long extends NLS {\n" + KEYS + methods(125) + "}\n");
	}

	@Test
	void logicInsideAConstantCounts() throws IOException {
		assertTooLong(504, "enum Long {\n\tFIRST {\n" + methods(125) + "\t},\n" + CONSTANTS + "}\n");
		assertTooLong(502, "enum Long {\n" + numbered(500, "\tRULE_%d(node -> node.isUp()),\n") + "}\n");
	}

	@Test
	void theFieldsOfAnOrdinaryClassCount() throws IOException {
		assertTooLong(1802, "class Long {\n" + KEYS + "}\n");
	}

	private void assertTooLong(int lines, String source) throws IOException {
		assertEquals(
				List.of("Long.java has " + lines + " lines besides its tables (at most 500); split it by its jobs"),
				complaints(source));
	}

	private List<String> complaints(String source) throws IOException {
		Files.writeString(folder.resolve("Long.java"), source);
		String script = Designs.root().resolve("releng/lint/long-classes").toString();
		return Tool.run(folder, Map.of(), "Long.java\n", script).assertOk().output().lines().toList();
	}

	/** Each has four lines. */
	private static String methods(int count) {
		return numbered(count, METHOD);
	}

	private static String numbered(int count, String format) {
		return IntStream.range(0, count).mapToObj(format::formatted).collect(Collectors.joining());
	}
}
