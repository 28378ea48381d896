package org.clusterwright.remote.ui.cluster;

import java.util.List;
import java.util.Map;
import java.util.function.Function;

import org.clusterwright.remote.LinkState;
import org.clusterwright.status.live.LiveNode;
import org.eclipse.jface.resource.ImageDescriptor;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.jface.resource.LocalResourceManager;
import org.eclipse.jface.viewers.ArrayContentProvider;
import org.eclipse.jface.viewers.ColumnLabelProvider;
import org.eclipse.jface.viewers.ColumnViewerToolTipSupport;
import org.eclipse.jface.viewers.TableViewer;
import org.eclipse.jface.viewers.TableViewerColumn;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Image;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.layout.FillLayout;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.TableColumn;
import org.eclipse.ui.plugin.AbstractUIPlugin;

/** The nodes of a running cluster and how they are. */
final class NodeTable {
	private static final Map<Class<?>, String> ICONS = Map.of(LinkState.Off.class, "state-off", LinkState.Connecting.class, "state-busy", LinkState.Up.class, "state-up", LinkState.Lost.class, "state-lost",
			LinkState.Failed.class, "state-failed");

	private static final int STATE_LETTERS = 24;
	private static final int PADDING = 28;
	/** With the margins of a cell. */
	private static final int ICON = 36;
	private static final long LATENCY_NANOS = 10_000_000_000L;

	private final TableViewer viewer;
	private final LocalResourceManager images;
	private List<String> shown = List.of();
	private long updated;
	private int nameWidth;

	NodeTable(Composite area) {
		// Not a TableColumnLayout: GTK stretches the last visible column, which that layout takes for a width chosen by the user.
		area.setLayout(new FillLayout());
		viewer = new TableViewer(area, SWT.MULTI | SWT.FULL_SELECTION | SWT.V_SCROLL);
		images = new LocalResourceManager(JFaceResources.getResources(), viewer.getControl());
		viewer.getTable().setHeaderVisible(true);
		area.addListener(SWT.Resize, e -> fit());
		viewer.getTable().setData("org.clusterwright.id", "cluster.nodes");
		viewer.setContentProvider(ArrayContentProvider.getInstance());
		ColumnViewerToolTipSupport.enableFor(viewer);
		column(Messages.column_node, SWT.LEFT, LiveNode::name, true);
		column(Messages.column_state, SWT.LEFT, NodeText::state, false);
		column(Messages.column_latency, SWT.RIGHT, NodeText::latency, false);
		column(Messages.column_sessions, SWT.RIGHT, n -> n.sessions() == 0 ? "" : String.valueOf(n.sessions()), false);
	}

	private void column(String title, int style, Function<LiveNode, String> text, boolean icon) {
		TableViewerColumn column = new TableViewerColumn(viewer, style);
		column.getColumn().setText(title);
		column.setLabelProvider(new ColumnLabelProvider() {
			@Override
			public String getText(Object element) {
				return text.apply((LiveNode) element);
			}

			@Override
			public Image getImage(Object element) {
				return icon ? images.create(icon((LiveNode) element)) : null;
			}

			@Override
			public String getToolTipText(Object element) {
				String detail = NodeText.detail((LiveNode) element);
				return detail.isEmpty() ? null : detail;
			}
		});
	}

	private static ImageDescriptor icon(LiveNode node) {
		// The connection to a crashed practice node stays up for some seconds.
		boolean isLost = NodeText.isSilent(node.state()) || NodeText.power(node).isPresent();
		return AbstractUIPlugin.imageDescriptorFromPlugin("org.clusterwright.remote.ui",
				"icons/" + (isLost ? "state-lost" : ICONS.get(node.state().getClass())) + ".svg");
	}

	/** Names that differ in their last character must be seen whole, however narrow the view is. */
	void show(List<LiveNode> nodes) {
		nameWidth = nodes.stream().mapToInt(n -> width(n.name())).max().orElse(0) + ICON;
		viewer.setInput(nodes);
		shown = List.of();
		fit();
	}

	/** With little room, names and states matter more than the column titles and the numbers. */
	private void fit() {
		Table table = viewer.getTable();
		Point room = table.getParent().getSize();
		table.setHeaderVisible(room.y >= 4 * table.getItemHeight());
		int names = Math.max(nameWidth, width(Messages.column_node) + PADDING);
		int state = room.x - names - table.getVerticalBar().getSize().x;
		for (TableColumn number : List.of(table.getColumn(2), table.getColumn(3))) {
			int wanted = width(number.getText()) + PADDING;
			int given = state - wanted >= width("n".repeat(STATE_LETTERS)) ? wanted : 0;
			number.setWidth(given);
			state -= given;
		}
		table.getColumn(0).setWidth(names);
		table.getColumn(1).setWidth(Math.max(PADDING, state));
	}

	private int width(String text) {
		GC gc = new GC(viewer.getTable());
		int width = gc.textExtent(text).x;
		gc.dispose();
		return width;
	}

	/** Latency differs with every ping, and repainting for each one would keep an idle workbench busy. */
	void update(List<LiveNode> nodes) {
		List<String> rows = nodes.stream().map(n -> n.name() + " " + n.state().getClass() + " " + NodeText.state(n) + " " + n.sessions()).toList();
		if (!rows.equals(shown) || System.nanoTime() - updated > LATENCY_NANOS) {
			shown = rows;
			updated = System.nanoTime();
			viewer.update(nodes.toArray(), null);
		}
	}

	TableViewer viewer() {
		return viewer;
	}
}
