package org.clusterwright.ui;

import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Color;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Menu;
import org.eclipse.swt.widgets.MenuItem;

/** What SWT leaves to its callers. */
public final class Controls {
	private Controls() {
	}

	/** A hidden control takes no room in its grid, once that has been laid out again. */
	public static void show(Control control, boolean isShown) {
		control.setVisible(isShown);
		((GridData) control.getLayoutData()).exclude = !isShown;
	}

	/** For a link, which would take these characters for markup. */
	public static String literal(String text) {
		return text.replace("&", "&&").replace("<", "\u2039").replace(">", "\u203a");
	}

	/** @param rgb as 0xRRGGBB */
	public static Color color(int rgb) {
		return new Color(rgb >> 16 & 0xFF, rgb >> 8 & 0xFF, rgb & 0xFF);
	}

	/** @param id by which tests and the tour find it */
	public static Button button(Composite parent, String id, String label, Runnable action) {
		Button button = new Button(parent, SWT.PUSH);
		button.setText(label);
		button.setData("org.clusterwright.id", id);
		button.addListener(SWT.Selection, _ -> action.run());
		return button;
	}

	public static MenuItem item(Menu menu, String text, Runnable action) {
		MenuItem item = new MenuItem(menu, SWT.PUSH);
		item.setText(text);
		item.addListener(SWT.Selection, _ -> action.run());
		return item;
	}

	/** A label that fills its row of a grid, and asks for no more than this width in pixels. */
	public static Label paragraph(Composite parent, String text, int width) {
		Label label = new Label(parent, SWT.WRAP);
		label.setText(text.replace("&", "&&"));
		GridDataFactory.fillDefaults().grab(true, false).hint(width, SWT.DEFAULT).applyTo(label);
		return label;
	}
}
