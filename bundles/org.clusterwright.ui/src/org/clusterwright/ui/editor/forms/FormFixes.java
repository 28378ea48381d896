package org.clusterwright.ui.editor.forms;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

import org.clusterwright.core.editing.forms.CompoundRows;
import org.clusterwright.core.editing.forms.CuringAdd;
import org.clusterwright.core.editing.forms.FormFields;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.Regions;
import org.clusterwright.model.design.Bond;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.ui.design.SnapshotFeed;
import org.clusterwright.ui.editor.fixes.FixMenu;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.Tree;

/** Finds the problems at a place in a form, and offers the source editor's quick fixes for them. */
final class FormFixes {
	private FormFixes() {
	}

	/** For the field or row that has the focus. If that has no problem, it is for the thing that the form shows. */
	static void offerAtFocus(DesignFormPage page) {
		Optional<ElementTree> outline = page.outline().map(Outline::tree);
		Optional<Field> field = page.fields().stream().filter(one -> FormWidgets.hasFocusWithin(one.control()))
				.findFirst();
		Control focus = page.getPartControl().getDisplay().getFocusControl();
		Control anchor = field.map(Field::control).orElse(focus == null ? page.getPartControl() : focus);
		offer(page, anchor, () -> field.map(FormFixes::of).filter(own -> !own.isEmpty())
				.or(() -> outline.map(FormFixes::ofRow)).orElse(List.of()));
	}

	/** @param problems is asked when what has been typed is in the design, and checked */
	static void offer(DesignFormPage page, Control anchor, Supplier<List<Finding>> problems) {
		page.editor().commitTyping();
		SnapshotFeed.whenChecked(page.editor(), snapshot -> {
			if (anchor.isDisposed()) {
				return;
			}
			if (!page.isWritable()) {
				page.notice(OutlineMessages.fixSyntaxFirst);
				return;
			}
			List<Finding> found = problems.get();
			if (found.isEmpty()) {
				page.notice(nothingToFix(page));
			} else {
				FixMenu menu = new FixMenu(page.editor(), page.images());
				found.forEach(problem -> offerCures(page, menu, snapshot.design(), problem));
				menu.open(anchor, below(anchor), snapshot.design(), found,
						() -> page.notice(NLS.bind(OutlineMessages.noQuickFix, found.getFirst().message())));
			}
		});
	}

	private static void offerCures(DesignFormPage page, FixMenu menu, ParsedDesign design, Finding problem) {
		if (!CuringAdd.isKnown(problem.code()) || page.outline().isEmpty()) {
			return;
		}
		Regions.elementAt(design, problem.place().offset()).map(element -> CuringAdd.of(problem, element))
				.orElse(List.of()).forEach(cure -> menu.offer(problem, new FixMenu.Offer(
						NLS.bind(OutlineMessages.addTitle, cure.edit().label()), () -> run(page, cure))));
	}

	/** What was added is then shown on its own page. */
	private static void run(DesignFormPage page, CuringAdd cure) {
		page.outline().orElseThrow().runner().run(page.edits(), cure.edit(), Optional.of(cure.row()), made -> {
			page.editor().part().setActivePage(DesignFormPage.id(cure.page()));
			page.editor().formPage().flatMap(DesignFormPage::outline).map(Outline::tree).ifPresent(tree -> {
				tree.control().setFocus();
				tree.select(made);
			});
		});
	}

	/** It names the row, because the notice stays when another is selected. */
	private static String nothingToFix(DesignFormPage page) {
		return page.outline().flatMap(outline -> outline.tree().selectedElement())
				.filter(row -> !ElementColumn.isStandIn(row))
				.map(row -> NLS.bind(OutlineMessages.nothingToFixIn, CompoundRows.title(row)))
				.orElse(OutlineMessages.nothingToFix);
	}

	/** The problems of the selected row that belong on its page, the worst first. */
	static List<Finding> ofRow(ElementTree tree) {
		FormState state = tree.page().state().orElse(null);
		EObject row = tree.selectedElement().orElse(null);
		if (state == null || row == null) {
			return List.of();
		}
		// A bond's parameters are in the statement around it.
		List<EObject> parts = row instanceof Bond ? List.of(row.eContainer()) : CompoundRows.parts(row);
		List<Finding> problems = new ArrayList<>();
		parts.forEach(part -> problems.addAll(state.findings().in(part)));
		if (row instanceof Bond) {
			row.eContainer().eContents().stream().filter(other -> other instanceof Bond && other != row)
					.forEach(other -> problems.removeAll(state.findings().in(other)));
		}
		problems.removeIf(problem -> state.findings().area(problem) != tree.page().area());
		// The size of a volume or guest is typed here, although its storage is on another page.
		FormFields.sizeProblems(state.findings(), row).stream().filter(problem -> !problems.contains(problem))
				.forEach(problems::add);
		state.findings().ofWhole(tree.page().area()).stream().filter(problem -> !problems.contains(problem))
				.forEach(problems::add);
		problems.sort(Comparator.comparing(Finding::severity));
		return problems;
	}

	private static List<Finding> of(Field field) {
		return switch (field) {
			case ElementTree tree -> ofRow(tree);
			case OptionTable table -> table.selectedRow().flatMap(row -> table.owner().flatMap(owner -> table.section()
					.page().state().map(state -> state.findings().of(owner, row.property())))).orElse(List.of());
			case ConstraintTable table -> table.findings();
			default -> FieldFrame.around(field).map(FieldFrame::findings).orElse(List.of());
		};
	}

	/** On the display, just below a field or the selected row. */
	private static Point below(Control anchor) {
		Rectangle bounds = switch (anchor) {
			case Tree tree when tree.getSelectionCount() > 0 -> tree.getSelection()[0].getBounds();
			case Table table when table.getSelectionCount() > 0 -> table.getSelection()[0].getBounds();
			default -> new Rectangle(0, 0, 0, anchor.getSize().y);
		};
		return anchor.toDisplay(bounds.x, bounds.y + bounds.height);
	}
}
