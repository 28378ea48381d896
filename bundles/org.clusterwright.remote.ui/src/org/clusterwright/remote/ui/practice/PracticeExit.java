package org.clusterwright.remote.ui.practice;

import java.util.List;

import org.clusterwright.model.text.WordList;
import org.clusterwright.ui.DecisionDialog;
import org.clusterwright.ui.DecisionDialog.Answer;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.osgi.util.NLS;
import org.eclipse.ui.IWorkbench;
import org.eclipse.ui.IWorkbenchListener;
import org.eclipse.ui.PlatformUI;

/** Asks whether running practice clusters end with the workbench. Without a question, only those started here do. */
final class PracticeExit implements IWorkbenchListener {
	private static final String KEEP = "practice.exit.keep";
	private static final String STOP = "practice.exit.stop";

	private boolean keep;
	private List<Practice> asked = List.of();

	static void install() {
		PlatformUI.getWorkbench().addWorkbenchListener(new PracticeExit());
	}

	@Override
	public boolean preShutdown(IWorkbench workbench, boolean forced) {
		List<Practice> running = Practice.all().stream().filter(p -> p.running().isPresent()).toList();
		asked = forced ? List.of() : running;
		if (asked.isEmpty()) {
			keep = false;
			return true;
		}
		Answer stop = new Answer(STOP, Messages.exit_stop);
		Answer cancel = new Answer("practice.exit.cancel", IDialogConstants.CANCEL_LABEL);
		// One that was already running may be in use in a terminal, so Enter does not stop it.
		boolean areOwn = running.stream().allMatch(p -> p.running().orElseThrow().cluster().isHeld());
		String answer = DecisionDialog.ask(workbench.getModalDialogShellProvider().getShell(), MessageDialog.QUESTION,
				Messages.title, NLS.bind(Messages.exit_ask, WordList.of(running.stream().map(Practice::name).toList())),
				areOwn ? stop : cancel, new Answer(KEEP, Messages.exit_keep), areOwn ? cancel : stop);
		keep = answer.equals(KEEP);
		return keep || answer.equals(STOP);
	}

	@Override
	public void postShutdown(IWorkbench workbench) {
		Practice.all().forEach(practice -> practice.end(keep, asked.contains(practice)));
	}
}
