package org.clusterwright.apply.plan;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.NodeScript;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.formats.setup.BuildStep;
import org.clusterwright.model.text.ShellQuote;

/**
 * Redoes the build steps that an update undoes, such as the correction of an agent. Only those count that were done
 * before it, so nothing new comes from the design.
 */
public record KeptBuildSteps(List<BuildStep> steps, String node) {
	/** A file for each step that was done. It outlives an update that is broken off. */
	private static final String DONE = Scripts.STATE + "/built";

	public static KeptBuildSteps of(Draft draft, String node) {
		return new KeptBuildSteps(draft.isSimulated() || !draft.cluster().stack().name().hasSystem() ? List.of()
				: BuildProbe.tested(draft.cluster(), node), node);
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

	public void addAfter(StepBuilder update) {
		add(update, "checking that the update has undone no build step", step -> {
			String section = "\"" + step.section() + "\" in the runbook";
			String redo = step.handling() != BuildStep.Handling.RUN ? "" : "echo " + ShellQuote.single("redoing "
					+ section) + "\nsh -ec " + ShellQuote.single(String.join("\n", step.commands())) + " || :\n";
			return "if [ -e " + file(step) + " ] && ! " + test(step) + "; then\n" + redo + test(step) + " || { echo "
					+ ShellQuote.single("the update has undone a build step. Follow " + section) + "; exit 1; }\nfi\n"
					+ "rm -f " + file(step) + "\n";
		});
	}

	private void add(StepBuilder update, String what, Function<BuildStep, String> script) {
		if (!steps.isEmpty()) {
			update.add(new NodeScript(List.of(node), what, steps.stream().map(script).collect(Collectors.joining())))
					.note("Redoes the build steps that the update undoes.");
		}
	}
}
