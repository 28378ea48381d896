package org.clusterwright.ui.editor.forms.pages;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.core.editing.forms.EditTrial;
import org.clusterwright.model.text.WordList;
import org.clusterwright.ui.editor.forms.OutlineMessages;
import org.eclipse.jface.layout.PixelConverter;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyleRange;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;

/** Says beforehand what an edit adds, what else it brings in, and what it means for a running cluster. */
final class EffectsText {
	private static final String BULLET = "\u2022 ";

	private final StyledText text;
	private final StringBuilder lines = new StringBuilder();
	private final List<StyleRange> headings = new ArrayList<>();

	EffectsText(Composite parent) {
		text = new StyledText(parent, SWT.READ_ONLY | SWT.WRAP | SWT.V_SCROLL);
		text.setAlwaysShowScrollBars(false);
		// An overlay scroll bar would hide that the text goes on.
		text.setScrollbarsMode(SWT.NONE);
		text.setCaret(null);
		text.setData("org.clusterwright.id", "values.effects");
		// The theme would give it the ground of an editor.
		text.setData("org.eclipse.e4.ui.css.disabled", Boolean.TRUE);
		text.addListener(SWT.Paint, _ -> {
			if (!text.getBackground().equals(parent.getBackground())) {
				text.setBackground(parent.getBackground());
				text.setForeground(parent.getForeground());
			}
		});
		text.setWrapIndent(new PixelConverter(text).convertWidthInCharsToPixels(2));
	}

	Control control() {
		return text;
	}

	/** @param hint what is still missing; empty if the edit can be made */
	void show(EditTrial trial, String hint) {
		lines.setLength(0);
		headings.clear();
		lines.append(hint);
		List<String> effects = new ArrayList<>(trial.effects());
		if (trial.added().size() > 1) {
			effects.addFirst(NLS.bind(OutlineMessages.adds, WordList.of(trial.added())));
		}
		append(OutlineMessages.effects, effects);
		// The head of the dialog has room for the first.
		append(OutlineMessages.moreProblems,
				Stream.concat(trial.errors().stream(), trial.warnings().stream()).skip(1).toList());
	}

	void append(String heading, List<String> items) {
		if (!items.isEmpty()) {
			lines.append(lines.isEmpty() ? "" : "\n");
			headings.add(new StyleRange(lines.length(), heading.length(), null, null, SWT.BOLD));
			lines.append(heading);
			items.forEach(item -> lines.append('\n').append(BULLET).append(item));
		}
		int top = text.getTopPixel();
		text.setText(lines.toString());
		text.setStyleRanges(headings.toArray(StyleRange[]::new));
		text.setTopPixel(top);
	}

	/** How many pixels it lacks to show all of its text. */
	int missingHeight() {
		int width = text.getClientArea().width;
		return width <= 0 ? 0 : text.computeSize(width, SWT.DEFAULT).y - text.getSize().y;
	}
}
