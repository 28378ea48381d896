package org.clusterwright.ui.editor.forms;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.ScrolledComposite;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.graphics.TextLayout;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Listener;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.Text;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.ui.forms.widgets.FormToolkit;
import org.eclipse.ui.forms.widgets.ScrolledForm;

/**
 * Makes the widgets of form pages. A page scrolls to the control that gets the focus. The platform's toolkit does that when the mouse button goes down, and farther than it
 * must, so that a button which lies partly out of sight is gone from under the pointer when the mouse button goes up, and the click is lost.
 */
public final class FormWidgets extends FormToolkit {

	private static final String LAST_FOCUS = "org.clusterwright.lastFocus";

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

	@Override
	public ScrolledForm createScrolledForm(Composite parent) {
		ScrolledForm form = super.createScrolledForm(parent);
		FirstLayout.postpone(form);
		return form;
	}

	/** Push buttons are not adapted: once one has been given a color, even the default, it looks enabled when it is not. */
	@Override
	public Button createButton(Composite parent, String text, int style) {
		if ((style & SWT.PUSH) == 0) {
			return super.createButton(parent, text, style);
		}
		Button button = new Button(parent, style | getOrientation());
		button.setText(text);
		new Sight(button);
		return button;
	}

	/** The platform's bypasses {@link #adapt(Control, boolean, boolean)}. */
	@Override
	public Text createText(Composite parent, String value, int style) {
		Text text = new Text(parent, getBorderStyle() | style | getOrientation());
		text.setText(value);
		adapt(text, true, false);
		return text;
	}

	/** Unlike the platform's, does not move the focus, and with it the page, to the first field when the background or a label is clicked. */
	@Override
	public void adapt(Composite composite) {
		composite.setBackground(getColors().getBackground());
	}

	/** Brings one control into sight. */
	private static final class Sight {
		private final Control control;
		private boolean pressed;

		Sight(Control control) {
			this.control = control;
			control.addListener(SWT.MouseDown, e -> pressed = true);
			control.addListener(SWT.MouseUp, e -> {
				pressed = false;
				keepFocus();
				// Scrolling would put another row under the pointer.
				if (!(control instanceof Tree || control instanceof Table)) {
					revealLater();
				}
			});
			control.addListener(SWT.Selection, e -> keepFocus());
			control.addListener(SWT.FocusIn, e -> page(control).ifPresent(this::focused));
			control.addListener(SWT.FocusOut, e -> pressed = false);
			control.addListener(SWT.KeyDown, e -> {
				if (e.character != 0 && (e.stateMask & (SWT.MOD1 | SWT.MOD3)) == 0) {
					revealLater();
				}
			});
		}

		/** After a dialog or another window, SWT on GTK returns to the control that was last focused by a program, not by a click. */
		private void keepFocus() {
			if (control.isFocusControl()) {
				control.forceFocus();
			}
		}

		/** When the focus only comes back, from another page, view or window, the page stays as it was scrolled. */
		private void focused(ScrolledComposite page) {
			if (page.getData(LAST_FOCUS) != control) {
				page.setData(LAST_FOCUS, control);
				revealLater();
			}
		}

		/** The focus comes before the mouse event that brings it, and a click does its work behind it. */
		private void revealLater() {
			control.getDisplay().asyncExec(() -> {
				if (!control.isDisposed() && control.isFocusControl() && !pressed) {
					reveal(control);
				}
			});
		}
	}

	/** The control of a page that had the focus last, if it can still take it. */
	static Optional<Control> lastFocus(ScrolledComposite page) {
		return Optional.ofNullable((Control) page.getData(LAST_FOCUS)).filter(c -> !c.isDisposed() && c.isEnabled());
	}

	/** A table has the focus also while one of its cells is edited. */
	static boolean hasFocusWithin(Control control) {
		return Stream.iterate(control.getDisplay().getFocusControl(), Objects::nonNull, Control::getParent)
				.anyMatch(control::equals);
	}

	/** Whether a control's window is active, but nothing in it has the focus. */
	static boolean isFocusVacant(Control control) {
		Control focus = control.getDisplay().getFocusControl();
		return control.getDisplay().getActiveShell() == control.getShell() && (focus == null || focus == control.getShell());
	}

	static void forgetFocus(ScrolledComposite page) {
		page.setData(LAST_FOCUS, null);
	}

	/** Scrolls a page instead of the control under the pointer. */
	static void scroll(ScrolledComposite page, Event wheel) {
		wheel.doit = false;
		Point origin = page.getOrigin();
		page.setOrigin(origin.x, origin.y - wheel.count * page.getVerticalBar().getIncrement());
	}

	/** Gives a control the focus without scrolling to it. */
	static void focusInPlace(Control control) {
		page(control).ifPresent(page -> page.setData(LAST_FOCUS, control));
		control.setFocus();
	}

	private static Optional<ScrolledComposite> page(Control control) {
		return Stream.iterate(control.getParent(), Objects::nonNull, Control::getParent).filter(ScrolledComposite.class::isInstance).map(ScrolledComposite.class::cast).findFirst();
	}

	/** Scrolls as little as it must. */
	static void reveal(Control control) {
		page(control).ifPresent(page -> {
			Point origin = page.getOrigin();
			int top = control.getDisplay().map(control.getParent(), page.getContent(), control.getLocation()).y;
			int end = top + control.getSize().y - page.getClientArea().height;
			int y = Math.clamp(origin.y, Math.min(top, end), Math.max(top, end));
			if (y != origin.y) {
				page.setOrigin(origin.x, y);
			}
		});
	}

	/** GTK measures new rows only before it paints them; until then a cell editor lies over the first row. */
	static void placeEditorAfterPaint(Control table) {
		afterPaint(table, () -> table.notifyListeners(SWT.Resize, new Event()));
	}

	static void afterPaint(Control table, Runnable run) {
		table.redraw();
		table.addListener(SWT.Paint, new Listener() {
			@Override
			public void handleEvent(Event paint) {
				table.removeListener(SWT.Paint, this);
				table.getDisplay().asyncExec(() -> {
					if (!table.isDisposed()) {
						run.run();
					}
				});
			}
		});
	}

	/** Paints the hint of an empty table. */
	static void drawWrapped(GC gc, String text, int top, int width) {
		int margin = 6;
		TextLayout layout = new TextLayout(gc.getDevice());
		layout.setFont(gc.getFont());
		layout.setText(text);
		layout.setWidth(Math.max(1, width - 2 * margin));
		// GTK paints a table with a border twice, a pixel apart.
		gc.fillRectangle(margin - 2, top + margin - 2, width - 2 * margin + 4, layout.getBounds().height + 4);
		layout.draw(gc, margin, top + margin);
		layout.dispose();
	}

	/** The toolkit puts the desktop's colors over a form that the theme has styled: light ones in a dark theme. */
	static void restyle(ScrolledForm form) {
		form.reskin(SWT.NONE);
		form.getForm().reskin(SWT.NONE);
		form.getForm().getHead().reskin(SWT.ALL);
		form.getBody().reskin(SWT.NONE);
	}
}
