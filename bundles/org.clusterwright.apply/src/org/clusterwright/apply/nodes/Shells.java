package org.clusterwright.apply.nodes;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;

import org.clusterwright.remote.HostKey;
import org.clusterwright.status.live.DesignNode;
import org.clusterwright.status.readers.NodeMask;

/** The shells of a cluster's nodes, by the names that the design gives them. For any thread. */
public final class Shells implements AutoCloseable {
	/** How long a script that only reads may take. */
	public static final Duration QUERY = Duration.ofMinutes(5);

	@FunctionalInterface
	public interface Login {
		/** It need not connect yet. */
		NodeShell open(DesignNode node) throws IOException;
	}

	@FunctionalInterface
	public interface Work<K, V> {
		V on(K key) throws IOException;
	}

	/** What all waits for the nodes go by. */
	public interface Clock {
		default long nanoTime() {
			return System.nanoTime();
		}

		default void pause(Duration time) throws InterruptedIOException {
			try {
				Thread.sleep(time);
			} catch (InterruptedException e) {
				throw new InterruptedIOException("cancelled");
			}
		}
	}

	private volatile Clock clock = new Clock() { };
	private boolean isPrompt;
	private final Login login;
	private final NodeMask mask = new NodeMask();
	private final Map<String, NodeShell> shells = new ConcurrentHashMap<>();
	private final Map<String, DesignNode> added = new ConcurrentHashMap<>();
	private final Map<String, Map.Entry<String, HostKey>> newAddresses = new ConcurrentHashMap<>();

	public Shells(Login login) {
		this.login = login;
	}

	/** For all text from these nodes. Each survey tells it of their passwords. */
	public NodeMask mask() {
		return mask;
	}

	/** For nodes whose time is not this machine's. */
	public void useClock(Clock other) {
		clock = other;
	}

	public long nanoTime() {
		return clock.nanoTime();
	}

	public void pause(Duration time) throws InterruptedIOException {
		clock.pause(time);
	}

	public synchronized void add(DesignNode node) throws IOException {
		if (!shells.containsKey(node.name())) {
			added.put(node.name(), node);
			shells.put(node.name(), login.open(node));
			expectPromptAnswers(isPrompt);
		}
	}

	/** See {@link NodeShell#expectPromptAnswers}. */
	public synchronized void expectPromptAnswers(boolean isExpected) {
		isPrompt = isExpected;
		shells.values().forEach(shell -> shell.expectPromptAnswers(isExpected));
	}

	/** Has all shells of a node also try its next address. False if our login is not straight to the present one. */
	public boolean follow(String node, String present, int port, String next) throws IOException {
		Optional<HostKey> key = unmasked(node).keyAt(present, port);
		if (key.isPresent()) {
			newAddresses.put(node, Map.entry(next, key.get()));
			unmasked(node).alsoTry(next, key.get());
		}
		return key.isPresent();
	}

	/** The nodes as they were first named to it. */
	public List<DesignNode> nodes() {
		return List.copyOf(added.values());
	}

	public NodeShell of(String node) {
		return new MaskedShell(unmasked(node), mask);
	}

	/** For the survey, which can only mask an answer once it has learned the passwords in it. */
	public NodeShell unmasked(String node) {
		return Objects.requireNonNull(shells.get(node), node);
	}

	/** Another shell than {@link #of}, which the caller closes. */
	public NodeShell openAnother(String node) throws IOException {
		NodeShell shell = login.open(added.get(node));
		Optional.ofNullable(newAddresses.get(node)).ifPresent(next -> shell.alsoTry(next.getKey(), next.getValue()));
		return new MaskedShell(shell, mask);
	}

	/** Runs a script that only reads. */
	public NodeShell.Result query(String node, String script) throws IOException {
		return of(node).run(script, QUERY, _ -> { });
	}

	/** Runs a script on the first of the nodes that can be reached. Empty if none can. */
	public Optional<NodeShell.Result> onAny(List<String> nodes, String script, Duration patience)
			throws InterruptedIOException {
		return onAny(nodes, script, patience, _ -> { });
	}

	/** @param lines gets its output as it comes */
	public Optional<NodeShell.Result> onAny(List<String> nodes, String script, Duration patience,
			Consumer<String> lines) throws InterruptedIOException {
		if (nodes.isEmpty()) {
			return Optional.empty();
		}
		try {
			return Optional.of(of(nodes.getFirst()).run(script, patience, lines));
		} catch (InterruptedIOException e) {
			throw e;
		} catch (IOException e) {
			return onAny(nodes.subList(1, nodes.size()), script, patience, lines);
		}
	}

	/** Works on all keys at once. If some fail, this waits for the others and throws the first failure. */
	public static <K, V> Map<K, V> inParallel(Collection<K> keys, Work<K, V> work) throws IOException {
		ExecutorService threads = Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("node").factory());
		try {
			Map<K, Future<V>> futures = new LinkedHashMap<>();
			keys.forEach(key -> futures.put(key, threads.submit(() -> work.on(key))));
			Map<K, V> results = new LinkedHashMap<>();
			List<Throwable> failures = new ArrayList<>();
			for (Map.Entry<K, Future<V>> future : futures.entrySet()) {
				try {
					results.put(future.getKey(), future.getValue().get());
				} catch (ExecutionException e) {
					failures.add(e.getCause());
				}
			}
			if (failures.isEmpty()) {
				return results;
			}
			if (failures.getFirst() instanceof IOException failure) {
				throw failure;
			}
			throw new IllegalStateException(failures.getFirst());
		} catch (InterruptedException e) {
			throw new InterruptedIOException("cancelled");
		} finally {
			threads.shutdownNow();
		}
	}

	@Override
	public void close() {
		shells.values().forEach(NodeShell::close);
	}
}
