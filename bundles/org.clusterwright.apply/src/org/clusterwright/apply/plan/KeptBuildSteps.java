package org.clusterwright.apply.plan;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.NodeScript;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.formats.setup.BuildStep;
import org.clusterwright.formats.setup.BuildSteps;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.pacemaker.KernelModules;
import org.clusterwright.model.text.ShellQuote;

/**
 * Redoes the build steps that an update undoes, such as the correction of an agent. Only those count that were done
 * before it, so nothing new comes from the design.
 */
public record KeptBuildSteps(List<BuildStep> steps, String node) {
	/** A file for each step that was done. It outlives an update that is broken off. */
	private static final String DONE = Scripts.STATE + "/built";

	public static KeptBuildSteps of(Draft draft, String node) {
		if (draft.isSimulated() || !draft.cluster().stack().name().hasSystem()) {
			return new KeptBuildSteps(List.of(), node);
		}
		return new KeptBuildSteps(Stream.concat(BuildSteps.of(draft.cluster()).in(BuildStep.Phase.MODULES).stream()
				.filter(step -> step.nodeNames().contains(node)).map(step -> withoutLoading(step, draft.cluster())),
				BuildProbe.tested(draft.cluster(), node).stream()).toList(), node);
	}

	/** A new kernel must have the modules. It is for their agents to load them. */
	private static BuildStep withoutLoading(BuildStep modules, EffectiveCluster cluster) {
		return new BuildStep(modules.id(), modules.phase(), BuildStep.Handling.CHECK, modules.nodes(),
				modules.section(), "", Optional.empty(), List.of(), KernelModules.check(KernelModules.needed(cluster)));
	}

	private static String test(BuildStep step) {
		return "timeout 60 sh -c " + ShellQuote.single(step.test()) + " > /dev/null 2>&1";
	}

	private static String file(BuildStep step) {
		return ShellQuote.single(DONE + "/" + step.id());
	}

	public void addBefore(StepBuilder update) {
		add(update, "noting which build steps are done",
				step -> "if " + test(step) + "; then mkdir -p " + DONE + "; : > " + file(step) + "; fi\n");
	}

	/** Before the reboot, since the cluster may start at boot. */
	public void addAfter(StepBuilder update) {
		// An update may take a module from the kernel that is about to go.
		new KeptBuildSteps(steps.stream().filter(step -> step.phase() != BuildStep.Phase.MODULES).toList(), node)
				.addRepair(update, false);
	}

	/** Only the new kernel and the restarted daemons show all that the update has done. */
	public void addAfterReboot(StepBuilder comeback) {
		addRepair(comeback, true);
	}

	private void addRepair(StepBuilder update, boolean isLast) {
		add(update, "checking that the update has undone no build step", step -> {
			String section = "\"" + step.section() + "\" in the runbook";
			String redo = step.handling() != BuildStep.Handling.RUN ? "" : "echo " + ShellQuote.single("redoing "
					+ section) + "\nsh -ec " + ShellQuote.single(String.join("\n", step.commands())) + " || :\n";
			return "if [ -e " + file(step) + " ] && ! " + test(step) + "; then\n" + redo + test(step) + " || { echo "
					+ ShellQuote.single("the update has undone a build step. Follow " + section) + "; exit 1; }\nfi\n"
					+ (isLast ? "rm -f " + file(step) + "\n" : "");
		});
	}

	private void add(StepBuilder update, String what, Function<BuildStep, String> script) {
		if (!steps.isEmpty()) {
			update.add(new NodeScript(Risk.SERVICES.unchecked("updating the packages"), List.of(node), what,
					steps.stream().map(script).collect(Collectors.joining())))
					.note("Redoes the build steps that the update undoes.");
		}
	}
}
