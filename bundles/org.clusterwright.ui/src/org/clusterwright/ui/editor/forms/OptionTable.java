package org.clusterwright.ui.editor.forms;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import org.clusterwright.core.editing.properties.ParameterRow;
import org.clusterwright.core.editing.session.TypedValues.Typed;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.dsl.ide.Regions;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Secrets;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.jface.dialogs.InputDialog;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.layout.RowLayoutFactory;
import org.eclipse.jface.layout.TableColumnLayout;
import org.eclipse.jface.preference.JFacePreferences;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.jface.viewers.ArrayContentProvider;
import org.eclipse.jface.viewers.CellEditor;
import org.eclipse.jface.viewers.ColumnViewerEditor;
import org.eclipse.jface.viewers.ColumnViewerEditorActivationEvent;
import org.eclipse.jface.viewers.ColumnViewerEditorActivationStrategy;
import org.eclipse.jface.viewers.ColumnWeightData;
import org.eclipse.jface.viewers.StructuredSelection;
import org.eclipse.jface.viewers.TableViewer;
import org.eclipse.jface.viewers.TableViewerColumn;
import org.eclipse.jface.viewers.TableViewerEditor;
import org.eclipse.jface.window.Window;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.Text;
import org.eclipse.ui.PlatformUI;

/**
 * All parameters that the catalogue has for an element, with the value that holds and where it comes from; a value is written by typing over it.
 * What is only a default is behind the section's check box, unless the agent or program cannot work without it. A table without rows is hidden.
 */
public final class OptionTable implements Field {
	private static final int OPEN_LINES = 8;

	private final FormSection section;
	private final Function<EObject, List<ParameterRow>> source;
	private final TableViewer viewer;
	private final Composite area;
	private final Text filter;
	private final Button reset;
	private final Button secret;
	private final Map<Button, Predicate<EObject>> actions = new HashMap<>();
	private final CellTyping typing;
	private final int lines;
	private List<ParameterRow> rows = List.of();
	private List<String> unset = List.of();
	private List<String> signature = List.of();
	private ElementPath path;
	private Label helpLine;
	private Predicate<ParameterRow> hasField = row -> false;

	/** @param secrets whether values may be secrets */
	public OptionTable(FormSection section, String id, int lines, boolean secrets, Function<EObject, List<ParameterRow>> source) {
		this.section = section;
		this.source = source;
		this.lines = lines;
		String key = section.page().key() + "." + id;
		typing = new CellTyping(section.page(), key, this::repaint);
		area = section.toolkit().createComposite(section.grid());
		FormSection.wide(area);
		GridLayoutFactory.fillDefaults().numColumns(2).applyTo(area);
		filter = section.toolkit().createText(area, "", SWT.SINGLE | SWT.SEARCH);
		filter.setMessage(FormMessages.forms_optionFilter);
		filter.setData("org.clusterwright.id", key + ".filter");
		GridDataFactory.fillDefaults().span(2, 1).grab(true, false).applyTo(filter);
		Composite frame = section.toolkit().createComposite(area);
		Table table = new Table(frame, SWT.SINGLE | SWT.FULL_SELECTION | SWT.BORDER | SWT.V_SCROLL);
		section.toolkit().adapt(table, false, false);
		table.setHeaderVisible(true);
		table.setData("org.clusterwright.id", key);
		PlatformUI.getWorkbench().getHelpSystem().setHelp(table, "org.clusterwright.ui." + key.replace('.', '_'));
		table.setData(HELP, (Supplier<String>) this::help);
		GridData data = new GridData(SWT.FILL, SWT.FILL, true, true, 2, 1);
		data.heightHint = (lines + 1) * table.getItemHeight() + 6;
		data.widthHint = FormSection.characters(table, 50);
		frame.setLayoutData(data);
		viewer = new TableViewer(table);
		viewer.setContentProvider(ArrayContentProvider.getInstance());
		CellTips.on(viewer);
		section.page().passWheelUnlessScrolling(table);
		editing();
		TableColumnLayout layout = new TableColumnLayout();
		frame.setLayout(layout);
		column(layout, FormMessages.forms_columnParameter, 20, OptionCells.Kind.NAME);
		column(layout, FormMessages.forms_columnValue, 22, OptionCells.Kind.VALUE);
		column(layout, FormMessages.forms_columnSource, 9, OptionCells.Kind.SOURCE);
		Composite buttons = section.toolkit().createComposite(area);
		GridDataFactory.fillDefaults().span(2, 1).grab(true, false).hint(1, SWT.DEFAULT).applyTo(buttons);
		RowLayoutFactory.fillDefaults().spacing(4).applyTo(buttons);
		reset = button(buttons, key + ".reset", FormMessages.forms_optionReset, () -> {
			reset();
			// The button is grey then, and the next one would get the focus.
			table.setFocus();
		});
		secret = secrets ? button(buttons, key + ".secret", FormMessages.forms_optionSecret,
				() -> selectedRow().ifPresent(this::useSecret)) : null;
		filter.addListener(SWT.Modify, e -> {
			refresh();
			table.redraw();
		});
		filter.addListener(SWT.KeyDown, this::leaveFilter);
		viewer.addSelectionChangedListener(e -> enable());
		table.addListener(SWT.Paint, e -> {
			if (table.getItemCount() == 0) {
				e.gc.setForeground(JFaceResources.getColorRegistry().get(JFacePreferences.QUALIFIER_COLOR));
				FormWidgets.drawWrapped(e.gc, whyEmpty(), table.getHeaderHeight(), table.getClientArea().width);
			}
		});
		table.addListener(SWT.FocusIn, e -> section.page().focused(this));
		table.addListener(SWT.KeyDown, e -> {
			if (e.keyCode == SWT.DEL && (e.stateMask & SWT.MODIFIER_MASK) == 0) {
				reset();
			} else if (e.keyCode == SWT.ESC) {
				revert();
			}
		});
		section.unsetFields().add(this);
		section.page().add(this);
	}

