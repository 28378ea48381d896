package org.clusterwright.remote;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.util.concurrent.TimeUnit;

/** Passes bytes from one thread to another. Reading times out as it does on a socket; the JDK's pipe cannot. */
final class TimedPipe extends BlockInput {
	private final byte[] buffer = new byte[1 << 18];
	private int start;
	private int size;
	private int timeoutMillis;
	private boolean isClosed;

	/** Zero means no limit. */
	synchronized void setTimeout(int millis) {
		timeoutMillis = millis;
	}

	/** Writing waits while the pipe is full. After closing, the reader still gets what was written. */
	OutputStream input() {
		return new OutputStream() {
			@Override
			public void write(int b) throws IOException {
				put(new byte[] {(byte) b}, 0, 1);
			}

			@Override
			public void write(byte[] data, int from, int length) throws IOException {
				put(data, from, length);
			}

			@Override
			public void close() {
				TimedPipe.this.close();
			}
		};
	}

	private synchronized void put(byte[] data, int from, int length) throws IOException {
		for (int done = 0; done < length;) {
			while (size == buffer.length && !isClosed) {
				await(Long.MAX_VALUE);
			}
			if (isClosed) {
				throw new IOException("the connection is closed");
			}
			int end = (start + size) % buffer.length;
			int count = Math.min(length - done, Math.min(buffer.length - size, buffer.length - end));
			System.arraycopy(data, from + done, buffer, end, count);
			size += count;
			done += count;
			notifyAll();
		}
	}

	@Override
	public synchronized int read(byte[] data, int from, int length) throws IOException {
		long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
		while (size == 0 && !isClosed) {
			long left = timeoutMillis == 0 ? Long.MAX_VALUE : deadline - System.nanoTime();
			if (left <= 0) {
				throw new SocketTimeoutException("Read timed out");
			}
			await(left);
		}
		if (size == 0) {
			return -1;
		}
		int count = Math.min(length, Math.min(size, buffer.length - start));
		System.arraycopy(buffer, start, data, from, count);
		start = (start + count) % buffer.length;
		size -= count;
		notifyAll();
		return count;
	}

	private void await(long nanos) throws InterruptedIOException {
		try {
			TimeUnit.NANOSECONDS.timedWait(this, nanos);
		} catch (InterruptedException e) {
			throw new InterruptedIOException("cancelled");
		}
	}

	@Override
	public synchronized void close() {
		isClosed = true;
		notifyAll();
	}
}
