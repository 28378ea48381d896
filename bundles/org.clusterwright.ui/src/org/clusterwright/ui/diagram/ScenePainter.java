package org.clusterwright.ui.diagram;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.core.diagram.Look;
import org.clusterwright.core.diagram.Look.Tone;
import org.clusterwright.core.diagram.Palette;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.Shape;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.core.diagram.Shape.Link;
import org.clusterwright.core.diagram.Shape.LinkKind;
import org.clusterwright.core.diagram.Shape.Mark;
import org.clusterwright.core.diagram.Shape.Point;
import org.clusterwright.core.diagram.ShapeStyle;
import org.clusterwright.core.diagram.Sign;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.ui.Controls;
import org.clusterwright.ui.Icons;
import org.eclipse.jface.resource.FontDescriptor;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.jface.resource.LocalResourceManager;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Color;
import org.eclipse.swt.graphics.Font;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Image;
import org.eclipse.swt.graphics.Path;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.graphics.Transform;
import org.eclipse.swt.widgets.Display;

/**
 * Paints scenes: the one class that draws. The GC is scaled by the caller; {@code clip} is in the scene's units. Far away, where nobody could read it, text is
 * a stroke and corners are square.
 */
final class ScenePainter {
	/** What lies over a scene: the boxes that are selected, the signs at boxes, and how boxes look while their real state is known. */
	record Overlay(List<Box> selected, Set<Shape> path, Map<Box, List<Sign>> signs, Map<Box, Look> looks) {
		static final Overlay NONE = new Overlay(List.of(), Map.of(), Map.of());

		/** Without a path from what is selected down to the disks. */
		Overlay(List<Box> selected, Map<Box, List<Sign>> signs, Map<Box, Look> looks) {
			this(selected, Set.of(), signs, looks);
		}

		private boolean lights(Shape shape) {
			return !path.isEmpty() && path.contains(shape);
		}

		private Palette.Paint paint(Box box, Palette palette) {
			Look look = looks.get(box);
			return look == null ? palette.box(box) : palette.box(box, look.tone());
		}
	}

	/** Text that is written when all boxes are there. */
	private record Text(PreparedScene.Item item, int color) {
	}

	private record Written(ShapeStyle.Type type, String line) {
	}

	private static final int MANY_TEXTS = 10_000;
	/** Below this zoom text is not written, and below this one lines have no bends. */
	private static final double READABLE = 0.4;
	private static final double BENDS_SEEN = 0.6;
	/** Below this zoom a NIC or BMC shows its name only; its tooltip has the address. */
	private static final double DETAILS_SEEN = 0.65;
	private static final int LARGEST_LABEL = 20;
	/** In a box of up to this height, text that begins at the left grows only to the height of a line. */
	private static final int LOW_BOX = 24;
	private static final int LABEL_MARGIN = 3;
	private static final int SIGN = 14;
	private static final int PLATE = 26;
	private static final int PLATE_LETTER = 10;
	/** Not to cover the text of its box. */
	private static final int LIFTED = 4;
	/** How strong the colour is of the part of a box that fills: its text stays readable. */
	private static final int FILLED = 120;
	private static final int[] DASHES = { 6, 4 };
	private static final int[] DOTS = { 3, 3 };
	private static final double POINTS_PER_INCH = 72;
	/** Fonts are made so many times larger and scaled down again: widths of letters are rounded to whole units otherwise, and letters dance. */
	private static final int FINE = 8;

	private final LocalResourceManager resources;
	/** So that text fits its box also where the desktop shows all text larger. */
	private final double pointsPerUnit = POINTS_PER_INCH / Display.getCurrent().getDPI().y;
	private final FontDescriptor base = FontDescriptor.createFrom(JFaceResources.getDialogFont());
	private final Map<ShapeStyle.Type, Font> fonts = new HashMap<>();
	/** How large texts are: measuring one takes longer than to draw it, and a design that is edited has nearly the same ones again. */
	private final Map<Written, org.eclipse.swt.graphics.Point> extents = new HashMap<>();
	private PreparedScene prepared = PreparedScene.NOTHING;

	ScenePainter(LocalResourceManager resources) {
		this.resources = resources;
	}

