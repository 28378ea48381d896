package org.clusterwright.remote.ui.logs;

import org.clusterwright.model.text.VisibleText;
import org.clusterwright.remote.ui.cluster.PlaceBadge;
import org.clusterwright.status.live.Place;
import org.eclipse.jface.action.ControlContribution;
import org.eclipse.jface.action.IContributionManager;
import org.eclipse.jface.action.StatusLineManager;
import org.eclipse.jface.action.SubStatusLineManager;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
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
	private Place place = Place.SITE;
	private String title = "";
	private String meaning = "";

	StatusLineNotice(IViewSite site, Runnable open) {
		super("logs.notice");
		// The view's own part of the line is hidden unless the view is active.
		line = ((SubStatusLineManager) site.getActionBars().getStatusLineManager()).getParent();
		this.open = open;
	}

	void show(Place nextPlace, String nextTitle, String nextMeaning) {
		close();
		place = nextPlace;
		title = VisibleText.of(nextTitle).replace("&", "&&").replace("<", "\u2039");
		meaning = (VisibleText.of(nextTitle) + "\n" + nextMeaning).replace("&", "&&");
		// A line that is too short cuts its last items first, so this comes after the count of problems.
		line.appendToGroup(StatusLineManager.BEGIN_GROUP, this);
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
		Composite item = new Composite(parent, SWT.NONE);
		GridLayoutFactory.fillDefaults().numColumns(2).applyTo(item);
		PlaceBadge badge = new PlaceBadge(item);
		badge.show(place);
		GridDataFactory.swtDefaults().grab(false, true).applyTo(badge);
		Link link = new Link(item, SWT.NONE);
		link.setData("org.clusterwright.id", "logs.notice");
		link.setText("\u2716 <a>" + title + "</a>");
		link.setToolTipText(meaning);
		link.addListener(SWT.Selection, e -> e.display.asyncExec(() -> {
			close();
			open.run();
		}));
		return item;
	}
}
