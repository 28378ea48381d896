package org.clusterwright.remote.ui.logs;

import java.util.function.IntConsumer;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.jface.util.IPropertyChangeListener;
import org.eclipse.swt.SWT;
import org.eclipse.swt.accessibility.AccessibleAdapter;
import org.eclipse.swt.accessibility.AccessibleEvent;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.widgets.Canvas;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.ScrollBar;

/**
 * Lines of logs, however many there are: only those that are seen are ever asked for. It follows the end until the user scrolls up or selects a line, and again after End. Lines are selected
 * by mouse and keys as in any list.
 */
final class LineList extends Canvas {
	private static final int SIDEWAYS = 8;

	private final LinePainter painter;
	private final IPropertyChangeListener fonts = e -> fontChanged(e.getProperty());
	private Runnable selected = () -> {
	};
	private Runnable followed = () -> {
	};
	private Runnable wrapped = () -> {
	};
	private IntConsumer opened = n -> {
	};
	private Lines lines = Lines.NONE;
	private int top;
	private int left;
	/** Selected are the lines from the anchor to the caret; -1 where nothing is. */
	private int anchor = -1;
	private int caret = -1;
	private boolean follows = true;
	private boolean wraps = true;
	/** How many lines there were when following ended. */
	private int known;

	LineList(Composite parent) {
		super(parent, SWT.DOUBLE_BUFFERED | SWT.NO_BACKGROUND | SWT.V_SCROLL | SWT.H_SCROLL);
		setData("org.clusterwright.id", "logs.lines");
		setFont(JFaceResources.getTextFont());
		painter = new LinePainter(this);
		JFaceResources.getFontRegistry().addListener(fonts);
		addListener(SWT.Dispose, e -> JFaceResources.getFontRegistry().removeListener(fonts));
		addListener(SWT.Paint, e -> paint(e.gc));
		addListener(SWT.Resize, e -> changed());
		addListener(SWT.KeyDown, this::key);
		addListener(SWT.Traverse, e -> e.doit = e.detail == SWT.TRAVERSE_TAB_NEXT || e.detail == SWT.TRAVERSE_TAB_PREVIOUS);
		addListener(SWT.MouseDown, this::press);
		addListener(SWT.MouseMove, this::drag);
		addListener(SWT.MouseDoubleClick, e -> at(e.y, opened));
		addListener(SWT.MouseVerticalWheel, this::wheel);
		addListener(SWT.FocusIn, e -> redraw());
		addListener(SWT.FocusOut, e -> redraw());
		getVerticalBar().addListener(SWT.Selection, e -> scrollTo(getVerticalBar().getSelection()));
		getHorizontalBar().addListener(SWT.Selection, e -> {
			left = getHorizontalBar().getSelection();
			redraw();
		});
		getAccessible().addAccessibleListener(new AccessibleAdapter() {
			@Override
			public void getName(AccessibleEvent e) {
				e.result = spoken();
			}
		});
	}

	/** Is told when another line is selected. */
	void onSelect(Runnable listener) {
		selected = listener;
	}

	/** Is told when following begins or ends. */
	void onFollow(Runnable listener) {
		followed = listener;
	}

	/** Is told when long lines are wrapped or not any more. */
	void onWrap(Runnable listener) {
		wrapped = listener;
	}

	LinePainter painter() {
		return painter;
	}

	private String spoken() {
		return caret < 0 || caret >= lines.count() ? "" : lines.line(caret).spoken();
	}

	private void fontChanged(String name) {
		if (name.equals(JFaceResources.TEXT_FONT)) {
			setFont(JFaceResources.getTextFont());
			painter.fontChanged();
			changed();
		}
	}

	/** Shows other lines. What was selected and seen stays so, or what is nearest to it. */
	void show(Lines next) {
		if (!follows && lines.count() > 0 && next.count() > 0) {
			int below = caret - top;
			boolean seen = caret >= top && below < getClientArea().height / painter.lineHeight();
			int first = moved(top, next);
			anchor = moved(anchor, next);
			caret = moved(caret, next);
			top = seen ? Math.max(0, caret - below) : first;
		} else {
			anchor = -1;
			caret = -1;
		}
		lines = next;
		changed();
	}

