package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.status.readers.QueryLimits;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No script that we send waits for good for a daemon that does not answer. */
@StartsPrograms
class QueryLimitsTest {
	/** They work on files alone, or run as long as the resources and fence devices take, which have their timeouts. */
	private static final Set<String> OTHERS = Set.of("corosync", "corosync-keygen", "crm_diff", "crm_simulate",
			"crm_verify", "crm_resource", "stonith_admin");

	private static List<Path> sources() throws IOException {
		try (Stream<Path> files = Files.walk(Designs.root().resolve("bundles"))) {
			return files.filter(file -> file.toString()
					.matches(".*/src/.*/(apply/.*\\.(sh|java)|core/(status|readers)/.*\\.sh)")).toList();
		}
	}

	@Test
	void eachProgramIsEndedAndStillGetsItsVariables(@TempDir Path directory) throws IOException {
		StringBuilder calls = new StringBuilder();
		for (String program : QueryLimits.PROGRAMS) {
			Files.writeString(directory.resolve(program), "#!/bin/sh\n[ \"$A\" = b ] && exec sleep 9999").toFile()
					.setExecutable(true);
			calls.append("{ said=$(A=b " + program + "); echo $?; } &\n");
		}
		for (String shell : List.of("dash", "bash --posix")) {
			assertEquals("124\n".repeat(QueryLimits.PROGRAMS.size()), Tool.run(directory, Map.of(),
					QueryLimits.prelude(1) + "main() {\n" + calls + "wait\n}\nmain\n", "sh", "-c",
					"PATH=$PWD:$PATH " + shell).output());
		}
	}

	@Test
	void noScriptCallsAProgramOfTheClusterWithoutALimit(@TempDir Path directory) throws IOException {
		List<String> installed = Tool.run(directory, Map.of(), "", "dpkg", "-L", "pacemaker-cli-utils", "corosync")
				.assertOk().output().lines().filter(line -> line.contains("bin/"))
				.map(line -> line.substring(line.lastIndexOf('/') + 1)).toList();
		assertTrue(installed.contains("crmadmin"));
		Pattern call = Pattern.compile("((?:exec|command|nice|env|xargs) |bin/|sh -c ')?(?<![\\w-])("
				+ String.join("|", installed) + ") -");
		List<String> unlimited = new ArrayList<>();
		for (Path file : sources()) {
			for (MatchResult found : call.matcher(Files.readString(file)).results().toList()) {
				// After such a word, the shell expands no alias.
				boolean isLimited = found.group(1) == null && QueryLimits.PROGRAMS.contains(found.group(2));
				if (!isLimited && !OTHERS.contains(found.group(2))) {
					unlimited.add(file.getFileName() + ": " + found.group());
				}
			}
		}
		assertEquals(List.of(), unlimited);
	}
}
