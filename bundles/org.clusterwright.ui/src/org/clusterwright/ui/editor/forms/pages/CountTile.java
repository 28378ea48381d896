package org.clusterwright.ui.editor.forms.pages;

import java.util.Optional;
import java.util.function.ToIntFunction;
import org.clusterwright.core.diagram.Palette;
import org.clusterwright.ui.diagram.Miniature;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.PixelConverter;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.swt.SWT;
import org.eclipse.swt.accessibility.AccessibleListener;
import org.eclipse.swt.graphics.Color;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.widgets.Canvas;
import org.eclipse.swt.widgets.Composite;

/** A number with its meaning, on a colored ground. It is painted, because the theme overrides a label's colors. */
final class CountTile {
	private static final int MARGIN = 10;
	private static final int GROUND_ALPHA = 36;

	private final Canvas canvas;
	private final String meaning;
	private final ToIntFunction<Palette> color;
	private Optional<Integer> count = Optional.empty();

	CountTile(Composite parent, String meaning, ToIntFunction<Palette> color) {
		this.meaning = meaning;
		this.color = color;
		canvas = new Canvas(parent, SWT.NO_FOCUS);
		int height = new PixelConverter(parent).convertHeightInCharsToPixels(2) + MARGIN;
		GridDataFactory.fillDefaults().grab(true, false).hint(1, height).applyTo(canvas);
		canvas.addListener(SWT.Paint, e -> paint(e.gc));
		canvas.getAccessible().addAccessibleListener(
				AccessibleListener.getNameAdapter(e -> e.result = number() + " " + meaning));
	}

	/** Zero and an unknown count are gray. */
	void show(Optional<Integer> next) {
		count = next;
		canvas.redraw();
	}

	private String number() {
		return count.map(String::valueOf).orElse("?");
	}

	private void paint(GC gc) {
		Color ground = canvas.getParent().getBackground();
		Palette palette = Miniature.palette(canvas.getParent());
		int rgb = count.orElse(0) == 0 ? palette.faint() : color.applyAsInt(palette);
		Color strong = new Color(rgb >> 16, rgb >> 8 & 0xFF, rgb & 0xFF);
		Point size = canvas.getSize();
		gc.setBackground(ground);
		gc.fillRectangle(canvas.getClientArea());
		gc.setBackground(strong);
		gc.setAlpha(GROUND_ALPHA);
		gc.fillRoundRectangle(0, 0, size.x, size.y, MARGIN, MARGIN);
		gc.setAlpha(255);
		gc.setForeground(strong);
		gc.setFont(JFaceResources.getHeaderFont());
		Point number = gc.stringExtent(number());
		int top = (size.y - number.y - new PixelConverter(canvas).convertHeightInCharsToPixels(1)) / 2;
		gc.drawString(number(), (size.x - number.x) / 2, top, true);
		gc.setFont(canvas.getFont());
		gc.drawString(meaning, Math.max(0, (size.x - gc.stringExtent(meaning).x) / 2), top + number.y, true);
	}
}
