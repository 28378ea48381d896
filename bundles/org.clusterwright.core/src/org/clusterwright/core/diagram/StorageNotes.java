package org.clusterwright.core.diagram;

import java.util.ArrayList;
import java.util.List;

import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.core.diagram.Shape.Point;
import org.clusterwright.core.diagram.StorageAppendix.Cell;

/** Places the entries of a {@link StorageAppendix} below the nodes, in as few rows as their width allows. */
final class StorageNotes {
	private static final int HEIGHT = 18;
	private static final int ROW = 21;
	private static final int GAP = 12;

	private final List<Box> boxes = new ArrayList<>();
	private final int width;
	private int x;
	private int y;

	private StorageNotes(Point corner) {
		width = corner.x();
		y = corner.y() + GAP / 2;
	}

	/** @param corner the lower right corner of the nodes */
	static List<Box> below(Point corner, List<List<Cell>> entries) {
		StorageNotes notes = new StorageNotes(corner);
		List<List<Cell>> strips = entries.stream().filter(entry -> entry.size() > 1).toList();
		int name = strips.stream().mapToInt(strip -> widthOf(strip.subList(0, 1))).max().orElse(0);
		int longest = name + strips.stream().mapToInt(strip -> widthOf(strip.subList(1, strip.size()))).max().orElse(0);
		int columns = Math.max(1, Math.min(strips.size(), (notes.width + GAP) / (longest + GAP)));
		for (List<Cell> entry : entries) {
			Labeled first = entry.getFirst().box();
			if (first.kind() == Kind.NOTE) {
				notes.endRow();
				notes.put(first, TextWidth.of(first));
				notes.endRow();
			} else {
				int whole = entry.size() > 1 ? (notes.width + GAP) / columns - GAP : widthOf(entry);
				if (notes.x + whole > notes.width) {
					notes.endRow();
				}
				notes.put(first, entry.size() > 1 ? name : whole);
				notes.strip(entry.subList(1, entry.size()), whole - name);
				notes.x += GAP;
			}
		}
		return notes.boxes;
	}

	private static int widthOf(List<Cell> cells) {
		return cells.stream().mapToInt(cell -> NodeStorageLayout.width(cell.box())).sum();
	}

	/** To scale, except that each cell has room for its label. A long strip goes on in the next row. */
	private void strip(List<Cell> cells, int length) {
		boolean isKnown = cells.stream().allMatch(cell -> cell.bytes() > 0);
		int left = x;
		int rest = length;
		for (int i = 0; i < cells.size(); i++) {
			List<Cell> open = cells.subList(i, cells.size());
			Cell cell = open.getFirst();
			double share = isKnown ? cell.bytes() / open.stream().mapToDouble(Cell::bytes).sum() : 1.0 / open.size();
			int least = NodeStorageLayout.width(cell.box());
			int wide = Math.max(least, Math.min((int) (rest * share), rest - widthOf(open) + least));
			if (x > left && x + wide > width) {
				x = left;
				y += ROW;
			}
			put(cell.box(), wide);
			rest -= wide;
		}
	}

	private void endRow() {
		if (x > 0) {
			x = 0;
			y += ROW;
		}
	}

	private void put(Labeled box, int wide) {
		boxes.add(box.at(x, y, wide, HEIGHT));
		x += wide;
	}
}