	private int moved(int index, Lines next) {
		return index < 0 ? -1 : Math.min(next.indexOf(lines.number(Math.min(index, lines.count() - 1))), next.count() - 1);
	}

	/** Other logs or another filter: counts what is new from here. */
	void forgetNews() {
		known = lines.count();
		redraw();
	}

	private void changed() {
		if (follows) {
			top = lastTop();
			known = lines.count();
		} else {
			top = Math.clamp(top, 0, lastTop());
		}
		setBars();
		redraw();
	}

	private void setBars() {
		int page = Math.max(1, lines.count() - lastTop());
		getVerticalBar().setValues(top, 0, Math.max(1, lines.count()), Math.min(page, Math.max(1, lines.count())), 1, Math.max(1, page - 1));
		getVerticalBar().setEnabled(lines.count() > page);
		ScrollBar sideways = getHorizontalBar();
		int room = painter.messageRoom(getClientArea().width);
		int longest = wraps ? 0 : painter.longest();
		if (longest <= room) {
			left = 0;
		}
		sideways.setValues(left, 0, Math.max(1, Math.max(longest, left + room)), Math.max(1, room), SIDEWAYS, Math.max(1, room / 2));
		sideways.setVisible(longest > room);
	}

	/** The highest line with which the last one is still seen. */
	private int lastTop() {
		int room = getClientArea().height / painter.lineHeight();
		if (!wraps) {
			return Math.max(0, lines.count() - room);
		}
		int line = lines.count();
		while (line > 0 && room > 0) {
			room -= rows(line - 1);
			if (room >= 0) {
				line--;
			}
		}
		return Math.min(line, Math.max(0, lines.count() - 1));
	}

	private int rows(int line) {
		return wraps ? painter.rows(lines.line(line), getClientArea().width) : 1;
	}

	private void paint(GC gc) {
		Rectangle area = getClientArea();
		painter.begin(gc, area, left, wraps);
		int longest = painter.longest();
		int y = 0;
		for (int i = top; i < lines.count() && y < area.height; i++) {
			y += painter.paint(gc, lines.line(i), y, isSelected(i));
		}
		painter.end(gc, y);
		if (!follows && lines.count() > known) {
			painter.paintNews(gc, area, lines.count() - known);
		}
		if (painter.longest() != longest) {
			getDisplay().asyncExec(() -> {
				if (!isDisposed()) {
					setBars();
				}
			});
		}
	}

	private boolean isSelected(int line) {
		return caret >= 0 && line >= Math.min(anchor, caret) && line <= Math.max(anchor, caret);
	}

	private void wheel(Event e) {
		if (e.count != 0) {
			e.doit = false;
			if ((e.stateMask & SWT.SHIFT) != 0 && getHorizontalBar().isVisible()) {
				left = Math.clamp(left - (long) e.count * 2, 0, Math.max(0, painter.longest() - painter.messageRoom(getClientArea().width)));
				setBars();
				redraw();
			} else {
				scrollTo(top - e.count);
			}
		}
	}

	/** Scrolling up ends following, and coming to the end begins it. */
	private void scrollTo(int next) {
		int last = lastTop();
		top = Math.clamp(next, 0, last);
		follow(top >= last);
		setBars();
		redraw();
	}

	private void follow(boolean now) {
		if (follows != now) {
			follows = now;
			known = lines.count();
			followed.run();
		}
	}

	boolean follows() {
		return follows;
	}

	void setFollows(boolean now) {
		follow(now);
		changed();
	}

	boolean wraps() {
		return wraps;
	}

	void setWraps(boolean now) {
		wraps = now;
		left = 0;
		changed();
		wrapped.run();
	}

	private void press(Event e) {
		setFocus();
		if (!follows && painter.isNews(e.x, e.y)) {
			setFollows(true);
			return;
		}
		if (e.button == 1) {
			at(e.y, line -> select(line, (e.stateMask & SWT.SHIFT) != 0));
		} else {
			selectAt(e.y);
		}
	}

	/** Selects the line at a height, unless it is among those that are selected. */
	void selectAt(int y) {
		at(y, line -> {
			if (!isSelected(line)) {
				select(line, false);
			}
		});
	}

