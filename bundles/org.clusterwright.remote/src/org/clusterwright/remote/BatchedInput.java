package org.clusterwright.remote;

import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.locks.LockSupport;

/**
 * Reads a flood in batches, as a NIC coalesces interrupts. A pty delivers output in small packets, and waking up for each costs more than drawing them.
 * Occasional packets, such as the echo of a key, are never delayed.
 */
final class BatchedInput extends FilterInputStream {
	private static final int BUFFER = 128 << 10;
	private static final int SMALL = 8 << 10;
	/** So many small reads in quick succession make a flood. */
	private static final int STREAK = 32;
	private static final long PAUSE_NANOS = 1_000_000;

	private int streak;

	private BatchedInput(InputStream socket) {
		super(socket);
	}

	static InputStream of(InputStream socket) {
		return new BufferedInputStream(new BatchedInput(socket), BUFFER);
	}

	@Override
	public int read(byte[] data, int from, int length) throws IOException {
		boolean flood = streak >= STREAK;
		if (flood) {
			LockSupport.parkNanos(PAUSE_NANOS);
		}
		long start = System.nanoTime();
		int count = in.read(data, from, length);
		boolean prompt = System.nanoTime() - start < PAUSE_NANOS;
		// Pausing stops paying when it gathers little, as in an exchange of requests and replies, or more than the buffer takes.
		boolean continues = flood ? count >= SMALL && count < length : count < SMALL;
		streak = prompt && continues ? Math.min(streak + 1, STREAK) : 0;
		return count;
	}
}
