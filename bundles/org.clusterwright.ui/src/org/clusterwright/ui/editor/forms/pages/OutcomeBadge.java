package org.clusterwright.ui.editor.forms.pages;

import org.clusterwright.core.diagram.Palette;
import org.clusterwright.core.diagram.whatif.FailureSummary.Weakness;
import org.clusterwright.core.diagram.whatif.Forecast;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.ui.Controls;
import org.clusterwright.ui.diagram.Miniature;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.accessibility.AccessibleListener;
import org.eclipse.swt.graphics.Color;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.widgets.Canvas;
import org.eclipse.swt.widgets.Composite;

/** How many failures have which outcome, in What If's words. It is painted, because the theme overrides colors. */
final class OutcomeBadge {
	private static final int MARGIN = 6;
	private static final int GROUND_ALPHA = 36;

	private final Canvas canvas;
	private final String text;
	private final boolean isError;

	OutcomeBadge(Composite parent, Weakness weakness) {
		text = text(weakness);
		isError = Forecast.severity(weakness.verdict()) == Severity.ERROR;
		canvas = new Canvas(parent, SWT.NO_FOCUS);
		canvas.setData("org.clusterwright.spoken", text);
		GC gc = new GC(canvas);
		Point size = gc.stringExtent(text);
		gc.dispose();
		GridDataFactory.fillDefaults().align(SWT.FILL, SWT.BEGINNING).hint(size.x + 2 * MARGIN, size.y).applyTo(canvas);
		canvas.addListener(SWT.Paint, e -> paint(e.gc));
		canvas.getAccessible().addAccessibleListener(AccessibleListener.getNameAdapter(e -> e.result = text));
	}

	static String text(Weakness weakness) {
		String outcome = weakness.verdict().label();
		return weakness.kind() == Weakness.Kind.NEVER_STARTS ? outcome : weakness.cases() + " \u00d7 " + outcome;
	}

	private void paint(GC gc) {
		Palette palette = Miniature.palette(canvas.getParent());
		int rgb = isError ? palette.alarm() : palette.caution();
		Color strong = Controls.color(rgb);
		Point size = canvas.getSize();
		gc.setBackground(canvas.getParent().getBackground());
		gc.fillRectangle(canvas.getClientArea());
		gc.setBackground(strong);
		gc.setAlpha(GROUND_ALPHA);
		gc.fillRoundRectangle(0, 0, size.x, size.y, MARGIN, MARGIN);
		gc.setAlpha(255);
		gc.setForeground(strong);
		gc.drawString(text, MARGIN, 0, true);
	}
}
