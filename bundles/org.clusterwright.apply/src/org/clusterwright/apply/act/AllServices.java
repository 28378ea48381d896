package org.clusterwright.apply.act;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

import org.clusterwright.apply.client.Baseline;
import org.clusterwright.apply.client.ClientCheck;
import org.clusterwright.apply.client.ClientProbe;
import org.clusterwright.apply.client.ClientResult;
import org.clusterwright.apply.client.ClientService;
import org.clusterwright.apply.client.OwnCheck;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.LongWait;
import org.clusterwright.apply.step.ServiceFailure;
import org.clusterwright.apply.step.Site;
import org.clusterwright.apply.step.Step;
import org.clusterwright.apply.step.StepCheck;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.core.status.PlannedCluster;
import org.clusterwright.model.text.AdvisedCommand;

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
	private final Sighting first;
	private final UnaryOperator<String> called;
	private final Map<String, String> names;
	private final boolean isUrgent;
	/** The servers that a later step reloads. Until then, their old files need not fit the cluster. */
	private final Set<String> toReload = new HashSet<>();
	/** The nodes that the command has begun to take out. */
	private final Set<String> begun = new HashSet<>();
	private Baseline baseline;
	private Sighting last;
	/** Whether something may have harmed a service since all were asked. */
	private boolean isDue;

	private AllServices(Site site, Draft draft, Sighting first, boolean isUrgent) {
		this.isUrgent = isUrgent;
		this.site = site;
		this.draft = draft;
		this.first = first;
		last = first;
		called = PlannedCluster.of(draft.cluster())::called;
		names = LiveCib.serviceNames(draft);
	}

	/**
	 * Learns how the services answer, unless the plan can harm none of them.
	 *
	 * @param isUrgent whether a node may be dying, so that nothing is waited for
	 * @throws Refusal if a drill would prove nothing
	 */
	public static StepCheck learn(Site site, Draft draft, ChangePlan plan, boolean isUrgent) throws IOException {
		ClusterState state = draft.state();
		List<Action> actions = plan.steps().stream().flatMap(step -> step.actions().stream()).toList();
		if (actions.stream().noneMatch(AllServices::mayHarm) || state.skips(Skip.CLIENTS)
				|| state.quorateMonitor().isEmpty() || state.cib().isEmpty()) {
			return StepCheck.NONE;
		}
		AllServices all = new AllServices(site, draft,
				new Sighting(state.speaker().orElseThrow().name(), state.cib().get(), state.quorateMonitor().get()),
				isUrgent);
		for (Action action : actions) {
			if (action instanceof ServerReload reload) {
				all.toReload.add(reload.resource().id());
			}
		}
		if (plan.steps().stream().anyMatch(step -> step.kind() == StepKind.FIREWALL)
				|| draft.previous().isPresent() && !draft.files(file -> file.kind() == FileKind.NETWORK).isEmpty()) {
			site.clients().expectOtherNetworks();
		}
		all.learn(!isUrgent
				&& OwnCheck.areRunFor(plan.steps().stream().flatMap(step -> step.changes().stream()).toList()));
		return all;
	}

	private static boolean mayHarm(Action action) {
		return !action.risk().subjects().isEmpty();
	}

	private void learn(boolean runsOwnChecks) throws IOException {
		ClientCheck check = check(first, isUrgent);
		baseline = check.learnAll(places(first), service -> runsOwnChecks
				? OwnCheck.of(service, site.clients().options(), draft.cluster()) : List.of());
		// An interrupted drill has to bring its node back in any case.
		if (site.clients().isDrill() && !draft.hasNodeOut()) {
			AwaitClients.refuseDrill(check.earlierFaults());
		}
	}

	/** A node that is out of the cluster may be rebooting, so it plays no client. */
	private ClientCheck check(Sighting now, boolean isHurried) {
		List<String> nodes = draft.nodes().stream().filter(node -> !site.lostNodes().contains(node)
				&& draft.state().node(node).isPresent() && now.monitor().online().contains(draft.uname(node))).toList();
		ClientProbe probe = new ClientProbe(site.shells(), draft.unames(draft.nodes()), AwaitClients.WATCH_FOLDER);
		return new ClientCheck(site.shells(), isHurried ? probe.hurried() : probe, site.clients(), nodes)
				.withGuestsOf(draft.cluster());
	}

	private Map<ClientService, String> places(Sighting now) {
		Map<ClientService, String> places = new LinkedHashMap<>();
		for (ClientService service : ClientService.all(now.cib(), now.monitor(), id -> names.getOrDefault(id, id))) {
			service.host(now.monitor()).ifPresent(uname -> places.put(service, called.apply(uname)));
		}
		return places;
	}

	@Override
	public void beforeStep(Step step) throws IOException {
		if (isUrgent || step.nodes().size() != 1 || !takesOut(step) || !begun.add(step.nodes().getFirst())) {
			return;
		}
		Map<ClientService, String> staying = places(last);
		staying.values().removeAll(step.nodes());
		new EarlierFailures(site.shells(), check(last, false)).requireNone(step.nodes().getFirst(), staying);
	}

	/** A job that is resumed may find its node stopped already. */
	private boolean takesOut(Step step) {
		return step.actions().stream().anyMatch(action -> action.effect() == Effect.ONE_NODE_AT_A_TIME)
				|| step.kind() == StepKind.PACKAGES && draft.isOut(step.nodes().getFirst());
	}

	@Override
	public void before(Action action) {
		isDue |= mayHarm(action);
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
			lines.add("It did better before " + called.apply(uname) + " was taken out. To bring that back, use "
					+ AdvisedCommand.operate(verb, called.apply(uname)) + ".");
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
		Witnesses witnesses = witnesses(busy);
		if (!look(witnesses)) {
			// The cluster is stopped, or whoever reads it back will fail.
			return List.of();
		}
		Map<ClientService, String> places = places(last);
		if (!isLast && !baseline.isWithin(places.keySet()) && takenOut(last).isEmpty()) {
			// The plan has stopped a service for a while, as for a copy, and others may need that one.
			return List.of();
		}
		isDue = false;
		ClientCheck check = check(last, false);
		for (ClientService service : places.keySet()) {
			if (!answering.contains(service.name()) && !service.hasAny(toReload)) {
				lastPlace(service).ifPresent(node -> check.recall(baseline, service, node));
			}
		}
		check.forget(new RetiredPorts(draft));
		if (!interrupted.isEmpty()) {
			check.recordAll();
		}
		Set<String> all = last.monitor().inService();
		if (first.starts(all).containsAll(last.starts(all))) {
			check.waitAtMost(WITHOUT_STARTS);
		}
		try {
			await(check, places, witnesses);
		} finally {
			AwaitClients.close(check, site);
		}
		check.warnings().forEach(site::warn);
		return told(check.results().values(), interrupted);
	}

	private Witnesses witnesses(List<String> busy) {
		List<String> nodes = draft.nodes().stream().filter(node -> draft.state().node(node).isPresent())
				.sorted(Comparator.comparing((String node) -> busy.contains(node))
						.thenComparing(node -> !last.monitor().online().contains(draft.uname(node))))
				.toList();
		return new Witnesses(site, nodes.getFirst(), nodes);
	}

	private boolean look(Witnesses witnesses) throws InterruptedIOException {
		try {
			last = witnesses.look();
			return true;
		} catch (InterruptedIOException e) {
			throw e;
		} catch (IOException e) {
			return false;
		}
	}

	private List<String> takenOut(Sighting now) {
		return first.monitor().online().stream().filter(uname -> takesServices(first, uname)
				&& !takesServices(now, uname)).toList();
	}

	private static boolean takesServices(Sighting seen, String uname) {
		return seen.monitor().report().node(uname).filter(node -> node.isOnline() && !node.isInStandby()).isPresent();
	}

	private Optional<String> lastPlace(ClientService service) {
		return site.clients().results().reversed().stream().filter(result -> result.service().equals(service.name()))
				.map(ClientResult::node).findFirst().or(() -> baseline.placeOf(service));
	}

	/** A service that Pacemaker stops meanwhile is still tried where it was, and so fails in the end. */
	private void await(ClientCheck check, Map<ClientService, String> places, Witnesses witnesses) throws IOException {
		long start = site.nanoTime();
		LongWait wait = new LongWait(site, "its clients");
		check.attempt(places, Duration.ZERO, service -> true);
		while (!check.pending().isEmpty() && check.results().values().stream().noneMatch(ClientResult::hasFailed)) {
			wait.goesOn(check.awaited());
			site.pause(PAUSE);
			if (look(witnesses)) {
				places.replaceAll((service, node) -> service.host(last.monitor()).map(called).orElse(node));
			}
			check.attempt(places, Duration.ofNanos(site.nanoTime() - start), service -> true);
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
