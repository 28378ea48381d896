package org.clusterwright.ui.design;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.core.editing.session.ClusterSnapshot;

/** Passes on the snapshots of one design at a time, starting with the latest and continuing after "Save As". */
public final class SnapshotFeed implements AutoCloseable {
	private final Consumer<ClusterSnapshot> listener;
	private final Consumer<ClusterSession> sessions = this::listen;
	private OpenDesign design;
	private ClusterSession session;

	public SnapshotFeed(Consumer<ClusterSnapshot> listener) {
		this.listener = listener;
	}

	/** Runs an action once, as soon as the design's present text has been checked. Closing the result cancels it. */
	public static SnapshotFeed whenChecked(OpenDesign design, Consumer<ClusterSnapshot> action) {
		AtomicReference<SnapshotFeed> feed = new AtomicReference<>();
		feed.set(new SnapshotFeed(snapshot -> {
			if (design.session().filter(s -> s.isUpToDate(snapshot)).isPresent()) {
				feed.get().close();
				action.accept(snapshot);
			}
		}));
		feed.get().follow(design);
		return feed.get();
	}

	/** Null follows none. */
	public void follow(OpenDesign next) {
		if (design != null) {
			design.removeSessionListener(sessions);
		}
		listen(null);
		design = next;
		if (next != null) {
			next.addSessionListener(sessions);
		}
	}

	private void listen(ClusterSession next) {
		if (session != null) {
			session.removeListener(listener);
		}
		session = next;
		if (next != null) {
			next.addListener(listener);
			next.current().ifPresent(listener);
		}
	}

	@Override
	public void close() {
		follow(null);
	}
}
