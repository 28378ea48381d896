package org.clusterwright.remote.ui.cluster;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.clusterwright.remote.LinkState;
import org.clusterwright.remote.ui.practice.Practice;
import org.clusterwright.remote.ui.practice.PracticeBar;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.status.live.LiveNode;
import org.clusterwright.ui.Controls;
import org.clusterwright.ui.selection.SelectedNodes;
import org.eclipse.core.commands.common.CommandException;
import org.eclipse.core.runtime.ILog;
import org.eclipse.jface.action.MenuManager;
import org.eclipse.jface.action.Separator;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.viewers.StructuredSelection;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StackLayout;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.layout.GridLayout;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Table;
import org.eclipse.ui.IWorkbenchActionConstants;
import org.eclipse.ui.PlatformUI;
import org.eclipse.ui.handlers.IHandlerService;
import org.eclipse.ui.part.ViewPart;

/** The running cluster of the window's design: which nodes are connected, how quickly they answer, and what to do about those that are not. */
public final class ClusterView extends ViewPart {
	public static final String ID = "org.clusterwright.remote.ui.cluster";
	private static final int SECOND = 1000;
	/** So many times as wide as high. */
	private static final int LOW = 3;
	/** Several nodes change at the same time; more often nobody can read it. */
	private static final int PAUSE = 100;

	private final AtomicBoolean waiting = new AtomicBoolean();
	private final Runnable changed = this::changed;
	/** Always the same one: a timer is replaced by its next, else there would be more of them with each change. */
	private final Runnable refreshes = this::refresh;
	private Composite area;
	private Composite emptyArea;
	private Label empty;
	private Composite content;
	private PlaceBadge badge;
	private Label name;
	private PracticeBar bar;
	private NodeTable table;
	private NodeDetail detail;
	private LiveCluster cluster;
	private Runnable leave = () -> {
	};

	@Override
	public void createPartControl(Composite parent) {
		area = new Composite(parent, SWT.NONE);
		area.setLayout(new StackLayout());
		PlatformUI.getWorkbench().getHelpSystem().setHelp(area, ID);
		emptyArea = new Composite(area, SWT.NONE);
		GridLayoutFactory.fillDefaults().margins(8, 8).applyTo(emptyArea);
		empty = new Label(emptyArea, SWT.WRAP);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(empty);
		empty.setData("org.clusterwright.id", "cluster.empty");
		content = new Composite(area, SWT.NONE);
		GridLayoutFactory.fillDefaults().numColumns(2).spacing(6, 4).applyTo(content);
		badge = new PlaceBadge(content);
		GridDataFactory.swtDefaults().indent(6, 4).applyTo(badge);
		name = new Label(content, SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, false).align(SWT.FILL, SWT.CENTER).indent(0, 4).applyTo(name);
		bar = new PracticeBar(content, () -> ClusterCommand.startPractice(getSite().getWorkbenchWindow()));
		Composite body = new Composite(content, SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, true).span(2, 1).applyTo(body);
		GridLayoutFactory.fillDefaults().applyTo(body);
		Composite nodes = new Composite(body, SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, true).hint(1, 1).applyTo(nodes);
		table = new NodeTable(nodes);
		detail = new NodeDetail(body);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(detail);
		body.addListener(SWT.Resize, e -> arrange(body));
		table.viewer().addSelectionChangedListener(e -> showDetail());
		table.viewer().addOpenListener(e -> open());
		menu();
		getSite().setSelectionProvider(table.viewer());
		SelectedNodes.publish(this, table.viewer().getControl(), () -> Stream
				.of(table.viewer().getStructuredSelection().toArray()).map(node -> ((LiveNode) node).name()).toList());
		leave = LiveClusters.follow(getSite().getPage(), this::show, snapshot -> bar.designIs(snapshot.design().text()));
	}

