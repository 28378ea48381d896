package org.clusterwright.ui.editor.forms;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.ElementNames;
import org.clusterwright.core.editing.forms.CompoundRows;
import org.clusterwright.core.editing.forms.FormFields;
import org.clusterwright.core.editing.properties.NativeStatements;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.model.design.Bonds;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.GuestDisk;
import org.clusterwright.model.design.GuestNic;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Route;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.effective.Statements;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.SashForm;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.ui.forms.widgets.ScrolledForm;
import org.eclipse.xtext.EcoreUtil2;

/**
 * The tree beside the forms of a page. It selects one thing, and the page shows the sections for that and no others. A
 * heading stands for all things of a kind, or for settings that have no row.
 */
public final class Outline {
	/** A row that is not an element of the design. */
	public final class Heading {
		private final Section row = DesignFactory.eINSTANCE.createSection();
		private final Function<FormState, List<? extends EObject>> rows;
		private final List<FormSection> sections = new ArrayList<>();
		private Predicate<FormState> isOffered = _ -> true;
		private Predicate<EObject> holds = _ -> false;
		private ToIntFunction<FormState> count = _ -> 0;

		private Heading(String title, Function<FormState, List<? extends EObject>> rows) {
			this.rows = rows;
			row.setName(title);
			// A path needs a container.
			DesignFactory.eINSTANCE.createCluster().getStatements().add(row);
		}

		public Heading when(Predicate<FormState> condition) {
			isOffered = condition;
			return this;
		}

		/** Says how many things it stands for, where they have no rows. */
		public Heading counting(ToIntFunction<FormState> things) {
			count = things;
			return this;
		}

		private String label() {
			int things = page.state().map(count::applyAsInt).orElse(0);
			return things == 0 ? "" : row.getName() + " (" + things + ")";
		}

		public Heading unlessEmpty() {
			return when(state -> !rows.apply(state).isEmpty());
		}

		/** Leads here from elements that have no row. */
		public Heading holding(Predicate<EObject> elements) {
			holds = elements;
			return this;
		}

		/** Leads here from a block of settings, such as {@code sbd}. */
		public Heading holding(String block) {
			return holding(element -> element instanceof Section section && block.equals(section.getName()));
		}

		/** A section on the cluster, shown while this heading is selected. */
		public FormSection section() {
			return section(row.getName(), () -> Optional.of(ElementPath.ROOT));
		}

		public FormSection section(String title, Supplier<Optional<ElementPath>> target) {
			sections.add(page.section(column, title, target));
			shown.put(sections.getLast(), () -> tree.selectedElement().equals(Optional.of(row)));
			return sections.getLast();
		}

		/** A section with the rows below this heading as a table, to compare them or to change many at once. */
		public ElementTree table(String id, ElementColumn... columns) {
			return ElementTree.table(section(), id, TABLE_LINES, rows, columns);
		}
	}

	private static final int TABLE_LINES = 16;

	private final DesignFormPage page;
	private final Composite column;
	private final ElementTree tree;
	private final OutlineWidth width;
	private final ElementActions actions;
	private final List<Heading> headings = new ArrayList<>();
	private final Map<FormSection, BooleanSupplier> shown = new LinkedHashMap<>();
	private final Function<EObject, List<? extends EObject>> children;
	private Function<EObject, String> labels = _ -> "";
	private EditSite.Runner runner;
	private boolean isStarted;

	Outline(DesignFormPage page, Composite column, Function<EObject, List<? extends EObject>> children) {
		this.page = page;
		this.column = column;
		column.setData(Columns.READABLE, true);
		this.children = children;
		ScrolledForm form = page.getManagedForm().getForm();
		SashForm split = (SashForm) form.getParent();
		tree = new ElementTree(page, split, "outline", 1, this::roots, this::children,
				List.of(new ElementColumn(FormMessages.forms_columnName, 1, Optional.of(FormFields.NAME),
				this::label)));
		tree.area().moveAbove(null);
		GridLayoutFactory.fillDefaults().extendedMargins(4, 0, 4, 4).spacing(0, 4).applyTo(tree.area());
		width = new OutlineWidth(split, tree.control());
		tree.control().addListener(SWT.FocusIn, _ -> FormWidgets.forgetFocus(form));
		tree.control().addListener(SWT.DefaultSelection, _ -> {
			tree.selectionChanged();
			page.focusFirstIn(column);
		});
		actions = new ElementActions(tree).removable().movable();
		new SelectionError(tree);
	}

	static boolean isHeading(EObject row) {
		return row instanceof Section && ElementColumn.isStandIn(row);
	}

	/** Says what runs the additions that Ctrl+1 offers. */
	public void runsEditsWith(EditSite.Runner edits) {
		runner = edits;
	}

	EditSite.Runner runner() {
		return runner;
	}

	public ElementTree tree() {
		return tree;
	}

