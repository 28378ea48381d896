package org.clusterwright.core.diagram;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.core.diagram.PeerLine.End;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.core.diagram.Shape.Link;
import org.clusterwright.core.diagram.Shape.LinkKind;
import org.clusterwright.core.diagram.Shape.Point;
import org.clusterwright.model.effective.EffectiveNode;

/** Places the nodes of a storage diagram, and draws the lines between them outside their frames. */
final class StorageArrangement {
	/** Leaves room for a node's live state on its upper edge. */
	private static final int TOP = 4;
	private static final int ROW_GAP = 22;
	private static final int LANE = 6;
	private static final int LABEL_HEIGHT = 15;
	private static final int LEVEL = 20;

	private final StorageContents contents;
	private final List<Shape> shapes = new ArrayList<>();
	private final List<StorageFrame> frames = new ArrayList<>();
	private final StoragePaths paths = new StoragePaths();

	StorageArrangement(StorageContents contents) {
		this.contents = contents;
	}

	/** Two nodes as mirror images, as in the tutorial's figure. All their lines must be level. */
	StorageDiagram facing() {
		Optional<Labeled> network = contents.network();
		int gap = Math.max(Math.max(ROW_GAP, labelWidth()), network.map(NodeStorageLayout::width).orElse(0) + LANE);
		StorageFrame left = frame(0, TOP, contents.height(0, 2), false);
		StorageFrame right = frame(left.right() + gap, TOP, contents.height(0, 2), true);
		for (PeerLine line : contents.lines()) {
			Point from = exit(line.ends().getFirst());
			link(line, List.of(from, exit(line.ends().getLast())));
			label(line, contents.label(line, 0, 2), left.right() + gap / 2, from.y());
		}
		network.ifPresent(labeled -> {
			int width = NodeStorageLayout.width(labeled);
			Box box = labeled.at(left.right() + (gap - width) / 2, TOP + StorageFrame.TITLE_TOP, width,
					StorageFrame.TITLE_HEIGHT);
			shapes.add(box);
			for (StorageFrame frame : frames) {
				List<Point> cable = List.of(frame.exit(frame.port(contents.port(frame.node()).orElseThrow())),
						(frame == left ? right : left).exit(box));
				shapes.add(new Link(cable, LinkKind.CABLE, box.element(), List.of()));
			}
		});
		return finish();
	}

	/** Each node below the one before it, with the lines at their right. */
	StorageDiagram column() {
		int count = contents.nodes().size();
		for (int node = 0; node < count; node++) {
			frame(0, nextTop(), contents.height(node, node + 1), false);
		}
		int labels = labelWidth();
		int lane = contents.width() + labels;
		for (PeerLine line : contents.lines()) {
			Point first = exit(line.ends().getFirst());
			label(line, contents.label(line, 0, count), contents.width() + labels / 2, first.y());
			for (End end : line.ends().subList(Math.min(1, line.ends().size() - 1), line.ends().size())) {
				link(line, List.of(first, new Point(lane, first.y()), new Point(lane, exit(end).y()), exit(end)));
			}
			lane += LANE;
		}
		return finish();
	}

	/** Rows of so many nodes, with the lines below each row. */
	StorageDiagram rows(int length) {
		for (int from = 0; from < contents.nodes().size(); from += length) {
			row(from, Math.min(contents.nodes().size(), from + length));
		}
		return finish();
	}

