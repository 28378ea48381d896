package org.clusterwright.ui.editor.forms;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.dsl.ide.Regions;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.layout.TreeColumnLayout;
import org.eclipse.jface.preference.JFacePreferences;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.jface.viewers.IStructuredSelection;
import org.eclipse.jface.viewers.StructuredSelection;
import org.eclipse.jface.viewers.TreeViewer;
import org.eclipse.jface.viewers.TreeViewerColumn;
import org.eclipse.swt.SWT;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.ui.PlatformUI;

/**
 * Elements as a table or tree over the whole width of a section, with cells that are edited in place: Enter, F2, typing or a click into the selected
 * row. Buttons and keys come by {@link ElementActions}. Sections may show the selected element: {@code section(column, title, tree::selected)}.
 */
public final class ElementTree implements Field {
	/** What a tree takes at least; a wider one scrolls where there is no room. */
	private static final int LEAST_CHARACTERS = 30;

	private final DesignFormPage page;
	private final Function<FormState, List<? extends EObject>> roots;
	private final Function<EObject, List<? extends EObject>> children;
	private final Composite area;
	private final Composite frame;
	private final TreeViewer viewer;
	private final TreeColumnLayout layout = new TreeColumnLayout();
	private final List<TreeViewerColumn> viewerColumns = new ArrayList<>();
	private final List<ElementCells> cells = new ArrayList<>();
	private final List<Runnable> selectionListeners = new ArrayList<>();
	private final List<Runnable> refreshListeners = new ArrayList<>();
	private final String id;
	private final CellTyping typing;
	private final TreeHeight height;
	private final CellKeys keys;
	private List<ElementColumn> columns = List.of();
	private Map<ElementPath, EObject> elements = Map.of();
	private List<ElementRow> rows = List.of();
	private List<String> signature = List.of();
	private Function<FormState, List<ElementColumn>> columnSource;
	private Function<EObject, Optional<? extends EObject>> traced = Optional::of;
	private Predicate<EObject> folded = element -> false;
	private ElementPath selected;
	private ElementPath wanted;
	/** Was added just now and waits to be named. */
	private ElementPath naming;
	private int selectedIndex;
	private boolean refreshing;
	private boolean isHintHidden;

	/** A table that grows with its rows up to {@code lines}, and scrolls from then on. */
	public static ElementTree table(FormSection section, String id, int lines, Function<FormState, List<? extends EObject>> roots, ElementColumn... columns) {
		return tree(section, id, lines, roots, e -> List.of(), columns);
	}

	public static ElementTree tree(FormSection section, String id, int lines, Function<FormState, List<? extends EObject>> roots,
			Function<EObject, List<? extends EObject>> children, ElementColumn... columns) {
		ElementTree tree = new ElementTree(section.page(), section.grid(), id, lines, roots, children,
				List.of(columns));
		FormSection.wide(tree.area);
		tree.page.passWheelUnlessScrolling(tree.control());
		return tree;
	}

	ElementTree(DesignFormPage page, Composite parent, String id, int lines, Function<FormState,
			List<? extends EObject>> roots, Function<EObject, List<? extends EObject>> children,
			List<ElementColumn> columns) {
		this.page = page;
		this.roots = roots;
		this.children = children;
		this.id = page.key() + "." + id;
		typing = new CellTyping(page, this.id, this::repaint);
		area = page.toolkit().createComposite(parent);
		GridLayoutFactory.fillDefaults().spacing(0, 4).applyTo(area);
		frame = page.toolkit().createComposite(area);
		Tree tree = new Tree(frame, (columns.size() == 1 ? SWT.SINGLE
				: SWT.MULTI) | SWT.FULL_SELECTION | SWT.BORDER | SWT.V_SCROLL | SWT.H_SCROLL);
		page.toolkit().adapt(tree, true, false);
		tree.setHeaderVisible(columns.size() > 1 || columns.isEmpty());
		tree.setData("org.clusterwright.id", this.id);
		PlatformUI.getWorkbench().getHelpSystem().setHelp(tree, "org.clusterwright.ui." + this.id.replace('.', '_'));
		tree.setData(HELP, (Supplier<String>) this::help);
		frame.setLayoutData(new GridData(SWT.FILL, SWT.FILL, true, true));
		frame.setLayout(layout);
		height = new TreeHeight(tree, lines);
		viewer = new TreeViewer(tree);
		viewer.setUseHashlookup(true);
		viewer.setContentProvider(new ElementRow.Contents());
		CellTips.on(viewer);
		keys = new CellKeys(this, columns.size() != 1);
		setColumns(columns);
		viewer.setInput(rows);
		viewer.addPostSelectionChangedListener(e -> selectionChanged());
		tree.addListener(SWT.FocusIn, e -> page.focused(this));
		// The viewer reports a selection late, and a button or a key must not act on the row before.
		tree.addListener(SWT.FocusOut, e -> selectionChanged());
		tree.addListener(SWT.KeyDown, e -> {
			if (e.keyCode == SWT.DEL || e.keyCode == SWT.INSERT || e.keyCode == SWT.F2 || (e.stateMask & SWT.ALT) != 0) {
				selectionChanged();
			}
			if (e.keyCode == SWT.ESC && selected != null) {
				revert();
			} else if (e.keyCode == SWT.F2 && !viewer.isCellEditorActive() && !hasSeveralSelected()) {
				// A row that was selected by an edit rather than by hand has no cell with the focus yet.
				editFirst();
			}
		});
		page.add(this);
	}