	/** In a low view what is said of a node stands beside the table, which would have no room above it. */
	private void arrange(Composite body) {
		Point size = body.getSize();
		boolean low = size.x > LOW * size.y;
		((GridLayout) body.getLayout()).numColumns = low ? 2 : 1;
		GridData data = (GridData) detail.getLayoutData();
		data.grabExcessHorizontalSpace = !low;
		data.widthHint = low ? size.x / LOW : SWT.DEFAULT;
		body.layout();
		detail.fit(low ? size.y : 0);
	}

	private void menu() {
		Table control = table.viewer().getTable();
		MenuManager menu = new MenuManager();
		for (String group : List.of("open", "practice", "connect", "host", IWorkbenchActionConstants.MB_ADDITIONS)) {
			menu.add(new Separator(group));
		}
		control.setMenu(menu.createContextMenu(control));
		getSite().registerContextMenu(ID, menu, table.viewer());
	}

	/** There is nothing to add about the connection of a practice node that is known to be down. */
	private void showDetail() {
		detail.show(selected().filter(node -> NodeText.power(node).isEmpty()));
	}

	private Optional<LiveNode> selected() {
		return Optional.ofNullable((LiveNode) table.viewer().getStructuredSelection().getFirstElement());
	}

	/** Enter and double click. */
	private void open() {
		try {
			getSite().getService(IHandlerService.class).executeCommand("org.clusterwright.remote.ui.openTerminal", null);
		} catch (CommandException e) {
			ILog.of(getClass()).error("no terminal opens", e);
		}
	}

	private void show(Optional<LiveCluster> next) {
		leaveCluster();
		cluster = next.orElse(null);
		if (cluster != null) {
			cluster.addListener(changed);
			LiveClusters.practice(cluster).ifPresent(p -> p.addListener(changed));
			badge.show(cluster.place());
			name.setText(cluster.name().replace("&", "&&"));
		}
		// The bar takes the place of the name: the view has little height to spare.
		Optional<Practice> practice = next.flatMap(LiveClusters::practice);
		Controls.show(name, practice.isEmpty());
		bar.show(practice);
		refresh();
	}

	private void leaveCluster() {
		if (cluster != null) {
			cluster.removeListener(changed);
			LiveClusters.practice(cluster).ifPresent(p -> p.removeListener(changed));
		}
	}

	/** On any thread. */
	private void changed() {
		if (!area.isDisposed() && waiting.compareAndSet(false, true)) {
			area.getDisplay().asyncExec(() -> {
				if (!area.isDisposed()) {
					area.getDisplay().timerExec(PAUSE, refreshes);
				}
			});
		}
	}

	private void refresh() {
		waiting.set(false);
		if (area.isDisposed()) {
			return;
		}
		List<LiveNode> nodes = cluster == null ? List.of() : cluster.nodes();
		if (nodes.isEmpty()) {
			empty.setText(cluster == null ? Messages.cluster_noDesign
					: !cluster.isKnown() ? Messages.cluster_reading : NLS.bind(Messages.cluster_noNodes, cluster.name().replace("&", "&&")));
			emptyArea.layout();
		}
		Control top = nodes.isEmpty() ? emptyArea : content;
		if (((StackLayout) area.getLayout()).topControl != top) {
			((StackLayout) area.getLayout()).topControl = top;
			area.layout();
		}
		if (nodes.equals(table.viewer().getInput())) {
			table.update(nodes);
		} else {
			table.show(nodes);
			if (selected().isEmpty() && !nodes.isEmpty()) {
				table.viewer().setSelection(new StructuredSelection(nodes.get(0)));
			}
		}
		showDetail();
		if (nodes.stream().anyMatch(n -> n.state() instanceof LinkState.Lost)) {
			// The seconds to the next try.
			area.getDisplay().timerExec(SECOND, refreshes);
		}
	}

	@Override
	public void setFocus() {
		if (((StackLayout) area.getLayout()).topControl == content) {
			table.viewer().getControl().setFocus();
		} else {
			area.setFocus();
		}
	}

	@Override
	public void dispose() {
		leave.run();
		leaveCluster();
		super.dispose();
	}
}
