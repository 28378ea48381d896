package org.clusterwright.status.logs;

import java.io.IOException;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Lines of all logs of a {@link LogIndex} in the order of time: all, or those that a {@link LogView} has found. Never changes; a newer one comes from where this one came. Any thread may
 * ask, and all but {@link #line} answers from memory.
 */
public final class LogLines {
	private static final int LONGEST = 1 << 16;

	private final LineColumns columns;
	private final LineOrder all;
	/** Places in the list of all; null for all. */
	private final LineOrder found;

	LogLines(LineColumns columns, LineOrder all, LineOrder found) {
		this.columns = columns;
		this.all = all;
		this.found = found;
	}

	public int size() {
		return found == null ? all.size() : found.size();
	}

	/** Names this line as long as its index lives, wherever later ones move it: for bookmarks and selections. */
	public int number(int index) {
		return all.get(place(index));
	}

	/** Where the line stands among all lines. */
	public int place(int index) {
		return found == null ? index : found.get(index);
	}

	/** Where the line with this number stands, or would stand if it is not among these. */
	public int indexOf(int number) {
		long key = columns.key(number);
		int place = first(all.size(), i -> columns.key(all.get(i)) >= key);
		while (place < all.size() - 1 && all.get(place) != number && columns.key(all.get(place)) == key) {
			place++;
		}
		return found == null ? place : found.at(place);
	}

	/** The first line that is not before this time; {@link #size} where all are. */
	public int at(long time) {
		return first(size(), i -> time(i) >= time);
	}

	/** So many lines at the beginning are the same as in an older or newer list from the same place. */
	public int common(LogLines other) {
		int same = all.common(other.all);
		return found == null || other.found == null ? same : Math.min(found.common(other.found), Math.min(found.at(same), other.found.at(same)));
	}

	/** See {@link LogLine#time}; corrected by what is known of the host's clock. */
	public long time(int index) {
		return columns.time(number(index));
	}

	public Severity severity(int index) {
		int number = number(index);
		return Severity.of(columns.block(number).severity(LineColumns.row(number)));
	}

	public String host(int index) {
		return name(number(index)).host();
	}

	public String program(int index) {
		return name(number(index)).program();
	}

	/** Tells of something that happened to the cluster. */
	public boolean isEvent(int index) {
		return has(index, LineBlock.EVENT);
	}

	/** Marks a routine step in the history of a node or resource; see {@link EventRule#isStep}. */
	public boolean isStep(int index) {
		return has(index, LineBlock.STEP);
	}

	/** Not from the log: says that lines may be missing here. */
	public boolean isGap(int index) {
		return has(index, LineBlock.GAP);
	}

	private boolean has(int index, int flag) {
		int number = number(index);
		return columns.block(number).has(LineColumns.row(number), flag);
	}

	private LineNames.Name name(int number) {
		return columns.names().get(columns.block(number).name(LineColumns.row(number)));
	}

	/** The next line behind this one that is at least so bad; -1 where there is none. @param step 1 for forwards, -1 for backwards */
	public int next(int index, int step, Severity severity) {
		int at = index + step;
		while (at >= 0 && at < size() && !severity(at).isAtLeast(severity)) {
			at += step;
		}
		return at < size() ? at : -1;
	}

	/** The line with its text, read from where it lies. Of a log that was cut off since, the text is empty. */
	public LogLine line(int index) {
		int number = number(index);
		LineBlock block = columns.block(number);
		int row = LineColumns.row(number);
		byte[] text = {};
		try {
			text = block.text.read(block.start(row), Math.min(block.length(row), LONGEST));
		} catch (IOException e) {
			// Closed meanwhile, or the disk is gone: whoever looks at a line can do nothing about it, and sees that it is empty.
		}
		LineNames.Name name = name(number);
		return KeptLine.of(text, columns.time(number), name.host(), name.program(), severity(index));
	}

	/** How many lines there are in each of so many equal parts of a time, and how many of them are problems. */
	public Histogram histogram(long since, long until, int parts) {
		int[] lines = new int[parts];
		int[] problems = new int[parts];
		int index = at(since);
		for (int part = 0; part < parts; part++) {
			int end = part == parts - 1 ? at(until + 1) : at(since + (long) ((double) (until - since) * (part + 1) / parts));
			lines[part] = Math.max(end - index, 0);
			for (; index < end; index++) {
				problems[part] += severity(index).isProblem() ? 1 : 0;
			}
		}
		return new Histogram(since, until, lines, problems);
	}

	/** @param problems of the lines, those that are warnings or worse */
	public record Histogram(long since, long until, int[] lines, int[] problems) {
	}

	/** Hosts in the order in which they were first seen, of all lines of the index. */
	public List<String> hosts() {
		return columns.names().all().stream().map(LineNames.Name::host).distinct().toList();
	}

	/** Programs by name, of all lines of the index. */
	public List<String> programs() {
		return columns.names().all().stream().map(LineNames.Name::program).distinct().sorted().toList();
	}

	LineColumns columns() {
		return columns;
	}

	LineOrder all() {
		return all;
	}

	static int first(int size, IntPredicate reached) {
		int low = 0;
		int high = size;
		while (low < high) {
			int middle = low + high >>> 1;
			if (reached.test(middle)) {
				high = middle;
			} else {
				low = middle + 1;
			}
		}
		return low;
	}
}
