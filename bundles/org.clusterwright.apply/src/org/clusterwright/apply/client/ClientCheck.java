package org.clusterwright.apply.client;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.client.ClientResult.Verdict;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.GuestEndpoint;
import org.clusterwright.model.text.ShellQuote;
import org.clusterwright.model.text.WordList;
import org.clusterwright.status.readiness.ServedRecord;
import org.clusterwright.status.readiness.ServedRecord.Outcome;

/**
 * One client check: it learns how the services answer, and afterward tries them until they do as well.
 * Nodes have the design's names. For one thread.
 */
public final class ClientCheck {
	/** For a fault that will not go away by itself, such as an expired certificate. */
	private static final Duration BRIEFLY = Duration.ofSeconds(10);

	private final Shells shells;
	private final ClientProbe probe;
	private Duration patience;
	private final ClientLog log;
	/** Those that can be logged in to. */
	private final List<String> nodes;
	private final List<WatchedService> departures = new ArrayList<>();
	/** The files of the running watches, by their nodes. */
	private final Map<String, String> watches = new ConcurrentHashMap<>();
	/** Commands that leave the evidence for status, by their nodes. */
	private final Map<String, String> records = new HashMap<>();
	/** The nodes on which the scripts have failed, so that another has to play the client. */
	private final Set<String> mute = ConcurrentHashMap.newKeySet();
	private boolean isGoingBack;
	private Function<ClientService, Optional<GuestEndpoint>> endpoints = _ -> Optional.empty();
	private boolean recordsAll;
	private boolean mustListen;

	public ClientCheck(Shells shells, ClientProbe probe, ClientLog log, List<String> nodes) {
		this.shells = shells;
		this.probe = probe;
		patience = log.options().patience();
		this.log = log;
		this.nodes = nodes;
	}

	/** Has it ask the guests for which this design states an address. */
	public ClientCheck withGuestsOf(EffectiveCluster cluster) {
		endpoints = service -> cluster.services().all().stream().filter(designed -> service.isGuest()
				&& designed.isVm() && cluster.stack().resourceIds(cluster, designed).contains(service.id()))
				.findFirst().flatMap(GuestEndpoint::of);
		return this;
	}

	/**
	 * @param places the node of every service
	 * @param moving those that are expected to move
	 * @return a sentence for each of them that is faulty already
	 */
	public List<String> learn(Map<ClientService, String> places, List<ClientService> moving,
			Function<ClientService, List<OwnCheck>> ownChecks) throws IOException {
		learn(places, moving, ownChecks, true);
		return earlierFaults();
	}

	/** Learns how all of these answer where they are, and leaves nothing on the nodes. */
	public ClientBaseline learnAll(Map<ClientService, String> places, Function<ClientService, List<OwnCheck>> ownChecks)
			throws IOException {
		learn(places, List.copyOf(places.keySet()), ownChecks, false);
		return new ClientBaseline(List.copyOf(departures));
	}

	/**
	 * Asks services without an earlier answer to go by. A check of the user's knows better than a port that may always
	 * give a stranger an error, but not than one that is known to have done better.
	 * {@link #close} leaves the evidence of those that have come to fail, or to answer again.
	 *
	 * @param failed those that have failed a check on their node, so that silence counts against them
	 * @return a sentence for each that does not serve its clients
	 */
	public Map<ClientService, String> unserved(Map<ClientService, String> places, List<ClientService> services,
			Collection<ClientService> failed, Function<ClientService, List<OwnCheck>> ownChecks) throws IOException {
		mustListen = true;
		learn(places, services, ownChecks, false);
		Map<ClientService, String> sentences = new LinkedHashMap<>();
		for (WatchedService one : departures) {
			String subject = one.service.name() + " does not serve its clients on " + one.from + ": ";
			if (one.ownChecks.isEmpty() ? one.wasFlawed()
					: one.ownChecks.containsValue(false) || one.hasStandingFlaw) {
				sentences.put(one.service, subject + String.join("; ", one.earlierFaults()) + ".");
			} else if (failed.contains(one.service) && !one.hasEvidence() && !one.service.addresses().isEmpty()) {
				sentences.put(one.service, subject + "it has failed a client check there, and no port answers.");
			}
			boolean fails = sentences.containsKey(one.service);
			note(one.from, one.firstCheckRecords());
			if (fails != failed.contains(one.service) && (fails || one.hasEvidence())) {
				List<String> marks = !fails || one.ports.isEmpty() ? List.of() : one.ports.getFirst().failed();
				note(one.from, ServedRecord.command(one.service.id(), fails ? Outcome.FAILS : Outcome.ANSWERS, marks));
			}
		}
		return sentences;
	}

