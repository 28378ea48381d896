package org.clusterwright.ui.editor.forms;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.editing.constraints.ConstraintDraft;
import org.clusterwright.core.editing.constraints.ConstraintRow;
import org.clusterwright.core.editing.properties.PlacedFindings;
import org.clusterwright.dsl.ide.Regions;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Place;
import org.clusterwright.ui.Icons;
import org.clusterwright.ui.WrappedCells;
import org.clusterwright.ui.constraints.ConstraintCommands;
import org.clusterwright.ui.constraints.ConstraintMessages;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.layout.TableColumnLayout;
import org.eclipse.jface.viewers.ColumnWeightData;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.TableColumn;
import org.eclipse.swt.widgets.TableItem;
import org.eclipse.swt.widgets.Text;

/** All constraints of the CIB, or those of the selected resource, one line each. */
public final class ConstraintTable implements Field {
	private static final String ID = "org.clusterwright.id";
	private static final int LINES = 16;
	private static final int LINES_OF_RESOURCE = 11;

	private final FormSection section;
	private final DesignFormPage page;
	private final Supplier<String> resource;
	private final Optional<SelectedConstraints> scope;
	private final String prefix;
	private final Table table;
	private final Text filter;
	private final Button edit;
	private final Button remove;
	private FormState shown;
	private List<ConstraintRow> rows = List.of();

	/** @param resource the ID to preset in a new constraint; may be empty */
	public ConstraintTable(FormSection section, Supplier<String> resource) {
		this(section, resource, Optional.empty());
	}

	private ConstraintTable(FormSection section, Supplier<String> resource, Optional<SelectedConstraints> scope) {
		this.section = section;
		this.scope = scope;
		this.resource = resource;
		page = section.page();
		prefix = page.key() + (scope.isPresent() ? ".own-constraints" : ".constraints");
		Composite bar = section.toolkit().createComposite(section.grid());
		GridDataFactory.fillDefaults().span(FormSection.COLUMNS, 1).applyTo(bar);
		GridLayoutFactory.fillDefaults().numColumns(3).applyTo(bar);
		edit = button(bar, "edit", ConstraintMessages.edit, SWT.F2);
		remove = button(bar, "remove", ConstraintMessages.remove, SWT.DEL);
		filter = section.toolkit().createText(bar, "", SWT.SEARCH | SWT.ICON_CANCEL);
		filter.setVisible(scope.isEmpty());
		filter.setMessage(ConstraintMessages.filter);
		GridDataFactory.fillDefaults().grab(true, false).hint(1, SWT.DEFAULT).applyTo(filter);
		filter.addListener(SWT.Modify, _ -> fill(selected().map(ConstraintRow::id)));
		Composite frame = section.toolkit().createComposite(section.grid());
		FormSection.wide(frame);
		frame.setLayout(new TableColumnLayout());
		table = section.toolkit().createTable(frame, SWT.SINGLE | SWT.FULL_SELECTION | SWT.BORDER);
		((GridData) frame.getLayoutData()).heightHint = (scope.isPresent() ? LINES_OF_RESOURCE : LINES)
				* table.getItemHeight();
		((GridData) frame.getLayoutData()).widthHint = FormSection.characters(table, 40);
		table.setData(ID, prefix);
		filter.setData(ID, id() + ".filter");
		Stream.of(table, filter).forEach(each -> each.setData(HELP, (Supplier<String>) () -> ConstraintMessages.help));
		table.setHeaderVisible(true);
		column(ConstraintMessages.type, 0);
		column(ConstraintMessages.meaning, 5);
		WrappedCells.keep(table);
		table.addListener(SWT.FocusIn, _ -> page.focused(this));
		table.addListener(SWT.Selection, _ -> {
			enable();
			page.tellPlace();
		});
		table.addListener(SWT.DefaultSelection, _ -> run(SWT.F2));
		table.addListener(SWT.KeyDown, e -> run(e.keyCode | e.stateMask));
		page.passWheelUnlessScrolling(table);
		page.add(this);
	}

	/** Adds a section with the constraints of the outline's selected row. It is shown while there are any. */
	public static ConstraintTable ofSelection(Outline outline, Supplier<String> resource) {
		SelectedConstraints scope = new SelectedConstraints(outline.tree());
		return new ConstraintTable(outline.form(ConstraintMessages.title,
				row -> Optional.of(row).filter(_ -> !scope.rows().isEmpty())), resource, Optional.of(scope));
	}

