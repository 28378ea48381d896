package org.clusterwright.remote.ui.practice;

import org.clusterwright.ui.DecisionDialog;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.OpenDesign;
import org.eclipse.core.commands.AbstractHandler;
import org.eclipse.core.commands.ExecutionEvent;
import org.eclipse.core.commands.ExecutionException;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.ui.IWorkbenchWindow;
import org.eclipse.ui.handlers.HandlerUtil;

/** Stops the practice cluster of the active design, also one that was started on the command line. */
public final class StopPracticeHandler extends AbstractHandler {
	@Override
	public Object execute(ExecutionEvent event) throws ExecutionException {
		IWorkbenchWindow window = HandlerUtil.getActiveWorkbenchWindowChecked(event);
		Shell shell = window.getShell();
		ActiveDesign.meant(window.getActivePage()).flatMap(OpenDesign::file).map(Practice::of).ifPresentOrElse(
				practice -> practice.find(() -> stop(practice, shell)),
				() -> MessageDialog.openInformation(shell, Messages.title, Messages.stopNoDesign));
		return null;
	}

	private static void stop(Practice practice, Shell shell) {
		if (shell.isDisposed()) {
			return;
		}
		if (practice.phase() instanceof Practice.Phase.Off) {
			MessageDialog.openInformation(shell, Messages.title, NLS.bind(Messages.stopNotRunning, practice.name()));
		} else if (DecisionDialog.confirms(shell, Messages.title, NLS.bind(Messages.stopAsk, practice.name()),
				Messages.menu_stop)) {
			practice.stop();
		}
	}
}
