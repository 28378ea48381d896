package org.clusterwright.ui.imports;

import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.clusterwright.dsl.ide.Highlighting;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.WholeFiles;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.NativePasswords;
import org.clusterwright.ui.Colours;
import org.clusterwright.ui.preview.NativeColouring;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.jface.text.TextPresentation;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.Bullet;
import org.eclipse.swt.custom.ST;
import org.eclipse.swt.custom.StyleRange;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.graphics.Color;
import org.eclipse.swt.graphics.GlyphMetrics;
import org.eclipse.swt.widgets.Composite;

/** Read-only text with line numbers and highlighted lines. Lines count from 1. */
final class CodePane {

	/** Laying out or colouring more would block the UI thread. */
	private static final int LONGEST_LINE = 1_000;
	private static final int MOST_COLOURED = 200_000;
	/** Shown at half its width: eight spaces for each level would fill half the pane. */
	private static final Pattern INDENT = Pattern.compile("(?m)^ +");

	private final StyledText text;
	private IntFunction<Color> background = line -> null;
	private boolean updating;

	CodePane(Composite parent, String id, IntConsumer onLine) {
		text = ImportPage.stretched(readOnly(parent, SWT.H_SCROLL, id));
		text.setFont(JFaceResources.getTextFont());
		text.setTabs(2);
		text.addLineBackgroundListener(e -> e.lineBackground = background.apply(text.getLineAtOffset(e.lineOffset) + 1));
		text.addCaretListener(e -> {
			if (!updating) {
				onLine.accept(line());
			}
		});
	}

	static StyledText readOnly(Composite parent, int style, String id) {
		StyledText text = new StyledText(parent, style | SWT.BORDER | SWT.V_SCROLL);
		text.setEditable(false);
		text.setMargins(6, 2, 6, 2);
		text.setAlwaysShowScrollBars(false);
		text.addListener(SWT.Traverse, e -> e.doit |= e.detail == SWT.TRAVERSE_TAB_NEXT || e.detail == SWT.TRAVERSE_TAB_PREVIOUS);
		return ImportPage.identified(text, id);
	}

	void showDesign(String design) {
		if (show(design)) {
			text.setStyleRanges(Colours.ofDesign(text.getText()));
		}
	}

	/** Masks the passwords. */
	void showFile(FoundFile file) {
		if (show(INDENT.matcher(NativePasswords.masked(file.text())).replaceAll(m -> " ".repeat(m.group().length() / 2)))) {
			NativeSyntax syntax = file.text().stripLeading().startsWith("<") ? NativeSyntax.XML : WholeFiles.syntax(file.path());
			TextPresentation.applyTextPresentation(NativeColouring.of(syntax, text.getText()), text);
		}
	}

	/** Returns whether the text is short enough to colour. */
	private boolean show(String content) {
		String shown = content.replace("\r", "").lines().map(l -> l.length() > LONGEST_LINE ? l.substring(0, LONGEST_LINE) + "\u2026" : l)
				.collect(Collectors.joining("\n"));
		boolean small = shown.length() <= MOST_COLOURED;
		quietly(() -> {
			text.setWordWrap(small);
			text.setText(shown);
		});
		numberLines();
		return small;
	}

	private void numberLines() {
		StyleRange style = new StyleRange(0, 0, Colours.of(Highlighting.Kind.COMMENT), null);
		int digits = String.valueOf(text.getLineCount()).length();
		style.metrics = new GlyphMetrics(0, 0, (digits + 2) * text.getLineHeight() / 2);
		text.setLineBullet(0, text.getLineCount(), new Bullet(ST.BULLET_NUMBER, style));
		text.setWrapIndent(style.metrics.width + 4 * text.getLineHeight());
	}

	void highlight(IntFunction<Color> colours) {
		background = colours;
		text.redraw();
	}

	int line() {
		return text.getLineAtOffset(text.getCaretOffset()) + 1;
	}

	/** Moves the caret without telling the listener, and scrolls only if the line is out of sight. */
	void reveal(int line) {
		int index = Math.clamp(line - 1L, 0, text.getLineCount() - 1);
		int visible = text.getClientArea().height / text.getLineHeight();
		quietly(() -> text.setCaretOffset(text.getOffsetAtLine(index)));
		if (index < text.getTopIndex() || text.getLinePixel(index + 1) > text.getClientArea().height) {
			text.setTopIndex(Math.max(0, index - visible / 4));
		}
	}

	void setFocus() {
		text.setFocus();
	}

	private void quietly(Runnable change) {
		updating = true;
		try {
			change.run();
		} finally {
			updating = false;
		}
	}
}
