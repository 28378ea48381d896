package org.clusterwright.apply.act;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.client.ClientBaseline;
import org.clusterwright.apply.client.ClientCheck;
import org.clusterwright.apply.client.ClientResult;
import org.clusterwright.apply.client.ClientService;
import org.clusterwright.apply.client.OwnCheck;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.apply.step.LongWait;
import org.clusterwright.apply.step.ServiceFailure;
import org.clusterwright.apply.step.Site;
import org.clusterwright.apply.step.Step;
import org.clusterwright.apply.step.StepCheck;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.text.AdvisedCommand;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readiness.ServedRecord;

/**
 * Asks all services after each step of a command, whether they have moved or not. One that answers worse than it did
 * when the command began has failed. For one thread.
 */
public final class AllServices implements StepCheck {
	private static final Duration PAUSE = Duration.ofSeconds(1);
	/** While nothing has started, only a proxy may need time, to notice that one of its servers is gone. */
	private static final Duration WITHOUT_STARTS = Duration.ofMinutes(1);

	private final Site site;
	private final Draft draft;
	private final QuickStatus first;
	private final ClientSurvey checks;
	private final List<ResourceChange> changes;
	private final boolean isUrgent;
	private final boolean runsOwnChecks;
	/** The servers that a later step reloads. Until then, their old files need not fit the cluster. */
	private final Set<String> toReload = new HashSet<>();
	/** The services for which the plan leaves a restart pending. */
	private final Set<String> leftPending = new HashSet<>();
	/** The nodes that the command has begun to take out. */
	private final Set<String> begun = new HashSet<>();
	/** By the IDs of cloned servers, the nodes on which the command has reloaded them. */
	private final Map<String, Set<String>> reloaded = new HashMap<>();
	/** The records that it has left of services without a node. */
	private final Set<String> noted = new HashSet<>();
	private ClientBaseline baseline;
	/** How they answered before a command that was cut off, when their old ports were still in use. */
	private Optional<ClientBaseline> interruptedBaseline = Optional.empty();
	private QuickStatus last;
	/** Whether nothing has been done since that sighting. */
	private boolean isLastCurrent;
	/** Whether something may have harmed a service since all were asked. */
	private boolean isDue;

	private AllServices(Site site, Draft draft, QuickStatus first, List<ResourceChange> changes, boolean isUrgent) {
		this.changes = changes;
		this.isUrgent = isUrgent;
		this.site = site;
		this.draft = draft;
		this.first = first;
		runsOwnChecks = OwnCheck.areRunFor(changes);
		last = first;
		checks = new ClientSurvey(site, draft);
	}

	/**
	 * Learns how the services answer, unless the plan can harm none of them.
	 *
	 * @param entry    that of the command, which is not written yet
	 * @param changes  what is predicted for the resources
	 * @param isUrgent whether a node may be dying, so that nothing is waited for
	 * @throws Refusal if a drill would prove nothing
	 */
	public static StepCheck learn(Site site, Draft draft, ChangePlan plan, JournalEntry entry,
			List<ResourceChange> changes, boolean isUrgent) throws IOException {
		boolean isApply = entry.job().isEmpty();
		ClusterState state = draft.state();
		List<Action> actions = plan.steps().stream().flatMap(step -> step.actions().stream()).toList();
		boolean isRetry = isApply && state.lastEntry().filter(earlier -> !earlier.isComplete()).isPresent();
		if (state.skips(Skip.CLIENTS)) {
			Acceptance acceptance = new Acceptance(site, state, changes, isApply || state.hasUnfinished(entry.job()));
			if (isUrgent) {
				return acceptance;
			}
			acceptance.accept();
			return StepCheck.NONE;
		} else if (ColdStartCheck.isPossible(draft.design(), state) && !actions.isEmpty()) {
			return new ColdStartCheck(site, draft);
		}
		boolean concernsServices = isRetry || state.hasUnfinished(entry.job()) || !changes.isEmpty()
				|| actions.stream().anyMatch(AllServices::mayHarm)
				|| plan.steps().stream().anyMatch(step -> step.kind() == StepKind.RESTART_NODE);
		if (!concernsServices || state.quorateMonitor().isEmpty() || state.cib().isEmpty()) {
			return StepCheck.NONE;
		}
		AllServices all = new AllServices(site, draft,
				new QuickStatus(state.speaker().orElseThrow().name(), state.cib().get(), state.quorateMonitor().get()),
				changes, isUrgent);
		plan.steps().forEach(step -> all.leftPending.addAll(step.consequences().redefined()));
		for (Action action : actions) {
			if (action instanceof ServerReload reload) {
				all.toReload.add(reload.resource().id());
			}
		}
		if (draft.previous().isPresent() && !draft.files(file -> file.kind() == FileKind.NETWORK).isEmpty()) {
			site.clients().expectNodesShutOut(_ -> true);
		} else if (isRetry || isApply && !draft.files(file -> file.kind() == FileKind.FIREWALL).isEmpty()) {
			site.clients().expectNodesShutOut(new DesignedPorts(draft)::isOnlyForClients);
		}
		all.learn(entry);
		return all;
	}

