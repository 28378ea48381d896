package org.clusterwright.remote;

import com.jcraft.jsch.ChannelExec;
import com.jcraft.jsch.JSchException;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** What a command on a host writes. At its end a failure of the command is one of the stream, so that half an answer is not taken for a whole one. */
final class CommandOutput extends FilterInputStream {
	private static final int MOST_COMPLAINTS = 2000;
	private static final int LONGEST_LINE = 16 << 20;

	private final ChannelExec channel;
	private final ByteArrayOutputStream complaints = new ByteArrayOutputStream() {
		@Override
		public synchronized void write(byte[] data, int from, int length) {
			super.write(data, from, Math.min(length, MOST_COMPLAINTS - Math.min(size(), MOST_COMPLAINTS)));
		}
	};
	private final Duration patience;
	private volatile boolean timedOut;
	private boolean judged;
	private long lineLength;

	CommandOutput(ChannelExec channel, Duration patience, Optional<String> password) throws IOException, JSchException {
		super(channel.getInputStream());
		this.channel = channel;
		this.patience = patience;
		channel.setErrStream(complaints);
		OutputStream input = password.isPresent() ? channel.getOutputStream() : OutputStream.nullOutputStream();
		channel.connect();
		Sudo.send(password, input);
	}

	@Override
	public int read() throws IOException {
		byte[] one = new byte[1];
		return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
	}

	@Override
	public int read(byte[] data, int from, int length) throws IOException {
		CompletableFuture<Void> answered = new CompletableFuture<>();
		if (!patience.isZero() && available() == 0) {
			// Keep-alives do not help here: sshd answers them while the command hangs.
			answered.orTimeout(patience.toMillis(), TimeUnit.MILLISECONDS).exceptionallyAsync(timeout -> {
				timedOut = true;
				channel.disconnect();
				return null;
			});
		}
		try {
			int read = super.read(data, from, length);
			if (read < 0 && timedOut) {
				// Our own disconnect ends the command's input, and it may then exit as if all were well.
				throw new IOException("the command was stopped");
			}
			judge(read);
			limitLine(data, from, read);
			return read;
		} catch (IOException e) {
			throw timedOut ? new IOException("logged in, but no response for " + patience.toSeconds() + " s", e) : e;
		} finally {
			answered.complete(null);
		}
	}

	/** Patience alone would wait forever for a line that keeps coming. A followed log has no end to wait for. */
	private void limitLine(byte[] data, int from, int count) throws IOException {
		int rest = 0;
		while (rest < count && data[from + count - rest - 1] != '\n') {
			rest++;
		}
		lineLength = rest < count ? rest : lineLength + rest;
		if (lineLength > LONGEST_LINE && !patience.isZero()) {
			close();
			throw new IOException("a line was cut after " + (LONGEST_LINE >> 20) + " MiB, and the rest was not read");
		}
	}

	private void judge(int read) throws IOException {
		if (read >= 0 || judged) {
			return;
		}
		judged = true;
		try {
			while (!channel.isClosed()) {
				TimeUnit.MILLISECONDS.sleep(10);
			}
		} catch (InterruptedException e) {
			Thread.currentThread().interrupt();
			throw new IOException("cancelled", e);
		}
		if (channel.getExitStatus() != 0) {
			String said = complaints.toString(StandardCharsets.UTF_8).strip();
			throw new IOException(channel.getExitStatus() < 0 ? "the connection was lost" : said.isEmpty() ? "the command failed with exit code " + channel.getExitStatus() : said);
		}
	}

	@Override
	public void close() throws IOException {
		channel.disconnect();
		super.close();
	}
}
