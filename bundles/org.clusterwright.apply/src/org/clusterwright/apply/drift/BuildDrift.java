package org.clusterwright.apply.drift;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.clusterwright.apply.drift.Drift.Cause;
import org.clusterwright.apply.drift.Drift.Item;
import org.clusterwright.apply.drift.Drift.Kind;
import org.clusterwright.apply.plan.BuildObstacles;
import org.clusterwright.apply.plan.BuildState;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.formats.setup.BuildStep;
import org.clusterwright.formats.setup.BuildStep.Handling;
import org.clusterwright.formats.setup.BuildSteps;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.text.WordList;

/** Finds the build steps that are not done, and the kernel modules that a node could not load. */
record BuildDrift(Draft draft, List<SurveyedNode> nodes, DriftFindings findings) {
	void find() {
		if (!draft.design().manages(ManagedPart.SYSTEM)) {
			return;
		}
		BuildState state = new BuildState(draft.cluster(), nodes);
		state.unknowns().forEach(fact -> fact.whyUnknown()
				.ifPresent(reason -> findings.unchecked("Not everything was compared: " + reason + ".")));
		BuildSteps.of(draft.cluster()).all().stream().filter(step -> !state.undone(step).isEmpty())
				.forEach(step -> add(step, state.undone(step)));
		for (SurveyedNode node : nodes) {
			state.modules(node.name()).forEach((module, found) -> BuildObstacles.whyNot(draft.cluster(), module, found)
					.ifPresent(why -> findings.add(new Item(Kind.RUNNING, "module:" + module + ":" + node.name(),
							node.name() + " cannot load the module " + module, "", false, Cause.UNKNOWN,
							"There, " + why))));
		}
	}

	private void add(BuildStep step, Map<String, List<String>> undone) {
		boolean isRun = step.handling() == Handling.RUN;
		Map<String, List<String>> diffs = new LinkedHashMap<>();
		undone.forEach((node, found) -> diffs.computeIfAbsent(lines("-", found)
				+ (isRun ? lines("+", step.commands()) : ""), _ -> new ArrayList<>()).add(node));
		diffs.remove("");
		boolean isNew = draft.previous().map(old -> BuildSteps.of(old.cluster()))
				.filter(old -> undone.keySet().stream().noneMatch(node -> old.has(step, node))).isPresent();
		if (step.isDueOnlyWhereNew() && !isNew) {
			return;
		}
		findings.add(new Item(Kind.RUNNING, "build:" + step.id(), "The build step " + step.id() + " is not done on "
				+ WordList.of(List.copyOf(undone.keySet())), RunningDrift.hunks(diffs), false,
				isNew ? Cause.DESIGN : Cause.UNKNOWN,
				(isRun ? "Apply does it, as in \"" : "Follow \"") + step.section() + "\" in the runbook."));
	}

	private static String lines(String sign, List<String> lines) {
		return lines.stream().map(line -> sign + line + "\n").collect(Collectors.joining());
	}
}
