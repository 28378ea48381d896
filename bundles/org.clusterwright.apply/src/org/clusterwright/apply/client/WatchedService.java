package org.clusterwright.apply.client;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.clusterwright.model.text.WordList;
import org.clusterwright.status.readiness.ServedRecord;

/** A service that may move or suffer: how it has answered before, and what has been seen of it since. */
final class WatchedService {
	final ClientService service;
	/** By the design's name, like the next one. */
	final String from;
	/** Where it was last tried; empty before that. */
	String host = "";
	/** Those that have answered before the move. */
	final List<ClientPort> ports = new ArrayList<>();
	/** By their keys, the flaws that they had even then. */
	final Map<String, String> flawedPorts = new HashMap<>();
	/** Whether one of those flaws is the very one with which it has failed an earlier command's check. */
	boolean hasStandingFlaw;
	/** Those to which the other nodes could connect before a change of the firewall or a network, and cannot now. */
	final List<ClientPort> shutPorts = new ArrayList<>();
	/** With whether each has succeeded before the move. */
	final Map<OwnCheck, Boolean> ownChecks = new LinkedHashMap<>();
	/** Those of them that only the other node could run. It may be the only one with their program or password. */
	final Set<OwnCheck> peerChecks = new HashSet<>();
	/** Why it has no ports, as a clause. */
	String gap = "";
	/** The latest of each port, by its key. */
	final Map<String, ClientProbe.Answer> answers = new HashMap<>();
	/** For each that has been run, why it fails. */
	final Map<OwnCheck, Optional<String>> ownFaults = new LinkedHashMap<>();
	/** Whether one of those has only succeeded at a later try, so that the ports do not tell the outage. */
	boolean hasWaitedForOwnCheck;
	/** What the old node's watch has noted; see {@link ClientProbe.Attempt}. */
	Map<String, Double> events = Map.of();
	Optional<ClientResult> result = Optional.empty();
	/** Whether it has just been moved. Otherwise its units may have been restarted often, and long ago. */
	boolean isMoving = true;
	/** Whether it is a fault that it has no port, where the design or its agents name some. */
	boolean mustListen;
	/** That fault, as a clause. */
	Optional<String> silence = Optional.empty();
	/** Whether the design has taken away every port that has answered. */
	boolean hasOtherPorts;
	/** The keys of the ports that have failed, although its own node could connect to them. */
	final Set<String> hiddenPorts = new HashSet<>();

	WatchedService(ClientService service, String from) {
		this.service = service;
		this.from = from;
	}

	/**
	 * The same service as it is now, to be tried again. Only what has worked before is kept.
	 *
	 * @param node  where it was last seen
	 * @param nodes those that can play the client
	 */
	WatchedService again(ClientService now, String node, List<String> nodes) {
		WatchedService next = new WatchedService(now, node);
		next.isMoving = false;
		next.gap = gap;
		List<String> added = now.addresses().stream().filter(one -> !service.addresses().contains(one)).toList();
		for (ClientPort port : ownPorts()) {
			boolean isKept = now.isGuest() || now.addresses().contains(port.address());
			Optional<String> address = isKept ? Optional.of(port.address())
					: added.stream().filter(one -> one.contains(":") == port.address().contains(":")).findFirst();
			address.ifPresent(one -> next.ports.add(port.at(one)));
		}
		ownChecks.forEach((check, succeeds) -> {
			// The one node that could run it may be out, or have the service by now.
			if (succeeds && (!peerChecks.contains(check) || node.equals(from) && nodes.size() > 1)) {
				next.ownChecks.put(check, true);
			}
		});
		next.peerChecks.addAll(peerChecks);
		next.flawedPorts.putAll(flawedPorts);
		return next;
	}

	Map<String, String> watchedUnits() {
		return isMoving ? service.movingUnits() : Map.of();
	}

	boolean isCheckable() {
		return !ports.isEmpty() || !ownChecks.isEmpty();
	}

	/** Once it is known which ports have left with it. */
	boolean hasEvidence() {
		return hasPorts() || !ownChecks.isEmpty();
	}

	boolean hasPorts() {
		return !ownPorts().isEmpty();
	}

	/** Whether something was wrong with it even before the move. */
	boolean wasFlawed() {
		return !earlierFaults().isEmpty();
	}

	/** A clause for each thing that was wrong with it from the start. */
	List<String> earlierFaults() {
		List<String> faults = new ArrayList<>(silence.stream().toList());
		ownPorts().stream().filter(port -> flawedPorts.containsKey(port.key()))
				.forEach(port -> faults.add(port.text() + " " + flawedPorts.get(port.key())));
		ownChecks.forEach((check, succeeds) -> {
			if (!succeeds) {
				faults.add(check.title() + " fails");
			}
		});
		return faults;
	}

	void beginAt(String node) {
		if (!host.equals(node)) {
			host = node;
			answers.clear();
			ownFaults.clear();
			hiddenPorts.clear();
		}
	}

	/**
	 * For when its own node has to play the client. That tells nothing of a port that has never answered it, so such a
	 * port is given up, unless it has been seen to fail.
	 */
	void askFromInside() {
		if (ports.removeIf(port -> !answers.containsKey(port.key()) && port.inside() == null)) {
			gap = "no other node could play the client";
		}
		ports.replaceAll(port -> hasAnswered(port) || port.inside() == null ? port : port.fromInside());
	}

