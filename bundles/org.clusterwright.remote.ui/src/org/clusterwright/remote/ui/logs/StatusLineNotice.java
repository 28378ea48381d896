package org.clusterwright.remote.ui.logs;

import org.clusterwright.core.logs.VisibleText;
import org.eclipse.jface.action.ControlContribution;
import org.eclipse.jface.action.IContributionManager;
import org.eclipse.jface.action.StatusLineManager;
import org.eclipse.jface.action.SubStatusLineManager;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Link;
import org.eclipse.ui.IViewSite;

/** News in the window's status line, where it covers nothing. It goes away by itself, or with a click. */
final class StatusLineNotice extends ControlContribution {
	private static final int MILLIS = 30_000;

	private final IContributionManager line;
	private final Runnable open;
	private final Runnable end = this::close;
	private String title = "";
	private String meaning = "";

	StatusLineNotice(IViewSite site, Runnable open) {
		super("logs.notice");
		// The view's own part of the line is hidden unless the view is active.
		line = ((SubStatusLineManager) site.getActionBars().getStatusLineManager()).getParent();
		this.open = open;
	}

	void show(String nextTitle, String nextMeaning) {
		close();
		title = VisibleText.of(nextTitle).replace("&", "&&").replace("<", "\u2039");
		meaning = nextMeaning.replace("&", "&&");
		line.prependToGroup(StatusLineManager.BEGIN_GROUP, this);
		line.update(true);
		Display.getCurrent().timerExec(MILLIS, end);
	}

	void close() {
		Display.getCurrent().timerExec(-1, end);
		if (line.remove(this) != null) {
			line.update(true);
		}
	}

	@Override
	protected Control createControl(Composite parent) {
		Link link = new Link(parent, SWT.NONE);
		link.setData("org.clusterwright.id", "logs.notice");
		link.setText("\u2716 <a>" + title + "</a>");
		link.setToolTipText(meaning);
		link.addListener(SWT.Selection, e -> e.display.asyncExec(() -> {
			close();
			open.run();
		}));
		return link;
	}
}