	/** @param zoom pixels for a unit of the scene, as the GC is scaled */
	void paint(GC gc, Scene scene, Palette palette, Rectangle clip, double zoom, Overlay overlay) {
		if (!prepared.isOf(scene)) {
			prepared = PreparedScene.of(scene);
		}
		gc.setAntialias(SWT.ON);
		gc.setTextAntialias(SWT.ON);
		List<Text> texts = new ArrayList<>();
		prepared.forEachIn(clip, SIGN, item -> {
			switch (item.shape()) {
				case Box box -> {
					box(gc, box, item, palette, zoom, overlay);
					if (isWritten(item, zoom)) {
						texts.add(new Text(item, overlay.paint(box, palette).text()));
					}
				}
				case Link link -> link(gc, link, palette, zoom, false);
			}
		});
		pathLines(gc, palette, zoom, overlay);
		if (!overlay.signs().isEmpty()) {
			// Signs stick out of their boxes, and the next box would cover them.
			prepared.forEachIn(clip, SIGN, item -> {
				if (item.shape() instanceof Box) {
					signs(gc, item, palette, zoom, overlay, texts);
				}
			});
		}
		texts(gc, texts, zoom);
	}

	/** Paints what is selected once more, over a scene that was painted without. */
	void paintSelected(GC gc, Palette palette, double zoom, Overlay overlay) {
		gc.setAntialias(SWT.ON);
		gc.setTextAntialias(SWT.ON);
		List<Text> texts = new ArrayList<>();
		pathLines(gc, palette, zoom, overlay);
		Set<Box> boxes = new LinkedHashSet<>(overlay.selected());
		overlay.path().stream().filter(Box.class::isInstance).map(Box.class::cast).filter(ShapeStyle::hasOutline)
				.forEach(boxes::add);
		for (Box box : boxes) {
			PreparedScene.Item item = PreparedScene.item(box);
			box(gc, box, item, palette, zoom, overlay);
			if (isWritten(item, zoom)) {
				texts.add(new Text(item, overlay.paint(box, palette).text()));
			}
			signs(gc, item, palette, zoom, overlay, texts);
		}
		texts(gc, texts, zoom);
	}

	/** Over the other lines, with which they share trunks. */
	private void pathLines(GC gc, Palette palette, double zoom, Overlay overlay) {
		overlay.path().stream().filter(Link.class::isInstance)
				.forEach(line -> link(gc, (Link) line, palette, zoom, true));
	}

	/** Else there is a stroke. */
	private static boolean isWritten(PreparedScene.Item item, double zoom) {
		int size = isPort((Box) item.shape()) ? LARGEST_LABEL : item.type().size();
		return !item.lines().isEmpty() && size * zoom >= 11 * READABLE;
	}

	/** Its box is large enough for its name to grow. */
	private static boolean isPort(Box box) {
		return box.kind() == Kind.NIC || box.kind() == Kind.BMC;
	}

	private void texts(GC gc, List<Text> items, double zoom) {
		Transform before = new Transform(gc.getDevice());
		gc.getTransform(before);
		Transform fine = new Transform(gc.getDevice());
		gc.getTransform(fine);
		fine.scale(1f / FINE, 1f / FINE);
		gc.setTransform(fine);
		items.stream().filter(t -> !Captions.replaces((Box) t.item().shape(), zoom)).forEach(t -> text(gc, (Box) t.item().shape(), t.item(), t.color(), zoom));
		gc.setTransform(before);
		fine.dispose();
		before.dispose();
	}

