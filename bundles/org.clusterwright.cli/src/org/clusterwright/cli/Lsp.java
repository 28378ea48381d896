package org.clusterwright.cli;

import java.io.IOException;
import org.clusterwright.dsl.ide.lsp.DesignServer;

/** Serves an editor on standard input and output. */
final class Lsp extends Verb {
	/** The protocol's exit code for an end without the request {@code shutdown}. */
	private static final int NOT_SHUT_DOWN = 1;

	Lsp() {
		super("lsp", "run a language server for Neovim, VS Code and other editors");
	}

	@Override
	Syntax syntax() {
		return new Syntax("[--stdio]")
				.text("Speaks the Language Server Protocol on standard input and output: problems, completion, hover, "
						+ "definition, references, rename, formatting, quick fixes and an outline. See "
						+ "docs/design/editors.md.")
				.flag("--stdio", "changes nothing; some editors always add it")
				.text("The exit code is 1 if the editor leaves without shutting the server down.");
	}

	@Override
	int run(Invocation call) throws UsageException, IOException {
		Streams streams = call.streams();
		if (!call.arguments().operands().isEmpty()) {
			throw new UsageException("lsp takes no files; the editor sends them");
		}
		if (streams.progress()) {
			log(streams, "waiting for an editor on standard input; Ctrl+C ends it");
		}
		DesignServer server = new DesignServer(call::language, Version.version(), line -> log(streams, line),
				fault -> FaultLog.report(fault, new String[] { name() }, streams.environment()));
		return server.serve(streams.in(), streams.out()) ? OK : NOT_SHUT_DOWN;
	}

	private static void log(Streams streams, String line) {
		streams.note(line);
		streams.err().flush();
	}
}
