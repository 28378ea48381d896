package org.clusterwright.apply.act;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import org.clusterwright.apply.client.CheckedService;
import org.clusterwright.apply.client.ClientCheck;
import org.clusterwright.apply.client.ClientLog;
import org.clusterwright.apply.client.ClientProbe;
import org.clusterwright.apply.client.ClientResult;
import org.clusterwright.apply.client.ClientService;
import org.clusterwright.apply.client.OwnCheck;
import org.clusterwright.apply.nodes.AdvisedOption;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.LongWait;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.ServiceFailure;
import org.clusterwright.apply.step.Site;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.status.readers.CrmMon;

/** Waits until the services of one move answer their clients, and says which of them have to go back. */
final class AwaitClients implements AutoCloseable {
	static final String WATCH_FOLDER = "/run";
	static final String IF_INTENDED = "If you accept that, give the command again with "
			+ AdvisedOption.SKIP.with(Skip.CLIENTS.word()) + ".";
	private static final Duration PAUSE = Duration.ofSeconds(1);

	private final Site site;
	private final PredictedCluster forecast;
	private final PolledNodes witnesses;
	private final QuickStatus before;
	private final ClientLog log;
	private final UnaryOperator<String> called;
	private final ClientCheck check;
	/** The names of the services that have failed without moving. */
	private final List<String> harmed = new ArrayList<>();
	private boolean isUrgent;

	private interface Ending {
		void accept(CheckedService arrival) throws IOException;
	}

	AwaitClients(Site site, PredictedCluster forecast, PolledNodes witnesses, QuickStatus before) {
		this.site = site;
		this.forecast = forecast;
		this.witnesses = witnesses;
		this.before = before;
		log = site.clients();
		Draft draft = forecast.draft();
		called = PlannedCluster.of(draft.cluster())::called;
		List<String> nodes = draft.nodes().stream().filter(node -> !site.lostNodes().contains(node)).toList();
		check = new ClientCheck(site.shells(),
				new ClientProbe(site.shells(), draft.unames(draft.nodes()), WATCH_FOLDER), log, nodes)
				.withGuestsOf(draft.cluster());
	}

	/** @param excused the primitives that will not arrive */
	void learn(MovingServices departures, Set<String> excused) throws IOException {
		isUrgent = departures.isUrgent();
		boolean isAny = departures.isUncertain() && log.isDrill();
		if (departures.isNone() && !isAny) {
			return;
		}
		Map<ClientService, String> places = new LinkedHashMap<>();
		List<ClientService> moving = new ArrayList<>();
		for (ClientService service : ClientService.all(before.cib(), before.monitor(), forecast.live()::serviceName)) {
			Optional<String> host = service.host(before.monitor());
			host.ifPresent(uname -> places.put(service, called.apply(uname)));
			if (host.isPresent() && Collections.disjoint(service.ids(), excused) && (isAny
					|| service.hasAny(departures.predicted()) || departures.emptied().contains(host.get()))) {
				moving.add(service);
			}
		}
		if (forecast.draft().state().skips(Skip.CLIENTS) && !moving.isEmpty()) {
			site.log("Not checked: whether the services answer their clients.");
			return;
		}
		List<String> failing = check.learn(places, moving,
				service -> OwnCheck.of(service, log.options(), forecast.draft().cluster()));
		check.forget(new DesignedPorts(forecast.draft())::isRetired);
		if (log.isDrill()) {
			refuseDrill(failing);
		}
		failing.forEach(site::log);
	}

	/** @param faults a sentence for each service that is faulty already */
	static void refuseDrill(List<String> faults) throws Refusal {
		if (!faults.isEmpty()) {
			throw new Refusal(RefusalCode.NOT_IN_SERVICE,
					String.join(" ", faults) + " So a drill would prove nothing.");
		}
	}

