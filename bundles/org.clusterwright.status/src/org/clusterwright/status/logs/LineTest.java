package org.clusterwright.status.logs;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;

/** Tries the lines of a block against a filter, One thread at a time. */
final class LineTest {
	private static final int AT_ONCE = 1 << 20;

	private final LogFilter filter;
	private final LineColumns columns;
	private final BooleanSupplier cancelled;
	private final ByteSearch bytes;
	private final Matcher matcher;
	private boolean[] named = {};

	LineTest(LogFilter filter, LineColumns columns, BooleanSupplier cancelled) {
		this.filter = filter;
		this.columns = columns;
		this.cancelled = cancelled;
		this.bytes = filter.text().flatMap(ByteSearch::of).orElse(null);
		this.matcher = bytes == null ? filter.text().map(p -> p.matcher("")).orElse(null) : null;
	}

	/** The rows that are wanted. */
	BitSet find(int number, int from, int to) {
		LineBlock block = columns.blocks()[number];
		BitSet found = new BitSet(to);
		for (int row = from; row < to && !cancelled.getAsBoolean();) {
			int end = row + 1;
			while (end < to && block.start(end) + block.length(end) - block.start(row) <= AT_ONCE) {
				end++;
			}
			if (fit(number, row, end, found) && filter.text().isPresent()) {
				search(block, row, end, text(block, row, end), found);
			}
			row = end;
		}
		return found;
	}

	private static byte[] text(LineBlock block, int from, int to) {
		try {
			return block.text.read(block.start(from), (int) (block.start(to - 1) - block.start(from)) + block.length(to - 1));
		} catch (IOException e) {
			// What cannot be read any more is not found.
			return new byte[0];
		}
	}

	/** By columns alone. */
	private boolean fit(int number, int from, int to, BitSet found) {
		LineBlock block = columns.blocks()[number];
		boolean always = filter.since() == Long.MIN_VALUE && filter.until() == Long.MAX_VALUE;
		boolean any = false;
		for (int row = from; row < to; row++) {
			if (block.severity(row) <= filter.severity().ordinal() && (!filter.events() || block.has(row, LineBlock.EVENT)) && isNamed(block.name(row)) && (always || isThen(columns.time(number << LineBlock.BITS | row)))) {
				found.set(row);
				any = true;
			}
		}
		return any;
	}

	private boolean isThen(long time) {
		return time >= filter.since() && time <= filter.until();
	}

	private boolean isNamed(int name) {
		if (name >= named.length) {
			LineNames names = columns.names();
			named = new boolean[names.count()];
			for (int i = 0; i < named.length; i++) {
				named[i] = filter.isFrom(names.get(i).host(), names.get(i).program());
			}
		}
		return named[name];
	}

	private void search(LineBlock block, int from, int to, byte[] text, BitSet found) {
		if (bytes == null) {
			for (int row = found.nextSetBit(from); row >= 0 && row < to; row = found.nextSetBit(row + 1)) {
				int begin = (int) (block.start(row) - block.start(from));
				found.set(row, begin < text.length && matches(text, begin, Math.min(begin + block.length(row), text.length)));
			}
			return;
		}
		int row = from;
		for (int hit = bytes.find(text, 0, text.length); hit >= 0 && row < to;) {
			int first = row;
			while (row < to - 1 && block.start(row + 1) - block.start(from) <= hit) {
				row++;
			}
			found.clear(first, row);
			row++;
			hit = row < to ? bytes.find(text, (int) Math.min(block.start(row) - block.start(from), text.length), text.length) : -1;
		}
		found.clear(row, to);
	}

	private boolean matches(byte[] text, int from, int to) {
		int end = to;
		while (end > from && (text[end - 1] == '\n' || text[end - 1] == '\r')) {
			end--;
		}
		try {
			return matcher.reset(new Watched(new String(text, from, end - from, StandardCharsets.UTF_8), cancelled)).find();
		} catch (CancelledSearch | StackOverflowError e) {
			// A pattern that tries all ways through a long line: it is not found there.
			return false;
		}
	}

	private static final class CancelledSearch extends RuntimeException {
		private static final long serialVersionUID = 1;

		CancelledSearch() {
			super(null, null, false, false);
		}
	}

	/** Ends a pattern that would try for hours, when nobody waits for it any more or it has tried enough. */
	private static final class Watched implements CharSequence {
		private static final int LOOK = (1 << 14) - 1;
		private static final int MOST = 1 << 26;
		private final String text;
		private final BooleanSupplier cancelled;
		private int count;

		Watched(String text, BooleanSupplier cancelled) {
			this.text = text;
			this.cancelled = cancelled;
		}

		@Override
		public char charAt(int index) {
			if ((++count & LOOK) == 0 && (count > MOST || cancelled.getAsBoolean())) {
				throw new CancelledSearch();
			}
			return text.charAt(index);
		}

		@Override
		public int length() {
			return text.length();
		}

		@Override
		public CharSequence subSequence(int from, int to) {
			return text.subSequence(from, to);
		}

		@Override
		public String toString() {
			return text;
		}
	}
}
