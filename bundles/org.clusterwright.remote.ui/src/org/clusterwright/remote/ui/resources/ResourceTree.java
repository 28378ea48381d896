package org.clusterwright.remote.ui.resources;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.apply.desk.GridRow;
import org.clusterwright.apply.desk.GridRow.Cell;
import org.clusterwright.apply.desk.StandbyCells;
import org.clusterwright.apply.operate.PlacedRow;
import org.clusterwright.apply.operate.ResourceList;
import org.clusterwright.apply.operate.ResourceRow.Tone;
import org.clusterwright.core.diagram.Palette;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.remote.ui.changes.Widgets;
import org.clusterwright.ui.Controls;
import org.clusterwright.ui.Icons;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.jface.resource.LocalResourceManager;
import org.eclipse.jface.viewers.ColumnLabelProvider;
import org.eclipse.jface.viewers.ColumnViewerToolTipSupport;
import org.eclipse.jface.viewers.IElementComparer;
import org.eclipse.jface.viewers.ITreeContentProvider;
import org.eclipse.jface.viewers.StructuredSelection;
import org.eclipse.jface.viewers.TreeViewer;
import org.eclipse.jface.viewers.TreeViewerColumn;
import org.eclipse.jface.viewers.ViewerCell;
import org.eclipse.jface.window.ToolTip;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Color;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Image;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.graphics.RGB;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.layout.FillLayout;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.swt.widgets.TreeColumn;

/** What runs where, with a column for each node. What is selected and expanded stays so while the cluster changes. */
public final class ResourceTree {
	private static final int COLUMN_GAP = 14;
	/** For an icon and the arrow that unfolds a row. */
	private static final int NAME_INDENT = 44;
	private static final String FITTED = "org.clusterwright.fittedWidth";
	private static final int MOST_UNFOLDED = 5;
	private static final int NARROWEST_NODE = 80;
	/** With more, the columns of some are out of sight, so one more sums up each row. */
	private static final int FEW_NODES = 3;

	private final TreeViewer viewer;
	private final LocalResourceManager images;
	private List<PlacedRow> source;
	private StandbyCells standby = StandbyCells.NONE;
	private List<GridRow> rows = List.of();
	private List<String> nodes = List.of();
	private List<String> failedKeys = List.of();
	private boolean isCurrent = true;

	public ResourceTree(Composite parent, Runnable selected) {
		Composite holder = new Composite(parent, SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, true).hint(0, 0).applyTo(holder);
		holder.setLayout(new FillLayout());
		viewer = new TreeViewer(holder, SWT.SINGLE | SWT.FULL_SELECTION);
		// An overlay scroll bar would hide that the last column goes on.
		viewer.getTree().setScrollbarsMode(SWT.NONE);
		Widgets.identify(viewer.getTree(), "resources.tree", Messages.list);
		viewer.setContentProvider(new Content());
		viewer.setComparer(new ByKey());
		viewer.setUseHashlookup(true);
		new ColumnViewerToolTipSupport(viewer, ToolTip.NO_RECREATE, false) {
			/** Given the event, JFace takes the focus from a dialog that just opened, which then ignores Esc. */
			@Override
			protected void afterHideToolTip(Event event) {
				super.afterHideToolTip(event != null && event.type == SWT.Deactivate ? null : event);
			}
		};
		images = new LocalResourceManager(JFaceResources.getResources(), control());
		control().setHeaderVisible(true);
		control().setLinesVisible(true);
		column(Messages.columnName, row -> new Cell(row.placed().name(), Tone.IDLE));
		viewer.setInput(this);
		viewer.addSelectionChangedListener(_ -> selected.run());
		// The children are not there yet when the tree tells of it.
		control().addListener(SWT.Expand, e -> e.display.asyncExec(this::fitColumns));
		holder.addListener(SWT.Resize, e -> e.display.asyncExec(this::fitColumns));
		control().addListener(SWT.MenuDetect, this::placeMenu);
	}

	private static List<String> hosts(GridRow row) {
		return row.placed().resource().map(ResourceList.Resource::nodes).orElse(List.of());
	}

	/** A key opens the menu at the selected row, and not at the pointer. */
	private void placeMenu(Event event) {
		if (event.detail == SWT.MENU_KEYBOARD && control().getSelectionCount() > 0) {
			Rectangle row = control().getSelection()[0].getBounds();
			Point below = control().toDisplay(Math.max(0, row.x), row.y + row.height);
			event.x = below.x;
			event.y = below.y;
		}
	}

