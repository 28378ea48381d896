package org.clusterwright.remote.ui.logs;

import java.util.ArrayList;
import java.util.List;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Layout;

/** Lays out the visible controls in a row that wraps instead of being clipped. Unlike in a RowLayout, one control takes the spare width. */
final class WrappingRow extends Layout {
	private static final int GAP = 4;

	private final Control stretched;
	private final Control optional;

	/** @param optional gives up its place before the row wraps */
	WrappingRow(Control stretched, Control optional) {
		this.stretched = stretched;
		this.optional = optional;
	}

	@Override
	protected Point computeSize(Composite parent, int width, int height, boolean flush) {
		List<List<Control>> rows = rows(parent, width == SWT.DEFAULT ? Integer.MAX_VALUE : width);
		return new Point(width == SWT.DEFAULT ? width(rows.get(0)) : width, rows.stream().mapToInt(this::height).sum());
	}

	@Override
	protected void layout(Composite parent, boolean flush) {
		int width = parent.getClientArea().width;
		int y = 0;
		optional.setSize(0, 0);
		for (List<Control> row : rows(parent, width)) {
			int x = GAP;
			int height = height(row);
			for (Control control : row) {
				Point size = size(control);
				size.x += control == stretched ? width - width(row) : 0;
				control.setBounds(x, y + (height - size.y) / 2, size.x, size.y);
				x += size.x + GAP;
			}
			y += height;
		}
	}

	private List<List<Control>> rows(Composite parent, int width) {
		List<Control> controls = new ArrayList<>(List.of(parent.getChildren()));
		controls.removeIf(c -> !c.getVisible());
		if (width(controls) > width) {
			controls.remove(optional);
		}
		List<List<Control>> rows = new ArrayList<>();
		int left = 0;
		for (Control control : controls) {
			int wanted = size(control).x + GAP;
			if (wanted > left) {
				rows.add(new ArrayList<>());
				left = width - GAP;
			}
			rows.getLast().add(control);
			left -= wanted;
		}
		return rows;
	}

	private Point size(Control control) {
		Point size = control.computeSize(SWT.DEFAULT, SWT.DEFAULT, false);
		return new Point(control == stretched ? 4 * size.y : size.x, size.y);
	}

	private int width(List<Control> row) {
		return GAP + row.stream().mapToInt(c -> size(c).x + GAP).sum();
	}

	private int height(List<Control> row) {
		return GAP + row.stream().mapToInt(c -> size(c).y).max().orElse(0);
	}
}
