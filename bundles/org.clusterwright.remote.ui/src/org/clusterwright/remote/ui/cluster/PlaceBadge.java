package org.clusterwright.remote.ui.cluster;

import org.clusterwright.status.live.Place;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.swt.SWT;
import org.eclipse.swt.accessibility.AccessibleAdapter;
import org.eclipse.swt.accessibility.AccessibleEvent;
import org.eclipse.swt.graphics.Color;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.widgets.Canvas;
import org.eclipse.swt.widgets.Composite;

/** Says in white on red or green which cluster something is about. Painted, since a theme would colour a label as it likes. */
public final class PlaceBadge extends Canvas {
	private static final int MARGIN = 6;
	private static final int ROUND = 6;
	private static final Color SITE = new Color(176, 38, 30);
	private static final Color PRACTICE = new Color(38, 112, 60);

	private Place place = Place.SITE;

	public PlaceBadge(Composite parent) {
		super(parent, SWT.DOUBLE_BUFFERED | SWT.NO_FOCUS);
		setFont(JFaceResources.getFontRegistry().getBold(JFaceResources.DEFAULT_FONT));
		addPaintListener(e -> paint(e.gc));
		getAccessible().addAccessibleListener(new AccessibleAdapter() {
			@Override
			public void getName(AccessibleEvent e) {
				e.result = Places.name(place);
			}
		});
	}

	public void show(Place next) {
		if (place != next) {
			place = next;
			requestLayout();
			redraw();
		}
	}

	private void paint(GC gc) {
		Point size = getSize();
		gc.setAntialias(SWT.ON);
		gc.setBackground(place == Place.SITE ? SITE : PRACTICE);
		gc.fillRoundRectangle(0, 0, size.x, size.y, ROUND, ROUND);
		gc.setForeground(getDisplay().getSystemColor(SWT.COLOR_WHITE));
		Point text = gc.textExtent(Places.name(place));
		gc.drawText(Places.name(place), (size.x - text.x) / 2, (size.y - text.y) / 2, true);
	}

	@Override
	public Point computeSize(int width, int height, boolean changed) {
		GC gc = new GC(this);
		try {
			Point text = gc.textExtent(Places.name(place));
			return new Point(text.x + 2 * MARGIN, text.y + 2);
		} finally {
			gc.dispose();
		}
	}
}