	/** @throws Refusal if the command has to fail. The way back then knows which services have to return, if any. */
	void await(MoveRevert wayBack, Takeover.Undo undo) throws IOException {
		List<String> failures = new ArrayList<>();
		await(wayBack, false, arrival -> {
			ClientResult result = arrival.result();
			tell(result);
			if (result.hasFailed()) {
				failures.add(result.sentence());
				sendBack(arrival, wayBack, undo).ifPresent(failures::add);
			}
		});
		check.warnings().forEach(site::warn);
		if (failures.isEmpty() && !isUrgent) {
			failures.addAll(awaitOthers(wayBack, undo));
		}
		if (!failures.isEmpty()) {
			throw new ServiceFailure(String.join("\n", failures));
		}
	}

	/** Returns why it stays, if it has done better elsewhere. */
	private Optional<String> sendBack(CheckedService arrival, MoveRevert wayBack, Takeover.Undo undo)
			throws IOException {
		if (!hasChangedNode(arrival.result()) || arrival.dead().isEmpty() && !arrival.isWorse()) {
			return Optional.empty();
		}
		String id = arrival.dead().orElse(arrival.service().id());
		String uname = forecast.draft().uname(arrival.result().node());
		Optional<String> obstacle = oldPlace(undo).obstacle(arrival.service(), id, uname);
		if (obstacle.isEmpty()) {
			wayBack.reject(id, uname);
		}
		return obstacle.map(why -> "It is not moved back, because " + why + ".");
	}

	private boolean hasChangedNode(ClientResult result) {
		return !result.from().equals(result.node()) && forecast.draft().nodes().contains(result.node());
	}

	private SourceNode oldPlace(Takeover.Undo undo) throws IOException {
		return new SourceNode(site, before, witnesses.look(), undo != Takeover.Undo.NOTHING);
	}

	/** A service that has stayed may need one that has moved, or a copy that has stopped. Nothing tells which. */
	private List<String> awaitOthers(MoveRevert wayBack, Takeover.Undo undo) throws IOException {
		List<ClientResult> failed = site.allServices().askOthers(checked(), List.of()).stream()
				.filter(ClientResult::hasFailed).toList();
		List<String> lines = new ArrayList<>(failed.stream().map(ClientResult::sentence).toList());
		failed.forEach(result -> harmed.add(result.service()));
		if (failed.isEmpty()) {
			return lines;
		}
		lines.add(IF_INTENDED);
		wayBack.undoInAnyCase();
		for (Map.Entry<ClientService, ClientResult> moved : check.results().entrySet()) {
			ClientService service = moved.getKey();
			if (hasChangedNode(moved.getValue())) {
				String uname = forecast.draft().uname(moved.getValue().node());
				oldPlace(undo).obstacle(service, service.id(), uname).ifPresentOrElse(
						why -> lines.add(service.name() + " is not moved back, because " + why + "."),
						() -> wayBack.recall(service.id(), uname));
			}
		}
		return lines;
	}

	private Set<String> checked() {
		return check.results().keySet().stream().map(ClientService::name).collect(Collectors.toSet());
	}

	/** For the report and for status. The way back tells the user. */
	void noteFailure(FailedArrival failed) {
		check.pending().stream().filter(service -> service.hasAny(List.of(failed.id()))).findFirst()
				.ifPresent(service -> log.add(check.hasNotStarted(service, called.apply(failed.uname()),
						"the " + failed.failure().task() + " of " + failed.id() + " has failed")));
	}

	/**
	 * After the way back. Returns a line for each service that still fails. One that has only now been seen to fail on
	 * its new node is rejected too.
	 */
	List<String> awaitReturn(MoveRevert wayBack, Takeover.Undo undo) throws IOException {
		List<String> lines = new ArrayList<>();
		if (!check.hasLearned()) {
			return lines;
		}
		QuickStatus now = witnesses.look();
		check.expectReturn(service -> service.host(now.monitor()).map(called));
		await(wayBack, true, arrival -> {
			ClientResult result = arrival.result();
			tell(result);
			wayBack.noteServed(arrival.service().id(), !result.hasFailed());
			if (result.hasFailed()) {
				lines.add((hasChangedNode(result) ? "" : "Going back has not helped: ") + result.sentence());
				sendBack(arrival, wayBack, undo).ifPresent(lines::add);
			}
		});
		return lines;
	}