	void editFirst() {
		selectedElement().ifPresent(element -> columns.stream().filter(c -> c.isEditable(element)).findFirst()
				.ifPresent(c -> viewer.editElement(new ElementRow(selected, List.of()), columns.indexOf(c))));
	}

	/** Has the rows of such elements start closed. */
	public void fold(Predicate<EObject> which) {
		folded = which;
	}

	/** From the top down. */
	List<ElementPath> paths() {
		return ElementRow.paths(rows);
	}

	/** Lets the columns follow from the design. */
	public ElementTree columnsFrom(Function<FormState, List<ElementColumn>> source) {
		columnSource = source;
		return this;
	}

	private void setColumns(List<ElementColumn> next) {
		if (!viewerColumns.isEmpty() && next.stream().map(ElementColumn::title).toList().equals(columns.stream().map(ElementColumn::title).toList())) {
			return;
		}
		viewer.getTree().setRedraw(false);
		viewerColumns.forEach(c -> c.getColumn().dispose());
		viewerColumns.clear();
		cells.clear();
		columns = List.copyOf(next);
		for (ElementColumn column : columns) {
			TreeViewerColumn shown = new TreeViewerColumn(viewer, SWT.NONE);
			shown.getColumn().setText(column.title());
			shown.getColumn().setResizable(true);
			ElementCells made = new ElementCells(this, keys, column, cells.isEmpty());
			cells.add(made);
			shown.setLabelProvider(made.labels());
			shown.setEditingSupport(made.editing(viewer));
			viewerColumns.add(shown);
		}
		ColumnWidths.fit(viewer.getTree(), columns, layout);
		int width = columns.stream().mapToInt(c -> FormSection.characters(viewer.getTree(), c.characters()) + 16).sum();
		((GridData) frame.getLayoutData()).widthHint = Math.min(width + 24, FormSection.characters(viewer.getTree(), LEAST_CHARACTERS));
		signature = List.of();
		viewer.getTree().setRedraw(true);
		frame.layout(true);
	}

	/** Says in the empty tree what it is for and how to begin. */
	public ElementTree whenEmpty(String text) {
		// GTK would cut as much off the text as the header is high.
		boolean header = control().getHeaderVisible();
		refreshListeners.add(() -> control().setHeaderVisible(header && control().getItemCount() > 0));
		viewer.getTree().addListener(SWT.Paint, e -> {
			if (viewer.getTree().getItemCount() == 0 && !isHintHidden) {
				e.gc.setForeground(JFaceResources.getColorRegistry().get(JFacePreferences.QUALIFIER_COLOR));
				FormWidgets.drawWrapped(e.gc, text, control().getHeaderHeight(), control().getClientArea().width);
			}
		});
		return this;
	}

	public void hideEmptyHint(boolean hidden) {
		isHintHidden = hidden;
		control().redraw();
	}

	@Override
	public Tree control() {
		return viewer.getTree();
	}

	public DesignFormPage page() {
		return page;
	}

	/** Holds the tree and its buttons. */
	Composite area() {
		return area;
	}

	@Override
	public String id() {
		return id;
	}

	TreeViewer viewer() {
		return viewer;
	}

	CellTyping typing() {
		return typing;
	}

