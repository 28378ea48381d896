package org.clusterwright.ui.design;

import java.util.Optional;
import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.model.findings.Place;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.jface.text.IDocument;
import org.eclipse.ui.IEditorPart;

/** A design in an editor: there is a selection, a text that may not be saved, and generated files that are being edited. */
public interface EditedDesign extends OpenDesign {
	/** The editor as the workbench knows it. */
	IEditorPart part();

	/** Null when the editor is closed. */
	IDocument document();

	/** Whether the text is another than the file's. */
	boolean isTextDirty();

	/** The part of the design that the user is at; absent before the editor's pages are there. */
	Optional<SelectedRegion> selectedRegion();

	/** What was typed into generated files and is not in the design yet. */
	NativeDrafts drafts();

	/** Selects an element on the page in front, be that the text or a form. */
	void select(EObject element, Place place);

	/** Selects a place of the text; the page in front stays. */
	void selectText(Place place);

	/** Brings what is typed in a form's field into the text. A toolbar button or a key leaves the focus there. */
	default void commitTyping() {
		session().ifPresent(ClusterSession::finishEdits);
	}

	/** Turns to the form with the nodes, and adds one there. */
	default void addNode() {
		// An editor without forms has no such page.
	}

	/** Takes back the last change of the text. */
	void undo();

	/** Makes the change again that was taken back last. */
	default void redo() {
		// An editor without a history has none.
	}

	/** Says in the status line why something asked for cannot be done. */
	void complain(String why);

	@Override
	default Optional<EditedDesign> edited() {
		return Optional.of(this);
	}

	/** The design that a part is the editor of, if it is one. */
	static Optional<EditedDesign> of(IEditorPart part) {
		return part instanceof EditedDesign design ? Optional.of(design) : Optional.empty();
	}
}
