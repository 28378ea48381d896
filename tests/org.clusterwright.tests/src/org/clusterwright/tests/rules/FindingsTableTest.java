package org.clusterwright.tests.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Whole designs against all rules. testdata/findings/expected.txt holds every finding of every design there and of the examples, and no other may come. A
 * line with a mistake ends in a comment with the code that must be found there: {@code // duplicate-address}. -Dgolden.update=true rewrites the table, but
 * never what the mistakes demand.
 */
class FindingsTableTest {
	private static final Path TABLE = Designs.root().resolve("testdata/findings/expected.txt");
	private static final Pattern MISTAKE = Pattern.compile(".*// ([a-z0-9]+(?:-[a-z0-9]+)+)$");
	private static final Map<String, List<Finding>> FOUND = new TreeMap<>();

	static Stream<String> designs() throws IOException {
		List<String> all = new ArrayList<>();
		for (String folder : List.of("examples", "testdata/findings/right", "testdata/findings/wrong")) {
			try (Stream<Path> files = Files.list(Designs.root().resolve(folder))) {
				files.map(p -> p.getFileName().toString()).filter(n -> n.endsWith(".cluster")).sorted().forEach(n -> all.add(folder + "/" + n));
			}
		}
		return all.stream();
	}

	static Stream<String> wrong() throws IOException {
		return designs().filter(d -> d.contains("/wrong/"));
	}

	@ParameterizedTest
	@MethodSource("wrong")
	void mistakeIsFoundAtItsPlace(String design) {
		List<String> lines = Designs.read(design).lines().toList();
		int mistakes = 0;
		for (int i = 0; i < lines.size(); i++) {
			Matcher mistake = MISTAKE.matcher(lines.get(i));
			if (mistake.matches()) {
				int line = i + 1;
				mistakes++;
				assertTrue(findings(design).stream().anyMatch(f -> f.place().line() == line && f.code().id().equals(mistake.group(1)) && f.severity() != Severity.INFO),
						() -> line + ": no " + mistake.group(1) + " in\n" + rows(design));
			}
		}
		assertFalse(mistakes == 0, "no line says which finding it must have");
	}

	@Test
	void findingsAreThoseOfTheTable() throws IOException {
		List<String> found = designs().flatMap(d -> Stream.concat(Stream.of(d), rows(d).lines().map(r -> d + r))).toList();
		if (Boolean.getBoolean("golden.update")) {
			Files.writeString(TABLE, designs().map(d -> d + "\n" + rows(d)).collect(Collectors.joining("\n")));
		}
		List<String> wanted = new ArrayList<>();
		for (String line : Files.readAllLines(TABLE)) {
			if (line.startsWith(" ")) {
				wanted.add(wanted.get(wanted.size() - 1).replaceFirst(" .*", "") + line);
			} else if (!line.isEmpty()) {
				wanted.add(line);
			}
		}
		assertEquals("", wanted.stream().filter(w -> !found.contains(w)).collect(Collectors.joining("\n")), "no longer found");
		assertEquals("", found.stream().filter(f -> !wanted.contains(f)).collect(Collectors.joining("\n")), "found, but not in the table");
		assertEquals(wanted, found);
	}

	private static String rows(String design) {
		// Rules run in the order of reflection, which differs between runs.
		return findings(design).stream().sorted(Comparator.comparingInt((Finding f) -> f.place().offset()).thenComparing(f -> f.code().id()))
				.map(f -> "    %-7s %s %d%n".formatted(f.severity().name().toLowerCase(), f.code().id(), f.place().line())).collect(Collectors.joining());
	}

	private static List<Finding> findings(String design) {
		return FOUND.computeIfAbsent(design, d -> Designs.LANGUAGE.validate(Designs.read(d)).findings());
	}
}