	private void box(GC gc, Box box, PreparedScene.Item item, Palette palette, double zoom, Overlay overlay) {
		Palette.Paint paint = overlay.paint(box, palette);
		Look live = overlay.looks().get(box);
		boolean dotted = live == null ? box.isDotted() : live.tone() == Tone.FAINT && box.kind() != Kind.NODE || box.kind() == Kind.FREE;
		ShapeStyle look = item.look();
		boolean selected = !overlay.selected().isEmpty() && overlay.selected().contains(box);
		if (selected) {
			halo(gc, look, palette);
		}
		if (ShapeStyle.hasOutline(box)) {
			int corner = zoom < READABLE ? 0 : 2 * look.corner();
			boolean lit = selected || overlay.lights(box);
			Color edge = Controls.color(selected ? palette.selection() : lit ? palette.path() : paint.edge());
			int width = lit ? 2 : box.kind() == Kind.NODE ? (int) Math.max(live == null ? 1 : 3, 1 / zoom)
					: live == null ? (int) Math.max(1, look.edge()) : 1;
			// Cairo fills a small round box several times faster than it strokes one.
			boolean stroked = dotted || box.kind() == Kind.NODE;
			if (!stroked) {
				fill(gc, look, edge, corner, -width / 2, 100);
			}
			int inset = stroked ? 0 : width - width / 2;
			fill(gc, look, Controls.color(paint.fill()), corner, inset, 100);
			if (live != null && live.tone() == Tone.FILLING) {
				gc.setAlpha(FILLED);
				fill(gc, look, Controls.color(palette.line(LinkKind.REPLICATION)), corner, inset, live.done());
				gc.setAlpha(255);
			}
			if (stroked) {
				gc.setForeground(edge);
				gc.setLineWidth(width);
				gc.setLineDash(dotted ? DOTS : null);
				gc.drawRoundRectangle(look.x(), look.y(), look.width(), look.height(), corner, corner);
				gc.setLineStyle(SWT.LINE_SOLID);
			}
		}
		if (!item.lines().isEmpty() && !isWritten(item, zoom)) {
			strokes(gc, box, item, paint, palette);
		}
		if (live == null && ShapeStyle.hasBadge(box)) {
			badge(gc, look.badge(box), palette);
		}
	}

	/** Fills a box from the left, up to {@code inset} from its edges. */
	private static void fill(GC gc, ShapeStyle look, Color color, int corner, int inset, int percent) {
		int arc = corner == 0 ? 0 : Math.max(0, corner - 2 * inset);
		gc.setBackground(color);
		gc.fillRoundRectangle(look.x() + inset, look.y() + inset, (look.width() - 2 * inset) * percent / 100,
				look.height() - 2 * inset, arc, arc);
	}

	/** A soft ring around what is selected. */
	private void halo(GC gc, ShapeStyle look, Palette palette) {
		gc.setAlpha(70);
		gc.setBackground(Controls.color(palette.selection()));
		int corner = 2 * (look.corner() + 4);
		gc.fillRoundRectangle(look.x() - 4, look.y() - 4, look.width() + 8, look.height() + 8, corner, corner);
		gc.setAlpha(255);
	}

	/** In place of text that could not be read. */
	private void strokes(GC gc, Box box, PreparedScene.Item item, Palette.Paint paint, Palette palette) {
		ShapeStyle look = item.look();
		ShapeStyle.Type type = item.type();
		gc.setBackground(Controls.color(ShapeStyle.hasOutline(box) ? paint.edge() : palette.faint()));
		int height = type.size() / 3;
		for (int i = 0; i < item.lines().size(); i++) {
			int width = Math.min(look.width() - 4, item.lines().get(i).length() * type.size() / 2);
			gc.fillRectangle(type.isLeft() ? look.textLeft(box) : look.x() + (look.width() - width) / 2, look.textMiddle(i, item.lines().size()) - height / 2, width, height);
		}
	}

	private void text(GC gc, Box box, PreparedScene.Item item, int color, double zoom) {
		ShapeStyle look = item.look();
		ShapeStyle.Type type = item.type();
		gc.setForeground(Controls.color(color));
		List<String> lines = zoom < DETAILS_SEEN && isPort(box) ? item.lines().subList(0, 1) : item.lines();
		org.eclipse.swt.graphics.Point[] sizes = item.extents(line -> extent(gc, type, line));
		int size = !prepared.labelsGrow() ? type.size() : grown(item, lines.size(),
				Stream.of(sizes).limit(lines.size()).mapToInt(s -> s.x).max().orElse(0), zoom);
		gc.setFont(font(new ShapeStyle.Type(size, type.isBold(), type.isLeft())));
		for (int i = 0; i < lines.size(); i++) {
			int x = type.isLeft() ? FINE * look.textLeft(box) : FINE * look.x() + (FINE * look.width() - sizes[i].x * size / type.size()) / 2;
			gc.drawText(lines.get(i), x, FINE * look.textMiddle(i, lines.size()) - sizes[i].y * size / type.size() / 2, SWT.DRAW_TRANSPARENT);
		}
	}

