package org.clusterwright.status.logs;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.BiConsumer;

/**
 * The lines of logs that are still being written, merged by time as they come. Each log has a reading thread; a line waits for a moment, since the same second of another host may still be
 * on its way.
 */
public final class LiveLogs implements Closeable {
	private static final long WAIT_MILLIS = 500;
	/** Of lines that nobody has taken yet; then the readers wait, and with them the hosts. */
	private static final int MOST = 20_000;

	private record Arrived(KeptLine line, long number, long millis) {
		private static final Comparator<Arrived> ORDER = Comparator.<Arrived>comparingLong(a -> a.line.order()).thenComparingLong(Arrived::number);
	}

	private final PriorityQueue<Arrived> waiting = new PriorityQueue<>(Arrived.ORDER);
	private final List<LogReader> readers = new ArrayList<>();
	private final BiConsumer<String, IOException> failed;
	private long count;
	private int open;
	private boolean closed;

	/** @param failed told of logs that cannot be read any more, on their own thread */
	public LiveLogs(List<LogFile> files, BiConsumer<String, IOException> failed) {
		this.failed = failed;
		open = files.size();
		Stamp.Zone zone = new Stamp.Zone();
		for (LogFile file : files) {
			Thread.ofPlatform().daemon().name("log of " + file.name()).start(() -> read(file, zone));
		}
	}

	private void read(LogFile file, Stamp.Zone zone) {
		try (LogReader reader = new LogReader(file, zone, new Words())) {
			synchronized (this) {
				readers.add(reader);
			}
			while (reader.next() && put(KeptLine.of(reader))) {
				// The next one.
			}
		} catch (IOException e) {
			failed.accept(file.name(), e);
		} catch (InterruptedException e) {
			Thread.currentThread().interrupt();
		} finally {
			synchronized (this) {
				open--;
				notifyAll();
			}
		}
	}

	private synchronized boolean put(KeptLine line) throws InterruptedException {
		while (waiting.size() >= MOST && !closed) {
			wait();
		}
		waiting.add(new Arrived(line, count++, System.currentTimeMillis()));
		notifyAll();
		return !closed;
	}

	/** Waits for the next line; null when no log is open any more. */
	public synchronized LogLine next() throws InterruptedException {
		while (!closed) {
			Arrived first = waiting.peek();
			long left = first == null ? 0 : first.millis() + WAIT_MILLIS - System.currentTimeMillis();
			if (first != null && (left <= 0 || open == 0 || waiting.size() >= MOST)) {
				notifyAll();
				return waiting.poll().line();
			}
			if (first == null && open == 0) {
				return null;
			}
			wait(Math.max(left, 0));
		}
		return null;
	}

	/** A line can be taken without waiting. */
	public synchronized boolean isReady() {
		return !waiting.isEmpty() && waiting.peek().millis() + WAIT_MILLIS <= System.currentTimeMillis();
	}

	@Override
	public void close() throws IOException {
		List<LogReader> ending;
		synchronized (this) {
			closed = true;
			notifyAll();
			ending = List.copyOf(readers);
		}
		for (LogReader reader : ending) {
			reader.close();
		}
	}
}
