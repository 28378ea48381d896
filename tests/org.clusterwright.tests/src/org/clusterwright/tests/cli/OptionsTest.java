package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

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

	@Test
	void helpBreaksNoPath() {
		String help = CommandLine.run("help", "generate").out();
		assertTrue(help.contains("DIR/.clusterwright-edited"), help);
		assertTrue(help.contains("DIR/NODE/.clusterwright/needs-secrets/PATH"), help);
	}

	/** A pipeline may write --destroy-data=$WANTED, and must never get a consent from that. */
	@Test
	void noFlagTakesAValue() {
		for (String line : Designs.read("testdata/cli/options.txt").split("\n")) {
			List<String> words = List.of(line.split(" "));
			for (String flag : words.stream().skip(1).filter(word -> !word.contains("=")).toList()) {
				for (String value : List.of("=false", "=true", "=")) {
					String complaint = CommandLine.run(words.getFirst(), flag + value, UNKNOWN).err();
					assertTrue(complaint.contains("unexpected value for option " + flag), complaint);
				}
			}
		}
	}

	@Test
	void aValueAfterAnEqualsSignMayLookLikeAnOption() {
		for (String value : List.of("-x", "--json", "@file", "")) {
			String complaint = CommandLine.run("logs", "--grep=" + value, UNKNOWN).err();
			assertTrue(complaint.contains("unknown option " + UNKNOWN), complaint);
		}
	}

	private static String kind(String verb, String name) {
		if (CommandLine.run(verb, name, UNKNOWN).err().contains("unknown option " + UNKNOWN)) {
			return "";
		}
		return CommandLine.run(verb, name, "F1", name, "F2", UNKNOWN).err().contains("more than once") ? "=" : "=...";
	}
}
