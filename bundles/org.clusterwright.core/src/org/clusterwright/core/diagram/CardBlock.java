package org.clusterwright.core.diagram;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.clusterwright.core.diagram.ConstraintCard.Arrow;
import org.clusterwright.core.diagram.ConstraintCard.Label;
import org.clusterwright.core.diagram.ConstraintCard.Row;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.core.diagram.Shape.Link;
import org.clusterwright.core.diagram.Shape.LinkKind;
import org.clusterwright.core.diagram.Shape.Mark;
import org.clusterwright.core.diagram.Shape.Point;

/**
 * Connected cards in columns, each to the right of what it depends on, and each drawn once. An arrow that does not lead
 * to the next column crosses the columns on its way in a track of its own, so no line passes behind a card.
 */
final class CardBlock {
	/** A longer chain continues below, like a line of text. */
	private static final int USUAL_COLUMNS = 7;
	private static final int CARD_GAP = 16;
	private static final int ROW_GAP = 14;
	private static final int PADDING = 6;
	private static final int TAG_HEIGHT = 16;
	private static final int TAG_STEP = 19;
	/** How far an arrow can move up or down without touching the next one. */
	private static final int SLACK = 4;
	private static final int LANE = 9;
	/** Room for the arrowhead. */
	private static final int TAG_TO_CARD = 14;
	private static final int LETTER = 7;
	private static final int BOLD_LETTER = 8;
	private static final int TAG_LETTER = 6;

	/** A card in its column. Heights are relative to the block. */
	private static final class Placed {
		final List<Row> rows;
		/** The column that it would have if long chains did not continue below. */
		final int rank;
		final int column;
		final Map<Arrow, Integer> entries = new IdentityHashMap<>();
		final int[] tops;
		final int[] heights;
		final int frameHeight;
		final int height;
		int top;

		Placed(List<Row> rows, int rank, int column) {
			this.rows = rows;
			this.rank = rank;
			this.column = column;
			tops = new int[rows.size()];
			heights = new int[rows.size()];
			int y = padding();
			for (int i = 0; i < rows.size(); i++) {
				Row row = rows.get(i);
				List<Arrow> arriving = arrows().stream().filter(arrow -> arrow.to() == row).toList();
				int slots = arriving.stream().mapToInt(CardBlock::slot).sum();
				tops[i] = y + (i == 0 ? 0 : row.followsPrevious() ? ROW_GAP : PADDING);
				heights[i] = Math.max(slots, 8 + ShapeStyle.LINE_HEIGHT * row.label().lines().size());
				int slot = tops[i] + (heights[i] - slots) / 2;
				for (Arrow arrow : arriving) {
					entries.put(arrow, slot + SLACK + TAG_STEP);
					slot += slot(arrow);
				}
				y = tops[i] + heights[i];
			}
			frameHeight = y + padding();
			height = frameHeight + TAG_STEP * locations().size();
		}

		int padding() {
			return rows.size() > 1 ? PADDING : 0;
		}

		List<Arrow> arrows() {
			return rows.getFirst().card().arrows;
		}

		List<Label> locations() {
			return rows.getFirst().card().locations;
		}

		/** Where the arrows of a row leave. */
		int exit(Row row) {
			return top + tops[row.index()] + heights[row.index()] / 2;
		}

		int width() {
			return Math.max(rows.stream().mapToInt(row -> CardBlock.width(row.label())).max().orElse(0) + 2 * padding(),
					locations().stream().mapToInt(CardBlock::width).max().orElse(0));
		}
	}

	/** The arrows from one row, in the gap before a column. They share their upright part, and their track to it. */
	private record Trunk(Row row, int column) {
	}

	private final Map<ConstraintCard, Placed> cards = new LinkedHashMap<>();
	/** The cards that depend on nothing. Each is drawn beside the first card that needs it. */
	private final Set<ConstraintCard> waiting = new HashSet<>();
	private final Map<Trunk, Integer> tracks = new HashMap<>();
	/** For each column, the heights at which lines leave its right side, and those of its tracks. */
	private final List<TreeSet<Integer>> exitLevels = new ArrayList<>();
	private final List<TreeSet<Integer>> trackLevels = new ArrayList<>();
	private final int[] bottoms;
	private final int columns;
	private final int tallest;

