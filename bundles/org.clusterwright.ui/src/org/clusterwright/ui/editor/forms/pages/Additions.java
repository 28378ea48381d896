package org.clusterwright.ui.editor.forms.pages;

import java.util.Optional;
import java.util.function.Predicate;

import org.clusterwright.core.editing.forms.FormEdit;
import org.clusterwright.core.editing.forms.FormEdits;
import org.clusterwright.core.editing.properties.FeatureProperty;
import org.clusterwright.ui.editor.forms.ElementColumn;
import org.clusterwright.ui.editor.forms.ElementTree;
import org.clusterwright.ui.editor.forms.FormMessages;
import org.clusterwright.ui.editor.forms.Outline;
import org.eclipse.emf.ecore.EObject;

/** Fills the menus of an outline from the catalog of edits. */
record Additions(Outline outline) {
	static final ElementColumn NAME = ElementColumn.of(FormMessages.forms_columnName, 12, FeatureProperty.name());

	static void fill(Outline outline) {
		outline.runsEditsWith(CatalogEdits::run);
		FormEdits.of(outline.tree().page().area()).forEach(new Additions(outline)::offer);
	}

	private void offer(FormEdit edit) {
		// A heading, or a resource that is only generated, is in no design.
		Predicate<Optional<EObject>> applies = row -> outline.tree().page().state().filter(state -> edit.applies()
				.test(state.cluster(), row.filter(element -> element.eResource() != null))).isPresent();
		ElementTree tree = outline.tree();
		Runnable run = () -> CatalogEdits.run(tree.page().edits(), edit, tree.selected(), made -> {
			tree.control().setFocus();
			if (edit.dialog() != FormEdit.Dialog.NONE) {
				tree.select(made);
			} else {
				// No dialog has asked for its name, so that is what is typed next.
				tree.selectToName(made);
			}
		});
		if (edit.adds()) {
			outline.actions().addition(edit.id(), edit.label(), applies, run);
		} else {
			outline.actions().button(edit.id(), edit.label(), applies, run);
		}
	}
}
