package org.clusterwright.ui.editor.forms;

import java.util.Optional;
import org.clusterwright.core.editing.session.TypedValues;
import org.clusterwright.ui.design.EditedDesign;
import org.eclipse.ui.forms.editor.FormEditor;

/** The editor that form pages are pages of. */
public interface FormHost extends EditedDesign {
	@Override
	FormEditor part();

	/** What the form pages show. */
	FormFollower forms();

	/** The form page in front, if one is. */
	Optional<DesignFormPage> formPage();

	/** Shows the field where something was typed, with its element. */
	void showField(TypedValues.Spot spot);
}
