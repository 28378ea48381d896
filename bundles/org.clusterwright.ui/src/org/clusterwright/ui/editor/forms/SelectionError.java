package org.clusterwright.ui.editor.forms;

import java.util.Optional;

import org.clusterwright.core.forms.Things;
import org.clusterwright.model.findings.Finding;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Link;

/** Shows the first error of a table's selected row below the form, with a link to its field. */
public final class SelectionError {
	private static final int INDENT = 6;

	private final ElementTree tree;
	private final Link link;
	private Optional<Finding> shown = Optional.empty();

	public SelectionError(ElementTree tree) {
		this.tree = tree;
		link = new Link((Composite) tree.page().getPartControl(), SWT.WRAP);
		link.setData("org.clusterwright.id", tree.id() + ".error");
		link.setVisible(false);
		GridDataFactory.fillDefaults().grab(true, false).hint(1, SWT.DEFAULT).indent(INDENT, 0).exclude(true)
				.applyTo(link);
		link.addListener(SWT.Selection, e -> shown.ifPresent(tree.page().editor()::showProblem));
		tree.addRefreshListener(this::refresh);
	}

	private void refresh() {
		shown = tree.page().state().flatMap(state -> tree.selectedElement()
				.flatMap(element -> Things.parts(element).stream().flatMap(part -> state.findings().in(part).stream())
				.filter(Finding::isError)
				.filter(error -> state.findings().area(error) == tree.page().area()).findFirst()));
		String text = shown.map(error -> ConfiguredNote.plain(error.message()) + " " + FormMessages.forms_showField)
				.orElse("");
		if (!text.equals(link.getText())) {
			link.setText(text);
			link.setVisible(shown.isPresent());
			((GridData) link.getLayoutData()).exclude = shown.isEmpty();
			link.getParent().layout();
		}
	}
}
