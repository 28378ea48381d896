package org.clusterwright.ui.editor.forms.pages;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

import org.clusterwright.core.editing.edits.CibResourceEdits;
import org.clusterwright.core.editing.edits.OperationSlot;
import org.clusterwright.core.editing.forms.CompoundRows;
import org.clusterwright.core.editing.forms.FormFields;
import org.clusterwright.core.editing.properties.CibRows;
import org.clusterwright.core.editing.properties.FeatureProperty;
import org.clusterwright.core.editing.properties.ResourceRows;
import org.clusterwright.model.design.CibClause;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.ui.editor.forms.DesignFormPage;
import org.clusterwright.ui.editor.forms.ElementActions;
import org.clusterwright.ui.editor.forms.ElementTree;
import org.clusterwright.ui.editor.forms.FormMessages;
import org.clusterwright.ui.editor.forms.FormSection;
import org.clusterwright.ui.editor.forms.Outline;
import org.clusterwright.ui.editor.forms.OutlineMessages;
import org.clusterwright.ui.editor.forms.ParameterFields;
import org.eclipse.emf.ecore.EObject;

/** The one form of whatever runs an agent: a resource of a service, a shared or stated one, or a fence device. */
final class ResourceForm {
	private final ElementTree tree;
	private final DesignFormPage page;

	private ResourceForm(ElementTree tree) {
		this.tree = tree;
		page = tree.page();
	}

	static void fill(Outline outline, String title) {
		FormSection section = outline.form(title, row -> Optional.of(row).filter(ResourceForm::isResource));
		names(section);
		new ResourceForm(outline.tree()).parameters(section, outline.actions());
		outline.form(OutlineMessages.rules, row -> Optional.of(row).filter(ResourceForm::hasRules))
				.note(FormMessages.resources_rules);
	}

	private static boolean isResource(EObject row) {
		return row.eResource() != null && (row instanceof ServiceResource || row instanceof ResourceDefinition
				|| row instanceof ResourceStatement || row instanceof FenceDevice);
	}

	private static boolean hasRules(EObject row) {
		return row instanceof ResourceStatement stated && Statements.all(stated, CibClause.class).stream()
				.anyMatch(clause -> !clause.getRules().isEmpty());
	}

	private static void names(FormSection section) {
		for (String label : List.of("Name", "Address", "Unit")) {
			section.where(row -> FormFields.nameLabel(row).equals(label) && !CompoundRows.isVolume(row))
					.text("resource-" + label.toLowerCase(Locale.ROOT), label + ":", FeatureProperty.name());
		}
		section.where(CompoundRows::isVolume).text("mount-name", FormMessages.services_resource + ":",
				FeatureProperty.name());
		section.where(row -> FormFields.nameLabel(row).equals("DRBD resource")).choice("resource-drbd",
				OutlineMessages.drbdName, FormFields.DRBD_RESOURCE);
	}

	private void parameters(FormSection section, ElementActions actions) {
		section.where(row -> page.state().flatMap(state -> ResourceRows.pacemakerAgent(state.effective(), row))
				.isPresent()).fact("resource-agent", OutlineMessages.agent, ResourceRows::pacemakerAgent);
		ParameterFields fields = new ParameterFields(section, "parameters");
		Supplier<Optional<OperationSlot>> operation = () -> fields.table().selectedRow()
				.flatMap(row -> CibRows.operation(fields.rows(), row));
		actions.button("remove-op", FormMessages.resources_removeOperation, stated(_ -> operation.get().isPresent()),
				() -> operation.get().ifPresent(this::remove))
				.moveGuided("take-out", FormMessages.resources_takeOut,
				stated(row -> row.eContainer() instanceof ResourceStatement),
						(row, decisions) -> CibResourceEdits.takeOut((ResourceStatement) row, decisions));
	}

	private void remove(OperationSlot operation) {
		page.edit(FormMessages.resources_removeOperation, tree.selected().orElseThrow(),
				resource -> CibResourceEdits.removeOperation((ResourceStatement) resource, operation), page::told);
	}

	private static Predicate<Optional<EObject>> stated(Predicate<ResourceStatement> test) {
		return row -> row.filter(ResourceForm::isResource).orElse(null) instanceof ResourceStatement stated
				&& test.test(stated);
	}
}