	/** What skipping the check leaves to do. An urgent command does it last, since a dying node may hold it up. */
	private record Acceptance(Site site, ClusterState state, List<ResourceChange> changes, boolean isOfAll)
			implements StepCheck {
		void accept() throws IOException {
			if (isOfAll) {
				StandingFaults.acceptAll(site.shells(), state);
			} else {
				StandingFaults.accept(site.shells(), state, changes);
			}
		}

		@Override
		public void atEnd() throws IOException {
			accept();
		}
	}

	private static boolean mayHarm(Action action) {
		return !action.risk().subjects().isEmpty();
	}

	private void learn(JournalEntry entry) throws IOException {
		ClientCheck check = checks.check(first, isUrgent);
		baseline = check.learnAll(checks.places(first), service -> isUrgent ? List.of() : ownChecks(service));
		if (!isUrgent) {
			Optional<String> kept = checks.kept(first, draft.state().unfinishedWork());
			if (kept.isPresent() && noteHarm(baseline.earlier(kept.get()))) {
				// The nodes' marks now show which answers are no norm.
				check = checks.check(first, false);
				baseline = check.learnAll(checks.places(first), this::ownChecks);
			}
			if (kept.isPresent() && draft.isRollback()) {
				baseline.returnTo(baseline.earlier(kept.get()));
			}
			interruptedBaseline = kept.map(baseline::earlier);
			checks.keep(first, entry, interruptedBaseline.map(baseline::withLostPortsOf).orElse(baseline));
		}
		// An interrupted drill has to bring its node back in any case.
		if (site.clients().isDrill() && !draft.hasNodeOut()) {
			AwaitClients.refuseDrill(check.earlierFaults());
		}
	}

	/** A command that was cut off may not have seen what its last step did. Returns whether that was any harm. */
	private boolean noteHarm(ClientBaseline earlier) throws IOException {
		ClientCheck check = checks.check(first, false);
		Map<ClientService, String> places = checks.places(first);
		places.keySet().removeIf(service -> service.hasAny(toReload));
		places.forEach((service, node) -> check.recall(earlier, service, node));
		check.forget(new DesignedPorts(draft)::isRetired);
		check.waitAtMost(Duration.ZERO);
		check.attempt(places, Duration.ZERO, _ -> true);
		AwaitClients.close(check, site);
		return check.results().values().stream().anyMatch(ClientResult::hasFailed);
	}

	private List<OwnCheck> ownChecks(ClientService service) {
		return runsOwnChecks ? checks.ownChecks(service) : List.of();
	}

