package org.clusterwright.ui.editor.forms;

import org.eclipse.jface.viewers.ColumnViewer;
import org.eclipse.jface.viewers.ColumnViewerToolTipSupport;
import org.eclipse.jface.window.ToolTip;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Event;

/** Tooltips of a table's cells that are in nobody's way: they do not reach over the buttons beside the table, and a click on one goes to what is below it. */
final class CellTips extends ColumnViewerToolTipSupport {
	private static final int BELOW_POINTER = 18;

	private final ColumnViewer viewer;
	private final Control table;
	private boolean isHushed;

	private CellTips(ColumnViewer viewer) {
		super(viewer, ToolTip.NO_RECREATE, false);
		this.viewer = viewer;
		table = viewer.getControl();
		// The pointer rests on the row that was clicked, and its tooltip would cover those that come next.
		table.addListener(SWT.MouseDown, e -> isHushed = true);
		table.addListener(SWT.MouseMove, e -> isHushed = false);
		table.addListener(SWT.KeyDown, e -> hide());
	}

	@Override
	protected boolean shouldCreateToolTip(Event event) {
		return !isHushed && !viewer.isCellEditorActive() && super.shouldCreateToolTip(event);
	}

	static void on(ColumnViewer viewer) {
		new CellTips(viewer);
	}

	@Override
	public Point getLocation(Point size, Event event) {
		Point pointer = table.toDisplay(event.x, event.y + BELOW_POINTER);
		int right = table.toDisplay(table.getSize().x, 0).x;
		return new Point(Math.max(table.getMonitor().getBounds().x, Math.min(pointer.x, right - size.x)), pointer.y);
	}

	@Override
	protected void afterHideToolTip(Event event) {
		super.afterHideToolTip(event);
		if (event != null && event.type == SWT.MouseDown && event.widget != table) {
			for (int type : new int[] { SWT.MouseUp, SWT.MouseDown, SWT.MouseUp }) {
				Event click = new Event();
				click.type = type;
				click.button = event.button;
				table.getDisplay().asyncExec(() -> {
					if (!table.isDisposed()) {
						table.getDisplay().post(click);
					}
				});
			}
		}
	}
}
