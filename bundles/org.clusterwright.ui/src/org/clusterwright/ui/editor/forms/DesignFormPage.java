package org.clusterwright.ui.editor.forms;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.clusterwright.core.editing.properties.FormArea;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.core.editing.session.TypedValues;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.dsl.ide.Symbol;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.findings.Place;
import org.clusterwright.ui.selection.SelectedNodes;
import org.eclipse.emf.ecore.EClass;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.jface.resource.LocalResourceManager;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.SashForm;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.ScrollBar;
import org.eclipse.swt.widgets.Scrollable;
import org.eclipse.ui.forms.IManagedForm;
import org.eclipse.ui.forms.editor.FormPage;
import org.eclipse.ui.forms.widgets.FormToolkit;
import org.eclipse.ui.forms.widgets.ScrolledForm;
import org.eclipse.ui.keys.IBindingService;

/**
 * A page of forms on the document of the source page. It shows the last state that could be read and asks the session for each change; a hidden
 * page is refreshed when it is shown. Subclasses make the widgets once, in {@link #fill}; values come by {@link Field#refresh}.
 */
public abstract class DesignFormPage extends FormPage {
	private final FormHost editor;
	private final FormArea area;
	private final List<Field> fields = new ArrayList<>();
	private final List<Control> writing = new ArrayList<>();
	private final List<Runnable> typingListeners = new ArrayList<>();
	/** Holds the form and the bars below it. */
	private Composite whole;
	private EditSite edits;
	private LocalResourceManager images;
	private ProblemBar problem;
	private Optional<Outline> outline = Optional.empty();
	private FormState shown;
	private Field focused;
	private ElementTree lastTree;
	private boolean filled;
	private boolean rowsChanged;

	protected DesignFormPage(FormHost editor, FormArea area, String title) {
		super(editor.part(), id(area), title.replace("&", "&&"));
		this.editor = editor;
		this.area = area;
	}

	public static String id(FormArea area) {
		return "org.clusterwright.ui.page." + area.name().toLowerCase(Locale.ROOT);
	}

	/** Makes the widgets: sections in columns. The page's state may be absent then. */
	protected abstract void fill(Composite body);

	/** For what a page shows beside fields; called at each new state while the page is visible. */
	protected void refreshed(FormState state) {
		// Most pages have fields only.
	}

	public FormArea area() {
		return area;
	}

	/** The first part of the ids of the page's widgets. */
	public String key() {
		return area.name().toLowerCase(Locale.ROOT);
	}

	@Override
	public void createPartControl(Composite parent) {
		whole = new Composite(parent, SWT.NONE);
		GridLayoutFactory.fillDefaults().spacing(0, 0).applyTo(whole);
		SashForm split = new SashForm(whole, SWT.HORIZONTAL);
		super.createPartControl(split);
		// With a hint, the layout does not measure the whole form.
		GridDataFactory.fillDefaults().grab(true, true).hint(1, 1).applyTo(split);
		new RefusalBar(whole, editor);
		edits = new EditSite(editor, whole, new NoticeBar(whole, editor), Set.of(FormArea.STORAGE, FormArea.DRBD, FormArea.VOLUMES).contains(area));
	}

	@Override
	public Control getPartControl() {
		return whole;
	}

	@Override
	protected void createFormContent(IManagedForm managed) {
		ScrolledForm form = managed.getForm();
		toolkit().setBorderStyle(SWT.BORDER);
		toolkit().decorateFormHeading(form.getForm());
		form.setData("org.clusterwright.id", key() + ".form");
		SelectedNodes.publish(getEditor(), form, () -> SelectedNodes.around(lastSelected()));
		images = new LocalResourceManager(JFaceResources.getResources(), form);
		problem = new ProblemBar(form.getForm().getHead(), key());
		form.getBody().setLayout(new Columns());
		problem.control().setVisible(false);
		shown = editor.forms().state().orElse(null);
		fill(form.getBody());
		Control[] columns = form.getBody().getChildren();
		new NativeSection(this, (Composite) columns[columns.length - 1]);
		FormWidgets.restyle(form);
		filled = true;
		refresh();
	}

