package org.clusterwright.core.forms;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.core.edits.Decisions;
import org.clusterwright.core.edits.GuidedEdit;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Severity;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.EcoreUtil2;

/**
 * An edit, tried out with what has been typed so far. Its problems are only those that the design did not have before.
 *
 * @param added    the names of the things that it adds
 * @param warnings also about storage that it moves or shrinks
 */
public record EditTrial(Entries entries, Optional<String> refusal, List<String> added, List<String> errors,
		List<String> warnings) {
	/** Runs all checks, so it is not for the UI thread. */
	public static EditTrial of(ClusterLanguage language, String text, FormEdit edit, Optional<ElementPath> row,
			Map<String, String> typed) {
		Entries entries = new Entries(typed, new Decisions(Map.of()));
		List<String> added = new ArrayList<>();
		EditResult result = new ClusterEditor(language).edit(text, design -> {
			Set<EObject> old = new HashSet<>(EcoreUtil2.eAllContentsAsList(design));
			old.add(design);
			edit.apply(design, row.flatMap(path -> path.find(design)), entries);
			EcoreUtil2.eAllContentsAsList(design).stream()
					.filter(one -> !old.contains(one) && (one instanceof Named || one instanceof Partition))
					.filter(one -> old.contains(one.eContainer()) || one instanceof DrbdResource)
					.map(Things::rowOf).map(Things::title).forEach(added::add);
		});
		if (!(result instanceof EditResult.Edited edited)) {
			return new EditTrial(entries, Optional.of(((EditResult.Rejected) result).reason()), List.of(), List.of(),
					List.of());
		}
		List<Finding> after = GuidedEdit.newProblems(language, text, Replacement.apply(text, edited.replacements()));
		return new EditTrial(entries, Optional.empty(), added, messages(after, Severity.ERROR).toList(),
				Stream.concat(edited.affected().stream().limit(1).map(space -> "This " + (space.isMoved() ? "moves "
						: "shrinks ") + space.name() + ". On an installed cluster, that destroys its data."),
						messages(after, Severity.WARNING)).toList());
	}

	private static Stream<String> messages(List<Finding> findings, Severity severity) {
		return findings.stream().filter(one -> one.severity() == severity).map(Finding::message);
	}
}