	/** Names may differ only at the end, so they are seen whole. A few nodes share the rest of the width. */
	private void fitColumns() {
		if (control().isDisposed()) {
			return;
		}
		List<GridRow> members = Stream.of(viewer.getExpandedElements())
				.flatMap(row -> ((GridRow) row).children().stream()).toList();
		// Packing a column would measure each of its rows.
		GC gc = new GC(control());
		for (int i = 0; i < (hasFewNodes() ? 1 : control().getColumnCount()); i++) {
			TreeColumn column = control().getColumn(i);
			ColumnLabelProvider labels = (ColumnLabelProvider) viewer.getLabelProvider(i);
			int width = Stream.concat(Stream.of(column.getText() + "  "), Stream.concat(rows.stream(), members.stream())
					.map(labels::getText)).distinct().sorted(Comparator.comparing(text -> -text.length())).limit(3)
					.mapToInt(text -> gc.stringExtent(text).x).max().orElse(0) + COLUMN_GAP
					+ (i > 0 ? 0 : members.isEmpty() ? NAME_INDENT : 3 * NAME_INDENT / 2);
			// A long state must not keep the nodes out of view for good. A width that the user has chosen stays.
			if (width > column.getWidth()
					|| width < column.getWidth() && Objects.equals(column.getData(FITTED), column.getWidth())) {
				column.setWidth(width);
				column.setData(FITTED, width);
			}
		}
		gc.dispose();
		int room = control().getSize().x - control().getVerticalBar().getSize().x - control().getColumn(0).getWidth();
		for (int i = 1; hasFewNodes() && i <= nodes.size(); i++) {
			TreeColumn column = control().getColumn(i);
			int share = Math.max(NARROWEST_NODE, (room - COLUMN_GAP) / nodes.size());
			if (!Objects.equals(column.getData(FITTED), share)) {
				column.setWidth(share);
				column.setData(FITTED, share);
			}
		}
	}

	private boolean hasFewNodes() {
		return nodes.size() <= FEW_NODES;
	}

	private TreeColumn column(String heading, Function<GridRow, Cell> cell) {
		boolean isName = control().getColumnCount() == 0;
		TreeViewerColumn column = new TreeViewerColumn(viewer, SWT.LEFT);
		column.getColumn().setText(VisibleText.of(heading));
		column.setLabelProvider(new ColumnLabelProvider() {
			/** Most cells are empty, and stay so. */
			@Override
			public void update(ViewerCell shown) {
				if (!getText(shown.getElement()).isEmpty() || !shown.getText().isEmpty()) {
					super.update(shown);
				}
			}

			@Override
			public String getText(Object row) {
				return VisibleText.of(cell.apply((GridRow) row).text());
			}

			@Override
			public Image getImage(Object row) {
				return isName ? images.get(Icons.named(icon((GridRow) row))) : null;
			}

			@Override
			public String getToolTipText(Object row) {
				PlacedRow placed = ((GridRow) row).placed();
				if (!isName) {
					return getText(row).isEmpty() ? null : getText(row).replace("&", "&&");
				}
				return placed.role().isEmpty() || placed.type() == PlacedRow.Type.REPLICATED ? null
						: VisibleText.of(placed.role()).replace("&", "&&");
			}

			@Override
			public Color getForeground(Object row) {
				return isCurrent ? color(cell.apply((GridRow) row).tone())
						: control().getDisplay().getSystemColor(SWT.COLOR_WIDGET_DISABLED_FOREGROUND);
			}
		});
		return column.getColumn();
	}

	/** A click on the heading of a node selects its row, which has its actions. */
	private void showNodes(List<String> next) {
		nodes = next;
		Stream.of(control().getColumns()).skip(1).forEach(TreeColumn::dispose);
		Cell empty = new Cell("", Tone.IDLE);
		if (!hasFewNodes()) {
			column(Messages.columnState, row -> !isCurrent ? new Cell(Messages.unknown, Tone.IDLE)
					: hosts(row).size() != 1 ? row.state()
					: new Cell(row.state().text() + " (" + hosts(row).getFirst() + ")", row.state().tone()));
		}
		for (String node : nodes) {
			column(node, row -> cell(row, node).orElse(empty)).addListener(SWT.Selection,
					_ -> rows.stream().filter(row -> row.placed().type() == PlacedRow.Type.NODE
							&& row.placed().name().equals(node))
							.forEach(row -> viewer.setSelection(new StructuredSelection(row), true)));
		}
	}

