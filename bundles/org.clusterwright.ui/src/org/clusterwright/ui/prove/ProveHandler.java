package org.clusterwright.ui.prove;

import java.util.Optional;

import org.clusterwright.practice.PracticeHost;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.DesignFiles;
import org.clusterwright.ui.design.OpenDesign;
import org.clusterwright.ui.generate.ReadyDesign;
import org.eclipse.core.commands.AbstractHandler;
import org.eclipse.core.commands.ExecutionEvent;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.ui.IWorkbenchWindow;
import org.eclipse.ui.handlers.HandlerUtil;

/** Opens the dialog for the active design, as it is in the editor. While tests run, it shows their dialog instead: two proofs would slow each other down. */
public final class ProveHandler extends AbstractHandler {
	private ProveDialog dialog;

	@Override
	public Object execute(ExecutionEvent event) {
		if (dialog != null && dialog.isRunning()) {
			dialog.getShell().setActive();
			return null;
		}
		IWorkbenchWindow window = HandlerUtil.getActiveWorkbenchWindow(event);
		Shell shell = window.getShell();
		if (PracticeHost.whyImpossible().isPresent()) {
			MessageDialog.openInformation(shell, Messages.title, PracticeHost.whyImpossible().get());
			return null;
		}
		Optional<OpenDesign> design = ActiveDesign.meant(window.getActivePage());
		if (design.isEmpty()) {
			MessageDialog.openInformation(shell, Messages.title, org.clusterwright.ui.Messages.design_none);
		}
		design.flatMap(d -> ReadyDesign.orSay(d, shell, Messages.title)).ifPresent(ready -> Prospect.of(shell, ready.snapshot().design().text(), Optional.empty()).ifPresent(prospect -> {
			if (dialog != null) {
				dialog.close();
			}
			dialog = new ProveDialog(shell, prospect, DesignFiles.output(ready.file(), ".proof.html"));
			dialog.open();
		}));
		return null;
	}
}
