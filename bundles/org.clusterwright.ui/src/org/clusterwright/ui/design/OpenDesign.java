package org.clusterwright.ui.design;

import java.util.Optional;
import java.util.function.Consumer;

import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Place;
import org.eclipse.core.resources.IFile;

/**
 * A design that the workbench works with: in an editor ({@link EditedDesign}), or as a file that is watched ({@link WatchedDesign}). Views live on this, so that they stay when an editor
 * closes; {@link ActiveDesign} tells them which one they are about. For the UI thread.
 */
public interface OpenDesign {
	/** What people call it: the name of its file. */
	String name();

	/** Its file in the workspace, where it has one. */
	Optional<IFile> file();

	/** What is known of the text; absent until that is read. */
	Optional<ClusterSession> session();

	/** Tells of the present session and of each later one; "Save as" begins a new one. */
	void addSessionListener(Consumer<ClusterSession> listener);

	void removeSessionListener(Consumer<ClusterSession> listener);

	/** Shows a place of the text in an editor, which is opened where there is none. */
	void reveal(Place place);

	/** Shows the form of what is written at a place, or the text if no form has it. */
	default void showForm(Place place) {
		reveal(place);
	}

	/** Shows where a problem is fixed: its field while a form is in front, else its place in the text. */
	default void showProblem(Finding problem) {
		reveal(problem.place());
	}

	/** The design with what only an editor has; absent where it is in none. */
	default Optional<EditedDesign> edited() {
		return Optional.empty();
	}
}