	/** Shows the selected row's help below the table. Only common rows then show before the check box is checked. */
	public void showHelp() {
		Composite buttons = reset.getParent();
		helpLine = section.toolkit().createLabel(buttons.getParent(), "\n", SWT.WRAP);
		GridDataFactory.fillDefaults().span(2, 1).grab(true, false).hint(1, SWT.DEFAULT).applyTo(helpLine);
	}

	/** Shows such rows only to a search, because they have a field. */
	void leaveOut(Predicate<ParameterRow> rowsOfFields) {
		hasField = rowsOfFields;
	}

	private String whyEmpty() {
		return filter.getText().isBlank() ? "" : NLS.bind(FormMessages.forms_optionNoMatch, filter.getText().strip());
	}

	private Button button(Composite parent, String id, String title, Runnable run) {
		Button button = section.toolkit().createButton(parent, title, SWT.PUSH);
		button.setData("org.clusterwright.id", id);
		button.addListener(SWT.Selection, e -> run.run());
		return button;
	}

	private void editing() {
		ColumnViewerEditorActivationStrategy when = new ColumnViewerEditorActivationStrategy(viewer) {
			@Override
			protected boolean isEditorActivationEvent(ColumnViewerEditorActivationEvent event) {
				return switch (event.eventType) {
					case ColumnViewerEditorActivationEvent.MOUSE_DOUBLE_CLICK_SELECTION, ColumnViewerEditorActivationEvent.TRAVERSAL, ColumnViewerEditorActivationEvent.PROGRAMMATIC -> true;
					default -> false;
				};
			}
		};
		TableViewerEditor.create(viewer, when, ColumnViewerEditor.TABBING_VERTICAL);
		// There is one column to edit, so no cell has to be chosen first.
		viewer.getTable().addListener(SWT.KeyDown, e -> {
			if (e.keyCode == SWT.F2 || e.keyCode == SWT.CR || e.keyCode == SWT.KEYPAD_CR) {
				selectedRow().ifPresent(r -> viewer.editElement(r, 1));
			} else if (e.character > ' ' && !Character.isISOControl(e.character) && (e.stateMask & (SWT.MOD1 | SWT.MOD3)) == 0) {
				e.doit = false;
				selectedRow().ifPresent(r -> typeOver(r, e.character));
			}
		});
	}

	private void typeOver(ParameterRow row, char first) {
		viewer.editElement(row, 1);
		if (viewer.isCellEditorActive() && control().getDisplay().getFocusControl() instanceof Text cell) {
			cell.setText(String.valueOf(first));
			cell.setSelection(1);
		}
	}

	private void column(TableColumnLayout layout, String title, int characters, OptionCells.Kind kind) {
		TableViewerColumn column = new TableViewerColumn(viewer, SWT.NONE);
		column.getColumn().setText(title);
		column.setLabelProvider(new OptionCells(this, kind));
		if (kind == OptionCells.Kind.VALUE) {
			column.setEditingSupport(OptionCells.editing(this, viewer));
		}
		layout.setColumnData(column.getColumn(), new ColumnWeightData(characters,
				FormSection.characters(viewer.getTable(), characters * 2 / 3), true));
	}

	@Override
	public Table control() {
		return viewer.getTable();
	}

	/** Holds the table, its search box and its buttons. */
	Composite area() {
		return area;
	}

	/** The names of the rows that the section's check box shows or hides. */
	List<String> unsetParameters() {
		return unset;
	}

