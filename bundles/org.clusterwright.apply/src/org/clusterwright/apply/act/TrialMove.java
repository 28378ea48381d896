package org.clusterwright.apply.act;

import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.cib.Simulation;
import org.clusterwright.apply.client.ClientOptions;
import org.clusterwright.apply.client.ClientService;
import org.clusterwright.apply.guard.ClusterIsWhole;
import org.clusterwright.apply.guard.CopiesAreCurrent;
import org.clusterwright.apply.guard.Guards;
import org.clusterwright.apply.guard.NodesAreOnline;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Check;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.Site;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.status.readers.DatabaseReplica;

/**
 * A drill's move. Its constraint stays until clients have tried the service, so this also works for one that would not
 * stay on that node by itself. It does nothing if the service is there already.
 *
 * @param constraint   the location that holds the service on the node
 * @param moving       what is predicted to move with it
 * @param returning    what is predicted to move once the constraint is gone
 * @param switchesBack whether a database's former primary is then promoted again
 */
public record TrialMove(PredictedCluster forecast, ClientService service, String uname, CibElement constraint,
		MovingServices moving, MovingServices returning, boolean switchesBack) implements Action {
	/** With this beginning, it counts as a move: status shows it, apply keeps it and clear removes it. */
	private static final String PREFIX = "cli-prefer-drill-";
	/** The constraint's end in a simulation. */
	private static final String END = "2999-01-01 00:00:00 Z";

	/** What a drill needs before each of its steps. */
	public static List<Precondition> conditions(Draft draft) {
		return List.of(new ClusterIsWhole(draft.nodes()), new CopiesAreCurrent(draft));
	}

	/** For each database that a person has to repair after a switchover, a sentence that says so. */
	public static Map<String, String> primariesNeedingPeople(PredictedCluster forecast) {
		ClusterMonitor monitor = forecast.monitor().orElseThrow();
		Map<String, String> found = new LinkedHashMap<>();
		forecast.cib().configuration().all("primitive").forEach(primitive -> monitor.promoted(primitive.id()).stream()
				.flatMap(uname -> FormerPrimary.afterTakeover(primitive, uname).stream())
				.forEach(sentences -> found.put(primitive.id(), sentences)));
		return found;
	}

	/**
	 * Adds a step, unless Pacemaker would not move the service there, or would stop something else for it.
	 *
	 * @param pinned the primitives that must keep their primaries
	 * @return the states that the cluster passes through; none if there is no step
	 */
	public static List<ClusterMonitor> add(PredictedCluster forecast, String title, ClientService service, String uname,
			Set<String> pinned) throws IOException {
		Draft draft = forecast.draft();
		ClusterMonitor before = forecast.monitor().orElseThrow();
		Simulation simulation = new Simulation(forecast.shells(), speaker(draft), forecast.live()::serviceName);
		for (CibResource top : service.tops().stream().filter(one -> !one.isClone() || one.isPromotable()).toList()) {
			CibElement expiring = expiring(draft, top, uname);
			Simulation.Outcome outcome = simulation.of(with(forecast.cib(), expiring));
			boolean switchesBack = switchesBack(simulation, outcome, expiring);
			// Its end would promote the former primary, which nobody would have checked by then.
			CibElement constraint = switchesBack ? lasting(draft, top, uname) : expiring;
			Impact held = new Impact(forecast, before,
					switchesBack ? simulation.of(with(forecast.cib(), constraint)) : outcome);
			ClusterMonitor after = held.outcome().monitor();
			if (service.host(after).equals(Optional.of(uname)) && held.lost().isEmpty()
					&& pinned.stream().allMatch(id -> before.promoted(id).equals(after.promoted(id)))) {
				forecast.note(_ -> held.outcome().after());
				Impact released = Impact.of(forecast, cib -> without(cib, Set.of(constraint.id()))).orElseThrow();
				StepBuilder step = draft.step(StepKind.RESOURCES, title).causes(held.noticed())
						.causes(released.noticed());
				conditions(draft).forEach(step::requires);
				step.add(new TrialMove(forecast, service, uname, constraint, held.departures(), released.departures(),
						switchesBack));
				return List.of(after, released.outcome().monitor());
			}
		}
		return List.of();
	}

	private static boolean switchesBack(Simulation simulation, Simulation.Outcome held, CibElement constraint)
			throws IOException {
		List<String> databases = DatabaseReplica.ids(held.monitor().report());
		if (databases.isEmpty()) {
			return false;
		}
		ClusterMonitor released = simulation.of(without(held.after(), Set.of(constraint.id()))).monitor();
		return databases.stream().anyMatch(id -> !held.monitor().promoted(id).equals(released.promoted(id)));
	}

	/** For services that are predicted to be on these nodes by then. The scores of agents can make it otherwise. */
	public static void addInCase(PredictedCluster forecast, StepBuilder step, Map<ClientService, String> unames) {
		Draft draft = forecast.draft();
		conditions(draft).forEach(step::requires);
		unames.forEach((service, uname) -> step.add(new TrialMove(forecast, service, uname,
				expiring(draft, service.tops().getFirst(), uname), MovingServices.NONE.orAnyInDrill(),
				MovingServices.NONE,
				false)));
	}

	/** Adds a step that deletes the constraints of an interrupted drill, if there are any. Returns whether so. */
	public static boolean addCleanup(PredictedCluster forecast) throws IOException {
		Set<String> ids = forecast.cib().configuration().all("rsc_location").map(CibElement::id)
				.filter(id -> id.startsWith(PREFIX)).collect(Collectors.toSet());
		if (ids.isEmpty()) {
			return false;
		}
		Impact impact = Impact.of(forecast, cib -> without(cib, ids)).orElseThrow();
		StepBuilder step = forecast.draft().step(StepKind.RESOURCES, "Delete the constraint of the last drill")
				.causes(impact.noticed());
		List<ResourceChange> changes = impact.outcome().changes();
		if (changes.stream().anyMatch(change -> !change.promoted().isEmpty())) {
			step.requires(new CopiesAreCurrent(forecast.draft()));
		}
		step.add(new Takeover(forecast, List.of(new SettleWait(speaker(forecast.draft()), ids.stream().sorted()
				.map(id -> CibCommand.deleteConstraint(id).line).toList())), impact.departures(),
				impact.lost().keySet(), Takeover.Undo.NOTHING));
		return true;
	}

	private static String speaker(Draft draft) {
		return draft.state().speaker().orElseThrow().name();
	}

	private static CibElement lasting(Draft draft, CibResource top, String uname) {
		CibElement location = new CibElement("rsc_location").set("id", PREFIX + top.id()).set("rsc", top.id())
				.set("node", uname).set("score", "INFINITY");
		return top.isPromotable() ? location.set("role", CibCommand.promotedRole(draft.cluster())) : location;
	}

	/**
	 * A killed drill must not hold the service for good. The two forms differ in more than their end: Pacemaker ignores
	 * the role of a location that has a rule.
	 */
	private static CibElement expiring(Draft draft, CibResource top, String uname) {
		CibElement location = new CibElement("rsc_location").set("id", PREFIX + top.id()).set("rsc", top.id());
		if (top.isPromotable()) {
			location.set("role", CibCommand.promotedRole(draft.cluster()));
		}
		CibElement rule = new CibElement("rule").set("id", location.id() + "-rule").set("score", "INFINITY")
				.set("boolean-op", "and");
		rule.add(new CibElement("expression").set("id", location.id() + "-node").set("attribute", "#uname")
				.set("operation", "eq").set("value", uname).set("type", "string"));
		rule.add(new CibElement("date_expression").set("id", location.id() + "-end").set("operation", "lt")
				.set("end", END));
		location.add(rule);
		return location;
	}

	private static CibElement with(CibElement cib, CibElement constraint) {
		CibElement copy = cib.copy();
		copy.configuration().section("constraints").add(constraint.copy());
		return copy;
	}

	private static CibElement without(CibElement cib, Set<String> ids) {
		CibElement copy = cib.copy();
		copy.configuration().all("rsc_location").filter(one -> ids.contains(one.id())).toList()
				.forEach(CibElement::remove);
		return copy;
	}

	@Override
	public void perform(Site site) throws IOException {
		String node = nodes().getFirst();
		ClusterMonitor before = QuickStatus.on(site, node).monitor();
		if (service.host(before).equals(Optional.of(uname))) {
			return;
		}
		boolean isThere;
		try {
			new Takeover(forecast, List.of(new SettleWait(node, List.of(create(site.clients().options().patience()))),
					new Check(List.of(Guards.servicesHaveArrived(before, Set.of())))), moving, Set.of(),
					new Takeover.Undo(List.of(delete()), List.of(), "The drill's constraint has been deleted."))
					.perform(site);
			isThere = service.host(QuickStatus.on(site, node).monitor()).equals(Optional.of(uname));
			if (switchesBack) {
				site.require(List.of(new CopiesAreCurrent(forecast.draft())));
			}
			new Takeover(forecast, List.of(new SettleWait(node, List.of(delete()))), returning, Set.of(),
					Takeover.Undo.NOTHING).perform(site);
		} catch (IOException failure) {
			if (!(failure instanceof Refusal refusal && refusal.code() == RefusalCode.LOCKED)) {
				abandon(site);
			}
			throw failure;
		}
		if (!isThere) {
			throw new Refusal(RefusalCode.NO_TAKEOVER, "Pacemaker has not moved " + service.name() + " to " + uname
					+ "." + NodesAreOnline.SEE_STATUS);
		}
	}

	/** Not every failure takes the way back, and to delete the constraint twice does no harm. */
	private void abandon(Site site) throws InterruptedIOException {
		if (switchesBack) {
			site.warn("The drill's constraint may still hold " + service.name() + " on " + uname + ". Without it, the "
					+ "former primary is promoted again. Once status shows that copy as current, use "
					+ operate("clear", service.name()) + ".");
			return;
		}
		Thread.interrupted();
		site.shells().onAny(forecast.draft().nodes().stream().filter(node -> !site.lostNodes().contains(node)).toList(),
				delete(), Duration.ofMinutes(1));
	}

	/** The node's own clock says when the constraint ends. */
	private String create(Duration patience) {
		return CibCommand.create(constraint).line.replaceAll("\n\\s*", "").replace(END, "'\"$(date -u -d +"
				+ TemporaryConstraint.LIFETIME.plus(patience).toMinutes() + "min '+%F %T Z')\"'");
	}

	private String delete() {
		return CibCommand.deleteConstraint(constraint.id()).line;
	}

	@Override
	public Risk risk() {
		return Risk.SERVICES;
	}

	@Override
	public List<String> nodes() {
		return List.of(speaker(forecast.draft()));
	}

	@Override
	public List<String> commandLines() {
		return moving.predicted().isEmpty() ? List.of()
				: List.of(create(ClientOptions.USUAL.patience()), CibPush.SETTLE, delete());
	}

	@Override
	public void describe(DocumentBuilder out) {
		out.run(Action.on(nodes()), String.join("\n", commandLines()));
	}
}
