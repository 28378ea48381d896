package org.clusterwright.remote.ui.status;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.status.StatusTable;
import org.clusterwright.status.StatusTable.Cell;
import org.clusterwright.status.StatusTable.Row;
import org.clusterwright.ui.CellText;
import org.clusterwright.ui.Icons;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Image;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.TableColumn;
import org.eclipse.swt.widgets.TableItem;

/** The nodes side by side, a row for each thing. */
public final class NodeColumns {
	private static final int MARGIN = 36;
	private static final int LEAST_CHARACTERS = 15;

	private final Table table;
	private StatusTable shown;

	public NodeColumns(Composite parent) {
		table = new Table(parent, SWT.FULL_SELECTION | SWT.V_SCROLL | SWT.H_SCROLL);
		table.setHeaderVisible(true);
		table.setLinesVisible(true);
		table.setData("org.clusterwright.id", "status.table");
		table.addListener(SWT.Resize, e -> widths());
	}

	public Table control() {
		return table;
	}

	public void show(StatusTable next) {
		if (next.equals(shown)) {
			return;
		}
		List<Row> before = shown != null && shown.nodes().equals(next.nodes()) ? shown.rows() : List.of();
		if (before.isEmpty()) {
			columns(next.nodes());
		}
		shown = next;
		table.setItemCount(next.rows().size());
		for (int i = 0; i < next.rows().size(); i++) {
			// Usually only the load has changed.
			if (i >= before.size() || !before.get(i).equals(next.rows().get(i))) {
				icons(table.getItem(i), next.rows().get(i));
			}
		}
		widths();
	}

	private void columns(List<String> nodes) {
		for (TableColumn column : table.getColumns()) {
			column.dispose();
		}
		new TableColumn(table, SWT.NONE).setText(Messages.table_thing);
		nodes.forEach(n -> new TableColumn(table, SWT.NONE).setText(n.replace("&", "&&")));
	}

	private static void icons(TableItem item, Row row) {
		for (int i = 0; i < row.cells().size(); i++) {
			Cell cell = row.cells().get(i);
			Optional<Image> icon = cell.worst().filter(w -> w != Severity.INFO).map(Icons::of);
			item.setImage(i + 1, icon.orElse(null));
		}
	}

	/** As wide as their texts, as far as that keeps the last node in sight; longer texts wrap. */
	private void widths() {
		if (shown == null) {
			return;
		}
		GC gc = new GC(table);
		int label = shown.rows().stream().mapToInt(r -> gc.textExtent(r.label()).x).max().orElse(0) + MARGIN / 2;
		int least = least(gc, Stream.concat(shown.nodes().stream(),
				shown.rows().stream().flatMap(row -> row.cells().stream()).map(Cell::text)), MARGIN);
		int besideNodes = table.getClientArea().width - least * shown.nodes().size();
		// If the nodes cannot all be in sight anyway, scrolling is better than cutting every cell.
		boolean scrolls = besideNodes < least(gc, shown.rows().stream().map(Row::label), MARGIN / 2);
		label = scrolls ? label : Math.min(label, Math.min(besideNodes, table.getClientArea().width / 3));
		set(table.getColumn(0), label);
		wrap(0, label - MARGIN / 2, Row::label);
		int[] wanted = IntStream.range(0, shown.nodes().size()).map(node -> widest(gc, node) + MARGIN).toArray();
		gc.dispose();
		int room = table.getClientArea().width - label;
		int left = wanted.length;
		// Narrowest first: the room that a dead node does not need goes to the survivor.
		for (int node : IntStream.range(0, wanted.length).boxed().sorted(Comparator.comparing(n -> wanted[n])).toList()) {
			int width = scrolls ? wanted[node] : Math.max(least, Math.min(wanted[node], room / left--));
			set(table.getColumn(node + 1), width);
			wrap(node + 1, width - MARGIN, row -> row.cells().get(node).text());
			room -= width;
		}
	}

	/** Texts wrap between words, so a column needs no more than its longest one. */
	private static int least(GC gc, Stream<String> texts, int margin) {
		int word = texts.flatMap(text -> Stream.of(text.split(" "))).distinct().mapToInt(w -> gc.textExtent(w).x).max()
				.orElse(0);
		return Math.min(word + margin, (int) (gc.getFontMetrics().getAverageCharacterWidth() * LEAST_CHARACTERS));
	}

	private void wrap(int column, int width, Function<Row, String> texts) {
		GC gc = new GC(table);
		for (int i = 0; i < shown.rows().size(); i++) {
			String wrapped = CellText.wrapped(gc, texts.apply(shown.rows().get(i)), width);
			if (!table.getItem(i).getText(column).equals(wrapped)) {
				table.getItem(i).setText(column, wrapped);
			}
		}
		gc.dispose();
	}

	private int widest(GC gc, int node) {
		return Stream.concat(Stream.of(shown.nodes().get(node)), shown.rows().stream().map(r -> r.cells().get(node).text()))
				.mapToInt(text -> gc.textExtent(text).x).max().orElse(0);
	}

	private static void set(TableColumn column, int width) {
		if (column.getWidth() != width) {
			column.setWidth(width);
		}
	}
}
