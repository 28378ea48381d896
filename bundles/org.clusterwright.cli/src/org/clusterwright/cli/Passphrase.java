package org.clusterwright.cli;

import java.io.IOException;
import java.nio.file.Path;

import org.clusterwright.core.output.write.SecretFile;

/** The passphrase of a sealed file, from the terminal or from a file. */
final class Passphrase {
	private static final String OPTION = "--passphrase-file";

	private Passphrase() {
	}

	static void addOption(Syntax syntax) {
		syntax.option(OPTION, "F", "read the passphrase from the first line of F (owned by you, mode 0600) instead of "
				+ "prompting");
	}

	static String forOpening(Invocation call, String question) throws IOException {
		if (call.value(OPTION).isPresent()) {
			return SecretFile.firstLine(Path.of(call.value(OPTION).get()));
		}
		return call.ask(question, true)
				.orElseThrow(() -> call.usageError("there is no terminal to ask at; use " + OPTION));
	}

	/** It is typed twice, since a slip of the finger would lock the file for good. */
	static String forSealing(Invocation call, String question) throws IOException {
		String passphrase = forOpening(call, question);
		if (call.value(OPTION).isEmpty() && !passphrase.equals(forOpening(call, "Repeat passphrase: "))) {
			throw call.usageError("the passphrases do not match");
		}
		return passphrase;
	}
}
