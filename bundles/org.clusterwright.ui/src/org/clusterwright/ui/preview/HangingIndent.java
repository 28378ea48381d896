package org.clusterwright.ui.preview;

import java.util.regex.Pattern;

import org.eclipse.jface.layout.PixelConverter;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyleRange;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.graphics.GlyphMetrics;
import org.eclipse.swt.graphics.Rectangle;

/** Lets a wrapped line go on below its own indent, so that its rest does not look like a new line. */
final class HangingIndent {
	private static final int TAB_COLUMNS = 2;
	private static final int HANGING_COLUMNS = 4;
	private static final int WIDE_STEP = 8;
	private static final Pattern INDENT = Pattern.compile("(?m)^ +");

	private HangingIndent() {
	}

	static void install(StyledText text) {
		text.setTabs(TAB_COLUMNS);
		// Setting the indent of a line measures all lines up to it, so only those in sight get theirs.
		text.addListener(SWT.Paint, e -> {
			double column = e.gc.getFontMetrics().getAverageCharacterWidth();
			e.display.asyncExec(() -> indentVisibleLines(text, column));
		});
	}

	/** Styles that draw an indent of eight spaces, as the tutorial's files have it, as narrow as a tab. */
	static StyleRange[] narrowed(String content, StyledText text) {
		if (INDENT.matcher(content).results().limit(1).noneMatch(first -> first.group().length() == WIDE_STEP)) {
			return new StyleRange[0];
		}
		int width = Math.max(1, new PixelConverter(text).convertWidthInCharsToPixels(TAB_COLUMNS) / WIDE_STEP);
		return INDENT.matcher(content).results().map(indent -> {
			StyleRange style = new StyleRange(indent.start(), indent.group().length(), null, null);
			style.metrics = new GlyphMetrics(0, 0, width);
			return style;
		}).toArray(StyleRange[]::new);
	}

	private static void indentVisibleLines(StyledText text, double column) {
		if (text.isDisposed() || !text.getWordWrap()) {
			return;
		}
		Rectangle area = text.getClientArea();
		int last = text.getLineIndex(area.height);
		for (int line = text.getLineIndex(0); line <= last; line++) {
			if (text.getLinePixel(line + 1) - text.getLinePixel(line) < 3 * text.getLineHeight() / 2) {
				continue;
			}
			String shown = text.getLine(line);
			int start = text.getOffsetAtLine(line);
			int own = text.getLocationAtOffset(start + shown.length() - shown.stripLeading().length()).x;
			int indent = Math.min(area.width / 2, own - text.getLeftMargin() + (int) (HANGING_COLUMNS * column));
			if (text.getLineWrapIndent(line) != indent) {
				text.setLineWrapIndent(line, 1, indent);
			}
		}
	}
}
