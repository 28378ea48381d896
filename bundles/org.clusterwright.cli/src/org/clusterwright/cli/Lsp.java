package org.clusterwright.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.util.function.Supplier;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.lsp.DesignServer;

/** Serves an editor on standard input and output. */
final class Lsp implements Verb {
	/** The protocol's exit code for an end without the request {@code shutdown}. */
	private static final int NOT_SHUT_DOWN = 1;

	private final Supplier<ClusterLanguage> language;

	Lsp(Supplier<ClusterLanguage> language) {
		this.language = language;
	}

	@Override
	public String name() {
		return "lsp";
	}

	@Override
	public String purpose() {
		return "run a language server for Neovim, VS Code and other editors";
	}

	@Override
	public Syntax syntax() {
		return new Syntax("[--stdio]")
				.text("Speaks the Language Server Protocol on standard input and output: problems, completion, hover, "
						+ "definition, references, rename, formatting, quick fixes and an outline. See "
						+ "docs/design/editors.md.")
				.flag("--stdio", "changes nothing; some editors always add it")
				.text("The exit code is 1 if the editor leaves without shutting the server down.");
	}

	@Override
	public int run(Invocation call) throws UsageException, IOException {
		Streams streams = call.streams();
		if (!call.arguments().operands().isEmpty()) {
			throw new UsageException("lsp takes no files; the editor sends them");
		}
		if (streams.progress()) {
			log(streams, "waiting for an editor on standard input; Ctrl+C ends it");
		}
		DesignServer server = new DesignServer(language, Version.version(), line -> log(streams, line),
				fault -> FaultLog.report(fault, new String[] { name() }, streams.environment()));
		return server.serve(streams.in(), new ToOutput(streams.out())) ? OK : NOT_SHUT_DOWN;
	}

	private static void log(Streams streams, String line) {
		streams.note(line);
		streams.err().flush();
	}

	private static final class ToOutput extends OutputStream {
		private final Output out;

		ToOutput(Output out) {
			this.out = out;
		}

		@Override
		public void write(int one) {
			out.write(new byte[] { (byte) one });
		}

		@Override
		public void write(byte[] bytes, int from, int length) {
			out.write(bytes, from, length);
		}

		@Override
		public void flush() {
			out.flush();
		}
	}
}
