package org.clusterwright.ui.editor.forms.pages;

import static org.clusterwright.model.design.DesignPackage.Literals.DRBD_RESOURCE;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.clusterwright.core.edits.CibResourceEdits;
import org.clusterwright.core.edits.OperationSlot;
import org.clusterwright.core.properties.CibRows;
import org.clusterwright.core.properties.FeatureProperty;
import org.clusterwright.core.properties.ParameterRow;
import org.clusterwright.core.properties.Property;
import org.clusterwright.core.properties.ResourceRows;
import org.clusterwright.core.properties.WordProperty;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.CibClause;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.ui.editor.forms.DesignFormPage;
import org.clusterwright.ui.editor.forms.ElementActions;
import org.clusterwright.ui.editor.forms.ElementColumn;
import org.clusterwright.ui.editor.forms.ElementTree;
import org.clusterwright.ui.editor.forms.FormMessages;
import org.clusterwright.ui.editor.forms.FormSection;
import org.clusterwright.ui.editor.forms.OptionTable;
import org.clusterwright.ui.editor.forms.Outline;
import org.clusterwright.ui.editor.forms.OutlineMessages;
import org.eclipse.emf.ecore.EObject;

/** The one form of whatever runs an agent: a resource of a service, a shared or stated one, or a fence device. */
final class ResourceForm {
	private static final int LINES = 10;

	private final ElementTree tree;
	private final DesignFormPage page;
	private List<ParameterRow> rows = List.of();

	private ResourceForm(ElementTree tree) {
		this.tree = tree;
		page = tree.page();
	}

	static void fill(Outline outline, String title) {
		FormSection section = outline.form(title, row -> Optional.of(row).filter(ResourceForm::isResource)).tall();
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

	/** The name of some resources says what they run. */
	private static void names(FormSection section) {
		Map.of("resource-name", FormMessages.forms_name, "resource-address", FormMessages.services_address,
				"resource-unit", FormMessages.services_unit).forEach((id, title) -> section
						.where(row -> nameTitle(row).equals(title)).text(id, title, FeatureProperty.name()));
		section.where(row -> isNamedAfter(row, "drbd", "resource")).choice("resource-drbd", OutlineMessages.drbdName,
				drbdName());
	}

	private static Property drbdName() {
		return new WordProperty(FeatureProperty.name(), row -> NextFree.names(row, DRBD_RESOURCE).stream().sorted()
				.toList());
	}

	private static String nameTitle(EObject row) {
		return isNamedAfter(row, "ip", "") ? FormMessages.services_address
				: isNamedAfter(row, "systemd", "unit") ? FormMessages.services_unit
				: isNamedAfter(row, "drbd", "resource") ? OutlineMessages.drbdName : FormMessages.forms_name;
	}

	private static boolean isNamedAfter(EObject row, String type, String key) {
		return row instanceof ServiceResource resource && type.equals(resource.getType()) && Settings.find(resource,
				key).isEmpty();
	}

	/** The name of a service's new resource, and the parameters that it cannot do without. Not for the UI thread. */
	static List<ElementColumn> required(EObject added) {
		Property name = isNamedAfter(added, "drbd", "resource") ? drbdName() : FeatureProperty.name();
		return Stream.concat(Stream.of(ElementColumn.of(nameTitle(added), 1, name)), ResourceRows.missing((Block) added)
				.stream().map(row -> ElementColumn.of(row.key(), 1, row.property()))).toList();
	}

	private void parameters(FormSection section, ElementActions actions) {
		OptionTable table = new OptionTable(section, "parameters", LINES, true, resource -> {
			rows = ResourceRows.all(page.state().orElseThrow().effective(), (Block) resource);
			return rows;
		});
		table.showHelp();
		ResourceDialogs dialogs = new ResourceDialogs(tree);
		Supplier<Optional<OperationSlot>> operation = () -> table.selectedRow().flatMap(row -> CibRows.operation(rows,
				row));
		actions.addition("add-value", OutlineMessages.value, stated(row -> true), dialogs::addValue)
				.addition("add-op", OutlineMessages.operation,
				stated(row -> row.getKind().matches("primitive|template|remote")), dialogs::addOperation)
				.button("remove-op", FormMessages.resources_removeOperation, stated(row -> operation.get().isPresent()),
				() -> operation.get().ifPresent(this::remove))
				.button("group", FormMessages.resources_group, stated(CibResourceEdits::canGroup), dialogs::group)
				.button("clone", FormMessages.resources_clone, stated(CibResourceEdits::canClone), dialogs::wrapInClone)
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
