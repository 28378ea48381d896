package org.clusterwright.status.readiness;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

import org.clusterwright.core.probes.ReadinessScript;
import org.clusterwright.remote.HostLink;
import org.clusterwright.remote.SshProcess;

/** Keeps the script running on a node for both rounds, as root if the login allows that. */
final class LinkExchange implements ReadinessCheck.Exchange, AutoCloseable {
	private static final int MOST_BYTES = 16 << 20;
	private static final String END = "\n" + NodeReadiness.LAST_ROW + "\n";

	private final HostLink link;
	private final BlockingQueue<String> answers = new ArrayBlockingQueue<>(2);
	private volatile SshProcess process;

	LinkExchange(HostLink link) {
		this.link = link;
	}

	@Override
	public String answer(String request) throws IOException {
		byte[] program = process == null ? ReadinessScript.program() : new byte[0];
		if (process == null) {
			process = link.connection().runAsRoot(ReadinessScript.launcher(), List.of("readiness"), new Collector());
			Thread.ofPlatform().daemon().name("readiness").start(this::awaitExit);
		}
		// Writing to a frozen node blocks.
		Thread.ofPlatform().daemon().name("readiness").start(() -> send(program, request + "\n"));
		try {
			String answer = answers.poll(ReadinessCheck.ROUND.toSeconds(), TimeUnit.SECONDS);
			if (answer == null) {
				throw new IOException("the node gave no answer in " + ReadinessCheck.ROUND.toSeconds() + " s");
			}
			return answer;
		} catch (InterruptedException e) {
			close();
			throw new InterruptedIOException("cancelled");
		}
	}

	private void send(byte[] program, String text) {
		try {
			process.input().write(program);
			process.input().write(text.getBytes(StandardCharsets.UTF_8));
			process.input().flush();
		} catch (IOException e) {
			// The command has ended without reading, and may have said why.
		}
	}

	private void awaitExit() {
		try {
			process.waitFor();
			answers.offer("");
		} catch (InterruptedException e) {
			Thread.currentThread().interrupt();
		}
	}

	@Override
	public void close() {
		if (process != null) {
			process.close();
		}
	}

	/** It never fails, because that would end the whole connection. */
	private final class Collector extends ByteArrayOutputStream {
		@Override
		public synchronized void write(byte[] data, int from, int length) {
			super.write(data, from, Math.min(length, MOST_BYTES - count));
			int tail = Math.min(count, END.length());
			if (count == MOST_BYTES || new String(buf, count - tail, tail, StandardCharsets.UTF_8).equals(END)) {
				answers.offer(toString(StandardCharsets.UTF_8));
				reset();
			}
		}
	}
}
