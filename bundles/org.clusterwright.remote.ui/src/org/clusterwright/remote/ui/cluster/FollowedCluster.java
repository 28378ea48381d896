package org.clusterwright.remote.ui.cluster;

import java.util.Optional;
import java.util.function.Consumer;
import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.OpenDesign;
import org.clusterwright.ui.design.SnapshotFeed;
import org.eclipse.ui.IWorkbenchPage;

/** Keeps a view at the cluster of the window's design, and the cluster at the design's text. */
final class FollowedCluster {
	private final Consumer<Optional<LiveCluster>> view;
	private final Consumer<ClusterSnapshot> states;
	private final SnapshotFeed feed = new SnapshotFeed(_ -> update());
	private final Runnable chosen = this::update;
	private final Runnable leave;
	private OpenDesign design;
	private LiveCluster shown;
	private boolean told;

	FollowedCluster(IWorkbenchPage page, Consumer<Optional<LiveCluster>> view, Consumer<ClusterSnapshot> states) {
		this.view = view;
		this.states = states;
		LiveClusters.addListener(chosen);
		leave = ActiveDesign.follow(page, this::turnTo);
	}

	private void turnTo(OpenDesign next) {
		design = next;
		feed.follow(next);
		update();
	}

	private void update() {
		LiveCluster now = Optional.ofNullable(design).flatMap(LiveClusters::of).orElse(null);
		if (now != shown || !told) {
			shown = now;
			told = true;
			view.accept(Optional.ofNullable(now));
		}
		Optional.ofNullable(design).flatMap(OpenDesign::session).flatMap(ClusterSession::current).ifPresent(states);
	}

	void end() {
		leave.run();
		LiveClusters.removeListener(chosen);
		feed.close();
		design = null;
	}
}
