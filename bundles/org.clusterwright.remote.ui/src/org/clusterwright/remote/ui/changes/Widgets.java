package org.clusterwright.remote.ui.changes;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.ui.Controls;
import org.clusterwright.ui.WrappedCells;
import org.eclipse.jface.layout.PixelConverter;
import org.eclipse.jface.layout.TableColumnLayout;
import org.eclipse.jface.viewers.ColumnPixelData;
import org.eclipse.jface.viewers.ColumnWeightData;
import org.eclipse.swt.SWT;
import org.eclipse.swt.accessibility.AccessibleListener;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.layout.RowData;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.TableColumn;
import org.eclipse.swt.widgets.TableItem;

/** What the pages' controls have in common. */
public final class Widgets {
	private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

	/**
	 * @param characters its least width
	 * @param weight     its share of the table's width; 0 for no more than the least
	 */
	record Column(String heading, int characters, int weight) {
	}

	private Widgets() {
	}

	/** Gives a control its ID for tests, and its name for screen readers. */
	public static void identify(Control control, String id, String name) {
		control.setData("org.clusterwright.id", id);
		control.getAccessible().addAccessibleListener(AccessibleListener.getNameAdapter(e -> e.result = name));
	}

	public static Button button(Composite parent, String id, String label, Runnable action) {
		Button button = Controls.button(parent, id, label, action);
		button.setLayoutData(new RowData());
		return button;
	}

	/** For a control in a row or a grid. A hidden one takes no room. */
	public static void setShown(Control control, boolean isShown) {
		if (control.getVisible() == isShown) {
			return;
		}
		control.setVisible(isShown);
		if (control.getLayoutData() instanceof RowData row) {
			row.exclude = !isShown;
		} else if (control.getLayoutData() instanceof GridData cell) {
			cell.exclude = !isShown;
		}
		control.requestLayout();
	}

	/** A table whose columns follow its width. Its parent is a composite of its own. */
	static Table table(Composite parent, int style, Column... columns) {
		Composite holder = new Composite(parent, SWT.NONE);
		TableColumnLayout layout = new TableColumnLayout();
		holder.setLayout(layout);
		Table table = new Table(holder, style | SWT.FULL_SELECTION);
		table.setHeaderVisible(true);
		// An overlay scroll bar would hide that there are more rows.
		table.setScrollbarsMode(SWT.NONE);
		followScrollBar(table);
		WrappedCells.keep(table);
		PixelConverter pixels = new PixelConverter(table);
		for (Column wanted : columns) {
			TableColumn column = new TableColumn(table, SWT.LEFT);
			column.setText(wanted.heading());
			int width = pixels.convertWidthInCharsToPixels(wanted.characters());
			layout.setColumnData(column,
					wanted.weight() == 0 ? new ColumnPixelData(width) : new ColumnWeightData(wanted.weight(), width));
		}
		return table;
	}

	/** A scroll bar that comes or goes changes the room for the columns, and only a paint tells of it. */
	private static void followScrollBar(Table table) {
		AtomicInteger known = new AtomicInteger();
		table.addListener(SWT.Paint, _ -> {
			int trim = table.getSize().x - table.getClientArea().width;
			if (known.getAndSet(trim) != trim) {
				table.requestLayout();
			}
		});
	}

	/** Adds a row. Its cells may quote a node. */
	static TableItem row(Table table, String... cells) {
		TableItem item = new TableItem(table, SWT.NONE);
		item.setText(Stream.of(cells).map(VisibleText::of).toArray(String[]::new));
		return item;
	}

	/** A time from the nodes' journal or lock, in the user's time zone. */
	static String localTime(String instant) {
		try {
			return TIME.format(Instant.parse(instant).atZone(ZoneId.systemDefault()));
		} catch (DateTimeException e) {
			return instant;
		}
	}
}
