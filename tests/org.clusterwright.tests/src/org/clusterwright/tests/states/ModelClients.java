package org.clusterwright.tests.states;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.apply.nodes.NodeShell;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;

/**
 * What a client finds at the address that the fault "served" adds. ClientCheckTest runs the real scripts. The answer
 * "client" of the service's node is one of answers, portless, slow, silent, errs, expired, flawed, dies, fails and
 * unasked. With "lingers", its unit is dead although the port answers. The answer "restarted" takes its place once the
 * server has started again. The fault "fronted" adds a proxy on node2, which finds that server only on node1, and
 * not if it is "unfronted". A "dependent" server errs without the database. A "marked" one is flawed just as it was
 * when it failed a check.
 */
final class ModelClients {
	static final String RESOURCES = """
			<primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="vip-i">
			<nvpair id="vip-ip" name="ip" value="192.168.10.50"/></instance_attributes></primitive>
			<primitive id="web" class="systemd" type="web"/>
			""";
	static final String PROXY = """
			<primitive id="proxy" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="proxy-i">
			<nvpair id="proxy-ip" name="ip" value="192.168.10.51"/></instance_attributes></primitive>
			""";
	static final String PROXY_PLACE = "<rsc_location id=\"proxy-l\" rsc=\"proxy\" node=\"node2.example.com\" "
			+ "score=\"500\"/>\n";
	static final String SERVER = "web";
	private static final String KEY = "192.168.10.50 80";
	private static final String PROXY_KEY = "192.168.10.51 80";

	/** What has been asked of the nodes, and left on them. */
	final List<String> events = new ArrayList<>();
	final List<String> acceptances = new ArrayList<>();
	final List<String> ownChecks = new ArrayList<>();
	/** Each strikes after one more try that follows a move, unless it is "nothing". */
	final List<String> laterFaults = new ArrayList<>();
	/** These strike once a client has had an answer that is worse than before. */
	final List<String> afterFault = new ArrayList<>();
	private final ModelCluster cluster;
	private int tries;

	ModelClients(ModelCluster cluster) {
		this.cluster = cluster;
	}

	/** Empty for a script that is none of the client check's. */
	Optional<NodeShell.Result> answer(Machine node, String script) throws IOException {
		if (script.endsWith("\nshow_first_answers")) {
			return Optional.of(new NodeShell.Result(0, cluster.firstAnswers, ""));
		} else if (script.contains("\nkeep_first_answers '")) {
			cluster.firstAnswers = Texts.first("\nkeep_first_answers '(.*)'", script);
			return Optional.of(new NodeShell.Result(0, "", ""));
		} else if (script.contains("note_served()")) {
			Texts.all("(?m)^note_served (.*)", script).forEach(note -> events.add(node + " notes " + note));
			Texts.all("(?m)^note_own_check (.*)", script).forEach(note -> ownChecks.add(node + " notes " + note));
			Texts.all("(?m)^accept_answers (.*)", script).forEach(ids -> acceptances.add(node + " accepts " + ids));
			if (script.endsWith("\naccept_answers")) {
				acceptances.add(node + " accepts all");
			}
			if (script.contains("\nrm -f ")) {
				events.add(node + " ends its watch");
			}
			return Optional.of(new NodeShell.Result(0, !script.endsWith("show_served") ? ""
					: "served " + cluster.layout.service() + " 1 " + node.edited("served", "answers") + " same"
							+ node.edited("failed-checks", "") + "\n", ""));
		} else if (script.startsWith("cd /; printf '{")) {
			return Optional.of(new NodeShell.Result(host().map(one -> one.edited("own-check", "0"))
					.map(Integer::parseInt).orElse(1), "", ""));
		} else if (!script.contains("answer_request()")) {
			return Optional.empty();
		} else if (state(node).equals("unasked")) {
			return Optional.of(new NodeShell.Result(1, "", "the node has no Python 3"));
		}
		JsonObject request = JsonParser.parseString(Texts.first(" -B - '(.*)'$", script)).getAsJsonObject();
		Object answer = switch (request.get("work").getAsString()) {
		case "find" -> Map.of("ports", state(node).equals("portless") ? Map.of()
				: Map.of(cluster.layout.service(), port("192.168.10.50"), "proxy", port("192.168.10.51")));
		case "held" -> Map.of("addresses", request.get("addresses"));
		case "list" -> Map.of("ports", List.of());
		case "watch" -> Map.of("watch", "/run/watch");
		default -> attempt(node, request);
		};
		if (request.has("units") && !request.getAsJsonArray("units").isEmpty() && !laterFaults.isEmpty()) {
			Stream.of(laterFaults.removeFirst().split(", ")).filter(fault -> !fault.equals("nothing"))
					.forEach(fault -> Trial.strike(cluster, fault));
		}
		return Optional.of(new NodeShell.Result(0, "client-check " + new Gson().toJson(answer) + "\n", ""));
	}

