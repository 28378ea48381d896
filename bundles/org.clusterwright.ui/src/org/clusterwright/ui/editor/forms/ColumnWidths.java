package org.clusterwright.ui.editor.forms;

import java.util.List;
import java.util.stream.Stream;

import org.eclipse.jface.layout.TreeColumnLayout;
import org.eclipse.jface.viewers.ColumnWeightData;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.widgets.Tree;

/** Makes the columns of a table wide enough for their texts; the table scrolls sideways if they do not fit. */
final class ColumnWidths {
	private static final int PADDING = 16;
	/** In the first column: the icon and the expander. */
	private static final int ICON_ROOM = 44;
	/** Longer texts are cut; their tooltips show them in full. */
	private static final int MOST_CHARACTERS = 48;

	private ColumnWidths() {
	}

	static void fit(Tree tree, List<ElementColumn> columns, TreeColumnLayout layout) {
		GC gc = new GC(tree);
		double character = gc.getFontMetrics().getAverageCharacterWidth();
		for (int i = 0; i < columns.size(); i++) {
			int index = i;
			ElementColumn column = columns.get(i);
			int text = Stream.of(tree.getItems()).flatMap(item -> Stream.concat(Stream.of(item), Stream.of(item.getItems())))
					.mapToInt(item -> gc.textExtent(item.getText(index)).x).max().orElse(0);
			double least = Math.max(Math.min(text, MOST_CHARACTERS * character), (column.title().length() + 3) * character);
			layout.setColumnData(tree.getColumn(i), new ColumnWeightData(column.characters(), (int) least + PADDING + (i == 0 ? ICON_ROOM : 0), true));
		}
		gc.dispose();
	}
}
