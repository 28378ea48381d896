package org.clusterwright.tests.export;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.clusterwright.core.bundle.export.BundleScripts;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.tests.Shellcheck;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The texts of the bundle's scripts, as they travel. */
class ScriptTextsTest {
	/** What EL6 has without further packages; of the rest the scripts ask with command -v first. */
	private static final List<String> NOT_THERE = List.of("grep", "find", "xargs", "cmp", "perl", "python", "realpath", "local", "declare", "pgrep", "pidof", "hostname", "tac");
	private static final Pattern CALL = Pattern.compile("(^|[|;&(]|\\b(?:then|do|else|if|!))\\s*(" + String.join("|", NOT_THERE) + ") ");

	@ParameterizedTest
	@EnumSource(StackName.class)
	void eachStandsAlone(StackName stack) {
		for (String script : BundleScripts.NAMES) {
			String text = BundleScripts.text(stack, script);
			assertTrue(text.startsWith("#!/bin/sh\n"), script);
			assertFalse(text.contains("# include "), script);
		}
	}

	/** The scripts share most of their lines. The sample has each line once, in the shortest script that has it. */
	@Test
	@StartsPrograms
	void shellcheckFindsNothing(@TempDir Path folder) throws IOException {
		Map<String, String> titles = new TreeMap<>(Comparator.comparing(String::length).thenComparing(Comparator.naturalOrder()));
		for (StackName stack : StackName.values()) {
			BundleScripts.NAMES.forEach(script -> titles.putIfAbsent(BundleScripts.text(stack, script), stack + "-" + script));
		}
		Set<String> seen = new HashSet<>();
		for (Map.Entry<String, String> script : titles.entrySet()) {
			if (seen.addAll(script.getKey().lines().toList()) || Sweep.isWhole()) {
				Shellcheck.assertClean(Files.writeString(folder.resolve(script.getValue()), script.getKey()), "-s", "sh");
			}
		}
	}

	@ParameterizedTest
	@EnumSource(StackName.class)
	void nothingIsCalledThatTheNodeLacks(StackName stack) {
		for (String script : BundleScripts.NAMES) {
			for (String line : BundleScripts.text(stack, script).split("\n")) {
				assertFalse(CALL.matcher(line).find(), script + ": " + line);
			}
		}
	}
}
