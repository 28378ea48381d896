package org.clusterwright.remote.ui.resources;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

import org.clusterwright.apply.operate.ResourceList;
import org.clusterwright.apply.operate.ResourcePoll;
import org.clusterwright.apply.operate.ResourceRow;
import org.clusterwright.core.live.LiveCluster;
import org.clusterwright.core.live.LiveNode;
import org.clusterwright.core.session.ClusterSnapshot;
import org.clusterwright.core.status.PlannedCluster;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.remote.LinkState;
import org.clusterwright.remote.ui.changes.Changes;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.remote.ui.practice.Practice;
import org.eclipse.core.runtime.ILog;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Display;

/** The latest list of one cluster's resources, read over the connections that are up. For the UI thread. */
final class FollowedResources {
	private static final Duration STALE = Duration.ofSeconds(7);
	private static final ResourceList NOTHING = new ResourceList(false, false, false, false, List.of(), List.of(),
			List.of());

	record Reading(PlannedCluster design, ResourceList list, List<ResourceRow> rows, Instant time) {
	}

	private final LiveCluster cluster;
	private final Runnable changed;
	private final Display display = Display.getCurrent();
	private final ResourcePoll poll = new ResourcePoll();
	private Optional<Reading> reading = Optional.empty();
	private Optional<String> failure = Optional.empty();
	private boolean isAsking;
	/** These two belong to the thread that asks. */
	private ClusterSnapshot plannedFrom;
	private PlannedCluster planned;

	FollowedResources(LiveCluster cluster, Runnable changed) {
		this.cluster = cluster;
		this.changed = changed;
	}

	LiveCluster cluster() {
		return cluster;
	}

	boolean isWanted() {
		return cluster.nodes().stream().anyMatch(node -> !(node.watch().state() instanceof LinkState.Off));
	}

	Optional<Reading> reading() {
		return reading.filter(last -> isWanted());
	}

	/** Whether the cluster's manager has answered on no node. */
	boolean isSilent() {
		return failure.isPresent() && reading().isPresent();
	}

	/** Why the reading may be wrong by now. */
	Optional<String> doubt() {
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
		isAsking = true;
		// A practice cluster has the design as it was booted, perhaps on another stack.
		Optional<PlannedCluster> booted = LiveClusters.practice(cluster).flatMap(Practice::running)
				.map(Practice.Phase.Running::planned);
		Changes changes = Changes.of(cluster);
		Thread.ofPlatform().daemon().name("resources").start(() -> {
			Runnable result = read(nodes, changes, () -> booted.orElseGet(() -> planned(snapshot)));
			if (!display.isDisposed()) {
				display.asyncExec(() -> {
					isAsking = false;
					result.run();
					changed.run();
				});
			}
		});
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
			ResourceList list = poll.read(nodes, changes::watchingShell, design);
			Reading next = new Reading(design, list, ResourceRow.of(list, design), Instant.now());
			return () -> {
				reading = Optional.of(next);
				failure = Optional.empty();
			};
		} catch (IOException e) {
			// A cluster that was stopped all along has no list, and can still be started.
			Reading empty = new Reading(designs.get(), NOTHING, List.of(), Instant.now());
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