	List<ParameterRow> rows() {
		return rows;
	}

	/** Opens a row's value to be typed into. */
	void edit(ParameterRow row) {
		viewer.setSelection(new StructuredSelection(row), true);
		viewer.editElement(row, 1);
		FormWidgets.placeEditorAfterPaint(control());
	}

	FormSection section() {
		return section;
	}

	Optional<EObject> owner() {
		return path == null ? Optional.empty() : section.page().state().flatMap(s -> s.find(path));
	}

	/** What was typed for a parameter and is not in the text. */
	Optional<Typed> typed(ParameterRow row) {
		return path == null ? Optional.empty() : typing.at(row.id(), path);
	}

	CellEditor editor(ParameterRow row) {
		return typing.editor(viewer.getTable(), row.id(), path, () -> viewer.editElement(row, 1));
	}

	private void repaint(ElementPath element) {
		if (!viewer.getTable().isDisposed()) {
			section.page().typingChanged();
			refresh();
		}
	}

	Optional<Effective<String>> effective(ParameterRow row) {
		return owner().flatMap(o -> section.page().state().flatMap(s -> row.property().effective(s.effective(), o)));
	}

	private void refresh() {
		section.page().state().ifPresent(this::refresh);
	}

	@Override
	public void refresh(FormState state) {
		ElementPath before = path;
		path = section.target().get().filter(p -> state.find(p).isPresent()).orElse(null);
		if ((!Objects.equals(before, path) || !isSearchable()) && !filter.getText().isEmpty()) {
			// It would hide the parameters of the newly selected element.
			filter.setText("");
		}
		List<ParameterRow> shown = owner().map(this::shown).orElse(List.of());
		List<String> seen = new ArrayList<>(List.of(String.valueOf(state.isWritable())));
		shown.forEach(r -> seen.add(OptionCells.signature(this, r)));
		if (!seen.equals(signature) && !viewer.isCellEditorActive()) {
			signature = seen;
			String selected = selectedRow().map(ParameterRow::id).orElse("");
			int top = viewer.getTable().getTopIndex();
			rows = shown;
			viewer.setInput(rows);
			ColumnWidths.share(control());
			rows.stream().filter(r -> r.id().equals(selected)).findFirst().ifPresent(r -> viewer.setSelection(new StructuredSelection(r)));
			viewer.getTable().setTopIndex(top);
		} else if (!viewer.isCellEditorActive()) {
			// They look the same, but know where their values are in the new text.
			rows = shown;
			IntStream.range(0, rows.size()).forEach(i -> control().getItem(i).setData(rows.get(i)));
		}
		if (path != null) {
			arrange();
		}
		enable();
	}

	private boolean isSearchable() {
		return section.unsetFields().isOpen();
	}

	/** Shows no more than the rows need. */
	private void arrange() {
		section.showRow(!rows.isEmpty() || !filter.getText().isBlank(), area);
		GridData size = (GridData) control().getParent().getLayoutData();
		int shownLines = Math.min(rows.size(), Math.max(lines, OPEN_LINES));
		int height = size.heightHint;
		if (!rows.isEmpty() && filter.getText().isBlank()) {
			height = (shownLines + 1) * control().getItemHeight() + TreeHeight.TRIM;
		}
		if (height != size.heightHint || filter.getVisible() != isSearchable()) {
			size.heightHint = height;
			filter.setVisible(isSearchable());
			GridDataFactory.fillDefaults().span(2, 1).exclude(!isSearchable()).applyTo(filter);
			area.layout();
			section.page().rowsChanged();
		}
	}

	private List<ParameterRow> shown(EObject owner) {
		List<ParameterRow> known = source.apply(owner);
		unset = known.stream().filter(row -> !hasField.test(row) && !isSet(row, owner)).map(ParameterRow::id).toList();
		return known.stream().filter(row -> isShown(row, owner)).toList();
	}

	/** From the filter, Down goes to the first match and Enter edits it. */
	private void leaveFilter(Event key) {
		boolean edits = key.keyCode == SWT.CR || key.keyCode == SWT.KEYPAD_CR;
		if ((edits || key.keyCode == SWT.ARROW_DOWN) && !rows.isEmpty()) {
			key.doit = false;
			control().setFocus();
			viewer.setSelection(new StructuredSelection(rows.getFirst()), true);
			if (edits) {
				edit(rows.getFirst());
			}
		}
	}

	private boolean isShown(ParameterRow row, EObject owner) {
		String typed = filter.getText().strip().toLowerCase(Locale.ROOT);
		if (!typed.isEmpty()) {
			return row.id().toLowerCase(Locale.ROOT).contains(typed);
		}
		return !hasField.test(row) && (section.unsetFields().isOpen() || isSet(row, owner));
	}

