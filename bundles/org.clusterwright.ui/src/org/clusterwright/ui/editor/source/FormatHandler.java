package org.clusterwright.ui.editor.source;

import java.util.Optional;
import org.clusterwright.core.editing.session.DocumentEdit;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.ui.DesignServices;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.Preferences;
import org.clusterwright.ui.Waiting;
import org.eclipse.core.commands.AbstractHandler;
import org.eclipse.core.commands.ExecutionEvent;
import org.eclipse.jface.text.ITextSelection;
import org.eclipse.ui.handlers.HandlerUtil;

/** Formats the selected lines, or without a selection the whole design, as one undoable change; leaves a text with syntax errors alone and says so. */
public final class FormatHandler extends AbstractHandler {

	@Override
	public Object execute(ExecutionEvent event) {
		SourcePage page = HandlerUtil.getActiveEditor(event).getAdapter(SourcePage.class);
		if (page == null) {
			return null;
		}
		ITextSelection selection = (ITextSelection) page.getSelectionProvider().getSelection();
		page.session().ifPresent(session -> session.rewrite(text -> new ClusterEditor(DesignServices.language()).formatted(text, selection.getOffset(), selection.getLength()), result -> {
			if (result instanceof EditResult.Rejected rejected) {
				page.complain(rejected.reason());
			}
		}));
		return null;
	}

	/** Formats the whole design if the preferences ask for it. A text with syntax errors is saved as it is. */
	public static void beforeSave(SourcePage page) {
		if (Preferences.formatOnSave()) {
			String text = page.document().get();
			Optional<EditResult> result = Waiting.on(Messages.save_formatting, cancelled -> new ClusterEditor(DesignServices.language()).formatted(text, 0, 0));
			if (result.orElse(null) instanceof EditResult.Edited edited && text.equals(page.document().get())) {
				DocumentEdit.apply(page.document(), edited.replacements());
			}
		}
	}
}
