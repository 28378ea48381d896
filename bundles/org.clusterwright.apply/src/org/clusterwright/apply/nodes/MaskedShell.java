package org.clusterwright.apply.nodes;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;

import org.clusterwright.status.readers.NodeMask;

/** Masks errors, last words and exit reasons. The other output is for parsing, and may hold passwords. */
record MaskedShell(NodeShell shell, NodeMask mask) implements NodeShell {
	@Override
	public Result run(String script, Duration patience, Consumer<String> lines) throws IOException {
		return masked(shell.run(script, patience, lines));
	}

	@Override
	public Result runUntilSilent(String script, Duration silence, Consumer<String> lines) throws IOException {
		return masked(shell.runUntilSilent(script, silence, lines));
	}

	@Override
	public Result readInTerminal(String script, Duration patience) throws IOException {
		return masked(shell.readInTerminal(script, patience));
	}

	@Override
	public void put(Path file, String target) throws IOException {
		shell.put(file, target);
	}

	private Result masked(Result result) {
		return new Result(result.exit(), mask.hideInExitReasons(result.output()), mask.hide(result.errors()),
				mask::hide);
	}

	@Override
	public void close() {
		shell.close();
	}
}
