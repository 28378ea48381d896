package org.clusterwright.remote.ui.terminal;

import java.util.List;
import java.util.Optional;
import org.clusterwright.remote.ui.cluster.Places;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.status.live.LiveNode;
import org.clusterwright.ui.Controls;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.ScrolledComposite;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Link;

/** What stands in the view while no terminal is open: all that can be opened with one click. */
final class EmptyPage extends ScrolledComposite {
	private static final int NARROW = 160;

	private final TerminalsView view;
	private String shown;

	EmptyPage(Composite parent, TerminalsView view) {
		super(parent, SWT.V_SCROLL);
		this.view = view;
		setExpandHorizontal(true);
		setExpandVertical(true);
		addListener(SWT.Resize, e -> measure());
	}

	void show(Optional<LiveCluster> cluster) {
		List<LayoutMenu.Choice> layouts = LayoutMenu.choices(view.getSite().getPage());
		String now = cluster.map(c -> c.name() + c.place() + c.nodes()).orElse("") + layouts;
		if (now.equals(shown)) {
			return;
		}
		shown = now;
		if (getContent() != null) {
			getContent().dispose();
		}
		List<LiveNode> nodes = cluster.map(LiveCluster::nodes).orElse(List.of());
		Composite page = new Composite(this, SWT.NONE);
		GridLayoutFactory.fillDefaults().numColumns(nodes.isEmpty() ? 1 : 2).margins(12, 8).spacing(24, 0).applyTo(page);
		if (nodes.isEmpty()) {
			Controls.paragraph(page, Messages.empty_none, NARROW);
		} else {
			Composite single = column(page, NLS.bind(Messages.empty_nodes, cluster.get().name(), Places.name(cluster.get().place())));
			nodes.forEach(n -> link(single, n.name(), () -> view.open(List.of(n))));
			Composite several = column(page, Messages.empty_layouts);
			layouts.forEach(l -> link(several, l.name(), () -> l.open(view.getSite().getPage())));
		}
		setContent(page);
		measure();
	}

	private static Composite column(Composite page, String title) {
		Composite column = new Composite(page, SWT.NONE);
		GridLayoutFactory.fillDefaults().spacing(0, 5).applyTo(column);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(column);
		Controls.paragraph(column, title, NARROW);
		return column;
	}

	private static void link(Composite page, String text, Runnable action) {
		Link link = new Link(page, SWT.NONE);
		link.setText("<a>" + Controls.literal(text) + "</a>");
		link.setData("org.clusterwright.id", "terminals.open." + text);
		link.addListener(SWT.Selection, e -> action.run());
		GridDataFactory.fillDefaults().indent(12, 0).applyTo(link);
	}

	private void measure() {
		Control page = getContent();
		if (page != null) {
			setMinHeight(page.computeSize(Math.max(NARROW, getClientArea().width), SWT.DEFAULT).y);
		}
	}

	@Override
	public boolean setFocus() {
		return getContent() instanceof Composite page && page.setFocus();
	}
}
