package org.clusterwright.remote.ui.resources;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.operate.PlacedRow;
import org.clusterwright.apply.operate.Request;
import org.clusterwright.apply.operate.ResourceList;
import org.clusterwright.apply.operate.ResourcePoll;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.remote.LinkState;
import org.clusterwright.remote.ui.changes.Changes;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.remote.ui.practice.Practice;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.ClusterWatch;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.status.live.LiveNode;
import org.clusterwright.status.live.Place;
import org.eclipse.core.runtime.ILog;
import org.eclipse.core.runtime.ListenerList;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Display;

/** The latest list of one cluster's resources, read over the connections that are up. For the UI thread. */
final class FollowedResources {
	/** All that can be done while the cluster is silent. */
	static final Request START = new Request(Request.Kind.START, "", "");
	private static final Duration STALE = Duration.ofSeconds(7);
	/** Longer than the status takes to notice a change. */
	private static final Duration SETTLED = Duration.ofSeconds(10);
	private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);
	private static final ResourceList NOTHING = new ResourceList(false, false, false, false, List.of(), List.of(),
			List.of());
	private static final Map<LiveCluster, FollowedResources> ALL = new HashMap<>();

	record Reading(PlannedCluster design, ResourceList list, List<PlacedRow> rows, Instant time) {
		static Reading empty(PlannedCluster design) {
			return new Reading(design, NOTHING, List.of(), Instant.now());
		}
	}

	private final LiveCluster cluster;
	private final ClusterWatch watch;
	private final ListenerList<Runnable> listeners = new ListenerList<>();
	private final Display display = Display.getCurrent();
	private final ResourcePoll poll = new ResourcePoll();
	private Optional<Reading> reading = Optional.empty();
	private Optional<String> failure = Optional.empty();
	private boolean isAsking;
	private Instant askedAt = Instant.EPOCH;
	private Instant changedAt = Instant.EPOCH;
	private Optional<ClusterStatus> statusWhenAsked = Optional.empty();
	/** These two belong to the thread that asks. */
	private ClusterSnapshot plannedFrom;
	private PlannedCluster planned;
	/** The last that was published. Guarded by this. */
	private Optional<Reading> published = Optional.empty();

	private FollowedResources(LiveCluster cluster) {
		this.cluster = cluster;
		watch = FollowedStatus.watchOf(cluster);
		watch.addListener(this::statusChanged);
	}

	static FollowedResources of(LiveCluster cluster) {
		return ALL.computeIfAbsent(cluster, FollowedResources::new);
	}

	void addListener(Runnable changed) {
		listeners.add(changed);
	}

	void removeListener(Runnable changed) {
		listeners.remove(changed);
	}

	LiveCluster cluster() {
		return cluster;
	}

	boolean isWanted() {
		return cluster.nodes().stream().anyMatch(node -> !(node.watch().state() instanceof LinkState.Off));
	}

	Optional<Reading> reading() {
		return reading.filter(_ -> isWanted());
	}

	/** Whether the cluster's manager has answered on no node. */
	boolean isSilent() {
		return failure.isPresent() && reading().isPresent() && !followsStatus();
	}

	private boolean followsStatus() {
		return watch.status().report().isPresent() && reading.filter(last -> last.list.hasCib()).isPresent();
	}

	/** Why the reading may be wrong by now. */
	Optional<String> doubt() {
		if (followsStatus()) {
			return Optional.empty();
		}
		return failure.or(() -> reading.map(last -> Duration.between(last.time(), Instant.now()))
				.filter(age -> age.compareTo(STALE) > 0).map(age -> NLS.bind(Messages.staleAge, age.toSeconds())));
	}

	/** Does nothing while the last question is still open. */
	void ask(ClusterSnapshot snapshot) {
		List<String> nodes = cluster.nodes().stream()
				.filter(node -> node.isInDesign() && node.watch().state() instanceof LinkState.Up)
				.sorted(Comparator.comparing(n -> n.watch().state() instanceof LinkState.Up up && up.isSilent()))
				.map(LiveNode::name).toList();
		if (isAsking || nodes.isEmpty()) {
			return;
		}
		Instant now = Instant.now();
		if (isUnchanged(now)) {
			reading = reading.map(last -> new Reading(last.design, last.list, last.rows, now));
			return;
		}
		isAsking = true;
		askedAt = now;
		statusWhenAsked = FollowedStatus.known(cluster);
		// A practice cluster has the design as it was booted, perhaps on another stack.
		Optional<PlannedCluster> booted = LiveClusters.practice(cluster).flatMap(Practice::running)
				.map(Practice.Phase.Running::planned);
		Changes changes = Changes.of(cluster);
		Thread.ofPlatform().daemon().name("resources").start(() -> {
			Runnable result = read(nodes, changes, () -> booted.orElseGet(() -> planned(snapshot)));
			tell(() -> {
				isAsking = false;
				result.run();
			});
		});
	}

	private void tell(Runnable change) {
		if (!display.isDisposed()) {
			display.asyncExec(() -> {
				change.run();
				listeners.forEach(Runnable::run);
			});
		}
	}

	/** On the thread of the watch. */
	private synchronized void statusChanged() {
		if (published.isPresent() && watch.status().report().isPresent()) {
			publish(published.get().design, published.get().list);
		} else {
			// The doubts about the rows may have changed.
			tell(() -> { });
		}
	}

	/** The states come from the same report as the headline, or the two would differ for seconds after each change. */
	private synchronized void publish(PlannedCluster design, ResourceList own) {
		ResourceList list = watch.status().report().map(report -> own.withStates(report, design)).orElse(own);
		Reading next = new Reading(design, list, PlacedRow.of(list, design).stream()
				.map(row -> cluster.place() == Place.PRACTICE ? row.inPractice() : row).toList(), Instant.now());
		published = Optional.of(next);
		tell(() -> {
			changedAt = reading.filter(last -> last.list.equals(list)).isPresent() ? changedAt : next.time;
			reading = Optional.of(next);
		});
	}

	/** The status watches the same programs, so a quiet cluster is spared a second question every few seconds. */
	private boolean isUnchanged(Instant now) {
		Optional<ClusterStatus> known = FollowedStatus.known(cluster)
				.filter(_ -> now.isBefore(askedAt.plus(LONGEST_PAUSE)));
		if (failure.isPresent()) {
			// The cluster is stopped, or sudo refuses and logs each try.
			return known.filter(status -> !status.knowsServices()).isPresent();
		}
		return askedAt.isAfter(changedAt.plus(SETTLED))
				&& known.flatMap(status -> statusWhenAsked.map(status::runsAsIn)).orElse(false);
	}

	/** Asking a node that the user has disconnected meanwhile would connect it again. */
	private NodeShell shell(String node, Changes changes) throws IOException {
		if (cluster.node(node).filter(live -> live.watch().state() instanceof LinkState.Off).isPresent()) {
			throw new IOException(Messages.notConnected);
		}
		return changes.watchingShell(node);
	}

	private PlannedCluster planned(ClusterSnapshot snapshot) {
		if (snapshot != plannedFrom) {
			planned = PlannedCluster.of(Stacks.effective(snapshot.root().orElseThrow()));
			plannedFrom = snapshot;
		}
		return planned;
	}

	/** Returns what the UI thread does with the answer. */
	private Runnable read(List<String> nodes, Changes changes, Supplier<PlannedCluster> designs) {
		try {
			PlannedCluster design = designs.get();
			publish(design, poll.read(nodes, node -> shell(node, changes), design));
			return () -> failure = Optional.empty();
		} catch (IOException e) {
			// A cluster that was stopped all along has no list, and can still be started.
			Reading empty = Reading.empty(designs.get());
			return () -> {
				reading = Optional.of(reading.orElse(empty));
				failure = Optional.of(String.valueOf(e.getMessage()));
			};
		} catch (RuntimeException e) {
			ILog.of(FollowedResources.class).error(e.toString(), e);
			return () -> failure = Optional.of(NLS.bind(Messages.internalError, e.getClass().getSimpleName()));
		}
	}
}
