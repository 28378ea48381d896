package org.clusterwright.apply.act;

import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.cib.Simulation;
import org.clusterwright.apply.guard.DrbdCopies;
import org.clusterwright.apply.guard.Guards;
import org.clusterwright.apply.guard.ReplicaIsCurrent;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.status.readers.DatabaseReplica;

/** What Pacemaker's answer to an act means for services and data, and so which consent and guards the act needs. */
public record Impact(PredictedCluster forecast, ClusterMonitor before, Simulation.Outcome outcome) {
	private static final Set<ResourceChange.Kind> RESTARTS = Set.of(ResourceChange.Kind.RESTART,
			ResourceChange.Kind.START);

	/** Takes the forecast past an edit and events. Empty if nothing can be predicted. */
	static Optional<Impact> of(PredictedCluster forecast, UnaryOperator<CibElement> edit, String... events)
			throws IOException {
		Optional<ClusterMonitor> before = forecast.monitor().filter(_ -> forecast.isPossible());
		List<ResourceChange> changes = forecast.after(edit, events);
		return before.map(monitor -> new Impact(forecast, monitor,
				new Simulation.Outcome(changes, forecast.cib(), forecast.monitor().orElseThrow())));
	}

	/** The primitives that leave service, with the resources at their top. */
	Map<String, String> lost() {
		return before.lostBy(outcome.monitor());
	}

	MovingServices departures() {
		return MovingServices.of(outcome.changes());
	}

	/** Whether a service leaves a node for another. */
	boolean movesAny() {
		return outcome.changes().stream().anyMatch(change -> !change.isFenceDevice() && !change.from().isEmpty()
				&& !change.from().containsAll(change.to()));
	}

	/**
	 * Makes the step an outage if a service is lost or a node is fenced.
	 *
	 * @param isMeant for a primitive, whether the user has asked for its stop
	 * @return the names of the services that are lost
	 */
	public List<String> askConsent(StepBuilder step, Predicate<String> isMeant) {
		Map<String, String> lost = lost();
		boolean meansAny = lost.keySet().removeIf(isMeant);
		Set<String> drbd = DrbdCopies.agents(outcome.after()).keySet();
		// DRBD is missed through the service on it.
		if (meansAny || !drbd.containsAll(lost.keySet())) {
			lost.keySet().removeAll(drbd);
		}
		List<String> services = lost.values().stream().map(forecast.live()::serviceName).distinct().toList();
		if (!services.isEmpty() || outcome.changes().stream().anyMatch(c -> c.kind() == ResourceChange.Kind.FENCE)) {
			step.outage().interrupts(services);
		}
		return services;
	}

	/** The simulator promotes a copy that reads from its peer, even if that peer stops. */
	void guardStoppedCopies(StepBuilder step) {
		Draft draft = forecast.draft();
		List<String> unames = DrbdCopies.agents(outcome.after()).keySet().stream()
				.filter(outcome.running()::containsKey).flatMap(id -> before.running().getOrDefault(id, List.of())
						.stream().filter(uname -> !outcome.running().get(id).contains(uname))).toList();
		draft.state().nodes().stream().filter(node -> unames.contains(draft.uname(node)))
				.forEach(node -> askConsentForCopies(step, node.name()));
	}

	/** Makes the step an outage if the data cannot do without the copies on a node. */
	void askConsentForCopies(StepBuilder step, String name) {
		new DrbdCopies(forecast.draft()).whyNeeded(name).ifPresent(reason -> {
			step.outage();
			forecast.draft().warn(reason);
		});
	}

	/**
	 * Lets only a copy that is known to be current take over from a primary, and warns where the former primary will
	 * not follow by itself.
	 */
	void guardPromotions(StepBuilder step) {
		guardPromotions(step, false);
	}

	/** @param isUrgent whether the primary's node may be dying, so that a replica which we cannot check only warns */
	void guardPromotions(StepBuilder step, boolean isUrgent) {
		ClusterState state = forecast.draft().state();
		DrbdCopies.agents(outcome.after()).forEach((id, resource) -> outcome.monitor().promoted(id).stream()
				.filter(uname -> !before.promoted(id).isEmpty() && !before.promoted(id).contains(uname))
				.forEach(uname -> forecast.require(step, Guards.copyIsCurrent(forecast.draft(), resource, uname))));
		for (ReplicaIsCurrent successor : ReplicaIsCurrent.between(before, outcome.monitor(), isUrgent)) {
			// One that has yet to start cannot be checked, and is judged as a failback.
			boolean runs = before.activeOn(List.of(successor.uname())).contains(successor.id());
			forecast.require(step, new ReplicaIsCurrent(successor.id(), successor.uname(), isUrgent || !runs));
			// No earlier step makes a running replica tell more, so a job need not get halfway to find that out.
			if (state.quorateMonitor().filter(now -> now.activeOn(List.of(successor.uname())).contains(successor.id()))
					.isPresent()) {
				successor.unchecked(state).ifPresent(why -> forecast.draft().refuse(successor.code(), why));
			}
			successor.doubts(state).forEach(forecast.draft()::warn);
		}
		guardFailback(before, isUrgent);
		outcome.after().configuration().all("primitive").forEach(primitive -> before.promoted(primitive.id())
				.forEach(uname -> guardDemotion(step, primitive, uname)));
	}

