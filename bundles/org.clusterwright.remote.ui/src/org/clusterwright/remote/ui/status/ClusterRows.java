package org.clusterwright.remote.ui.status;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.remote.ui.changes.Widgets;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.remote.ui.cluster.Places;
import org.clusterwright.remote.ui.resources.FollowedStatus;
import org.clusterwright.remote.ui.resources.Operator;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.StatusBrief;
import org.clusterwright.status.StatusBrief.Grade;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.status.live.LiveNode;
import org.clusterwright.ui.Icons;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.DesignFiles;
import org.eclipse.core.resources.IFile;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.TableColumn;
import org.eclipse.swt.widgets.TableItem;
import org.eclipse.ui.IViewPart;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.PlatformUI;

/**
 * A row for each connected cluster, with its answer on failover, but not for the practice clusters of other designs. It
 * is hidden unless one of them is not the cluster that the view shows.
 */
final class ClusterRows {
	private static final int MOST_IN_SIGHT = 5;
	private static final int PAUSE_MILLIS = 1000;
	private static final int GAP = 12;

	private record Row(IFile design, LiveCluster cluster, StatusBrief brief) {
	}

	private final IViewPart view;
	private final IWorkbenchPage page;
	private final Table table;
	private final Runnable tick = this::refresh;
	private List<Row> rows = List.of();

	ClusterRows(Composite parent, IViewPart view) {
		this.view = view;
		page = view.getSite().getPage();
		table = new Table(parent, SWT.SINGLE | SWT.FULL_SELECTION | SWT.NO_SCROLL | SWT.V_SCROLL);
		table.setScrollbarsMode(SWT.NONE);
		Widgets.identify(table, "status.clusters", Messages.clusters_list);
		GridDataFactory.fillDefaults().grab(true, false).hint(1, 1).applyTo(table);
		table.setHeaderVisible(true);
		for (String heading : Messages.clusters_columns.split(",")) {
			new TableColumn(table, SWT.NONE).setText(heading);
		}
		table.addListener(SWT.Selection, _ -> {
			if (table.getSelectionIndex() >= 0) {
				turnTo(rows.get(table.getSelectionIndex()));
			}
		});
	}

	void refresh() {
		if (table.isDisposed() || PlatformUI.getWorkbench().isClosing()) {
			return;
		}
		List<Row> next = read();
		if (!next.equals(rows)) {
			rows = next;
			fill();
		}
		boolean hasOthers = !rows.stream().allMatch(this::isShown);
		Widgets.setShown(table, hasOthers);
		if (hasOthers) {
			int shown = IntStream.range(0, rows.size()).filter(i -> isShown(rows.get(i))).findFirst().orElse(-1);
			if (shown != table.getSelectionIndex()) {
				table.setSelection(shown);
			}
			// Only the cluster that the window shows tells of its changes.
			table.getDisplay().timerExec(PAUSE_MILLIS, tick);
		}
	}

	private boolean isShown(Row row) {
		return Operator.in(page).filter(shown -> row.cluster.equals(shown.cluster())).isPresent();
	}

	/** By name, so that no row moves away under the pointer. */
	private List<Row> read() {
		Optional<LiveCluster> shown = ActiveDesign.in(page).flatMap(LiveClusters::of);
		return LiveClusters.all().stream().filter(cluster -> !LiveClusters.isPracticeOfOther(cluster, shown))
				.filter(cluster -> cluster.nodes().stream().anyMatch(LiveNode::isWanted))
				.map(cluster -> new Row(LiveClusters.design(cluster), cluster, FollowedStatus
						.known(cluster).filter(ClusterStatus::isWatched).map(StatusBrief::of)
						.orElseGet(() -> StatusBrief.unread(Messages.clusters_unasked))))
				.sorted(Comparator.comparing(row -> row.design.getName() + row.design.getFullPath() + place(row)))
				.toList();
	}

	private static String place(Row row) {
		return Places.name(row.cluster.place());
	}

	private void fill() {
		table.setItemCount(rows.size());
		for (int i = 0; i < rows.size(); i++) {
			Row row = rows.get(i);
			boolean hasNamesake = rows.stream().map(Row::design)
					.anyMatch(other -> !other.equals(row.design) && other.getName().equals(row.design.getName()));
			TableItem item = table.getItem(i);
			item.setText(new String[] {
				(hasNamesake ? row.design.getParent().getName() + "/" : "") + row.design.getName(), place(row),
				NLS.bind(Messages.clusters_failover, row.brief.failover().id()), VisibleText.of(row.brief.text())});
			item.setForeground(2, FailoverHeadline.color(row.brief.failover(), table));
			item.setImage(3, row.brief.grade() == Grade.OK ? null
					: Icons.of(row.brief.grade() == Grade.ERROR ? Severity.ERROR : Severity.WARNING));
		}
		for (TableColumn column : table.getColumns()) {
			column.pack();
			column.setWidth(column.getWidth() + GAP);
		}
		((GridData) table.getLayoutData()).heightHint = Math.min(rows.size(), MOST_IN_SIGHT) * table.getItemHeight()
				+ Math.max(table.getHeaderHeight(), 3 * table.getItemHeight() / 2);
		table.requestLayout();
	}

	/** The views follow the editor in front, for which Operate has no room. */
	private void turnTo(Row row) {
		if (!isShown(row)) {
			boolean hasEditors = page.isEditorAreaVisible();
			DesignFiles.edit(row.design, page);
			page.setEditorAreaVisible(hasEditors);
			LiveClusters.show(page.getWorkbenchWindow(), row.cluster);
			page.activate(view);
			table.setFocus();
		}
	}
}
