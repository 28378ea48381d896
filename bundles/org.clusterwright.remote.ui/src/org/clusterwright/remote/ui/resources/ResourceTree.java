package org.clusterwright.remote.ui.resources;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

import org.clusterwright.apply.operate.PlacedRow;
import org.clusterwright.apply.operate.ResourceRow.Tone;
import org.clusterwright.core.diagram.Palette;
import org.clusterwright.core.logs.VisibleText;
import org.clusterwright.remote.ui.changes.Widgets;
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
import org.eclipse.jface.window.ToolTip;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Color;
import org.eclipse.swt.graphics.Font;
import org.eclipse.swt.graphics.Image;
import org.eclipse.swt.graphics.RGB;
import org.eclipse.swt.layout.FillLayout;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.swt.widgets.TreeColumn;

/** What runs where, by node. What is selected and expanded stays so while the cluster changes. */
public final class ResourceTree {
	private static final int COLUMN_GAP = 24;

	private final TreeViewer viewer;
	private final LocalResourceManager images;
	private List<PlacedRow> rows = List.of();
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
		column(Messages.columnName, false, PlacedRow::name);
		column(Messages.columnState, true, row -> !isCurrent ? Messages.unknown
				: row.state() + (row.row().notes().isEmpty() ? "" : " (!)"));
		column(Messages.columnRole, false, PlacedRow::role);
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

	private void column(String heading, boolean isState, Function<PlacedRow, String> text) {
		boolean isName = control().getColumnCount() == 0;
		TreeViewerColumn column = new TreeViewerColumn(viewer, SWT.LEFT);
		column.getColumn().setText(heading);
		column.setLabelProvider(new ColumnLabelProvider() {
			@Override
			public String getText(Object row) {
				return VisibleText.of(text.apply((PlacedRow) row));
			}

			@Override
			public Image getImage(Object row) {
				return isName ? images.create(Icons.named(icon((PlacedRow) row))) : null;
			}

			@Override
			public Font getFont(Object row) {
				return isName && isTop((PlacedRow) row)
						? JFaceResources.getFontRegistry().getBold(JFaceResources.DEFAULT_FONT) : null;
			}

			@Override
			public String getToolTipText(Object row) {
				return getText(row).isEmpty() ? null : getText(row).replace("&", "&&");
			}

			@Override
			public Color getForeground(Object row) {
				return !isCurrent ? control().getDisplay().getSystemColor(SWT.COLOR_WIDGET_DISABLED_FOREGROUND)
						: isState ? color(((PlacedRow) row).tone()) : null;
			}
		});
	}

	private boolean isTop(PlacedRow row) {
		return rows.stream().anyMatch(top -> top.key().equals(row.key()));
	}

	private static String icon(PlacedRow row) {
		return switch (row.type()) {
		case CLUSTER -> "cluster";
		case NODE -> "node";
		case HEADING -> "setting";
		case GUEST -> "guest";
		// The icon of a service is a green arrow, which would say that it runs.
		case SERVICE -> row.tone() == Tone.GOOD ? "service" : "setting";
		case REPLICATED -> "drbd";
		case FENCE_DEVICE -> "fence";
		};
	}

	private Color color(Tone tone) {
		RGB ground = control().getBackground().getRGB();
		Palette palette = ground.red + ground.green + ground.blue < 3 * 128 ? Palette.DARK : Palette.LIGHT;
		int rgb = tone == Tone.GOOD ? palette.good()
				: tone == Tone.BAD ? palette.alarm() : palette.caution();
		return tone == Tone.IDLE ? null : new Color(rgb >> 16 & 0xFF, rgb >> 8 & 0xFF, rgb & 0xFF);
	}

	Tree control() {
		return viewer.getTree();
	}

	public Optional<PlacedRow> selected() {
		return Optional.ofNullable((PlacedRow) viewer.getStructuredSelection().getFirstElement());
	}

	public void show(List<PlacedRow> next, boolean isNextCurrent) {
		if (next.equals(rows) && isCurrent == isNextCurrent) {
			return;
		}
		List<String> filled = rows.stream().filter(top -> !top.children().isEmpty()).map(PlacedRow::key).toList();
		Optional<String> thing = selected().map(row -> row.row().key());
		rows = next;
		isCurrent = isNextCurrent;
		viewer.refresh();
		rows.stream().filter(top -> !filled.contains(top.key())).forEach(top -> viewer.expandToLevel(top, 1));
		if (selected().isEmpty()) {
			// The selection goes with a resource that has moved.
			rows.stream().flatMap(top -> top.children().stream())
					.filter(row -> thing.equals(Optional.of(row.row().key()))).findFirst()
					.or(() -> rows.stream().findFirst())
					.ifPresent(row -> viewer.setSelection(new StructuredSelection(row), false));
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
			return ((PlacedRow) row).children().toArray();
		}

		@Override
		public Object getParent(Object row) {
			return null;
		}

		@Override
		public boolean hasChildren(Object row) {
			return !((PlacedRow) row).children().isEmpty();
		}
	}

	private static final class ByKey implements IElementComparer {
		private static Object key(Object element) {
			return element instanceof PlacedRow row ? row.key() : element;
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