	/** A copy that is started and promoted in one go has had no time to catch up, and no check can come between. */
	void guardFailback(ClusterMonitor earlier, boolean isUrgent) {
		ClusterState state = forecast.draft().state();
		for (ReplicaIsCurrent copy : ReplicaIsCurrent.between(earlier, outcome.monitor(), isUrgent)) {
			if (earlier.activeOn(List.of(copy.uname())).contains(copy.id())) {
				continue;
			}
			String event = "Pacemaker would promote " + copy.id() + " on " + copy.uname() + " once it starts there";
			String top = outcome.after().configuration().byId().get(copy.id()).topResource().id();
			String advice = "First use " + operate("ban", top, copy.uname())
					+ ", and clear that ban when the node is back.";
			if (DatabaseReplica.isPromotedAtOnce(earlier.report(), copy.id())) {
				forecast.draft().refuse(RefusalCode.STALE_COPY, event + ", and lose the writes that it has missed. "
						+ advice);
			} else if (!DatabaseReplica.isAwaitedByAgent(earlier.report(), copy.id()) && state.quorateMonitor()
					.isPresent()
					&& copy.unchecked(state).isPresent()) {
				forecast.draft().refuse(RefusalCode.STALE_COPY, event + ". It is not known whether its agent waits "
						+ "until it has caught up. " + advice + ReplicaIsCurrent.CHECK_YOURSELF);
			} else {
				forecast.draft().warn(event + ". Not checked: whether its agent waits until it has caught up.");
			}
		}
	}

	private void guardDemotion(StepBuilder step, CibElement primitive, String uname) {
		String id = primitive.id();
		List<String> primaries = outcome.monitor().promoted(id);
		if (!primaries.contains(uname)) {
			(primaries.isEmpty() ? FormerPrimary.afterStop(primitive, uname, before)
					: FormerPrimary.afterTakeover(primitive, uname)).ifPresent(forecast.draft()::warn);
		} else if (outcome.changes().stream().anyMatch(change -> change.resource().equals(id)
				&& RESTARTS.contains(change.kind()) && change.promoted().contains(uname))) {
			// The simulator promotes it again, but its agent may refuse to start it.
			FormerPrimary.afterStop(primitive, uname, before).ifPresent(warning -> {
				step.outage().interrupts(List.of(forecast.live().serviceName(primitive.topResource().id())));
				forecast.draft().warn(warning);
			});
		}
	}

	/** The changes that clients notice when a node leaves or joins. A clone that loses one instance goes on. */
	List<ResourceChange> noticed() {
		Map<String, CibElement> resources = outcome.after().configuration().byId();
		Set<String> drbd = DrbdCopies.agents(outcome.after()).keySet();
		Set<String> lost = lost().keySet();
		List<ResourceChange> noticed = new ArrayList<>();
		for (ResourceChange change : outcome.changes()) {
			String id = change.resource();
			boolean isDemoted = !Collections.disjoint(before.promoted(id), change.from());
			if (change.isFenceDevice() || !resources.containsKey(id) || isSupport(forecast.live(), resources.get(id))
					&& (drbd.contains(id) || !isDemoted && !lost.contains(id))) {
				continue;
			}
			if (change.kind() != ResourceChange.Kind.STOP || !outcome.running().containsKey(id)) {
				noticed.add(change);
			} else if (isDemoted) {
				noticed.add(new ResourceChange(ResourceChange.Kind.DEMOTE, id, change.service(), false, change.from(),
						List.of(), change.promoted()));
			}
		}
		return noticed;
	}

	/** Whether it is a fence device, or in a clone that the design does not call a service. Only for wording. */
	static boolean isSupport(LiveCib cib, CibElement resource) {
		CibElement top = resource.topResource();
		return resource.isFenceDevice() || top.tag().matches("clone|master") && !cib.isService(top.id());
	}
}
