package org.clusterwright.remote.ui.logs;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.clusterwright.remote.ui.logs.Passage.Style;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyleRange;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.graphics.Color;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Event;

/** What happened, in words. Each step of a story leads to its line. */
final class StoryPane {
	private static final int MARGIN = 8;
	private static final int INDENT = 14;

	private final StyledText text;
	private final Consumer<Passage> chosen;
	private List<List<Passage>> paragraphs = List.of();
	private List<List<Passage>> unfolded = List.of();
	private boolean isFolded = true;
	/** By where they begin. */
	private final NavigableMap<Integer, Passage> passages = new TreeMap<>();

	/** @param chosen is told of a passage that was clicked or that Enter was pressed on */
	StoryPane(Composite parent, String id, Consumer<Passage> chosen) {
		this.chosen = chosen;
		text = new StyledText(parent, SWT.READ_ONLY | SWT.WRAP | SWT.V_SCROLL);
		text.setData("org.clusterwright.id", id);
		text.setMargins(MARGIN, MARGIN / 2, MARGIN, MARGIN / 2);
		text.setLineSpacing(1);
		// An overlay scroll bar would hide that the verdict goes on, and one that appears later covers the ends of lines.
		text.setScrollbarsMode(SWT.NONE);
		text.addListener(SWT.MouseUp, this::click);
		text.addListener(SWT.MouseMove, e -> text.setCursor(isLink(at(e)) ? text.getDisplay().getSystemCursor(SWT.CURSOR_HAND) : null));
		text.addListener(SWT.KeyDown, e -> {
			if (e.keyCode == SWT.CR || e.keyCode == SWT.KEYPAD_CR) {
				choose(passage(text.getCaretOffset()));
			}
		});
	}

	StyledText control() {
		return text;
	}

	private static boolean isLink(Passage passage) {
		return passage != null && (passage.line() >= 0 || passage.style() == Style.ELEMENT || passage.style() == Style.FOLD);
	}

	/** Null where there is nothing. */
	private Passage at(Event e) {
		int offset = text.getOffsetAtPoint(new Point(e.x, e.y));
		return offset < 0 ? null : passage(offset);
	}

	private Passage passage(int offset) {
		var entry = passages.floorEntry(offset);
		return entry == null || offset > entry.getKey() + entry.getValue().text().length() ? null : entry.getValue();
	}

	private void click(Event e) {
		if (e.button == 1 && text.getSelectionCount() == 0) {
			choose(at(e));
		}
	}

	private void choose(Passage passage) {
		if (passage != null && passage.style() == Style.FOLD) {
			isFolded = !isFolded;
			show(unfolded);
		} else if (isLink(passage)) {
			chosen.accept(passage);
		}
	}

	/** The reader keeps the place, since live logs change the text while it is being read. */
	void show(List<List<Passage>> all) {
		unfolded = all;
		List<List<Passage>> next = new ArrayList<>();
		for (List<Passage> paragraph : all) {
			boolean isFold = paragraph.getFirst().style() == Style.FOLD;
			String arrow = isFolded ? "\u25b8 " : "\u25be ";
			next.add(isFold ? List.of(new Passage(Style.FOLD, arrow + paragraph.getFirst().text(), -1)) : paragraph);
			if (isFold && isFolded) {
				break;
			}
		}
		if (next.equals(paragraphs)) {
			return;
		}
		int top = text.getTopPixel();
		Point selection = text.getSelectionRange();
		paragraphs = List.copyOf(next);
		LogColours colours = LogColours.of(text);
		text.setRedraw(false);
		text.setBackground(colours.ground());
		text.setForeground(colours.text());
		write(colours);
		text.setSelectionRange(selection.x, selection.y);
		text.setTopPixel(top);
		text.setRedraw(true);
	}

	private void write(LogColours colours) {
		StringBuilder whole = new StringBuilder();
		List<StyleRange> styles = new ArrayList<>();
		passages.clear();
		for (List<Passage> paragraph : paragraphs) {
			whole.append(whole.isEmpty() ? "" : "\n");
			for (Passage passage : paragraph) {
				passages.put(whole.length(), passage);
				styles.add(style(colours, passage, whole.length()));
				whole.append(passage.text());
			}
		}
		text.setText(whole.toString());
		text.setStyleRanges(styles.toArray(StyleRange[]::new));
		text.setLineWrapIndent(0, paragraphs.size(), INDENT);
		for (int i = 0; i < paragraphs.size(); i++) {
			Style first = paragraphs.get(i).get(0).style();
			if (first == Style.ADVICE || first == Style.QUOTE) {
				text.setLineIndent(i, 1, INDENT);
				text.setLineWrapIndent(i, 1, 2 * INDENT);
			} else if (i > 0 && first != Style.STEP && paragraphs.get(i - 1).get(0).style() != Style.SECTION) {
				text.setLineVerticalIndent(i, MARGIN / 2);
			}
		}
	}

	private StyleRange style(LogColours colours, Passage passage, int from) {
		StyleRange style = new StyleRange(from, passage.text().length(), colour(colours, passage.style()), null);
		if (passage.style() == Style.TITLE || passage.style() == Style.TROUBLE || passage.style() == Style.SECTION) {
			style.font = JFaceResources.getFontRegistry().getBold(JFaceResources.DIALOG_FONT);
		}
		style.underline = passage.style() == Style.ELEMENT;
		return style;
	}

	private static Color colour(LogColours colours, Style style) {
		return switch (style) {
			case TITLE, STEP -> colours.text();
			case TROUBLE -> colours.error();
			case ADVICE, PLAIN, SECTION -> colours.faint();
			case ELEMENT, QUOTE, FOLD -> colours.accent();
		};
	}
}