	private void drag(Event e) {
		if ((e.stateMask & SWT.BUTTON1) != 0 && caret >= 0) {
			if (e.y < 0) {
				select(Math.max(0, top - 1), true);
			} else if (e.y >= getClientArea().height) {
				select(Math.min(lines.count() - 1, caret + 1), true);
			} else {
				at(e.y, line -> select(line, true));
			}
		}
	}

	private void at(int y, IntConsumer line) {
		int below = 0;
		for (int i = top; i < lines.count() && below <= y; i++) {
			below += rows(i) * painter.lineHeight();
			if (y < below) {
				line.accept(i);
				return;
			}
		}
	}

	/** The word of a message at a point; empty where there is none. */
	String word(int x, int y) {
		int row = y / painter.lineHeight();
		for (int i = top; i < lines.count() && row >= 0; i++) {
			int rows = rows(i);
			if (row < rows) {
				return painter.word(lines.line(i), x, row);
			}
			row -= rows;
		}
		return "";
	}

	/** The selected line where there is one, else the first that is seen. */
	int place() {
		return caret >= 0 ? caret : top;
	}

	int caret() {
		return caret;
	}

	/** First and last selected line; null when none is. */
	Point selection() {
		return caret < 0 || lines.count() == 0 ? null : new Point(Math.min(anchor, caret), Math.max(anchor, caret));
	}

	void selectAll() {
		if (lines.count() > 0) {
			follow(false);
			anchor = 0;
			caret = lines.count() - 1;
			selected.run();
			redraw();
		}
	}

	/** Selects a line and brings it into sight; what is read stands still. */
	void select(int line, boolean extend) {
		if (lines.count() == 0) {
			return;
		}
		caret = Math.clamp(line, 0, lines.count() - 1);
		anchor = extend && anchor >= 0 ? anchor : caret;
		if (caret < lines.count() - 1) {
			follow(false);
		}
		// First, since the explanation of an event takes its room from this list.
		selected.run();
		if (caret < top) {
			top = caret;
		} else {
			reveal();
		}
		setBars();
		redraw();
	}

	private void reveal() {
		int room = getClientArea().height / painter.lineHeight();
		int needed = 0;
		int first = caret;
		while (first >= top && needed + rows(first) <= room) {
			needed += rows(first--);
		}
		top = Math.max(top, Math.min(caret, first + 1));
	}

	/** Selects a line somebody jumps to, with what is around it. */
	void go(int line) {
		int page = getClientArea().height / painter.lineHeight();
		if (line < top || line >= top + page) {
			follow(false);
			top = Math.clamp(line - page / 3L, 0, lastTop());
		}
		select(line, false);
	}

	private void key(Event e) {
		boolean extend = (e.stateMask & SWT.SHIFT) != 0;
		int page = Math.max(1, getClientArea().height / painter.lineHeight() - 1);
		int from = caret < 0 ? follows ? lines.count() : top - 1 : caret;
		switch (e.keyCode) {
			case SWT.ARROW_UP -> select(from - 1, extend);
			case SWT.ARROW_DOWN -> select(from + 1, extend);
			case SWT.PAGE_UP -> select(from - page, extend);
			case SWT.PAGE_DOWN -> select(from + page, extend);
			case SWT.HOME -> select(0, extend);
			case SWT.END -> end(extend);
			case SWT.ARROW_LEFT -> sideways(-SIDEWAYS);
			case SWT.ARROW_RIGHT -> sideways(SIDEWAYS);
			case SWT.CR, SWT.KEYPAD_CR -> {
				if (caret >= 0) {
					opened.accept(caret);
				}
			}
			default -> {
				return;
			}
		}
		e.doit = false;
	}

	private void end(boolean extend) {
		if (extend) {
			select(lines.count() - 1, true);
		} else {
			anchor = -1;
			caret = -1;
			selected.run();
			setFollows(true);
		}
	}

	private void sideways(int by) {
		left = Math.clamp(left + by, 0, Math.max(0, painter.longest() - painter.messageRoom(getClientArea().width)));
		setBars();
		redraw();
	}
}
