package org.clusterwright.status.logs;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** The lines of several logs in the order of their times. Only one block of each is in memory. */
public final class MergedLogs implements Closeable {
	private record Source(LogReader reader, int place) {
		private static final Comparator<Source> ORDER = Comparator.<Source>comparingLong(s -> s.reader.order()).thenComparingInt(Source::place);
	}

	private final PriorityQueue<Source> others = new PriorityQueue<>(Source.ORDER);
	private final BiConsumer<String, IOException> failed;
	private final Map<String, Long> unread = new TreeMap<>();
	private Source current;

	/**
	 * @param failed told of logs that cannot be read to their end; the others go on
	 */
	public MergedLogs(List<LogFile> files, BiConsumer<String, IOException> failed) {
		this.failed = failed;
		Stamp.Zone zone = new Stamp.Zone();
		Words words = new Words();
		for (LogFile file : files) {
			try {
				Source source = new Source(new LogReader(file, zone, words), others.size());
				if (advance(source)) {
					others.add(source);
				}
			} catch (IOException e) {
				failed.accept(file.name(), e);
			}
		}
	}

	/** Goes to the next line; false at the end of all logs. */
	public boolean next() {
		if (current != null && !advance(current)) {
			current = null;
		}
		Source head = others.peek();
		if (head != null && (current == null || head.reader.order() < current.reader.order())) {
			others.poll();
			if (current != null) {
				others.add(current);
			}
			current = head;
		}
		return current != null;
	}

	/** The current line, until {@link #next}. */
	public LogLine line() {
		return current.reader;
	}

	/**
	 * By the name of each log that has been read and has any, the number of lines that could not be split into program
	 * and message. Blank lines, the indented rest of a message and the journal's marks do not count, nor does a line of
	 * an application's log that has a time and a severity.
	 */
	public Map<String, Long> unread() {
		return new TreeMap<>(unread);
	}

	private boolean advance(Source source) {
		try {
			if (source.reader.next()) {
				return true;
			}
		} catch (IOException e) {
			failed.accept(source.reader.file().name(), e);
		}
		close(source);
		return false;
	}

	private void close(Source source) {
		if (source.reader.unread() > 0) {
			unread.merge(source.reader.file().name(), source.reader.unread(), Long::sum);
		}
		try {
			source.reader.close();
		} catch (IOException e) {
			failed.accept(source.reader.file().name(), e);
		}
	}

	@Override
	public void close() {
		List<Source> open = new ArrayList<>(others);
		others.clear();
		if (current != null) {
			open.add(current);
			current = null;
		}
		open.forEach(this::close);
	}
}
