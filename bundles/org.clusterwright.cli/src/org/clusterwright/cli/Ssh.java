package org.clusterwright.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.remote.SshConnection;
import org.clusterwright.remote.SshHost;
import org.clusterwright.remote.SshProcess;
import picocli.CommandLine.Model.OptionSpec;

/** A shell or a command on a node. */
final class Ssh extends Verb {
	/** What ssh says when not the command failed but the way to it. */
	private static final int NOT_CONNECTED = 255;

	Ssh() {
		super("ssh", "open a shell or run a command on a node of a design");
	}

	@Override
	Syntax syntax() {
		return new Syntax("[--practice] [--user U] [--network N] [--el6] FILE NODE [COMMAND...]")
				.operand(Choices.DESIGN)
				.text("The exit code is that of the command, or 255 if the node cannot be reached. In a shell, type "
						+ "Enter ~ . to leave a node that no longer responds. Everything after NODE is the command; "
						+ "write -- before a command that begins with a dash or contains --help.")
				.with(NodeLogin::addOptions);
	}

	@Override
	Arguments parse(List<String> words) throws UsageException {
		Syntax syntax = syntax();
		int command = command(words, syntax);
		if (command < words.size() && words.get(command).equals("--practice")) {
			// As a command it would go to the real node.
			throw new UsageException("--practice must come before the node");
		}
		List<String> separated = new ArrayList<>(words);
		if (command < words.size() && !words.subList(0, command + 1).contains("--")) {
			separated.add(command, "--");
		} else if (command < words.size() && words.subList(0, command).contains("--") && words.get(command).equals("--")) {
			separated.remove(command);
		}
		return Arguments.parse(separated, syntax);
	}

	@Override
	int run(Invocation call) throws UsageException, IOException {
		Streams streams = call.streams();
		Arguments arguments = call.arguments();
		if (arguments.operands().size() < 2) {
			throw new UsageException("specify a design and one of its nodes");
		}
		List<SshHost> hosts = NodeLogin.hosts(arguments.operands().get(0), arguments, call.language(), streams);
		String node = arguments.operands().get(1);
		SshHost host = hosts.stream().filter(h -> h.name().equals(node)).findFirst()
				.orElseThrow(() -> new UsageException("there is no node " + node + "; the nodes are " + String.join(", ", hosts.stream().map(SshHost::name).toList())));
		List<String> given = arguments.operands().subList(2, arguments.operands().size());
		LocalTerminal terminal = new LocalTerminal(streams);
		try (SshConnection connection = new SshConnection(host, NodeLogin.questions(terminal, arguments))) {
			connection.connect();
			return run(String.join(" ", given), connection, terminal, streams);
		} catch (IOException e) {
			streams.complain(IoMessages.of(e));
			return NOT_CONNECTED;
		}
	}

	/** Where the command begins: behind the second word that is neither an option nor its value. */
	private static int command(List<String> words, Syntax syntax) {
		int operands = 0;
		int at = 0;
		for (; at < words.size() && (operands < 2 || words.get(at).startsWith(Arguments.STACK)); at++) {
			OptionSpec option = syntax.spec().optionsMap().get(words.get(at));
			if (option != null && option.arity().max() > 0) {
				at++;
			} else if (!words.get(at).startsWith("-")) {
				operands++;
			}
		}
		return Math.min(at, words.size());
	}

	private static int run(String command, SshConnection connection, LocalTerminal terminal, Streams streams) throws IOException {
		return run(command, command.isEmpty() && terminal.isInteractive(), connection, terminal, streams);
	}

	/** @param screen whether the command gets a terminal on the node, and every key of the user's */
	static int run(String command, boolean screen, SshConnection connection, LocalTerminal terminal, Streams streams)
			throws IOException {
		OutputStream out = stream(streams.out());
		if (screen) {
			// Before sudo can ask for a password, which this terminal would echo.
			terminal.makeRaw();
		}
		SshProcess process = screen ? connection.terminal(command, streams.environment().getOrDefault("TERM", "xterm"), terminal.size(), out)
				: connection.run(command.isEmpty() ? "exec ${SHELL:-sh}" : command, out, stream(streams.err()));
		if (screen) {
			terminal.onResize(() -> process.resize(terminal.size()));
		}
		Thread.ofPlatform().daemon().name("keys").start(() -> send(streams.in(), process, screen));
		try {
			return process.waitFor().orElse(NOT_CONNECTED);
		} catch (InterruptedException e) {
			throw new IOException("cancelled", e);
		} finally {
			terminal.restore();
		}
	}

	private static void send(InputStream keys, SshProcess process, boolean screen) {
		byte[] some = new byte[1 << 13];
		LeavingKeys leaving = new LeavingKeys();
		try (OutputStream to = process.input()) {
			for (int count = keys.read(some); count >= 0; count = keys.read(some)) {
				if (screen && leaving.areIn(some, count)) {
					process.close();
					return;
				}
				to.write(some, 0, count);
				to.flush();
			}
		} catch (IOException e) {
			// The process has ended; its exit code says how.
		}
	}

	/** {@code Enter ~ .}, as in ssh: a hung host would not get any other key. */
	private static final class LeavingKeys {
		private static final String KEYS = "\r~.";
		private int typed = 1;

		boolean areIn(byte[] some, int count) {
			for (int i = 0; i < count && typed < KEYS.length(); i++) {
				typed = some[i] == KEYS.charAt(typed) ? typed + 1 : some[i] == '\r' ? 1 : 0;
			}
			return typed == KEYS.length();
		}
	}

	private static OutputStream stream(Output output) {
		return new OutputStream() {
			@Override
			public void write(int b) {
				write(new byte[] {(byte) b}, 0, 1);
			}

			@Override
			public synchronized void write(byte[] data, int from, int length) {
				output.write(data, from, length);
				output.flush();
			}
		};
	}
}