	private boolean isSet(ParameterRow row, EObject owner) {
		if (helpLine != null) {
			return row.common() || typed(row).isPresent();
		}
		return row.common() || typed(row).isPresent() || row.property().written(owner).isPresent()
				|| effective(row).filter(e -> !(e.origin() instanceof Origin.Default)).isPresent();
	}

	public Optional<ParameterRow> selectedRow() {
		return viewer.getStructuredSelection().getFirstElement() instanceof ParameterRow row ? Optional.of(row) : Optional.empty();
	}

	/** What the selected parameter is, what holds now and why. */
	private String help() {
		return selectedRow().flatMap(r -> section.page().state().flatMap(s -> owner().map(o -> r.property().explain(o, s.effective(), s.snapshot().design().text())))).orElse("");
	}

	private void enable() {
		boolean writable = section.page().isWritable() && owner().isPresent();
		reset.setEnabled(writable && selectedRow().filter(r -> owner().flatMap(r.property()::written).isPresent()).isPresent());
		actions.forEach((button, enabled) -> button.setEnabled(writable && enabled.test(owner().orElseThrow())));
		if (helpLine != null) {
			helpLine.setText(selectedRow().or(() -> rows.stream().findFirst())
					.flatMap(row -> owner().map(row.property()::help)).orElse("").replace("&", "&&"));
			if (helpLine.isVisible() && helpLine.computeSize(helpLine.getSize().x, SWT.DEFAULT).y > helpLine.getSize()
					.y) {
				section.page().getManagedForm().getForm().getBody().layout(true, true);
				section.page().getManagedForm().reflow(true);
			}
		}
		if (secret != null) {
			secret.setEnabled(writable && selectedRow().isPresent());
		}
	}

	/** Brings a text into the design; refused, it stays in its row with the reason. */
	void apply(ParameterRow row, String text) {
		EObject element = owner().orElse(null);
		ElementPath to = path;
		if (element == null || text.equals(row.property().written(element).orElse(""))) {
			typing.release(row.id(), to);
			return;
		}
		Optional<String> complaint = text.isEmpty() ? Optional.empty() : row.property().complaint(element, text);
		if (complaint.isPresent()) {
			typing.refuse(row.id(), to, text, complaint.get());
			return;
		}
		section.page().edit(NLS.bind(FormMessages.step_set, row.key()), to, e -> {
			if (text.isEmpty()) {
				row.property().erase(e);
			} else {
				row.property().write(e, text);
			}
		}, result -> {
			if (result instanceof EditResult.Rejected rejected) {
				typing.refuse(row.id(), to, text, rejected.reason());
			} else {
				typing.release(row.id(), to);
			}
		});
	}

	void useSecret(ParameterRow row) {
		EObject element = owner().orElse(null);
		if (element == null) {
			return;
		}
		String now = row.property().written(element).filter(w -> w.startsWith("secret ")).map(w -> w.substring("secret ".length()))
				.orElseGet(() -> element instanceof org.clusterwright.model.design.Named n && n.getName() != null ? n.getName() : row.key());
		InputDialog ask = new InputDialog(viewer.getTable().getShell(), FormMessages.forms_secretTitle, FormMessages.forms_secretAsk, now,
				name -> Secrets.NAME.matcher(name.strip()).matches() ? null : FormMessages.forms_secretName);
		if (ask.open() == Window.OK) {
			apply(row, "secret " + ask.getValue().strip());
		}
	}

	@Override
	public Optional<Regions.Region> place() {
		return owner().flatMap(FieldFrame::placeOf);
	}

	@Override
	public boolean hasTyping() {
		return !viewer.getTable().isDisposed() && !typing.isEmpty();
	}

	@Override
	public void commit() {
		if (viewer.isCellEditorActive()) {
			viewer.getTable().setFocus();
		}
		typing.eachOpen((cell, text) -> rows.stream().filter(r -> r.id().equals(cell.field()) && cell.element().equals(path)).forEach(r -> apply(r, text)));
	}

	@Override
	public void revert() {
		selectedRow().filter(r -> path != null).ifPresent(r -> typing.takeBack(path, Optional.of(r.id())));
	}

	@Override
	public boolean canUndoTyping() {
		return path != null && typing.canUndo(path, selectedRow().map(ParameterRow::id));
	}

	@Override
	public boolean undoTyping() {
		return path != null && typing.undo(path, selectedRow().map(ParameterRow::id));
	}

	@Override
	public boolean canRedoTyping() {
		return typing.canRedo();
	}

	@Override
	public boolean redoTyping() {
		return typing.redo();
	}

	@Override
	public void reset() {
		if (section.page().isWritable()) {
			selectedRow().ifPresent(r -> apply(r, ""));
		}
	}
}
