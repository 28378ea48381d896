package org.clusterwright.ui.editor.forms.pages;

import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

import org.clusterwright.core.edits.Decisions;
import org.clusterwright.core.forms.Entries;
import org.clusterwright.core.forms.FormEdit;
import org.clusterwright.core.forms.FormEdits;
import org.clusterwright.core.properties.FeatureProperty;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.ui.DesignServices;
import org.clusterwright.ui.editor.forms.ElementActions;
import org.clusterwright.ui.editor.forms.ElementColumn;
import org.clusterwright.ui.editor.forms.ElementTree;
import org.clusterwright.ui.editor.forms.FormMessages;
import org.clusterwright.ui.editor.forms.Outline;
import org.clusterwright.ui.editor.forms.OutlineMessages;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Shell;

/** Fills the menus of an outline from the catalog of edits. */
record Additions(Outline outline) {
	static final ElementColumn NAME = ElementColumn.of(FormMessages.forms_columnName, 12, FeatureProperty.name());

	static void fill(Outline outline) {
		FormEdits.of(outline.tree().page().area()).forEach(new Additions(outline)::offer);
	}

	private void offer(FormEdit edit) {
		// A heading, or a resource that is only generated, is in no design.
		Predicate<Optional<EObject>> applies = row -> outline.tree().page().state().filter(state -> edit.applies()
				.test(state.cluster(), row.filter(element -> element.eResource() != null))).isPresent();
		String asks = edit.title() + "\u2026";
		ElementActions actions = outline.actions();
		switch (edit.dialog()) {
			case NONE -> actions.add(edit.id(), edit.title(), applies,
					(design, row) -> edit.apply(design, row, new Entries(Map.of(), new Decisions(Map.of()))));
			case DECISIONS -> actions.addGuided(edit.id(), asks, NLS.bind(OutlineMessages.addTitle, edit.title()),
					(design, row, decisions) -> edit.apply(design, row, new Entries(Map.of(), decisions)));
			case VALUES -> {
				if (edit.adds()) {
					actions.addition(edit.id(), asks, applies, () -> ask(edit));
				} else {
					actions.button(edit.id(), asks, applies, () -> ask(edit));
				}
			}
		}
	}

	private void ask(FormEdit edit) {
		ElementTree tree = outline.tree();
		tree.page().ask(text -> DesignServices.language().parse(text).root().map(edit.types()).orElse(Map.of()),
				types -> {
			if (tree.control().isDisposed()) {
				return;
			}
			(types.isEmpty() ? Optional.of("") : askForType(edit, types))
					.ifPresent(type -> ValuesDialog.open(tree, edit, type));
		});
	}

	private Optional<String> askForType(FormEdit edit, Map<String, String> types) {
		Shell shell = outline.tree().control().getShell();
		String title = NLS.bind(OutlineMessages.addTitle, edit.title());
		if (edit.id().equals(FormEdit.idOf(Literals.RESOURCE_STATEMENT))) {
			return TypeDialog.askOrType(shell, title, types);
		}
		return TypeDialog.ask(shell, title, title, edit.id().equals(FormEdit.idOf(Literals.FENCE_DEVICE))
				? OutlineMessages.fenceAgentAsk
				: NLS.bind(FormMessages.services_addAsk, types.containsKey("systemd") ? "systemd" : "script"), types);
	}
}