	/** A column; {@code weight} is its share of the spare width. A first one with 0 lies above all others. */
	protected final Composite column(Composite body, int weight) {
		Composite column = toolkit().createComposite(body);
		GridLayoutFactory.fillDefaults().spacing(0, 10).applyTo(column);
		column.setLayoutData(weight);
		return column;
	}

	/** A section on the cluster itself. */
	public final FormSection section(Composite column, String title) {
		return section(column, title, () -> Optional.of(ElementPath.ROOT));
	}

	/** Gives the page its tree; {@code children} are the rows below an element. */
	protected final Outline outline(Composite body, Function<EObject, List<? extends EObject>> children) {
		outline = Optional.of(new Outline(this, column(body, 1), children));
		return outline.get();
	}

	final Optional<Outline> outline() {
		return outline;
	}

	/** A section on the element that {@code target} names at each refresh. */
	public final FormSection section(Composite column, String title, Supplier<Optional<ElementPath>> target) {
		return new FormSection(this, column, title, target);
	}

	public final FormToolkit toolkit() {
		return getManagedForm().getToolkit();
	}

	public final LocalResourceManager images() {
		return images;
	}

	public final FormHost editor() {
		return editor;
	}

	/** What the page shows now. */
	public final Optional<FormState> state() {
		return Optional.ofNullable(shown);
	}

	/** Whether what is shown follows from the text as it is now. */
	final boolean isCurrent() {
		return shown != null && editor.session().filter(s -> s.isUpToDate(shown.snapshot())).isPresent();
	}

	public final boolean isWritable() {
		return shown != null && shown.isWritable();
	}

	final void add(Field field) {
		fields.add(field);
		field.control().addDisposeListener(e -> {
			fields.remove(field);
			if (focused == field) {
				focused = null;
			}
		});
		if (filled && shown != null) {
			field.refresh(shown);
		}
	}

	/** Greys a control while the text has syntax errors. */
	public final void onlyWritable(Control control) {
		writing.add(control);
		control.addDisposeListener(e -> writing.remove(control));
	}

	/** Shows the editor's state, where the page is visible; focus, caret, selection and what is being typed stay. */
	public final void refresh() {
		if (!filled || getManagedForm().getForm().isDisposed() || editor.formPage().filter(p -> p == this).isEmpty() && shown != null) {
			return;
		}
		boolean wasEmpty = shown == null;
		shown = editor.forms().state().orElse(null);
		showProblem();
		if (shown == null) {
			return;
		}
		keepFocus();
		writing.forEach(c -> c.setEnabled(shown.isWritable()));
		List.copyOf(fields).forEach(f -> f.refresh(shown));
		finishRefresh();
		if (wasEmpty && getSite().getPage().getActivePart() == editor.part() && FormWidgets.isFocusVacant(whole)) {
			setFocus();
		}
		tellPlace();
	}

	/** Shows the present state again, after a selection changed. */
	public final void rebind() {
		rebindOthers(null);
	}

	/** As {@link #rebind()}, for a field whose selection changed while it was refreshed itself. */
	final void rebindOthers(Field but) {
		if (filled && shown != null) {
			List.copyOf(fields).stream().filter(f -> f != but).forEach(f -> f.refresh(shown));
			finishRefresh();
		}
	}

	/** Has the page laid out again at the end of this refresh. */
	final void rowsChanged() {
		rowsChanged = true;
	}

	private void finishRefresh() {
		UnsetFields.arrange(fields);
		refreshed(shown);
		outline.ifPresent(Outline::refresh);
		if (rowsChanged) {
			rowsChanged = false;
			getManagedForm().getForm().getBody().layout(true, true);
			getManagedForm().reflow(true);
		}
	}

