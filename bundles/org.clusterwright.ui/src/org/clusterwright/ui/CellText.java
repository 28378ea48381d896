package org.clusterwright.ui;

import org.eclipse.jface.util.Util;
import org.eclipse.swt.graphics.GC;

/** Text in the cells of tables and trees. GTK shows line breaks there, but does not wrap by itself. */
public final class CellText {
	/** The tables of Windows draw one line, with a box for each break. */
	static final boolean CAN_WRAP = !Util.isWindows();

	private CellText() {
	}

	/** Replaces spaces with line breaks so that no line is wider than {@code width} pixels, unless it is a single word. */
	public static String wrapped(GC gc, String text, int width) {
		if (!CAN_WRAP) {
			return text.replace('\n', ' ');
		}
		if (width <= 0 || gc.textExtent(text).x <= width) {
			return text;
		}
		StringBuilder wrapped = new StringBuilder(text);
		int line = 0;
		for (int space = text.indexOf(' '); space >= 0;) {
			int next = text.indexOf(' ', space + 1);
			if (gc.textExtent(text.substring(line, next < 0 ? text.length() : next)).x > width) {
				wrapped.setCharAt(space, '\n');
				line = space + 1;
			}
			space = next;
		}
		return wrapped.toString();
	}
}
