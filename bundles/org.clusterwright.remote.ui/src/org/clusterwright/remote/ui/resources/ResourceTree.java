package org.clusterwright.remote.ui.resources;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.clusterwright.apply.operate.ResourceRow;
import org.clusterwright.core.diagram.Palette;
import org.clusterwright.core.logs.VisibleText;
import org.clusterwright.remote.ui.changes.Widgets;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.viewers.ColumnLabelProvider;
import org.eclipse.jface.viewers.ColumnViewerToolTipSupport;
import org.eclipse.jface.viewers.IElementComparer;
import org.eclipse.jface.viewers.ITreeContentProvider;
import org.eclipse.jface.viewers.StructuredSelection;
import org.eclipse.jface.viewers.TreeViewer;
import org.eclipse.jface.viewers.TreeViewerColumn;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Color;
import org.eclipse.swt.graphics.RGB;
import org.eclipse.swt.layout.FillLayout;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.swt.widgets.TreeColumn;

/** The rows of the list. What is selected and expanded stays so while the cluster changes. */
public final class ResourceTree {
	private static final int COLUMN_GAP = 12;

	private final TreeViewer viewer;
	private List<ResourceRow> rows = List.of();
	private boolean isCurrent = true;

	public ResourceTree(Composite parent, Runnable selected) {
		Composite holder = new Composite(parent, SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, true).hint(0, 0).applyTo(holder);
		holder.setLayout(new FillLayout());
		viewer = new TreeViewer(holder, SWT.SINGLE | SWT.FULL_SELECTION);
		viewer.getTree().setHeaderVisible(true);
		// An overlay scroll bar would hide that the last column goes on.
		viewer.getTree().setScrollbarsMode(SWT.NONE);
		Widgets.identify(viewer.getTree(), "resources.tree", Messages.list);
		viewer.setContentProvider(new Content());
		viewer.setComparer(new ByKey());
		viewer.setUseHashlookup(true);
		ColumnViewerToolTipSupport.enableFor(viewer);
		column(Messages.columnName, false, ResourceRow::name);
		column(Messages.columnState, true, row -> !isCurrent ? Messages.unknown
				: row.state() + (row.notes().isEmpty() ? "" : " (!)"));
		column(Messages.columnPlace, false, ResourceRow::place);
		viewer.setInput(this);
		viewer.addSelectionChangedListener(e -> selected.run());
		// The children are not there yet when the tree tells of it.
		control().addListener(SWT.Expand, e -> e.display.asyncExec(this::fitColumns));
	}

	/** As wide as their texts: names that differ at the end must be seen whole, even if the view has to scroll. */
	private void fitColumns() {
		if (!control().isDisposed()) {
			for (TreeColumn column : control().getColumns()) {
				column.pack();
				column.setWidth(column.getWidth() + COLUMN_GAP);
			}
		}
	}

	private void column(String heading, boolean isState, Function<ResourceRow, String> text) {
		TreeViewerColumn column = new TreeViewerColumn(viewer, SWT.LEFT);
		column.getColumn().setText(heading);
		column.setLabelProvider(new ColumnLabelProvider() {
			@Override
			public String getText(Object row) {
				return VisibleText.of(text.apply((ResourceRow) row));
			}

			@Override
			public String getToolTipText(Object row) {
				return getText(row).isEmpty() ? null : getText(row).replace("&", "&&");
			}

			@Override
			public Color getForeground(Object row) {
				return !isCurrent ? control().getDisplay().getSystemColor(SWT.COLOR_WIDGET_DISABLED_FOREGROUND)
						: isState ? color(((ResourceRow) row).tone()) : null;
			}
		});
	}

	private Color color(ResourceRow.Tone tone) {
		RGB ground = control().getBackground().getRGB();
		Palette palette = ground.red + ground.green + ground.blue < 3 * 128 ? Palette.DARK : Palette.LIGHT;
		int rgb = tone == ResourceRow.Tone.GOOD ? palette.good()
				: tone == ResourceRow.Tone.BAD ? palette.alarm() : palette.caution();
		return tone == ResourceRow.Tone.IDLE ? null : new Color(rgb >> 16 & 0xFF, rgb >> 8 & 0xFF, rgb & 0xFF);
	}

	Tree control() {
		return viewer.getTree();
	}

	public Optional<ResourceRow> selected() {
		return Optional.ofNullable((ResourceRow) viewer.getStructuredSelection().getFirstElement());
	}

	public void show(List<ResourceRow> next, boolean isNextCurrent) {
		if (next.equals(rows) && isCurrent == isNextCurrent) {
			return;
		}
		boolean isFirst = rows.isEmpty() && !next.isEmpty();
		rows = next;
		isCurrent = isNextCurrent;
		viewer.refresh();
		if (isFirst) {
			viewer.expandToLevel(rows.getFirst(), 1);
			viewer.setSelection(new StructuredSelection(rows.getFirst()));
		}
		fitColumns();
	}

	private final class Content implements ITreeContentProvider {
		@Override
		public Object[] getElements(Object input) {
			return rows.toArray();
		}

		@Override
		public Object[] getChildren(Object row) {
			return ((ResourceRow) row).children().toArray();
		}

		@Override
		public Object getParent(Object row) {
			return null;
		}

		@Override
		public boolean hasChildren(Object row) {
			return !((ResourceRow) row).children().isEmpty();
		}
	}

	private static final class ByKey implements IElementComparer {
		private static Object key(Object element) {
			return element instanceof ResourceRow row ? row.key() : element;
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
