package org.clusterwright.tests.states;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.apply.ClusterChanges;
import org.clusterwright.apply.drill.DrillScope;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.operate.ActionPlan;
import org.clusterwright.apply.operate.ActionResult;
import org.clusterwright.apply.operate.ClusterActions;
import org.clusterwright.apply.operate.ReadOnlyMark;
import org.clusterwright.apply.operate.Request;
import org.clusterwright.apply.run.ApplyProgress;
import org.clusterwright.apply.run.Proposal;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Step;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.status.live.Place;
import org.clusterwright.tests.Designs;

/** Gives the product an order, and agrees to just what its plan asks for. */
final class Operator {
	enum Ending {
		REFUSED, NOTHING_TO_DO, FAILED, DONE
	}

	/** Null until a plan has been accepted. */
	Checker.Agreement agreement;
	String warnings = "";
	final List<String> without;
	/** The plan without its wording: its refusals' codes, its consents, and the kind of each step. */
	final List<String> outline = new ArrayList<>();
	private final ModelCluster cluster;
	private final Order order;
	private final Path home;
	private final String leftPlace;

	Operator(ModelCluster cluster, Order order, Path home) {
		this.cluster = cluster;
		this.order = order;
		this.home = home;
		without = order.without(cluster);
		leftPlace = cluster.disks.inUse();
	}

	/** @param meanwhile happens while the user reads the plan */
	Ending give(ModelShells shells, Runnable meanwhile) {
		cluster.trace.add("> " + order.text());
		try (ClusterChanges changes = new ClusterChanges(Designs.LANGUAGE, shells, Place.SITE, Optional.empty())) {
			changes.shells().useClock(shells);
			return order.bringsDesign() ? apply(changes, meanwhile) : operate(changes.shells(), meanwhile);
		} catch (IOException e) {
			return ending(shells.changes.isEmpty() ? Ending.REFUSED : Ending.FAILED, e.getMessage());
		} finally {
			shells.settle();
			cluster.checker.end();
		}
	}

	private Ending ending(Ending ending, Object words) {
		cluster.trace.add(ending + " " + words);
		return ending;
	}

	private void outline(ChangePlan plan) {
		plan.refusals().values().forEach(code -> outline.add("refused: " + code));
		outline.add("needs " + ClusterChanges.Consent.neededFor(plan));
		plan.risk().gaps().forEach(gap -> outline.add("not checked: " + gap.cause()));
		plan.steps().forEach(step -> outline.add(step.title() + ": " + step.effect() + " " + step.services()));
	}

	private void agree(Checker.Agreement given, Runnable meanwhile) {
		cluster.trace.add(given.toString());
		meanwhile.run();
		agreement = given;
		cluster.checker.begin(given);
	}

	private Set<Skip> checkedByHand() {
		return order.verb().equals("drill") ? Set.of() : cluster.checkedByHand();
	}

	private Ending operate(Shells shells, Runnable meanwhile) throws IOException {
		Design design = (cluster.hasOldDesign ? Layout.TWO : cluster.layout)
				.design(order.text().contains("--check") ? "checked" : "unchanged");
		ClusterActions actions = new ClusterActions(shells, design,
				new ReadOnlyMark(Map.of("HOME", home.toString()), design.name(), Place.SITE), checkedByHand());
		ActionPlan plan = actions.plan(new Request(
				Request.Kind.valueOf(order.verb().toUpperCase(Locale.ROOT).replace('-', '_')),
				order.text().contains("service") ? cluster.layout.service() : "", order.node(),
				order.verb().equals("update") ? "update-packages" : "", without,
				new DrillScope(order.text().contains(DrillScope.MOVES_ONLY), "")));
		warnings = plan.warnings().toString();
		outline.add("can run: " + plan.canRun() + ", outage: " + plan.isOutage() + ", data: " + plan.destroysData());
		plan.job().ifPresent(this::outline);
		if (!plan.canRun()) {
			return ending(plan.obstacles().isEmpty() ? Ending.NOTHING_TO_DO : Ending.REFUSED, plan.obstacles());
		}
		Set<String> stops = order.verb().matches("disable|restart") ? Set.of(ModelCluster.APP)
				: order.text().equals("stop") && plan.isOutage() ? Set.copyOf(Checker.SERVICES) : Set.of();
		agree(new Checker.Agreement(plan.isOutage(), plan.destroysData(), plan.startsAlone(), plan.confirmsFencing(),
				stops, "" + plan.effects() + plan.warnings() + plan.job().map(ChangePlan::summary).orElse("")),
				meanwhile);
		ActionResult result = actions.run(plan, _ -> { });
		return ending(result.isOk() ? Ending.DONE : Ending.FAILED, result.problems());
	}

	private Ending apply(ClusterChanges changes, Runnable meanwhile) throws IOException {
		changes.leaveOut(without);
		changes.skip(order.text().contains("--skip") ? EnumSet.allOf(Skip.class) : checkedByHand());
		cluster.disks.mayBeLeft = order.text().contains("--leave-files");
		changes.leaveFiles(cluster.disks.mayBeLeft ? List.of(leftPlace) : List.of());
		cluster.isUpgrading = order.change().equals("upgrade");
		if (cluster.isUpgrading) {
			changes.planUpgrades();
		}
		Design design = cluster.layout.design(order.change());
		int entry = 0;
		if (order.verb().equals("rollback")) {
			List<JournalEntry> history = changes.history(cluster.layout.design());
			entry = ClusterChanges.entryBefore(history).orElseThrow().number();
			design = changes.earlierDesign(cluster.layout.design(), history, entry);
		}
		Proposal proposal = changes.plan(design, SecretSource.NONE, entry);
		ChangePlan plan = proposal.plan();
		outline(plan);
		if (!plan.obstacles().isEmpty() || plan.steps().isEmpty()) {
			return ending(plan.obstacles().isEmpty() ? Ending.NOTHING_TO_DO : Ending.REFUSED, plan.obstacles());
		}
		Set<ClusterChanges.Consent> asked = ClusterChanges.Consent.neededFor(plan);
		boolean isOutage = asked.contains(ClusterChanges.Consent.OUTAGE);
		Set<String> stops = Checker.SERVICES.stream().filter(service -> isOutage && order.change().equals("cluster")
				|| asked.contains(ClusterChanges.Consent.DELETED_SERVICE)
						&& plan.consequences().deletedServices().toString().contains(service))
				.collect(Collectors.toCollection(HashSet::new));
		// Moving a service's files takes a restart with a pause. The plan must name it, and the service must come back.
		if ((order.change().contains("volume") || cluster.layout.compareTo(Layout.GUEST) >= 0)
				&& plan.services().contains(cluster.layout.user())) {
			stops.add(ModelCluster.APP);
		}
		warnings = plan.warnings().toString();
		agree(new Checker.Agreement(isOutage, asked.contains(ClusterChanges.Consent.DESTROYED_DATA), false, false,
				stops, plan.summary() + plan.services() + plan.warnings()), meanwhile);
		Optional<String> failure = changes.apply(proposal, asked, new ApplyProgress() {
			@Override
			public void stepStarted(int index, Step step) {
				cluster.trace.add("step: " + step.title());
			}

			@Override
			public void stepDone(int index, Step step) {
				// The next line of the trace shows it.
			}

			@Override
			public void log(String line) {
				// The model notes the commands itself.
			}
		}).failure();
		return ending(failure.isEmpty() ? Ending.DONE : Ending.FAILED, failure.orElse(""));
	}
}
