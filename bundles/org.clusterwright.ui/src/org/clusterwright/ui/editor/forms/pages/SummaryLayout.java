package org.clusterwright.ui.editor.forms.pages;

import org.clusterwright.ui.diagram.StillDiagram;
import org.eclipse.jface.layout.PixelConverter;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Layout;

/** The cluster's diagram, and what is said about it: side by side in a wide page, else below each other. */
final class SummaryLayout extends Layout {
	/** All lengths are in lines of text, so that they grow with the font. */
	private static final int LEAST_WIDTH = 24;
	private static final int SIDE_BY_SIDE_FROM = 58;
	private static final int MOST_HEIGHT_BESIDE = 28;
	/** The next step and the counts stay in sight below it in a small window. */
	private static final int MOST_HEIGHT_ABOVE = 19;
	private static final int PICTURE_PERCENT = 56;

	private record Places(Rectangle picture, Rectangle words) {
	}

	private final StillDiagram picture;
	private final Control words;

	SummaryLayout(StillDiagram picture, Control words) {
		this.picture = picture;
		this.words = words;
	}

	@Override
	protected Point computeSize(Composite composite, int widthHint, int heightHint, boolean flush) {
		int width = widthHint == SWT.DEFAULT ? LEAST_WIDTH * line() : widthHint;
		Places places = arrange(width, flush);
		return new Point(width, places.picture().union(places.words()).height);
	}

	@Override
	protected void layout(Composite composite, boolean flush) {
		Places places = arrange(composite.getClientArea().width, flush);
		picture.control().setBounds(places.picture());
		words.setBounds(places.words());
	}

	private Places arrange(int width, boolean flush) {
		int line = line();
		int left = width * PICTURE_PERCENT / 100;
		int beside = picture.height(left, MOST_HEIGHT_BESIDE * line);
		if (width >= SIDE_BY_SIDE_FROM * line && beside > 0) {
			int right = width - left - line;
			int height = Math.max(beside, words.computeSize(right, SWT.DEFAULT, flush).y);
			return new Places(new Rectangle(0, 0, left, height), new Rectangle(left + line, 0, right, height));
		}
		int above = picture.height(width, MOST_HEIGHT_ABOVE * line);
		return new Places(new Rectangle(0, 0, width, above),
				new Rectangle(0, above + line / 2, width, words.computeSize(width, SWT.DEFAULT, flush).y));
	}

	private int line() {
		return new PixelConverter(words).convertHeightInCharsToPixels(1);
	}
}
