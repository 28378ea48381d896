package org.clusterwright.ui.editor.forms;

import org.eclipse.core.commands.AbstractHandler;
import org.eclipse.core.commands.ExecutionEvent;
import org.eclipse.ui.handlers.HandlerUtil;

/** Offers the quick fixes for what has the focus on a form page. */
public final class QuickFixHandler extends AbstractHandler {
	@Override
	public Object execute(ExecutionEvent event) {
		if (HandlerUtil.getActiveEditor(event) instanceof FormHost editor) {
			editor.formPage().ifPresent(FormFixes::offerAtFocus);
		}
		return null;
	}
}
