package org.clusterwright.cli;

import java.io.IOException;
import java.nio.file.Path;

import org.clusterwright.core.bundle.export.SecretSeal;

/** Decrypts what export or backup has sealed, on a machine that may have no gpg. */
final class Unseal extends Verb {
	Unseal() {
		super("unseal", "print a file that export or backup has sealed");
	}

	@Override
	Syntax syntax() {
		return new Syntax("FILE [--passphrase-file F]")
				.operand(Choices.FILE)
				.text("Prints the content of a bundle's secrets.gpg, files.gpg or sealed design, or of a backup, as "
						+ "gpg -d does.")
				.with(Passphrase::addOption);
	}

	@Override
	int run(Invocation call) throws IOException {
		Path file = Path.of(ChangeSession.operand(call));
		call.streams().out().write(SecretSeal.open(file, Passphrase.forOpening(call, "Passphrase: ")));
		return OK;
	}
}
