package org.clusterwright.practice;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** A running script whose output can be waited for in a way that an interrupt ends. */
final class Script {
	private static final int KEPT_LINES = 6;

	private final Process process;
	/** An empty element marks the end. */
	private final BlockingQueue<Optional<String>> lines = new LinkedBlockingQueue<>();
	private final Deque<String> last = new ArrayDeque<>();

	Script(List<String> command) throws IOException {
		process = new ProcessBuilder(command).directory(new File("/")).redirectErrorStream(true).start();
		Thread.ofPlatform().daemon().name("practice output").start(this::read);
	}

	private void read() {
		try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
			for (String line = output.readLine(); line != null; line = output.readLine()) {
				lines.add(Optional.of(line));
			}
		} catch (IOException e) {
			lines.add(Optional.ofNullable(e.getMessage()));
		}
		lines.add(Optional.empty());
	}

	long pid() {
		return process.pid();
	}

	/** The next line of output; absent at its end. */
	Optional<String> nextLine() throws InterruptedIOException {
		try {
			Optional<String> line = lines.take();
			line.ifPresent(last::add);
			if (last.size() > KEPT_LINES) {
				last.removeFirst();
			}
			return line;
		} catch (InterruptedException e) {
			throw cancelled();
		}
	}

	/** The lines that were read last, which usually say why it failed. */
	String lastLines() {
		return String.join("\n", last);
	}

	void tell(String line) throws IOException {
		process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
		process.getOutputStream().flush();
	}

	/** Waits for the end, whatever happens, and returns the output that has not been read. */
	String finish() {
		process.onExit().join();
		StringBuilder output = new StringBuilder();
		boolean interrupted = Thread.interrupted();
		try {
			for (Optional<String> line = nextLine(); line.isPresent(); line = nextLine()) {
				output.append(line.get()).append('\n');
			}
		} catch (InterruptedIOException e) {
			interrupted = true;
		}
		if (interrupted) {
			Thread.currentThread().interrupt();
		}
		return output.toString();
	}

	/** Kills what the script has started, and asks the script itself to end, so that it can clean up. */
	void stop() {
		List<ProcessHandle> started = process.descendants().toList();
		process.destroy();
		started.forEach(ProcessHandle::destroyForcibly);
		process.onExit().join();
	}

	/** Keeps the thread's interrupt for the callers further up. */
	static InterruptedIOException cancelled() {
		Thread.currentThread().interrupt();
		return new InterruptedIOException("canceled");
	}
}
