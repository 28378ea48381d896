package org.clusterwright.ui.problems;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.ui.Messages;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.resources.IResourceStatus;
import org.eclipse.core.runtime.CoreException;
import org.eclipse.core.runtime.ICoreRunnable;
import org.eclipse.core.runtime.ILog;
import org.eclipse.core.runtime.IProgressMonitor;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.ui.PlatformUI;

/** Keeps the Problems view in step with an editor's text, saved or not. When the editor closes, the saved file counts again. */
public final class LiveMarkers implements AutoCloseable {
	/** Redrawing the Problems view between two words would slow down typing. */
	private static final int PAUSE_MILLIS = 400;
	private static final List<LiveMarkers> OPEN = new CopyOnWriteArrayList<>();

	private final IFile file;
	private final Job job;
	private volatile List<Finding> findings;

	/** Follows the session until it is closed. */
	public LiveMarkers(IFile file, ClusterSession session) {
		this.file = file;
		job = Job.createSystem(Messages.problems_checking, (ICoreRunnable) monitor -> {
			if (!OPEN.contains(this) || !session.isBehind()) {
				mark(monitor);
			}
		});
		session.addListener(snapshot -> {
			findings = snapshot.findings();
			job.cancel();
			job.schedule(PAUSE_MILLIS);
		});
		OPEN.add(this);
	}

	/** The findings of a file that is being edited. */
	static Optional<List<Finding>> of(IFile file) {
		return OPEN.stream().filter(live -> live.file.equals(file) && live.findings != null).map(live -> live.findings).findFirst();
	}

	private void mark(IProgressMonitor monitor) {
		try {
			if (file.exists() && DesignNature.isOn(file.getProject())) {
				DesignBuilder.check(file, monitor);
			}
		} catch (CoreException e) {
			// The job takes no lock, so that saving never waits for it; the file may be gone by now, or be made anew.
			if (file.exists() && e.getStatus().getCode() != IResourceStatus.RESOURCE_NOT_FOUND) {
				ILog.of(getClass()).log(e.getStatus());
			}
		}
	}

	@Override
	public void close() {
		OPEN.remove(this);
		job.cancel();
		if (!PlatformUI.getWorkbench().isClosing()) {
			job.schedule(PAUSE_MILLIS);
		}
	}
}
