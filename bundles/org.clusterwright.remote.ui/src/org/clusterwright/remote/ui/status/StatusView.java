package org.clusterwright.remote.ui.status;

import java.util.Optional;

import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.remote.ui.changes.Widgets;
import org.clusterwright.remote.ui.cluster.ClusterCommand;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.remote.ui.logs.LogsView;
import org.clusterwright.remote.ui.practice.Practice;
import org.clusterwright.remote.ui.practice.PracticeBar;
import org.clusterwright.remote.ui.resources.FollowedStatus;
import org.clusterwright.remote.ui.resources.Operator;
import org.clusterwright.remote.ui.resources.ResourcesPanel;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.ClusterWatch;
import org.clusterwright.status.StatusTable;
import org.clusterwright.status.live.LiveNode;
import org.clusterwright.ui.Controls;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.OpenDesign;
import org.eclipse.core.runtime.ILog;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.layout.PixelConverter;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.CTabFolder;
import org.eclipse.swt.custom.CTabItem;
import org.eclipse.swt.custom.StackLayout;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Link;
import org.eclipse.ui.PartInitException;
import org.eclipse.ui.PlatformUI;
import org.eclipse.ui.part.ViewPart;

/** Where one looks first at night: whether the cluster would fail over, what is wrong, and what runs where. */
public final class StatusView extends ViewPart {
	public static final String ID = "org.clusterwright.remote.ui.status";
	private static final int WIDE_CHARACTERS = 60;

	private Composite area;
	private Link empty;
	private Optional<Practice> practice = Optional.empty();
	private final Runnable practiceChanged = this::showEmpty;
	private Composite content;
	private StatusLine line;
	private FailoverHeadline headline;
	private HeadlineBanner banner;
	private Link incident;
	/** Null while no cluster is connected. */
	private IncidentWatch incidents;
	private TestBar test;
	private ClusterRows clusters;
	private Composite parts;
	private CTabFolder tabs;
	private ResourcesPanel resources;
	private JudgementText judgements;
	private NodeColumns nodes;
	private FollowedStatus status;
	private ClusterWatch watch;
	private Runnable leave = () -> {
	};

	@Override
	public void createPartControl(Composite parent) {
		GridLayoutFactory.fillDefaults().spacing(0, 0).applyTo(parent);
		clusters = new ClusterRows(parent, this);
		area = new Composite(parent, SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, true).hint(1, 1).applyTo(area);
		PlatformUI.getWorkbench().getHelpSystem().setHelp(area, ID);
		area.setLayout(new StackLayout());
		Composite middle = new Composite(area, SWT.NONE);
		GridLayoutFactory.fillDefaults().margins(20, 20).applyTo(middle);
		empty = new Link(middle, SWT.WRAP);
		empty.setData("org.clusterwright.id", "status.empty");
		GridDataFactory.fillDefaults().align(SWT.CENTER, SWT.CENTER).grab(true, true).applyTo(empty);
		empty.addListener(SWT.Selection, e -> watch.cluster().nodes().stream().map(LiveNode::watch).forEach(l -> l.connect()));
		content = new Composite(area, SWT.NONE);
		GridLayoutFactory.fillDefaults().spacing(0, 0).applyTo(content);
		line = new StatusLine(content);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(line);
		banner = new HeadlineBanner(content);
		test = new TestBar(content);
		parts = new Composite(content, SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, true).hint(1, 1).applyTo(parts);
		judgements = new JudgementText(parts, this::arrange);
		tabs = new CTabFolder(parts, SWT.FLAT);
		resources = new ResourcesPanel(tabs, this);
		addTab(Messages.tab_resources, resources.control());
		nodes = new NodeColumns(tabs);
		addTab(Messages.tab_nodes, nodes.control());
		Composite readiness = new Composite(tabs, SWT.NONE);
		GridLayoutFactory.fillDefaults().applyTo(readiness);
		headline = new FailoverHeadline(readiness);
		incident = new Link(readiness, SWT.WRAP);
		incident.setData("org.clusterwright.id", "status.incident");
		GridDataFactory.fillDefaults().grab(true, false).indent(8, 2).hint(1, SWT.DEFAULT).applyTo(incident);
		incident.addListener(SWT.Selection, e -> showVerdict());
		addTab(Messages.tab_failover, readiness);
		tabs.setSelection(0);
		parts.addListener(SWT.Resize, e -> arrange());
		leave = ActiveDesign.follow(getSite().getPage(), this::follow);
		addPracticeBar(parent);
	}

