package org.clusterwright.core.diagram;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Shape.Kind;

/** The storage diagram for a short view: for each node, only the boxes that have a live state. */
public final class StorageSummary {
	private static final int GAP = 12;
	private static final int HEIGHT = 26;
	/** Leaves room for the tag above a box. */
	private static final int ROW = 42;
	private static final int LEAST_WIDTH = 336;
	private static final int TITLE_TOP = 14;
	private static final int FIRST_ROW = 52;
	private static final int IN_A_ROW = 4;

	private StorageSummary() {
	}

	public static Scene of(Scene storage) {
		return of(storage, IN_A_ROW);
	}

	/** The same for a narrow view. */
	public static Scene inPairs(Scene storage) {
		return of(storage, 2);
	}

	/** The same for a view that is only as wide as one node. */
	public static Scene inColumn(Scene storage) {
		return of(storage, 1);
	}

	private static Scene of(Scene storage, int inARow) {
		List<Box> frames = storage.boxes().stream().filter(b -> b.kind() == Kind.NODE).toList();
		int width = Math.max(LEAST_WIDTH, storage.boxes().stream().mapToInt(b -> width(b) + 2 * GAP).max().orElse(0));
		int pitch = width + 2 * GAP;
		List<Shape> shapes = new ArrayList<>();
		int perRow = Math.min(frames.size(), frames.size() > 2 * IN_A_ROW ? Math.ceilDiv(frames.size(), 3) : inARow);
		int top = 0;
		for (int first = 0; first < frames.size(); first += perRow) {
			List<Box> row = frames.subList(first, Math.min(frames.size(), first + perRow));
			List<Box> contents = new ArrayList<>();
			for (Box frame : row) {
				contents.addAll(arrange(storage.boxes().stream().filter(b -> overlaps(frame, b)).toList(), row.indexOf(frame) * pitch, top, width));
			}
			int bottom = contents.stream().mapToInt(Box::y).max().orElse(top) + HEIGHT + GAP;
			for (Box frame : row) {
				shapes.add(placed(frame, row.indexOf(frame) * pitch, top, width, bottom - top));
			}
			shapes.addAll(contents);
			top = bottom + 2 * GAP;
		}
		return new Scene(storage.title(), Math.max(0, perRow * pitch - 2 * GAP), Math.max(0, top - 2 * GAP), false, shapes);
	}

	/** The port of the replication network sits on the frame's edge. */
	private static boolean overlaps(Box frame, Box box) {
		return frame.contains(box.x(), box.y()) || frame.contains(box.x() + box.width() - 1, box.y());
	}

	private static List<Box> arrange(List<Box> boxes, int left, int top, int width) {
		List<Box> placed = new ArrayList<>();
		ofKind(boxes, Kind.TITLE).forEach(title -> placed.add(placed(title, left + GAP, top + TITLE_TOP, width - 2 * GAP, HEIGHT)));
		List<Box> shared = new ArrayList<>(ofKind(boxes, Kind.MOUNT));
		shared.removeIf(mount -> ofKind(boxes, Kind.FILE_SYSTEM).stream().noneMatch(f -> f.element().equals(mount.element())));
		shared.addAll(ofKind(boxes, Kind.PORT));
		int y = top + FIRST_ROW - ROW;
		for (List<Box> group : List.of(ofKind(boxes, Kind.GUEST), ofKind(boxes, Kind.DRBD), shared)) {
			int widest = group.stream().mapToInt(StorageSummary::width).max().orElse(0);
			int columns = Math.min(group.size(), (width - GAP) / (widest + GAP));
			for (int i = 0; i < group.size(); i++) {
				int cell = (width - GAP) / columns;
				y += i % columns == 0 ? ROW : 0;
				placed.add(placed(group.get(i), left + GAP + i % columns * cell, y, cell - GAP, HEIGHT));
			}
		}
		return placed;
	}

	/** Sorted by name, once each: a guest has a box for each of its disks. */
	private static List<Box> ofKind(List<Box> boxes, Kind kind) {
		Set<Box> found = new TreeSet<>(Comparator.comparing(Box::text));
		boxes.stream().filter(b -> b.kind() == kind).forEach(found::add);
		return List.copyOf(found);
	}

	private static int width(Box box) {
		return (box.text().length() + 2) * Grid.COLUMN;
	}

	private static Box placed(Box box, int x, int y, int width, int height) {
		return new Box(x, y, width, height, box.kind() == Kind.PORT ? Kind.BOND : box.kind(), box.label(), box.mark(), box.element(), box.tip());
	}
}
