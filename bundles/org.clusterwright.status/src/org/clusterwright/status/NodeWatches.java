package org.clusterwright.status;

import java.io.Closeable;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import org.clusterwright.remote.HostLink;
import org.clusterwright.status.readiness.ClusterReadiness;
import org.clusterwright.status.readiness.ReadinessWatch;

/** Asks several nodes how they are, over connections that somebody else keeps. For any thread. */
public final class NodeWatches implements Closeable {
	/** That a node says nothing is news too. */
	private static final int STEP_MILLIS = 500;

	private final Semaphore news = new Semaphore(0);
	private final Map<HostLink, NodeWatch> watches = new HashMap<>();
	private final Map<HostLink, String> names = new ConcurrentHashMap<>();
	private final List<NodeWatch> named = new ArrayList<>();
	private final ReadinessWatch readiness = new ReadinessWatch(Clock.systemUTC(), news::release);

	/** Begins to ask a node whose name is not known yet. */
	public synchronized void begin(HostLink link) {
		watches.computeIfAbsent(link,
				_ -> new NodeWatch(() -> names.getOrDefault(link, "a node"), link, Clock.systemUTC(), news::release));
	}

	public synchronized void add(String name, HostLink link) {
		names.put(link, name);
		begin(link);
		named.add(watches.get(link));
	}

	/** In the order in which the nodes were added. */
	public synchronized List<NodeState> states() {
		return named.stream().map(NodeWatch::state).toList();
	}

	/** @param ports see {@link PlannedCluster#ports} */
	public void expectPorts(Map<String, List<Integer>> ports) {
		readiness.expectPorts(ports);
	}

	/** Lets a node begin with its part of {@link #readiness} already. */
	public void beginReadiness(HostLink link) {
		readiness.begin(link);
	}

	/** The last answers. It starts a check in the background when one is due. */
	public synchronized ClusterReadiness readiness() {
		readiness.noteFailures(FailoverFacts.failures(states()));
		readiness.refresh(NodeWatch.answering(named));
		return readiness.latest();
	}

	/** Waits for that check, but not for a node that is lost meanwhile. */
	public ClusterReadiness awaitReadiness() throws InterruptedException {
		long answering = states().stream().filter(NodeState::answers).count();
		readiness();
		while (readiness.isBusy() && states().stream().filter(NodeState::answers).count() >= answering) {
			awaitNews();
		}
		return readiness.latest();
	}

	/** Waits until a node says something new, but at most half a second. */
	public void awaitNews() throws InterruptedException {
		news.tryAcquire(STEP_MILLIS, TimeUnit.MILLISECONDS);
		news.drainPermits();
	}

	/** Ends the questions on the nodes; the connections stay. */
	@Override
	public synchronized void close() {
		watches.values().forEach(NodeWatch::close);
		readiness.close();
	}
}
