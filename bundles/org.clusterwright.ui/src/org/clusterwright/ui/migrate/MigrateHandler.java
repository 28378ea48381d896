package org.clusterwright.ui.migrate;

import org.clusterwright.ui.Messages;
import org.clusterwright.ui.design.EditedDesign;
import org.eclipse.core.commands.AbstractHandler;
import org.eclipse.core.commands.ExecutionEvent;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.ui.IEditorPart;
import org.eclipse.ui.handlers.HandlerUtil;

/** Opens the migration report of the active design. */
public final class MigrateHandler extends AbstractHandler {
	@Override
	public Object execute(ExecutionEvent event) {
		open(HandlerUtil.getActiveShell(event), HandlerUtil.getActiveEditor(event));
		return null;
	}

	public static void open(Shell shell, IEditorPart editor) {
		EditedDesign.of(editor).filter(d -> d.session().isPresent()).ifPresentOrElse(d -> new MigrateDialog(shell, d).open(),
				() -> MessageDialog.openInformation(shell, Messages.migrate_title, Messages.migrate_noDesign));
	}
}
