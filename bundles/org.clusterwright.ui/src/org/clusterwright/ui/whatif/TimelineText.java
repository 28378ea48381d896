package org.clusterwright.ui.whatif;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

import org.clusterwright.core.diagram.whatif.Forecast;
import org.clusterwright.model.failure.Phrases;
import org.clusterwright.model.findings.Place;
import org.clusterwright.ui.Messages;
import org.eclipse.jface.resource.JFaceColors;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyleRange;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.graphics.Color;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.widgets.Composite;

/** A forecast as wrapped text, a paragraph for each step. The step at the cursor is the one that diagrams show; Enter or a link opens its place in the design. */
final class TimelineText {
	/** The title and the outcome. */
	private static final int FIRST_STEP = 2;

	private final StyledText text;
	private final Consumer<Place> reveal;
	private final StringBuilder draft = new StringBuilder();
	private final List<StyleRange> styles = new ArrayList<>();
	private List<Forecast.Line> steps = List.of();
	private int step = Scenario.END;

	TimelineText(Composite parent, IntConsumer stepChosen, Consumer<Place> reveal) {
		this.reveal = reveal;
		text = new StyledText(parent, SWT.READ_ONLY | SWT.WRAP | SWT.V_SCROLL);
		text.setData("org.clusterwright.id", "whatIf.timeline");
		text.setMargins(8, 4, 8, 4);
		text.setLineSpacing(2);
		text.setAlwaysShowScrollBars(false);
		text.addLineBackgroundListener(e -> e.lineBackground = text.getLineAtOffset(e.lineOffset) - FIRST_STEP == step ? highlight() : null);
		text.addListener(SWT.MouseUp, e -> {
			if (e.button == 1 && text.getSelectionCount() == 0) {
				link(text.getOffsetAtPoint(new Point(e.x, e.y))).ifPresentOrElse(Runnable::run, () -> stepChosen.accept(stepAtCursor()));
			}
		});
		text.addListener(SWT.MouseMove, e -> text.setCursor(link(text.getOffsetAtPoint(new Point(e.x, e.y))).map(l -> text.getDisplay().getSystemCursor(SWT.CURSOR_HAND)).orElse(null)));
		text.addListener(SWT.KeyUp, e -> {
			if (e.keyCode == SWT.ARROW_UP || e.keyCode == SWT.ARROW_DOWN) {
				stepChosen.accept(stepAtCursor());
			}
		});
		text.addListener(SWT.KeyDown, e -> {
			if (e.character == SWT.CR) {
				int line = text.getLineAtOffset(text.getCaretOffset());
				link(text.getOffsetAtLine(line) + text.getLine(line).length() - 1).ifPresent(Runnable::run);
			}
		});
		text.addListener(SWT.Traverse, e -> e.doit |= e.detail == SWT.TRAVERSE_TAB_NEXT || e.detail == SWT.TRAVERSE_TAB_PREVIOUS);
	}

	void add(Forecast forecast) {
		styled(NLS.bind(Messages.whatIf_title, forecast.title()), s -> s.fontStyle = SWT.BOLD);
		draft.append(" (").append(forecast.stack()).append(")\n");
		styled(Forecast.label(forecast.verdict()) + ":", s -> s.fontStyle = SWT.BOLD);
		paragraph(" " + forecast.summary());
		for (Forecast.Line line : forecast.timeline()) {
			draft.append(Phrases.seconds(line.atMillis())).append('\t').append(oneLine(line.text())).append("  ");
			String source = line.source().isEmpty() ? Messages.whatIf_source : "(" + line.source() + ")";
			line.place().ifPresentOrElse(p -> link(source, () -> reveal.accept(p)), () -> draft.append(line.source()));
			draft.append('\n');
		}
		notes(Messages.whatIf_unknown, forecast.unknowns());
		notes(Messages.whatIf_assumed, forecast.assumptions());
	}

	void notes(String title, List<String> notes) {
		if (!notes.isEmpty()) {
			styled(title, s -> s.fontStyle = SWT.BOLD);
			draft.append('\n');
			notes.forEach(this::paragraph);
		}
	}

	void paragraph(String words) {
		draft.append(oneLine(words)).append('\n');
	}

	void sentence(String words) {
		draft.append(words).append(' ');
	}

	void link(String words, Runnable action) {
		styled(words, s -> {
			s.underline = true;
			s.underlineStyle = SWT.UNDERLINE_LINK;
			s.foreground = JFaceColors.getHyperlinkText(text.getDisplay());
			s.data = action;
		});
	}

	/** Replaces the text by what has been added since the last time. */
	void show(List<Forecast.Line> lines) {
		steps = lines;
		String next = draft.toString().stripTrailing();
		if (!next.equals(text.getText())) {
			text.setText(next);
		}
		text.setStyleRanges(styles.toArray(StyleRange[]::new));
		draft.setLength(0);
		styles.clear();
		if (!lines.isEmpty()) {
			GC gc = new GC(text);
			int indent = lines.stream().mapToInt(l -> gc.textExtent(Phrases.seconds(l.atMillis()) + "nn").x).max().orElse(0);
			gc.dispose();
			text.setLineTabStops(FIRST_STEP, lines.size(), new int[] { indent });
			text.setLineWrapIndent(FIRST_STEP, lines.size(), indent);
		}
	}

	void mark(int index) {
		step = index;
		if (index < steps.size() && index != stepAtCursor()) {
			text.setSelection(text.getOffsetAtLine(FIRST_STEP + index));
		}
		text.redraw();
	}

	private int stepAtCursor() {
		int index = text.getLineAtOffset(text.getCaretOffset()) - FIRST_STEP;
		return index >= 0 && index < steps.size() ? index : Scenario.END;
	}

	/** A little of the text's color in the background, so that it works in any theme. */
	private Color highlight() {
		Color back = text.getBackground();
		Color fore = text.getForeground();
		return new Color((7 * back.getRed() + fore.getRed()) / 8, (7 * back.getGreen() + fore.getGreen()) / 8, (7 * back.getBlue() + fore.getBlue()) / 8);
	}

	private Optional<Runnable> link(int offset) {
		// A point in the right half of a character has the offset of the next one.
		return Stream.of(offset, offset - 1).filter(at -> at >= 0 && at < text.getCharCount()).map(text::getStyleRangeAtOffset).filter(s -> s != null && s.data != null)
				.map(s -> (Runnable) s.data).findFirst();
	}

	private void styled(String words, Consumer<StyleRange> style) {
		StyleRange range = new StyleRange(draft.length(), words.length(), null, null);
		style.accept(range);
		styles.add(range);
		draft.append(oneLine(words));
	}

	private static String oneLine(String words) {
		return words.replace('\n', ' ').replace('\r', ' ');
	}
}
