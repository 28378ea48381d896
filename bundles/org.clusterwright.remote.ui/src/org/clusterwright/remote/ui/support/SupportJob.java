package org.clusterwright.remote.ui.support;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.clusterwright.apply.support.SupportCase;
import org.clusterwright.core.files.FileReplacement;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.ui.DesignServices;
import org.eclipse.core.runtime.IProgressMonitor;
import org.eclipse.core.runtime.IStatus;
import org.eclipse.core.runtime.Status;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.program.Program;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Shell;

/** Collects a support page in the background, saves it, and says what it lacks. */
final class SupportJob extends Job {
	private static final int MOST_MISSING = 6;

	@FunctionalInterface
	interface Source {
		SupportCase.Page collect(SupportCase support) throws InterruptedIOException;
	}

	private final Shell shell;
	private final Display display;
	private final Path file;
	private final Optional<String> design;
	private final Optional<StackName> stack;
	private final Source source;
	private final boolean withOwnFiles;

	/**
	 * Asks about the user's own files, if the design has any.
	 *
	 * @param stack that of a practice cluster, which may not be the design's
	 */
	SupportJob(Shell shell, Path file, Optional<String> design, Optional<StackName> stack, Source source) {
		super(Messages.task);
		this.shell = shell;
		this.file = file;
		this.design = design;
		this.stack = stack;
		this.source = source;
		withOwnFiles = design.filter(SupportCase::hasOwnFiles).isPresent() && MessageDialog.open(MessageDialog.QUESTION,
				shell, Messages.title, Messages.ownFiles, SWT.NONE, Messages.leaveOut, Messages.include) == 1;
		display = shell.getDisplay();
		setUser(true);
	}

	@Override
	protected IStatus run(IProgressMonitor monitor) {
		monitor.beginTask(Messages.task, IProgressMonitor.UNKNOWN);
		try {
			ClusterLanguage language = stack.map(DesignServices.language()::on).orElseGet(DesignServices::language);
			SupportCase.Page page = source.collect(
					new SupportCase(language, design, SupportCase.Period.USUAL, withOwnFiles, monitor::subTask));
			if (!monitor.isCanceled()) {
				FileReplacement.put(file, page.html().getBytes(StandardCharsets.UTF_8));
				later(() -> showSaved(page.missing()));
			}
		} catch (IOException e) {
			if (!monitor.isCanceled()) {
				later(() -> MessageDialog.openError(shell, Messages.title,
						NLS.bind(Messages.failed, file, IoMessages.of(e))));
			}
		}
		return monitor.isCanceled() ? Status.CANCEL_STATUS : Status.OK_STATUS;
	}

	@Override
	protected void canceling() {
		Optional.ofNullable(getThread()).ifPresent(Thread::interrupt);
	}

	private void later(Runnable show) {
		if (!display.isDisposed()) {
			display.asyncExec(() -> {
				if (!shell.isDisposed()) {
					show.run();
				}
			});
		}
	}

	private void showSaved(List<String> missing) {
		StringBuilder text = new StringBuilder(NLS.bind(Messages.saved, file));
		text.append(missing.isEmpty() ? "" : "\n\n" + Messages.missing);
		missing.stream().limit(MOST_MISSING).forEach(sentence -> text.append("\n• ").append(VisibleText.of(sentence)));
		if (missing.size() > MOST_MISSING) {
			text.append("\n").append(NLS.bind(Messages.more, missing.size() - MOST_MISSING));
		}
		int kind = missing.isEmpty() ? MessageDialog.INFORMATION : MessageDialog.WARNING;
		int button = MessageDialog.open(kind, shell, Messages.title, text.toString().replace("&", "&&"), SWT.NONE,
				Messages.open, IDialogConstants.CLOSE_LABEL);
		if (button == 0 && !Program.launch(file.toString())) {
			MessageDialog.openInformation(shell, Messages.title, NLS.bind(Messages.noBrowser, file));
		}
	}
}
