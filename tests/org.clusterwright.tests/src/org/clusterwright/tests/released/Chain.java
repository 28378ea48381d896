package org.clusterwright.tests.released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Tool;
import org.clusterwright.tests.apply.CmanHosts;

/** Commands of testdata/released/chains/chains.txt that build on each other. */
record Chain(String name, List<String> lines) {
	/** Runs a command of some version. */
	interface Product {
		Released.Run run(Path directory, String line) throws IOException;
	}

	static List<Chain> all() throws IOException {
		List<Chain> chains = new ArrayList<>();
		for (String line : Released.lines("chains/chains.txt")) {
			if (line.startsWith("[")) {
				chains.add(new Chain(line.substring(1, line.length() - 1), new ArrayList<>()));
			} else {
				chains.getLast().lines.add(line);
			}
		}
		return chains;
	}

	/** For each line, what a script can see of it. */
	List<Set<String>> run(Product product, Path directory) throws IOException, InterruptedException {
		Released.copyDesigns(directory);
		Tool.run(directory, "cp", "-R", Released.file("chains/input") + "/.", ".").assertOk();
		if (!lines.toString().contains("./hosts")) {
			return runLines(product, directory);
		}
		try (CmanHosts _ = new CmanHosts(Files.createDirectory(directory.resolve("hosts")), "one", "two")) {
			return runLines(product, directory);
		}
	}

	private List<Set<String>> runLines(Product product, Path directory) throws IOException {
		String testdata = Designs.root().resolve("testdata").toString();
		List<Set<String>> results = new ArrayList<>();
		Observations seen = new Observations(directory);
		for (String line : lines) {
			Set<String> facts = new TreeSet<>();
			if (line.startsWith("!")) {
				Tool.run(directory, Map.of("TESTDATA", testdata), line.substring(1), "sh").output().lines()
						.forEach(printed -> facts.add("prints " + printed.replace(directory.toString(), ".")));
				seen.newFiles();
			} else {
				Released.Run run = product.run(directory, line.replace("@/", testdata + "/"));
				facts.add("exit " + run.exit());
				facts.addAll(seen.newFiles());
				if (line.contains("--json") && !run.out().isBlank()) {
					facts.addAll(seen.json(run.out()));
				}
			}
			results.add(facts);
		}
		return results;
	}

	@Override
	public String toString() {
		return name;
	}
}
