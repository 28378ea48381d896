package org.clusterwright.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

import org.clusterwright.core.bundle.export.SecretSeal;
import org.clusterwright.core.output.write.SecretFile;

/** Decrypts what export has sealed, on a machine that may have no gpg. */
final class Unseal extends Verb {
	private static final String PASSPHRASE = "--passphrase-file";

	Unseal() {
		super("unseal", "print a file that export has sealed");
	}

	@Override
	Syntax syntax() {
		return new Syntax("FILE [--passphrase-file F]")
				.operand(Choices.FILE)
				.text("Prints the content of a bundle's secrets.gpg, files.gpg or sealed design, as gpg -d does.")
				.option(PASSPHRASE, "F", "read the passphrase from the first line of F (owned by you, mode 0600) "
						+ "instead of prompting");
	}

	@Override
	int run(Invocation call) throws IOException {
		Path file = Path.of(ChangeSession.operand(call));
		String passphrase = call.value(PASSPHRASE).isPresent()
				? SecretFile.firstLine(Path.of(call.value(PASSPHRASE).get()))
				: call.ask("Passphrase: ", true)
						.orElseThrow(() -> call.usageError("there is no terminal to ask at; use " + PASSPHRASE));
		call.write(new String(SecretSeal.open(file, passphrase), StandardCharsets.UTF_8));
		return OK;
	}
}