	/**
	 * @param group   an arrow from a later card to an earlier one is drawn as leading back
	 * @param tallest the height from which a column continues further right
	 */
	CardBlock(List<ConstraintCard> group, int tallest) {
		this.tallest = tallest;
		columns = Math.max(USUAL_COLUMNS, (int) Math.sqrt(group.size()));
		bottoms = new int[columns];
		for (int column = 0; column <= columns; column++) {
			exitLevels.add(new TreeSet<>());
			trackLevels.add(new TreeSet<>());
		}
		for (ConstraintCard card : group) {
			if (card.arrows.stream().anyMatch(this::leadsForward)) {
				add(card);
			} else {
				waiting.add(card);
			}
		}
		group.stream().filter(waiting::contains).forEach(card -> put(new Placed(card.rows, 0, 0), 0));
		for (Placed card : cards.values()) {
			card.arrows().forEach(arrow -> reserveTrack(arrow.from(), card.column));
		}
		cards.values().forEach(this::avoidExits);
	}

	private boolean leadsForward(Arrow arrow) {
		return isPlaced(arrow.from()) || waiting.contains(arrow.from().card());
	}

	private boolean isPlaced(Row row) {
		return cards.containsKey(row.card());
	}

	private int rank(ConstraintCard card) {
		int least = card.arrows.stream().map(arrow -> cards.get(arrow.from().card()))
				.mapToInt(source -> source == null ? 1 : source.rank + 1).max().orElseThrow();
		boolean bringsSources = card.arrows.stream().anyMatch(arrow -> waiting.contains(arrow.from().card()));
		for (int column = least; column < columns; column++) {
			if (bottoms[column] <= tallest && (!bringsSources || bottoms[column - 1] <= tallest)) {
				return column;
			}
		}
		return bringsSources && least % columns == 0 ? least + 1 : least;
	}

	private void add(ConstraintCard card) {
		int rank = rank(card);
		int column = rank % columns;
		card.arrows.stream().map(Arrow::from).filter(this::isPlaced).forEach(row -> reserveTrack(row, column));
		// From top to bottom as they arrive, so that they do not cross. New sources go below the others.
		card.arrows.sort(Comparator.comparing((Arrow arrow) -> !leadsForward(arrow))
				.thenComparingInt(arrow -> isPlaced(arrow.from()) ? level(arrow.from(), column) : Integer.MAX_VALUE));
		Placed target = new Placed(card.rows, rank, column);
		int top = bottoms[column];
		for (Arrow arrow : card.arrows) {
			Row row = arrow.from();
			int entry = target.entries.get(arrow);
			if (waiting.remove(row.card())) {
				Placed source = new Placed(row.card().rows, rank - 1, column - 1);
				put(source, top + entry - source.exit(row));
			}
			// The first arrow is straight if there is room.
			if (arrow == card.arrows.getFirst() && !tracks.containsKey(new Trunk(row, column))) {
				top = Math.max(top, level(row, column) - entry);
			}
		}
		put(target, top);
	}

	/** The height at which the arrows from a row reach the gap before a column. */
	private int level(Row row, int column) {
		return tracks.getOrDefault(new Trunk(row, column), cards.get(row.card()).exit(row));
	}

	/** Below what the columns on the way hold so far. */
	private void reserveTrack(Row row, int column) {
		Placed source = cards.get(row.card());
		int first = Math.min(source.column + 1, column);
		int end = Math.max(source.column + 1, column);
		if (first == end || tracks.containsKey(new Trunk(row, column))) {
			return;
		}
		int level = Math.max(source.exit(row), Arrays.stream(bottoms, first, end).max().orElseThrow());
		while (first > 0 && level != source.exit(row) && isNear(exitLevels.get(first - 1), level)
				|| isNear(trackLevels.get(end), level)) {
			level += SLACK;
		}
		tracks.put(new Trunk(row, column), level);
		for (int crossed = first; crossed < end; crossed++) {
			bottoms[crossed] = level + CARD_GAP;
			exitLevels.get(crossed).add(level);
			trackLevels.get(crossed).add(level);
		}
	}

	/** Two lines that enter a gap from both sides at one height would look like one. */
	private static boolean isNear(TreeSet<Integer> levels, int level) {
		return !levels.subSet(level - SLACK + 1, level + SLACK).isEmpty();
	}

