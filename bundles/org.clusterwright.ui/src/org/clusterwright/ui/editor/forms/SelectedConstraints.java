package org.clusterwright.ui.editor.forms;

import java.util.List;

import org.clusterwright.core.editing.constraints.ConstraintRow;
import org.clusterwright.core.editing.forms.CompoundRows;
import org.eclipse.emf.ecore.EObject;

/** The constraints of a tree's selected row. One refresh of the page asks for them several times. */
final class SelectedConstraints {
	private final ElementTree tree;
	private EObject selected;
	private List<ConstraintRow> rows = List.of();

	SelectedConstraints(ElementTree tree) {
		this.tree = tree;
	}

	/** The same list until the selection or the design changes; each parse has elements of its own. */
	List<ConstraintRow> rows() {
		EObject row = tree.selectedElement().filter(one -> !Outline.isHeading(one)).orElse(null);
		if (row != selected) {
			selected = row;
			rows = row == null ? List.of()
					: ConstraintRow.about(tree.page().state().orElseThrow().effective(), CompoundRows.parts(row));
		}
		return rows;
	}
}
