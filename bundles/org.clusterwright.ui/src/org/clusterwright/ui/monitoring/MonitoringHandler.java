package org.clusterwright.ui.monitoring;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import org.clusterwright.core.bundle.export.Manuals;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.core.runbook.monitoring.MonitoringFile;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.ui.SaveDialog;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.DesignFiles;
import org.clusterwright.ui.design.OpenDesign;
import org.clusterwright.ui.generate.ReadyDesign;
import org.clusterwright.ui.work.SlowWork;
import org.eclipse.core.commands.AbstractHandler;
import org.eclipse.core.commands.ExecutionEvent;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.jface.window.Window;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.ui.IWorkbenchWindow;
import org.eclipse.ui.handlers.HandlerUtil;

/** Saves the Prometheus rules of the active design, or what they need. */
public final class MonitoringHandler extends AbstractHandler {

	@Override
	public Object execute(ExecutionEvent event) {
		IWorkbenchWindow window = HandlerUtil.getActiveWorkbenchWindow(event);
		Shell shell = window.getShell();
		Optional<OpenDesign> design = ActiveDesign.meant(window.getActivePage());
		if (design.isEmpty()) {
			MessageDialog.openInformation(shell, Messages.title, org.clusterwright.ui.Messages.design_none);
		} else {
			ReadyDesign.orSay(design.get(), shell, Messages.title, ReadyDesign::despiteDangers)
				.ifPresent(ready -> ask(ready, shell));
		}
		return null;
	}

	private static void ask(ReadyDesign.Ready ready, Shell shell) {
		Optional<String> obstacle = MonitoringFile.whyNone(ready.snapshot().effective().orElseThrow());
		if (obstacle.isPresent()) {
			MessageDialog.openInformation(shell, Messages.title, obstacle.get());
			return;
		}
		MonitoringDialog dialog = new MonitoringDialog(shell);
		if (dialog.open() == Window.OK) {
			Path proposed = DesignFiles.output(ready.file(), dialog.file().suffix());
			SaveDialog.ask(shell, Messages.title, Messages.message, proposed)
					.ifPresent(path -> save(ready, dialog.file(), dialog.url(), path, shell));
		}
	}

	private static void save(ReadyDesign.Ready ready, MonitoringFile file, URI url, Path path, Shell shell) {
		try {
			Optional<List<String>> warnings = SlowWork.await(Messages.title, () -> {
				EffectiveCluster cluster = Stacks.effective(ready.snapshot().root().orElseThrow());
				return file.write(path, cluster, Manuals.runbook(cluster, ready.plan(), Optional.empty()), url);
			});
			warnings.ifPresent(lines -> MessageDialog.openInformation(shell, Messages.title,
					(NLS.bind(Messages.saved, path) + "\n\n" + String.join("\n\n", lines)).strip()));
		} catch (IOException e) {
			MessageDialog.openError(shell, Messages.title, IoMessages.of(e));
		}
	}
}
