package org.clusterwright.apply.act;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.client.ClientCheck;
import org.clusterwright.apply.client.ClientService;
import org.clusterwright.apply.client.OwnCheck;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.LongWait;
import org.clusterwright.apply.step.ServiceFailure;
import org.clusterwright.apply.step.Site;
import org.clusterwright.model.text.AdvisedCommand;
import org.clusterwright.status.readiness.ServedRecord;
import org.clusterwright.status.readiness.ServedRecord.CheckKind;

/**
 * Finds the services that are no worse than when a command began, and still serve nobody. A command that is given again
 * would otherwise take a broken service for the norm.
 *
 * @param checks        gives a check that has learned nothing yet
 * @param places        the node of each service that runs
 * @param logins        the nodes that have to answer. The command has gone without the others from its start.
 * @param isDesigned    whether the design has a check-command for a service, even one that cannot run
 * @param runsOwnChecks whether the user's checks run for every service. They always do for one that has failed.
 */
public record StandingFaults(Site site, Supplier<ClientCheck> checks, Map<ClientService, String> places,
		List<String> logins, Function<ClientService, List<OwnCheck>> ownChecks, Predicate<ClientService> isDesigned,
		boolean runsOwnChecks) {
	private static final Duration LIMIT = Duration.ofSeconds(20);
	private static final Duration PAUSE = Duration.ofSeconds(2);

	/** Whoever skips the client check of an apply, or of a command that has failed, takes all answers as they are. */
	public static void acceptAll(Shells shells, ClusterState state) throws IOException {
		run(shells, state, "accept_answers");
	}

	/** Any other command accepts those of the services that it moves. */
	static void accept(Shells shells, ClusterState state, List<ResourceChange> changes) throws IOException {
		List<String> ids = new ArrayList<>();
		if (state.cib().isPresent() && state.quorateMonitor().isPresent()) {
			for (ClientService service : ClientService.all(state.cib().get(), state.quorateMonitor().get(), id -> id)) {
				if (changes.stream().anyMatch(change -> service.isCalled(change.resource())
						&& (!change.to().isEmpty() || !change.promoted().isEmpty()))) {
					ids.add(service.id());
				}
			}
		}
		if (!ids.isEmpty()) {
			run(shells, state, "accept_answers " + Scripts.words(ids));
		}
	}

	private static void run(Shells shells, ClusterState state, String command) throws IOException {
		Shells.inParallel(state.nodes().stream().map(SurveyedNode::name).toList(),
				node -> shells.onAny(List.of(node), ServedRecord.FUNCTIONS + command, LIMIT));
	}

	/** @throws Refusal if a service has failed a client check on another node, and still fails there */
	void requireNoneBeside(String leaving) throws IOException {
		requireNone(failedBefore(node -> !node.equals(leaving)), leaving);
	}

	/** @throws Refusal if a clone still fails its clients on one of the nodes that have its new files in effect */
	void requireNoneBefore(ServerReload reload, Set<String> reloaded) throws IOException {
		Map<ClientService, ServedRecord> failed = failedBefore(reloaded::contains);
		failed.keySet()
				.removeIf(service -> !service.ids().contains(reload.resource().id()) && !service.isOnlyAddresses());
		requireNone(failed, reload.nodes().getFirst());
	}

	private void requireNone(Map<ClientService, ServedRecord> failed, String leaving) throws IOException {
		announce(failed.keySet());
		List<String> sentences = new ArrayList<>(
				checks.get().unserved(places, List.copyOf(failed.keySet()), failed.keySet(), ownChecks).values());
		sentences.addAll(missingChecks(failed));
		if (!sentences.isEmpty()) {
			throw new Refusal(RefusalCode.NOT_IN_SERVICE, String.join(" ", sentences) + " It may work only on "
					+ leaving + ", so that node is left alone. Repair the service, or move it. "
					+ AwaitClients.IF_INTENDED);
		}
	}

	/** A plan names the user's checks only if something starts, since it has not read the nodes' records. */
	private void announce(Set<ClientService> failed) {
		for (ClientService service : runsOwnChecks ? Set.<ClientService>of() : failed) {
			ownChecks.apply(service).forEach(check -> site.log(check.announcement(service.name())));
		}
	}

	/** A sentence for each check of the user's that has failed, and that this command does not have. */
	private List<String> missingChecks(Map<ClientService, ServedRecord> failed) {
		List<String> sentences = new ArrayList<>();
		failed.forEach((service, record) -> {
			for (CheckKind kind : record.failedChecks()) {
				if (!isRemoved(service, kind)
						&& ownChecks.apply(service).stream().noneMatch(check -> check.kind() == kind)) {
					sentences.add(service.name() + " has failed " + kind.title() + " on " + places.get(service)
							+ ", and only that check can show that this is over. Give the command again with it.");
				}
			}
		});
		return sentences;
	}

	/** The services whose last client check on their node has failed, with its record. */
	Map<ClientService, ServedRecord> failedBefore(Predicate<String> isAsked) throws IOException {
		Map<String, List<ServedRecord>> records = Shells
				.inParallel(logins.stream().filter(places::containsValue).filter(isAsked).toList(), this::recordsOn);
		Map<ClientService, ServedRecord> failed = new LinkedHashMap<>();
		places.forEach((service, node) -> records.getOrDefault(node, List.of()).stream()
				.filter(record -> record.hasFailed() && record.resource().equals(service.id()))
				.forEach(record -> failed.put(service, record)));
		for (Map.Entry<ClientService, ServedRecord> one : failed.entrySet()) {
			ClientService service = one.getKey();
			if (one.getValue().failedChecks().stream().anyMatch(kind -> isRemoved(service, kind))) {
				site.shells().onAny(List.of(places.get(service)), ServedRecord.FUNCTIONS
						+ ServedRecord.checkCommand(service.id(), CheckKind.DESIGN, true), LIMIT);
			}
		}
		return failed;
	}

	/** A check that the design has lost can never succeed again, so the service's ports decide. */
	private boolean isRemoved(ClientService service, CheckKind kind) {
		return kind == CheckKind.DESIGN && !isDesigned.test(service);
	}

	private List<ServedRecord> recordsOn(String node) throws IOException {
		return site.shells().onAny(List.of(node), ServedRecord.FUNCTIONS + "show_served", LIMIT)
				.orElseThrow(() -> unseen(node + " does not answer")).output().lines()
				.flatMap(line -> ServedRecord.of(line).stream()).toList();
	}

	/** @param why a clause */
	static Refusal unseen(String why) {
		return new Refusal(RefusalCode.UNSEEN, "It is not known whether the services answer their clients, because "
				+ why + ". See " + AdvisedCommand.command("status") + ".");
	}

	/**
	 * For the end of a command, when all of its work is done.
	 *
	 * @param patience      how long each of the services that are to be asked may take
	 * @param failedEarlier those of them that have failed a client check on their node
	 */
	void await(Map<ClientService, Duration> patience, Map<ClientService, ServedRecord> failedEarlier)
			throws IOException {
		announce(failedEarlier.keySet());
		Set<ClientService> failed = new HashSet<>(failedEarlier.keySet());
		long start = site.nanoTime();
		LongWait wait = new LongWait(site, "its clients");
		List<ClientService> open = List.copyOf(patience.keySet());
		while (!open.isEmpty()) {
			ClientCheck check = checks.get();
			Map<ClientService, String> unserved = check.unserved(places, open, failed,
					service -> runsOwnChecks || failedEarlier.containsKey(service) ? ownChecks.apply(service)
							: List.of());
			open = List.copyOf(unserved.keySet());
			// A failure is noted at once, so that it outlasts a command that is given up meanwhile.
			AwaitClients.close(check, site);
			failed.addAll(open);
			if (open.stream().anyMatch(service -> site.nanoTime() - start >= patience.get(service).toNanos())) {
				throw new ServiceFailure(String.join("\n", unserved.values()) + "\n" + AwaitClients.IF_INTENDED, true);
			} else if (!open.isEmpty()) {
				wait.goesOn(String.join(" ", unserved.values()));
				site.pause(PAUSE);
			}
		}
		// A node that was lost meanwhile has shown no fault either.
		failedBefore(patience.keySet().stream().map(places::get).toList()::contains);
		List<String> missing = missingChecks(failedEarlier);
		if (!missing.isEmpty()) {
			throw new ServiceFailure(String.join("\n", missing) + "\n" + AwaitClients.IF_INTENDED, true);
		}
	}
}