	private void put(Placed card, int wantedTop) {
		card.top = Math.max(bottoms[card.column], wantedTop);
		while (card.rows.stream().anyMatch(row -> isNear(trackLevels.get(card.column + 1), card.exit(row)))) {
			card.top += SLACK;
		}
		card.rows.forEach(row -> exitLevels.get(card.column).add(card.exit(row)));
		bottoms[card.column] = card.top + card.height + CARD_GAP;
		cards.put(card.rows.getFirst().card(), card);
	}

	private void avoidExits(Placed card) {
		card.entries.replaceAll((arrow, entry) -> {
			if (card.column == 0 || !isNear(exitLevels.get(card.column - 1), card.top + entry)) {
				return entry;
			}
			int near = exitLevels.get(card.column - 1).higher(card.top + entry - SLACK);
			boolean own = near == level(arrow.from(), card.column);
			return near - card.top + (own ? 0 : near > card.top + entry ? -SLACK : SLACK);
		});
	}

	int height() {
		return IntStream.of(bottoms).max().orElseThrow() - CARD_GAP;
	}

	/** Adds the shapes with the block's upper left corner at a point, and returns the block's width. */
	int draw(List<Shape> shapes, int left, int top) {
		Map<Trunk, IntSummaryStatistics> spans = spans();
		Map<Trunk, Integer> lanes = new HashMap<>();
		int[] lefts = new int[columns + 1];
		int[] widths = new int[columns + 1];
		int right = left;
		for (int column = 0; column <= columns; column++) {
			int at = column;
			List<Placed> own = cards.values().stream().filter(card -> card.column == at).toList();
			int tags = own.stream().flatMap(card -> card.arrows().stream()).flatMap(arrow -> arrow.tags().stream())
					.mapToInt(CardBlock::width).max().orElse(0);
			lefts[column] = right + lanes(spans, column, right, lanes) + (tags == 0 ? 0 : tags + TAG_TO_CARD);
			widths[column] = own.stream().mapToInt(Placed::width).max().orElse(0);
			right = lefts[column] + widths[column];
		}
		List<Link> loops = new ArrayList<>();
		for (Placed card : cards.values()) {
			int x = lefts[card.column];
			card(shapes, card, x, top + card.top, widths[card.column]);
			for (Arrow arrow : card.arrows()) {
				Row row = arrow.from();
				Placed source = cards.get(row.card());
				List<Point> path = new ArrayList<>();
				path.add(new Point(lefts[source.column] + widths[source.column] - source.padding(),
						top + source.exit(row)));
				turn(path, lanes.get(new Trunk(row, source.column + 1)), top + level(row, card.column));
				turn(path, lanes.get(new Trunk(row, card.column)), top + card.top + card.entries.get(arrow));
				path.add(new Point(x + card.padding(), path.getLast().y()));
				arrow(shapes, arrow, path, x);
				if (arrow.tags().stream().anyMatch(tag -> tag.kind() == Kind.LOOP)) {
					loops.add(new Link(path, LinkKind.APART, Optional.empty(), List.of()));
				}
			}
		}
		// Last, because other arrows share stretches with a loop, and would hide its color.
		shapes.addAll(loops);
		return right - left;
	}

	private static void turn(List<Point> path, int lane, int level) {
		if (path.getLast().y() != level) {
			path.add(new Point(lane, path.getLast().y()));
			path.add(new Point(lane, level));
		}
	}

	/** The heights that each trunk joins. */
	private Map<Trunk, IntSummaryStatistics> spans() {
		Map<Trunk, IntSummaryStatistics> spans = new LinkedHashMap<>();
		for (Placed card : cards.values()) {
			for (Arrow arrow : card.arrows()) {
				Row row = arrow.from();
				Placed source = cards.get(row.card());
				int level = level(row, card.column);
				spans.computeIfAbsent(new Trunk(row, source.column + 1), _ -> new IntSummaryStatistics())
						.combine(IntStream.of(source.exit(row), level).summaryStatistics());
				spans.computeIfAbsent(new Trunk(row, card.column), _ -> new IntSummaryStatistics())
						.combine(IntStream.of(level, card.top + card.entries.get(arrow)).summaryStatistics());
			}
		}
		return spans;
	}

