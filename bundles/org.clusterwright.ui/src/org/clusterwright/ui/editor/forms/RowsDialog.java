package org.clusterwright.ui.editor.forms;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.clusterwright.core.properties.Property;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.ui.AreaDialog;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.TypeAhead;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Combo;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Text;

/** Sets the same values in several rows of a table. All rows change in one undoable step, or none does. */
final class RowsDialog extends AreaDialog {
	private final DesignFormPage page;
	private final List<EObject> rows;
	private final List<ElementColumn> columns;
	/** Each gives the new value, or an empty one if it is unchanged. */
	private final Map<ElementColumn, Supplier<String>> fields = new LinkedHashMap<>();

	RowsDialog(ElementTree tree) {
		super(tree.control().getShell(), Messages.rows_window, 2);
		page = tree.page();
		rows = tree.selectedElements();
		columns = sharedColumns(tree);
	}

	/** What all selected rows have, except the first column, which tells them apart. */
	static List<ElementColumn> sharedColumns(ElementTree tree) {
		return tree.columns().stream().skip(1).filter(c -> c.property().isPresent() && tree.selectedElements().stream().allMatch(c::isEditable)).toList();
	}

	@Override
	protected void fill(Composite area) {
		setTitle(rows.size() == 1 ? title(rows.getFirst()) : NLS.bind(Messages.rows_title, rows.size()));
		setMessage(rows.size() == 1 ? Messages.rows_tip : Messages.rows_message);
		for (ElementColumn column : columns) {
			new Label(area, SWT.NONE).setText(column.title() + ":");
			Control field = field(area, column);
			field.setData("org.clusterwright.id", "rows." + column.title());
			field.addListener(SWT.Modify, e -> setErrorMessage(null));
			GridDataFactory.fillDefaults().grab(true, false).applyTo(field);
		}
	}

	/** With its block, because a row like a guest's NIC has no name of its own. */
	private static String title(EObject row) {
		EObject block = row.eContainer();
		return (block == null || block.eContainer() == null ? "" : ElementsInText.title(block) + " > ") + ElementsInText.title(row);
	}

	private Control field(Composite area, ElementColumn column) {
		Property property = column.property().orElseThrow();
		List<String> choices = property.choices(rows.getFirst());
		List<String> values = rows.stream().map(row -> property.written(row).orElse("")).distinct().toList();
		String shared = values.size() == 1 ? values.getFirst() : "";
		if (choices.isEmpty()) {
			Text text = new Text(area, SWT.BORDER);
			text.setText(shared);
			text.selectAll();
			text.setMessage(values.stream().filter(v -> !v.isEmpty()).collect(Collectors.joining(", ")));
			fields.put(column, () -> text.getText().equals(shared) ? "" : text.getText());
			return text;
		}
		Combo combo = new Combo(area, SWT.READ_ONLY);
		combo.add("");
		choices.forEach(combo::add);
		combo.select(combo.indexOf(shared));
		TypeAhead.on(combo);
		fields.put(column, () -> combo.getText().equals(shared) ? "" : combo.getText());
		return combo;
	}

	@Override
	protected boolean hasInput() {
		return fields.values().stream().anyMatch(field -> !field.get().isBlank());
	}

	@Override
	protected void okPressed() {
		Map<ElementColumn, String> values = new LinkedHashMap<>();
		fields.forEach((column, field) -> values.put(column, field.get().strip()));
		values.values().removeIf(String::isEmpty);
		List<ElementPath> paths = rows.stream().map(ElementPath::of).toList();
		getButton(OK).setEnabled(false);
		page.edit(Messages.rows_window, cluster -> {
			List<EObject> elements = paths.stream().map(path -> path.find(cluster).orElseThrow(() -> new RefusedEdit(FormMessages.forms_gone))).toList();
			elements.forEach(element -> values.forEach((column, value) -> write(element, column, value)));
		}, this::finish);
	}

	private static void write(EObject element, ElementColumn column, String value) {
		Property property = column.property().orElseThrow();
		property.complaint(element, value).ifPresent(reason -> {
			throw new RefusedEdit(column.title() + ": " + reason);
		});
		property.write(element, value);
	}

	private void finish(EditResult result) {
		if (result instanceof EditResult.Rejected rejected && getShell() != null) {
			setErrorMessage(rejected.reason());
			getButton(OK).setEnabled(true);
		} else {
			close();
		}
	}
}
