package org.clusterwright.remote.terminal;

import java.util.Arrays;

/**
 * What one view of a terminal shows: its own copy of the rows, brought up to date by {@link #update}. It follows the output until somebody scrolls back, and then stays where it is.
 * For one thread, which is the user interface's.
 */
public final class Frame {
	private final Terminal terminal;
	private Row[] rows = {};
	private long[] lines = {};
	private int[] cells = {};
	private boolean[] changed = {};
	private int columns;
	private int cursorX;
	private int cursorY = -1;
	private int cursorShape;
	private boolean reverse;
	private boolean alternate;
	/** The first row shown, or null: follows the output. */
	private Place top;
	private int above;
	private int past;
	/** Changes that nobody was told yet. */
	private boolean kept;

	public Frame(Terminal terminal) {
		this.terminal = terminal;
		terminal.read(this::take);
		kept = true;
	}

	/** Takes what changed since the last time, in some microseconds. False: nothing to paint. */
	public boolean update() {
		if (!kept) {
			Arrays.fill(changed, false);
		}
		kept = false;
		return terminal.read(this::take);
	}

	private boolean take(Screen screen, Modes modes) {
		if (modes.isHeld()) {
			return false;
		}
		boolean all = rows.length != screen.height || columns != screen.columns || reverse != modes.reverse || alternate != screen.alternate;
		if (all) {
			columns = screen.columns;
			rows = Screen.blank(columns, screen.height);
			lines = new long[rows.length];
			cells = new int[rows.length];
			changed = new boolean[rows.length];
			Arrays.fill(changed, true);
		}
		reverse = modes.reverse;
		alternate = screen.alternate;
		int before = above + past;
		past = alternate ? 0 : screen.past.rows(0, columns);
		int from = fromPast(screen);
		boolean any = all || before != above + past;
		Place start = new Lines(screen).start(0);
		long line = start.line();
		int cell = start.cell();
		for (int y = from; y < rows.length; y++) {
			Row row = screen.row(y - from);
			take(y, row, line, cell);
			cell = row.wrapped ? cell + row.size() : 0;
			line += row.wrapped ? 0 : 1;
		}
		int y = modes.cursorShown && screen.y + from < rows.length ? screen.y + from : -1;
		if (y != cursorY || screen.x != cursorX || cursorShape != modes.cursorShape) {
			touch(cursorY);
			touch(y);
		}
		cursorY = y;
		cursorX = screen.x;
		cursorShape = modes.cursorShape;
		for (boolean one : changed) {
			any |= one;
		}
		return any;
	}

	private void touch(int y) {
		if (y >= 0 && y < changed.length) {
			changed[y] = true;
		}
	}

	private void take(int y, Row row, long line, int cell) {
		lines[y] = line;
		cells[y] = cell;
		if (changed[y] || !rows[y].same(row)) {
			rows[y].copy(row);
			changed[y] = true;
		}
	}

	/** Fills the rows that come from lines that scrolled away; how many there are. */
	private int fromPast(Screen screen) {
		Past lost = screen.past;
		if (top == null || alternate || past == 0) {
			top = null;
			above = 0;
			return 0;
		}
		int line = (int) Math.max(0, top.line() - lost.first());
		int skip = top.line() < lost.first() ? 0 : top.cell() / columns;
		above = lost.rows(line, columns) - skip;
		if (above <= 0) {
			top = null;
			above = 0;
			return 0;
		}
		int y = 0;
		for (; line < lost.count() && y < rows.length; line++) {
			Row whole = lost.get(line);
			int size = lost.size(line);
			int from = 0;
			do {
				int end = Math.min(size, whole.wrap(from, columns));
				if (skip > 0) {
					skip--;
				} else if (y < rows.length) {
					Row row = new Row(columns);
					row.copy(whole, from, end, 0);
					take(y++, row, lost.first() + line, from);
				}
				from = end;
			} while (from < size);
		}
		return y;
	}

