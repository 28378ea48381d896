package org.clusterwright.status.logs;

import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;

/**
 * The lines of any number of logs as one list in the order of time, which grows while they are read. Millions of lines need 16 bytes of memory each; their text stays in its file, or goes
 * to one that is deleted at the end.
 */
public final class LogIndex implements Closeable {
	private static final long PAUSE_MILLIS = 100;
	/** A line that came just before the thread began to wait is seen after so long. */
	private static final long IDLE_MILLIS = 500;
	/** Sorting gets so much of the time at most while logs are read. */
	private static final int SHARE = 8;
	private static final int CORES = Runtime.getRuntime().availableProcessors();

	private final EventRules rules = EventRules.ours();
	private final Stamp.Zone zone = new Stamp.Zone();
	private final LineNames names = new LineNames();
	private final ExecutorService files = Executors.newFixedThreadPool(CORES, daemon("reads logs"));
	private final ExecutorService searches = Executors.newFixedThreadPool(CORES, daemon("searches logs"));
	private final List<LogSource> sources = new CopyOnWriteArrayList<>();
	private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
	private final Map<String, Long> ahead = new HashMap<>();
	private LineBlock[] blocks = new LineBlock[16];
	private int blockCount;
	/** Of each block, how many of its lines are in the list. Of the sorting thread. */
	private int[] taken = {};
	private boolean resort;
	private boolean sorting;
	private boolean closed;
	private int reading;
	/** A log came after this round of sorting began. It may be read to its end before the round is over. */
	private boolean newSource;
	/** The sorting thread sleeps until a line comes. */
	private volatile boolean idle;
	private volatile LogLines lines = new LogLines(new LineColumns(new LineBlock[0], names, new long[0]), LineOrder.EMPTY, null);

	private static ThreadFactory daemon(String name) {
		return Thread.ofPlatform().daemon().name(name).factory();
	}

	/** Begins to read a log that has an end. A closed index reads nothing. */
	public LogSource add(LogFile file) {
		return source(file, sources.size(), files);
	}

	/** Begins to read a log that is still written; closing the source ends that. */
	public LogSource follow(LogFile file) {
		return source(file, Integer.MAX_VALUE, Thread.ofPlatform().daemon().name("follows " + file.name())::start);
	}