	public ElementActions actions() {
		return actions;
	}

	/** @param texts for the rows; an empty one stands for the element's name */
	public void labels(Function<EObject, String> texts) {
		labels = texts;
	}

	public Heading heading(String title) {
		return heading(title, _ -> List.of());
	}

	/** A heading over the cluster's statements of a kind. */
	public Heading heading(String title, Class<? extends Statement> kind) {
		return heading(title, state -> Statements.all(state.cluster(), kind));
	}

	public Heading heading(String title, Function<FormState, List<? extends EObject>> rows) {
		headings.add(new Heading(title, rows));
		return headings.getLast();
	}

	/** A section on the selected element, shown while that is of a kind. */
	public FormSection form(String title, Class<? extends EObject> kind) {
		return form(title, row -> Optional.of(row).filter(kind::isInstance));
	}

	/** A section on what follows from the selected element, shown while something does. */
	public FormSection form(String title, Function<EObject, Optional<? extends EObject>> subject) {
		Supplier<Optional<EObject>> element = () -> tree.selectedElement().filter(row -> !isHeading(row))
				.flatMap(subject);
		FormSection section = page.section(column, title, () -> element.get().map(ElementPath::of));
		shown.put(section, () -> element.get().isPresent());
		return section.about(tree, _ -> element.get());
	}

	/** The selected element, or what it is in, if that is of a kind. */
	public <T extends EObject> Optional<T> around(Class<T> kind) {
		return tree.selectedElement().map(row -> EcoreUtil2.getContainerOfType(row, kind));
	}

	private List<Section> roots(FormState state) {
		return headings.stream().filter(heading -> heading.isOffered.test(state)).map(heading -> heading.row).toList();
	}

	private List<? extends EObject> children(EObject row) {
		for (Heading heading : headings) {
			if (heading.row == row) {
				return heading.rows.apply(page.state().orElseThrow());
			}
		}
		return children.apply(row);
	}

	private String label(EObject row) {
		for (Heading heading : headings) {
			if (heading.row == row) {
				return heading.label();
			}
		}
		String own = NativeSection.isNative(row) ? NativeStatements.what(row) : labels.apply(row);
		if (!own.isEmpty() || row instanceof Named) {
			return own;
		}
		// These stand among rows of other kinds, and go by the name of something else.
		boolean needsKind = row instanceof GuestDisk || row instanceof GuestNic || row instanceof Route
				|| row instanceof VmService;
		return needsKind ? ElementNames.own(row) : ElementNames.name(row);
	}

	/** Shows the sections of the selected row. A page opens on the first thing below its first heading. */
	void refresh() {
		if (!isStarted && !tree.paths().isEmpty()) {
			isStarted = true;
			firstThing().ifPresent(tree::select);
		}
		width.fitSoon();
		shown.forEach((section, isShown) -> {
			if (section.setShown(isShown.getAsBoolean() && !section.isEmpty())) {
				page.rowsChanged();
				page.getManagedForm().getForm().setOrigin(0, 0);
			}
		});
	}

	/** Guests have a heading of their own, below that of the services. */
	private Optional<ElementPath> firstThing() {
		List<ElementPath> rows = tree.paths();
		return rows.stream().limit(2).filter(path -> !isHeading(tree.element(path).orElseThrow())).findFirst()
				.or(() -> rows.stream().filter(path -> tree.element(path).orElseThrow() instanceof Guest).findFirst());
	}

	/** Selects the row of an element, or the nearest that holds it. */
	void select(EObject element) {
		for (EObject around = element; around != null; around = around.eContainer()) {
			EObject one = around instanceof Bonds bonds && !bonds.getBonds().isEmpty() ? bonds.getBonds().get(0)
					: CompoundRows.rowOf(around);
			Optional<ElementPath> row = Stream.concat(Stream.of(one), headings.stream()
					.filter(heading -> heading.holds.test(one)).map(heading -> heading.row))
					.map(ElementPath::of).filter(path -> tree.element(path).isPresent()).findFirst();
			if (row.isPresent()) {
				tree.select(row.get());
				return;
			}
		}
	}

	/** The row of the heading whose sections have a control. */
	Optional<ElementPath> headingOf(Control control) {
		List<Composite> parents = Stream.iterate(control.getParent(), Objects::nonNull, Control::getParent).toList();
		return headings.stream().filter(heading -> heading.sections.stream().map(FormSection::grid)
				.anyMatch(parents::contains))
				.map(heading -> ElementPath.of(heading.row)).filter(path -> tree.element(path).isPresent()).findFirst();
	}

	/** Selects the row whose sections have a control: a heading, or what the selected row is in. */
	void turnTo(Control control) {
		headingOf(control).ifPresent(tree::select);
		if (!ProblemField.isShown(control)) {
			tree.selectedElement().map(EObject::eContainer).ifPresent(this::select);
		}
	}
}