	@Override
	public void beforeStep(Step step) throws IOException {
		if (!isUrgent && step.nodes().size() == 1 && takesOut(step) && begun.add(step.nodes().getFirst())) {
			checks.standingFaults(last, runsOwnChecks).requireNoneBeside(step.nodes().getFirst());
		}
		for (Action action : step.actions()) {
			if (action instanceof ServerReload reload && reload.resource().top().hasInstances()) {
				Set<String> done = reloaded.computeIfAbsent(reload.resource().id(), _ -> new HashSet<>());
				checks.standingFaults(last, runsOwnChecks).requireNoneBefore(reload, done);
				done.addAll(reload.nodes());
			}
		}
	}

	@Override
	public void atEnd() throws IOException {
		if (!isLastCurrent && !look(witnesses(List.of()))) {
			return;
		}
		StandingFaults faults = checks.standingFaults(last, runsOwnChecks);
		Map<ClientService, ServedRecord> failed = faults.failedBefore(_ -> true);
		Duration usual = site.clients().options().patience();
		Map<ClientService, Duration> patience = new LinkedHashMap<>();
		faults.places().forEach((service, node) -> {
			if (last.hasMovedSince(first, service)
					&& (isUrgent || !hasAnswered(service, node) || failed.containsKey(service))) {
				patience.put(service,
						baseline.wasFlawed(service) ? Collections.min(List.of(usual, WITHOUT_STARTS)) : usual);
			} else if (failed.containsKey(service)) {
				patience.put(service, Duration.ZERO);
			}
		});
		faults.await(patience, failed);
		awaitNewPorts(faults.places());
	}

	/** No earlier answer tells of a new port. A server that waits for its restart has been announced by the plan. */
	private void awaitNewPorts(Map<ClientService, String> places) throws IOException {
		DesignedPorts designed = new DesignedPorts(draft);
		ClientCheck check = checks.check(last, false);
		places.forEach((service, node) -> {
			if (last.hasMovedSince(first, service)
					|| !designed.awaitsRestart(service) && !leftPending.contains(service.name())) {
				check.recall(interruptedBaseline.filter(one -> one.has(service)).orElse(baseline), service, node);
			}
		});
		check.forget(designed::isRetired);
		long start = site.nanoTime();
		List<String> silent = check.silentOnNewPorts(designed.byAddress());
		while (!silent.isEmpty()) {
			if (site.nanoTime() - start >= site.clients().options().patience().toNanos()) {
				throw new ServiceFailure(String.join("\n", silent) + "\n" + AwaitClients.IF_INTENDED, true);
			}
			site.pause(Duration.ofSeconds(2));
			silent = check.silentOnNewPorts(designed.byAddress());
		}
	}

	private boolean hasAnswered(ClientService service, String node) {
		return lastResult(service)
				.filter(result -> result.verdict() == ClientResult.Verdict.ANSWERS && result.node().equals(node))
				.isPresent();
	}

	/** A job that is resumed may find its node stopped already. */
	private boolean takesOut(Step step) {
		return step.actions().stream().anyMatch(action -> action.effect() == Effect.ONE_NODE_AT_A_TIME)
				|| step.kind() == StepKind.PACKAGES && draft.isOut(step.nodes().getFirst());
	}

	@Override
	public void before(Action action) {
		isDue |= mayHarm(action);
		isLastCurrent = false;
		if (action instanceof ServerReload reload) {
			toReload.remove(reload.resource().id());
		}
	}

	@Override
	public void afterStep(Step step, boolean isLast) throws IOException {
		if (!isDue) {
			return;
		}
		List<ClientResult> failed = ask(step.nodes(), step.services(), Set.of(), isLast).stream()
				.filter(ClientResult::hasFailed).toList();
		if (failed.isEmpty()) {
			return;
		}
		List<String> lines = new ArrayList<>(failed.stream().map(ClientResult::sentence).toList());
		for (String uname : takenOut(last)) {
			String verb = last.monitor().online().contains(uname) ? "unstandby" : "start";
			lines.add("It did better before " + checks.called(uname) + " was taken out. To bring that back, use "
					+ AdvisedCommand.operate(verb, checks.called(uname)) + ", and move there what has left it.");
		}
		if (!isLast) {
			lines.add(AwaitClients.IF_INTENDED);
		}
		String message = String.join("\n", lines);
		throw isLast ? new ServiceFailure(message, true) : new Refusal(RefusalCode.NOT_IN_SERVICE, message);
	}

