package org.clusterwright.ui.editor.forms;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.core.editing.properties.Property;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.dsl.ide.Regions;
import org.clusterwright.model.findings.Finding;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.ui.forms.widgets.ExpandableComposite;

/** Leads from a problem to the field of a page in which it is fixed. */
public final class ProblemField {
	/** @param open starts editing the cell, if the field is a table */
	private record Candidate(Field field, EObject owner, Property property, Runnable open) {
	}

	private ProblemField() {
	}

	/** Selects the problem's element and focuses its field; false if the page shows neither. */
	public static boolean show(DesignFormPage page, Finding problem) {
		Optional<FormState> state = page.state().filter(FormState::isWritable);
		Optional<EObject> element = state
				.flatMap(shown -> Regions.elementAt(shown.snapshot().design(), problem.place().offset()));
		if (element.isEmpty()) {
			return false;
		}
		page.select(ElementPath.of(element.get()));
		// A missing value is reported at its element's name, but fixed in the field that claims the problem's code.
		Optional<Candidate> best = page.fields().stream().filter(field -> isShown(field.control()) || page.outline()
				.flatMap(tree -> tree.headingOf(field.control())).isPresent())
				.flatMap(ProblemField::candidates)
				.filter(one -> state.get().findings().of(one.owner(), one.property()).contains(problem))
				.min(Comparator.comparing((Candidate one) -> !one.property().codes().contains(problem.code()))
						.thenComparing(one -> !isShown(one.field().control()))
						.thenComparing(one -> one.field() instanceof ElementTree));
		Optional<Field> field = best.map(Candidate::field).or(() -> page.fields().stream()
				.filter(one -> one instanceof ElementTree tree && tree.selectedElement().equals(element)
						|| one instanceof ConstraintTable table && table.select(element.get())).findFirst());
		field.ifPresent(one -> page.outline().ifPresent(tree -> tree.turnTo(one.control())));
		Runnable enter = () -> field.map(Field::control).filter(control -> !control.isDisposed()).ifPresent(control -> {
			focus(page, control);
			// A table that has just been shown has no cells yet, and an editor in it would close at once.
			best.filter(_ -> control instanceof Tree || control instanceof Table)
					.ifPresent(one -> FormWidgets.afterPaint(control, one.open()));
		});
		// A page that is shown for the first time has no layout yet, so nothing to scroll to or to type in.
		if (page.getManagedForm().getForm().getSize().y == 0) {
			page.getPartControl().getDisplay().asyncExec(enter);
		} else {
			enter.run();
		}
		return field.isPresent();
	}

	static boolean isShown(Control control) {
		return control.getVisible() && sections(control).allMatch(Control::getVisible);
	}

	private static Stream<ExpandableComposite> sections(Control control) {
		return Stream.iterate(control.getParent(), Objects::nonNull, Control::getParent)
				.filter(ExpandableComposite.class::isInstance).map(ExpandableComposite.class::cast);
	}

	private static Stream<Candidate> candidates(Field field) {
		return switch (field) {
			case OptionTable table -> table.owner().stream().flatMap(owner -> table.rows().stream()
					.map(row -> new Candidate(field, owner, row.property(), () -> table.edit(row))));
			case ElementTree tree -> tree.selectedElement().stream().flatMap(owner -> tree.columns().stream()
					.filter(column -> tree.columns().size() > 1 && column.isEditable(owner))
					.map(column -> new Candidate(field, owner, column.property().orElseThrow(),
							() -> edit(tree, column))));
			default -> FieldFrame.around(field).stream().flatMap(frame -> frame.owner().stream()
					.map(owner -> new Candidate(field, owner, frame.property(), () -> { })));
		};
	}

	private static void edit(ElementTree tree, ElementColumn column) {
		tree.selected().ifPresent(row -> tree.viewer().editElement(new ElementRow(row, List.of()), tree.columns()
				.indexOf(column)));
	}

	private static void focus(DesignFormPage page, Control control) {
		sections(control).forEach(section -> section.setExpanded(true));
		page.getManagedForm().reflow(true);
		control.setFocus();
		FormWidgets.reveal(control);
	}
}
