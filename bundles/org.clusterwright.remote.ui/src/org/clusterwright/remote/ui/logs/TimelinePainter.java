package org.clusterwright.remote.ui.logs;

import java.util.ArrayList;
import java.util.List;
import org.clusterwright.remote.ui.logs.History.Bar;
import org.clusterwright.remote.ui.logs.History.Lane;
import org.clusterwright.remote.ui.logs.History.Mark;
import org.clusterwright.remote.ui.logs.History.Outage;
import org.clusterwright.remote.ui.logs.History.Span;
import org.clusterwright.status.logs.EventRule.Tone;
import org.clusterwright.status.logs.LogFilter;
import org.clusterwright.status.logs.LogStory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Color;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.widgets.Scrollable;

/** Paints the timeline. All sizes follow the font. */
final class TimelinePainter {
	private static final int GAP = 4;
	/** As long as there is no line, there is no time. */
	private static final long LEAST_TIME = 1000;

	/**
	 * What is to be painted.
	 *
	 * @param window   the part of the time that the lanes show
	 * @param selected the number of an event; -1 for none
	 * @param drag     the range being dragged; null for none
	 * @param scrolled pixels that the lanes are moved up
	 */
	record View(History history, Span window, int selected, Span drag, boolean dragInOverview, int scrolled) {
	}

	private final Scrollable on;
	private int text;
	private int labels;
	private Object measured;
	private int measuredWidth;

	TimelinePainter(Scrollable on) {
		this.on = on;
	}

	private int text() {
		if (text == 0) {
			GC gc = new GC(on);
			text = gc.getFontMetrics().getHeight();
			gc.dispose();
		}
		return text;
	}

	int laneHeight() {
		return text() + GAP;
	}

	int lanesHeight(int lanes) {
		return lanes * laneHeight();
	}

	private int overviewHeight() {
		return text() * 3 / 2;
	}

	boolean isOverview(int y) {
		return y < overviewHeight() + GAP;
	}

	/** The overview stands above the lanes, their times below. */
	int lanesRoom(int height) {
		return height - overviewHeight() - GAP - text() - GAP;
	}

	/** Height that shows so many lanes. */
	int height(int lanes) {
		return overviewHeight() + GAP + lanesHeight(lanes) + text() + GAP;
	}

	TimeAxis axis(Rectangle area, Span span, History history) {
		measure(history);
		return new TimeAxis(span, labels, Math.max(1, area.width - labels - 2 * GAP));
	}

	private void measure(History history) {
		if (measured != history.lanes() || measuredWidth != on.getSize().x) {
			measured = history.lanes();
			measuredWidth = on.getSize().x;
			GC gc = new GC(on);
			int widest = gc.stringExtent("an-node00").x;
			for (Lane lane : history.lanes()) {
				widest = Math.max(widest, gc.stringExtent(label(lane)).x);
			}
			gc.dispose();
			labels = Math.min(widest, on.getSize().x / 2) + text() + 3 * GAP + 2 * size();
		}
	}

	private static String label(Lane lane) {
		return lane.state().isEmpty() ? lane.host() : lane.host() + "  " + lane.state();
	}

	void paint(GC gc, View view) {
		Rectangle area = on.getClientArea();
		LogColours colours = LogColours.of(on);
		gc.setBackground(colours.ground());
		gc.fillRectangle(area);
		if (view.history().lanes().isEmpty() || lanesRoom(area.height) <= 0 || area.width <= labels) {
			return;
		}
		gc.setAntialias(SWT.ON);
		TimeAxis axis = axis(area, view.window(), view.history());
		int lanes = overviewHeight() + GAP;
		int bottom = area.height - text() - GAP;
		gc.setClipping(0, lanes, area.width, Math.max(0, bottom - lanes));
		paintTicks(gc, colours, axis, lanes, bottom, false);
		for (int i = 0; i < view.history().lanes().size(); i++) {
			paintLane(gc, colours, view, axis, i, lanes - view.scrolled() + i * laneHeight());
		}
		gc.setClipping((Rectangle) null);
		gc.setForeground(colours.rule());
		gc.drawLine(0, bottom, area.width, bottom);
		gc.drawLine(0, lanes - 1, area.width, lanes - 1);
		paintTicks(gc, colours, axis, bottom, area.height, true);
		paintOverview(gc, colours, view, area);
		if (view.drag() != null && !view.dragInOverview()) {
			paintRange(gc, colours, axis, view.drag(), lanes, bottom);
		}
	}

	private void paintTicks(GC gc, LogColours colours, TimeAxis axis, int top, int bottom, boolean texts) {
		if (axis.span().to() <= LEAST_TIME) {
			return;
		}
		int room = gc.stringExtent("00:00:00").x;
		for (TimeAxis.Tick tick : axis.ticks(room * 3 / 2)) {
			if (texts) {
				gc.setForeground(colours.faint());
				gc.drawString(tick.text(), Math.min(tick.x() - gc.stringExtent(tick.text()).x / 2, axis.left() + axis.width() - room), top + GAP / 2, true);
			} else {
				gc.setForeground(colours.rule());
				gc.drawLine(tick.x(), top, tick.x(), bottom);
			}
		}
	}

