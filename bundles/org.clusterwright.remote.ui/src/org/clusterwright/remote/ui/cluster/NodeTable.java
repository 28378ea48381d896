package org.clusterwright.remote.ui.cluster;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.clusterwright.core.live.LiveNode;
import org.clusterwright.remote.LinkState;
import org.eclipse.jface.layout.TableColumnLayout;
import org.eclipse.jface.resource.ImageDescriptor;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.jface.resource.LocalResourceManager;
import org.eclipse.jface.viewers.ArrayContentProvider;
import org.eclipse.jface.viewers.ColumnLabelProvider;
import org.eclipse.jface.viewers.ColumnViewerToolTipSupport;
import org.eclipse.jface.viewers.ColumnWeightData;
import org.eclipse.jface.viewers.TableViewer;
import org.eclipse.jface.viewers.TableViewerColumn;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Image;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.ui.plugin.AbstractUIPlugin;

/** The nodes of a running cluster and how they are. */
final class NodeTable {
	private static final Map<Class<?>, String> ICONS = Map.of(LinkState.Off.class, "state-off", LinkState.Connecting.class, "state-busy", LinkState.Up.class, "state-up", LinkState.Lost.class, "state-lost",
			LinkState.Failed.class, "state-failed");

	private static final int NAME_WEIGHT = 4;
	/** With the margins of a cell. */
	private static final int ICON = 36;
	private static final long LATENCY_NANOS = 10_000_000_000L;

	private final TableViewer viewer;
	private final LocalResourceManager images;
	private final TableColumnLayout layout = new TableColumnLayout();
	private List<String> shown = List.of();
	private long updated;

	NodeTable(Composite area) {
		area.setLayout(layout);
		viewer = new TableViewer(area, SWT.MULTI | SWT.FULL_SELECTION | SWT.V_SCROLL);
		images = new LocalResourceManager(JFaceResources.getResources(), viewer.getControl());
		viewer.getTable().setHeaderVisible(true);
		// With little room, the nodes matter more than the column titles.
		area.addListener(SWT.Resize, e -> viewer.getTable().setHeaderVisible(area.getSize().y >= 3 * viewer.getTable().getItemHeight()));
		viewer.getTable().setData("org.clusterwright.id", "cluster.nodes");
		viewer.setContentProvider(ArrayContentProvider.getInstance());
		ColumnViewerToolTipSupport.enableFor(viewer);
		column(Messages.column_node, NAME_WEIGHT, SWT.LEFT, LiveNode::name, true);
		column(Messages.column_state, 9, SWT.LEFT, NodeText::state, false);
		column(Messages.column_latency, 3, SWT.RIGHT, NodeText::latency, false);
		column(Messages.column_sessions, 3, SWT.RIGHT, n -> n.sessions() == 0 ? "" : String.valueOf(n.sessions()), false);
	}

	private void column(String title, int weight, int style, Function<LiveNode, String> text, boolean icon) {
		TableViewerColumn column = new TableViewerColumn(viewer, style);
		column.getColumn().setText(title);
		layout.setColumnData(column.getColumn(), new ColumnWeightData(weight, true));
		column.setLabelProvider(new ColumnLabelProvider() {
			@Override
			public String getText(Object element) {
				return text.apply((LiveNode) element);
			}

			@Override
			public Image getImage(Object element) {
				return icon ? images.create(icon(((LiveNode) element).state())) : null;
			}

			@Override
			public String getToolTipText(Object element) {
				String detail = NodeText.detail((LiveNode) element);
				return detail.isEmpty() ? null : detail;
			}
		});
	}

	private static ImageDescriptor icon(LinkState state) {
		return AbstractUIPlugin.imageDescriptorFromPlugin("org.clusterwright.remote.ui", "icons/" + (NodeText.isSilent(state) ? "state-lost" : ICONS.get(state.getClass())) + ".svg");
	}

	/** Names that differ in their last character must be seen whole, however narrow the view is. */
	void show(List<LiveNode> nodes) {
		GC gc = new GC(viewer.getTable());
		int widest = nodes.stream().mapToInt(n -> gc.textExtent(n.name()).x).max().orElse(0);
		gc.dispose();
		layout.setColumnData(viewer.getTable().getColumn(0), new ColumnWeightData(NAME_WEIGHT, widest + ICON, true));
		viewer.setInput(nodes);
		shown = List.of();
		viewer.getTable().getParent().layout();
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
