package org.clusterwright.ui.editor.forms.pages;

import java.util.Optional;
import java.util.function.ToIntFunction;
import org.clusterwright.core.diagram.Palette;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.PixelConverter;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.osgi.util.NLS;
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
	private final String pattern;
	private final ToIntFunction<Palette> color;
	private Optional<Integer> count = Optional.empty();

	CountTile(Composite parent, String pattern, ToIntFunction<Palette> color) {
		this.pattern = pattern;
		this.color = color;
		canvas = new Canvas(parent, SWT.NO_FOCUS);
		int height = new PixelConverter(parent).convertHeightInCharsToPixels(1) + 2 * MARGIN;
		GridDataFactory.fillDefaults().grab(true, false).hint(1, height).applyTo(canvas);
		canvas.addListener(SWT.Paint, e -> paint(e.gc));
		canvas.getAccessible().addAccessibleListener(AccessibleListener.getNameAdapter(e -> e.result = text()));
	}

	/** Zero and an unknown count are gray. */
	void show(Optional<Integer> next) {
		count = next;
		canvas.redraw();
	}

	private String text() {
		return NLS.bind(pattern, count.map(String::valueOf).orElse("?"));
	}

	private void paint(GC gc) {
		Color ground = canvas.getParent().getBackground();
		Palette palette = ground.getRGB().getHSB()[2] < 0.5 ? Palette.DARK : Palette.LIGHT;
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
		if (gc.stringExtent(OverviewMessages.overview_notSurvived).x > size.x) {
			gc.setFont(JFaceResources.getFontRegistry().getBold(JFaceResources.DEFAULT_FONT));
		}
		Point extent = gc.stringExtent(text());
		gc.drawString(text(), Math.max(0, (size.x - extent.x) / 2), (size.y - extent.y) / 2, true);
	}
}