	/** Opens a cell to be typed into. */
	void edit(ElementRow row, ElementCells cell) {
		viewer.editElement(row, cells.indexOf(cell));
	}

	/** The element of a row in the state that is shown. */
	Optional<EObject> element(ElementPath path) {
		return Optional.ofNullable(elements.get(path));
	}

	/** The selected element; the first is selected where the user selected none. */
	public Optional<ElementPath> selected() {
		return Optional.ofNullable(selected);
	}

	public Optional<EObject> selectedElement() {
		return selected().flatMap(this::element);
	}

	public List<EObject> selectedElements() {
		return Stream.of(viewer.getStructuredSelection().toArray()).flatMap(row -> element(((ElementRow) row).path()).stream()).toList();
	}

	boolean hasSeveralSelected() {
		return control().getSelectionCount() > 1;
	}

	List<ElementColumn> columns() {
		return columns;
	}

	/** Is told each new state and each selection. */
	void addRefreshListener(Runnable listener) {
		refreshListeners.add(listener);
		selectionListeners.add(listener);
	}

	/** Selects an element now, or when a state comes that has it. */
	public void select(ElementPath path) {
		wanted = path;
		if (elements.containsKey(path)) {
			choose();
			page().tellPlace();
		}
	}

	/** As {@link #select}; the name can be typed at once. */
	public void selectToName(ElementPath path) {
		naming = path;
		select(path);
	}

	private void name() {
		EObject element = naming == null ? null : elements.get(naming);
		if (element != null && naming.equals(selected)) {
			ElementPath path = naming;
			naming = null;
			Optional<ElementColumn> column = columns.stream().filter(c -> c.isEditable(element))
					.min(Comparator.comparing(c -> !c.title().equals(FormMessages.forms_columnName)));
			if (viewer.getTree().isFocusControl() && column.isPresent()) {
				viewer.editElement(new ElementRow(path, List.of()), columns.indexOf(column.get()));
				FormWidgets.placeEditorAfterPaint(control());
			}
		}
	}

	void selectionChanged() {
		if (refreshing) {
			return;
		}
		IStructuredSelection selection = viewer.getStructuredSelection();
		ElementPath next = selection.getFirstElement() instanceof ElementRow row ? row.path() : null;
		if (!Objects.equals(next, selected)) {
			selected = next;
			selectedIndex = ElementRow.paths(rows).indexOf(next);
			page().rebind();
			selectionListeners.forEach(Runnable::run);
			page().tellPlace();
		}
	}

	/** Selects the element, or the innermost around it that is a row. */
	void selectAround(ElementPath path) {
		for (int steps = path.steps().size(); steps > 0; steps--) {
			ElementPath around = new ElementPath(path.steps().subList(0, steps));
			if (elements.containsKey(around)) {
				select(around);
				return;
			}
		}
	}

	@Override
	public Optional<Regions.Region> place() {
		return selectedElement().flatMap(traced).flatMap(FieldFrame::placeOf);
	}

	/** Has the generated file follow only the part of a row that this page is about. */
	public void tracing(Function<EObject, Optional<? extends EObject>> part) {
		traced = part;
	}

	@Override
	public void refresh(FormState state) {
		if (columnSource != null) {
			setColumns(columnSource.apply(state));
		}
		Map<ElementPath, EObject> found = new HashMap<>();
		List<ElementRow> next = rows(roots.apply(state), found);
		elements = found;
		List<String> seen = new ArrayList<>(List.of(String.valueOf(state.isWritable())));
		sign(next, seen);
		boolean sameRows = ElementRow.paths(next).equals(ElementRow.paths(rows));
		boolean same = sameRows && seen.equals(signature);
		if (!same && !viewer.isCellEditorActive()) {
			signature = seen;
			rows = next;
			show(sameRows);
		} else if (!same) {
			// New rows would close the editor, but the cell that Tab has just left must show what was typed.
			viewer.update(ElementRow.all(rows).toArray(), null);
		}
		choose();
		refreshListeners.forEach(Runnable::run);
		name();
	}

	private List<ElementRow> rows(List<? extends EObject> of, Map<ElementPath, EObject> found) {
		List<ElementRow> made = new ArrayList<>();
		for (EObject element : of) {
			ElementPath path = ElementPath.of(element);
			// Two elements of one name cannot be told apart; the second is not shown, and a finding says why.
			if (found.putIfAbsent(path, element) == null) {
				made.add(new ElementRow(path, rows(children.apply(element), found)));
			}
		}
		return made;
	}

