package org.clusterwright.ui.editor.forms;

import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Color;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Listener;
import org.eclipse.ui.forms.widgets.Section;

/** Paints a section's title bar directly. The toolkit renders the whole section into an image on every paint, even for a blinking caret, which makes forms stutter. */
final class FlatTitleBar {
	private static final float LIGHT = 0.75f;

	private FlatTitleBar() {
	}

	static void install(Section section) {
		for (Listener own : section.getListeners(SWT.Paint)) {
			section.removeListener(SWT.Paint, own);
		}
		section.addListener(SWT.Paint, e -> paint(section, e.gc));
	}

	private static void paint(Section section, GC gc) {
		Color colour = section.getTitleBarBackground();
		int height = 0;
		for (Control part : section.getChildren()) {
			if (part != section.getClient()) {
				Rectangle bounds = part.getBounds();
				height = Math.max(height, 2 * bounds.y + bounds.height);
				// Done here because the theme can change the colour at any time.
				if (!part.getBackground().equals(colour)) {
					part.setBackground(colour);
				}
				// Leaving the dark theme keeps its white titles.
				if (isLight(colour) && isLight(part.getForeground())) {
					section.setTitleBarForeground(section.getDisplay().getSystemColor(SWT.COLOR_BLACK));
					part.setForeground(section.getTitleBarForeground());
				}
			}
		}
		gc.setBackground(colour);
		gc.fillRectangle(0, 0, section.getSize().x, height);
	}

	private static boolean isLight(Color colour) {
		return colour.getRGB().getHSB()[2] > LIGHT;
	}
}
