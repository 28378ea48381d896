package org.clusterwright.ui.diagram;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import org.clusterwright.core.diagram.Palette;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.ui.Controls;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.graphics.Rectangle;

/** Names of nodes, switches and PDUs in the desktop's font, wherever the diagram's own are too small or scrolled out of view. */
final class Captions {
	private static final double TOO_SMALL = 0.55;
	private static final int PADDING = 4;

	private final List<Box> named;

	Captions(Scene scene) {
		named = scene.boxes().stream().filter(b -> b.kind() == Kind.NODE || b.isBar()).sorted(Comparator.comparing(Box::isBar)).toList();
	}

	/** Whether a caption stands in for the label of a box. */
	static boolean replaces(Box box, double zoom) {
		return zoom < TOO_SMALL && (box.isBar() || box.kind() == Kind.TITLE && box.element().isPresent());
	}

	/** Returns the names that it painted. */
	List<String> paint(GC gc, VisibleArea sight, Rectangle window, Palette palette) {
		List<Rectangle> taken = new ArrayList<>();
		List<String> painted = new ArrayList<>();
		for (Box box : named) {
			Rectangle whole = sight.pixels(box);
			boolean cut = whole.x < -10 * sight.zoom() || !box.isBar() && whole.y < -16 * sight.zoom();
			if (!whole.intersects(window) || !cut && sight.zoom() >= TOO_SMALL) {
				continue;
			}
			Rectangle seen = whole.intersection(window);
			String name = box.isBar() ? box.text().split(" ", 2)[0] : shortened(gc, box.text(), whole.width - 2 * PADDING);
			Point size = gc.stringExtent(name);
			Rectangle tag = new Rectangle(seen.x, box.isBar() ? whole.y + (whole.height - size.y) / 2 : seen.y, size.x + 2 * PADDING, size.y);
			tag.x = Math.min(tag.x, whole.x + whole.width - tag.width);
			// Zoomed out, the bars are closer together than a line of text is high.
			while (box.isBar() && taken.stream().anyMatch(tag::intersects)) {
				tag.x += PADDING;
			}
			taken.add(tag);
			painted.add(name);
			paint(gc, tag, name, palette.box(box));
		}
		return painted;
	}

	/** Keeps the end of the host name, where nodes usually differ. */
	private static String shortened(GC gc, String name, int width) {
		String host = name.split("\\.", 2)[0];
		String text = host;
		for (int i = 2; i < host.length() - 1 && gc.stringExtent(text).x > width; i++) {
			text = "\u2026" + host.substring(i);
		}
		return text;
	}

	private static void paint(GC gc, Rectangle tag, String name, Palette.Paint paint) {
		gc.setBackground(Controls.color(paint.fill()));
		gc.fillRoundRectangle(tag.x, tag.y, tag.width, tag.height, 2 * PADDING, 2 * PADDING);
		gc.setLineWidth(1);
		gc.setForeground(Controls.color(paint.edge()));
		gc.drawRoundRectangle(tag.x, tag.y, tag.width, tag.height, 2 * PADDING, 2 * PADDING);
		gc.setForeground(Controls.color(paint.text()));
		gc.drawString(name, tag.x + PADDING, tag.y, true);
	}
}
