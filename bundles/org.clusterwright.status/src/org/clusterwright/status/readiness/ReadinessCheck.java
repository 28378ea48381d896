package org.clusterwright.status.readiness;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import org.clusterwright.core.document.JsonArrays;
import org.clusterwright.status.readers.NodeMask;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;

/**
 * One check, in two rounds. Each node first answers for itself. Then it is told what the others' running resources
 * use, and gives its verdict. A node that fails in any way is "not checked".
 */
public final class ReadinessCheck implements AutoCloseable {
	/** The factor for all time limits, for slow nodes and BMCs. */
	public static final int PATIENCE = Optional.ofNullable(System.getenv("CLUSTERWRIGHT_READINESS_PATIENCE"))
			.filter(text -> text.matches("[1-9]\\d?")).map(Integer::valueOf).orElse(1);
	/** The script ends a round by itself before this. */
	public static final Duration ROUND = Duration.ofSeconds(35L * PATIENCE);

	/** The way to one node's script. */
	@FunctionalInterface
	public interface Exchange {
		/** @param request one line */
		String answer(String request) throws IOException;
	}

	private final JsonObject request = new JsonObject();
	private final Map<Exchange, Future<String>> looks = new ConcurrentHashMap<>();
	private final ExecutorService threads = Executors
			.newCachedThreadPool(Thread.ofPlatform().daemon().name("readiness").factory());

	public ReadinessCheck() {
		this(PATIENCE);
	}

	public ReadinessCheck(int patience) {
		request.addProperty("patience", patience);
	}

	/** Also logs in at the fence devices that Pacemaker has not asked lately. */
	public void includeFenceDevices() {
		request.addProperty("login", true);
	}

	/** Asks only about these primitives. */
	public void askOnly(Collection<String> ids) {
		request.add("only", JsonArrays.of(ids));
	}

	/** @param ports the TCP ports that a design names, by floating address, or by "RESOURCE ADDRESS" for a guest */
	public void expectPorts(Map<String, List<Integer>> ports) {
		JsonObject byAddress = new JsonObject();
		ports.forEach((address, numbers) -> {
			JsonArray array = new JsonArray();
			numbers.forEach(array::add);
			byAddress.add(address, array);
		});
		request.add("ports", byAddress);
	}

	/** Judges a configuration that is not loaded yet. */
	public void judgePlanned(String cib) {
		request.addProperty("cib", cib);
	}

	/** Starts a node's first round in the background, if it has not begun. */
	public void begin(Exchange node) {
		looks.computeIfAbsent(node, _ -> threads.submit(() -> node.answer(request.toString())));
	}

	/** @param nodes by their names */
	public ClusterReadiness finish(Map<String, ? extends Exchange> nodes, NodeMask mask) throws InterruptedIOException {
		nodes.values().forEach(this::begin);
		Map<String, String> firsts = new LinkedHashMap<>();
		for (String name : nodes.keySet()) {
			firsts.put(name, await(looks.get(nodes.get(name))));
		}
		// As texts, so that one node's answer cannot become a part of another's request.
		JsonArray peers = JsonArrays.of(firsts.values().stream()
				.flatMap(first -> NodeReadiness.rows(first, "shared", 1).stream()).map(row -> row[0]).toList());
		Map<String, Future<String>> verdicts = new LinkedHashMap<>();
		firsts.forEach(
				(name, first) -> verdicts.put(name, threads.submit(() -> verdict(nodes.get(name), first, peers))));
		Map<String, NodeReadiness> answers = new LinkedHashMap<>();
		for (String name : nodes.keySet()) {
			answers.put(name, NodeReadiness.read(await(verdicts.get(name)), mask));
		}
		return new ClusterReadiness(Instant.now(), answers);
	}

	private String verdict(Exchange node, String first, JsonArray peers) throws IOException {
		List<String[]> own = NodeReadiness.rows(first, "own", 1);
		if (own.isEmpty()) {
			return first;
		}
		JsonObject second = request.deepCopy();
		second.addProperty("own", own.getFirst()[0]);
		second.add("peers", peers);
		return node.answer(second.toString());
	}

	private static String await(Future<String> answer) throws InterruptedIOException {
		try {
			return answer.get();
		} catch (InterruptedException e) {
			throw new InterruptedIOException("cancelled");
		} catch (ExecutionException e) {
			if (e.getCause() instanceof InterruptedIOException canceled) {
				throw canceled;
			} else if (e.getCause() instanceof IOException failure) {
				return NodeReadiness.ROW + "problem\t" + failure.getMessage();
			}
			throw new IllegalStateException(e.getCause());
		}
	}

	@Override
	public void close() {
		threads.shutdownNow();
	}
}
