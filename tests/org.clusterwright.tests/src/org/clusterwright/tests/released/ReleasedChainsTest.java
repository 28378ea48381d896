package org.clusterwright.tests.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What a script got from any release, it still gets, unless differences.txt says why not. With
 * RECORD=VERSION:LAUNCHER,... the releases after a recording's newest are first added to it.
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
			Files.write(file, record(chain, recordedRuns(chain, file), System.getenv("RECORD").split(",")));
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

	/** By release, the facts of each line. */
	private static TreeMap<String, List<Set<String>>> recordedRuns(Chain chain, Path file) throws IOException {
		TreeMap<String, List<Set<String>>> runs = new TreeMap<>();
		int index = -1;
		for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
			String[] parts = line.split("\t");
			if (!line.startsWith("\t")) {
				index++;
				continue;
			}
			for (String version : parts[2].split(" ")) {
				runs.computeIfAbsent(version, _ -> Stream.<Set<String>>generate(HashSet::new)
						.limit(chain.lines().size()).toList()).get(index).add(parts[1]);
			}
		}
		return runs;
	}

	private List<String> record(Chain chain, TreeMap<String, List<Set<String>>> runs, String... releases)
			throws IOException, InterruptedException {
		Set<String> recorded = Set.copyOf(runs.keySet());
		for (String[] release : Stream.of(releases).map(one -> one.split(":", 2)).toList()) {
			if (runs.ceilingKey(release[0]) == null) {
				runs.put(release[0], chain.run((where, line) -> launch(release[1], where, line),
						Files.createDirectory(directory.resolve(release[0]))));
			}
		}
		List<String> lines = new ArrayList<>();
		for (int i = 0; i < chain.lines().size(); i++) {
			int index = i;
			// A script of an older release cannot have used a command or a syntax that came later.
			Set<String> newest = runs.lastEntry().getValue().get(index);
			runs.entrySet().removeIf(run -> !recorded.contains(run.getKey()) && Stream.of("exit 1", "exit 2")
					.anyMatch(failure -> run.getValue().get(index).contains(failure) && !newest.contains(failure)));
			Map<String, String> facts = new TreeMap<>();
			runs.forEach((version, run) -> run.get(index)
					.forEach(fact -> facts.merge(fact, version, (a, b) -> a + " " + b)));
			lines.add(chain.lines().get(index));
			facts.forEach((fact, versions) -> lines.add("\t" + fact + "\t" + versions));
		}
		return lines;
	}

	private Released.Run launch(String launcher, Path where, String line) throws IOException {
		Path errors = directory.resolve("errors");
		Tool.Result result = Tool.run(where, "sh", "-c", "\"$0\" " + line + " 2> \"$1\"", launcher, errors.toString());
		return new Released.Run(result.exit(), result.output(), Files.readString(errors));
	}
}
