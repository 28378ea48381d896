package org.clusterwright.core.editing.nativeedit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.core.imports.ImportRefused;
import org.clusterwright.core.imports.ImportedDesign;
import org.clusterwright.core.imports.merge.DesignMerge;
import org.clusterwright.core.imports.merge.Difference;
import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.imports.FoundFile;

/** Imports the generated files with the edit, and merges the differences that concern the edited one. */
final class MergedEdit {
	private MergedEdit() {
	}

	/** The result may mean something else than what was typed. */
	static Optional<Attempt.Made> of(ClusterLanguage language, EditableDesign design, NativeFile file, String typed) {
		try {
			design.checkCanceled();
			ImportedDesign imported = new DesignImport(language).read(files(design, file, typed), List.of());
			design.checkCanceled();
			DesignMerge merge = new DesignMerge(language, design.parsed().text(), imported);
			List<Difference> chosen = merge.differences().stream().filter(Difference::takeable)
					.filter(one -> one.mismatches().stream()
							.anyMatch(mismatch -> mismatch.file().path().equals(file.path().text()))).toList();
			return Optional.of(chosen).filter(all -> !all.isEmpty()).map(merge::take)
					.map(merged -> new Attempt.Made(language.validate(merged.text()), List.of(),
							chosen.stream().map(Difference::title).toList()));
		} catch (ImportRefused | RefusedEdit e) {
			return Optional.empty();
		}
	}

	/** Each node that had the same text gets the edit. */
	private static List<FoundFile> files(EditableDesign design, NativeFile file, String typed) {
		List<FoundFile> found = new ArrayList<>();
		for (NodeTree tree : design.trees()) {
			for (NativeFile one : tree.files()) {
				String text = one.content().text();
				boolean isEdited = one.path().equals(file.path()) && text.equals(file.content().text());
				found.add(new FoundFile(tree.name() + one.path(), one.path().text(), Optional.of(tree.name()),
						isEdited ? typed : text, false));
			}
		}
		return found;
	}
}