	private void addPracticeBar(Composite parent) {
		Composite row = new Composite(parent, SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(row);
		GridLayoutFactory.fillDefaults().numColumns(2).extendedMargins(6, 0, 0, 4).applyTo(row);
		PracticeBar bar = new PracticeBar(row, () -> ClusterCommand.startPractice(getSite().getWorkbenchWindow()));
		Runnable end = LiveClusters.follow(getSite().getPage(), cluster -> {
			Optional<Practice> shown = cluster.flatMap(LiveClusters::practice);
			bar.show(shown);
			Widgets.setShown(row, shown.isPresent());
		}, snapshot -> bar.designIs(snapshot.design().text()));
		row.addDisposeListener(e -> end.run());
	}

	private void addTab(String title, Control control) {
		CTabItem tab = new CTabItem(tabs, SWT.NONE);
		tab.setText(title);
		tab.setControl(control);
	}

	/** Beside each other where it is wide. Otherwise the causes take a quarter of the height, or up to half. */
	private void arrange() {
		Point size = parts.getSize();
		if (isWide()) {
			judgements.control().setBounds(0, 0, size.x / 2, size.y);
			tabs.setBounds(size.x / 2, 0, size.x - size.x / 2, size.y);
		} else {
			int height = Math.clamp(judgements.height(size.x), size.y / 4, size.y / 2);
			judgements.control().setBounds(0, 0, size.x, height);
			tabs.setBounds(0, height, size.x, size.y - height);
		}
	}

	private boolean isWide() {
		return parts.getSize().x > Math.max(2 * parts.getSize().y, new PixelConverter(parts).convertWidthInCharsToPixels(WIDE_CHARACTERS));
	}

	private void follow(OpenDesign design) {
		if (status != null) {
			status.end();
			status = null;
		}
		if (area.isDisposed()) {
			return;
		}
		if (design == null) {
			show(null);
		} else {
			status = new FollowedStatus(design, this::show);
		}
	}

	private void show(ClusterWatch next) {
		if (area.isDisposed()) {
			return;
		}
		clusters.refresh();
		test.follow(next);
		ClusterStatus now = next == null ? null : next.status();
		boolean known = now != null && now.isWatched() && !now.nodes().isEmpty();
		if (next != watch || !known) {
			endIncidents();
		}
		if (next != watch) {
			practice.ifPresent(old -> old.removeListener(practiceChanged));
			practice = Optional.ofNullable(next).map(ClusterWatch::cluster).flatMap(LiveClusters::practice);
			practice.ifPresent(shown -> shown.addListener(practiceChanged));
		}
		watch = next;
		banner.show(known ? next : null);
		if (known) {
			showIncident(now);
			line.show(next);
			headline.show("", now.failover());
			judgements.show(now, incidents::isFenced, Operator.in(getSite().getPage()));
			nodes.show(StatusTable.withCommas(now));
		} else {
			showEmpty();
		}
		Control top = known ? content : empty.getParent();
		if (((StackLayout) area.getLayout()).topControl != top) {
			((StackLayout) area.getLayout()).topControl = top;
			area.layout();
			resources.refresh();
		}
	}

	/** While a practice cluster boots, there is nothing to connect to. */
	private void showEmpty() {
		if (empty.isDisposed()) {
			return;
		}
		String text = watch == null ? Messages.empty_design : watch.cluster().nodes().isEmpty() ? Messages.empty_nodes
				: practice.map(Practice::phase).orElse(null) instanceof Practice.Phase.Busy busy
						? NLS.bind(Messages.empty_practice, Controls.literal(busy.step()))
				: NLS.bind(Messages.empty_off, Controls.literal(watch.cluster().name())) + " <a>" + Messages.empty_connect + "</a>";
		if (!text.equals(empty.getText())) {
			empty.setText(text);
			empty.getParent().layout();
		}
	}

	private void showIncident(ClusterStatus now) {
		if (incidents == null) {
			incidents = new IncidentWatch(watch, () -> ActiveDesign.in(getSite().getPage()).flatMap(OpenDesign::session)
					.flatMap(ClusterSession::lastReadable).filter(s -> s.plan().isPresent()).flatMap(s -> s.root()), () -> show(watch));
		}
		incidents.see(now);
		String text = Controls.literal(incidents.text()) + " <a>"
				+ (incidents.hasIncident() ? Messages.incident_verdict : Messages.incident_logs) + "</a>";
		if (!text.equals(incident.getText())) {
			incident.setText(text);
			incident.requestLayout();
		}
	}

	private void endIncidents() {
		if (incidents != null) {
			incidents.end();
			incidents = null;
		}
	}

	private void showVerdict() {
		try {
			((LogsView) getSite().getPage().showView(LogsView.ID)).showVerdict(watch.cluster().nodes());
		} catch (PartInitException e) {
			ILog.of(StatusView.class).error("the logs cannot be shown", e);
		}
	}

	void showResources() {
		tabs.setSelection(0);
		resources.setFocus();
	}

	/** A test has begun. */
	void showTest() {
		test.follow(watch);
	}

	@Override
	public void setFocus() {
		(((StackLayout) area.getLayout()).topControl == content ? tabs.getSelection().getControl() : empty).setFocus();
	}

	@Override
	public void dispose() {
		leave.run();
		practice.ifPresent(old -> old.removeListener(practiceChanged));
		endIncidents();
		if (status != null) {
			status.end();
		}
		super.dispose();
	}
}
