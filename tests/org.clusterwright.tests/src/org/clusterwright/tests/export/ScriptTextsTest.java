package org.clusterwright.tests.export;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.clusterwright.core.export.BundleScripts;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.tests.Shellcheck;
import org.clusterwright.tests.StartsPrograms;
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

	@ParameterizedTest
	@EnumSource(StackName.class)
	@StartsPrograms
	void shellcheckFindsNothing(StackName stack, @TempDir Path folder) throws IOException {
		for (String script : BundleScripts.NAMES) {
			Shellcheck.assertClean(Files.writeString(folder.resolve(script), BundleScripts.text(stack, script)), "-s", "sh");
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
