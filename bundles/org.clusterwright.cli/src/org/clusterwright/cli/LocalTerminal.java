package org.clusterwright.cli;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.model.text.VisibleText;
import org.clusterwright.remote.SecretRequest;
import org.clusterwright.remote.SshHost;
import org.clusterwright.remote.SshQuestions;
import org.clusterwright.remote.TerminalSize;
import org.clusterwright.remote.local.LocalConsole;
import org.clusterwright.remote.local.LocalMachine;

/** The terminal at which the user sits, whatever standard input and output are: asks there, and makes it hand on every key. */
final class LocalTerminal implements SshQuestions {
	private static final TerminalSize USUAL = new TerminalSize(80, 24);

	private final Streams streams;
	private final LocalConsole console = LocalMachine.current().console();
	private final boolean there;
	private final Set<String> warned = new HashSet<>();
	private volatile Optional<Runnable> undoRaw = Optional.empty();
	private volatile boolean isAsking;

	LocalTerminal(Streams streams) {
		this.streams = streams;
		this.there = console.exists();
	}

	/** Standard input and output both are the terminal: a program with a screen can run in it. */
	boolean isInteractive() {
		return there && console.isInteractive();
	}

	TerminalSize size() {
		return console.size().map(size -> new TerminalSize(size.columns(), size.rows())).orElse(USUAL);
	}

	/** Every key goes to the program, Ctrl+C too, until {@link #restore}. */
	void makeRaw() {
		Runtime.getRuntime().addShutdownHook(new Thread(this::restore));
		undoRaw = Optional.of(console.makeRaw());
	}

	void restore() {
		undoRaw.ifPresent(Runnable::run);
		undoRaw = Optional.empty();
	}

	void onResize(Runnable changed) {
		console.onResize(changed);
	}

	/** Whether a question waits for the user's answer. */
	boolean isAsking() {
		return isAsking;
	}

	synchronized Optional<String> ask(String question, boolean hidden) {
		if (!there) {
			return Optional.empty();
		}
		isAsking = true;
		try {
			return console.ask(question, hidden);
		} finally {
			isAsking = false;
			if (hidden) {
				warnLine("");
			}
		}
	}

	private void warnLine(String text) {
		streams.err().line(text);
		streams.err().flush();
	}

	@Override
	public boolean trusts(SshHost host, String keyType, String fingerprint) {
		return ask("The host key of " + host + " is unknown: " + keyType + " " + fingerprint + "\nCompare it with the output of ssh-keygen -lf on the node itself. Do they match? (yes/no) ", false)
				.filter(a -> a.strip().equals("yes")).isPresent();
	}

	@Override
	public Optional<String> secret(SecretRequest asked) {
		String prompt = (asked.again() ? "Not accepted, try again. " : "") + asked.prompt();
		// It may be the host's.
		return ask(VisibleText.of(prompt) + (prompt.endsWith(":") || prompt.endsWith("?") ? " " : ": "), true);
	}

	@Override
	public synchronized void warn(String text) {
		// Every login repeats the same about a setting or a banner, and the wait for a reboot has many.
		if (!warned.add(text)) {
			return;
		}
		streams.warn(VisibleText.of(text));
		streams.err().flush();
	}
}
