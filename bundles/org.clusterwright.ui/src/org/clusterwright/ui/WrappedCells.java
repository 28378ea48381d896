package org.clusterwright.ui;

import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.TableItem;

/** Wraps the cells of a table that would be cut off. Only the rows in sight are measured, however many there are. */
public final class WrappedCells {
	private static final String KEY = "org.clusterwright.wrapped.";
	/** What GTK puts around the text of a cell, and what a check box adds, in pixels. */
	private static final int PADDING = 12;
	private static final int CHECK_BOX = 24;
	/** The same above and below the text together. */
	private static final int ROW_PADDING = 6;
	/** A cell with more lines would push the other rows out of sight. */
	private static final int MOST_LINES = 6;

	private record Cell(String whole, String shown, int width) {
	}

	private final Table table;
	private boolean scheduled;

	private WrappedCells(Table table) {
		this.table = table;
	}

	/** From now on the cells follow the widths of their columns. Read them with {@link #text}. */
	public static void keep(Table table) {
		WrappedCells cells = new WrappedCells(table);
		// Whatever changes the texts, the widths or the rows in sight also paints the table.
		table.addListener(SWT.Paint, _ -> cells.schedule());
	}

	/** A cell's text as it was set. */
	public static String text(TableItem item, int column) {
		String shown = item.getText(column);
		return item.getData(KEY + column) instanceof Cell cell && cell.shown().equals(shown) ? cell.whole() : shown;
	}

	/** The pixels that the rows of a table with one column take at this width, once they are wrapped. */
	public static int height(Table table, int width) {
		GC gc = new GC(table);
		int height = 0;
		for (TableItem item : table.getItems()) {
			height += gc.textExtent(wrapped(gc, text(item, 0), Math.max(1, width - PADDING))).y + ROW_PADDING;
		}
		gc.dispose();
		return height;
	}

	private void schedule() {
		if (!scheduled) {
			scheduled = true;
			table.getDisplay().asyncExec(this::wrap);
		}
	}

	private void wrap() {
		scheduled = false;
		if (table.isDisposed()) {
			return;
		}
		GC gc = new GC(table);
		int top = table.getTopIndex();
		int inSight = table.getSize().y / gc.getFontMetrics().getHeight() + 1;
		for (int row = top; row < Math.min(table.getItemCount(), top + inSight); row++) {
			for (int column = 0; column < table.getColumnCount(); column++) {
				wrap(gc, table.getItem(row), column);
			}
		}
		gc.dispose();
	}

	private void wrap(GC gc, TableItem item, int column) {
		int width = table.getColumn(column).getWidth() - PADDING - item.getImageBounds(column).width
				- (column == 0 && (table.getStyle() & SWT.CHECK) != 0 ? CHECK_BOX : 0);
		if (item.getData(KEY + column) instanceof Cell cell && cell.width() == width
				&& cell.shown().equals(item.getText(column))) {
			return;
		}
		String whole = text(item, column);
		String shown = width <= 0 ? whole : wrapped(gc, whole, width);
		item.setData(KEY + column, new Cell(whole, shown, width));
		item.setText(column, shown);
	}

	private static String wrapped(GC gc, String text, int width) {
		if (!CellText.CAN_WRAP) {
			return text.replace('\n', ' ');
		}
		StringBuilder lines = new StringBuilder();
		String rest = text;
		for (int line = 1; line < MOST_LINES && rest.length() > 1 && gc.textExtent(rest).x > width; line++) {
			int end = lineEnd(gc, rest, width);
			lines.append(rest.substring(0, end).stripTrailing()).append('\n');
			rest = rest.substring(end).stripLeading();
		}
		return (lines + rest).stripTrailing();
	}

	/** After the last word that fits; in a path or name that is too long by itself, after the last part that does. */
	private static int lineEnd(GC gc, String text, int width) {
		int fits = 1;
		for (int tooLong = text.length(); tooLong - fits > 1;) {
			int middle = (fits + tooLong) / 2;
			if (gc.textExtent(text.substring(0, middle)).x <= width) {
				fits = middle;
			} else {
				tooLong = middle;
			}
		}
		int space = text.lastIndexOf(' ', fits);
		int last = fits - 1;
		int part = "/-_.,;:".chars().map(c -> text.lastIndexOf(c, last)).max().orElse(-1);
		if (space > 0 || part > 0) {
			return space > 0 ? space : part + 1;
		}
		return Character.isLowSurrogate(text.charAt(fits)) ? fits + 1 : fits;
	}
}