	private void learn(Map<ClientService, String> places, List<ClientService> services,
			Function<ClientService, List<OwnCheck>> ownChecks, boolean areMoving) throws IOException {
		for (ClientService service : services) {
			WatchedService departure = new WatchedService(service, places.get(service));
			departure.isMoving = areMoving;
			departure.mustListen = mustListen;
			ownChecks.apply(service).forEach(check -> departure.ownChecks.put(check, true));
			departure.gap = service.isGuest() ? "it is a guest without a " + GuestEndpoint.ADDRESS
					: service.addresses().isEmpty() ? "it has no floating address"
					: "there was no login to " + departure.from;
			departures.add(departure);
		}
		new GuestAnswers(probe, nodes, endpoints).learn(departures);
		Map<String, List<WatchedService>> byNode = departures.stream().filter(one -> nodes.contains(one.from))
				.collect(Collectors.groupingBy(one -> one.from));
		Shells.inParallel(byNode.keySet(), node -> {
			String watch = new FirstAnswers(shells, probe, node, other(node), log).learn(byNode.get(node),
					places.keySet().stream().filter(service -> places.get(service).equals(node)).toList());
			return watch.isEmpty() ? null : watches.put(node, watch);
		});
	}

	/** A sentence for each service that was faulty when it was learned. */
	public List<String> earlierFaults() {
		return departures.stream().filter(WatchedService::wasFlawed).map(one -> one.service.name()
				+ " is faulty already on " + one.from + ": " + String.join("; ", one.earlierFaults()) + ".").toList();
	}

	/**
	 * Expects a service to answer as it did when the command began, if it ran then.
	 *
	 * @param node where it was last seen
	 */
	public void recall(ClientBaseline baseline, ClientService service, String node) {
		baseline.of(service).ifPresent(first -> departures.add(first.again(service, node, nodes)));
	}

	/** For ports that a change takes away on purpose. */
	public void forget(BiPredicate<ClientService, Integer> isRetired) {
		for (WatchedService one : departures) {
			if (one.ports.removeIf(port -> isRetired.test(one.service, port.port())) && one.ports.isEmpty()) {
				one.gap = "the design has given it other ports";
				one.hasOtherPorts = true;
			}
		}
	}

	/**
	 * A sentence for each service that has lost all of its ports on purpose, and takes no connection on a new one.
	 *
	 * @param designed the TCP ports by floating address
	 */
	public List<String> silentOnNewPorts(Map<String, List<Integer>> designed) throws IOException {
		List<String> sentences = new ArrayList<>();
		for (WatchedService one : departures.stream().filter(any -> any.hasOtherPorts).toList()) {
			List<ClientPort> ports = one.service.addresses().stream().flatMap(address -> designed
					.getOrDefault(address, List.of()).stream().map(port -> ClientPort.stated(address, port))).toList();
			if (!ports.isEmpty() && nodes.contains(one.from) && probe.tryPorts(one.from, ports, List.of(), "")
					.answers().values().stream().noneMatch(ClientProbe.Answer::connects)) {
				sentences.add(one.service.name() + " does not serve its clients on " + one.from + ": nothing takes "
						+ "connections at " + WordList.of(ports.stream().map(ClientPort::text).toList())
						+ ", and the design no longer has its old ports.");
			}
		}
		return sentences;
	}

	/** Otherwise a service that answers where it was leaves no evidence, which saves a call to its node. */
	public void recordAll() {
		recordsAll = true;
	}

	public void waitAtMost(Duration time) {
		patience = patience.compareTo(time) < 0 ? patience : time;
	}

	private Optional<String> other(String node) {
		return nodes.stream().filter(other -> !other.equals(node)).findFirst();
	}

	/** Whether there is any service of which a client can tell something. */
	public boolean hasLearned() {
		return departures.stream().anyMatch(WatchedService::isCheckable);
	}