	private void showProblem() {
		boolean trouble = shown == null || !shown.isWritable();
		if (shown == null) {
			editor.forms().obstacle().ifPresentOrElse(o -> problem.show(o, false, () -> editor.reveal(o.place())), problem::reading);
		} else {
			shown.obstacle().ifPresent(o -> problem.show(o, true, () -> editor.reveal(o.place())));
		}
		ScrolledForm form = getManagedForm().getForm();
		form.getBody().setVisible(shown != null);
		problem.control().setVisible(trouble);
		if (trouble == (form.getForm().getHeadClient() == null)) {
			form.getForm().setHeadClient(trouble ? problem.control() : null);
			form.reflow(true);
		}
		if (trouble) {
			problem.control().requestLayout();
		}
	}

	/** A control that is greyed loses the focus to anywhere; the bar that says why is the better place. */
	private void keepFocus() {
		if (!shown.isWritable() && focused != null && !focused.control().isDisposed() && focused.control().isFocusControl()) {
			problem.setFocus();
		}
	}

	/** Changes one element; {@code done} is told the result when the text has changed or the edit was refused. */
	public final void edit(ElementPath path, Consumer<EObject> change, Consumer<EditResult> done) {
		edit(FormMessages.step_change, path, change, done);
	}

	/** As {@link #edit(ElementPath, Consumer, Consumer)}; {@code step} is what the menu's "Undo" calls it. */
	public final void edit(String step, ElementPath path, Consumer<EObject> change, Consumer<EditResult> done) {
		edit(step, cluster -> change.accept(path.find(cluster).orElseThrow(() -> new RefusedEdit(FormMessages.forms_gone))), done);
	}

	/** Changes the design; runs in the background, perhaps several times, and finds its elements by name. */
	public final void edit(Consumer<Cluster> change, Consumer<EditResult> done) {
		edit(FormMessages.step_change, change, done);
	}

	public final void edit(String step, Consumer<Cluster> change, Consumer<EditResult> done) {
		edits.edit(step, change, done);
	}

	/** What makes this page's edits. */
	public final EditSite edits() {
		return edits;
	}

	/** Says something below the page, until the design changes again. */
	final void notice(String text) {
		edits.notice(text);
	}

	/** Says why an edit was refused; true where it was not and the page is still there. */
	public final boolean told(EditResult result) {
		return edits.told(result);
	}

	/** Works something out about the text, in the background. */
	public final <T> void ask(Function<String, T> question, Consumer<T> done) {
		editor.session().ifPresent(s -> s.ask(question, done));
	}

	/** Opens the text at a place. */
	public final void reveal(Place place) {
		editor.reveal(place);
	}

	// ---- typing: what is in a field and not yet in the text -----------------------------------------------------------------

	final void focused(Field field) {
		focused = field;
		if (field instanceof ElementTree tree) {
			lastTree = tree;
		}
		typingChanged();
		tellPlace();
	}

	/** Lets those who show what the design makes follow the field and the row that the user is at. */
	final void tellPlace() {
		if (shown != null) {
			editor.selectedRegion().ifPresent(region -> FormSelection.tell(this, focused, region));
		}
	}

	/** Selects an element in all lists that have it, or what it is in. */
	public final void select(ElementPath path) {
		outline.ifPresent(tree -> state().flatMap(s -> s.find(path)).ifPresent(tree::select));
		List.copyOf(fields).stream().filter(f -> f instanceof ElementTree && outline.map(Outline::tree)
				.orElse(null) != f).forEach(f -> ((ElementTree) f).selectAround(path));
	}

	/** Scrolls to the table in which an element is selected, without taking the focus. */
	public final void scrollTo(ElementPath path) {
		fields.stream().filter(f -> f instanceof ElementTree tree && tree.selected().equals(Optional.of(path))
				|| f instanceof ConstraintTable table && state().flatMap(s -> s.find(path)).filter(table::select).isPresent()).findFirst()
				.ifPresent(f -> FormWidgets.reveal(f.control()));
	}

	/** Does what the Add menu's item for a kind does. */
	public final void insert(EClass kind) {
		outline.ifPresent(tree -> tree.actions().insert(kind));
	}

