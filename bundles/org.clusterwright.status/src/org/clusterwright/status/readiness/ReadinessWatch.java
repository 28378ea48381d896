package org.clusterwright.status.readiness;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;

import org.clusterwright.remote.HostLink;
import org.clusterwright.status.readers.NodeMask;

/** Keeps the last answers of a cluster's nodes, over connections that somebody else keeps. For any thread. */
public final class ReadinessWatch implements AutoCloseable {
	/** The check runs servers' tests and logs in at BMCs, which is too much for every refresh. */
	private static final Duration INTERVAL = Duration.ofMinutes(5);
	private static final Duration UNSETTLED_INTERVAL = Duration.ofMinutes(1);

	private final InstantSource clock;
	private final Runnable changed;
	private final Map<HostLink, LinkExchange> exchanges = new HashMap<>();
	private final Set<String> known = new HashSet<>();
	private Set<String> failures = Set.of();
	private Map<String, List<Integer>> ports = Map.of();
	private ReadinessCheck check = newCheck();
	private ClusterReadiness latest = ClusterReadiness.NONE;
	private Instant due = Instant.MIN;
	private boolean isBusy;
	private boolean isClosed;

	/** @param changed called on any thread when a check has ended */
	public ReadinessWatch(InstantSource clock, Runnable changed) {
		this.clock = clock;
		this.changed = changed;
	}

	private static ReadinessCheck newCheck() {
		ReadinessCheck next = new ReadinessCheck();
		next.includeFenceDevices();
		return next;
	}

	/** See {@link ReadinessCheck#expectPorts}. A check that has begun is not told. */
	public synchronized void expectPorts(Map<String, List<Integer>> designed) {
		ports = designed;
	}

	/** Lets a node begin with the next check while the others are still being found. */
	public synchronized void begin(HostLink link) {
		if (!isClosed) {
			if (exchanges.isEmpty()) {
				check.expectPorts(ports);
			}
			check.begin(exchanges.computeIfAbsent(link, LinkExchange::new));
		}
	}

	/** Starts a check in the background if one is due, or if one of these nodes missed the last. */
	public synchronized void refresh(Map<String, HostLink> nodes) {
		boolean isDue = !clock.instant().isBefore(due) || !known.containsAll(nodes.keySet());
		if (isBusy || isClosed || nodes.isEmpty() || !isDue) {
			return;
		}
		isBusy = true;
		due = clock.instant().plus(INTERVAL);
		known.clear();
		known.addAll(nodes.keySet());
		nodes.values().forEach(this::begin);
		Map<String, LinkExchange> named = new LinkedHashMap<>();
		nodes.forEach((name, link) -> named.put(name, exchanges.get(link)));
		ReadinessCheck begun = check;
		Thread.ofPlatform().daemon().name("readiness").start(() -> finish(begun, named));
	}

	private void finish(ReadinessCheck begun, Map<String, LinkExchange> nodes) {
		ClusterReadiness answers = ClusterReadiness.NONE;
		try {
			answers = begun.finish(nodes, new NodeMask());
		} catch (InterruptedIOException | RejectedExecutionException e) {
			// It has been closed.
		} finally {
			endCheck();
			synchronized (this) {
				latest = answers;
				Instant soon = clock.instant().plus(UNSETTLED_INTERVAL);
				if (soon.isBefore(due) && answers.nodes().values().stream().anyMatch(NodeReadiness::isUnsettled)) {
					due = soon;
				}
				isBusy = false;
			}
			changed.run();
		}
	}

	private void endCheck() {
		List<LinkExchange> open;
		synchronized (this) {
			open = List.copyOf(exchanges.values());
			exchanges.clear();
			check.close();
			check = newCheck();
		}
		open.forEach(LinkExchange::close);
	}

	/** A new failure is a reason to ask again, since only its node knows the cause. A cleanup suggests a repair. */
	public synchronized void noteFailures(Set<String> present) {
		if (!failures.equals(present)) {
			askAgain();
		}
		failures = present;
	}

	/** Has the next {@link #refresh} start a check. */
	public synchronized void askAgain() {
		due = Instant.MIN;
	}

	public synchronized boolean isBusy() {
		return isBusy;
	}

	public synchronized ClusterReadiness latest() {
		return latest;
	}

	@Override
	public void close() {
		synchronized (this) {
			isClosed = true;
		}
		endCheck();
	}
}
