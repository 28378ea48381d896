package org.clusterwright.apply.plan;

import static org.clusterwright.model.text.AdvisedCommand.command;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.plan.BuildState.ModuleState;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.ShellActions;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.formats.san.IscsiFiles;
import org.clusterwright.formats.setup.BuildStep;
import org.clusterwright.formats.setup.BuildStep.Handling;
import org.clusterwright.formats.setup.BuildStep.Phase;
import org.clusterwright.formats.setup.BuildSteps;
import org.clusterwright.formats.setup.WorkloadSteps;
import org.clusterwright.model.text.WordList;

/** Plans the build steps that follow a node's packages and files: it runs them, checks them or names them. */
final class BuildWork {
	private final Draft draft;
	private final BuildSteps steps;
	private final BuildState state;
	private final List<String> added;
	private final List<FileChange> files;

	/** Before any step has taken its files. */
	BuildWork(Draft draft) {
		this.draft = draft;
		steps = draft.isSimulated() ? new BuildSteps(List.of()) : draft.design().buildSteps();
		state = new BuildState(draft.cluster(), draft.nodes().stream().filter(node -> !draft.needsUpgrade(node))
				.map(draft::node).toList());
		added = draft.newNodes();
		files = draft.files(file -> !file.isCosmetic());
	}

	void check() {
		new BuildObstacles(draft, state).check(tryingModules());
		steps.all().stream().filter(step -> state.differs(step) && !newlyNeeding(step).isEmpty())
				.forEach(step -> draft.refuse(RefusalCode.NOT_READY,
						SameOutput.complaint(state.undone(step)) + " " + advice(step)));
	}

	/** A node that has not needed a module since it booted has not loaded it, and lacks nothing. */
	private List<String> tryingModules() {
		return steps.in(Phase.MODULES).stream().flatMap(step -> nodes(step).stream()
				.filter(node -> state.modules(node).values().stream()
						.anyMatch(found -> found != ModuleState.LOADED || added.contains(node)))
				.filter(node -> isNewOn(step, node)
						|| files.stream().anyMatch(file -> file.node().equals(node) && file.kind() == FileKind.DRBD)))
				.toList();
	}

	private List<String> nodes(BuildStep step) {
		return step.nodeNames().stream().filter(draft.nodes()::contains).filter(node -> !draft.needsUpgrade(node))
				.toList();
	}

	private boolean isNewOn(BuildStep step, String node) {
		return added.contains(node) || draft.isNewWork(old -> !BuildSteps.of(old.cluster()).has(step, node));
	}

	private List<String> newlyNeeding(BuildStep step) {
		return nodes(step).stream().filter(node -> isNewOn(step, node)).toList();
	}

	/** Adds the steps of a phase that only new nodes have to the step that sets those up. */
	void addTo(StepBuilder setup, Phase phase, List<String> nodes) {
		for (BuildStep step : steps.in(phase)) {
			List<String> where = nodes.stream().filter(nodes(step)::contains).toList();
			if (step.handling() == Handling.RUN && !step.commands().isEmpty() && !where.isEmpty()) {
				show(setup, step, where, List.of()).run(Risk.SERVICES.unchecked("preparing the system"), where,
						step.call());
			}
		}
	}

	private static StepBuilder show(StepBuilder to, BuildStep step, List<String> nodes, List<String> found) {
		return to.show(step.section() + ", on " + WordList.of(nodes), String.join("\n-", found),
				String.join("\n+", step.commands()));
	}