	private void sign(List<ElementRow> of, List<String> seen) {
		for (ElementRow row : of) {
			cells.forEach(c -> seen.add(c.signature(row)));
			sign(row.children(), seen);
		}
	}

	private void show(boolean sameRows) {
		refreshing = true;
		viewer.getTree().setRedraw(false);
		try {
			if (sameRows) {
				// New items would scroll the table, perhaps between two clicks.
				viewer.update(ElementRow.all(rows).toArray(), null);
			} else {
				ElementRow.show(viewer, rows, path -> folded.test(elements.get(path)));
			}
			boolean isWider = ColumnWidths.fit(viewer.getTree(), columns, layout);
			frame.layout();
			if (height.fit(ElementRow.paths(rows).size()) || isWider) {
				page().rowsChanged();
			}
		} finally {
			viewer.getTree().setRedraw(true);
			refreshing = false;
		}
	}

	/** Keeps the selection: the wanted element, the one selected before, or what took its place. */
	private void choose() {
		List<ElementPath> all = ElementRow.paths(rows);
		if (wanted != null && all.contains(wanted)) {
			selected = wanted;
			wanted = null;
		} else if (selected == null || !all.contains(selected)) {
			selected = all.isEmpty() ? null : all.get(Math.max(0, Math.min(selectedIndex, all.size() - 1)));
		}
		selectedIndex = all.indexOf(selected);
		ElementRow shown = viewer.getStructuredSelection().getFirstElement() instanceof ElementRow row ? row : null;
		if (selected != null && (shown == null || !shown.path().equals(selected))) {
			refreshing = true;
			viewer.setSelection(new StructuredSelection(new ElementRow(selected, List.of())), true);
			refreshing = false;
			page().rebindOthers(this);
			selectionListeners.forEach(Runnable::run);
		}
	}

	/** Paints a row anew, after something typed was refused or taken back. */
	private void repaint(ElementPath row) {
		if (!viewer.getTree().isDisposed()) {
			// The row may now show an older value than the signature has, which the next state must replace.
			signature = List.of();
			viewer.update(new ElementRow(row, List.of()), null);
			page().typingChanged();
		}
	}

	// ---- as a field: what was refused stays ---------------------------------------------------------------------------------

	@Override
	public boolean hasTyping() {
		return !viewer.getTree().isDisposed() && !typing.isEmpty();
	}

	@Override
	public void commit() {
		// What is typed in a cell is applied when its editor closes; what was refused would be refused again.
		if (viewer.isCellEditorActive()) {
			viewer.getTree().setFocus();
		}
		typing.eachOpen((cell, text) -> cells.stream().filter(c -> c.isOf(cell.field())).forEach(c -> c.apply(new ElementRow(cell.element(), List.of()), text)));
	}

	@Override
	public void revert() {
		selected().ifPresent(p -> typing.takeBack(p, Optional.empty()));
	}

	@Override
	public boolean canUndoTyping() {
		return selected != null && typing.canUndo(selected, Optional.empty());
	}

	@Override
	public boolean undoTyping() {
		return selected != null && typing.undo(selected, Optional.empty());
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
		var cell = viewer.getColumnViewerEditor().getFocusCell();
		if (cell != null && cell.getElement() instanceof ElementRow row && cell.getColumnIndex() < cells.size()) {
			ElementColumn column = columns.get(cell.getColumnIndex());
			if (column.property().filter(p -> p.isOptional()).isPresent()) {
				cells.get(cell.getColumnIndex()).apply(row, "");
			}
		}
	}

	/** What the columns of the selected row are, that with the focus first. */
	private String help() {
		EObject element = selectedElement().orElse(null);
		FormState state = page().state().orElse(null);
		if (element == null || state == null) {
			return "";
		}
		var cell = viewer.getColumnViewerEditor().getFocusCell();
		List<ElementColumn> ordered = new ArrayList<>(columns);
		if (cell != null && cell.getColumnIndex() < columns.size()) {
			ordered.add(0, ordered.remove(cell.getColumnIndex()));
		}
		return ordered.stream().flatMap(c -> c.property().stream().map(p -> c.title() + ": " + p.explain(element, state.effective(), state.snapshot().design().text())))
				.collect(Collectors.joining("\n\n"));
	}
}