	private void paintOverview(GC gc, LogColours colours, View view, Rectangle area) {
		History history = view.history();
		TimeAxis axis = axis(area, history.whole(), history);
		int tall = overviewHeight();
		if (history.to() == 0) {
			return;
		}
		gc.setForeground(colours.faint());
		gc.drawString(Messages.timeline_all, GAP + text(), (tall - text()) / 2, true);
		paintRange(gc, colours, axis, view.drag() != null && view.dragInOverview() ? view.drag() : view.window(), 0, tall + GAP - 1);
		int most = history.bars().stream().mapToInt(Bar::lines).max().orElse(1);
		int count = history.bars().size();
		for (int i = 0; i < count; i++) {
			Bar bar = history.bars().get(i);
			int left = axis.left() + (int) ((long) axis.width() * i / count);
			int wide = Math.max(1, axis.left() + (int) ((long) axis.width() * (i + 1) / count) - left);
			// By the root: a burst does not hide that there was something else.
			int lines = tall(bar.lines(), most, tall);
			int bad = Math.min(lines, tall(bar.problems(), most, tall));
			fill(gc, colours.faint(), left, tall - lines, wide, lines - bad);
			fill(gc, colours.error(), left, tall - bad, wide, bad);
		}
		paintStories(gc, colours, axis, history.stories());
	}

	/** Where stories begin: there is something to read. */
	private void paintStories(GC gc, LogColours colours, TimeAxis axis, List<LogStory> stories) {
		gc.setBackground(colours.error());
		int half = Math.max(3, text() / 4);
		for (LogStory story : stories) {
			int x = axis.x(story.begin());
			gc.fillPolygon(new int[] { x - half, 0, x + half, 0, x, half + half / 2 });
		}
	}

	private static int tall(int lines, int most, int height) {
		return lines == 0 ? 0 : Math.max(2, (int) Math.round(Math.sqrt((double) lines / Math.max(1, most)) * (height - 2)));
	}

	private static void fill(GC gc, Color colour, int x, int y, int width, int height) {
		if (height > 0) {
			gc.setBackground(colour);
			gc.fillRectangle(x, y, width, height);
		}
	}

	private void paintRange(GC gc, LogColours colours, TimeAxis axis, Span range, int top, int bottom) {
		int from = Math.clamp(axis.x(range.from()), axis.left(), axis.left() + axis.width());
		int to = Math.clamp(axis.x(range.to()), from, axis.left() + axis.width());
		gc.setAlpha(90);
		gc.setBackground(colours.selection(true));
		gc.fillRectangle(from, top, Math.max(2, to - from), bottom - top);
		gc.setAlpha(255);
		gc.setForeground(colours.accent());
		gc.drawRectangle(from, top, Math.max(2, to - from), bottom - top - 1);
	}

	private void paintLane(GC gc, LogColours colours, View view, TimeAxis axis, int number, int y) {
		Lane lane = view.history().lanes().get(number);
		int tall = laneHeight();
		gc.setForeground(colours.rule());
		gc.drawLine(0, y + tall - 1, axis.left() + axis.width() + 2 * GAP, y + tall - 1);
		gc.setAlpha(lane.wanted() ? 255 : 90);
		List<Mark> marks = view.history().marks();
		for (Outage outage : view.history().outages()) {
			if (LogFilter.isWanted(lane.host(), List.of(outage.node()))) {
				// Words end where the host has something to say itself.
				long next = marks.stream().filter(m -> m.lane() == number && axis.x(m.time()) >= axis.x(outage.span().from()) - size()).mapToLong(Mark::begin).findFirst().orElse(Long.MAX_VALUE);
				paintOutage(gc, colours, axis, outage, Math.min(axis.x(next) - size(), axis.left() + axis.width()), y);
			}
		}
		int end = axis.left() + axis.width();
		for (int i = marks.size() - 1; i >= 0; i--) {
			Mark mark = marks.get(i);
			if (mark.lane() == number && mark.time() >= view.window().from() && mark.begin() <= view.window().to()) {
				// Its words also end where those of an outage begin.
				int outage = view.history().outages().stream()
						.filter(o -> LogFilter.isWanted(lane.host(), List.of(o.node()))).mapToInt(o -> axis.x(o.span().from()))
						.filter(from -> from - size() > axis.x(mark.time())).min().orElse(end);
				paintMark(gc, colours, axis, mark, y, Math.min(end, outage), view.selected());
				end = Math.min(end, axis.x(mark.begin()) - size());
			}
		}
		gc.setBackground(colours.ground());
		gc.setAlpha(255);
		gc.fillRectangle(0, y, axis.left() - size(), tall - 1);
		gc.setAlpha(lane.wanted() ? 255 : 90);
		gc.setBackground(colours.host(lane.colour()));
		gc.fillRoundRectangle(GAP, y + tall / 2 - size() + 1, 2 * size() - 2, 2 * size() - 2, GAP, GAP);
		gc.setForeground(colours.host(lane.colour()));
		int x = GAP + text();
		gc.drawString(lane.host(), x, y + GAP / 2, true);
		gc.setForeground(!lane.trouble().isEmpty() ? colours.error() : colours.faint());
		gc.drawString(lane.state(), x + gc.stringExtent(lane.host() + "  ").x, y + GAP / 2, true);
		gc.setAlpha(255);
	}

