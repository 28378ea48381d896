package org.clusterwright.remote.ui.logs;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.clusterwright.status.logs.LogFilter;
import org.clusterwright.status.logs.LogIndex;
import org.clusterwright.status.logs.LogMoment;
import org.clusterwright.status.logs.LogReport;
import org.clusterwright.status.logs.LogView;
import org.eclipse.core.runtime.IProgressMonitor;
import org.eclipse.core.runtime.Status;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.FileDialog;

/** Puts what all hosts logged around a moment into an archive for others, without passwords. */
final class Collecting {
	private static final long BEFORE = 10 * 60_000L;
	private static final long AFTER = 20 * 60_000L;
	private static final int LOOK_MILLIS = 20;

	private Collecting() {
	}

	static void start(LogsPanel panel, long moment) {
		FileDialog dialog = new FileDialog(panel.getShell(), SWT.SAVE);
		dialog.setText(Messages.collect_title);
		dialog.setFileName("logs-" + LogMoment.iso(moment).replaceAll("[^0-9T]", "").replace('T', '-') + ".tar.gz");
		dialog.setOverwrite(true);
		String chosen = dialog.open();
		if (chosen != null) {
			LogIndex index = panel.logs().index();
			Job job = Job.create(Messages.collect_task, (IProgressMonitor monitor) -> {
				String said = write(index, moment, Path.of(chosen), monitor);
				if (!monitor.isCanceled() && !panel.isDisposed()) {
					panel.getDisplay().asyncExec(() -> {
						if (!panel.isDisposed()) {
							panel.done(said);
						}
					});
				}
				return monitor.isCanceled() ? Status.CANCEL_STATUS : Status.OK_STATUS;
			});
			job.schedule();
		}
	}

	/** @return what became of it, in a sentence */
	private static String write(LogIndex index, long moment, Path archive, IProgressMonitor monitor) {
		try (LogView view = index.view(LogFilter.ALL.between(moment - BEFORE, moment + AFTER), () -> {
		})) {
			while (view.isBusy() && !monitor.isCanceled()) {
				TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
			}
			return NLS.bind(Messages.collect_done, "%,d".formatted(LogReport.write(archive, view.lines(), monitor::isCanceled)), archive);
		} catch (IOException e) {
			return NLS.bind(Messages.export_failed, archive, e.getMessage());
		} catch (InterruptedException e) {
			Thread.currentThread().interrupt();
			return NLS.bind(Messages.export_failed, archive, Messages.collect_ended);
		}
	}
}
