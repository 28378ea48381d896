package org.clusterwright.ui.preview;

import java.util.ArrayList;
import java.util.List;
import org.eclipse.jface.text.TextPresentation;
import org.eclipse.swt.custom.StyleRange;
import org.eclipse.swt.custom.StyledText;

/** Replaces only the styles that differ. Replacing all of them makes the widget measure every line again. */
final class StyleChange {
	private StyleChange() {
	}

	static void apply(StyledText widget, TextPresentation presentation) {
		List<StyleRange> wanted = new ArrayList<>();
		presentation.getAllStyleRangeIterator().forEachRemaining(wanted::add);
		StyleRange[] shown = widget.getStyleRanges();
		int common = Math.min(shown.length, wanted.size());
		int head = 0;
		while (head < common && shown[head].equals(wanted.get(head))) {
			head++;
		}
		int tail = 0;
		while (head + tail < common && shown[shown.length - 1 - tail].equals(wanted.get(wanted.size() - 1 - tail))) {
			tail++;
		}
		if (head + tail < shown.length || head + tail < wanted.size()) {
			int start = head == 0 ? 0 : shown[head - 1].start + shown[head - 1].length;
			int end = tail == 0 ? widget.getCharCount() : shown[shown.length - tail].start;
			widget.replaceStyleRanges(start, end - start,
					wanted.subList(head, wanted.size() - tail).toArray(StyleRange[]::new));
		}
	}
}
