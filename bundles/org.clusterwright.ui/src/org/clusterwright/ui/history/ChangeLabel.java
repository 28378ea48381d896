package org.clusterwright.ui.history;

import java.util.List;

import org.clusterwright.model.text.Diff;
import org.eclipse.osgi.util.NLS;

/** Says in a few words what a save has changed, by quoting the first change. */
final class ChangeLabel {
	private static final int MOST_CHARACTERS = 36;
	/** Keeps a long history of a large design quick to list. */
	private static final int MOST_STEPS = 200;

	private ChangeLabel() {
	}

	static String of(String before, String after) {
		List<String> oldLines = lines(before);
		List<String> newLines = lines(after);
		List<Diff.Change> changes = Diff.changes(oldLines, newLines, String::equals, MOST_STEPS);
		if (changes.isEmpty()) {
			return HistoryMessages.layoutOnly;
		}
		Diff.Change first = changes.getFirst();
		String removed = String.join(" ", oldLines.subList(first.leftStart(), first.leftEnd()));
		String added = String.join(" ", newLines.subList(first.rightStart(), first.rightEnd()));
		String label;
		if (removed.isEmpty()) {
			label = NLS.bind(HistoryMessages.added, shortened(added));
		} else if (added.isEmpty()) {
			label = NLS.bind(HistoryMessages.removed, shortened(removed));
		} else {
			label = replaced(removed, added);
		}
		return changes.size() == 1 ? label : NLS.bind(HistoryMessages.andMore, label, changes.size() - 1);
	}

	/** Begins one word before the difference, which is usually the name of the value. */
	private static String replaced(String oldLine, String newLine) {
		int same = 0;
		while (same < Math.min(oldLine.length(), newLine.length()) && oldLine.charAt(same) == newLine.charAt(same)) {
			same++;
		}
		int start = oldLine.lastIndexOf(' ', oldLine.lastIndexOf(' ', same - 1) - 1) + 1;
		return NLS.bind(HistoryMessages.replaced, shortened(oldLine.substring(start)),
				shortened(newLine.substring(start)));
	}

	private static List<String> lines(String text) {
		return text.lines().filter(line -> !line.isBlank()).map(line -> line.strip().replace("  ", " ")).toList();
	}

	private static String shortened(String text) {
		return text.length() <= MOST_CHARACTERS ? text : text.substring(0, MOST_CHARACTERS) + "\u2026";
	}
}
