package org.clusterwright.apply.act;

import static org.clusterwright.formats.ShellWords.quote;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibDifference;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.cib.MonitorAgents;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.cib.Simulation;
import org.clusterwright.apply.nodes.CommandFailure;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.state.FailureSurvey;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.ServiceFailure;
import org.clusterwright.apply.step.Site;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepTransition;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.model.text.ShellQuote;
import org.clusterwright.model.text.WordList;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.status.readers.CrmMon;

/**
 * Edits the live CIB with one patch that applies only to the version it was made for, and reads the result back. It
 * simulates the edit once more, and stops if that interrupts more than the plan said.
 *
 * @param manual the commands that do the same from a bundle
 */
public record CibPush(String node, PredictedCluster forecast, UnaryOperator<CibElement> edit, Expected expected,
		String manual) implements Action {

	public static final String SETTLE = "crm_resource --quiet --wait --timeout=1800";
	private static final int ATTEMPTS = 3;
	/** The exit status of push.sh if somebody else has changed the CIB. Pacemaker's tools do not use it. */
	private static final int CONFLICT = 223;
	/** A promotable clone may wait for its peers before it has a score, and Pacemaker is idle meanwhile. */
	private static final Duration PROMOTION = Duration.ofSeconds(90);

	/** @param changes empty if nothing runs that could be interrupted */
	record Expected(List<CibDifference> differences, Optional<List<ResourceChange>> changes, List<String> mustStop,
			Set<String> lost) {
	}

	/**
	 * Adds the edit to a step, and returns what Pacemaker does about it.
	 *
	 * @param mustStop the resources that it is to stop, because they leave the design or their files are copied
	 */
	public static List<ResourceChange> add(PredictedCluster forecast, StepBuilder step, String node,
			UnaryOperator<CibElement> edit, String manual, List<String> mustStop) throws IOException {
		SchemaRaise.addIfNeeded(forecast, step, node, edit);
		LiveCib cib = forecast.live();
		List<CibDifference> differences = CibDifference.between(forecast.cib(), edit.apply(forecast.cib()),
				cib.secrets());
		Optional<Impact> impact = Impact.of(forecast, edit);
		Optional<List<ResourceChange>> changes = impact.map(known -> known.outcome().changes());
		changes.stream().flatMap(List::stream).filter(change -> change.kind() == ResourceChange.Kind.FENCE)
				.forEach(change -> forecast.draft().refuse(RefusalCode.FENCING,
						"Pacemaker would fence " + change.resource() + " after this change. Check the design."));
		impact.ifPresent(known -> known.guardPromotions(step));
		// What stops with a removed resource comes back with the next edit, so only that one is judged.
		if (impact.isPresent() && mustStop.isEmpty()) {
			askConsent(step, new Impact(forecast, forecast.draft().state().quorateMonitor()
					.orElse(impact.get().before()), impact.get().outcome()));
		}
		step.add(new CibPush(node, forecast, edit, new Expected(differences, changes, mustStop,
				impact.map(known -> known.lost().keySet()).orElse(Set.of())), manual));
		step.leadsTo(new StepTransition.Loaded(forecast.cib()));
		return changes.orElse(List.of());
	}

	private static void askConsent(StepBuilder step, Impact impact) {
		Map<String, CibElement> wanted = impact.forecast().live().design().byId();
		List<String> stranded = impact.askConsent(step, id -> !wanted.containsKey(id) || isDisabled(wanted.get(id)));
		if (!stranded.isEmpty()) {
			step.note("Pacemaker finds no node for " + WordList.of(stranded) + " after this, unless it only waits for "
					+ "storage that is still to be promoted.");
		}
	}

	/** The command with which a person ends a property that a procedure has set. */
	public static String endByHand(String property) {
		return "crm_attribute --name " + property + " --delete";
	}

	@Override
	public List<String> nodes() {
		return List.of(node);
	}

	@Override
	public Risk risk() {
		return Risk.SERVICES.and(Risk.FENCING);
	}

	@Override
	public void perform(Site site) throws IOException {
		if (expected.changes().isPresent()) {
			site.run(node, SETTLE);
		}
		PolledNodes witnesses = new PolledNodes(site, node, forecast.draft().nodes());
		QuickStatus first = QuickStatus.on(site, node);
		try (AwaitClients clients = new AwaitClients(site, forecast, witnesses, first)) {
			MovingServices departures = MovingServices.of(expected.changes().orElse(List.of()));
			clients.learn(departures, departures.isNone() ? Set.of() : notToBeCompared(first.cib()));
			load(site, first, witnesses, clients);
		}
	}

	/** The primitives that stop or get new settings. Clients may well find their service changed. */
	private Set<String> notToBeCompared(CibElement live) {
		Map<String, CibElement> next = edit.apply(live).configuration().byId();
		Set<String> ids = new HashSet<>(expected.lost());
		live.configuration().all("primitive").filter(one -> !next.containsKey(one.id())
				|| !settings(one).equals(settings(next.get(one.id())))).forEach(one -> ids.add(one.id()));
		return ids;
	}

	private static Set<String> settings(CibElement primitive) {
		return Stream.concat(Stream.of(primitive.get("type")), primitive.pairs("instance_attributes")
				.map(pair -> pair.get("name") + "=" + pair.get("value"))).collect(Collectors.toSet());
	}

	private void load(Site site, QuickStatus first, PolledNodes witnesses, AwaitClients clients) throws IOException {
		QuickStatus before = first;
		for (int attempt = 1; !push(site, before); attempt++) {
			if (attempt == ATTEMPTS) {
				throw new Refusal(RefusalCode.CHANGED, "somebody keeps changing the CIB, so it was left as it is");
			}
			before = QuickStatus.on(site, node);
		}
		site.log("Waiting until the cluster has settled");
		MoveRevert wayBack = new MoveRevert(site, forecast, witnesses, before, expected.lost(), clients);
		site.run(node, SETTLE);
		verify(site, before, wayBack);
		try {
			wayBack.awaitClients(Takeover.Undo.NOTHING);
		} catch (Refusal unserved) {
			throw unserved.code() != RefusalCode.NOT_IN_SERVICE ? unserved
					: new ServiceFailure("the cluster has the new configuration, but " + unserved.getMessage());
		}
		if (expected.mustStop().isEmpty()) {
			forecast.live().unrestored().ifPresent(site::warn);
		}
	}

	/** False if the CIB has changed since it was read. */
	private boolean push(Site site, QuickStatus now) throws IOException {
		CibElement live = now.cib();
		CibElement next = edit.apply(live);
		List<CibDifference> differences = CibDifference.between(live, next, forecast.live().secrets());
		if (differences.isEmpty()) {
			return true;
		}
		Set<String> planned = expected.differences().stream().map(d -> d.owner() + d.before())
				.collect(Collectors.toSet());
		List<String> foreign = differences.stream().filter(d -> !d.before().isEmpty() && !d.owner().startsWith("node ")
				&& !planned.contains(d.owner() + d.before())).map(CibDifference::owner).distinct().toList();
		if (!foreign.isEmpty() && expected.changes().isPresent()) {
			throw new Refusal(RefusalCode.CHANGED,
					"somebody has changed " + WordList.of(foreign) + " since the plan was made; plan again");
		}
		checkEffects(site, now.monitor(), next);
		site.log(node + ": loading " + differences.size() + (differences.size() == 1 ? " change" : " changes")
				+ " into the CIB");
		try {
			site.run(node, Scripts.WORK_DIRECTORY + file(live, "before") + file(next, "after") + "admin_epoch="
					+ quote(live.get("admin_epoch")) + " epoch=" + quote(live.get("epoch")) + " conflict="
					+ CONFLICT + "\n" + DataLines.text(CibPush.class, "push.sh"));
			return true;
		} catch (CommandFailure failure) {
			if (failure.exit() == CONFLICT) {
				return false;
			}
			throw failure;
		}
	}

	private static String file(CibElement whole, String name) {
		CibElement bare = whole.withoutChildren();
		bare.add(whole.configuration().copy());
		bare.section("status");
		return Scripts.print(bare.xml()) + " > \"$work/" + name + "\"\n";
	}

	private void checkEffects(Site site, ClusterMonitor now, CibElement next) throws IOException {
		if (expected.changes().isEmpty()) {
			return;
		}
		Set<String> planned = expected.changes().get().stream().filter(ResourceChange::interrupts)
				.map(ResourceChange::resource).collect(Collectors.toCollection(HashSet::new));
		Simulation.Outcome outcome = new Simulation(site.shells(), node, forecast.live()::serviceName).of(next);
		// A planned move is no consent to a stop.
		now.lostBy(outcome.monitor()).keySet().stream().filter(id -> !expected.lost().contains(id))
				.forEach(planned::remove);
		List<String> more = outcome.changes().stream()
				.filter(c -> c.kind() == ResourceChange.Kind.FENCE || c.interrupts() && !planned.contains(c.resource()))
				.map(ResourceChange::text).toList();
		if (!more.isEmpty()) {
			throw new Refusal(RefusalCode.CHANGED,
					"Pacemaker would now also " + WordList.of(more) + ", so the CIB was left as it is; "
					+ "plan again");
		}
	}

	private void verify(Site site, QuickStatus before, MoveRevert wayBack) throws IOException {
		Optional<Duration> dampening = MonitorAgents.dampening(forecast.live().design(),
				expected.changes().orElse(List.of()));
		if (dampening.isPresent()) {
			site.pause(dampening.get());
			site.run(node, SETTLE);
		}
		long deadline = site.nanoTime() + PROMOTION.toNanos();
		while (true) {
			QuickStatus now = QuickStatus.on(site, node);
			List<String> failures = now.monitor().failures().entrySet().stream()
					.filter(failure -> !before.monitor().failures().containsKey(failure.getKey()))
					.map(Map.Entry::getValue).toList();
			List<String> idle = idle(before, now);
			if (!failures.isEmpty() && !idle.isEmpty()) {
				throw failure(site, before, now, wayBack, "the cluster has the new configuration, but "
						+ String.join("; ", failures) + ". Correct the design or roll back.");
			}
			List<String> active = expected.mustStop().stream().filter(now.monitor().running()::containsKey).toList();
			if (!active.isEmpty()) {
				throw new Refusal(RefusalCode.STILL_ACTIVE, WordList.of(active)
						+ " did not stop, and was left as it is");
			}
			if (idle.isEmpty() || !awaitsPromotion(before, now) || site.nanoTime() - deadline > 0) {
				failures.forEach(failure -> site.warn("During the change, " + failure + "."));
				// What does not run is for the final check to judge.
				return;
			}
			site.pause(Duration.ofSeconds(1));
			site.run(node, SETTLE);
		}
	}

	/** A resource with new settings would fail on its old node too, so only one that has merely moved goes back. */
	private ServiceFailure failure(Site site, QuickStatus before, QuickStatus now, MoveRevert wayBack, String message)
			throws IOException {
		List<FailedArrival> arrivals = FailedArrival.between(before, now);
		if (!arrivals.isEmpty() && arrivals.stream()
				.allMatch(one -> before.primitive(one.id()).xml().equals(now.primitive(one.id()).xml()))) {
			return new ServiceFailure(wayBack.after(new ServiceFailure(message), Takeover.Undo.NOTHING).getMessage());
		}
		List<CrmMon.Failure> failures = now.monitor().report().failures().stream()
				.filter(failure -> !before.monitor().failures().containsKey(failure.key())).toList();
		return new ServiceFailure(message + "\n" + String.join("\n", FailureSurvey.sentences(site.shells(),
				forecast.draft().nodes(), failures, PlannedCluster.of(forecast.draft().cluster())::called)));
	}

	/** The resources that ought to have started, or to have come back, and have not. */
	private List<String> idle(QuickStatus before, QuickStatus now) {
		Set<String> old = before.cib().configuration().byId().keySet();
		Set<String> starting = expected.changes().orElse(List.of()).stream().filter(change -> !change.to().isEmpty())
				.map(ResourceChange::resource).collect(Collectors.toSet());
		boolean isHeld = forecast.live().holdsInForce().stream().anyMatch(hold -> hold.subject().equals("cluster"));
		return now.cib().configuration().all("primitive")
				.filter(r -> starting.contains(r.id()) || !isHeld && !isDisabled(r)
						&& (expected.changes().isEmpty() || !old.contains(r.id())))
				.map(CibElement::id).filter(id -> !now.monitor().running().containsKey(id)).toList();
	}

	private static boolean awaitsPromotion(QuickStatus before, QuickStatus now) {
		return now.cib().configuration().all("primitive").anyMatch(r -> !before.monitor().running().containsKey(r.id())
				&& now.monitor().running().containsKey(r.id())
				&& (r.topResource().tag().equals("master")
						|| r.topResource().pair("meta_attributes", "promotable").isPresent()));
	}

	/** The commands that set cluster properties, for a procedure. */
	public static String setByHand(Map<String, String> properties) {
		return properties.entrySet().stream().map(property -> "crm_attribute --name " + property.getKey()
				+ " --update " + ShellQuote.single(property.getValue())).collect(Collectors.joining("\n"));
	}

	/** Whether it, or what it is in, has the target role Stopped. */
	public static boolean isDisabled(CibElement resource) {
		return resource.isResource() && (isDisabled(resource.parent()) || resource.pair("meta_attributes",
				"target-role")
				.filter(role -> role.get("value").equalsIgnoreCase("Stopped")).isPresent());
	}

	@Override
	public void describe(DocumentBuilder out) {
		if (!manual.isEmpty()) {
			out.run(Action.on(List.of(node)), manual + "\n" + SETTLE + " && crm_mon -1");
		}
	}
}
