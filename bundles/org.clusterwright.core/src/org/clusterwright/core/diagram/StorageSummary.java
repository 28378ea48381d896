package org.clusterwright.core.diagram;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Shape.Kind;

/** The storage picture for a short view: for each node, only the boxes that have a live state. */
public final class StorageSummary {
	private static final int GAP = 12;
	private static final int HEIGHT = 26;
	/** Leaves room for the tag above a box. */
	private static final int ROW = 42;
	private static final int LEAST_WIDTH = 336;
	private static final int TITLE_TOP = 14;
	private static final int FIRST_ROW = 52;

	private StorageSummary() {
	}

	public static Scene of(Scene storage) {
		List<Box> frames = storage.boxes().stream().filter(b -> b.kind() == Kind.NODE).toList();
		List<Box> contents = new ArrayList<>();
		int width = Math.max(LEAST_WIDTH, storage.boxes().stream().mapToInt(b -> width(b) + 2 * GAP).max().orElse(0));
		int pitch = width + 2 * GAP;
		for (int i = 0; i < frames.size(); i++) {
			Box frame = frames.get(i);
			contents.addAll(arrange(storage.boxes().stream().filter(b -> overlaps(frame, b)).toList(), i * pitch, width));
		}
		int height = contents.stream().mapToInt(Box::y).max().orElse(0) + HEIGHT + GAP;
		List<Shape> shapes = new ArrayList<>();
		frames.forEach(frame -> shapes.add(placed(frame, shapes.size() * pitch, 0, width, height)));
		shapes.addAll(contents);
		return new Scene(storage.title(), Math.max(0, frames.size() * pitch - 2 * GAP), height, false, shapes);
	}

	/** The port of the replication network sits on the frame's edge. */
	private static boolean overlaps(Box frame, Box box) {
		return frame.contains(box.x(), box.y()) || frame.contains(box.x() + box.width() - 1, box.y());
	}

	private static List<Box> arrange(List<Box> boxes, int left, int width) {
		List<Box> placed = new ArrayList<>();
		ofKind(boxes, Kind.TITLE).forEach(title -> placed.add(placed(title, left + GAP, TITLE_TOP, width - 2 * GAP, HEIGHT)));
		List<Box> shared = new ArrayList<>(ofKind(boxes, Kind.MOUNT));
		shared.removeIf(mount -> ofKind(boxes, Kind.FILE_SYSTEM).stream().noneMatch(f -> f.element().equals(mount.element())));
		shared.addAll(ofKind(boxes, Kind.PORT));
		int y = FIRST_ROW - ROW;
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