	/** Shows the field or table where something was typed, with its element. */
	public void showField(TypedValues.Spot spot) {
		select(spot.element());
		fields.stream().filter(f -> spot.field().equals(f.id()) || spot.field().startsWith(f.id() + "/")).findFirst().ifPresent(f -> {
			FieldFrame.around(f).ifPresent(FieldFrame::keepShown);
			rebind();
			outline.ifPresent(tree -> tree.turnTo(f.control()));
			f.control().setFocus();
			FormWidgets.reveal(f.control());
		});
	}

	List<Field> fields() {
		return List.copyOf(fields);
	}

	/** The element that is selected in the table that was used last. */
	final Optional<EObject> lastSelected() {
		return Optional.ofNullable(lastTree).filter(t -> !t.control().isDisposed() && t.control().isVisible())
				.or(() -> outline.map(Outline::tree)).flatMap(ElementTree::selectedElement)
				.filter(row -> !ElementColumn.isStandIn(row));
	}

	/** The same in a later state of the text. */
	public final Function<ClusterSnapshot, Optional<Symbol>> selectedSymbol() {
		Optional<ElementPath> path = lastSelected().map(ElementPath::of);
		return state -> path.flatMap(p -> Symbol.of(state.design(), p));
	}

	/** The field that has the focus. */
	public final Optional<Field> focusedField() {
		return Optional.ofNullable(focused).filter(f -> !f.control().isDisposed() && f.control().isFocusControl());
	}

	final void typingChanged() {
		List.copyOf(typingListeners).forEach(Runnable::run);
	}

	/** Is run whenever a field is typed in, applied or entered. */
	public final void addTypingListener(Runnable listener) {
		typingListeners.add(listener);
	}

	public final void removeTypingListener(Runnable listener) {
		typingListeners.remove(listener);
	}

	/** Brings all that is typed into the text. */
	public final void commitTyping() {
		List.copyOf(fields).stream().filter(Field::hasTyping).forEach(Field::commit);
	}

	/** The document is the source page's, and what is typed here and not in it the editor's. */
	@Override
	public boolean isDirty() {
		return false;
	}

	@Override
	public void setFocus() {
		if (filled && !FormWidgets.lastFocus(getManagedForm().getForm()).map(Control::setFocus).orElse(false)) {
			fields.stream().filter(f -> !(f instanceof FactLine) && f.control().isEnabled() && f.control().getVisible()).findFirst().ifPresentOrElse(f -> FormWidgets.focusInPlace(f.control()), problem::setFocus);
		}
	}

	/** A table comes before the buttons above it. */
	final void focusFirstIn(Composite parent) {
		fields.stream().filter(f -> !(f instanceof FactLine) && f.control().isEnabled() && f.control().isVisible()).map(Field::control)
				.filter(c -> Stream.iterate(c.getParent(), Objects::nonNull, Control::getParent).anyMatch(parent::equals)).findFirst().orElse(parent).setFocus();
	}

	/** The keys of "reset to default", as the user has them. */
	final String resetKey() {
		String key = getSite().getService(IBindingService.class).getBestActiveBindingFormattedFor("org.clusterwright.ui.resetField");
		return key == null ? "" : key;
	}

	/** Lets the mouse wheel scroll the page rather than change the value under the pointer. */
	final void passWheel(Control control) {
		control.addListener(SWT.MouseVerticalWheel, e -> FormWidgets.scroll(getManagedForm().getForm(), e));
	}

	/** A table keeps the wheel only while it has more rows in that direction. */
	public final void passWheelUnlessScrolling(Scrollable table) {
		table.addListener(SWT.MouseVerticalWheel, e -> {
			ScrollBar bar = table.getVerticalBar();
			if (e.count > 0 ? bar.getSelection() <= bar.getMinimum() : bar.getSelection() + bar.getThumb() >= bar.getMaximum()) {
				FormWidgets.scroll(getManagedForm().getForm(), e);
			}
		});
	}
}