	/** Zoomed out, a label keeps its size on the screen for as long as its box has room. {@code widest} is its longest line, in fine units. */
	private static int grown(PreparedScene.Item item, int lines, int widest, double zoom) {
		int size = item.type().size();
		int high = lines > 1 || item.type().isLeft() && item.look().height() <= LOW_BOX ? ShapeStyle.LINE_HEIGHT - 1
				: Math.min(LARGEST_LABEL, item.look().height() * 3 / 4);
		int wide = size * FINE * (item.look().width() - 2 * LABEL_MARGIN) / Math.max(1, widest);
		return Math.max(size, Math.min((int) (size / zoom), Math.min(high, wide)));
	}

	private org.eclipse.swt.graphics.Point extent(GC gc, ShapeStyle.Type type, String line) {
		if (extents.size() > MANY_TEXTS) {
			extents.clear();
		}
		return extents.computeIfAbsent(new Written(type, line), w -> {
			gc.setFont(font(type));
			return gc.textExtent(w.line(), SWT.DRAW_TRANSPARENT);
		});
	}

	private void badge(GC gc, Point at, Palette palette) {
		gc.setBackground(Controls.color(palette.alarm()));
		gc.fillOval(at.x() - ShapeStyle.BADGE, at.y() - ShapeStyle.BADGE, 2 * ShapeStyle.BADGE, 2 * ShapeStyle.BADGE);
		gc.setBackground(Controls.color(palette.ground()));
		gc.fillRectangle(at.x() - 1, at.y() - 4, 2, 5);
		gc.fillRectangle(at.x() - 1, at.y() + 2, 2, 2);
	}

	/** Side by side from the box's left corner: the workbench's icon of the severity, and the word in a tag behind it. */
	private void signs(GC gc, PreparedScene.Item item, Palette palette, double zoom, Overlay overlay, List<Text> texts) {
		ShapeStyle look = item.look();
		if (item.shape() instanceof Box box && overlay.looks().containsKey(box)) {
			overlay.signs().getOrDefault(box, List.of()).forEach(s -> plate(gc, box, s, overlay, palette, texts));
			return;
		}
		int x = look.x() - SIGN / 2;
		// A title has no padding for a sign to overlap.
		int y = look.y() - (item.shape() instanceof Box box && box.kind() == Kind.TITLE ? SIGN - 1 : SIGN / 2);
		for (Sign sign : overlay.signs().getOrDefault(item.shape(), List.of())) {
			Image image = Icons.of(sign.severity());
			Rectangle size = image.getBounds();
			gc.drawImage(image, 0, 0, size.width, size.height, x, y, SIGN, SIGN);
			x += SIGN + 1;
			if (!sign.word().isEmpty()) {
				PreparedScene.Item word = PreparedScene.item(new Box(x, y, ShapeStyle.tagWidth(sign.word()), SIGN, Kind.PLUG, List.of(sign.word()), Mark.NONE, Optional.empty(), List.of()));
				box(gc, (Box) word.shape(), word, palette, zoom, Overlay.NONE);
				if (isWritten(word, zoom)) {
					texts.add(new Text(word, palette.box((Box) word.shape()).text()));
				}
				x += ShapeStyle.tagWidth(sign.word()) + 1;
			}
		}
	}

