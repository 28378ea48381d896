package org.clusterwright.status.logs;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.function.Supplier;

import org.clusterwright.remote.BlockInput;

/** The text of one log: its own file where it has a plain one, else a copy that is deleted at the end. Read, not mapped: a log that is truncated under a mapping breaks its reader. */
final class LogText implements Closeable {
	private final FileChannel channel;
	private final boolean copy;
	/** Where lines begin that say what is missing. */
	private final Queue<Long> gaps = new ArrayDeque<>();

	private LogText(FileChannel channel, boolean copy) {
		this.channel = channel;
		this.copy = copy;
	}

	static LogText of(LogFile file) throws IOException {
		if (file.plain().isPresent()) {
			return new LogText(FileChannel.open(file.plain().get(), StandardOpenOption.READ), false);
		}
		Path spill = Files.createTempFile("clusterwright-log", "");
		return new LogText(FileChannel.open(spill, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE), true);
	}

	/** What is read of the stream can be read here again. @param gap the line that says that others are missing */
	InputStream keep(InputStream in, Supplier<String> gap) {
		return copy ? new Keeping(in, gap) : in;
	}

	/** Whether the line that begins here says that something is missing; asked from the beginning to the end. */
	boolean isGap(long begin) {
		while (!gaps.isEmpty() && gaps.peek() < begin) {
			gaps.poll();
		}
		return !gaps.isEmpty() && gaps.peek() == begin;
	}

	/** Fewer bytes than asked for where the file was cut off since. */
	byte[] read(long from, int length) throws IOException {
		ByteBuffer buffer = ByteBuffer.allocate(length);
		// A thread that was interrupted would close the file for all others.
		boolean interrupted = Thread.interrupted();
		try {
			while (buffer.hasRemaining() && channel.read(buffer, from + buffer.position()) >= 0) {
				// The rest.
			}
		} finally {
			if (interrupted) {
				Thread.currentThread().interrupt();
			}
		}
		return buffer.hasRemaining() ? Arrays.copyOf(buffer.array(), buffer.position()) : buffer.array();
	}

	@Override
	public void close() throws IOException {
		channel.close();
	}

	private final class Keeping extends BlockInput {
		private final InputStream in;
		private final Supplier<String> gap;
		private byte[] next = {};
		private int at;
		private long written;
		private boolean inLine;

		Keeping(InputStream in, Supplier<String> gap) {
			this.in = in;
			this.gap = gap;
		}

		@Override
		public int read(byte[] data, int from, int length) throws IOException {
			int read = at < next.length ? 0 : in.read(data, from, length);
			if (in instanceof JournalText followed && followed.takeGap()) {
				putBefore(data, from, Math.max(read, 0));
			}
			if (at < next.length) {
				read = Math.min(length, next.length - at);
				System.arraycopy(next, at, data, from, read);
				at += read;
			}
			if (read > 0) {
				for (ByteBuffer left = ByteBuffer.wrap(data, from, read); left.hasRemaining();) {
					channel.write(left);
				}
				written += read;
				inLine = data[from + read - 1] != '\n';
			}
			return read;
		}

		/** The line of ours, and then what was read. */
		private void putBefore(byte[] data, int from, int read) {
			int begin = inLine ? 1 : 0;
			byte[] missing = gap.get().getBytes(StandardCharsets.UTF_8);
			next = new byte[begin + missing.length + 1 + read];
			next[0] = '\n';
			System.arraycopy(missing, 0, next, begin, missing.length);
			next[begin + missing.length] = '\n';
			System.arraycopy(data, from, next, begin + missing.length + 1, read);
			gaps.add(written + begin);
			at = 0;
		}

		@Override
		public void close() throws IOException {
			in.close();
		}
	}
}
