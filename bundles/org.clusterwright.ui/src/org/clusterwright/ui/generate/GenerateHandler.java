package org.clusterwright.ui.generate;

import org.clusterwright.ui.Messages;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.DesignFiles;
import org.clusterwright.ui.design.LastWritten;
import org.clusterwright.ui.design.OpenDesign;
import org.eclipse.core.commands.AbstractHandler;
import org.eclipse.core.commands.ExecutionEvent;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.runtime.jobs.IJobChangeEvent;
import org.eclipse.core.runtime.jobs.JobChangeAdapter;
import org.eclipse.jface.action.IStatusLineManager;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.jface.window.Window;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.ui.IEditorSite;
import org.eclipse.ui.IViewSite;
import org.eclipse.ui.IWorkbenchSite;
import org.eclipse.ui.handlers.HandlerUtil;

/** Writes the files of the active design, as its text is now, into a directory of the user's choice. */
public final class GenerateHandler extends AbstractHandler {

	@Override
	public Object execute(ExecutionEvent event) {
		Shell shell = HandlerUtil.getActiveShell(event);
		ActiveDesign.meant(HandlerUtil.getActiveWorkbenchWindow(event).getActivePage()).ifPresentOrElse(d -> generate(d, shell, statusLine(HandlerUtil.getActiveSite(event))),
				() -> MessageDialog.openInformation(shell, Messages.generate_window, Messages.export_noDesign));
		return null;
	}

	private static void generate(OpenDesign design, Shell shell, IStatusLineManager status) {
		ReadyDesign.orSay(design, shell, Messages.generate_window).ifPresent(ready -> {
			IFile file = ready.file();
			GenerateDialog dialog = new GenerateDialog(shell, file.getName(), ready.plan(), LastWritten.directory(file).orElseGet(() -> DesignFiles.output(file, "-generated")), LastWritten.secrets(file));
			if (dialog.open() == Window.OK) {
				start(status, new GenerateJob(ready.plan(), file, dialog.answer(), shell), shell);
			}
		});
	}

	private static IStatusLineManager statusLine(IWorkbenchSite site) {
		return (site instanceof IEditorSite editor ? editor.getActionBars() : ((IViewSite) site).getActionBars()).getStatusLineManager();
	}

	private static void start(IStatusLineManager status, GenerateJob job, Shell shell) {
		job.addJobChangeListener(new JobChangeAdapter() {
			@Override
			public void done(IJobChangeEvent done) {
				if (done.getResult().isOK() && !shell.isDisposed()) {
					shell.getDisplay().asyncExec(() -> status.setMessage(done.getResult().getMessage()));
				}
			}
		});
		job.schedule();
	}
}
