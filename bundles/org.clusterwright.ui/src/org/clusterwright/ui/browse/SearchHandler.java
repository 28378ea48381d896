package org.clusterwright.ui.browse;

import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.DesignFiles;
import org.clusterwright.ui.design.OpenDesign;
import org.clusterwright.ui.preview.GeneratedPane;
import org.eclipse.core.commands.AbstractHandler;
import org.eclipse.core.commands.ExecutionEvent;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.IWorkbenchWindow;
import org.eclipse.ui.handlers.HandlerUtil;

/** Searches the active design and its generated files, and goes to the line the user picks. */
public final class SearchHandler extends AbstractHandler {
	private String query = "";

	@Override
	public Object execute(ExecutionEvent event) {
		IWorkbenchWindow window = HandlerUtil.getActiveWorkbenchWindow(event);
		IWorkbenchPage page = window.getActivePage();
		OpenDesign design = ActiveDesign.meant(page).orElse(null);
		if (design == null) {
			MessageDialog.openInformation(window.getShell(), Messages.search_title, org.clusterwright.ui.Messages.design_none);
			return null;
		}
		if (window.getShell().getDisplay().getFocusControl() instanceof StyledText text && text.getSelectionText().lines().count() == 1) {
			query = text.getSelectionText().strip();
		}
		SearchDialog dialog = new SearchDialog(window.getShell(), design, query);
		dialog.open();
		query = dialog.query();
		dialog.chosen().ifPresent(hit -> design.file().flatMap(file -> DesignFiles.edit(file, page)).or(design::edited).ifPresent(editor -> {
			if (hit.files().isEmpty()) {
				editor.reveal(hit.place());
				page.activate(editor.part());
			} else {
				page.activate(editor.part());
				GeneratedPane.reveal(editor, hit.files().getFirst(), hit.place());
			}
		}));
		return null;
	}
}
