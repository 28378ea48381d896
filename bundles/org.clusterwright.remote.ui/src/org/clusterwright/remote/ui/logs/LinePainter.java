package org.clusterwright.remote.ui.logs;

import java.util.Arrays;
import java.util.List;
import org.clusterwright.remote.ui.logs.ShownLine.Kind;
import org.clusterwright.status.logs.Severity;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.graphics.Color;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.widgets.Control;

/** Paints lines in columns: a mark, time, host, program, message. The columns are as wide as what has been seen in them, within limits, and measured in characters. */
final class LinePainter {
	private static final int MOST_HOST = 20;
	private static final int MOST_PROGRAM = 18;
	private static final int MOST_ROWS = 40;
	/** Of a message, in characters. */
	private static final int LEAST_ROOM = 10;
	/** Between two columns, in characters. */
	private static final int SPACE = 2;
	private static final int PADDING = 2;
	/** With fewer characters to a row, date and program make way for the message. */
	private static final int NARROW = 120;

	private final Control on;
	private List<Highlight> highlights = List.of();
	private double width;
	private int height;
	private int times;
	private int hosts;
	private int programs;
	private int longest;
	private LogColours colours = LogColours.LIGHT;
	private Rectangle area = new Rectangle(0, 0, 0, 0);
	private Rectangle news = new Rectangle(0, 0, 0, 0);
	private int left;
	private boolean narrow;
	private boolean wraps;
	private boolean focused;

	LinePainter(Control on) {
		this.on = on;
	}

	void highlight(List<Highlight> words) {
		highlights = List.copyOf(words);
		on.redraw();
	}

	void fontChanged() {
		height = 0;
	}

	/** Other logs: their columns have other widths. */
	void forget() {
		times = 0;
		hosts = 0;
		programs = 0;
		longest = 0;
	}

	int lineHeight() {
		if (height == 0) {
			GC gc = new GC(on);
			gc.setFont(on.getFont());
			height = gc.getFontMetrics().getHeight() + PADDING;
			width = gc.stringExtent("0".repeat(100)).x / 100.0;
			gc.dispose();
		}
		return height;
	}

	/** Characters of the longest message painted so far. */
	int longest() {
		return longest;
	}

	/** Characters of a message that are seen at once. */
	int messageRoom(int whole) {
		lineHeight();
		return Math.max(LEAST_ROOM, (int) ((whole - message()) / width) - 1);
	}

	private int mark() {
		return lineHeight();
	}

	private int x(int characters) {
		return (int) Math.round(characters * width);
	}

	private int host() {
		return mark() + x(times + SPACE);
	}

	private int program() {
		return host() + x(hosts + SPACE);
	}

	private int message() {
		return program() + (narrow ? 0 : x(programs + SPACE));
	}

	/** How many rows a line takes when it is wrapped. */
	int rows(ShownLine line, int whole) {
		return starts(line.message(), messageRoom(whole)).length - 1;
	}

	/** Where the rows of a message begin, and at last its end: behind blanks where there are any near enough. What is very long is cut. */
	private static int[] starts(String message, int room) {
		int[] starts = new int[MOST_ROWS + 1];
		int rows = 0;
		int at = 0;
		do {
			starts[rows++] = at;
			int end = at + room;
			int blank = end >= message.length() ? -1 : message.lastIndexOf(' ', end);
			at = blank > at + room / 2 ? blank + 1 : end;
		} while (at < message.length() && rows < MOST_ROWS);
		starts[rows] = Math.min(at, message.length());
		return Arrays.copyOf(starts, rows + 1);
	}

	void begin(GC gc, Rectangle whole, int scrolled, boolean wrapped) {
		colours = LogColours.of(on);
		area = whole;
		left = scrolled;
		wraps = wrapped;
		focused = on.isFocusControl();
		news = new Rectangle(0, 0, 0, 0);
		gc.setFont(on.getFont());
		lineHeight();
		if (narrow != (whole.width < x(NARROW))) {
			narrow = !narrow;
			forget();
		}
	}

	/** @return the height of what was painted */
	int paint(GC gc, ShownLine line, int y, boolean selected) {
		measure(line);
		int rows = wraps ? rows(line, area.width) : 1;
		int tall = rows * height;
		gc.setBackground(selected ? colours.selection(focused) : ground(line.severity()));
		gc.fillRectangle(0, y, area.width, tall);
		if (line.kind() == Kind.GAP) {
			paintGap(gc, line, y);
			return tall;
		}
		paintMarks(gc, line, y, tall);
		text(gc, time(line), mark(), y, colours.faint());
		text(gc, cut(line.host(), hosts), host(), y, colours.host(line.colour()));
		text(gc, narrow ? "" : cut(line.program(), programs), program(), y, colours.faint());
		paintMessage(gc, line, y, rows);
		return tall;
	}

	private String time(ShownLine line) {
		return narrow ? line.time().substring(line.time().lastIndexOf(' ') + 1) : line.time();
	}

	private void measure(ShownLine line) {
		times = Math.max(times, time(line).length());
		hosts = Math.max(hosts, Math.min(MOST_HOST, line.host().length()));
		programs = Math.max(programs, Math.min(MOST_PROGRAM, line.program().length()));
		longest = Math.max(longest, line.message().length());
	}

	private static String cut(String text, int most) {
		return text.length() <= most ? text : text.substring(0, most - 1) + "…";
	}

