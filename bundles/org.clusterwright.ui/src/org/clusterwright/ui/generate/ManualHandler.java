package org.clusterwright.ui.generate;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.clusterwright.core.bundle.export.Manuals;
import org.clusterwright.core.files.FileReplacement;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.ui.DecisionDialog;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.SaveDialog;
import org.clusterwright.ui.Waiting;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.DesignFiles;
import org.clusterwright.ui.design.OpenDesign;
import org.eclipse.core.commands.AbstractHandler;
import org.eclipse.core.commands.ExecutionEvent;
import org.eclipse.core.runtime.IStatus;
import org.eclipse.core.runtime.Status;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.program.Program;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.ui.IWorkbenchWindow;
import org.eclipse.ui.handlers.HandlerUtil;

/** Saves the runbook or the test plan of the active design as an HTML page and opens it in the browser. */
public final class ManualHandler extends AbstractHandler {
	private static final String TEST_PLAN = "org.clusterwright.ui.saveTestPlan";

	@Override
	public Object execute(ExecutionEvent event) {
		IWorkbenchWindow window = HandlerUtil.getActiveWorkbenchWindow(event);
		Shell shell = window.getShell();
		boolean tests = event.getCommand().getId().equals(TEST_PLAN);
		String title = tests ? Messages.manual_testPlan : Messages.manual_runbook;
		Optional<OpenDesign> design = ActiveDesign.meant(window.getActivePage());
		if (design.isEmpty()) {
			MessageDialog.openInformation(shell, title, Messages.design_none);
		}
		design.flatMap(d -> ReadyDesign.orSay(d, shell, title)).ifPresent(ready -> {
			Path proposed = DesignFiles.output(ready.file(), tests ? "-test-plan.html" : "-runbook.html");
			SaveDialog.ask(shell, title, Messages.manual_message, proposed)
					.ifPresent(file -> Waiting.on(title, cancelled -> write(ready, tests, file)).ifPresent(status -> report(status, file, shell, title)));
		});
		return null;
	}

	private static IStatus write(ReadyDesign.Ready ready, boolean tests, Path file) {
		EffectiveCluster cluster = Stacks.effective(ready.snapshot().root().orElseThrow());
		String html = (tests ? Manuals.testPlan(cluster, ready.plan()) : Manuals.runbook(cluster, ready.plan(), Optional.empty())).html();
		try {
			FileReplacement.put(file, html.getBytes(StandardCharsets.UTF_8));
			return Status.OK_STATUS;
		} catch (IOException e) {
			return Status.error(NLS.bind(Messages.save_failed, file, e.getMessage()));
		}
	}

	private static void report(IStatus status, Path file, Shell shell, String title) {
		DecisionDialog.Answer open = new DecisionDialog.Answer("manual.open", Messages.manual_open);
		DecisionDialog.Answer close = new DecisionDialog.Answer("manual.close", IDialogConstants.CLOSE_LABEL);
		if (!status.isOK()) {
			MessageDialog.openError(shell, title, status.getMessage());
		} else if (DecisionDialog.ask(shell, MessageDialog.INFORMATION, title, NLS.bind(Messages.manual_saved, file), open, close).equals(open.id())) {
			Program.launch(file.toString());
		}
	}
}
