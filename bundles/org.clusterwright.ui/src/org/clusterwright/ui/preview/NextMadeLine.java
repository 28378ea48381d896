package org.clusterwright.ui.preview;

import java.util.List;
import java.util.Optional;

import org.clusterwright.core.output.trace.GeneratedLines.Line;

/** Steps through the lines that the selection of the design makes, from file to file. */
final class NextMadeLine {
	private NextMadeLine() {
	}

	/**
	 * Shows the file that has the next line, and returns that line. It beeps if no file has any.
	 *
	 * @param step 1 for forward, -1 for backward
	 */
	static Optional<Line> find(NativeText text, PaneTree tree, GeneratedEntry.File shown, int step) {
		int caret = text.lineOfCaret();
		Optional<Line> next = inOrder(text, step).stream().filter(line -> (line.number() - caret) * step > 0)
				.findFirst();
		if (next.isPresent()) {
			return next;
		}
		List<GeneratedEntry.File> having = tree.listed().stream().filter(f -> tree.contents().made(f) > 0).toList();
		if (having.isEmpty()) {
			text.widget().getDisplay().beep();
			return Optional.empty();
		}
		int at = having.indexOf(shown);
		int first = step > 0 ? 0 : having.size() - 1;
		tree.select(having.get(at < 0 ? first : Math.floorMod(at + step, having.size())));
		return inOrder(text, step).stream().findFirst();
	}

	private static List<Line> inOrder(NativeText text, int step) {
		return step > 0 ? text.highlighted() : text.highlighted().reversed();
	}
}