	private Button button(Composite bar, String id, String title, int key) {
		Button button = section.toolkit().createButton(bar, title, SWT.PUSH);
		button.setData(ID, prefix + "." + id);
		button.addListener(SWT.Selection, _ -> run(key));
		return button;
	}

	private void column(String title, int weight) {
		TableColumn column = new TableColumn(table, SWT.NONE);
		column.setText(title);
		((TableColumnLayout) table.getParent().getLayout()).setColumnData(column,
				new ColumnWeightData(weight, FormSection.characters(table, 15)));
	}

	/** Turns the page to this table, and asks for a new constraint on the resource that was selected. */
	public void add() {
		String selected = resource.get();
		page.outline().ifPresent(outline -> outline.turnTo(table));
		table.setFocus();
		commands().add(selected);
	}

	private ConstraintCommands commands() {
		return new ConstraintCommands(table.getShell(), page.editor(), shown.snapshot(), this::showSource);
	}

	private void run(int key) {
		if (page.isWritable()) {
			ConstraintCommands commands = commands();
			if (key == SWT.INSERT) {
				add();
			} else if (key == SWT.F2 || key == SWT.DEL) {
				selected().ifPresent(key == SWT.F2 ? commands::edit : commands::remove);
			}
		}
	}

	/** A parameter has no row of its own to scroll to. */
	private void showSource(EObject source, Place place) {
		page.editor().select(source instanceof Setting ? source.eContainer() : source, place);
	}

	private Optional<ConstraintRow> selected() {
		return Stream.of(table.getSelection()).map(item -> (ConstraintRow) item.getData()).findFirst();
	}

	/** The problems of the selected constraint. */
	List<Finding> findings() {
		return selected().map(row -> shown.findings().in(row.source())).orElse(List.of());
	}

	/** Selects the constraint that an element is, or is part of. False if there is none. */
	boolean select(EObject element) {
		if (scope.isPresent()) {
			return false;
		}
		Optional<String> id = rows.stream()
				.filter(row -> row.generator().isEmpty() && EcoreUtil.isAncestor(row.source(), element))
				.map(ConstraintRow::id).findFirst();
		if (id.isPresent()) {
			filter.setText("");
			fill(id);
		}
		return id.isPresent();
	}

	@Override
	public void refresh(FormState state) {
		if (state == shown && (scope.isEmpty() || scope.get().rows() == rows)) {
			return;
		}
		shown = state;
		Set<String> before = rows.stream().map(ConstraintRow::id).collect(Collectors.toSet());
		rows = scope.map(SelectedConstraints::rows).orElseGet(() -> ConstraintRow.all(state.effective()));
		fill(rows.stream().map(ConstraintRow::id).filter(id -> !before.contains(id)).findFirst()
				.or(() -> selected().map(ConstraintRow::id)));
	}

	private void fill(Optional<String> wanted) {
		int index = Math.max(0, table.getSelectionIndex());
		int top = table.getTopIndex();
		table.removeAll();
		for (ConstraintRow row : rows) {
			ConstraintDraft draft = row.draft();
			String[] cells = { draft.kind().word(), row.generator()
					.map(name -> NLS.bind(ConstraintMessages.generated, draft.sentence(), name))
					.orElseGet(draft::sentence) };
			if ((String.join(" ", cells) + " " + row.id()).toLowerCase(Locale.ROOT)
					.contains(filter.getText().strip().toLowerCase(Locale.ROOT))) {
				index = wanted.equals(Optional.of(row.id())) ? table.getItemCount() : index;
				TableItem item = new TableItem(table, SWT.NONE);
				item.setText(cells);
				item.setData(row);
				if (row.generator().isEmpty()) {
					PlacedFindings.worst(shown.findings().in(row.source())).map(Icons::of).ifPresent(item::setImage);
				}
			}
		}
		table.setTopIndex(top);
		table.setSelection(Math.min(index, table.getItemCount() - 1));
		enable();
	}

	private void enable() {
		Stream.of(edit, remove).forEach(button -> button.setEnabled(page.isWritable() && selected().isPresent()));
		edit.setText(selected().flatMap(ConstraintRow::generator).isPresent() ? ConstraintMessages.goTo
				: ConstraintMessages.edit);
		edit.getParent().layout();
	}

	@Override
	public Optional<Regions.Region> place() {
		return selected().flatMap(row -> Regions.of(row.source()));
	}

	@Override
	public Control control() {
		return table;
	}
}
