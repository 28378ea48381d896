package org.clusterwright.remote.ui.support;

import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.apply.support.SupportCase;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.remote.HostLink;
import org.clusterwright.remote.SshHost;
import org.clusterwright.remote.ui.changes.Changes;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.remote.ui.practice.Practice;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.OpenDesign;
import org.eclipse.core.commands.AbstractHandler;
import org.eclipse.core.commands.ExecutionEvent;
import org.eclipse.core.commands.ExecutionException;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.FileDialog;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.ui.IWorkbenchWindow;
import org.eclipse.ui.handlers.HandlerUtil;

/** Asks where to save a support page, of the cluster that the window shows or of saved logs. */
public final class SupportHandler extends AbstractHandler {
	private static final String FROM_FILES = "org.clusterwright.remote.ui.supportFromFiles";
	private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd-HHmm");

	@Override
	public Object execute(ExecutionEvent event) throws ExecutionException {
		IWorkbenchWindow window = HandlerUtil.getActiveWorkbenchWindowChecked(event);
		Shell shell = window.getShell();
		Optional<OpenDesign> design = ActiveDesign.meant(window.getActivePage());
		Optional<String> text = design.flatMap(Changes::textOf);
		Optional<LiveCluster> cluster = design.flatMap(LiveClusters::of);
		if (event.getCommand().getId().equals(FROM_FILES)) {
			List<Path> sources = chooseSources(shell);
			if (!sources.isEmpty()) {
				choosePage(shell).ifPresent(file -> new SupportJob(shell, file, text, Optional.empty(),
						support -> support.ofFiles(sources)).schedule());
			}
		} else if (text.isEmpty() || cluster.isEmpty()) {
			MessageDialog.openInformation(shell, Messages.title, Messages.noDesign);
		} else {
			SupportCase.Access access = access(cluster.get());
			Optional<StackName> stack = LiveClusters.practice(cluster.get()).flatMap(Practice::running)
					.map(running -> running.cluster().plan().stack());
			choosePage(shell).ifPresent(
					file -> new SupportJob(shell, file, text, stack, support -> support.ofNodes(access)).schedule());
		}
		return null;
	}

	private static SupportCase.Access access(LiveCluster cluster) {
		return new SupportCase.Access(cluster.place(), node -> {
			SshHost host = cluster.login().host(node).givenUpAfter(SshHost.SHORT_SILENCE);
			return new HostLink(() -> host, cluster.questions());
		}, true);
	}

	private static List<Path> chooseSources(Shell shell) {
		FileDialog dialog = new FileDialog(shell, SWT.OPEN | SWT.MULTI);
		dialog.setText(Messages.chooseSources);
		return dialog.open() == null ? List.of()
				: Stream.of(dialog.getFileNames()).map(Path.of(dialog.getFilterPath())::resolve).toList();
	}

	private static Optional<Path> choosePage(Shell shell) {
		FileDialog dialog = new FileDialog(shell, SWT.SAVE);
		dialog.setText(Messages.choosePage);
		dialog.setFileName("case-" + TIME.format(LocalDateTime.now()) + ".html");
		dialog.setOverwrite(true);
		return Optional.ofNullable(dialog.open()).map(Path::of);
	}
}