	private void row(int from, int to) {
		int top = nextTop();
		int height = contents.height(from, to);
		List<PeerLine> lines = contents.lines().stream().map(line -> line.within(from, to))
				.filter(line -> !line.ends().isEmpty())
				.sorted(Comparator.comparingInt(line -> line.ends().getLast().node() - line.ends().getFirst().node()))
				.toList();
		int longest = lines.stream().mapToInt(line -> NodeStorageLayout.width(contents.label(line, from, to)))
				.reduce(contents.width(), Math::max);
		Map<End, Integer> lanes = new HashMap<>();
		int x = 0;
		for (int node = from; node < to; node++) {
			x = frame(x + longest - contents.width(), top, height, false).right() + LANE;
			// The lowest box has the innermost lane, so a node's own lines do not cross.
			for (End end : endsAt(lines, node)) {
				lanes.put(end, x);
				x += LANE;
			}
			x += LANE / 2;
		}
		List<BitSet> levels = new ArrayList<>();
		for (PeerLine line : lines) {
			int labelEnd = frames.get(line.ends().getLast().node()).right();
			Labeled label = contents.label(line, from, to);
			int labelStart = labelEnd - NodeStorageLayout.width(label);
			int start = line.ends().stream().mapToInt(lanes::get).reduce(labelStart, Math::min);
			int stop = line.ends().stream().mapToInt(lanes::get).max().orElseThrow();
			int y = top + height + LEVEL * (1 + takeLevel(levels, start, stop + 2 * LANE));
			label(line, label, (labelStart + labelEnd) / 2, y);
			for (End end : line.ends()) {
				int lane = lanes.get(end);
				link(line, List.of(exit(end), new Point(lane, exit(end).y()), new Point(lane, y),
						new Point(labelStart, y)));
			}
		}
	}

	private static List<End> endsAt(List<PeerLine> lines, int node) {
		return lines.stream().flatMap(line -> line.ends().stream()).filter(end -> end.node() == node)
				.sorted(Comparator.comparingInt(End::y).reversed()).toList();
	}

	/** Takes a stretch in the highest level where it is free, and returns that level. */
	private static int takeLevel(List<BitSet> levels, int from, int to) {
		int level = 0;
		while (level < levels.size() && !levels.get(level).get(from, to).isEmpty()) {
			level++;
		}
		if (level == levels.size()) {
			levels.add(new BitSet());
		}
		levels.get(level).set(from, to);
		return level;
	}

	private int labelWidth() {
		return contents.lines().stream().map(line -> contents.label(line, 0, contents.nodes().size()))
				.mapToInt(NodeStorageLayout::width).max().orElse(0);
	}

	private int nextTop() {
		return shapes.isEmpty() ? TOP : corner().y() + ROW_GAP;
	}

	/** Draws the next node. */
	private StorageFrame frame(int x, int y, int height, boolean isMirrored) {
		EffectiveNode node = contents.nodes().get(frames.size());
		StorageFrame frame = new StorageFrame(node, contents.layout(frames.size()),
				StorageFrame.name(node, Kind.NODE).at(x, y, contents.width(), height), isMirrored);
		frame.draw(shapes, paths);
		contents.port(node)
				.filter(_ -> frame.layout().boxes().keySet().stream().anyMatch(p -> p.kind() == Kind.DRBD))
				.ifPresent(port -> shapes.add(frame.port(port)));
		frames.add(frame);
		return frame;
	}

	private Box box(End end) {
		return frames.get(end.node()).box(end.part());
	}

	private Point exit(End end) {
		return frames.get(end.node()).exit(box(end));
	}

	private void link(PeerLine line, List<Point> points) {
		Link link = line.link(points);
		shapes.add(link);
		line.ends().forEach(end -> paths.need(box(end), link));
	}

	/** Above its line. */
	private void label(PeerLine line, Labeled label, int middle, int y) {
		int width = TextWidth.of(label) + 2;
		Box box = label.at(middle - width / 2, y - LABEL_HEIGHT - 2, width, LABEL_HEIGHT);
		shapes.add(box);
		paths.add(line.ends().getFirst().part().key(), box);
	}

	/** The lower right corner of all that is drawn. */
	private Point corner() {
		return shapes.stream().flatMap(shape -> switch (shape) {
			case Box box -> Stream.of(new Point(box.x() + box.width(), box.y() + box.height()));
			case Link link -> link.points().stream();
		}).reduce(new Point(0, 0), (a, b) -> new Point(Math.max(a.x(), b.x()), Math.max(a.y(), b.y())));
	}

	private StorageDiagram finish() {
		shapes.addAll(StorageNotes.below(corner(), contents.notes()));
		Point size = corner();
		return new StorageDiagram(new Scene(contents.title(), size.x(), size.y(), false, shapes), paths);
	}
}