	String lostReach() {
		return "since the change, only " + host + " itself can connect to "
				+ WordList.of(shutPorts.stream().map(ClientPort::text).toList());
	}

	/** Without those that have stayed on the old node, and so are another service's. */
	List<ClientPort> ownPorts() {
		return ports.stream().filter(port -> !port.mayStay() || events.containsKey("left " + port.port())).toList();
	}

	boolean hasAnswered(ClientPort port) {
		return answers.containsKey(port.key()) && answers.get(port.key()).fault().isEmpty();
	}

	/** A clause for each port that does not answer as before. */
	List<String> portFaults() {
		return ownPorts().stream().filter(port -> answers.containsKey(port.key()) && !hasAnswered(port))
				.map(port -> port.text() + " " + answers.get(port.key()).fault()).toList();
	}

	/** The ports that no node was able to try. That says nothing about the service. */
	List<String> untried() {
		return ownPorts().stream().filter(port -> !answers.containsKey(port.key())).map(ClientPort::text).toList();
	}

	/** A clause for each port that is as bad as it was before. */
	List<String> flaws() {
		return ownPorts().stream().filter(port -> hasAnswered(port) && !answers.get(port.key()).flaw().isEmpty())
				.map(port -> port.text() + " " + answers.get(port.key()).flaw() + ", as before").toList();
	}

	/** Those of the answers that are worse than before, or still as they were when an earlier check failed. */
	List<String> badMarks() {
		List<String> marks = new ArrayList<>();
		for (ClientPort port : ownPorts()) {
			ClientProbe.Answer answer = answers.get(port.key());
			if (answer != null && !answer.connects()) {
				boolean isShut = hiddenPorts.contains(port.key())
						|| port.lost().equals(ClientPort.SHUT) && host.equals(from);
				marks.add((isShut ? ClientPort.SHUT : ClientPort.CLOSED) + "/" + port.address() + "/" + port.port());
			}
			if (answer != null) {
				marks.addAll(answer.marks());
			}
		}
		return marks;
	}

	List<String> faults() {
		return Stream.concat(portFaults().stream(), ownFaults.entrySet().stream().flatMap(check -> check.getValue()
				.map(fault -> fault + (ownChecks.get(check.getKey()) ? "" : ", as it did before the move")).stream()))
				.toList();
	}

	/** Commands that note how its own checks have done when it was learned. */
	String firstCheckRecords() {
		return checkRecords(ownChecks.keySet(), ownChecks::get);
	}

	/** The same for their latest tries. */
	String checkRecords() {
		return checkRecords(ownFaults.keySet(), check -> ownFaults.get(check).isEmpty());
	}

	private String checkRecords(Set<OwnCheck> tried, Predicate<OwnCheck> passes) {
		Map<ServedRecord.CheckKind, Boolean> byKind = new LinkedHashMap<>();
		tried.forEach(check -> byKind.merge(check.kind(), passes.test(check), Boolean::logicalAnd));
		StringBuilder commands = new StringBuilder();
		byKind.forEach((kind, allPass) -> commands.append(ServedRecord.checkCommand(service.id(), kind, allPass)));
		return commands.toString();
	}

	boolean failsOwnCheck() {
		return ownFaults.values().stream().anyMatch(Optional::isPresent);
	}

	/** Whether the old node has done better. */
	boolean isWorse() {
		return !portFaults().isEmpty() || ownFaults.entrySet().stream()
				.anyMatch(check -> check.getValue().isPresent() && ownChecks.get(check.getKey()));
	}

	/** Whether waiting would be of no use. */
	boolean isHopeless() {
		return !isWorse() || ownPorts().stream().map(port -> answers.get(port.key()))
				.anyMatch(answer -> answer != null && answer.isFinal());
	}

	/** What has answered, as a phrase. */
	String evidence() {
		List<String> parts = new ArrayList<>();
		ownPorts().forEach(port -> parts.add(port.text() + details(answers.get(port.key()))));
		ownChecks.keySet().forEach(check -> parts.add(check.title()));
		List<String> local = ownPorts().stream().filter(ClientPort::isLocal).map(ClientPort::text).toList();
		return WordList.of(parts) + (local.isEmpty() ? "" : "; no other node could connect to " + WordList.of(local)
				+ ", so that was tried on " + host + " itself");
	}

	private static String details(ClientProbe.Answer found) {
		return " (" + found.answer().get("depth").getAsString() + ")";
	}

	/** How many seconds ago its first address or port went away; negative if that was not seen. */
	double secondsSinceLoss() {
		if (service.isGuest()) {
			// Its ports were never the node's. One with the same number is another service's.
			return -1;
		}
		return ownPorts().stream().flatMap(port -> Stream.of("left " + port.address(), "left " + port.port()))
				.mapToDouble(event -> events.getOrDefault(event, -1.0)).max().orElse(-1);
	}

	/** How many seconds ago the last of its ports answered again; negative if the watch has not seen that. */
	double secondsSinceReturn() {
		return hasWaitedForOwnCheck ? -1 : ownPorts().stream()
				.mapToDouble(port -> events.getOrDefault("answers " + port.key(), -1.0)).min().orElse(-1);
	}
}
