package org.clusterwright.ui.diagram;

import org.clusterwright.core.diagram.DiagramSpace;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.ui.diagram.DiagramState.Viewport;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.graphics.Rectangle;

/** Which part of a scene is seen, and how large: {@code left} and {@code top} are in the scene's units, windows are in pixels. It is kept near the scene. */
record VisibleArea(double zoom, double left, double top) {
	static final VisibleArea FULL = new VisibleArea(1, 0, 0);
	/** The least zoom there is, and the least at which text can be read. */
	static final double LEAST = 0.02;
	static final double READABLE = 0.6;
	private static final double MOST = 8;
	private static final int MARGIN = 16;

	static VisibleArea of(Viewport viewport) {
		return new VisibleArea(Math.clamp(viewport.zoom(), LEAST, MOST), viewport.left(), viewport.top());
	}

	/** What a window leaves inside its margins. */
	static DiagramSpace room(Rectangle window, double fullSize) {
		return new DiagramSpace(Math.max(0, window.width - 2 * MARGIN), Math.max(0, window.height - 2 * MARGIN), fullSize);
	}

	/** All of a scene, or its upper left part if it does not fit at this zoom. */
	static VisibleArea fromCorner(Scene scene, Rectangle window, double zoom) {
		return new VisibleArea(zoom, -MARGIN / zoom, -MARGIN / zoom).near(scene, window);
	}

	static boolean isRoom(Rectangle window) {
		return window.width >= 2 * MARGIN && window.height >= 2 * MARGIN;
	}

	/** What is at a pixel of the window stays there. */
	VisibleArea zoomed(double next, int x, int y) {
		double clamped = Math.clamp(next, LEAST, MOST);
		return new VisibleArea(clamped, left + x / zoom - x / clamped, top + y / zoom - y / clamped);
	}

	/** Moved by pixels: to the right if {@code dx} is positive, as the scroll bars do. */
	VisibleArea moved(double dx, double dy) {
		return new VisibleArea(zoom, left + dx / zoom, top + dy / zoom);
	}

	VisibleArea centred(double x, double y, Rectangle window) {
		return new VisibleArea(zoom, x - window.width / zoom / 2, y - window.height / zoom / 2);
	}

	/** So that not more than a margin of nothing is seen; what is smaller than the window is in its middle. */
	VisibleArea near(Scene scene, Rectangle window) {
		return new VisibleArea(zoom, bounded(left, window.width / zoom, scene.width()), bounded(top, window.height / zoom, scene.height()));
	}

	private double bounded(double start, double shown, double whole) {
		if (shown >= whole + 2.0 * margin()) {
			return -(shown - whole) / 2;
		}
		return Math.clamp(start, -margin(), whole + margin() - shown);
	}

	/** Around a scene, in its units. */
	private double margin() {
		return MARGIN / zoom;
	}

	/** In whole units, for scroll bars, which begin at 0. */
	int barMargin() {
		return (int) margin();
	}

	VisibleArea atBars(int horizontal, int vertical) {
		return new VisibleArea(zoom, horizontal - barMargin(), vertical - barMargin());
	}

	boolean holds(Box box, Rectangle window) {
		return box.x() >= left && box.y() >= top && box.x() + box.width() <= left + window.width / zoom && box.y() + box.height() <= top + window.height / zoom;
	}

	/** Pixels from the scene's origin to that of the window. */
	Point origin() {
		return new Point((int) Math.round(left * zoom), (int) Math.round(top * zoom));
	}

	/** The place of the scene at a pixel of the window. */
	Point at(int x, int y) {
		return new Point((int) Math.floor(left + x / zoom), (int) Math.floor(top + y / zoom));
	}

	/** The lower left corner of a box, in the window's pixels. */
	Point below(Box box) {
		return new Point((int) ((box.x() - left) * zoom), (int) ((box.y() + box.height() - top) * zoom));
	}

	Viewport viewport() {
		return new Viewport(zoom, left, top);
	}

	Rectangle pixels(Box box) {
		return pixels(box.x(), box.y(), box.width(), box.height());
	}

	/** Where an area of the scene is in the window. */
	Rectangle pixels(double x, double y, double width, double height) {
		return new Rectangle((int) Math.round((x - left) * zoom), (int) Math.round((y - top) * zoom), (int) Math.ceil(width * zoom), (int) Math.ceil(height * zoom));
	}
}
