package org.clusterwright.ui.editor.forms.pages;

import org.clusterwright.ui.diagram.StillDiagram;
import org.eclipse.jface.layout.PixelConverter;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Layout;

/** The cluster's diagram above its services, and what is said about them: beside them in a wide page, else below. */
final class SummaryLayout extends Layout {
	/** All lengths are in lines of text, so that they grow with the font. */
	private static final int LEAST_WIDTH = 24;
	private static final int SIDE_BY_SIDE_FROM = 58;
	private static final int MOST_HEIGHT_BESIDE = 22;
	/** The services and the first failures stay in sight below it in a small window. */
	private static final int MOST_HEIGHT_ABOVE = 15;
	private static final int PICTURE_PERCENT = 56;

	private record Places(Rectangle picture, Rectangle services, Rectangle words) {
	}

	private final StillDiagram picture;
	private final Control services;
	private final Control words;

	SummaryLayout(StillDiagram picture, Control services, Control words) {
		this.picture = picture;
		this.services = services;
		this.words = words;
	}

	@Override
	protected Point computeSize(Composite composite, int widthHint, int heightHint, boolean flush) {
		int width = widthHint == SWT.DEFAULT ? LEAST_WIDTH * line() : widthHint;
		Places places = arrange(width, flush);
		return new Point(width, places.picture().union(places.services()).union(places.words()).height);
	}

	@Override
	protected void layout(Composite composite, boolean flush) {
		Places places = arrange(composite.getClientArea().width, flush);
		picture.control().setBounds(places.picture());
		services.setBounds(places.services());
		words.setBounds(places.words());
	}

	private Places arrange(int width, boolean flush) {
		int line = line();
		int left = width * PICTURE_PERCENT / 100;
		int beside = picture.height(left, MOST_HEIGHT_BESIDE * line);
		if (width >= SIDE_BY_SIDE_FROM * line && beside > 0) {
			Rectangle top = new Rectangle(0, 0, left, beside);
			int right = width - left - line;
			return new Places(top, below(top, services, flush),
					new Rectangle(left + line, 0, right, words.computeSize(right, SWT.DEFAULT, flush).y));
		}
		Rectangle top = new Rectangle(0, 0, width, picture.height(width, MOST_HEIGHT_ABOVE * line));
		Rectangle middle = below(top, services, flush);
		return new Places(top, middle, below(middle, words, flush));
	}

	private Rectangle below(Rectangle above, Control control, boolean flush) {
		return new Rectangle(0, above.y + above.height + line() * 2 / 3, above.width,
				control.computeSize(above.width, SWT.DEFAULT, flush).y);
	}

	private int line() {
		return new PixelConverter(words).convertHeightInCharsToPixels(1);
	}
}
