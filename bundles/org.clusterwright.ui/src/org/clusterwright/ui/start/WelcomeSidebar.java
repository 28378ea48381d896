package org.clusterwright.ui.start;

import org.clusterwright.ui.Controls;
import org.clusterwright.ui.Icons;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.layout.PixelConverter;
import org.eclipse.jface.resource.FontDescriptor;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.jface.resource.LocalResourceManager;
import org.eclipse.swt.SWT;
import org.eclipse.swt.accessibility.AccessibleListener;
import org.eclipse.swt.custom.ScrolledComposite;
import org.eclipse.swt.graphics.Font;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Image;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.widgets.Canvas;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;

/**
 * The column of the welcome page that has the ways in. It has the product's own colors in both themes, and is painted
 * because a theme overrides the colors of widgets.
 */
final class WelcomeSidebar {
	private static final int GROUND = 0x102A43;
	private static final int RAISED = 0x1B3F5E;
	private static final int HOVERED = 0x1D6478;
	private static final int TEXT = 0xF0F6FA;
	private static final int FAINT = 0xBED6E2;
	private static final int FOCUS = 0x7FD6E0;
	private static final int WIDTH_LINES = 21;
	private static final int MARGIN = 16;
	private static final int PADDING = 10;
	private static final int GAP = 6;
	private static final int ICON = 16;
	private static final int INDENT = PADDING + ICON + PADDING;

	private final ScrolledComposite scroll;
	private final Composite column;
	private final LocalResourceManager resources;
	private final Font plain = JFaceResources.getDialogFont();
	private final Font bold = JFaceResources.getFontRegistry().getBold(JFaceResources.DIALOG_FONT);
	private final int line;
	private final int width;

	WelcomeSidebar(Composite parent) {
		scroll = new ScrolledComposite(parent, SWT.V_SCROLL);
		scroll.setExpandHorizontal(true);
		scroll.setExpandVertical(true);
		scroll.setShowFocusedControl(true);
		resources = new LocalResourceManager(JFaceResources.getResources(), scroll);
		line = new PixelConverter(plain).convertHeightInCharsToPixels(1);
		width = WIDTH_LINES * line;
		column = new Composite(scroll, SWT.NONE);
		column.addListener(SWT.Paint, e -> fill(e.gc, column));
		GridLayoutFactory.fillDefaults().margins(MARGIN, MARGIN - GAP).spacing(0, 0).applyTo(column);
		scroll.setContent(column);
		scroll.addListener(SWT.Resize, _ -> scroll.setMinHeight(column.computeSize(SWT.DEFAULT, SWT.DEFAULT).y));
		GridDataFactory.fillDefaults().grab(false, true).hint(width + 2 * MARGIN, 1).applyTo(scroll);
	}

	void title(String title, String subtitle) {
		text(title, resources.create(FontDescriptor.createFrom(bold).increaseHeight(5)), TEXT, GAP);
		text(subtitle, plain, FAINT, 2);
		space(GAP, false);
	}

	void heading(String text) {
		text(text, bold, FAINT, PADDING);
	}

	/** @param grows whether it takes the spare height, so that what follows is at the bottom */
	void space(int height, boolean grows) {
		Canvas space = new Canvas(column, SWT.NO_FOCUS);
		space.addListener(SWT.Paint, e -> fill(e.gc, space));
		GridDataFactory.fillDefaults().grab(false, grows).hint(width, height).applyTo(space);
	}

	private void text(String text, Font font, int rgb, int above) {
		Canvas canvas = new Canvas(column, SWT.NO_FOCUS);
		Rectangle area = new Rectangle(PADDING, 0, width - PADDING, 0);
		canvas.addListener(SWT.Paint, e -> {
			fill(e.gc, canvas);
			Tile.write(e.gc, text, font, rgb, area);
		});
		canvas.getAccessible().addAccessibleListener(AccessibleListener.getNameAdapter(e -> e.result = text));
		place(canvas, Tile.height(text, font, area.width), above);
	}

	/** A main way in, with a sentence about it. */
	Control button(String icon, String id, String label, String sentence, Runnable action) {
		Tile tile = new Tile(column, id, label + " " + sentence, action);
		int inner = width - INDENT - PADDING;
		int top = PADDING - 2;
		tile.addListener(SWT.Paint, e -> {
			paintGround(e.gc, tile, RAISED);
			paintIcon(e.gc, icon, top);
			int below = top + Tile.write(e.gc, label, bold, TEXT, new Rectangle(INDENT, top, inner, 0));
			Tile.write(e.gc, sentence, plain, FAINT, new Rectangle(INDENT, below, inner, 0));
		});
		place(tile, Tile.height(label, bold, inner) + Tile.height(sentence, plain, inner) + 2 * top, GAP);
		return tile;
	}

	/** One line, with a note behind the label. What does not fit of the note is cut off at its start, as for a path. */
	Control row(String icon, String id, String label, String note, Runnable action) {
		Tile tile = new Tile(column, id, (label + " " + note).strip(), action);
		int top = GAP - 2;
		tile.addListener(SWT.Paint, e -> {
			paintGround(e.gc, tile, GROUND);
			paintIcon(e.gc, icon, top);
			e.gc.setFont(plain);
			e.gc.setForeground(Controls.color(TEXT));
			e.gc.drawString(label, INDENT, top, true);
			int x = INDENT + e.gc.stringExtent(label).x + PADDING;
			e.gc.setForeground(Controls.color(FAINT));
			e.gc.drawString(end(e.gc, note, width - PADDING - x), x, top, true);
		});
		place(tile, line + 2 * top, 0);
		return tile;
	}

	private static String end(GC gc, String text, int room) {
		String shown = text;
		for (int i = 1; i <= text.length() && gc.stringExtent(shown).x > room; i++) {
			shown = i == text.length() ? "" : "\u2026" + text.substring(i);
		}
		return shown;
	}

	private void place(Control control, int height, int above) {
		GridDataFactory.fillDefaults().hint(width, height).indent(0, above).applyTo(control);
	}

	private void paintIcon(GC gc, String name, int top) {
		Image icon = resources.create(Icons.named(name));
		int y = top + (line - ICON) / 2;
		// The icons are made for a light ground.
		gc.setBackground(Controls.color(TEXT));
		gc.fillRoundRectangle(PADDING - 2, y - 2, ICON + 4, ICON + 4, GAP, GAP);
		gc.drawImage(icon, PADDING, y);
	}

	private static void paintGround(GC gc, Tile tile, int rgb) {
		fill(gc, tile);
		gc.setAntialias(SWT.ON);
		gc.setBackground(Controls.color(tile.isHovered() ? HOVERED : rgb));
		gc.fillRoundRectangle(0, 0, tile.getSize().x, tile.getSize().y, Tile.CORNER, Tile.CORNER);
		if (tile.isFocusControl()) {
			tile.outline(gc, Controls.color(FOCUS));
		}
	}

	private static void fill(GC gc, Composite control) {
		gc.setBackground(Controls.color(GROUND));
		gc.fillRectangle(control.getClientArea());
	}
}