	private void paintOutage(GC gc, LogColours colours, TimeAxis axis, Outage outage, int end, int y) {
		int from = axis.x(outage.span().from());
		int to = Math.min(axis.x(outage.span().to()), axis.left() + axis.width());
		if (to < axis.left() || from > axis.left() + axis.width()) {
			return;
		}
		gc.setBackground(colours.errorGround());
		gc.fillRectangle(from, y + 1, Math.max(2, to - from), laneHeight() - 2);
		gc.setBackground(colours.error());
		gc.fillRectangle(from, y + 1, 2, laneHeight() - 2);
		gc.setForeground(colours.error());
		int x = Math.max(from, axis.left()) + GAP + 2;
		gc.drawString(shortened(gc, outage.text(), end - x), x, y + GAP / 2, true);
	}

	/** Half of the height of a mark. */
	private int size() {
		return Math.max(4, text() / 3);
	}

	private static Color colour(LogColours colours, Tone tone) {
		return switch (tone) {
			case BAD -> colours.error();
			case ODD -> colours.warning();
			case GOOD -> colours.good();
			case PLAIN -> colours.accent();
		};
	}

	private void paintMark(GC gc, LogColours colours, TimeAxis axis, Mark mark, int y, int end, int selected) {
		int middle = y + laneHeight() / 2;
		int x = axis.x(mark.time());
		int half = size();
		Color colour = colour(colours, mark.tone());
		gc.setBackground(colour);
		if (mark.begin() < mark.time()) {
			int begin = axis.x(mark.begin());
			gc.fillRectangle(begin, middle - half / 2, Math.max(1, x - begin), half);
		}
		if (mark.number() == selected) {
			gc.setBackground(colours.selection(true));
			gc.fillOval(x - 2 * half, middle - 2 * half, 4 * half, 4 * half);
			gc.setBackground(colour);
		}
		gc.fillPolygon(new int[] { x - half, middle, x, middle - half, x + half, middle, x, middle + half });
		int room = end - x - half - GAP;
		if (room > 2 * text()) {
			gc.setForeground(mark.tone() == Tone.BAD || mark.tone() == Tone.ODD ? colour : colours.text());
			gc.drawString(shortened(gc, mark.text(), room), x + half + GAP, y + GAP / 2, true);
		}
	}

	private static String shortened(GC gc, String text, int room) {
		if (room < gc.stringExtent("mm…").x) {
			return "";
		}
		if (gc.stringExtent(text).x <= room) {
			return text;
		}
		int fits = 0;
		int most = text.length();
		while (fits < most) {
			int middle = (fits + most + 1) / 2;
			if (gc.stringExtent(text.substring(0, middle) + "…").x <= room) {
				fits = middle;
			} else {
				most = middle - 1;
			}
		}
		return text.substring(0, fits) + "…";
	}

	int laneAt(View view, int y) {
		int lane = Math.floorDiv(y - overviewHeight() - GAP + view.scrolled(), laneHeight());
		return lane >= 0 && lane < view.history().lanes().size() ? lane : -1;
	}

	/** The event at a point, or whose name stands there; null for none. */
	Mark markAt(View view, int x, int y) {
		int lane = laneAt(view, y);
		TimeAxis axis = axis(on.getClientArea(), view.window(), view.history());
		if (isOverview(y) || lane < 0 || x < axis.left() - size()) {
			return null;
		}
		List<Mark> before = new ArrayList<>();
		for (Mark mark : view.history().marks()) {
			if (mark.lane() == lane && axis.x(mark.begin()) - size() <= x && mark.time() >= view.window().from()) {
				before.add(mark);
			}
		}
		return before.isEmpty() ? null : before.getLast();
	}

	String tip(Mark mark, History history) {
		String when = LogTimes.clock(mark.time()) + "  " + history.lanes().get(mark.lane()).host();
		String what = when + "\n" + mark.text();
		return (mark.event().seconds().isPresent() ? what + "\n" + NLS.bind(Messages.timeline_took, mark.event().seconds().getAsLong()) : what).replace("&", "&&");
	}
}
