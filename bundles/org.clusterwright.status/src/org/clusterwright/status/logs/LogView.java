package org.clusterwright.status.logs;

import java.io.Closeable;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;

/** Those lines of an index that a filter accepts. All cores search; the first lines are there at once, and later ones follow as the logs grow. */
public final class LogView implements Closeable {
	private static final long PAUSE_NANOS = 50_000_000;
	private static final int CORES = Runtime.getRuntime().availableProcessors();

	private final LogIndex index;
	private final LogFilter filter;
	private final Runnable changed;
	private final ExecutorService searches;
	private final Runnable grown = this::search;
	/** Of each block, a bit for each line that is wanted, and how many lines were tried. */
	private long[][] wanted = {};
	private volatile AtomicIntegerArray tried = new AtomicIntegerArray(0);
	/** The list in which places were found, and how far. */
	private LogLines base;
	private int looked;
	private LineOrder places = LineOrder.EMPTY;
	private long published;
	private boolean searching;
	private boolean again;
	private volatile boolean closed;
	private volatile boolean busy = true;
	private volatile LogLines lines;

	LogView(LogIndex index, LogFilter filter, Runnable changed, ExecutorService searches) {
		this.index = index;
		this.filter = filter;
		this.changed = changed;
		this.searches = searches;
		this.base = index.lines();
		this.lines = new LogLines(base.columns(), base.all(), LineOrder.EMPTY);
		index.addListener(grown);
		search();
	}

	/** What has been found so far. */
	public LogLines lines() {
		return lines;
	}

	/** Older lines than the newest of the index are still being searched. */
	public boolean isBusy() {
		return busy;
	}

	/** Part of the lines that have been searched, 0 to 1. */
	public double progress() {
		AtomicIntegerArray counts = tried;
		long sum = 0;
		for (int i = 0; i < counts.length(); i++) {
			sum += counts.get(i);
		}
		return Math.min(sum / Math.max(index.lines().size(), 1.0), 1);
	}

	private synchronized void search() {
		again = true;
		if (!searching && !closed) {
			searching = true;
			try {
				searches.execute(this::run);
			} catch (RejectedExecutionException e) {
				// The index was closed.
				closed = true;
			}
		}
	}

	private void run() {
		while (isWanted()) {
			LogLines newest = index.lines();
			try {
				search(newest);
			} catch (InterruptedException e) {
				Thread.currentThread().interrupt();
				closed = true;
			} catch (RejectedExecutionException e) {
				// The index was closed.
				closed = true;
			}
		}
	}

	private synchronized boolean isWanted() {
		searching = again && !closed;
		again = false;
		return searching;
	}

	private void search(LogLines newest) throws InterruptedException {
		Round round = new Round(newest, prepare(newest));
		for (int helpers = Math.min(round.open.length, CORES) - 1; helpers > 0; helpers--) {
			searches.execute(round::help);
		}
		LineTest test = round.test();
		while (round.work(test)) {
			if (System.nanoTime() - published > PAUSE_NANOS) {
				publish(newest);
				changed.run();
			}
		}
		// Helpers that have not begun are not waited for: those of another view may be in their place.
		round.finished.await();
		if (!closed) {
			publish(newest);
			busy = index.lines() != newest;
			changed.run();
		}
	}

	/** The blocks that have lines to try, those with the first lines first. */
	private Integer[] prepare(LogLines newest) {
		LineColumns columns = newest.columns();
		LineBlock[] blocks = columns.blocks();
		AtomicIntegerArray counts = new AtomicIntegerArray(blocks.length);
		if (Arrays.equals(columns.ahead(), base.columns().ahead()) || filter.since() == Long.MIN_VALUE && filter.until() == Long.MAX_VALUE) {
			for (int i = 0; i < tried.length(); i++) {
				counts.set(i, tried.get(i));
			}
		} else {
			// The clock of a host was corrected, and others are in the time that is wanted.
			wanted = new long[0][];
			places = LineOrder.EMPTY;
			looked = 0;
		}
		int known = wanted.length;
		wanted = Arrays.copyOf(wanted, blocks.length);
		for (int i = known; i < blocks.length; i++) {
			wanted[i] = new long[LineBlock.SIZE / Long.SIZE];
		}
		tried = counts;
		return IntStream.range(0, blocks.length).filter(i -> blocks[i].count() > counts.get(i)).boxed().sorted(Comparator.comparingLong(i -> blocks[i].time(0))).toArray(Integer[]::new);
	}

	/** Goes on where it stopped, as far as lines were tried. */
	private void publish(LogLines newest) {
		LineOrder all = newest.all();
		looked = Math.min(looked, all.common(base.all()));
		base = newest;
		int kept = places.at(looked);
		int[] found = new int[64];
		int count = 0;
		for (; looked < all.size(); looked++) {
			int line = all.get(looked);
			int block = line >>> LineBlock.BITS;
			int row = LineColumns.row(line);
			if (row >= tried.get(block)) {
				break;
			}
			if ((wanted[block][row / Long.SIZE] & 1L << row) != 0) {
				found = count == found.length ? Arrays.copyOf(found, count * 2) : found;
				found[count++] = looked;
			}
		}
		places = places.followed(kept, found, count);
		lines = new LogLines(newest.columns(), all, places);
		published = System.nanoTime();
	}

	/** One way through all lines that are new. */
	private final class Round {
		private final LineColumns columns;
		private final Integer[] open;
		private final AtomicInteger next = new AtomicInteger();
		private final CountDownLatch finished;

		Round(LogLines newest, Integer[] open) {
			this.columns = newest.columns();
			this.open = open;
			this.finished = new CountDownLatch(open.length);
		}

		LineTest test() {
			return new LineTest(filter, columns, () -> closed);
		}

		void help() {
			LineTest test = test();
			while (work(test)) {
				// The next block.
			}
		}

		/** Searches the next block; false where there is none. */
		boolean work(LineTest test) {
			int at = next.getAndIncrement();
			if (at >= open.length) {
				return false;
			}
			try {
				int block = open[at];
				int from = tried.get(block);
				int to = columns.blocks()[block].count();
				BitSet found = closed ? new BitSet() : test.find(block, from, to);
				long[] bits = wanted[block];
				for (int row = found.nextSetBit(from); row >= 0; row = found.nextSetBit(row + 1)) {
					bits[row / Long.SIZE] |= 1L << row;
				}
				tried.set(block, to);
			} finally {
				finished.countDown();
			}
			return true;
		}
	}

	/** Ends the search. */
	@Override
	public void close() {
		closed = true;
		index.removeListener(grown);
	}
}
