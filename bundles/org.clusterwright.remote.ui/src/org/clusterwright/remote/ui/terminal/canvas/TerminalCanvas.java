package org.clusterwright.remote.ui.terminal.canvas;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.clusterwright.core.output.diff.ScreenDiff;
import org.clusterwright.remote.terminal.Frame;
import org.clusterwright.remote.terminal.Row;
import org.clusterwright.remote.terminal.Selection;
import org.clusterwright.remote.terminal.Terminal;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Color;
import org.eclipse.swt.graphics.FontData;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.widgets.Canvas;
import org.eclipse.swt.widgets.Caret;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.IME;
import org.eclipse.swt.widgets.ScrollBar;

/**
 * Shows a {@link Terminal} and takes keys and the mouse. The thread that reads from the host only says that something {@link #changed}; what is painted is always the latest state, so output never queues up.
 */
public final class TerminalCanvas {
	/** Around the cells, in pixels. */
	static final int MARGIN = 3;
	private static final int BELL_MILLIS = 120;
	/** How often a hidden terminal with output looks whether it can be seen. */
	private static final int HIDDEN_MILLIS = 300;
	private static final int LARGEST_FONT = 72;
	private static final int SMALLEST_FONT = 5;

	private final Terminal terminal;
	private final TerminalHost host;
	private final Canvas canvas;
	private final Frame frame;
	private final FrameClock clock;
	private final Pointing pointing;
	private final Caret caret;
	private Grid grid;
	private Palette palette;
	private FontData[] font;
	private int zoom;
	private boolean focused;
	private boolean rung;
	private String composed = "";
	private Selection selection;
	private Map<Long, List<Selection>> found = Map.of();
	private List<TerminalCanvas> compared = List.of();
	private Runnable painted = () -> {
	};
	private volatile boolean asked;
	private boolean asleep;
	private long lastPaintNanos;
	/** A key was typed, and nothing new was painted since. */
	private volatile boolean typed;
	/** Its answer does not wait for the frame that was asked for before. */
	private volatile boolean hurried;

	public TerminalCanvas(Composite parent, Terminal terminal, TerminalHost host, FontData[] font) {
		this.terminal = terminal;
		this.host = host;
		this.font = font;
		canvas = new Canvas(parent, SWT.NO_BACKGROUND | SWT.DOUBLE_BUFFERED | SWT.V_SCROLL);
		// The theme would give it a background of its own.
		canvas.setData("org.eclipse.e4.ui.css.disabled", Boolean.TRUE);
		canvas.setData("org.clusterwright.id", "terminal");
		clock = FrameClock.of(canvas.getDisplay());
		frame = new Frame(terminal);
		grid = new Grid(canvas.getDisplay(), font, size());
		palette = Palette.LIGHT;
		pointing = new Pointing(this, canvas, host);
		caret = new Caret(canvas, SWT.NONE);
		caret.setVisible(false);
		new IME(canvas, SWT.NONE).addListener(SWT.ImeComposition, this::compose);
		canvas.addListener(SWT.Paint, e -> {
			long start = System.nanoTime();
			paint(e);
			lastPaintNanos = System.nanoTime() - start;
		});
		canvas.addListener(SWT.Resize, e -> fit());
		canvas.addListener(SWT.Traverse, e -> e.doit = false);
		canvas.addListener(SWT.KeyDown, this::key);
		canvas.addListener(SWT.FocusIn, e -> focus(true));
		canvas.addListener(SWT.FocusOut, e -> focus(false));
		canvas.addListener(SWT.Dispose, e -> grid.dispose());
		canvas.getVerticalBar().addListener(SWT.Selection, e -> scrollTo(frame.past() - canvas.getVerticalBar().getSelection()));
	}

	public Canvas control() {
		return canvas;
	}

	public Terminal terminal() {
		return terminal;
	}

	Frame frameShown() {
		return frame;
	}

	Grid grid() {
		return grid;
	}

	// Painting

	/** There may be something new to be seen; for any thread. */
	public void changed() {
		if (!asked) {
			asked = true;
			clock.ask(this);
		} else if (typed && !hurried) {
			hurried = true;
			clock.hurry();
		} else {
			clock.flooded();
		}
	}

	boolean awaitsAnswer() {
		return typed;
	}

	long lastPaintNanos() {
		return lastPaintNanos;
	}

	/** Paints what has changed. */
	void frame() {
		if (canvas.isDisposed()) {
			return;
		}
		if (!canvas.isVisible() || canvas.getShell().getMinimized()) {
			// It stays asked for until somebody can see it, which no event tells for sure.
			asleep = true;
			lastPaintNanos = 0;
			canvas.getDisplay().timerExec(HIDDEN_MILLIS, this::wake);
			return;
		}
		asked = false;
		if (frame.update()) {
			typed = false;
			show();
		}
	}