	/** Gives each trunk before a column a place where it meets no other, and returns the width of all. */
	private int lanes(Map<Trunk, IntSummaryStatistics> spans, int column, int left, Map<Trunk, Integer> lanes) {
		// Most arrows lead downward. With the lower trunks on the left, they do not cross the upper ones.
		List<Trunk> trunks = spans.keySet().stream().filter(trunk -> trunk.column() == column)
				.sorted(Comparator.comparingInt(trunk -> -level(trunk.row(), column))).toList();
		List<Integer> tops = new ArrayList<>();
		for (Trunk trunk : trunks) {
			IntSummaryStatistics span = spans.get(trunk);
			int lane = IntStream.range(0, tops.size()).filter(i -> tops.get(i) > span.getMax() + LANE).findFirst()
					.orElse(tops.size());
			lanes.put(trunk, left + PADDING + LANE * (lane + 1));
			if (span.getMin() == span.getMax()) {
				continue;
			}
			if (lane == tops.size()) {
				tops.add(0);
			}
			tops.set(lane, span.getMin());
		}
		return trunks.isEmpty() ? 0 : 2 * PADDING + LANE * tops.size();
	}

	private static void card(List<Shape> shapes, Placed card, int x, int y, int width) {
		if (card.rows.size() > 1) {
			shapes.add(new Box(x, y, width, card.frameHeight, Kind.FRAME, List.of(), Mark.NONE, Optional.empty(),
					List.of()));
		}
		for (int i = 0; i < card.rows.size(); i++) {
			Row row = card.rows.get(i);
			int top = y + card.tops[i];
			if (row.followsPrevious()) {
				shapes.add(new Link(List.of(new Point(x + width / 2, top - ROW_GAP), new Point(x + width / 2, top)),
						LinkKind.MANDATORY, Optional.empty(), List.of()));
			}
			shapes.add(box(row.label(), x + card.padding(), top, width - 2 * card.padding(), card.heights[i], false));
		}
		for (int i = 0; i < card.locations().size(); i++) {
			Label tag = card.locations().get(i);
			shapes.add(box(tag, x + (width - width(tag)) / 2, y + card.frameHeight + TAG_STEP * (i + 1) - TAG_HEIGHT,
					width(tag), TAG_HEIGHT, tag.optional()));
		}
	}

	/** The first tag stands above the line, the others below it. The tags follow their line in the scene. */
	private static void arrow(List<Shape> shapes, Arrow arrow, List<Point> path, int cardLeft) {
		Point to = path.getLast();
		List<Label> binding = arrow.tags().stream().filter(tag -> !tag.optional()).toList();
		LinkKind kind = binding.isEmpty() ? LinkKind.OPTIONAL
				: binding.stream().allMatch(tag -> tag.kind() == Kind.SEPARATION) ? LinkKind.APART : LinkKind.MANDATORY;
		shapes.add(new Link(path, kind, arrow.tags().getFirst().element(),
				arrow.tags().stream().flatMap(tag -> tag.tip().stream()).toList()));
		for (int i = 0; i < arrow.tags().size(); i++) {
			Label tag = arrow.tags().get(i);
			shapes.add(box(tag, cardLeft - TAG_TO_CARD - width(tag), to.y() + 2 + (i - 1) * TAG_STEP - (i == 0 ? 1 : 0),
					width(tag), TAG_HEIGHT, tag.optional()));
		}
	}

	private static Box box(Label label, int x, int y, int width, int height, boolean dotted) {
		return new Box(x, y, width, height, label.kind(), label.lines(), dotted ? Mark.ELSEWHERE : Mark.NONE,
				label.element(), label.tip());
	}

	private static int slot(Arrow arrow) {
		return TAG_STEP * Math.max(2, arrow.tags().size()) + 2 * SLACK;
	}

	private static int width(Label label) {
		int letter = switch (label.kind()) {
			case GROUP, CLONE, PROMOTABLE -> BOLD_LETTER;
			case RESOURCE, GUEST -> LETTER;
			default -> TAG_LETTER;
		};
		return 2 * PADDING + 2 + letter * label.lines().stream().mapToInt(String::length).max().orElse(0);
	}
}
