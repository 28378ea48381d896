package org.clusterwright.ui.preview;

import java.util.ArrayList;
import java.util.List;
import org.clusterwright.core.output.diff.LineDiff.Change;
import org.clusterwright.core.output.trace.GeneratedLines;
import org.clusterwright.dsl.ide.Highlighting.Kind;
import org.clusterwright.ui.Colours;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.PixelConverter;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.widgets.Canvas;

/**
 * Beside a generated file: line numbers, a bar for the selection, and a bar for the last edit. The platform's ruler
 * reuses its pixels when it scrolls, which leaves wrong numbers after wrapped lines have changed their height.
 */
final class LineMargin {
	private static final int BAR = 4;
	private static final int GAP = 2;
	private static final int LEAST_DIGITS = 3;

	private record Row(int line, int y, int height) {
	}

	private final Canvas canvas;
	private final StyledText text;
	private List<Row> painted = List.of();
	private List<Change> changes = List.of();
	private List<GeneratedLines.Line> selection = List.of();
	private int digits;

	/** Goes in front of the text, whose parent has a grid of two columns. */
	LineMargin(StyledText text) {
		this.text = text;
		canvas = new Canvas(text.getParent(), SWT.NO_FOCUS | SWT.DOUBLE_BUFFERED);
		canvas.moveAbove(text);
		canvas.setData("org.clusterwright.id", "generated.margin");
		canvas.addListener(SWT.Paint, e -> paint(e.gc));
		canvas.addListener(SWT.MouseVerticalWheel,
				e -> text.setTopPixel(text.getTopPixel() - e.count * text.getLineHeight()));
		// Whatever moves a line also paints the text.
		text.addListener(SWT.Paint, _ -> {
			if (digits != neededDigits()) {
				refresh();
			} else if (!rows().equals(painted)) {
				canvas.redraw();
			}
		});
		refresh();
	}

	private int neededDigits() {
		return Math.max(LEAST_DIGITS, String.valueOf(text.getLineCount()).length());
	}

	/** Takes up another font or other colors. */
	void refresh() {
		digits = neededDigits();
		int numbers = new PixelConverter(text).convertWidthInCharsToPixels(digits);
		GridDataFactory.fillDefaults().hint(numbers + 2 * (BAR + GAP), 1).applyTo(canvas);
		canvas.requestLayout();
		canvas.redraw();
	}

	void showChanges(List<Change> next) {
		changes = next;
		canvas.redraw();
	}

	void showSelection(List<GeneratedLines.Line> next) {
		selection = next;
		canvas.redraw();
	}

	private List<Row> rows() {
		List<Row> rows = new ArrayList<>();
		int line = text.getLineIndex(0);
		int bottom = text.getClientArea().height;
		for (int y = text.getLinePixel(line); y < bottom && line < text.getLineCount(); line++) {
			int next = text.getLinePixel(line + 1);
			rows.add(new Row(line, y, next - y));
			y = next;
		}
		return rows;
	}

	private void paint(GC gc) {
		gc.setBackground(text.getBackground());
		gc.fillRectangle(canvas.getClientArea());
		gc.setFont(text.getFont());
		gc.setForeground(Colours.of(Kind.COMMENT));
		int right = canvas.getSize().x - BAR;
		painted = rows();
		for (Row row : painted) {
			selection.stream().filter(line -> line.number() == row.line()).findFirst().ifPresent(line -> {
				gc.setBackground(line.direct() ? PaneColours.made() : PaneColours.shared());
				gc.fillRectangle(BAR, row.y(), right - BAR, row.height());
				gc.setBackground(PaneColours.selectionBar());
				gc.fillRectangle(right, row.y(), line.direct() ? BAR : 1, row.height());
			});
			paintChange(gc, row);
			String number = String.valueOf(row.line() + 1);
			gc.drawString(number, right - GAP - gc.stringExtent(number).x, row.y(), true);
		}
	}

	/** A dot stands for removed lines. */
	private void paintChange(GC gc, Row row) {
		gc.setBackground(PaneColours.edited());
		for (Change change : changes) {
			if (change.rightStart() <= row.line() && row.line() < change.rightEnd()) {
				gc.fillRectangle(0, row.y(), BAR, row.height());
			} else if (change.onlyRemoves() && change.rightStart() == row.line()) {
				gc.fillRectangle(0, row.y(), BAR, BAR);
			}
		}
	}
}
