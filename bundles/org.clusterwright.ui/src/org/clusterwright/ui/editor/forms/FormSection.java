package org.clusterwright.ui.editor.forms;

import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.ElementNames;
import org.clusterwright.core.editing.properties.Property;
import org.clusterwright.core.editing.properties.ReferenceProperty;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.effective.Statements;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;
import org.eclipse.ui.forms.widgets.ExpandableComposite;
import org.eclipse.ui.forms.widgets.FormToolkit;
import org.eclipse.ui.forms.widgets.Section;

/**
 * A titled part of a page: fields of one element below each other, tables over the whole width. The element is told by {@code target}; it may be
 * another one at each refresh, as in the details of a list.
 */
public final class FormSection {
	/** Mark, label, control, reset. */
	static final int COLUMNS = 4;
	private static final int TABLE_LINES = 9;

	private final DesignFormPage page;
	private final Supplier<Optional<ElementPath>> target;
	private final String title;
	private final Section section;
	private final Composite grid;
	private final Predicate<EObject> applies;
	private final UnsetFields unsetFields;

	FormSection(DesignFormPage page, Composite column, String title, Supplier<Optional<ElementPath>> target) {
		this.page = page;
		this.target = target;
		this.title = title;
		section = toolkit().createSection(column, ExpandableComposite.TITLE_BAR | ExpandableComposite.TWISTIE | ExpandableComposite.EXPANDED);
		section.setText(title);
		FlatTitleBar.install(section);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(section);
		grid = toolkit().createComposite(section);
		GridLayoutFactory.fillDefaults().numColumns(COLUMNS).spacing(4, 5).extendedMargins(2, 2, 4, 8).applyTo(grid);
		section.setClient(grid);
		applies = element -> true;
		unsetFields = new UnsetFields(this);
	}

	private FormSection(FormSection whole, Predicate<EObject> applies) {
		page = whole.page;
		target = whole.target;
		title = whole.title;
		section = whole.section;
		grid = whole.grid;
		this.applies = applies;
		unsetFields = whole.unsetFields;
	}

	UnsetFields unsetFields() {
		return unsetFields;
	}

	/** The same section, for adding fields that only some elements have. */
	public FormSection where(Predicate<EObject> condition) {
		return new FormSection(this, condition);
	}

	boolean isFor(EObject element) {
		return applies.test(element);
	}

	/** Lets the section take what height is left in its column. */
	public FormSection tall() {
		((GridData) section.getLayoutData()).grabExcessVerticalSpace = true;
		((GridData) section.getLayoutData()).verticalAlignment = SWT.FILL;
		return this;
	}

	/** Lets the section start closed. */
	public FormSection folded() {
		setExpanded(false);
		return this;
	}

	void setExpanded(boolean expanded) {
		section.setExpanded(expanded);
	}

	/** Says in the title whose details these are, because the list that selects them may be scrolled out of sight. */
	public void setSubject(Optional<String> subject) {
		String text = title + subject.map(name -> ": " + name.replace("&", "&&")).orElse("");
		if (!text.equals(section.getText())) {
			section.setText(text);
		}
	}

	/** Keeps in the title the name of what follows from a table's selected row, such as the group that it is in. */
	public FormSection about(ElementTree table, Function<Optional<EObject>, Optional<? extends EObject>> subject) {
		table.addRefreshListener(() -> setSubject(subject.apply(table.selectedElement()).map(ElementNames::withNode)));
		return this;
	}

	/** Shows or hides the whole section; true where that changes something, and the page has to be laid out anew. */
	public boolean setShown(boolean shown) {
		GridData data = (GridData) section.getLayoutData();
		boolean changed = data.exclude == shown;
		data.exclude = !shown;
		section.setVisible(shown);
		return changed;
	}

	/** Shows or hides the controls of one field. A section is hidden while all of its fields are. */
	void showRow(boolean shown, Control... row) {
		if (row[0].getVisible() == shown) {
			return;
		}
		boolean wasEmpty = isEmpty();
		for (Control control : row) {
			((GridData) control.getLayoutData()).exclude = !shown;
			control.setVisible(shown);
		}
		if (wasEmpty != isEmpty()) {
			setShown(wasEmpty);
		}
		page.rowsChanged();
	}

