package org.clusterwright.remote.ui.terminal.files;

import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.clusterwright.remote.SshFiles;
import org.clusterwright.remote.ui.cluster.Places;
import org.clusterwright.status.live.LiveNode;
import org.eclipse.core.runtime.IProgressMonitor;
import org.eclipse.core.runtime.IStatus;
import org.eclipse.core.runtime.Status;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.osgi.util.NLS;
import org.eclipse.ui.PlatformUI;

/** Copies files to or from a node, with progress, and can be cancelled. Nothing is written over unless the user says so. */
public final class FileCopy extends Job {
	private interface Work {
		void copy(SshFiles files, SshFiles.Progress progress) throws IOException;
	}

	/** As the buttons stand; Enter skips. */
	private enum Answer {
		REPLACE, REPLACE_ALL, SKIP, CANCEL
	}

	private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss").withZone(ZoneId.systemDefault());

	private final LiveNode node;
	/** The machine on which files may be written over. */
	private final String target;
	private final Work work;

	private FileCopy(LiveNode node, String name, String target, Work work) {
		super(name);
		this.node = node;
		this.target = target;
		this.work = work;
		setUser(true);
	}

	private static String name(LiveNode node) {
		return node.name() + " " + Places.name(node.cluster().place());
	}

	private static String what(List<String> names) {
		return names.size() == 1 ? names.get(0) : NLS.bind(Messages.copy_several, names.size());
	}

	/** @param folder of the node; empty for the user's home */
	public static FileCopy to(LiveNode node, List<Path> files, String folder) {
		return new FileCopy(node, NLS.bind(Messages.copy_to, what(files.stream().map(f -> f.getFileName().toString()).toList()), name(node)), name(node), (there, progress) -> {
			String into = folder.isEmpty() ? there.home() : folder;
			for (Path file : files) {
				there.upload(file, into, progress);
			}
		});
	}

	/** @param folder of this machine */
	public static FileCopy from(LiveNode node, List<String> paths, Path folder) {
		return new FileCopy(node, NLS.bind(Messages.copy_from, what(paths.stream().map(p -> p.substring(p.lastIndexOf('/') + 1)).toList()), name(node)), Messages.copy_here, (there, progress) -> {
			for (String path : paths) {
				there.download(path, folder, progress);
			}
		});
	}

	@Override
	protected IStatus run(IProgressMonitor monitor) {
		monitor.beginTask(getName(), IProgressMonitor.UNKNOWN);
		try (SshFiles files = node.shells().connection().files()) {
			work.copy(files, new Told(monitor, target));
			return Status.OK_STATUS;
		} catch (IOException e) {
			return monitor.isCanceled() ? Status.CANCEL_STATUS : Status.error(getName() + ": " + e.getMessage(), e);
		}
	}

	private static final class Told implements SshFiles.Progress {
		private final IProgressMonitor monitor;
		private final String target;
		private boolean all;
		private int shown = -1;
		private String current = "";

		Told(IProgressMonitor monitor, String target) {
			this.monitor = monitor;
			this.target = target;
		}

		@Override
		public void copied(String name, long bytes, long total) {
			int percent = total <= 0 ? 100 : (int) (bytes * 100 / total);
			if (percent != shown || !name.equals(current)) {
				shown = percent;
				current = name;
				monitor.subTask(NLS.bind(Messages.copy_progress, name, percent));
			}
		}

		@Override
		public boolean replaces(String path, SshFiles.Entry there, SshFiles.Entry by) {
			if (all) {
				return true;
			}
			Answer answer = ask(NLS.bind(Messages.replace_ask, new Object[] { path, target, about(there), about(by) }));
			all = answer == Answer.REPLACE_ALL;
			if (answer == Answer.CANCEL) {
				monitor.setCanceled(true);
			}
			return all || answer == Answer.REPLACE;
		}

		private static String about(SshFiles.Entry file) {
			return NLS.bind(Messages.replace_file, String.format("%,d", file.size()), TIME.format(file.changed()));
		}

		private static Answer ask(String question) {
			CompletableFuture<Answer> answer = new CompletableFuture<>();
			PlatformUI.getWorkbench().getDisplay().asyncExec(() -> {
				int pressed = new MessageDialog(PlatformUI.getWorkbench().getModalDialogShellProvider().getShell(), Messages.replace_title, null, question.replace("&", "&&"), MessageDialog.WARNING, Answer.SKIP.ordinal(),
						Messages.replace_do, Messages.replace_all, Messages.replace_skip, IDialogConstants.CANCEL_LABEL).open();
				answer.complete(pressed < 0 ? Answer.CANCEL : Answer.values()[pressed]);
			});
			return answer.join();
		}

		@Override
		public boolean isCancelled() {
			return monitor.isCanceled();
		}
	}
}