	/** A sentence for each service that has not failed, and yet may not serve its clients. */
	public List<String> warnings() {
		List<String> warnings = new ArrayList<>();
		for (WatchedService one : departures) {
			if (one.result.filter(result -> !result.hasFailed()).isEmpty()) {
				continue;
			} else if (!one.flaws().isEmpty()) {
				warnings.add(one.service.name() + " is still faulty: " + String.join("; ", one.flaws()) + ".");
			} else if (!one.shutPorts.isEmpty()) {
				warnings.add("Try " + one.service.name() + " from one of its clients: " + one.lostReach() + ".");
			}
		}
		return warnings;
	}

	/** By their services, the results so far. */
	public Map<ClientService, ClientResult> results() {
		Map<ClientService, ClientResult> results = new LinkedHashMap<>();
		departures.forEach(one -> one.result.ifPresent(result -> results.put(one.service, result)));
		return results;
	}

	/** Those without a result. */
	public List<ClientService> pending() {
		return open().stream().map(one -> one.service).toList();
	}

	private List<WatchedService> open() {
		return departures.stream().filter(one -> one.result.isEmpty()).toList();
	}

	/** Whether a client can tell anything about it, so that it is worth waiting for. */
	public boolean isCheckable(ClientService service) {
		return departure(service).isCheckable();
	}

	private WatchedService departure(ClientService service) {
		return departures.stream().filter(one -> one.service == service).findFirst().orElseThrow();
	}

	/** For a service that has not moved, or is not going to run. */
	public void drop(ClientService service) {
		departures.remove(departure(service));
	}

	/** Begins anew for the services that have not answered, or have moved again. */
	public void expectReturn(Function<ClientService, Optional<String>> place) {
		isGoingBack = true;
		for (WatchedService one : departures) {
			if (one.result.filter(result -> !result.hasFailed()
					&& place.apply(one.service).equals(Optional.of(result.node()))).isEmpty()) {
				one.result = Optional.empty();
				one.beginAt("");
			}
		}
	}

	/** What the pending services are waited for, in a sentence. */
	public String awaited() {
		return open().stream().map(one -> one.service.name() + (one.faults().isEmpty() ? " does not run yet"
				: " does not answer yet: " + one.faults().getFirst())).collect(Collectors.joining("; ")) + ".";
	}

	/**
	 * Tries the pending services once.
	 *
	 * @param places       where those of them are that run
	 * @param isStillThere whether Pacemaker has left a service alone since, so that it has not stopped a unit itself
	 * @return those that have come to an end
	 */
	public List<CheckedService> attempt(Map<ClientService, String> places, Duration waited,
			Shells.Work<ClientService, Boolean> isStillThere) throws IOException {
		List<WatchedService> running = open().stream().filter(one -> places.containsKey(one.service)).toList();
		running.forEach(one -> one.beginAt(places.get(one.service)));
		Map<String, ClientProbe.Attempt> attempts = tryPorts(running);
		for (WatchedService one : running) {
			// A fault stands until a later answer replaces it, also if no node can try the port any more.
			attempts.values().forEach(attempt -> one.ports.stream()
					.filter(port -> attempt.answers().containsKey(port.key()))
					.forEach(port -> one.answers.put(port.key(), attempt.answers().get(port.key()))));
			one.events = attempts.getOrDefault(one.from, ClientProbe.Attempt.NONE).events().isEmpty() ? one.events
					: attempts.get(one.from).events();
			askFromInside(one);
			runOwnChecks(one);
		}
		leaveDoubtfulPortsToThoseThatAnswer(running);
		List<CheckedService> ended = new ArrayList<>();
		for (WatchedService one : running) {
			Optional<String> dead = attempts.getOrDefault(one.host, ClientProbe.Attempt.NONE).dead().stream()
					.filter(one.watchedUnits()::containsKey).findFirst();
			if (dead.isPresent()) {
				if (isStillThere.on(one.service)) {
					ended.add(died(one.service, one.watchedUnits().get(dead.get()), "the unit " + dead.get()
							+ " has stopped. See \"journalctl -u " + dead.get() + "\" there"));
				}
			} else if (one.faults().isEmpty()) {
				if (one.untried().isEmpty()) {
					ended.add(answered(one));
				} else if (waited.compareTo(mute.contains(one.host) ? BRIEFLY : patience.plus(BRIEFLY)) >= 0) {
					ended.add(end(one, Verdict.NOT_CHECKED, "no node could try " + WordList.of(one.untried()),
							Optional.empty()));
				}
			} else if (waited.compareTo(patience) >= 0 || one.isHopeless() && waited.compareTo(BRIEFLY) >= 0) {
				ended.add(end(one, Verdict.NO_ANSWER, String.join("; ", one.faults()) + firewallHint(one),
						Optional.empty()));
			}
		}
		return ended;
	}