	/** Scrolls so that so many rows of the past are above the screen; 0 follows the output. Call {@link #update} then. */
	public void scrollTo(int rowsAbove) {
		top = null;
		terminal.read((screen, modes) -> {
			Past lost = screen.past;
			if (rowsAbove > 0 && !screen.alternate && lost.count() > 0) {
				int line = lost.line(rowsAbove, screen.columns);
				top = new Place(lost.first() + line, Math.max(0, lost.rows(line, screen.columns) - rowsAbove) * screen.columns);
			}
			return true;
		});
	}

	/** Scrolls so that this place is to be seen, in the middle if it was not. Call {@link #update} then. */
	public void show(Place place) {
		update();
		kept = true;
		if (row(place) >= 0) {
			return;
		}
		int[] rowsAbove = new int[1];
		terminal.read((screen, modes) -> {
			Past lost = screen.past;
			int line = Math.clamp(place.line() - lost.first(), 0, lost.count());
			rowsAbove[0] = lost.rows(line, screen.columns) - place.cell() / screen.columns + screen.height / 2;
			return true;
		});
		scrollTo(rowsAbove[0]);
	}

	/** How many rows of the past are above the screen: 0 while it follows the output. */
	public int above() {
		return above;
	}

	/** The most that can be. */
	public int past() {
		return past;
	}

	public int columns() {
		return columns;
	}

	public int height() {
		return rows.length;
	}

	public Row row(int y) {
		return rows[y];
	}

	/** Whether the last update changed this row, or moved the cursor from or to it. */
	public boolean isChanged(int y) {
		return changed[y];
	}

	public int cursorX() {
		return cursorX;
	}

	/** -1: no cursor is to be seen. */
	public int cursorY() {
		return cursorY;
	}

	/** 0: the user's choice; 1 and 2 block, 3 and 4 underline, 5 and 6 bar, of which the odd ones blink. */
	public int cursorShape() {
		return cursorShape;
	}

	/** Default foreground and background are exchanged. */
	public boolean isReverse() {
		return reverse;
	}

	/** A program shows a screen of its own: there is no past, and selections of before mean nothing here. */
	public boolean isAlternate() {
		return alternate;
	}

	/** The place of a cell; beyond the last column it is the place after the row's last cell. */
	public Place place(int x, int y) {
		int row = Math.clamp(y, 0, rows.length - 1);
		return new Place(lines[row], cells[row] + Math.clamp(x, 0, columns));
	}

	/** The row that shows a place, or -1. */
	public int row(Place place) {
		for (int y = rows.length - 1; y >= 0; y--) {
			if (lines[y] == place.line() && cells[y] <= place.cell()) {
				return y == rows.length - 1 && place.cell() >= cells[y] + columns ? -1 : y;
			}
		}
		return -1;
	}

	/** First selected cell in a row. */
	public int selectedFrom(Selection selection, int y) {
		Place start = place(0, y);
		if (selection.block()) {
			return Math.min(column(selection.from()), column(selection.to()));
		}
		return selection.from().compareTo(start) <= 0 ? 0 : selection.from().line() == start.line() ? Math.min(columns, selection.from().cell() - start.cell()) : columns;
	}

	/** The cell after the last selected one in a row; nothing is selected where it is not greater than {@link #selectedFrom}. */
	public int selectedTo(Selection selection, int y) {
		Place start = place(0, y);
		if (selection.block()) {
			boolean inside = selection.to().compareTo(start) >= 0 && selection.from().compareTo(place(columns, y)) < 0;
			return inside ? Math.max(column(selection.from()), column(selection.to())) + 1 : 0;
		}
		return selection.to().compareTo(start) <= 0 ? 0 : selection.to().line() == start.line() ? Math.min(columns, selection.to().cell() - start.cell()) : columns;
	}

	private int column(Place place) {
		return place.cell() % Math.max(1, columns);
	}
}
