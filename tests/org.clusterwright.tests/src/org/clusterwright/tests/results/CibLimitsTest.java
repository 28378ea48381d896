package org.clusterwright.tests.results;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.cli.Main;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.clusterwright.model.text.PosixPattern;

/** Absurd input gets an answer that names the limit. */
class CibLimitsTest {
	@TempDir
	Path directory;

	private static String design(String resources) {
		return Designs.cluster("stack debian12\nnode a id 1\n" + resources + "\n");
	}

	private static String each(int count, String form) {
		return IntStream.range(0, count).mapToObj(i -> form.replace("#", "" + i)).collect(Collectors.joining());
	}

	/** Bash gives its pattern to the same regcomp as Pacemaker. */
	@StartsPrograms
	@ParameterizedTest
	@ValueSource(strings = { "web[[:digit:]]", "^web\\d$", "web[\\d]", "^\\w{3}1{,2}$", "[]w]eb[^[:alpha:]]",
			"^(db|web)\\.?[0-9]+$", "[a-z&&1]$" })
	void aPatternMatchesAsInGlibc(String pattern) {
		List<String> names = List.of("web", "web1", "webd", "web12", "web.1", "db7", "webt");
		String script = "for name; do [[ $name =~ $0 ]] && echo $name; done";
		assertEquals(Tool.run(directory, Stream.concat(Stream.of("bash", "-c", script, pattern), names.stream())
				.toArray(String[]::new)).output().lines().toList(),
				names.stream().filter(PosixPattern.of(pattern).orElseThrow()).toList());
	}

	@Test
	void noPatternTakesForever() {
		assertFalse(PosixPattern.of("^(.*a){30}b").orElseThrow().test("a".repeat(500)));
		for (String pattern : List.of("((a{999}){999}){999}", "(a", "(?i)a", "(".repeat(5000))) {
			assertTrue(Designs.codes(design("location \"/" + pattern + "/\" avoids a")).contains("pattern-not-read"));
		}
	}

	@Test
	void aServiceHasALimit() {
		assertTrue(Designs.codes(design(each(2500, "primitive r# Dummy\n") + "primitive z Dummy\ncolocation "
				+ each(2500, "r# with ") + "z")).contains("too-many-tied"));
	}

	@Test
	void aDiagramHasALimit() throws IOException {
		String text = design(each(150, "primitive r# Dummy\nprimitive s# Dummy\n") + "order (" + each(150, "r# ")
				+ ") then (" + each(150, "s# ") + ")");
		assertSays("shows at most 20000", text, "diagram", "--kind=constraints");
	}

	@Test
	void statusOutputIsNotCutSilently() throws IOException {
		assertSays("limited to 4 MiB", "Current DC: a - partition with quorum\nOnline: [ a ]\n"
				+ each(100_000, " resource#\t(ocf::heartbeat:Dummy):\tStarted a\n"), "logs", "--events");
	}

	private void assertSays(String words, String text, String command, String option) throws IOException {
		String file = Files.writeString(directory.resolve("input"), text).toString();
		ByteArrayOutputStream said = new ByteArrayOutputStream();
		Main.run(new String[] { command, file, option }, InputStream.nullInputStream(), said, said);
		assertTrue(said.toString(StandardCharsets.UTF_8).contains(words), said::toString);
	}
}
