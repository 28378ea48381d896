package org.clusterwright.remote.ui.resources;

import org.clusterwright.remote.ui.changes.Widgets;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.remote.ui.cluster.PlaceBadge;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.ui.part.ViewPart;

/** What runs where, without the rest of the Status view, as it fits beside an editor. */
public final class ResourcesView extends ViewPart {
	public static final String ID = "org.clusterwright.remote.ui.resources";

	private ResourcesPanel panel;

	@Override
	public void createPartControl(Composite parent) {
		GridLayoutFactory.fillDefaults().applyTo(parent);
		PlaceBadge badge = new PlaceBadge(parent);
		GridDataFactory.swtDefaults().indent(4, 4).applyTo(badge);
		Runnable leave = LiveClusters.follow(getSite().getPage(), cluster -> {
			cluster.ifPresent(shown -> badge.show(shown.place()));
			Widgets.setShown(badge, cluster.isPresent());
		});
		badge.addDisposeListener(_ -> leave.run());
		panel = new ResourcesPanel(parent, this);
		GridDataFactory.fillDefaults().grab(true, true).applyTo(panel.control());
	}

	@Override
	public void setFocus() {
		panel.setFocus();
	}
}
