package org.clusterwright.apply.client;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.core.probes.ClientScript;
import org.clusterwright.core.probes.ReadinessScript;
import org.clusterwright.model.text.ShellQuote;
import org.clusterwright.status.readiness.ReadinessCheck;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;

/** Runs {@link ClientScript} on a node. Nothing is installed there. */
public final class ClientProbe {
	private static final String MARK = "client-check ";
	private static final String SOURCE = ClientScript.SOURCE + "answer_request()\n";
	/** A firewall may drop what a node sends to its neighbor, and no move should wait long for that. */
	private static final double FIRST_CONNECT_SECONDS = 0.4;
	private static final double CONNECT_SECONDS = 1;
	/** A process on dead storage can hang whoever reads about it, and the move may be the way out of that. */
	private static final Duration LIMIT = Duration.ofSeconds(40);
	private static final Duration HURRIED_LIMIT = Duration.ofSeconds(3);

	/**
	 * @param answer  to compare a later one with
	 * @param flaw    what is wrong with it, whatever came before; or empty
	 * @param fault   how it is worse than the earlier one; or empty
	 * @param isFinal whether waiting would not cure that fault
	 * @param marks   by which a later command knows that a failure lasts; see served.sh
	 */
	record Answer(JsonObject answer, boolean connects, String flaw, String fault, boolean isFinal,
			List<String> marks) {
		/** False if the server has turned this client away, as an access list does. */
		boolean isAdmitted() {
			return answer.get("complaint").getAsString().isEmpty() && answer.get("status").getAsInt() < 400;
		}
	}

	/**
	 * @param answers by {@link ClientPort#key}
	 * @param dead    the units that do not run
	 * @param events  how many seconds ago the watch has noted "left ADDRESS", "left PORT" and "answers ADDRESS PORT"
	 */
	record Attempt(Map<String, Answer> answers, List<String> dead, Map<String, Double> events) {
		static final Attempt NONE = new Attempt(Map.of(), List.of(), Map.of());
	}

	private record Found(Map<String, List<ClientPort>> ports) {
	}

	private record Listening(List<Integer> ports) {
	}

	private record Held(List<String> addresses) {
	}

	private record Started(String watch) {
	}

	private final Shells shells;
	private final List<String> hostNames;
	private final String watchFolder;
	private final Duration limit;

	/**
	 * @param unames      the cluster's names for its nodes
	 * @param watchFolder where a node keeps the notes of a watch; /run on a real one
	 */
	public ClientProbe(Shells shells, List<String> unames, String watchFolder) {
		this(shells, unames, watchFolder, LIMIT);
	}

	private ClientProbe(Shells shells, List<String> unames, String watchFolder, Duration limit) {
		this.shells = shells;
		this.watchFolder = watchFolder;
		this.limit = limit;
		hostNames = unames.stream().map(uname -> uname.toLowerCase(Locale.ROOT).replaceFirst("\\..*", "")).toList();
	}

	/** For a node that may be about to lose its power, or that has kept us waiting before. */
	public ClientProbe hurried() {
		return new ClientProbe(shells, hostNames, watchFolder, HURRIED_LIMIT);
	}

	List<Integer> listeningPorts(String node) throws IOException {
		return run(node, Listening.class, Map.of("work", "list")).ports();
	}

	/** Those of the addresses that the node has. */
	List<String> held(String node, List<String> addresses) throws IOException {
		return run(node, Held.class, Map.of("work", "held", "addresses", addresses)).addresses();
	}

	/**
	 * @param services  all that run on the node
	 * @param elsewhere the ports on which another node listens
	 */
	Map<String, List<ClientPort>> findPorts(String node, List<ClientService> services, ClientLog log,
			List<Integer> elsewhere) throws IOException {
		return run(node, Found.class, Map.of("work", "find", "elsewhere", elsewhere, "services", services.stream()
				.map(one -> Map.of("name", one.name(), "top", one.id(), "addresses", one.addresses(), "ids", one.ids(),
						"units", one.units().keySet(), "paths", one.paths(), "isOnlyAddresses", one.isOnlyAddresses(),
						"designed", log.designedPorts(one),
						"known", Stream.of(one.knownPorts(), log.knownPorts.getOrDefault(one.name(), List.of()))
								.flatMap(List::stream).toList()))
				.toList())).ports();
	}

	/** Has the node note when the ports leave it, and when they answer again. Returns the file of those notes. */
	String startWatch(String node, List<ClientPort> ports) throws IOException {
		return run(node, Started.class, Map.of("work", "watch", "targets", ports, "nodes", hostNames, "folder",
				watchFolder, "connectSeconds", FIRST_CONNECT_SECONDS * ReadinessCheck.PATIENCE)).watch();
	}

	/**
	 * @param units those that should run on this node
	 * @param watch the file of a watch on this node; or empty
	 */
	Attempt tryPorts(String node, List<ClientPort> ports, Collection<String> units, String watch) throws IOException {
		if (ports.isEmpty() && units.isEmpty() && watch.isEmpty()) {
			return Attempt.NONE;
		}
		double seconds = ports.stream().allMatch(port -> port.before() == null) ? FIRST_CONNECT_SECONDS
				: CONNECT_SECONDS;
		return run(node, Attempt.class, Map.of("work", "try", "targets", ports, "units", units, "watch", watch, "nodes",
				hostNames, "connectSeconds", seconds * ReadinessCheck.PATIENCE));
	}

	private <T> T run(String node, Class<T> type, Map<String, Object> request) throws IOException {
		Gson gson = new Gson().newBuilder().serializeNulls().create();
		NodeShell.Result result = shells.of(node).run(ReadinessScript.needingPython() + Scripts.print(SOURCE)
				+ " | \"$python\" -I -S -B - " + ShellQuote.single(gson.toJson(request)),
				limit.multipliedBy(Math.round(ReadinessCheck.PATIENCE)), _ -> { });
		try {
			return gson.fromJson(result.output().lines().filter(line -> line.startsWith(MARK)).findFirst()
					.orElseThrow(() -> new IOException("on " + node + ", " + result.lastWords().lines().toList()
							.getLast())).substring(MARK.length()), type);
		} catch (JsonParseException e) {
			throw new IOException("the answer of " + node + " is incomplete", e);
		}
	}
}
