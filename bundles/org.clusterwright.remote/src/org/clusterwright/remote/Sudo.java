package org.clusterwright.remote;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.clusterwright.model.text.ShellQuote;
import org.clusterwright.remote.sudo.RootCommand;

/** Finds out, once for a connection, whether sudo wants a password there, and which. It is kept only in memory. */
final class Sudo {
	private static final Duration PATIENCE = Duration.ofSeconds(30);
	private static final int MOST_ATTEMPTS = 3;
	private static final int MOST_BYTES = 1 << 16;
	/** sudo says why it refuses only in words, which are translated and differ in sudo-rs. */
	private static final String YES = "clusterwright-yes";
	private static final String WANTS_PASSWORD = "[ \"$(id -u)\" = 0 ] || ! command -v sudo > /dev/null "
			+ "|| sudo -n sh -c : < /dev/null > /dev/null 2>&1 || echo " + YES;
	/** After a wrong password, sudo would wait for another line. */
	private static final String ACCEPTS = "head -n 1 | sudo -k -S -p '' sh -c 'echo " + YES + "' 2>&1; :";

	private final SshConnection connection;
	private final SshQuestions questions;
	private Optional<String> password = Optional.empty();
	private boolean isKnown;

	Sudo(SshConnection connection, SshQuestions questions) {
		this.connection = connection;
		this.questions = questions;
	}

	/** Empty if none is needed, or the user has none that works. */
	synchronized Optional<String> password() throws IOException {
		if (!isKnown && !connection.host().user().equals("root") && isYes(answer(WANTS_PASSWORD, Optional.empty()))) {
			password = ask();
		}
		isKnown = true;
		return password;
	}

	private Optional<String> ask() throws IOException {
		SshHost host = connection.host();
		for (int attempt = 0; attempt < MOST_ATTEMPTS; attempt++) {
			Optional<String> given = questions.secret(SecretRequest.forSudo(host, attempt > 0))
					.filter(typed -> !typed.isEmpty());
			if (given.isEmpty()) {
				break;
			}
			List<String> said = answer(ACCEPTS, given);
			if (isYes(said)) {
				return given;
			}
			questions.warn("sudo on " + host.name() + " refuses " + host.user()
					+ (said.isEmpty() ? "" : ": " + said.getLast()));
		}
		return Optional.empty();
	}

	private static boolean isYes(List<String> lines) {
		return lines.stream().anyMatch(line -> line.endsWith(YES));
	}

	private List<String> answer(String script, Optional<String> line) throws IOException {
		try (InputStream in = connection.read("exec sh -c " + ShellQuote.single(script), PATIENCE, line)) {
			return new String(in.readNBytes(MOST_BYTES), StandardCharsets.UTF_8).strip().lines().toList();
		}
	}

	/** What a command of {@link #command} reads first. */
	static void send(Optional<String> password, OutputStream input) throws IOException {
		if (password.isPresent()) {
			input.write((password.get() + "\n").getBytes(StandardCharsets.UTF_8));
			input.flush();
		}
	}

	static String command(String script, List<String> words, Optional<String> password) {
		return (password.isPresent() ? RootCommand.withPassword(script) : RootCommand.of(script))
				+ words.stream().map(word -> " " + ShellQuote.single(word)).collect(Collectors.joining());
	}
}
