package org.clusterwright.ui.preview;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.clusterwright.core.output.diff.TextLines;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.graphics.Color;

/** Shows the lines that an edit changes in a design, with a little context. */
public final class DiffText {

	private static final int CONTEXT = 2;
	/** In line heights, so that it clears the line numbers at any font size. */
	private static final int WRAP_INDENT = 7;

	private DiffText() {
	}

	public static void show(StyledText text, String before, String after) {
		List<String> lines = new ArrayList<>();
		Map<Integer, Color> colours = new HashMap<>();
		for (List<TextLines.Line> hunk : TextLines.hunks(TextLines.compare(before, after), CONTEXT)) {
			if (!lines.isEmpty()) {
				lines.add("   \u22ee");
			}
			for (TextLines.Line line : hunk) {
				if (line.kind() != TextLines.Kind.SAME) {
					colours.put(lines.size(), line.kind() == TextLines.Kind.ADDED ? PaneColours.added() : PaneColours.removed());
				}
				lines.add(String.format("%4d %s %s", line.number(), sign(line), line.text().stripTrailing()));
			}
		}
		// The change may be at the far end of a long line.
		text.setWordWrap(true);
		text.setWrapIndent(WRAP_INDENT * text.getLineHeight());
		text.setText(String.join("\n", lines));
		colours.forEach((line, colour) -> text.setLineBackground(line, 1, colour));
	}

	private static String sign(TextLines.Line line) {
		return switch (line.kind()) {
			case SAME -> " ";
			case ADDED -> "+";
			case REMOVED -> "-";
		};
	}
}
