package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;

import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** The help lists the options that the parser takes, and no edit changes them by accident. */
class OptionsTest {
	private static final String UNKNOWN = "--no-such-option";

	/** In the file, "=" follows an option that takes a value, and "=..." one that can be repeated. */
	@Test
	void eachOptionIsParsedAsListed() {
		for (String line : Designs.read("testdata/cli/options.txt").split("\n")) {
			List<String> words = List.of(line.split(" "));
			String verb = words.getFirst();
			assertEquals(words.subList(1, words.size()), CommandLine.run("help", verb).out().lines()
					.filter(row -> row.matches("( {2}| {6})-.*")).map(row -> row.strip().split("[ ,]")[0])
					.map(name -> name + kind(verb, name)).sorted().toList(), verb);
		}
	}

	private static String kind(String verb, String name) {
		if (CommandLine.run(verb, name, UNKNOWN).err().contains("unknown option " + UNKNOWN)) {
			return "";
		}
		return CommandLine.run(verb, name, "F1", name, "F2", UNKNOWN).err().contains("more than once") ? "=" : "=...";
	}
}
