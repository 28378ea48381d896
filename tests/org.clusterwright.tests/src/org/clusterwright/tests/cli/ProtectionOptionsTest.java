package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;

import org.clusterwright.apply.state.Design;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What new and import write is protected, unless the user says otherwise. */
class ProtectionOptionsTest {
	private static String[] words(String command, String... options) {
		List<String> words = new ArrayList<>(List.of(command, command.equals("new") ? "nfs"
				: Designs.root().resolve("testdata/ordinary/sbd/cib.xml").toString()));
		words.addAll(List.of(options));
		return words.toArray(String[]::new);
	}

	private static boolean isProtected(String command, String... options) {
		String text = CommandLine.run(words(command, options)).out();
		return Design.despiteErrors(Designs.LANGUAGE.validate(text)).orElseThrow().cluster().isProtected();
	}

	@ParameterizedTest
	@ValueSource(strings = {"new", "import"})
	void onlyTheOptionTurnsItOff(String command) {
		assertEquals(List.of(true, true, false),
				List.of(isProtected(command), isProtected(command, "--protect"), isProtected(command, "--no-protect")));
		assertTrue(CommandLine.run(words(command, "--protect", "--no-protect")).err().contains("only one of"));
	}
}