	boolean isEmpty() {
		return Stream.of(grid.getChildren()).noneMatch(Control::getVisible);
	}

	public void text(String id, String title, Property property) {
		new TextField(new FieldFrame(this, id, title, property), target, 1);
	}

	/** A field for each of a table's columns, so that both edit the same. */
	public void fields(String id, ElementColumn... columns) {
		for (ElementColumn column : columns) {
			String key = id + "-" + column.title().toLowerCase(Locale.ROOT).replace(' ', '-');
			if (column.property().orElseThrow() instanceof ReferenceProperty reference) {
				choice(key, column.title() + ":", reference);
			} else {
				text(key, column.title() + ":", column.property().orElseThrow());
			}
		}
	}

	/** The statements of a kind in the section's element, as a table. */
	public ElementTree table(String id, Class<? extends Statement> kind, ElementColumn... columns) {
		ElementTree table = ElementTree.table(this, id, TABLE_LINES, state -> target.get().flatMap(state::find).stream()
				.flatMap(block -> Statements.all((Block) block, kind).stream()).toList(), columns);
		new ElementActions(table).removable().movable();
		return table;
	}

	/** A typed text of several lines. */
	public void lines(String id, String title, int lines, Property property) {
		new TextField(new FieldFrame(this, id, title, property), target, lines);
	}

	/** A word of a fixed set, or a reference to another element. */
	public void choice(String id, String title, Property property) {
		new ChoiceField(new FieldFrame(this, id, title, property), target);
	}

	/** A word that is written or not. */
	public void check(String id, String title, Property property) {
		check(id, "", title, property);
	}

	/** The first of several check boxes, with a label for them all. */
	public void check(String id, String label, String title, Property property) {
		new CheckField(new FieldFrame(this, id, label, property), title, target);
	}

	/** A value that follows from the rest and cannot be written. */
	public void fact(String id, String title, org.clusterwright.core.editing.properties.Derivation value) {
		page.add(new FactLine(this, id, title, value, target));
	}

	/** A button below the fields. */
	public Button button(String id, String title, Runnable run) {
		toolkit().createLabel(grid, "");
		toolkit().createLabel(grid, "");
		Button button = toolkit().createButton(grid, title, SWT.PUSH);
		button.setData("org.clusterwright.id", page.key() + "." + id);
		GridData data = new GridData(SWT.BEGINNING, SWT.CENTER, false, false, 2, 1);
		data.horizontalIndent = 10;
		button.setLayoutData(data);
		button.addListener(SWT.Selection, e -> run.run());
		page.onlyWritable(button);
		return button;
	}

	/** A line of explanation over the whole width. */
	public Label note(String text) {
		Label note = toolkit().createLabel(grid, text, SWT.WRAP);
		GridData data = new GridData(SWT.FILL, SWT.BEGINNING, true, false, COLUMNS, 1);
		data.widthHint = characters(note, 30);
		note.setLayoutData(data);
		return note;
	}

	/** The section's grid, for controls of a page's own; {@link #wide} lays one over the whole width. */
	public Composite grid() {
		return grid;
	}

	public static void wide(Control control) {
		control.setLayoutData(new GridData(SWT.FILL, SWT.FILL, true, true, COLUMNS, 1));
	}

	public Supplier<Optional<ElementPath>> target() {
		return target;
	}

	public DesignFormPage page() {
		return page;
	}

	public FormToolkit toolkit() {
		return page.toolkit();
	}

	public void setTitle(String title) {
		if (!section.getText().equals(title)) {
			section.setText(title);
		}
	}

	/** The width of a number of characters in a control's font. */
	public static int characters(Control control, int count) {
		GC gc = new GC(control);
		try {
			gc.setFont(control.getFont());
			return (int) Math.ceil(gc.getFontMetrics().getAverageCharacterWidth() * count);
		} finally {
			gc.dispose();
		}
	}
}
