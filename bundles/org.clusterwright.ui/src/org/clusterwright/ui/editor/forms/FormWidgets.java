package org.clusterwright.ui.editor.forms;

import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.ScrolledComposite;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.graphics.TextLayout;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Display;
import org.eclipse.ui.forms.widgets.FormToolkit;

/**
 * Makes the widgets of form pages. A page scrolls to the control that gets the focus. The platform's toolkit does that when the mouse button goes down, and farther than it
 * must, so that a button which lies partly out of sight is gone from under the pointer when the mouse button goes up, and the click is lost.
 */
public final class FormWidgets extends FormToolkit {

	public FormWidgets(Display display) {
		super(display);
	}

	@Override
	public void adapt(Control control, boolean trackFocus, boolean trackKeyboard) {
		super.adapt(control, false, trackKeyboard);
		if (trackFocus) {
			new Sight(control);
		}
	}

	/** Brings one control into sight. */
	private static final class Sight {
		private final Control control;
		private boolean pressed;
		/** The focus went with the window; when it comes back the page stays as it was scrolled. */
		private boolean away;

		Sight(Control control) {
			this.control = control;
			control.addListener(SWT.MouseDown, e -> pressed = true);
			control.addListener(SWT.MouseUp, e -> {
				pressed = false;
				revealLater();
			});
			control.addListener(SWT.FocusIn, e -> revealLater());
			control.addListener(SWT.FocusOut, e -> {
				pressed = false;
				away = e.display.getActiveShell() != control.getShell();
			});
		}

		/** The focus comes before the mouse event that brings it, and a click does its work behind it. */
		private void revealLater() {
			control.getDisplay().asyncExec(() -> {
				if (!control.isDisposed() && control.isFocusControl() && !pressed) {
					if (!away) {
						reveal(control);
					}
					away = false;
				}
			});
		}
	}

	/** Scrolls as little as it must. */
	private static void reveal(Control control) {
		Composite around = control.getParent();
		while (around != null && !(around instanceof ScrolledComposite)) {
			around = around.getParent();
		}
		if (around instanceof ScrolledComposite page) {
			Point origin = page.getOrigin();
			int top = control.getDisplay().map(control, page.getContent(), 0, 0).y;
			int end = top + control.getSize().y - page.getClientArea().height;
			int y = Math.clamp(origin.y, Math.min(top, end), Math.max(top, end));
			if (y != origin.y) {
				page.setOrigin(origin.x, y);
			}
		}
	}

	/** Paints the hint of an empty table. */
	static void drawWrapped(GC gc, String text, int top, int width) {
		int margin = 6;
		TextLayout layout = new TextLayout(gc.getDevice());
		layout.setFont(gc.getFont());
		layout.setText(text);
		layout.setWidth(Math.max(1, width - 2 * margin));
		layout.draw(gc, margin, top + margin);
		layout.dispose();
	}
}
