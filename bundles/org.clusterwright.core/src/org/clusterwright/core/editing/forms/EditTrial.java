package org.clusterwright.core.editing.forms;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.Decisions;
import org.clusterwright.core.editing.edits.ElementNames;
import org.clusterwright.core.editing.edits.GuidedEdit;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.model.design.Bond;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.edit.AffectedSpace;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.EcoreUtil2;

/**
 * An edit, tried out with what has been typed so far. Its problems are only those that the design did not have before.
 *
 * @param added    the names of the things that it adds
 * @param effects  sentences on what else it brings in or changes
 * @param warnings also about storage that it moves or shrinks
 * @param text     the design afterward
 */
public record EditTrial(Entries entries, Optional<String> refusal, List<String> added, List<String> effects,
		List<String> errors, List<String> warnings, String text) {
	/** Runs all checks, so it is not for the UI thread. */
	public static EditTrial of(ClusterLanguage language, String text, FormEdit edit, Optional<ElementPath> row,
			Map<String, String> typed) {
		Entries entries = new Entries(typed, new Decisions(Map.of()));
		List<String> added = new ArrayList<>();
		EditResult result = new ClusterEditor(language).edit(text, design -> {
			Set<EObject> old = new HashSet<>(EcoreUtil2.eAllContentsAsList(design));
			old.add(design);
			edit.apply(design, row.flatMap(path -> path.find(design)), entries);
			added.addAll(titles(design, old));
		});
		if (!(result instanceof EditResult.Edited edited)) {
			return new EditTrial(entries, Optional.of(((EditResult.Rejected) result).reason()), List.of(), List.of(),
					List.of(), List.of(), text);
		}
		String after = Replacement.apply(text, edited.replacements());
		List<Finding> problems = GuidedEdit.newProblems(language, text, after);
		List<String> effects = new ArrayList<>();
		EffectiveCluster before = effective(language, text);
		if (edit.adds()) {
			effects.addAll(SideEffects.between(before, effective(language, after)));
			// What is only unfinished is no mistake. One step of each kind stands for the others.
			Map<Code, String> steps = new LinkedHashMap<>();
			problems.stream().filter(problem -> !problem.isError()).forEach(
					problem -> Unfinished.nextStep(problem).ifPresent(step -> steps.putIfAbsent(problem.code(), step)));
			problems.removeIf(problem -> !problem.isError() && steps.containsKey(problem.code()));
			steps.computeIfPresent(Code.NIC_WITHOUT_MAC,
					(_, _) -> "You can practice without the MAC addresses, but not export.");
			effects.addAll(steps.values());
		}
		return new EditTrial(entries, Optional.empty(), added, effects, messages(problems, Severity.ERROR).toList(),
				Stream.concat(edited.affected().stream().limit(1).map(space -> danger(before, space)),
						messages(problems, Severity.WARNING)).toList(), after);
	}

	private static String danger(EffectiveCluster cluster, AffectedSpace space) {
		return "This " + (space.isMoved() ? "moves " : "shrinks ")
				+ ElementNames.device(cluster.partitions().common(), space.name())
				+ ". On an installed cluster, that destroys its data.";
	}

	/** What several nodes get is named once. */
	private static List<String> titles(Cluster design, Set<EObject> old) {
		List<String> titles = new ArrayList<>();
		for (EObject one : EcoreUtil2.eAllContentsAsList(design)) {
			boolean isThing = one instanceof Named && !(one instanceof Section) || one instanceof Partition;
			boolean isOwn = old.contains(one.eContainer()) || one instanceof DrbdResource || one instanceof Bond
					|| one instanceof LogicalVolume;
			if (!old.contains(one) && isThing && isOwn) {
				titles.add(one.eContainer() instanceof Node ? ElementNames.own(one)
						: CompoundRows.title(CompoundRows.rowOf(one)));
			}
		}
		return titles.stream().distinct().toList();
	}

	private static EffectiveCluster effective(ClusterLanguage language, String text) {
		return Stacks.effective(language.parse(text).root().orElseThrow());
	}

	private static Stream<String> messages(List<Finding> findings, Severity severity) {
		return findings.stream().filter(one -> one.severity() == severity).map(Finding::message);
	}
}
