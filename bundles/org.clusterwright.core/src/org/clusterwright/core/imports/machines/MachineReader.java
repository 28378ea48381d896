package org.clusterwright.core.imports.machines;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.core.imports.machines.MachineNetwork.Port;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.remote.SharedAnswers;
import org.clusterwright.remote.SshConnection;
import org.clusterwright.remote.SshHost;

/** Asks all machines at once, each with one read-only command. */
public final class MachineReader {
	/** Several times what the script allows each command. */
	private static final Duration SILENCE = Duration.ofSeconds(30);
	private static final int MAX_ANSWER_BYTES = 1 << 20;
	private static final String BEGIN = "\nclusterwright begin\n";
	private static final String END = "\nclusterwright end\n";

	private MachineReader() {
	}

	/**
	 * Interrupting the thread cancels.
	 *
	 * @param done is told, on another thread, of each machine that has answered
	 * @throws IOException with a line for each host that does not answer; or if a host cannot join a new cluster
	 */
	public static List<Machine> read(List<SshHost> hosts, SharedAnswers answers, Consumer<Machine> done)
			throws IOException {
		List<SshConnection> connections = hosts.stream()
				.map(host -> new SshConnection(host, answers.forLink())).toList();
		List<FutureTask<Machine>> tasks = connections.stream().map(connection -> new FutureTask<>(() -> {
			Machine machine = read(connection, name(connection.host(), hosts));
			done.accept(machine);
			return machine;
		})).toList();
		try {
			tasks.forEach(Thread.ofPlatform().daemon().name("machine-", 1)::start);
			List<Machine> machines = collect(tasks);
			check(machines);
			return machines;
		} finally {
			// A socket ignores interrupts, and a question to the user does not notice a closed socket.
			tasks.forEach(task -> task.cancel(true));
			connections.forEach(SshConnection::close);
		}
	}

	private static List<Machine> collect(List<FutureTask<Machine>> tasks) throws IOException {
		List<Machine> machines = new ArrayList<>();
		List<String> failures = new ArrayList<>();
		for (FutureTask<Machine> task : tasks) {
			try {
				machines.add(task.get());
			} catch (ExecutionException e) {
				if (!(e.getCause() instanceof IOException failure)) {
					throw new IllegalStateException(e.getCause());
				}
				failures.add(IoMessages.of(failure));
			} catch (InterruptedException e) {
				Thread.currentThread().interrupt();
				throw new InterruptedIOException("cancelled");
			}
		}
		if (!failures.isEmpty()) {
			throw new IOException(String.join("\n", failures.stream().distinct().toList()));
		}
		return machines;
	}

	/** Machines behind one address differ in their forwarded ports. */
	private static String name(SshHost host, List<SshHost> all) {
		return all.stream().anyMatch(other -> other.name().equals(host.name()) && other.port() != host.port())
				? host.name() + ":" + host.port() : host.name();
	}

	private static Machine read(SshConnection connection, String name) throws IOException {
		connection.connect();
		String answer;
		try (InputStream in = connection.readAsRoot(DataLines.text(MachineReader.class, "machine.sh"), List.of(),
				SILENCE)) {
			answer = new String(in.readNBytes(MAX_ANSWER_BYTES), StandardCharsets.UTF_8);
		} catch (IOException e) {
			throw new IOException(name + ": " + IoMessages.of(e), e);
		}
		int begin = answer.indexOf(BEGIN);
		int end = answer.lastIndexOf(END);
		if (begin < 0 || end < begin) {
			throw new IOException(name + " did not describe itself; check that the account may run commands there");
		}
		return new Machine(name, answer.substring(begin, end));
	}

	/** @throws IOException if no answers of the user could make these machines the nodes of a new cluster */
	public static void check(List<Machine> machines) throws IOException {
		List<List<String>> seen = new ArrayList<>();
		for (Machine machine : machines) {
			if (machine.membership().isPresent()) {
				throw new IOException(machine.host() + " is in a cluster already, by its " + machine.membership().get()
						+ ". Import that cluster instead, or remove the machine from it first");
			}
			// Neither the name nor the machine ID will do: clones share them.
			List<String> macs = machine.network().ports().stream().map(Port::mac).toList();
			if (macs.isEmpty()) {
				throw new IOException(machine.host() + " has no Ethernet NIC; describe its networks by hand");
			}
			if (seen.contains(macs)) {
				throw new IOException(machines.get(seen.indexOf(macs)).host() + " and " + machine.host()
						+ " are the same machine, or have the same MAC addresses; name each machine once");
			}
			seen.add(macs);
		}
	}
}
