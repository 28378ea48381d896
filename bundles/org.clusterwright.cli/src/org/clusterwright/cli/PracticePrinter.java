package org.clusterwright.cli;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

import org.clusterwright.model.text.VisibleText;
import org.clusterwright.practice.Event;
import org.clusterwright.practice.PracticeCluster;
import org.clusterwright.practice.PracticeException;
import org.clusterwright.practice.PracticePlan;
import org.clusterwright.practice.PracticeState;
import org.clusterwright.remote.local.LocalMachine;

import com.google.gson.Gson;

/** What {@code practice} prints. Much of it quotes the nodes, which must not control the terminal. */
final class PracticePrinter {
	private static final int LAST_EVENTS = 12;

	private final PracticeCluster cluster;
	private final String file;
	private final Streams streams;

	PracticePrinter(PracticeCluster cluster, String file, Streams streams) {
		this.cluster = cluster;
		this.file = LocalMachine.current().quote(file);
		this.streams = streams;
	}

	void started() throws IOException {
		nodes(cluster.state());
		section("Problems at startup", cluster.troubles());
		section("What is real", PracticePlan.SIMULATED);
		if (!cluster.plan().standIns().isEmpty()) {
			line("  Stand-ins: " + String.join(", ", cluster.plan().standIns()));
		}
		cluster.plan().aboutApplications().forEach(l -> line("  " + l));
		cluster.limits().forEach(l -> line("  " + l));
		String node = cluster.plan().nodes().getLast();
		section("Next", List.of("clusterwright practice " + file + " crash " + node, "clusterwright practice " + file + " status", "clusterwright ssh --practice " + file + " " + node,
				"clusterwright logs --practice " + file + " --follow", "clusterwright practice " + file + " down"));
	}

	void status(boolean json) throws IOException {
		PracticeState state = cluster.state();
		List<Event> journal = cluster.journal();
		if (json) {
			json(state, journal);
			return;
		}
		nodes(state);
		section("RAN TWICE", lines(state.ranTwice()));
		section("Broken", List.copyOf(state.failed()));
		section("Last events", lines(journal.subList(Math.max(0, journal.size() - LAST_EVENTS), journal.size())));
		for (String node : cluster.runningMembers().stream().limit(1).toList()) {
			section("Pacemaker on " + node, pacemaker(node));
		}
	}

	/** @param before how long the journal was */
	void changed(int before) throws IOException {
		List<String> lines = lines(cluster.journal().stream().skip(before).toList());
		lines.forEach(this::line);
		if (lines.isEmpty()) {
			line("Nothing has changed.");
		} else if (cluster.failed().stream().anyMatch(cluster.plan()::isReplication)) {
			line(PracticePlan.NO_REPLICATION);
		}
	}

	private void nodes(PracticeState state) {
		line("PRACTICE  " + cluster.plan().cluster().name().value() + " (" + cluster.plan().cluster().stack().name() + ")");
		int width = state.nodes().keySet().stream().mapToInt(String::length).max().orElse(1);
		state.nodes().forEach((node, power) -> line(("  %-" + width + "s  %-8s %s").formatted(node, power.word(), String.join(" ", state.guestsOn(node))).stripTrailing()));
	}

	private List<String> pacemaker(String node) throws IOException {
		try {
			return cluster.run(node, Duration.ofSeconds(10), "crm_mon", "--one-shot", "--inactive", "--exclude=summary", "--include=dc").output().lines().filter(l -> !l.isBlank()).toList();
		} catch (PracticeException e) {
			return List.of(e.getMessage());
		}
	}

	private void json(PracticeState state, List<Event> journal) {
		Gson gson = new Gson();
		new FindingReport().printJson(streams, json -> {
			json.name("nodes").beginArray();
			for (String node : state.nodes().keySet()) {
				json.beginObject().name("name").value(node).name("state").value(state.nodes().get(node).word()).name("guests").jsonValue(gson.toJson(state.guestsOn(node))).endObject();
			}
			json.endArray();
			json.name("broken").jsonValue(gson.toJson(state.failed())).name("ranTwice").jsonValue(gson.toJson(state.ranTwice())).name("events").jsonValue(gson.toJson(journal));
			json.name("standIns").jsonValue(gson.toJson(cluster.plan().standIns())).name("unsimulated").jsonValue(gson.toJson(cluster.plan().unsimulated()));
			json.name("realApplications").jsonValue(gson.toJson(cluster.plan().realApplications()));
			json.name("limits").jsonValue(gson.toJson(cluster.limits())).name("sshConfig").value(cluster.sshConfig().toString());
		});
	}

	private static List<String> lines(List<Event> events) {
		return events.stream().map(Event::line).toList();
	}

	private void section(String title, List<String> lines) {
		if (!lines.isEmpty()) {
			line("");
			line(title);
			lines.forEach(l -> line("  " + l));
		}
	}

	private void line(String text) {
		streams.out().line(VisibleText.of(text));
	}
}