	private static List<Object> port(String address) {
		return List.of(Map.of("address", address, "port", 80, "program", "web", "mayStay", false, "failed",
				List.of(), "lost", ""));
	}

	private Optional<Machine> host() {
		return cluster.nodes.stream().filter(node -> node.isOn && node.running.containsKey("web")).findFirst();
	}

	private String state(Machine node) {
		String state = node.edited("client", "answers");
		if (state.equals("dependent")) {
			return cluster.nodes.stream().anyMatch(one -> one.running.containsKey(ModelCluster.REPLICA)) ? "answers"
					: "errs";
		}
		return node.serverStarts > 1 ? node.edited("restarted", state) : state;
	}

	private Object attempt(Machine node, JsonObject request) {
		String state = host().map(this::state).orElse("silent");
		List<JsonElement> targets = request.getAsJsonArray("targets").asList().stream()
				.filter(target -> target.toString().contains("192.168.10.50")).toList();
		boolean isAfter = targets.stream().anyMatch(target -> target.getAsJsonObject().get("before").isJsonObject());
		if (isAfter && state.equals("fails") && ++tries == 2) {
			host().orElseThrow().failed.add("web");
			cluster.settle();
		}
		boolean connects = !state.matches("silent|dies|fails") && (!state.equals("slow") || !isAfter || ++tries > 3);
		String flaw = !connects ? "refuses connections"
				: state.matches("expired|flawed|marked") ? "has an old certificate"
				: state.equals("errs") ? "says 503" : "";
		Map<String, Object> answers = new HashMap<>();
		if (!targets.isEmpty()) {
			answers.put(KEY, answer(connects, flaw, isAfter && !state.matches("flawed|marked"), state.equals("expired"),
					state.equals("marked") ? List.of("0badc0de") : List.of()));
		}
		if (request.get("targets").toString().contains("192.168.10.51")) {
			boolean findsServer = host().filter(one -> one.name.equals("node1")
					&& !state(one).equals("unfronted")).isPresent();
			answers.put(PROXY_KEY, answer(true, findsServer ? "" : "says 503", true, false, List.of()));
		}
		while (isAfter && !flaw.isEmpty() && !afterFault.isEmpty()) {
			Trial.strike(cluster, afterFault.removeFirst());
		}
		boolean isDead = state.matches("dies|lingers") && !request.getAsJsonArray("units").isEmpty();
		return Map.of("answers", answers, "dead",
				isDead ? List.of("web") : List.of(), "events", request.get("watch").getAsString().isEmpty() ? Map.of()
						: Map.of("left 192.168.10.50", 9.0, "answers " + KEY, 3.0));
	}

	private static Object answer(boolean connects, String flaw, boolean isWorse, boolean isFinal, List<String> marks) {
		return Map.of("answer", Map.of("depth", "HTTP 200"), "connects", connects, "flaw", flaw,
				"fault", isWorse ? flaw : "", "isFinal", isFinal, "marks", marks);
	}
}
