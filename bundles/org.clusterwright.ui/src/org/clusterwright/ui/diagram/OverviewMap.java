package org.clusterwright.ui.diagram;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.core.diagram.Look;
import org.clusterwright.core.diagram.Palette;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.ui.Controls;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Rectangle;

/** A small map in the corner that shows which part of the diagram is in view. It appears only while part is hidden; clicking or dragging in it pans. */
final class OverviewMap {
	private static final int LARGEST = 200;
	private static final int MARGIN = 12;
	private static final int BORDER = 4;

	private final Scene scene;
	private final List<Box> landmarks;

	OverviewMap(Scene scene) {
		this.scene = scene;
		landmarks = scene.boxes().stream().filter(b -> b.kind() == Kind.NODE || b.isBar()).toList();
	}

	private double scale(Rectangle window) {
		return Math.min(Math.min(LARGEST, window.width / 4.0) / Math.max(1, scene.width()), Math.min(LARGEST, window.height / 4.0) / Math.max(1, scene.height()));
	}

	Optional<Rectangle> bounds(VisibleArea sight, Rectangle window) {
		int width = (int) (scene.width() * scale(window));
		int height = (int) (scene.height() * scale(window));
		boolean needed = scene.width() * sight.zoom() > window.width || scene.height() * sight.zoom() > window.height;
		return Optional.of(new Rectangle(window.width - width - MARGIN, window.height - height - MARGIN, width, height)).filter(r -> needed && !r.isEmpty());
	}

	/** The view centered on the place under the pointer. */
	VisibleArea panned(VisibleArea sight, Rectangle window, int x, int y) {
		return bounds(sight, window).map(map -> sight.centred((x - map.x) / scale(window), (y - map.y) / scale(window), window)).orElse(sight);
	}

	void paint(GC gc, VisibleArea sight, Rectangle window, Palette palette, Map<Box, Look> looks) {
		bounds(sight, window).ifPresent(map -> {
			double scale = scale(window);
			VisibleArea small = new VisibleArea(scale, -map.x / scale, -map.y / scale);
			gc.setLineWidth(1);
			rectangle(gc, new Rectangle(map.x - BORDER, map.y - BORDER, map.width + 2 * BORDER, map.height + 2 * BORDER), palette.ground(), palette.faint());
			for (Box box : landmarks) {
				Palette.Paint paint = looks.containsKey(box) ? palette.box(box, looks.get(box).tone()) : palette.box(box);
				rectangle(gc, small.pixels(box), paint.fill(), paint.edge());
			}
			gc.setLineWidth(2);
			gc.setForeground(Controls.color(palette.selection()));
			gc.drawRectangle(small.pixels(sight.left(), sight.top(), window.width / sight.zoom(), window.height / sight.zoom()).intersection(map));
		});
	}

	private static void rectangle(GC gc, Rectangle area, int fill, int edge) {
		gc.setBackground(Controls.color(fill));
		gc.fillRectangle(area);
		gc.setForeground(Controls.color(edge));
		gc.drawRectangle(area);
	}
}
