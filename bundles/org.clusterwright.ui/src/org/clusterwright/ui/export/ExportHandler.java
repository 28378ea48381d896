package org.clusterwright.ui.export;

import java.util.List;
import java.util.Optional;

import org.clusterwright.core.bundle.export.BundleExport;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.DesignFiles;
import org.clusterwright.ui.design.ExportChoices;
import org.clusterwright.ui.design.OpenDesign;
import org.clusterwright.ui.generate.ReadyDesign;
import org.eclipse.core.commands.AbstractHandler;
import org.eclipse.core.commands.ExecutionEvent;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.jface.wizard.WizardDialog;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.ui.handlers.HandlerUtil;

/** Asks how the active design, as its text is now, is to be bundled, and writes the bundles. */
public final class ExportHandler extends AbstractHandler {

	@Override
	public Object execute(ExecutionEvent event) {
		Shell shell = HandlerUtil.getActiveShell(event);
		ActiveDesign.meant(HandlerUtil.getActiveWorkbenchWindow(event).getActivePage()).ifPresentOrElse(d -> export(d, shell, Optional.empty()), () -> MessageDialog.openInformation(shell, Messages.export_window, Messages.export_noDesign));
		return null;
	}

	/** @param choices those of a wizard that had to begin again */
	static void export(OpenDesign design, Shell shell, Optional<ExportChoices> choices) {
		ExportSource.catchUpWithFile(design);
		ReadyDesign.orSay(design, shell, Messages.export_window, ReadyDesign::despiteDangers).ifPresent(ready -> {
			ParsedDesign parsed = ready.snapshot().design();
			Optional<Finding> blocker = parsed.exportBlocker(List.of());
			if (blocker.isPresent() && ready.plan().trees().stream().allMatch(tree -> parsed.exportBlocker(List.of(tree.name())).isPresent())) {
				boolean macs = blocker.get().code() == Code.NIC_WITHOUT_MAC;
				String why = BundleExport.whyIncomplete(parsed, List.of()).orElseThrow();
				if (MessageDialog.open(MessageDialog.INFORMATION, shell, Messages.export_window, why, SWT.NONE,
						macs ? Messages.export_enterMacs : Messages.export_showProblem,
						IDialogConstants.CANCEL_LABEL) == 0) {
					// A problem leads to its field only from a form.
					design.edited().filter(edited -> macs).ifPresent(edited -> DesignFiles.showOverview(edited.part()));
					design.showProblem(blocker.get());
				}
				return;
			}
			WizardDialog dialog = new WizardDialog(shell, ExportWizard.of(design, ready, choices));
			dialog.setBlockOnOpen(false);
			dialog.open();
		});
	}
}