	void addSteps() {
		List<String> trying = tryingModules();
		if (!trying.isEmpty()) {
			addTo(draft.step(StepKind.SYSTEM, "Try the kernel modules"), Phase.MODULES, trying);
		}
		List<BuildStep> undone = steps.all().stream().filter(this::isToRun).toList();
		if (!undone.isEmpty()) {
			StepBuilder prepare = draft.step(StepKind.SYSTEM, "Prepare the system")
					.outlastsRollback("the system's new settings");
			for (BuildStep step : undone) {
				// Node by node, so that what is left after an interruption is a part of what was approved.
				state.undone(step).forEach((node, found) -> show(prepare, step, List.of(node), found));
				prepare.run(Risk.SERVICES.unchecked("preparing the system"), List.copyOf(state.undone(step).keySet()),
						step.call());
			}
			if (!draft.isBuild() && !draft.isOffline()) {
				prepare.note("To leave these settings as they are, use --skip " + Skip.SYSTEM.word() + ".");
			}
		}
		steps.find(BuildSteps.SBD).filter(step -> !added.isEmpty() && isOwn(step))
				.ifPresent(step -> SbdSteps.add(draft, step.test()));
		steps.find(BuildSteps.SSH).filter(step -> !newlyNeeding(step).isEmpty() && isOwn(step))
				.ifPresent(_ -> MigrationLogins.add(draft));
		List<String> named = steps.all().stream().filter(step -> !isOwn(step))
				.filter(step -> step.handling() == Handling.NAME && !newlyNeeding(step).isEmpty())
				.filter(step -> step.phase() != Phase.HAND_OVER || draft.isBuild())
				.map(step -> "\"" + step.section() + "\"").distinct().toList();
		if (!named.isEmpty()) {
			draft.note("Some work is left to you. Follow " + WordList.of(named)
					+ (draft.isOffline() ? " in the runbook." : " in the output of " + command("runbook") + "."));
		}
	}

	/** Whether apply does it for new nodes although no script can, because it takes several nodes. */
	private boolean isOwn(BuildStep step) {
		return List.of(BuildSteps.SBD, BuildSteps.SSH).contains(step.id()) && !draft.state().skips(Skip.SYSTEM);
	}

	private boolean isToRun(BuildStep step) {
		return step.handling() == Handling.RUN && !state.undone(step).isEmpty() && !isOnlyAdvised(step);
	}

	private boolean isOnlyAdvised(BuildStep step) {
		return step.isDueOnlyWhereNew() && !draft.isBuild() && newlyNeeding(step).isEmpty();
	}

	/**
	 * What stops the apply until a person has done it, with its section of the runbook. Work that was undone before,
	 * and that this change does not touch, is only a warning: it must not keep a running cluster from being changed.
	 *
	 * @param isLate whether the nodes have restarted with their new files
	 */
	Map<Action, String> checks(boolean isLate) {
		Map<Action, String> checks = new LinkedHashMap<>();
		for (BuildStep step : steps.all().stream().filter(step -> awaitsRestart(step) == isLate).toList()) {
			// Setting up a node can undo a step.
			List<String> undone = nodes(step).stream().filter(node -> state.undone(step).containsKey(node)
					|| added.contains(node) && state.hasAnswered(step, node))
					.filter(node -> !isOwn(step) || !added.contains(node)).toList();
			if (undone.isEmpty() || step.handling() == Handling.RUN && !isOnlyAdvised(step)) {
				continue;
			}
			if (isOnlyAdvised(step) || undone.stream().noneMatch(node -> isTouched(step, node))) {
				draft.warn((state.differs(step) ? SameOutput.complaint(state.undone(step))
						: "A build step is not done on " + WordList.of(undone) + ".") + " " + advice(step));
			} else if (step.handling() == Handling.COMPARE) {
				checks.put(new SameOutput(nodes(step), step.test(), advice(step)), step.section());
			} else {
				checks.put(new ShellActions.Require(undone, "(" + step.test() + ")", advice(step)), step.section());
			}
		}
		return checks;
	}

	/** A running node gets a new multipath name only with its restart. */
	private boolean awaitsRestart(BuildStep step) {
		return step.id().startsWith(WorkloadSteps.WWID) && files.stream()
				.filter(file -> file.path().equals("/etc/multipath.conf") || file.path().startsWith(IscsiFiles.TARGETS))
				.anyMatch(file -> !added.contains(file.node()));
	}

	private boolean isTouched(BuildStep step, String node) {
		return isNewOn(step, node) || !NodeSetupSteps.missingPackages(draft, node).isEmpty()
				|| files.stream().anyMatch(file -> step.test().contains(file.path()))
				|| steps.all().stream().anyMatch(other -> other.section().equals(step.section()) && isToRun(other));
	}

	private static String advice(BuildStep step) {
		return NodeSetupSteps.runbook(step.section());
	}
}
