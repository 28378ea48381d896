package org.clusterwright.remote.ui.resources;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.remote.ui.practice.Practice;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.ClusterWatch;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.ui.design.OpenDesign;
import org.clusterwright.ui.design.SnapshotFeed;
import org.eclipse.swt.widgets.Display;

/** Tells of the state of a design's running cluster, at the place that the user has chosen. For the UI thread. */
public final class FollowedStatus {
	/** They stay when nobody looks: without a connection they do nothing. */
	private static final Map<LiveCluster, ClusterWatch> ALL = new HashMap<>();

	private final OpenDesign design;
	private final Consumer<ClusterWatch> show;
	private final Display display = Display.getCurrent();
	private final AtomicBoolean waiting = new AtomicBoolean();
	private final SnapshotFeed feed = new SnapshotFeed(this::follow);
	private final Runnable chosen = this::chosen;
	private final Runnable changes = this::changed;
	private ClusterWatch watch;
	private boolean ended;

	/** @param show takes the state, now and whenever it is another; null where the design has no running cluster */
	public FollowedStatus(OpenDesign design, Consumer<ClusterWatch> show) {
		this.design = design;
		this.show = show;
		LiveClusters.addListener(chosen);
		feed.follow(design);
		turn();
	}

	/** The state of a design's running cluster; absent where it has none. */
	public static Optional<ClusterWatch> watch(OpenDesign design) {
		return LiveClusters.of(design).map(FollowedStatus::watchOf);
	}

	static ClusterWatch watchOf(LiveCluster cluster) {
		return ALL.computeIfAbsent(cluster, ClusterWatch::new);
	}

	/** Empty if no view has shown that cluster yet. */
	public static Optional<ClusterStatus> known(LiveCluster cluster) {
		return Optional.ofNullable(ALL.get(cluster)).map(ClusterWatch::status);
	}

	private void follow(ClusterSnapshot snapshot) {
		// The cluster has the nodes of the text.
		turn();
		plan(snapshot);
	}

	private void chosen() {
		turn();
		design.session().flatMap(ClusterSession::lastReadable).ifPresent(this::plan);
	}

	private void turn() {
		ClusterWatch next = watch(design).orElse(null);
		if (next != watch) {
			leaveWatch();
			watch = next;
			if (next != null) {
				next.addListener(changes);
				design.session().flatMap(ClusterSession::lastReadable).ifPresent(this::plan);
			}
		}
		show.accept(watch);
	}

	private void plan(ClusterSnapshot snapshot) {
		if (watch != null && snapshot.isReadable() && snapshot.root().isPresent()) {
			// A practice cluster has the design as it was booted, perhaps on another stack.
			Optional<PlannedCluster> booted = LiveClusters.practice(watch.cluster()).flatMap(Practice::running)
					.map(Practice.Phase.Running::planned);
			watch.follow(() -> booted.orElseGet(() -> PlannedCluster.of(Stacks.effective(snapshot.root().get()))));
		}
	}

	/** On any thread. */
	private void changed() {
		if (!display.isDisposed() && waiting.compareAndSet(false, true)) {
			display.asyncExec(() -> {
				waiting.set(false);
				if (!ended) {
					show.accept(watch);
				}
			});
		}
	}

	private void leaveWatch() {
		if (watch != null) {
			watch.removeListener(changes);
			watch = null;
		}
	}

	public void end() {
		ended = true;
		LiveClusters.removeListener(chosen);
		feed.close();
		leaveWatch();
	}
}
