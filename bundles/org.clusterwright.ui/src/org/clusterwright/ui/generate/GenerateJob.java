package org.clusterwright.ui.generate;

import java.io.IOException;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.write.TreeExport;
import org.clusterwright.core.output.write.TreeUpdate;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.design.DesignFiles;
import org.clusterwright.ui.design.LastWritten;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.runtime.CoreException;
import org.eclipse.core.runtime.IProgressMonitor;
import org.eclipse.core.runtime.IStatus;
import org.eclipse.core.runtime.Status;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Shell;

/** Writes the files of a plan in the background, remembers where, and says how it went. */
final class GenerateJob extends Job {
	static final Object FAMILY = new Object();

	private final Plan plan;
	private final IFile design;
	private final GenerateDialog.Answer wanted;
	private final Shell shell;

	GenerateJob(Plan plan, IFile design, GenerateDialog.Answer wanted, Shell shell) {
		super(NLS.bind(Messages.generate_writing, wanted.directory()));
		this.plan = plan;
		this.design = design;
		this.wanted = wanted;
		this.shell = shell;
		setUser(true);
	}

	@Override
	public boolean belongsTo(Object family) {
		return family == FAMILY;
	}

	@Override
	protected IStatus run(IProgressMonitor monitor) {
		try {
			return switch (TreeExport.write(plan, wanted.directory(), wanted.edited(), wanted.source(), monitor)) {
				case TreeExport.Result.Written written -> finish(written);
				case TreeExport.Result.Refused refused -> failed(refused.reason(), null);
			};
		} catch (IOException e) {
			return failed(e.getMessage(), e);
		}
	}

	private static IStatus failed(String reason, IOException cause) {
		return Status.error(NLS.bind(Messages.generate_failed, reason), cause);
	}

	private IStatus finish(TreeExport.Result.Written written) {
		TreeUpdate.Changes changes = written.changes();
		LastWritten.remember(design, changes.directory(), wanted.secrets());
		try {
			DesignFiles.refresh(wanted.directory());
		} catch (CoreException e) {
			return e.getStatus();
		}
		if (!written.missing().isEmpty()) {
			warn(NLS.bind(Messages.generate_missing, new Object[] {changes.files(), changes.directory(), String.join(", ", written.missing())}));
		}
		return new Status(IStatus.OK, "org.clusterwright.ui", NLS.bind(Messages.generate_written, changes.files() - changes.kept().size(), changes.directory()));
	}

	private void warn(String message) {
		if (!shell.isDisposed()) {
			shell.getDisplay().asyncExec(() -> {
				if (!shell.isDisposed()) {
					MessageDialog.openWarning(shell, Messages.generate_window, message);
				}
			});
		}
	}
}