	@Override
	public List<ClientResult> askOthers(Set<String> answering, List<String> awaited) throws IOException {
		return ask(List.of(), awaited, answering, false);
	}

	/**
	 * @param busy        the nodes that may not answer now
	 * @param interrupted the services of which the user wants to hear even if they are well
	 */
	private List<ClientResult> ask(List<String> busy, List<String> interrupted, Set<String> answering, boolean isLast)
			throws IOException {
		PolledNodes witnesses = witnesses(busy);
		if (!look(witnesses)) {
			// The cluster is stopped.
			return List.of();
		}
		if (!dead(answering).isEmpty()) {
			// Pacemaker may still bring it back.
			last = witnesses.settle(List.of());
			if (!dead(answering).isEmpty()) {
				return told(dead(answering), interrupted);
			}
		}
		Map<ClientService, String> places = checks.places(last);
		boolean isPaused = !baseline.isWithin(places.keySet(), this::isRetired);
		if (!isLast && isPaused && takenOut(last).isEmpty()) {
			// The plan has stopped a service for a while, as for a copy, and others may need that one.
			return List.of();
		}
		isDue = isPaused;
		ClientCheck check = checks.check(last, false);
		for (ClientService service : places.keySet()) {
			if (!answering.contains(service.name()) && !service.hasAny(toReload)) {
				lastPlace(service).ifPresent(node -> check.recall(baseline, service, node));
			}
		}
		check.forget(new DesignedPorts(draft)::isRetired);
		if (!interrupted.isEmpty()) {
			check.recordAll();
		}
		Set<String> all = last.monitor().inService();
		if (first.starts(all).containsAll(last.starts(all))) {
			check.waitAtMost(WITHOUT_STARTS);
		}
		try {
			await(check, places, witnesses);
		} catch (Refusal unseen) {
			check.giveUp();
			throw new Refusal(unseen.code(), check.awaited() + "\n" + unseen.getMessage());
		} catch (IOException e) {
			check.giveUp();
			throw e;
		} finally {
			AwaitClients.close(check, site);
		}
		check.warnings().forEach(site::warn);
		Map<ClientService, ClientResult> known = new LinkedHashMap<>(check.results());
		places.keySet().stream().filter(service -> answering.contains(service.name()))
				.forEach(service -> lastResult(service).ifPresent(result -> known.put(service, result)));
		noteWithout(takenOut(last), known);
		return told(check.results().values(), interrupted);
	}

	/** Whether the plan deletes or disables it. A design need not have every service, so that alone tells nothing. */
	private boolean isRetired(ClientService service) {
		return changes.stream()
				.anyMatch(change -> change.kind() == ResourceChange.Kind.STOP && service.isCalled(change.resource()))
				&& Stacks.resources(draft.cluster()).stream().noneMatch(service::isEnabledIn);
	}

	/** A service that has stayed may need a node that is out. Its own node's record forgets that once it answers. */
	private void noteWithout(List<String> unames, Map<ClientService, ClientResult> results) throws IOException {
		StringBuilder commands = new StringBuilder();
		results.forEach((service, result) -> {
			if (result.verdict() == ClientResult.Verdict.NOT_CHECKED
					|| result.hasFailed() && !result.from().equals(result.node())) {
				return;
			}
			for (String uname : unames) {
				String command = ServedRecord.command(ServedRecord.without(service.id(), checks.called(uname)),
						result.hasFailed() ? ServedRecord.Outcome.FAILS : ServedRecord.Outcome.ANSWERS, List.of());
				if (noted.add(command)) {
					commands.append(command);
				}
			}
		});
		if (!commands.isEmpty()) {
			checks.note(last, commands.toString());
		}
	}