	/** The node that plays the client. The old one is best, since it knows which ports have left it. */
	private String client(WatchedService one) {
		return Stream.concat(Stream.of(one.from).filter(nodes::contains), nodes.stream())
				.filter(node -> !node.equals(one.host) && !mute.contains(node)).findFirst().orElse(one.host);
	}

	/** One script for each node, since a node may allow only a few sessions. */
	private Map<String, ClientProbe.Attempt> tryPorts(List<WatchedService> running) throws IOException {
		Map<String, List<ClientPort>> ports = new LinkedHashMap<>();
		Map<String, Set<String>> units = new HashMap<>();
		nodes.forEach(node -> ports.put(node, new ArrayList<>()));
		for (WatchedService one : running) {
			units.computeIfAbsent(one.host, _ -> new LinkedHashSet<>()).addAll(one.watchedUnits().keySet());
			if (client(one).equals(one.host)) {
				one.askFromInside();
			}
			one.ports.stream().filter(port -> !one.hasAnswered(port)).forEach(port -> ports
					.getOrDefault(port.isLocal() ? one.host : client(one), new ArrayList<>()).add(port));
		}
		return Shells.inParallel(running.isEmpty() ? List.of() : nodes, node -> {
			try {
				return probe.tryPorts(node, ports.get(node), units.getOrDefault(node, Set.of()),
						watches.getOrDefault(node, ""));
			} catch (InterruptedIOException e) {
				throw e;
			} catch (IOException e) {
				mute.add(node);
				return ClientProbe.Attempt.NONE;
			}
		});
	}

	private void runOwnChecks(WatchedService one) throws IOException {
		for (OwnCheck check : one.ownChecks.keySet()) {
			if (one.ownFaults.getOrDefault(check, Optional.of("")).isPresent()) {
				one.ownFaults.put(check, ownFault(one, check));
				one.hasWaitedForOwnCheck |= one.failsOwnCheck() && one.portFaults().isEmpty();
			}
		}
	}

	private Optional<String> ownFault(WatchedService one, OwnCheck check) throws IOException {
		String node = one.peerChecks.contains(check) ? other(one.from).orElseThrow() : client(one);
		try {
			return check.fault(shells, node);
		} catch (InterruptedIOException e) {
			throw e;
		} catch (IOException e) {
			// To lose the client is no reason to give up on the service.
			return check.fault(shells, one.host);
		}
	}

	/** Several services may have left a node together with a port of which nothing shows whose it is. */
	private void leaveDoubtfulPortsToThoseThatAnswer(List<WatchedService> running) {
		Set<Integer> served = departures.stream().filter(one -> !one.service.isGuest())
				.flatMap(one -> one.ports.stream().filter(one::hasAnswered))
				.map(ClientPort::port).collect(Collectors.toSet());
		running.forEach(one -> one.ports
				.removeIf(port -> port.mayStay() && !one.hasAnswered(port) && served.contains(port.port())));
	}

	/** A new firewall or network may shut the other nodes out on purpose. */
	private void askFromInside(WatchedService one) throws InterruptedIOException {
		Map<String, ClientProbe.Answer> inside = answersInside(one, log.mayShutNodesOut);
		one.answers.putAll(inside);
		one.ports.stream().filter(port -> inside.containsKey(port.key())).forEach(one.shutPorts::add);
		one.ports.replaceAll(port -> inside.containsKey(port.key()) ? port.fromInside() : port);
	}

	private String firewallHint(WatchedService one) throws InterruptedIOException {
		one.hiddenPorts.addAll(answersInside(one, _ -> true).keySet());
		return one.hiddenPorts.isEmpty() ? ""
				: ". It does answer on " + one.host + " itself, so check the firewall and routes there";
	}

