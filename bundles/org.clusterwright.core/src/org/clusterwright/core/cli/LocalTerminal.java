package org.clusterwright.core.cli;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.clusterwright.core.logs.VisibleText;
import org.clusterwright.remote.SecretRequest;
import org.clusterwright.remote.SshHost;
import org.clusterwright.remote.SshQuestions;
import org.clusterwright.remote.SshSecurity;
import org.clusterwright.remote.TerminalSize;

/** The terminal at which the user sits, whatever standard input and output are: asks there, and makes it hand on every key. */
final class LocalTerminal implements SshQuestions {
	private static final File DEVICE = new File("/dev/tty");
	private static final TerminalSize USUAL = new TerminalSize(80, 24);

	private final Streams streams;
	private final boolean there;
	private final Set<String> warned = new HashSet<>();
	private Optional<String> before = Optional.empty();
	private volatile boolean isAsking;

	LocalTerminal(Streams streams) {
		this.streams = streams;
		this.there = stty("-g").isPresent();
	}

	/** Standard input and output both are the terminal: a program with a screen can run in it. */
	boolean isInteractive() {
		try {
			return there && new ProcessBuilder("sh", "-c", "[ -t 0 ] && [ -t 1 ]").inheritIO().start().waitFor() == 0;
		} catch (IOException e) {
			return false;
		} catch (InterruptedException e) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

	TerminalSize size() {
		String[] size = stty("size").orElse("").split(" ");
		return size.length == 2 && !size[0].equals("0") ? new TerminalSize(Integer.parseInt(size[1]), Integer.parseInt(size[0])) : USUAL;
	}

	/** Every key goes to the program, Ctrl+C too, until {@link #restore}. */
	void makeRaw() {
		before = stty("-g");
		Runtime.getRuntime().addShutdownHook(new Thread(this::restore));
		stty("raw", "-echo");
	}

	void restore() {
		before.ifPresent(this::stty);
		before = Optional.empty();
	}

	/** The JDK's own signals are no official part of it, and missing elsewhere: without them a new size is not noticed. */
	void onResize(Runnable changed) {
		try {
			Class<?> signal = Class.forName("sun.misc.Signal");
			Class<?> handler = Class.forName("sun.misc.SignalHandler");
			Object handling = Proxy.newProxyInstance(handler.getClassLoader(), new Class<?>[] {handler}, (proxy, method, arguments) -> {
				changed.run();
				return null;
			});
			signal.getMethod("handle", signal, handler).invoke(null, signal.getConstructor(String.class).newInstance("WINCH"), handling);
		} catch (ReflectiveOperationException | IllegalArgumentException e) {
			// The size stays what it was.
		}
	}

	private Optional<String> stty(String... words) {
		List<String> command = new ArrayList<>(List.of("stty"));
		command.addAll(List.of(words));
		try {
			Process process = new ProcessBuilder(command).redirectInput(DEVICE).redirectError(ProcessBuilder.Redirect.DISCARD).start();
			String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
			return process.waitFor() == 0 ? Optional.of(said) : Optional.empty();
		} catch (IOException e) {
			return Optional.empty();
		} catch (InterruptedException e) {
			Thread.currentThread().interrupt();
			return Optional.empty();
		}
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
		if (hidden) {
			stty("-echo");
		}
		try (BufferedReader keys = new BufferedReader(new InputStreamReader(Files.newInputStream(DEVICE.toPath())))) {
			Files.writeString(DEVICE.toPath(), question);
			return Optional.ofNullable(keys.readLine());
		} catch (IOException e) {
			return Optional.empty();
		} finally {
			isAsking = false;
			if (hidden) {
				stty("echo");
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
		// Every connection to every node has the same to say about a setting.
		if (SshSecurity.isAboutSetting(text) && !warned.add(text)) {
			return;
		}
		streams.warn(VisibleText.of(text));
		streams.err().flush();
	}
}
