package org.clusterwright.ui.start;

import java.util.Comparator;
import java.util.stream.Stream;

import org.clusterwright.ui.Controls;
import org.eclipse.swt.SWT;
import org.eclipse.swt.accessibility.ACC;
import org.eclipse.swt.accessibility.AccessibleControlAdapter;
import org.eclipse.swt.accessibility.AccessibleControlEvent;
import org.eclipse.swt.accessibility.AccessibleListener;
import org.eclipse.swt.graphics.Color;
import org.eclipse.swt.graphics.Font;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.graphics.TextLayout;
import org.eclipse.swt.widgets.Canvas;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Event;

/**
 * A button that its owner paints. A click, Enter or Space sends {@link SWT#Selection}, and the arrow keys go to the
 * neighboring tiles.
 */
final class Tile extends Canvas {
	static final int CORNER = 12;

	private boolean isHovered;

	/** @param name what a screen reader says */
	Tile(Composite parent, String id, String name, Runnable action) {
		super(parent, SWT.DOUBLE_BUFFERED);
		setData("org.clusterwright.id", "welcome." + id);
		setData("org.clusterwright.spoken", name);
		setCursor(getDisplay().getSystemCursor(SWT.CURSOR_HAND));
		addListener(SWT.Selection, _ -> action.run());
		addListener(SWT.MouseUp, e -> {
			if (e.button == 1 && getClientArea().contains(e.x, e.y)) {
				press();
			}
		});
		addListener(SWT.KeyDown, this::key);
		addListener(SWT.Traverse, e -> e.doit = e.detail != SWT.TRAVERSE_RETURN
				&& e.detail != SWT.TRAVERSE_ARROW_NEXT && e.detail != SWT.TRAVERSE_ARROW_PREVIOUS);
		addListener(SWT.MouseEnter, _ -> hover(true));
		addListener(SWT.MouseExit, _ -> hover(false));
		addListener(SWT.FocusIn, _ -> redraw());
		addListener(SWT.FocusOut, _ -> redraw());
		getAccessible().addAccessibleListener(AccessibleListener.getNameAdapter(e -> e.result = name));
		getAccessible().addAccessibleControlListener(new AccessibleControlAdapter() {
			@Override
			public void getRole(AccessibleControlEvent e) {
				e.detail = ACC.ROLE_PUSHBUTTON;
			}
		});
	}

	boolean isHovered() {
		return isHovered;
	}

	private void hover(boolean inside) {
		isHovered = inside;
		redraw();
	}

	/** A dialog that is opened while a key is being handled gets no keys, and an action may dispose of the tile. */
	private void press() {
		getDisplay().asyncExec(() -> {
			if (!isDisposed()) {
				notifyListeners(SWT.Selection, new Event());
			}
		});
	}

	private void key(Event event) {
		switch (event.keyCode) {
			case SWT.CR, SWT.KEYPAD_CR, SWT.SPACE -> press();
			case SWT.ARROW_LEFT -> step(-1, 0);
			case SWT.ARROW_RIGHT -> step(1, 0);
			case SWT.ARROW_UP -> step(0, -1);
			case SWT.ARROW_DOWN -> step(0, 1);
			default -> {
				return;
			}
		}
		event.doit = false;
	}

	private void step(int right, int down) {
		Rectangle from = getBounds();
		Comparator<Control> nearest = Comparator.comparingInt(other -> Math.abs(other.getBounds().y - from.y));
		Stream.of(getParent().getChildren()).filter(Tile.class::isInstance)
				.filter(other -> Integer.signum(other.getBounds().y - from.y) == down
						&& (down != 0 || Integer.signum(other.getBounds().x - from.x) == right))
				.min(nearest.thenComparingInt(other -> Math.abs(other.getBounds().x - from.x)))
				.ifPresent(Control::setFocus);
	}

	/** Draws the tile's edge, which is thicker while it has the focus. */
	void outline(GC gc, Color color) {
		int width = isFocusControl() ? 2 : 1;
		gc.setAntialias(SWT.ON);
		gc.setForeground(color);
		gc.setLineWidth(width);
		gc.drawRoundRectangle(width / 2, width / 2, getSize().x - 1 - width / 2, getSize().y - 1 - width / 2, CORNER,
				CORNER);
	}

	/** Writes a wrapped text at the top of an area, and returns its height. */
	static int write(GC gc, String text, Font font, int rgb, Rectangle area) {
		TextLayout layout = wrapped(text, font, area.width);
		gc.setForeground(Controls.color(rgb));
		layout.draw(gc, area.x, area.y);
		int height = layout.getBounds().height;
		layout.dispose();
		return height;
	}

	static int height(String text, Font font, int width) {
		TextLayout layout = wrapped(text, font, width);
		int height = layout.getBounds().height;
		layout.dispose();
		return height;
	}

	private static TextLayout wrapped(String text, Font font, int width) {
		TextLayout layout = new TextLayout(Display.getCurrent());
		layout.setFont(font);
		layout.setText(text);
		layout.setWidth(Math.max(1, width));
		return layout;
	}
}
