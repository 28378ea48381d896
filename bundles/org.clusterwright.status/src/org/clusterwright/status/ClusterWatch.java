package org.clusterwright.status;

import java.io.Closeable;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

import org.clusterwright.remote.LinkState;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.status.live.LiveNode;
import org.clusterwright.status.live.Place;
import org.clusterwright.status.readiness.ReadinessWatch;

/** Keeps the state of a live cluster: as long as nodes are connected it knows how they are, and tells when that changes. It connects none by itself. For any thread. */
public final class ClusterWatch implements Closeable {
	/** News that come together are judged together. */
	private static final long PAUSE_MILLIS = 250;
	/** That a node says nothing is news too. */
	private static final long LOOK_MILLIS = 2000;

	private static final long HURRY_MILLIS = 5000;
	private static final PlannedCluster NOTHING = new PlannedCluster("", "", "", 1, Duration.ZERO, List.of(), List.of(), List.of());

	private final LiveCluster cluster;
	private final Clock clock = Clock.systemUTC();
	private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
	private final Map<LiveNode, NodeWatch> watches = new HashMap<>();
	private final Runnable changes = this::news;
	private final Runnable clusterChanges = this::clusterChanged;
	private final ReadinessWatch readiness = new ReadinessWatch(clock, changes);
	private volatile ClusterStatus status;
	private PlannedCluster design = NOTHING;
	/** What the design says now; null once that is read. */
	private Supplier<PlannedCluster> next;
	private boolean news;
	private long hurried;
	private boolean closed;

	public ClusterWatch(LiveCluster cluster) {
		this.cluster = cluster;
		this.status = new ClusterStatus(NOTHING, List.of(), clock.instant(), cluster.place() == Place.PRACTICE);
		cluster.addListener(clusterChanges);
		Thread.ofPlatform().daemon().name("status of " + cluster.name()).start(this::run);
		news();
	}

	public LiveCluster cluster() {
		return cluster;
	}

	/** What is known now. */
	public ClusterStatus status() {
		return status;
	}

	/** Asks the nodes now whether they could start the resources, which is otherwise done every five minutes. */
	public void checkReadiness() {
		readiness.askAgain();
		news();
	}

	/** What the cluster is compared with from now on. @param now asked on the watch's own thread, and not before nodes are connected */
	public void follow(Supplier<PlannedCluster> now) {
		synchronized (this) {
			next = now;
		}
		news();
	}

	/** Told on the watch's own thread when the state is another. */
	public void addListener(Runnable listener) {
		listeners.add(listener);
	}

	public void removeListener(Runnable listener) {
		listeners.remove(listener);
	}

	/** The cluster also reports every ping. Changes of a link that matter come from its {@link NodeWatch}. */
	private synchronized void clusterChanged() {
		if (!watches.keySet().equals(Set.copyOf(cluster.nodes()))) {
			news();
		}
	}

	private synchronized void news() {
		news = true;
		notifyAll();
	}

	private void run() {
		try {
			while (awaitNews()) {
				ClusterStatus next = judged();
				boolean same = next.isSame(status);
				status = next;
				hurry(next);
				if (!same) {
					listeners.forEach(Runnable::run);
				}
				Thread.sleep(PAUSE_MILLIS);
			}
		} catch (InterruptedException e) {
			Thread.currentThread().interrupt();
		}
	}

	/** A lost node that its peers see again will answer soon: the next attempt need not wait. */
	private void hurry(ClusterStatus now) {
		if (clock.millis() - hurried > HURRY_MILLIS) {
			for (LiveNode node : cluster.nodes()) {
				if (node.watch().state() instanceof LinkState.Lost && now.isSeen(node.name()).orElse(false)) {
					hurried = clock.millis();
					node.watch().connect();
				}
			}
		}
	}

	/** False when closed. Without a connection nothing grows old. */
	private synchronized boolean awaitNews() throws InterruptedException {
		if (!news && !closed) {
			wait(status.nodes().stream().allMatch(n -> n.contact() == NodeState.Contact.OFF) ? 0 : LOOK_MILLIS);
		}
		news = false;
		return !closed;
	}

	private PlannedCluster planned() {
		Supplier<PlannedCluster> now;
		synchronized (this) {
			if (next == null || cluster.nodes().stream().allMatch(n -> n.watch().state() instanceof LinkState.Off)) {
				return design;
			}
			now = next;
			next = null;
		}
		design = now.get();
		return design;
	}

	private ClusterStatus judged() {
		PlannedCluster planned = planned();
		Map<String, NodeWatch> named = new HashMap<>();
		synchronized (this) {
			List<LiveNode> nodes = cluster.nodes();
			watches.entrySet().removeIf(w -> {
				boolean gone = !nodes.contains(w.getKey());
				if (gone) {
					w.getValue().close();
				}
				return gone;
			});
			if (!closed) {
				nodes.forEach(n -> named.put(n.name(), watches.computeIfAbsent(n, w -> new NodeWatch(n::name, n.watch(), clock, changes))));
			}
		}
		List<NodeState> states = planned.nodes().stream().map(n -> Optional.ofNullable(named.get(n.name())).map(NodeWatch::state).orElseGet(() -> NodeState.off(n.name()))).toList();
		readiness.expectPorts(cluster.place() == Place.PRACTICE ? Map.of() : planned.ports());
		readiness.noteFailures(FailoverFacts.failures(states));
		readiness.refresh(NodeWatch.answering(named.values()));
		return ClusterStatus.of(planned, states, clock.instant(), cluster.place() == Place.PRACTICE, true, readiness.latest());
	}

	/** Ends the questions on the nodes; connections stay. */
	@Override
	public void close() {
		cluster.removeListener(clusterChanges);
		readiness.close();
		synchronized (this) {
			closed = true;
			watches.values().forEach(NodeWatch::close);
			watches.clear();
			notifyAll();
		}
	}
}
