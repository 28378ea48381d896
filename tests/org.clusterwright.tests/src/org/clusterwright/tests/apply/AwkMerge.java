package org.clusterwright.tests.apply;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.apply.state.Design;
import org.clusterwright.formats.Procedure;
import org.clusterwright.tests.Tool;

/** Runs merge-cib.awk as a bundle's step has it. */
final class AwkMerge {
	private AwkMerge() {
	}

	/** Returns what it prints. The task "plan" writes its files into the directory. */
	static String run(Path directory, String task, Design design, String live) throws IOException {
		return run(directory, task, design, live, Optional.empty(), Map.of());
	}

	/** @param variables further ones that the step sets */
	static String run(Path directory, String task, Design design, String live, Optional<Design> earlier,
			Map<String, String> variables) throws IOException {
		String node = design.nodeNames().getFirst();
		String step = design.step(node, Procedure.LOAD_CIB).orElseThrow().content().text();
		String program = step.split("\nmerge='", 2)[1].split("'", 2)[0];
		String cib = design.text(node, SimulatedCluster.CIB);
		Files.writeString(directory.resolve("template"), cib);
		List<String> command = new ArrayList<>(
				List.of("awk", "-v", "task=" + task, "-v", "template=template", "-v", "work=."));
		if (earlier.isPresent()) {
			Files.writeString(directory.resolve("base"), earlier.get().text(node, SimulatedCluster.CIB));
			command.addAll(List.of("-v", "base=base"));
		}
		variables.forEach((name, value) -> command.addAll(List.of("-v", name + "=" + value)));
		command.add(program);
		return Tool.run(directory, Map.of(), live + "\n" + cib, command.toArray(String[]::new)).assertOk().output();
	}
}