	/** Adds text that somebody pasted. */
	public LogSource add(String name, String text) {
		Instant now = Instant.now();
		return add(new LogFile(name, now, Stamp.wallClock(now), name, () -> new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8))));
	}

	private synchronized LogSource source(LogFile file, int rank, Executor reader) {
		LogSource source = new LogSource(file, rank, this);
		// A view can be closed while another thread still lists its files.
		if (closed) {
			return source;
		}
		sources.add(source);
		reading++;
		newSource = true;
		reader.execute(() -> read(source));
		if (!sorting) {
			sorting = true;
			Thread.ofPlatform().daemon().name("sorts logs").start(this::sort);
		}
		return source;
	}

	private void read(LogSource source) {
		try {
			source.read();
		} finally {
			synchronized (this) {
				reading--;
				notifyAll();
			}
		}
	}

	public List<LogSource> sources() {
		return List.copyOf(sources);
	}

	/** All lines so far. */
	public LogLines lines() {
		return lines;
	}

	/** Told on a thread of the index when {@link #lines} has changed, at most ten times a second. */
	public void addListener(Runnable changed) {
		listeners.add(changed);
	}

	public void removeListener(Runnable changed) {
		listeners.remove(changed);
	}

	/** Finds lines, and goes on with those that come. @param changed told on any thread when the view's lines have changed */
	public LogView view(LogFilter filter, Runnable changed) {
		return new LogView(this, filter, changed, searches);
	}

	/** Waits until all logs that have an end are read and in the list. */
	public synchronized void await() throws InterruptedException {
		while (sorting && !closed) {
			wait();
		}
	}

	/** By how much the clock of each host is ahead of the others, in milliseconds; only those that are corrected, by their short names. */
	public synchronized Map<String, Long> clocks() {
		return Map.copyOf(ahead);
	}

	/** Corrects the times of a host's lines, whose clock is ahead by so much: as {@link LogClocks} guesses, a connection has measured, or the user knows. */
	public synchronized void setClock(String host, long millis) {
		Long before = millis == 0 ? ahead.remove(LogStories.shortName(host)) : ahead.put(LogStories.shortName(host), millis);
		if (millis != (before == null ? 0 : before)) {
			resort = true;
			if (!sorting) {
				sorting = true;
				Thread.ofPlatform().daemon().name("sorts logs").start(this::sort);
			}
			notifyAll();
		}
	}

	LineNames names() {
		return names;
	}

	Stamp.Zone zone() {
		return zone;
	}

	EventRules rules() {
		return rules;
	}

	/** A log has another line. */
	void grown() {
		if (idle) {
			synchronized (this) {
				idle = false;
				notifyAll();
			}
		}
	}

	/** A place for the next lines of a log. */
	synchronized LineBlock begin(LogText text, int rank, long at) {
		if (blockCount == blocks.length) {
			blocks = Arrays.copyOf(blocks, blockCount * 2);
		}
		LineBlock block = new LineBlock(text, rank, at);
		blocks[blockCount++] = block;
		return block;
	}

	/** Brings new lines into the list, until all logs are read. */
	private void sort() {
		boolean all;
		do {
			synchronized (this) {
				all = reading == 0 || closed;
				newSource = false;
			}
			long begin = System.nanoTime();
			boolean changed = sortNew();
			if (changed) {
				listeners.forEach(Runnable::run);
			}
			if (!all) {
				pause(changed ? Math.max(PAUSE_MILLIS, (System.nanoTime() - begin) / 1_000_000 * SHARE) : IDLE_MILLIS, !changed);
			}
		} while (!isDone(all));
	}

	/** @param all no log was being read when the list was made */
	private synchronized boolean isDone(boolean all) {
		sorting = !all || (newSource || resort) && !closed;
		notifyAll();
		return !sorting;
	}

	/** @param forLine ends with the next line */
	private synchronized void pause(long millis, boolean forLine) {
		idle = forLine;
		long end = System.nanoTime() + millis * 1_000_000;
		try {
			for (long left = millis; left > 0 && reading > 0 && !closed && !resort && idle == forLine; left = (end - System.nanoTime()) / 1_000_000) {
				wait(left);
			}
		} catch (InterruptedException e) {
			Thread.currentThread().interrupt();
		}
		idle = false;
	}

	private boolean sortNew() {
		LineColumns columns;
		int[] counts;
		boolean again;
		synchronized (this) {
			again = resort;
			resort = false;
			counts = new int[blockCount];
			for (int i = 0; i < blockCount; i++) {
				counts[i] = blocks[i].count();
			}
			long[] corrections = new long[ahead.isEmpty() ? 0 : names.count()];
			for (int i = 1; i < corrections.length; i++) {
				corrections[i] = ahead.getOrDefault(LogStories.shortName(names.get(i).host()), 0L);
			}
			columns = new LineColumns(Arrays.copyOf(blocks, blockCount), names, corrections);
		}
		int[] added = added(columns, counts, again);
		if (added.length == 0 && !again) {
			return false;
		}
		columns.sort(added);
		LineOrder before = again ? LineOrder.EMPTY : lines.all();
		long first = added.length == 0 ? 0 : columns.key(added[0]);
		int kept = LogLines.first(before.size(), i -> columns.key(before.get(i)) > first);
		int[] tail = merged(columns, before, kept, added);
		lines = new LogLines(columns, before.followed(kept, tail, tail.length), null);
		return true;
	}

	/** The lines that are not in the list yet, those of each log behind each other. */
	private int[] added(LineColumns columns, int[] counts, boolean all) {
		taken = Arrays.copyOf(taken, counts.length);
		Integer[] byLog = new Integer[counts.length];
		int count = 0;
		for (int i = 0; i < counts.length; i++) {
			byLog[i] = i;
			taken[i] = all ? 0 : taken[i];
			count += counts[i] - taken[i];
		}
		Arrays.sort(byLog, Comparator.comparingInt(i -> columns.blocks()[i].rank));
		int[] added = new int[count];
		int at = 0;
		for (int block : byLog) {
			for (int row = taken[block]; row < counts[block]; row++) {
				added[at++] = block << LineBlock.BITS | row;
			}
			taken[block] = counts[block];
		}
		return added;
	}

	private static int[] merged(LineColumns columns, LineOrder before, int kept, int[] added) {
		if (kept == before.size()) {
			return added;
		}
		int[] tail = new int[before.size() - kept + added.length];
		int one = kept;
		int two = 0;
		for (int at = 0; at < tail.length; at++) {
			boolean old = two == added.length || one < before.size() && columns.key(before.get(one)) <= columns.key(added[two]);
			tail[at] = old ? before.get(one++) : added[two++];
		}
		return tail;
	}

	@Override
	public void close() throws IOException {
		synchronized (this) {
			closed = true;
			notifyAll();
		}
		files.shutdownNow();
		searches.shutdownNow();
		for (LogSource source : sources) {
			source.close();
			source.forget();
		}
	}
}
