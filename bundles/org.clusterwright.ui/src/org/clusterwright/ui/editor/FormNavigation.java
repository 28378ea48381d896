package org.clusterwright.ui.editor;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

import org.clusterwright.core.editing.properties.FormArea;
import org.clusterwright.core.editing.properties.PlacedFindings;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.core.editing.session.TypedValues;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Place;
import org.clusterwright.ui.design.SnapshotFeed;
import org.clusterwright.ui.editor.forms.DesignFormPage;
import org.clusterwright.ui.editor.forms.FormState;
import org.clusterwright.ui.editor.forms.ProblemField;
import org.clusterwright.ui.editor.forms.pages.NodesPage;
import org.eclipse.core.resources.IMarker;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.ui.IWorkbenchPage;

/** Turns an editor to the form page that shows an element, a typed value or a problem. */
record FormNavigation(DesignEditor editor, List<Object> pages) {
	/** Selects an element without taking the focus. */
	void select(EObject element) {
		ElementPath path = ElementPath.of(element);
		open(page -> page.area() == FormArea.of(element)).ifPresent(page -> {
			page.select(path);
			page.scrollTo(path);
		});
	}

	/** Opens the form of what is written at a place. */
	void showForm(Place place) {
		SnapshotFeed.whenChecked(editor, snapshot -> elementAt(snapshot, place)
				.ifPresentOrElse(element -> showForm(element, place), () -> editor.reveal(place)));
	}

	private void showForm(EObject element, Place place) {
		IWorkbenchPage page = editor.getSite().getPage();
		page.setEditorAreaVisible(true);
		page.getNavigationHistory().markLocation(editor);
		open(form -> form.area() == FormArea.of(element));
		editor.select(element, place);
		page.getNavigationHistory().markLocation(editor);
		page.activate(editor);
		editor.setFocus();
	}

	private static Optional<EObject> elementAt(ClusterSnapshot snapshot, Place place) {
		return snapshot.root().filter(_ -> snapshot.isReadable())
				.map(root -> innermost(root, place, snapshot.design().text()))
				.filter(element -> FormArea.of(element) != FormArea.OVERVIEW);
	}

	private static EObject innermost(EObject parent, Place place, String text) {
		return parent.eContents().stream()
				.filter(child -> ElementsInText.place(child, text).filter(own -> own.offset() <= place.offset()
						&& place.offset() + place.length() <= own.offset() + own.length()).isPresent())
				.findFirst().map(child -> innermost(child, place, text)).orElse(parent);
	}

	void addNode() {
		open(NodesPage.class::isInstance).map(NodesPage.class::cast).ifPresent(NodesPage::addNode);
	}

	void showField(TypedValues.Spot spot) {
		open(page -> spot.field().startsWith(page.key() + ".")).ifPresent(page -> page.showField(spot));
	}

	/** False if no form is in front, or if only the source has what the problem is about. */
	boolean show(Finding problem) {
		return findings().filter(findings -> findings.all().contains(problem))
				.flatMap(findings -> open(page -> page.area() == findings.area(problem)))
				.filter(page -> ProblemField.show(page, problem)).isPresent();
	}

	/** The problem behind a row of the Problems view, while a form is in front. */
	Optional<Finding> problemOf(IMarker marker) {
		String message = marker.getAttribute(IMarker.MESSAGE, "");
		// Several problems can share a place, and a marker's message may be shortened.
		return findings().stream().flatMap(findings -> findings.all().stream())
				.filter(problem -> problem.place().offset() == marker.getAttribute(IMarker.CHAR_START, -1))
				.min(Comparator.comparing(problem -> !problem.message().equals(message)));
	}

	private Optional<PlacedFindings> findings() {
		return editor.formPage().flatMap(_ -> editor.forms().state()).filter(FormState::isWritable)
				.map(FormState::findings);
	}

	private Optional<DesignFormPage> open(Predicate<DesignFormPage> which) {
		Optional<DesignFormPage> found = pages.stream().filter(DesignFormPage.class::isInstance)
				.map(DesignFormPage.class::cast).filter(which).findFirst();
		found.ifPresent(page -> editor.showPage(pages.indexOf(page)));
		return found;
	}
}
