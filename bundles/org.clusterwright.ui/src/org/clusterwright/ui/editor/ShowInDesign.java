package org.clusterwright.ui.editor;

import java.util.Optional;

import org.clusterwright.core.properties.FormArea;
import org.clusterwright.core.session.ClusterSnapshot;
import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.model.findings.Place;
import org.clusterwright.ui.design.DesignFiles;
import org.clusterwright.ui.design.OpenDesign;
import org.clusterwright.ui.design.SnapshotFeed;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.PlatformUI;

/** Opens the form of what is written at a place of a design, or the source if no form has it. */
public final class ShowInDesign {
	private ShowInDesign() {
	}

	/** Opens the design's editor if there is none. */
	public static void show(OpenDesign design, Place place) {
		IWorkbenchPage page = PlatformUI.getWorkbench().getActiveWorkbenchWindow().getActivePage();
		design.edited().or(() -> design.file().flatMap(file -> DesignFiles.edit(file, page)))
				.filter(DesignEditor.class::isInstance).map(DesignEditor.class::cast)
				.ifPresent(editor -> SnapshotFeed.whenChecked(editor, snapshot -> elementAt(snapshot, place)
						.ifPresentOrElse(element -> showForm(editor, element, place), () -> editor.reveal(place))));
	}

	private static Optional<EObject> elementAt(ClusterSnapshot snapshot, Place place) {
		return snapshot.root().filter(root -> snapshot.isReadable())
				.map(root -> innermost(root, place, snapshot.design().text()))
				.filter(element -> FormArea.of(element) != FormArea.OVERVIEW);
	}

	private static EObject innermost(EObject parent, Place place, String text) {
		return parent.eContents().stream()
				.filter(child -> ElementsInText.place(child, text).filter(own -> own.offset() <= place.offset()
						&& place.offset() + place.length() <= own.offset() + own.length()).isPresent())
				.findFirst().map(child -> innermost(child, place, text)).orElse(parent);
	}

	private static void showForm(DesignEditor editor, EObject element, Place place) {
		IWorkbenchPage page = editor.getSite().getPage();
		page.setEditorAreaVisible(true);
		page.getNavigationHistory().markLocation(editor);
		if (editor.formPage().isEmpty()) {
			// The editor turns to an element's form only from another form.
			editor.showPage(0);
		}
		editor.select(element, place);
		page.getNavigationHistory().markLocation(editor);
		page.activate(editor);
		editor.setFocus();
	}
}
