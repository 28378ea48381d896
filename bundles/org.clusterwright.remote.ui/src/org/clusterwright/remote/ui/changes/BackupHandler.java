package org.clusterwright.remote.ui.changes;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.backup.BackupFile;
import org.clusterwright.remote.ui.cluster.Places;
import org.eclipse.core.commands.AbstractHandler;
import org.eclipse.core.commands.ExecutionEvent;
import org.eclipse.core.commands.ExecutionException;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.jface.window.Window;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.ui.IWorkbenchWindow;
import org.eclipse.ui.PartInitException;
import org.eclipse.ui.handlers.HandlerUtil;

/** Takes a backup, or shows the plan of a restore in the Changes view. */
public final class BackupHandler extends AbstractHandler {
	private static final String RESTORE = "org.clusterwright.remote.ui.restore";

	@Override
	public Object execute(ExecutionEvent event) throws ExecutionException {
		IWorkbenchWindow window = HandlerUtil.getActiveWorkbenchWindowChecked(event);
		ChangesView view;
		try {
			view = (ChangesView) window.getActivePage().showView(ChangesView.ID);
		} catch (PartInitException e) {
			throw new ExecutionException("the view does not open", e);
		}
		Changes changes = view.changes();
		Optional<String> text = view.designText();
		// The view says why nothing happens.
		if (changes == null || text.isEmpty() || changes.isBusy()) {
			return null;
		}
		boolean isRestore = event.getCommand().getId().equals(RESTORE);
		String name = changes.cluster().name();
		String title = NLS.bind(isRestore ? Messages.restoreTitle : Messages.backupTitle,
				Places.name(changes.cluster().place()), name);
		BackupDialog dialog = new BackupDialog(window.getShell(), title, isRestore ? Optional.empty()
				: Optional.of(Path.of(System.getProperty("user.home"), BackupFile.usualName(name, Instant.now()))));
		if (dialog.open() != Window.OK || changes.isBusy()) {
			return null;
		}
		if (isRestore) {
			changes.planRestore(text.get(), dialog.file(), dialog.passphrase());
			view.showPlan();
		} else {
			changes.backUp(text.get(), dialog.file(), dialog.passphrase(),
					result -> report(window.getShell(), title, dialog.file(), result));
		}
		return null;
	}

	private static void report(Shell parent, String title, Path file, Reading<List<String>> result) {
		if (result.value().isEmpty()) {
			MessageDialog.openError(parent, title, NLS.bind(Messages.backupFailed, result.failure().orElseThrow()));
		} else if (result.value().get().isEmpty()) {
			MessageDialog.openInformation(parent, title, NLS.bind(Messages.backupDone, file));
		} else {
			MessageDialog.openWarning(parent, title,
					NLS.bind(Messages.backupDone, file) + "\n\n" + String.join("\n", result.value().get()));
		}
	}
}
