package org.clusterwright.remote.ui.changes;

import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Layout;

/** A badge, a title that takes the spare width, and buttons. Buttons that do not fit beside the badge go below it. */
final class HeaderLayout extends Layout {
	private static final int GAP = ChangesView.SPACING;

	private final Control badge;
	private final Control title;
	private final Control buttons;

	HeaderLayout(Control badge, Control title, Control buttons) {
		this.badge = badge;
		this.title = title;
		this.buttons = buttons;
	}

	@Override
	protected Point computeSize(Composite header, int widthHint, int heightHint, boolean flushCache) {
		int width = widthHint == SWT.DEFAULT ? leastWidthOfOneRow() : widthHint;
		return new Point(width, arrange(width, false));
	}

	@Override
	protected void layout(Composite header, boolean flushCache) {
		arrange(header.getClientArea().width, true);
	}

	private int leastWidthOfOneRow() {
		return preferred(badge).x + preferred(buttons).x + 4 * GAP;
	}

	/** Returns the height. */
	private int arrange(int width, boolean isMoving) {
		boolean isOneRow = width >= leastWidthOfOneRow();
		Point badgeSize = preferred(badge);
		Point buttonsSize = isOneRow ? preferred(buttons)
				: buttons.computeSize(Math.max(1, width - 2 * GAP), SWT.DEFAULT);
		int rowHeight = Math.max(Math.max(badgeSize.y, preferred(title).y), isOneRow ? buttonsSize.y : 0);
		int top = GAP / 2;
		int buttonsTop = isOneRow ? top : top + rowHeight + GAP / 2;
		if (isMoving) {
			int buttonsLeft = width - GAP - buttonsSize.x;
			int titleLeft = badgeSize.x + 2 * GAP;
			badge.setBounds(GAP, top + (rowHeight - badgeSize.y) / 2, badgeSize.x, badgeSize.y);
			title.setBounds(titleLeft, top, Math.max(0, (isOneRow ? buttonsLeft : width) - GAP - titleLeft), rowHeight);
			buttons.setBounds(buttonsLeft, buttonsTop, buttonsSize.x, buttonsSize.y);
		}
		return Math.max(top + rowHeight, buttonsTop + buttonsSize.y) + GAP / 2;
	}

	private static Point preferred(Control control) {
		return control.computeSize(SWT.DEFAULT, SWT.DEFAULT);
	}
}
