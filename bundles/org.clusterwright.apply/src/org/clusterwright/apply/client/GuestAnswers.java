package org.clusterwright.apply.client;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.model.effective.GuestEndpoint;
import org.clusterwright.model.text.WordList;

/**
 * Learns how guests answer at the ports that the design states. Nodes need no way into their guests' networks, and any
 * of them may play the client later. So a port counts only if all of them can connect to it.
 */
record GuestAnswers(ClientProbe probe, List<String> nodes, Function<ClientService, Optional<GuestEndpoint>> endpoints) {
	void learn(List<WatchedService> departures) throws IOException {
		Map<WatchedService, List<ClientPort>> stated = new LinkedHashMap<>();
		for (WatchedService one : departures) {
			endpoints.apply(one.service).ifPresent(guest -> stated.put(one, guest.ports().stream()
					.map(port -> ClientPort.stated(guest.address(), port)).toList()));
		}
		if (stated.isEmpty() || nodes.isEmpty()) {
			return;
		}
		List<ClientPort> all = stated.values().stream().flatMap(List::stream).distinct().toList();
		Map<String, Map<String, ClientProbe.Answer>> byNode = Shells.inParallel(nodes, node -> ask(node, all));
		stated.forEach((one, ports) -> ports.forEach(port -> learn(one, port, byNode)));
	}

	private Map<String, ClientProbe.Answer> ask(String node, List<ClientPort> ports) throws InterruptedIOException {
		try {
			return probe.tryPorts(node, ports, List.of(), "").answers();
		} catch (InterruptedIOException e) {
			throw e;
		} catch (IOException e) {
			return Map.of();
		}
	}

	private void learn(WatchedService guest, ClientPort port, Map<String, Map<String, ClientProbe.Answer>> byNode) {
		List<String> cutOff = new ArrayList<>();
		List<ClientProbe.Answer> answers = new ArrayList<>();
		for (String node : nodes) {
			ClientProbe.Answer answer = byNode.get(node).get(port.key());
			if (answer == null || !answer.connects()) {
				cutOff.add(node);
			} else {
				answers.add(answer);
			}
		}
		if (!cutOff.isEmpty()) {
			guest.gap = WordList.of(cutOff) + " could not connect to " + port.text() + " before the move";
			return;
		}
		// No node should later be held to a better answer than it has had.
		ClientProbe.Answer worst = answers.stream().min(Comparator
				.comparing((ClientProbe.Answer answer) -> answer.flaw().isEmpty())
				.thenComparing(ClientProbe.Answer::isAdmitted).thenComparing(FirstAnswers::isTrusted)).orElseThrow();
		guest.ports.add(port.answering(worst.answer(), worst.answer()));
		if (!worst.flaw().isEmpty()) {
			guest.flawedPorts.put(port.key(), worst.flaw());
		}
	}
}