	private Optional<Cell> cell(GridRow row, String node) {
		if (!hasFewNodes()) {
			return Optional.ofNullable(isCurrent ? row.cells().get(node) : null);
		}
		return isCurrent ? row.under(node) : Optional.of(new Cell(Messages.unknown, Tone.IDLE));
	}

	private String icon(GridRow row) {
		return switch (row.placed().type()) {
		case CLUSTER -> "cluster";
		case NODE -> "node";
		case HEADING -> "setting";
		case GUEST -> "guest";
		// The icon of a service is a green arrow, which would say that it runs.
		case SERVICE -> isCurrent && row.state().tone() == Tone.GOOD ? "service" : "setting";
		case REPLICATED -> "drbd";
		case FENCE_DEVICE -> "fence";
		};
	}

	private Color color(Tone tone) {
		if (tone == Tone.IDLE) {
			return null;
		}
		RGB ground = control().getBackground().getRGB();
		Palette palette = ground.red + ground.green + ground.blue < 3 * 128 ? Palette.DARK : Palette.LIGHT;
		int rgb = tone == Tone.GOOD ? palette.good()
				: tone == Tone.BAD ? palette.alarm() : palette.caution();
		return Controls.color(rgb);
	}

	Tree control() {
		return viewer.getTree();
	}

	public Optional<PlacedRow> selected() {
		return Optional.ofNullable((GridRow) viewer.getStructuredSelection().getFirstElement()).map(GridRow::placed);
	}

	public void show(List<PlacedRow> tree, boolean isNextCurrent) {
		show(tree, isNextCurrent, StandbyCells.NONE);
	}

	void show(List<PlacedRow> tree, boolean isNextCurrent, StandbyCells nextStandby) {
		List<GridRow> before = rows;
		rows = tree == source && standby.equals(nextStandby) ? rows : nextStandby.fill(GridRow.of(tree));
		standby = nextStandby;
		source = tree;
		if (rows.equals(before) && isCurrent == isNextCurrent) {
			return;
		}
		List<String> names = tree.stream().filter(top -> top.type() == PlacedRow.Type.NODE).map(PlacedRow::name)
				.toList();
		boolean hasSameRows = isCurrent == isNextCurrent && keys(rows).equals(keys(before));
		isCurrent = isNextCurrent;
		// On a large cluster, making, filling and fitting the columns are too much for one turn of the UI thread.
		if (!names.equals(nodes)) {
			showNodes(names);
			control().getDisplay().asyncExec(this::fill);
		} else if (hasSameRows) {
			IntStream.range(0, rows.size()).filter(i -> !rows.get(i).equals(before.get(i))).mapToObj(rows::get)
					.forEach(viewer::refresh);
			unfoldFailures();
			fitColumns();
		} else {
			fill();
		}
	}

	private void fill() {
		if (control().isDisposed()) {
			return;
		}
		viewer.refresh();
		unfoldFailures();
		rows.stream().filter(row -> selected().isEmpty() && row.placed().type() == PlacedRow.Type.CLUSTER)
				.forEach(row -> {
					viewer.setSelection(new StructuredSelection(row), false);
					control().setTopItem(control().getItem(0));
				});
		control().getDisplay().asyncExec(this::fitColumns);
	}

	/** Only as they fail, so that the user can fold them again. Hundreds at once would only hide each other. */
	private void unfoldFailures() {
		List<GridRow> failed = rows.stream().filter(GridRow::hasFailedMember).toList();
		failed.stream().filter(row -> !failedKeys.contains(row.key())).limit(MOST_UNFOLDED)
				.forEach(row -> viewer.setExpandedState(row, true));
		failedKeys = keys(failed);
	}

	private static List<String> keys(List<GridRow> rows) {
		return rows.stream().map(GridRow::key).toList();
	}

	private final class Content implements ITreeContentProvider {
		@Override
		public Object[] getElements(Object input) {
			return rows.toArray();
		}

		@Override
		public Object[] getChildren(Object row) {
			return ((GridRow) row).children().toArray();
		}

		@Override
		public Object getParent(Object row) {
			return null;
		}

		@Override
		public boolean hasChildren(Object row) {
			return !((GridRow) row).children().isEmpty();
		}
	}

	private static final class ByKey implements IElementComparer {
		private static Object key(Object element) {
			return element instanceof GridRow row ? row.key() : element;
		}

		@Override
		public boolean equals(Object a, Object b) {
			return key(a).equals(key(b));
		}

		@Override
		public int hashCode(Object element) {
			return key(element).hashCode();
		}
	}
}
