package org.clusterwright.apply.client;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import com.google.gson.JsonObject;

import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.model.text.WordList;

/**
 * Learns how the services of one node answer, before anything is done to them.
 *
 * @param peer another node, which plays the client; empty if none can be reached
 */
record FirstAnswers(Shells shells, ClientProbe probe, String node, Optional<String> peer, ClientLog log) {
	/**
	 * @param residents all services on the node
	 * @return the file of the watch that it has started; empty if there is none
	 */
	String learn(List<WatchedService> departures, List<ClientService> residents) throws IOException {
		List<WatchedService> addressed = departures.stream().filter(one -> !one.service.addresses().isEmpty()).toList();
		String watch = "";
		try {
			if (!addressed.isEmpty()) {
				learnPorts(addressed, findPorts(addressed, residents));
				learnSilence(addressed.stream().filter(one -> one.mustListen && !one.hasPorts()).toList());
				List<ClientPort> ports = addressed.stream().flatMap(one -> one.ports.stream()).toList();
				watch = ports.isEmpty() || !addressed.getFirst().isMoving ? "" : probe.startWatch(node, ports);
			}
		} catch (InterruptedIOException e) {
			throw e;
		} catch (IOException e) {
			// A move may be somebody's way out of a sick node, and is not held up.
			addressed.stream().filter(one -> one.ports.isEmpty()).forEach(one -> one.gap = e.getMessage());
		}
		for (WatchedService departure : departures) {
			for (OwnCheck check : List.copyOf(departure.ownChecks.keySet())) {
				boolean succeeds = check.fault(shells, peer.orElse(node)).isEmpty();
				departure.ownChecks.put(check, succeeds);
				if (succeeds && !check.isLocal() && peer.isPresent() && check.fault(shells, node).isPresent()) {
					departure.peerChecks.add(check);
				}
			}
		}
		return watch;
	}

	private Map<String, List<ClientPort>> findPorts(List<WatchedService> addressed, List<ClientService> residents)
			throws IOException {
		boolean asksPeer = peer.isPresent() && addressed.stream().anyMatch(one -> one.service.isOnlyAddresses());
		List<Integer> elsewhere = asksPeer ? probe.listeningPorts(peer.get()) : List.of();
		boolean wasSilent = !log.silentNodes.add(node);
		Map<String, List<ClientPort>> found = (wasSilent ? probe.hurried() : probe).findPorts(node, residents, log,
				elsewhere);
		log.silentNodes.remove(node);
		return found;
	}

	private void learnPorts(List<WatchedService> departures, Map<String, List<ClientPort>> found) throws IOException {
		List<ClientPort> all = new ArrayList<>();
		departures.forEach(one -> all.addAll(found.getOrDefault(one.service.name(), List.of())));
		Map<String, Map<String, ClientProbe.Answer>> byClient = Shells.inParallel(
				Stream.concat(peer.stream(), Stream.of(node)).toList(),
				client -> probe.tryPorts(client, all, List.of(), "").answers());
		Map<String, ClientProbe.Answer> remote = peer.map(byClient::get).orElse(Map.of());
		Map<String, ClientProbe.Answer> local = byClient.get(node);
		// This node plays the client after the move, and may not know the issuer that the other one knows.
		local.forEach((key, answer) -> {
			if (remote.containsKey(key) && isTrusted(remote.get(key)) && !isTrusted(answer)) {
				remote.get(key).answer().getAsJsonObject("certificate").addProperty("isTrusted", false);
			}
		});
		for (WatchedService departure : departures) {
			List<ClientPort> ports = found.getOrDefault(departure.service.name(), List.of());
			for (ClientPort port : ports) {
				// A port that has failed is not excused by taking no connection, nor by answering only its own node.
				boolean isLost = !port.lost().isEmpty();
				boolean asksPeer = connects(remote, port) || peer.isPresent() && port.lost().equals(ClientPort.SHUT);
				ClientProbe.Answer answer = (asksPeer ? remote : local).get(port.key());
				if (answer != null && (answer.connects() || isLost)) {
					ClientPort learned = port.answering(answer.answer(),
							connects(local, port) || !asksPeer ? local.get(port.key()).answer() : null);
					departure.ports.add(asksPeer ? learned : learned.fromInside());
					if (!answer.flaw().isEmpty()) {
						departure.flawedPorts.put(port.key(), answer.flaw());
						departure.hasStandingFlaw |= !answer.marks().isEmpty() || !answer.connects();
					}
				}
			}
			departure.gap = ports.stream().allMatch(ClientPort::mayStay)
					? "no TCP port of its own was found at its address before the move"
					: "its ports did not answer before the move";
		}
	}

	/** A packet filter may pass connections on to a server that is not seen to listen, as for a container. */
	private void learnSilence(List<WatchedService> silent) throws IOException {
		Map<String, List<ClientPort>> expected = new HashMap<>();
		silent.forEach(one -> expected.put(one.service.name(), log.expectedPorts(one.service)));
		if (expected.values().stream().allMatch(List::isEmpty)) {
			return;
		}
		// A cloud may deliver an address that the node itself cannot reach.
		List<String> held = probe.held(node,
				silent.stream().flatMap(one -> one.service.addresses().stream()).toList());
		expected.replaceAll((_, ports) -> ports.stream().filter(port -> held.contains(port.address())).toList());
		learnPorts(silent, expected);
		for (WatchedService one : silent) {
			List<ClientPort> ports = expected.get(one.service.name());
			if (!one.hasPorts() && !ports.isEmpty()) {
				one.silence = Optional.of("nothing takes connections at "
						+ WordList.of(ports.stream().map(ClientPort::text).toList()));
			}
		}
	}

	static boolean isTrusted(ClientProbe.Answer found) {
		return found.answer().get("certificate") instanceof JsonObject certificate
				&& certificate.get("isTrusted").getAsBoolean();
	}

	private static boolean connects(Map<String, ClientProbe.Answer> answers, ClientPort port) {
		return answers.containsKey(port.key()) && answers.get(port.key()).connects();
	}
}
