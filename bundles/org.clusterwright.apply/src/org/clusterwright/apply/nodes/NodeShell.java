package org.clusterwright.apply.nodes;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

import org.clusterwright.remote.HostKey;

/** Root's shell on one node. */
public interface NodeShell extends AutoCloseable {
	/** @param output for parsing; a message quotes {@link #lastWords} */
	record Result(int exit, String output, String errors, UnaryOperator<String> mask) {
		/** As the node has sent it. {@link Shells} adds the mask. */
		public Result(int exit, String output, String errors) {
			this(exit, output, errors, UnaryOperator.identity());
		}

		public boolean isOk() {
			return exit == 0;
		}

		/** The last lines that it printed, for a message. */
		public String lastWords() {
			List<String> lines = (errors.isBlank() ? output : errors).lines().filter(l -> !l.isBlank()).toList();
			return lines.isEmpty() ? "exit code " + exit
					: mask.apply(String.join("\n", lines.subList(Math.max(0, lines.size() - 6), lines.size())));
		}
	}

	/**
	 * Runs a POSIX shell script, connecting first if necessary. The script travels on standard input, so it may hold
	 * secrets, and none of it runs unless all of it has arrived.
	 *
	 * @param lines gets each line of the standard output as it comes
	 * @throws IOException if the node cannot be reached, the connection is lost or the time is up
	 */
	Result run(String script, Duration patience, Consumer<String> lines) throws IOException;

	/** As {@link #run}, but the time starts anew whenever the script prints anything. */
	default Result runUntilSilent(String script, Duration silence, Consumer<String> lines) throws IOException {
		return run(script, silence, lines);
	}

	/** For a script that only reads, after {@link TerminalRequired}. Its standard error is lost. */
	default Result readInTerminal(String script, Duration patience) throws IOException {
		return run(script, patience, _ -> { });
	}

	/** Writes a file on the node, and creates its directory. The caller checks what has arrived. */
	default void put(Path file, String target) throws IOException {
		throw new IOException("this connection cannot copy files");
	}

	/** Whether a node that says nothing counts as lost within seconds. Otherwise, that takes minutes. */
	default void expectPromptAnswers(boolean isExpected) {
		// Only a shell with a connection of its own has that choice.
	}

	/**
	 * The key with which the node has proven itself. Empty unless this login was made straight to that address and
	 * port, as the node has them.
	 */
	default Optional<HostKey> keyAt(String address, int port) throws IOException {
		return Optional.empty();
	}

	/** From now on, the node may also be at this address, where it must show this key. */
	default void alsoTry(String address, HostKey key) {
		// Only a shell with a connection of its own has that choice.
	}

	/** Ends the connection. The next script makes a new one. */
	@Override
	void close();
}