	private void wake() {
		if (asleep) {
			asleep = false;
			frame();
		}
	}

	private void show() {
		int first = 0;
		int last = frame.height() - 1;
		while (first < last && !frame.isChanged(first)) {
			first++;
		}
		while (last > first && !frame.isChanged(last)) {
			last--;
		}
		scrollBar();
		if (frame.cursorY() >= 0) {
			caret.setBounds(MARGIN + frame.cursorX() * grid.width, MARGIN + frame.cursorY() * grid.height, 1, grid.height);
		}
		canvas.redraw(0, first == 0 ? 0 : MARGIN + first * grid.height, canvas.getClientArea().width, (last - first + 1) * grid.height + (first == 0 ? MARGIN : 0), false);
		canvas.update();
		painted.run();
	}

	/** Is told on the UI thread after something new was painted. */
	public void whenPainted(Runnable listener) {
		painted = listener;
	}

	private void scrollBar() {
		ScrollBar bar = canvas.getVerticalBar();
		int all = frame.past() + frame.height();
		int at = frame.past() - frame.above();
		if (bar.getMaximum() != all || bar.getThumb() != frame.height() || bar.getSelection() != at) {
			bar.setValues(at, 0, all, frame.height(), 1, Math.max(1, frame.height() - 1));
		}
	}

	private void paint(Event e) {
		if (asleep) {
			asleep = false;
			asked = false;
			frame.update();
			scrollBar();
		}
		GC gc = e.gc;
		// A theme comes to its widgets after they were made, and may change.
		palette = Palette.on(canvas.getShell().getBackground().getRGB());
		RowPainter painter = new RowPainter(grid, palette, frame.isReverse(), MARGIN, MARGIN);
		gc.setBackground(painter.background());
		gc.fillRectangle(e.x, e.y, e.width, e.height);
		int first = Math.max(0, (e.y - MARGIN) / grid.height);
		int end = Math.min(frame.height(), (e.y + e.height - MARGIN + grid.height - 1) / grid.height);
		List<BitSet> different = compared.isEmpty() ? null : ScreenDiff.of(rows(), compared.stream().map(TerminalCanvas::rows).toList());
		for (int y = first; y < end; y++) {
			Row row = frame.row(y);
			painter.row(gc, row, y, marks(y, different));
			if (y == frame.cursorY() && frame.cursorX() < frame.columns()) {
				painter.cursor(gc, row, frame.cursorX(), y, frame.cursorShape(), focused);
			}
		}
		if (rung) {
			// A frame: flashing all of it would be hard on the eyes.
			Rectangle area = canvas.getClientArea();
			gc.setForeground(palette.foreground);
			gc.setLineWidth(2 * MARGIN);
			gc.drawRectangle(area);
			gc.setLineWidth(1);
		}
		if (!composed.isEmpty() && frame.cursorY() >= 0) {
			int x = MARGIN + frame.cursorX() * grid.width;
			int y = MARGIN + frame.cursorY() * grid.height;
			gc.setFont(grid.font(false, false));
			gc.setBackground(palette.found);
			gc.setForeground(palette.foreground);
			gc.drawString(composed, x, y, false);
		}
	}

	/** Null for a row without marks. */
	private Color[] marks(int y, List<BitSet> different) {
		Color[] marks = different == null ? null : differences(frame.row(y), different.get(y));
		for (Selection hit : found.isEmpty() ? List.<Selection>of() : found.getOrDefault(frame.place(0, y).line(), List.of())) {
			marks = mark(marks, hit, y, palette.found);
		}
		return selection == null ? marks : mark(marks, selection, y, palette.selection);
	}

	private Color[] mark(Color[] marks, Selection what, int y, Color colour) {
		int from = frame.selectedFrom(what, y);
		int to = frame.selectedTo(what, y);
		if (from >= to) {
			return marks;
		}
		Color[] made = marks == null ? new Color[frame.columns()] : marks;
		Arrays.fill(made, from, to, colour);
		return made;
	}

	private List<String> rows() {
		return IntStream.range(0, frame.height()).mapToObj(frame::row).map(row -> row.text(0, row.used())).toList();
	}

	private Color[] differences(Row row, BitSet characters) {
		Color[] marks = new Color[frame.columns()];
		int last = -1;
		for (int x = 0; x < row.used(); x++) {
			// The second half of a wide character has no text of its own.
			last += row.text(x, x + 1).length();
			marks[x] = last >= 0 && characters.get(last) ? palette.different : null;
		}
		return marks;
	}

	/** From now on, highlights the words that are missing from any of these terminals. */
	public void compareWith(List<TerminalCanvas> others) {
		if (!compared.equals(others)) {
			compared = others;
			canvas.redraw();
		}
	}

	// Size, font and colours