	/** A word about what runs, on the upper edge of its box: for a node large enough to be read across the room. Colours of boxes say how bad it is. */
	private void plate(GC gc, Box box, Sign sign, Overlay overlay, Palette palette, List<Text> texts) {
		boolean node = box.kind() == Kind.NODE;
		// A node's plate is on the edge with its name: beside the name, or small enough to stay clear of it.
		int name = PLATE_LETTER * (box.text().length() + 2);
		int largeWidth = PLATE_LETTER * (sign.word().length() + 2);
		boolean large = node && name + largeWidth <= box.width();
		int height = large ? PLATE : SIGN;
		String word = node ? sign.wordWithin(box.width()) : sign.word();
		int width = large ? largeWidth : ShapeStyle.tagWidth(word);
		int color = node ? overlay.paint(box, palette).edge() : sign.severity() == Severity.ERROR ? palette.alarm() : sign.severity() == Severity.WARNING ? palette.caution() : palette.text();
		// Between two bars, it could be taken for either's.
		int x = box.isBar() ? prepared.freeMiddle(box) : (int) box.centerX();
		int y = box.isBar() ? (int) box.centerY() : box.y() - (large ? 0 : LIFTED);
		if (node) {
			Box title = prepared.title(box);
			x += large ? Math.max(0, name - (box.width() - width) / 2) * (title.x() > box.centerX() ? -1 : 1) : 0;
			y = title.y() > box.centerY() ? box.y() + box.height() + (large ? 0 : LIFTED) : y;
		}
		Box plate = new Box(x - width / 2, y - height / 2, width, height, large ? Kind.TITLE : Kind.PLUG, List.of(word), Mark.NONE, Optional.empty(), List.of());
		gc.setBackground(Controls.color(node ? color : palette.ground()));
		gc.fillRoundRectangle(plate.x(), plate.y(), plate.width(), plate.height(), height, height);
		gc.setForeground(Controls.color(color));
		gc.setLineWidth(1);
		gc.drawRoundRectangle(plate.x(), plate.y(), plate.width(), plate.height(), height, height);
		texts.add(new Text(PreparedScene.item(plate), node ? palette.ground() : color));
	}

	private void link(GC gc, Link link, Palette palette, double zoom, boolean lit) {
		List<Point> points = link.points();
		Color color = Controls.color(lit ? palette.path() : palette.line(link.kind()));
		gc.setForeground(color);
		gc.setLineWidth(Math.max(lit ? 2 : 1, (int) Math.round(ShapeStyle.width(link.kind()))));
		boolean dashed = ShapeStyle.isDashed(link.kind());
		if (dashed) {
			gc.setLineDash(DASHES);
		}
		if (points.size() == 2 || zoom < BENDS_SEEN) {
			for (int i = 1; i < points.size(); i++) {
				gc.drawLine(points.get(i - 1).x(), points.get(i - 1).y(), points.get(i).x(), points.get(i).y());
			}
		} else {
			bent(gc, points);
		}
		if (dashed) {
			gc.setLineStyle(SWT.LINE_SOLID);
		}
		List<Point> head = ShapeStyle.arrowhead(link);
		if (!head.isEmpty()) {
			gc.setBackground(color);
			gc.fillPolygon(head.stream().flatMap(p -> Stream.of(p.x(), p.y())).mapToInt(Integer::intValue).toArray());
		}
		if (ShapeStyle.hasDots(link)) {
			gc.setBackground(color);
			gc.fillOval(points.get(0).x() - ShapeStyle.DOT, points.get(0).y() - ShapeStyle.DOT, 2 * ShapeStyle.DOT, 2 * ShapeStyle.DOT);
		}
	}

	private static void bent(GC gc, List<Point> points) {
		Path path = new Path(gc.getDevice());
		path.moveTo(points.get(0).x(), points.get(0).y());
		for (int i = 1; i < points.size(); i++) {
			Point at = points.get(i);
			if (i + 1 < points.size()) {
				float[] in = toward(at, points.get(i - 1));
				float[] on = toward(at, points.get(i + 1));
				path.lineTo(in[0], in[1]);
				path.quadTo(at.x(), at.y(), on[0], on[1]);
			} else {
				path.lineTo(at.x(), at.y());
			}
		}
		gc.drawPath(path);
		path.dispose();
	}

	private static float[] toward(Point from, Point to) {
		double length = Math.max(1, Math.hypot(to.x() - from.x(), to.y() - from.y()));
		double step = Math.min(ShapeStyle.BEND, length / 2);
		return new float[] { (float) (from.x() + (to.x() - from.x()) * step / length), (float) (from.y() + (to.y() - from.y()) * step / length) };
	}

	private Font font(ShapeStyle.Type type) {
		return fonts.computeIfAbsent(type, t -> resources.create(base.setHeight((int) Math.round(FINE * t.size() * pointsPerUnit)).setStyle(t.isBold() ? SWT.BOLD : SWT.NORMAL)));
	}
}
