package org.clusterwright.ui.editor.forms.pages;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.clusterwright.core.edits.CibResourceEdits;
import org.clusterwright.core.edits.ElementNames;
import org.clusterwright.core.edits.OperationSlot;
import org.clusterwright.core.facts.ResourceOutline;
import org.clusterwright.core.properties.CibRows;
import org.clusterwright.core.properties.FeatureProperty;
import org.clusterwright.core.properties.FormArea;
import org.clusterwright.core.properties.ParameterRow;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.model.design.CibClause;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.ui.editor.forms.DesignFormPage;
import org.clusterwright.ui.editor.forms.ElementActions;
import org.clusterwright.ui.editor.forms.ElementColumn;
import org.clusterwright.ui.editor.forms.ElementTree;
import org.clusterwright.ui.editor.forms.FormMessages;
import org.clusterwright.ui.editor.forms.FormSection;
import org.clusterwright.ui.editor.forms.FormState;
import org.clusterwright.ui.editor.forms.OptionTable;
import org.clusterwright.ui.editor.forms.SelectionError;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Label;

/** The resources of the CIB as a tree, and the form of the selected one. */
final class ResourceSections {
	private static final int TREE_LINES = 8;
	private static final int FORM_LINES = 11;

	private final DesignFormPage page;
	private final FormSection all;
	private final FormSection form;
	private final FormSection generated;
	private final ElementTree tree;
	private final ResourceDialogs dialogs;
	private final Label origin;
	private final Label rules;
	private FormState listed;
	private ResourceOutline list;
	private List<ParameterRow> rows = List.of();

	ResourceSections(DesignFormPage page, Composite left, Composite right) {
		this.page = page;
		all = page.section(left, FormMessages.resources_title);
		tree = ElementTree.tree(all, "resources", TREE_LINES, this::roots,
				row -> Statements.all((ResourceStatement) row, ResourceStatement.class),
				ElementColumn.of(FormMessages.forms_columnName, 18, FeatureProperty.name()),
				ElementColumn.shown(FormMessages.services_columnType, 16, row -> type((ResourceStatement) row)));
		tree.whenEmpty(FormMessages.resources_none);
		tree.control().addListener(SWT.DefaultSelection, e -> showSource());
		dialogs = new ResourceDialogs(tree);
		new SelectionError(tree);
		new ElementActions(tree).button("add", FormMessages.resources_add, e -> true, dialogs::add)
				.onInsert(dialogs::add).removable().movable()
				.button("group", FormMessages.resources_group, when(CibResourceEdits::canGroup), dialogs::group)
				.button("clone", FormMessages.resources_clone, when(CibResourceEdits::canClone), dialogs::wrapInClone)
				.moveGuided("take-out", FormMessages.resources_takeOut,
						when(row -> row.eContainer() instanceof ResourceStatement),
						(row, decisions) -> CibResourceEdits.takeOut((ResourceStatement) row, decisions));
		form = page.section(right, FormMessages.services_resource, tree::selected);
		form.text("resource-id", FormMessages.forms_name, FeatureProperty.name());
		values();
		rules = form.note("");
		generated = page.section(right, FormMessages.services_resource, Optional::empty);
		origin = generated.note("");
		generated.button("resource-source", FormMessages.resources_show, this::showSource);
	}

	private void values() {
		OptionTable table = new OptionTable(form, "values", FORM_LINES, true, resource -> {
			rows = CibRows.of(page.state().orElseThrow().effective(), (ResourceStatement) resource);
			return rows;
		});
		Supplier<Optional<OperationSlot>> operation = () -> table.selectedRow()
				.flatMap(row -> CibRows.operation(rows, row));
		table.action("add", FormMessages.resources_addValue, resource -> true, dialogs::addValue);
		table.action("add-op", FormMessages.resources_addOperation,
				resource -> ((ResourceStatement) resource).getKind().matches("primitive|template|remote"),
				dialogs::addOperation);
		table.action("remove-op", FormMessages.resources_removeOperation, resource -> operation.get().isPresent(),
				() -> operation.get().ifPresent(slot -> page.edit(FormMessages.resources_removeOperation,
						tree.selected().orElseThrow(),
						resource -> CibResourceEdits.removeOperation((ResourceStatement) resource, slot), page::told)));
		table.showHelp();
	}

	private static Predicate<Optional<EObject>> when(Predicate<ResourceStatement> test) {
		return row -> row.map(ResourceStatement.class::cast).filter(test).isPresent();
	}

	private List<ResourceStatement> roots(FormState state) {
		if (state != listed) {
			listed = state;
			list = new ResourceOutline(state.effective());
		}
		return list.roots();
	}

	private static String type(ResourceStatement row) {
		return row.getKind().equals("primitive") ? row.getAgent() : row.getKind();
	}

	/** The ID of the selected resource, or empty. */
	String selected() {
		return dialogs.selected();
	}

	private Optional<EObject> source() {
		return tree.selectedElement().flatMap(row -> list.source(row));
	}

	private void showSource() {
		source().ifPresent(source -> {
			FormArea area = FormArea.of(source);
			if (area == FormArea.OVERVIEW) {
				ElementsInText.place(source, listed.snapshot().design().text()).ifPresent(page::reveal);
			} else if (page.getEditor().setActivePage(DesignFormPage.id(area)) instanceof DesignFormPage other) {
				other.select(ElementPath.of(source));
				other.scrollTo(ElementPath.of(source));
			}
		});
	}

	void showSections(FormState state) {
		Optional<EObject> stated = tree.selectedElement().filter(row -> source().isEmpty());
		List.of(form, generated).forEach(section -> section.setSubject(Optional.of(selected())));
		String from = source().map(one -> NLS.bind(FormMessages.resources_generated, ElementNames.of(one))).orElse("");
		String ruled = stated.filter(row -> Statements.all((ResourceStatement) row, CibClause.class).stream()
				.anyMatch(clause -> !clause.getRules().isEmpty())).isPresent() ? FormMessages.resources_rules : "";
		boolean changed = !origin.getText().equals(from) || !rules.getText().equals(ruled);
		origin.setText(from);
		rules.setText(ruled);
		if (changed | all.setShown(Stacks.resources(state.effective()).isPresent()) | form.setShown(stated.isPresent())
				| generated.setShown(source().isPresent())) {
			page.getManagedForm().reflow(true);
		}
	}
}