	private int size() {
		return Math.clamp(font[0].getHeight() + zoom, SMALLEST_FONT, LARGEST_FONT);
	}

	private void fit() {
		Rectangle area = canvas.getClientArea();
		int columns = (area.width - 2 * MARGIN) / grid.width;
		int rows = (area.height - 2 * MARGIN) / grid.height;
		// A pane that is being laid out has no size yet.
		if (columns >= 2 && rows >= 1 && (columns != frame.columns() || rows != frame.height())) {
			terminal.resize(columns, rows);
			host.resized(columns, rows);
			frame.update();
			scrollBar();
		}
		canvas.redraw();
	}

	private void renew() {
		Grid old = grid;
		grid = new Grid(canvas.getDisplay(), font, size());
		old.dispose();
		fit();
	}

	public void setFont(FontData[] next) {
		font = next;
		renew();
	}

	/** How many points larger than the workbench's font for text. */
	public int zoom() {
		return zoom;
	}

	public void zoom(int points) {
		zoom = Math.clamp(points, SMALLEST_FONT - font[0].getHeight(), LARGEST_FONT - font[0].getHeight());
		renew();
	}

	/** Seen, not heard. */
	public void ring() {
		if (!rung) {
			rung = true;
			canvas.redraw();
			canvas.getDisplay().timerExec(BELL_MILLIS, () -> {
				rung = false;
				if (!canvas.isDisposed()) {
					canvas.redraw();
				}
			});
		}
	}

	// Keys

	private void focus(boolean now) {
		focused = now;
		canvas.redraw();
		byte[] report = terminal.focus(now);
		if (report.length > 0) {
			host.send(report);
		}
		host.focused(now);
	}

	private void key(Event e) {
		e.doit = false;
		if (scrolls(e) || host.takes(e)) {
			return;
		}
		if (e.keyCode == SWT.INSERT && (e.stateMask & SWT.MODIFIER_MASK) == SWT.SHIFT) {
			host.pasteSelected();
			return;
		}
		Function<Terminal, byte[]> keys = TypedKey.of(e);
		if (keys != null) {
			type(keys);
		}
	}

	/** Shift with the keys that move by screens is the terminal's own, as everywhere; a program with a screen of its own gets them, since nothing is above that. */
	private boolean scrolls(Event e) {
		if ((e.stateMask & SWT.MODIFIER_MASK) != SWT.SHIFT || isFullScreen()) {
			return false;
		}
		switch (e.keyCode) {
			case SWT.PAGE_UP -> scroll(1, true);
			case SWT.PAGE_DOWN -> scroll(-1, true);
			case SWT.HOME -> scrollTo(frame.past());
			case SWT.END -> scrollTo(0);
			default -> {
				return false;
			}
		}
		return true;
	}

	/** As typed here by the user: the answer is painted at once. */
	public void type(Function<Terminal, byte[]> keys) {
		typed = true;
		hurried = false;
		if (frame.above() > 0) {
			scrollTo(0);
		}
		host.type(keys);
	}

	/** What an input method is making stands at the cursor; when it is done it comes as keys. */
	private void compose(Event e) {
		if (e.detail == SWT.COMPOSITION_CHANGED) {
			IME ime = (IME) e.widget;
			composed = ime.getCommitCount() > 0 ? "" : e.text;
			canvas.redraw();
		}
	}

	// The past, selection, search

	/** How many rows of the past are above the screen. */
	public void scrollTo(int rowsAbove) {
		frame.scrollTo(Math.clamp(rowsAbove, 0, frame.past()));
		frame.update();
		scrollBar();
		canvas.redraw();
	}

	/** By rows, or by screens less a row. */
	public void scroll(int rows, boolean screens) {
		scrollTo(frame.above() + rows * (screens ? Math.max(1, frame.height() - 1) : 1));
	}

	public Optional<Selection> selection() {
		return Optional.ofNullable(selection).filter(s -> !s.isEmpty());
	}

	/** Null for nothing. */
	public void select(Selection next) {
		selection = next;
		canvas.redraw();
	}

	/** Selects a hit and scrolls there. */
	public void reveal(Selection hit) {
		selection = hit;
		frame.show(hit.from());
		scrollBar();
		canvas.redraw();
	}

	/** Marks hits of a search, by their lines. */
	public void mark(Map<Long, List<Selection>> hits) {
		found = hits;
		canvas.redraw();
	}

	/** Whether a program shows a screen of its own, as editors do. */
	public boolean isFullScreen() {
		return frame.isAlternate();
	}

	public void selectAll() {
		select(terminal.all());
	}

	public Optional<String> selectedText() {
		return selection().map(terminal::text).filter(t -> !t.isEmpty());
	}

	/** Ends what the mouse is doing, as when the terminal is cleared. */
	public void forgetSelection() {
		pointing.forget();
		select(null);
	}
}
