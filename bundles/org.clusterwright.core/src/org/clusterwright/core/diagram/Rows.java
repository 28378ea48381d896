package org.clusterwright.core.diagram;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Shape.Link;
import org.clusterwright.core.diagram.Shape.Point;

/** Wraps nodes into rows, so that a large cluster has the shape of a screen or a landscape page. */
final class Rows {
	private static final double ASPECT = 1.5;
	/** A diagram of up to this many grid columns stays in one row. */
	private static final int SHORT_ROW = 300;

	private Rows() {
	}

	/**
	 * @param columns the grid columns that a node takes
	 * @param rows the grid rows that a row of nodes takes
	 * @param together rows hold a multiple of this many nodes
	 */
	static <T> List<List<T>> wrap(List<T> nodes, int columns, int rows, int together) {
		int count = nodes.size();
		if (count <= 2 || count * columns <= SHORT_ROW) {
			return List.of(nodes);
		}
		int each = IntStream.rangeClosed(2, count).filter(n -> n % together == 0 || n == count).boxed()
				.min(Comparator.comparingDouble(n -> Math.max(n * columns * Grid.COLUMN / ASPECT, Math.ceilDiv(count, n) * rows * Grid.ROW))).orElseThrow();
		return IntStream.range(0, Math.ceilDiv(count, each)).mapToObj(r -> nodes.subList(r * each, Math.min(count, (r + 1) * each))).toList();
	}

	/** Moves shapes down by grid rows. */
	static void lower(List<Shape> shapes, int rows) {
		int by = rows * Grid.ROW;
		shapes.replaceAll(shape -> switch (shape) {
			case Box b -> new Box(b.x(), b.y() + by, b.width(), b.height(), b.kind(), b.label(), b.mark(), b.element(), b.tip());
			case Link l -> new Link(l.points().stream().map(p -> new Point(p.x(), p.y() + by)).toList(), l.kind(), l.element(), l.tip());
		});
	}
}