	private Color ground(Severity severity) {
		return severity.isAtLeast(Severity.ERROR) ? colours.errorGround() : severity == Severity.WARNING ? colours.warningGround() : colours.ground();
	}

	private Color ink(ShownLine line) {
		return switch (line.severity()) {
			case EMERGENCY, ALERT, CRITICAL, ERROR -> colours.error();
			case WARNING -> colours.warning();
			case NOTICE, INFO -> colours.text();
			case DEBUG -> colours.faint();
		};
	}

	/** The bar of the severity, a diamond for an event, a flag for a bookmark. */
	private void paintMarks(GC gc, ShownLine line, int y, int tall) {
		int bar = Math.max(3, height / 5);
		if (line.severity().isProblem()) {
			gc.setBackground(ink(line));
			gc.fillRectangle(0, y, bar, tall);
		}
		gc.setBackground(colours.accent());
		int middle = y + height / 2;
		int centre = bar + (mark() - bar) / 2;
		int half = Math.max(3, height / 4);
		if (line.marked()) {
			gc.fillPolygon(new int[] { centre - half, y + 2, centre + half, y + 2, centre + half, y + height - 2, centre, middle + half / 2, centre - half, y + height - 2 });
		} else if (line.kind() == Kind.EVENT) {
			gc.fillPolygon(new int[] { centre, middle - half, centre + half, middle, centre, middle + half, centre - half, middle });
		}
	}

	private void paintGap(GC gc, ShownLine line, int y) {
		int middle = y + height / 2;
		Point size = gc.stringExtent(line.message());
		text(gc, cut(line.host(), hosts), host(), y, colours.host(line.colour()));
		gc.setForeground(colours.warning());
		gc.drawLine(mark(), middle, host() - x(1), middle);
		gc.drawLine(program(), middle, message() - x(1), middle);
		gc.drawString(line.message(), message(), y + PADDING / 2, true);
		gc.drawLine(message() + size.x + x(1), middle, area.width, middle);
	}

	private void paintMessage(GC gc, ShownLine line, int y, int rows) {
		String message = line.message();
		int room = messageRoom(area.width);
		gc.setClipping(message(), y, Math.max(0, area.width - message()), rows * height);
		if (wraps) {
			int[] starts = starts(message, room);
			for (int row = 0; row < rows; row++) {
				paintPart(gc, line, starts[row], starts[row + 1], y + row * height);
			}
		} else {
			int from = Math.min(left, message.length());
			// The last character is cut by the edge.
			paintPart(gc, line, from, Math.min(message.length(), from + room + 2), y);
		}
		gc.setClipping((Rectangle) null);
	}

	private void paintPart(GC gc, ShownLine line, int from, int to, int y) {
		String part = line.message().substring(from, to);
		for (Highlight highlight : highlights) {
			highlight.in(line.message(), (start, end) -> paintGround(gc, part, y, Math.max(start, from) - from, Math.min(end, to) - from, highlight.colour()));
		}
		text(gc, part, message(), y, ink(line));
	}

	private void paintGround(GC gc, String part, int y, int from, int to, int colour) {
		if (from < to) {
			int begin = gc.stringExtent(part.substring(0, from)).x;
			int end = gc.stringExtent(part.substring(0, to)).x;
			gc.setBackground(colours.word(colour));
			gc.fillRectangle(message() + begin, y, end - begin, height);
		}
	}

	private void text(GC gc, String text, int x, int y, Color colour) {
		if (!text.isEmpty()) {
			gc.setForeground(colour);
			gc.drawString(text, x, y + PADDING / 2, true);
		}
	}

	/** The word of the message at a point, {@code row} rows below the line's top; empty where there is none. */
	String word(ShownLine line, int x, int row) {
		int room = messageRoom(area.width);
		String message = line.message();
		int at = (int) ((x - message()) / width) + (wraps ? starts(message, room)[row] : left);
		if (x < message() || at >= message.length() || !isWord(message.charAt(at))) {
			return "";
		}
		int from = at;
		int to = at;
		while (from > 0 && isWord(message.charAt(from - 1))) {
			from--;
		}
		while (to < message.length() && isWord(message.charAt(to))) {
			to++;
		}
		// A full stop ends a sentence more often than a name.
		return message.substring(from, to).replaceAll("^[.:/-]+|[.:/-]+$", "");
	}

	private static boolean isWord(char c) {
		return Character.isLetterOrDigit(c) || "_-./:".indexOf(c) >= 0;
	}

	/** The room below the last line. */
	void end(GC gc, int y) {
		if (y < area.height) {
			gc.setBackground(colours.ground());
			gc.fillRectangle(0, y, area.width, area.height - y);
		}
	}

	/** What has come since the list stands still; a click goes there. */
	void paintNews(GC gc, Rectangle whole, int count) {
		String text = NLS.bind(count == 1 ? Messages.list_newLine : Messages.list_newLines, "%,d".formatted(count));
		Point size = gc.stringExtent(text);
		int pad = height / 2;
		news = new Rectangle(whole.width - size.x - 3 * pad, whole.height - size.y - 2 * pad, size.x + 2 * pad, size.y + pad);
		gc.setBackground(colours.accent());
		gc.setForeground(colours.ground());
		gc.fillRoundRectangle(news.x, news.y, news.width, news.height, news.height, news.height);
		gc.drawString(text, news.x + pad, news.y + pad / 2, true);
	}

	boolean isNews(int x, int y) {
		return news.contains(x, y);
	}
}
