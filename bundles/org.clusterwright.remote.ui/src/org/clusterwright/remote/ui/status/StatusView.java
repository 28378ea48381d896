package org.clusterwright.remote.ui.status;

import org.clusterwright.core.live.LiveNode;
import org.clusterwright.core.status.ClusterStatus;
import org.clusterwright.core.status.ClusterWatch;
import org.clusterwright.core.status.StatusTable;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.OpenDesign;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.layout.PixelConverter;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.SashForm;
import org.eclipse.swt.custom.StackLayout;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Link;
import org.eclipse.ui.PlatformUI;
import org.eclipse.ui.part.ViewPart;

/** Where one looks first at night: how the running cluster of the window's design is, what is wrong, what that means and what to do; then the nodes side by side. */
public final class StatusView extends ViewPart {
	public static final String ID = "org.clusterwright.remote.ui.status";
	private static final int WIDE_CHARACTERS = 60;

	private Composite area;
	private Link empty;
	private Composite content;
	private StatusLine line;
	private FailoverHeadline headline;
	private TestBar test;
	private SashForm parts;
	private JudgementText judgements;
	private NodeColumns nodes;
	private FollowedStatus status;
	private ClusterWatch watch;
	private Runnable leave = () -> {
	};

	@Override
	public void createPartControl(Composite parent) {
		area = new Composite(parent, SWT.NONE);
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
		headline = new FailoverHeadline(content);
		test = new TestBar(content);
		parts = new SashForm(content, SWT.HORIZONTAL);
		GridDataFactory.fillDefaults().grab(true, true).applyTo(parts);
		judgements = new JudgementText(parts);
		nodes = new NodeColumns(parts);
		parts.setWeights(1, 1);
		// Beside each other where it is wide, else below each other.
		parts.addListener(SWT.Resize, e -> parts.setOrientation(isWide() ? SWT.HORIZONTAL : SWT.VERTICAL));
		leave = ActiveDesign.follow(getSite().getPage(), this::follow);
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
		watch = next;
		test.follow(next);
		ClusterStatus now = next == null ? null : next.status();
		boolean known = now != null && now.isWatched() && !now.nodes().isEmpty();
		if (known) {
			line.show(next);
			headline.show(now.failover());
			judgements.show(now);
			nodes.show(StatusTable.withCommas(now));
		} else {
			empty.setText(next == null ? Messages.empty_design : next.cluster().nodes().isEmpty() ? Messages.empty_nodes
					: NLS.bind(Messages.empty_off, next.cluster().name().replace("&", "&&").replace("<", "\u2039")) + " <a>" + Messages.empty_connect + "</a>");
			empty.getParent().layout();
		}
		Control top = known ? content : empty.getParent();
		if (((StackLayout) area.getLayout()).topControl != top) {
			((StackLayout) area.getLayout()).topControl = top;
			area.layout();
		}
	}

	/** A test has begun. */
	void showTest() {
		test.follow(watch);
	}

	@Override
	public void setFocus() {
		(((StackLayout) area.getLayout()).topControl == content ? judgements.control() : empty).setFocus();
	}

	@Override
	public void dispose() {
		leave.run();
		if (status != null) {
			status.end();
		}
		super.dispose();
	}
}
