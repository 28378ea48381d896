package org.clusterwright.tests;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Runs shellcheck once for each text. It takes seconds for a long script, and many tests meet the same ones. */
public final class Shellcheck {
	private static final Set<String> CLEAN = new HashSet<>();

	private Shellcheck() {
	}

	/** Fails if shellcheck has any remark. */
	public static void assertClean(Path script, String... options) throws IOException {
		Tool.require("shellcheck");
		List<String> command = new ArrayList<>(List.of("shellcheck"));
		command.addAll(List.of(options));
		String question = command + Files.readString(script);
		if (!CLEAN.contains(question)) {
			command.add(script.toString());
			Tool.run(script.getParent(), command.toArray(String[]::new)).assertOk();
			CLEAN.add(question);
		}
	}
}