	private PolledNodes witnesses(List<String> busy) {
		List<String> nodes = draft.nodes().stream().filter(node -> draft.state().node(node).isPresent())
				.sorted(Comparator.comparing((String node) -> busy.contains(node))
						.thenComparing(node -> !last.monitor().online().contains(draft.uname(node))))
				.toList();
		return new PolledNodes(site, nodes.getFirst(), nodes);
	}

	/**
	 * Returns false if the cluster is stopped.
	 *
	 * @throws Refusal if it may be running, and no node shows it
	 */
	private boolean look(PolledNodes witnesses) throws IOException {
		try {
			last = witnesses.look();
			isLastCurrent = true;
			return true;
		} catch (InterruptedIOException e) {
			throw e;
		} catch (IOException e) {
			if (witnesses.areStopped(checks.logins(last))) {
				return false;
			}
			throw StandingFaults.unseen("no node of the cluster answers");
		}
	}

	private List<String> takenOut(QuickStatus now) {
		return first.monitor().online().stream().filter(uname -> takesServices(first, uname)
				&& !takesServices(now, uname)).toList();
	}

	private static boolean takesServices(QuickStatus seen, String uname) {
		return seen.monitor().report().node(uname).filter(node -> node.isOnline() && !node.isInStandby()).isPresent();
	}

	private Optional<ClientResult> lastResult(ClientService service) {
		return site.clients().results().reversed().stream().filter(result -> result.service().equals(service.name()))
				.findFirst();
	}

	private Optional<String> lastPlace(ClientService service) {
		return lastResult(service).map(ClientResult::node).or(() -> baseline.placeOf(service));
	}

	/** The services that ran at first, have had a failure since, and run nowhere now. */
	private List<ClientResult> dead(Set<String> answering) {
		List<ClientResult> dead = new ArrayList<>();
		for (ClientService service : baseline.services()) {
			Optional<CrmMon.Failure> failure = last.monitor().report().failures().stream()
					.filter(one -> service.ids().contains(one.resource())
							&& !first.monitor().failures().containsKey(one.key())).findFirst();
			if (failure.isPresent() && service.host(last.monitor()).isEmpty() && !answering.contains(service.name())) {
				String node = checks.called(failure.get().node());
				dead.add(new ClientResult(service.name(), service.id(), node, node, ClientResult.Verdict.NO_ANSWER, -1,
						false, "the " + failure.get().task() + " of " + failure.get().resource()
								+ " has failed, and it runs nowhere"));
			}
		}
		return dead;
	}

	/** A service that Pacemaker stops meanwhile is still tried where it was, and so fails in the end. */
	private void await(ClientCheck check, Map<ClientService, String> places, PolledNodes witnesses) throws IOException {
		long start = site.nanoTime();
		LongWait wait = new LongWait(site, "its clients");
		check.attempt(places, Duration.ZERO, _ -> true);
		while (!check.pending().isEmpty() && check.results().values().stream().noneMatch(ClientResult::hasFailed)) {
			wait.goesOn(check.awaited());
			site.pause(PAUSE);
			if (look(witnesses)) {
				places.replaceAll((service, node) -> service.host(last.monitor()).map(checks::called).orElse(node));
			}
			check.attempt(places, Duration.ofNanos(site.nanoTime() - start), _ -> true);
		}
	}

	/** Returns the news. That a service answers where it was is none. */
	private List<ClientResult> told(Collection<ClientResult> results, List<String> interrupted) {
		List<ClientResult> news = results.stream().filter(result -> result.hasFailed()
				|| !result.from().equals(result.node()) || interrupted.contains(result.service())).toList();
		for (ClientResult result : news) {
			site.clients().add(result);
			if (!result.hasFailed()) {
				site.log(result.sentence());
			}
		}
		return news;
	}
}
