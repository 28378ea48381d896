package org.clusterwright.ui.editor.forms;

import java.util.List;
import java.util.stream.Stream;

import org.eclipse.jface.layout.TableColumnLayout;
import org.eclipse.jface.layout.TreeColumnLayout;
import org.eclipse.jface.viewers.ColumnWeightData;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.TableItem;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.swt.widgets.TreeItem;

/** Makes the columns of a table wide enough for their texts; the table scrolls sideways if they do not fit. */
final class ColumnWidths {
	private static final int PADDING = 12;
	/** In the first column: the icon and the expander. */
	private static final int ICON_ROOM = 44;
	/** Of each level of a tree. */
	private static final int INDENT = 18;
	/** Longer texts are cut; their tooltips show them in full. */
	private static final int MOST_CHARACTERS = 48;
	private static final String NEEDED = "org.clusterwright.neededWidth";

	private ColumnWidths() {
	}

	/** True if the table needs more room than before. */
	static boolean fit(Tree tree, List<ElementColumn> columns, TreeColumnLayout layout) {
		GC gc = new GC(tree);
		double character = gc.getFontMetrics().getAverageCharacterWidth();
		int needed = 0;
		for (int i = 0; i < columns.size(); i++) {
			ElementColumn column = columns.get(i);
			int text = widest(tree.getItems(), i, gc);
			double least = Math.max(Math.min(text, MOST_CHARACTERS * character), gc.textExtent(column.title()).x + character);
			int width = (int) least + PADDING + (i == 0 ? ICON_ROOM : 0);
			layout.setColumnData(tree.getColumn(i), new ColumnWeightData(column.characters(), width, true));
			needed += width;
		}
		gc.dispose();
		// It never shrinks, so that the page does not change back and forth with the selection.
		int before = needed(tree);
		tree.setData(NEEDED, Math.max(needed, before));
		return needed > before;
	}

	/** Shares a table's width among its columns in proportion to their texts. */
	static void share(Table table) {
		GC gc = new GC(table);
		int most = (int) (MOST_CHARACTERS * gc.getFontMetrics().getAverageCharacterWidth());
		TableColumnLayout layout = (TableColumnLayout) table.getParent().getLayout();
		for (int i = 0; i < table.getColumnCount(); i++) {
			int title = gc.textExtent(table.getColumn(i).getText()).x + 2 * PADDING;
			String longest = "";
			for (TableItem item : table.getItems()) {
				longest = item.getText(i).length() > longest.length() ? item.getText(i) : longest;
			}
			int text = Math.min(gc.textExtent(longest).x, most) + PADDING;
			layout.setColumnData(table.getColumn(i), new ColumnWeightData(Math.max(title, text), title, true));
		}
		gc.dispose();
		table.getParent().layout();
	}

	/** The width at which no table in this control cuts off a column; 0 if it has none. */
	static int needed(Control control) {
		if (control.getData(NEEDED) instanceof Integer width) {
			return width;
		}
		return control instanceof Composite parent
				? Stream.of(parent.getChildren()).mapToInt(ColumnWidths::needed).max().orElse(0) : 0;
	}

	private static int widest(TreeItem[] items, int column, GC gc) {
		return Stream.of(items).mapToInt(item -> {
			int below = item.getItemCount() == 0 ? 0 : widest(item.getItems(), column, gc) + (column == 0 ? INDENT : 0);
			int mark = column > 0 && item.getImage(column) != null ? item.getImage(column).getBounds().width + PADDING / 4 : 0;
			return Math.max(gc.textExtent(item.getText(column)).x + mark, below);
		}).max().orElse(0);
	}
}
