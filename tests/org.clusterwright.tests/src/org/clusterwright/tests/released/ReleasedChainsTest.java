package org.clusterwright.tests.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What a script got from the last release, it still gets, unless differences.txt says why not. With RECORD=LAUNCHER,
 * the answers are first recorded from that program.
 */
@StartsPrograms
class ReleasedChainsTest {
	/** An allowed difference: patterns for the chain and for its recorded line. */
	private record Difference(String chains, String fact) {
	}

	@TempDir
	Path directory;

	static List<Chain> chains() throws IOException {
		return Chain.all();
	}

	@ParameterizedTest
	@MethodSource("chains")
	void aScriptGetsWhatItGot(Chain chain) throws IOException, InterruptedException {
		Path file = Released.file("chains/recorded/" + chain + ".txt");
		if (System.getenv("RECORD") != null) {
			Files.write(file, record(chain, System.getenv("RECORD")));
		}
		List<String> recorded = Files.readAllLines(file);
		assertEquals(chain.lines(), recorded.stream().filter(line -> !line.startsWith("\t")).toList());
		List<Set<String>> today = chain.run(Released::run, Files.createDirectory(directory.resolve("today")));
		List<String> lost = new ArrayList<>();
		int index = -1;
		for (String line : recorded) {
			if (!line.startsWith("\t")) {
				index++;
			} else if (!today.get(index).contains(line.split("\t")[1])) {
				lost.add(chain.lines().get(index).split(" ")[0] + line.replace('\t', ' '));
			}
		}
		for (Difference difference : differences()) {
			if (chain.name().matches(difference.chains())) {
				assertTrue(lost.removeIf(fact -> fact.matches(difference.fact())), "not needed: " + difference);
			}
		}
		assertTrue(lost.isEmpty(), () -> chain + " no longer gives\n" + String.join("\n", lost) + "\n");
	}

	private static List<Difference> differences() throws IOException {
		return Released.lines("chains/differences.txt").stream().filter(line -> line.startsWith("\t"))
				.map(line -> line.strip().split(": ", 2)).map(parts -> new Difference(parts[0], parts[1])).toList();
	}

	private List<String> record(Chain chain, String launcher) throws IOException, InterruptedException {
		List<Set<String>> facts = chain.run((where, line) -> launch(launcher, where, line),
				Files.createDirectory(directory.resolve("release")));
		List<String> lines = new ArrayList<>();
		for (int i = 0; i < chain.lines().size(); i++) {
			lines.add(chain.lines().get(i));
			new TreeSet<>(facts.get(i)).forEach(fact -> lines.add("\t" + fact));
		}
		return lines;
	}

	private Released.Run launch(String launcher, Path where, String line) throws IOException {
		Path errors = directory.resolve("errors");
		Tool.Result result = Tool.run(where, "sh", "-c", "\"$0\" " + line + " 2> \"$1\"", launcher, errors.toString());
		return new Released.Run(result.exit(), result.output(), Files.readString(errors));
	}
}