	/** After the way back, a line for each service that had failed without moving. */
	List<String> askHarmedAgain() throws IOException {
		if (harmed.isEmpty()) {
			return List.of();
		}
		List<String> lines = new ArrayList<>();
		for (ClientResult result : site.allServices().askOthers(checked(), harmed)) {
			lines.add((result.hasFailed() ? "Going back has not helped: " : "") + result.sentence());
		}
		return lines;
	}

	private void tell(ClientResult result) {
		log.add(result);
		if (!result.hasFailed()) {
			site.log(result.sentence());
		}
	}

	private void await(MoveRevert wayBack, boolean isBack, Ending ended) throws IOException {
		try {
			follow(wayBack, isBack, ended);
		} catch (IOException e) {
			check.giveUp();
			throw e;
		}
	}

	private void follow(MoveRevert wayBack, boolean isBack, Ending ended) throws IOException {
		if (check.pending().isEmpty()) {
			return;
		}
		QuickStatus first = witnesses.look();
		long start = site.nanoTime();
		LongWait wait = new LongWait(site, "its clients");
		for (QuickStatus now = first;; now = witnesses.look()) {
			Duration waited = Duration.ofNanos(site.nanoTime() - start);
			Map<ClientService, String> places = new LinkedHashMap<>();
			for (ClientService service : check.pending()) {
				Optional<String> host = service.host(now.monitor());
				Optional<CrmMon.Failure> failure = newFailure(service, first, now);
				if (failure.isPresent()) {
					ended.accept(check.died(service, failure.get().resource(), "Pacemaker's " + failure.get().task()
							+ " of " + failure.get().resource() + " has failed"));
				} else if (host.isPresent() && now.hasMovedSince(before, service)) {
					places.put(service, called.apply(host.get()));
				} else if (host.isPresent() || isBack || !isOnItsWay(service, now, waited)) {
					// Whoever reads the cluster back tells of a service that is down.
					check.drop(service);
				}
			}
			for (CheckedService arrival : check.attempt(places, waited,
					service -> isStillOn(places.get(service), service))) {
				ended.accept(arrival);
				if (isBack && now != first) {
					wayBack.noteAnswer(arrival.service().id());
				}
			}
			// To wait for the others would prolong the outage of one that has to go back.
			if (check.pending().isEmpty() || !isBack && wayBack.hasRejected()) {
				return;
			}
			wait.goesOn(check.awaited());
			site.pause(PAUSE);
		}
	}

	private boolean isStillOn(String node, ClientService service) throws IOException {
		return service.host(witnesses.look().monitor()).map(called).equals(Optional.of(node));
	}

	private Optional<CrmMon.Failure> newFailure(ClientService service, QuickStatus first, QuickStatus now) {
		return now.monitor().report().failures().stream().filter(failure -> service.hasAny(List.of(failure.resource()))
				&& called.apply(failure.node()).equals(check.triedOn(service))
				&& !first.monitor().failures().containsKey(failure.key())).findFirst();
	}

	/** Pacemaker is idle while an agent chooses the next primary. */
	private boolean isOnItsWay(ClientService service, QuickStatus now, Duration waited) {
		return check.isCheckable(service) && waited.compareTo(MoveRevert.PROMOTION) < 0
				&& before.monitor().failures().keySet().containsAll(now.monitor().failures().keySet());
	}

	@Override
	public void close() throws IOException {
		close(check, site);
	}

	static void close(ClientCheck check, Site site) throws IOException {
		boolean isCanceled = Thread.interrupted();
		try {
			check.close(site.lostNodes());
		} catch (InterruptedIOException e) {
			// A second Ctrl+C leaves the watches to end by themselves.
			isCanceled = true;
		} finally {
			if (isCanceled) {
				Thread.currentThread().interrupt();
			}
		}
	}
}
