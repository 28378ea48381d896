package org.clusterwright.ui.editor.forms;

import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Tree;

/** Makes a table as tall as its rows, so that the fields of the selected one are in sight below it. It never shrinks, so nothing moves back and forth. */
final class TreeHeight {
	/** For the hint of an empty table. */
	private static final int EMPTY_LINES = 2;
	/** For the border, and for the header, which is taller than a row. */
	static final int TRIM = 18;

	private final Tree tree;
	private final int most;
	private final int headerLines;
	private boolean hasHadRows;

	TreeHeight(Tree tree, int most) {
		this.tree = tree;
		this.most = most;
		headerLines = tree.getHeaderVisible() ? 1 : 0;
		fit(0);
	}

	/** True if the page has to be laid out again. */
	boolean fit(int rows) {
		GridData data = (GridData) tree.getParent().getLayoutData();
		int before = data.heightHint;
		if (rows == 0 && before > 0) {
			// Without rows, GTK only guesses their height.
			return false;
		}
		int lines = (rows == 0 ? EMPTY_LINES : Math.min(rows, most)) + headerLines;
		data.heightHint = Math.max(hasHadRows ? before : 0, lines * tree.getItemHeight() + TRIM);
		hasHadRows |= rows > 0;
		return data.heightHint != before;
	}
}