	/** The answers of those ports to which only the service's own node can connect. */
	private Map<String, ClientProbe.Answer> answersInside(WatchedService one, IntPredicate isWanted)
			throws InterruptedIOException {
		Predicate<ClientPort> isClosed = port -> isWanted.test(port.port()) && !port.isLocal()
				&& one.answers.containsKey(port.key()) && !one.answers.get(port.key()).connects();
		List<ClientPort> closed = !nodes.contains(one.host) ? List.of()
				: one.ownPorts().stream().filter(isClosed).map(ClientPort::fromInside).toList();
		try {
			Map<String, ClientProbe.Answer> inside = new HashMap<>(
					probe.tryPorts(one.host, closed, List.of(), "").answers());
			inside.values().removeIf(answer -> !answer.connects());
			return inside;
		} catch (InterruptedIOException e) {
			throw e;
		} catch (IOException e) {
			return Map.of();
		}
	}

	private CheckedService answered(WatchedService one) {
		if (!one.hasEvidence()) {
			return end(one, Verdict.NOT_CHECKED, one.gap, Optional.empty());
		} else if (!one.flaws().isEmpty()) {
			return end(one, Verdict.NOT_CHECKED, String.join("; ", one.flaws()), Optional.empty());
		} else if (!one.shutPorts.isEmpty()) {
			return end(one, Verdict.NOT_CHECKED, one.lostReach(), Optional.empty());
		}
		return end(one, Verdict.ANSWERS, one.evidence(), Optional.empty());
	}

	/** @param id of the primitive that has died on the node where the service was last tried */
	public CheckedService died(ClientService service, String id, String detail) {
		return end(departure(service), Verdict.DIED, detail, Optional.of(id));
	}

	public ClientResult hasNotStarted(ClientService service, String node, String detail) {
		departure(service).beginAt(node);
		return end(departure(service), Verdict.NOT_STARTED, detail, Optional.empty()).result();
	}

	/** The node on which it was last tried; empty before that. */
	public String triedOn(ClientService service) {
		return departure(service).host;
	}

	private CheckedService end(WatchedService one, Verdict verdict, String detail, Optional<String> dead) {
		boolean isUpperBound = isGoingBack || one.secondsSinceReturn() < 0;
		double outage = verdict != Verdict.ANSWERS || one.secondsSinceLoss() < 0 ? -1
				: Math.max(0, one.secondsSinceLoss() - (isUpperBound ? 0 : one.secondsSinceReturn()));
		ClientResult result = new ClientResult(one.service.name(), one.service.id(), one.from, one.host, verdict,
				Math.round(outage * 10) / 10.0, outage >= 0 && isUpperBound, shells.mask().hide(detail));
		one.result = Optional.of(result);
		if (!one.wasFlawed() && one.hasEvidence() && !isGoingBack && one.isMoving) {
			note(one.from,
					one.firstCheckRecords() + ServedRecord.command(one.service.id(), Outcome.ANSWERS, List.of()));
		}
		Outcome outcome = result.hasFailed() || !one.badMarks().isEmpty() ? Outcome.FAILS
				: verdict == Verdict.ANSWERS ? Outcome.ANSWERS : Outcome.UNCHECKED;
		if (one.isMoving || recordsAll || result.hasFailed() || !one.host.equals(one.from)) {
			note(one.host, one.checkRecords() + ServedRecord.command(one.service.id(), outcome, one.badMarks()));
		}
		if (verdict == Verdict.ANSWERS) {
			log.knownPorts.put(one.service.name(), one.ownPorts().stream().map(ClientPort::port).toList());
		}
		return new CheckedService(one.service, result, dead, one.failsOwnCheck(), one.isWorse());
	}

	/** For a wait that cannot go on. A service that does worse so far counts as failed until it is seen to answer. */
	public void giveUp() {
		for (WatchedService one : open()) {
			if (one.isWorse()) {
				note(one.host,
						one.checkRecords() + ServedRecord.command(one.service.id(), Outcome.FAILS, one.badMarks()));
			}
		}
	}

	private void note(String node, String commands) {
		if (!commands.isEmpty()) {
			records.merge(node, commands, String::concat);
		}
	}

	/** Ends the watches, and leaves the evidence. Neither is worth a failure, since a watch also ends by itself. */
	public void close(Set<String> lostNodes) throws IOException {
		Shells.inParallel(nodes.stream().filter(node -> !lostNodes.contains(node)
				&& (watches.containsKey(node) || records.containsKey(node))).toList(), node -> shells.onAny(
						List.of(node), ServedRecord.FUNCTIONS + records.getOrDefault(node, "")
								+ (watches.containsKey(node) ? "rm -f " + ShellQuote.single(watches.get(node)) : ""),
						Duration.ofSeconds(20)));
	}
}
