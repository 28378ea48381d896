package org.clusterwright.ui.editor.forms;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.core.editing.edits.GuidedEdit;
import org.clusterwright.core.editing.properties.Property;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.ui.AreaDialog;
import org.clusterwright.ui.DesignServices;
import org.clusterwright.ui.DropDowns;
import org.clusterwright.ui.Messages;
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
	private static final int PAUSE_MILLIS = 200;

	private final Runnable check = this::check;
	private final DesignFormPage page;
	private final List<EObject> rows;
	private final List<ElementColumn> columns;
	/** Each gives the new value if it was changed; an empty text removes the value. */
	private final Map<ElementColumn, Supplier<Optional<String>>> fields = new LinkedHashMap<>();

	RowsDialog(ElementTree tree) {
		super(tree.control().getShell(), Messages.rows_window, 2);
		page = tree.page();
		rows = tree.selectedElements();
		columns = sharedColumns(tree);
	}

	/** What all selected rows have, except the first column where it tells several apart. */
	static List<ElementColumn> sharedColumns(ElementTree tree) {
		return tree.columns().stream().skip(tree.selectedElements().size() == 1 ? 0 : 1).filter(c -> c.property().isPresent() && tree.selectedElements().stream().allMatch(c::isEditable)).toList();
	}

	@Override
	protected void fill(Composite area) {
		setTitle(rows.size() == 1 ? title(rows.getFirst()) : NLS.bind(Messages.rows_title, rows.size()));
		setMessage(rows.size() == 1 ? Messages.rows_tip : Messages.rows_message);
		for (ElementColumn column : columns) {
			new Label(area, SWT.NONE).setText(column.title() + ":");
			Control field = field(area, column);
			field.setData("org.clusterwright.id", "rows." + column.title());
			field.addListener(SWT.Modify, e -> {
				setErrorMessage(null);
				field.getDisplay().timerExec(PAUSE_MILLIS, check);
			});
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
			text.setMessage(rows.stream().flatMap(row -> shown(property, row).stream()).distinct().collect(Collectors.joining(", ")));
			fields.put(column, () -> Optional.of(text.getText().strip()).filter(t -> !t.equals(shared)));
			return text;
		}
		Combo combo = new Combo(area, SWT.READ_ONLY);
		Stream.of(property.isOptional() ? List.of("") : List.<String> of(), choices, List.of(shared)).flatMap(List::stream).distinct().forEach(combo::add);
		combo.select(combo.indexOf(shared));
		DropDowns.adapt(combo);
		fields.put(column, () -> Optional.of(combo.getText()).filter(t -> !t.equals(shared)));
		return combo;
	}

	private Optional<String> shown(Property property, EObject row) {
		return property.written(row).or(() -> page.state().flatMap(s -> property.effective(s.effective(), row)).map(Effective::value));
	}

	@Override
	protected boolean hasInput() {
		return fields.values().stream().anyMatch(field -> field.get().isPresent());
	}

	/** Tries the edit out, and shows why it would be refused, or the first error that it would bring. */
	private void check() {
		if (getShell() == null || getShell().isDisposed()) {
			return;
		}
		Map<ElementColumn, String> values = values();
		Consumer<Cluster> change = change(values);
		page.ask(text -> GuidedEdit.of(DesignServices.language(), text, Map.of(),
				(cluster, decisions) -> change.accept(cluster)), trial -> {
			if (getShell() != null && !getShell().isDisposed() && values.equals(values())) {
				setErrorMessage(trial.result() instanceof EditResult.Rejected rejected ? rejected.reason()
						: trial.errors().stream().findFirst().orElse(null));
			}
		});
	}

	@Override
	protected void okPressed() {
		getButton(OK).setEnabled(false);
		getShell().getDisplay().timerExec(-1, check);
		page.edit(Messages.rows_window, change(values()), this::finish);
	}

	private Map<ElementColumn, String> values() {
		Map<ElementColumn, String> values = new LinkedHashMap<>();
		fields.forEach((column, field) -> field.get().ifPresent(value -> values.put(column, value)));
		return values;
	}

	private Consumer<Cluster> change(Map<ElementColumn, String> values) {
		List<ElementPath> paths = rows.stream().map(ElementPath::of).toList();
		return cluster -> {
			List<EObject> elements = paths.stream().map(path -> path.find(cluster).orElseThrow(() -> new RefusedEdit(FormMessages.forms_gone))).toList();
			elements.forEach(element -> values.forEach((column, value) -> write(element, column, value)));
		};
	}

	private static void write(EObject element, ElementColumn column, String value) {
		Property property = column.property().orElseThrow();
		Optional<String> complaint = value.isEmpty() ? Optional.of(FormMessages.forms_required).filter(r -> !property.isOptional()) : property.complaint(element, value);
		if (complaint.isPresent()) {
			throw new RefusedEdit(column.title() + ": " + complaint.get());
		} else if (value.isEmpty()) {
			property.erase(element);
		} else {
			property.write(element, value);
		}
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
