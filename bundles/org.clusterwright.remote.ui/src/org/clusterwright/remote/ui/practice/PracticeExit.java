package org.clusterwright.remote.ui.practice;

import java.util.List;

import org.clusterwright.ui.DecisionDialog;
import org.clusterwright.ui.DecisionDialog.Answer;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.osgi.util.NLS;
import org.eclipse.ui.IWorkbench;
import org.eclipse.ui.IWorkbenchListener;
import org.eclipse.ui.PlatformUI;

/** The practice clusters that were started here end with the workbench, unless the user wants to keep them. Those of the command line are left alone. */
final class PracticeExit implements IWorkbenchListener {
	private static final String KEEP = "practice.exit.keep";
	private static final String STOP = "practice.exit.stop";

	private boolean keep;

	static void install() {
		PlatformUI.getWorkbench().addWorkbenchListener(new PracticeExit());
	}

	@Override
	public boolean preShutdown(IWorkbench workbench, boolean forced) {
		List<String> own = Practice.all().stream().filter(p -> p.running().filter(r -> r.cluster().isHeld()).isPresent()).map(Practice::name).toList();
		String answer = forced || own.isEmpty() ? STOP
				: DecisionDialog.ask(workbench.getModalDialogShellProvider().getShell(), MessageDialog.QUESTION, Messages.title, NLS.bind(Messages.exit_ask, String.join(", ", own)),
						new Answer(STOP, Messages.exit_stop), new Answer(KEEP, Messages.exit_keep), new Answer("practice.exit.cancel", IDialogConstants.CANCEL_LABEL));
		keep = answer.equals(KEEP);
		return keep || answer.equals(STOP);
	}

	@Override
	public void postShutdown(IWorkbench workbench) {
		Practice.all().forEach(practice -> practice.end(keep));
	}
}
