package org.clusterwright.ui.export;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

import org.clusterwright.apply.offline.Delivery;
import org.clusterwright.core.bundle.export.CollectRun;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.ui.design.ExportChoices;
import org.clusterwright.ui.design.LastWritten;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.runtime.IProgressMonitor;
import org.eclipse.core.runtime.IStatus;
import org.eclipse.core.runtime.Status;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.osgi.util.NLS;

/** Fills a folder in the background. What goes wrong is for the page to say, so the job itself never fails. */
final class CollectJob extends Job {
	private final CollectRun collection = new CollectRun();
	private final Delivery delivery;
	private final Path folder;
	private final ExportChoices choices;
	private final IFile design;
	private volatile Optional<String> problem = Optional.of(ExportMessages.collectFailed);

	CollectJob(IFile design, Delivery delivery, Path folder, ExportChoices choices) {
		super(NLS.bind(ExportMessages.collecting, folder));
		this.design = design;
		this.delivery = delivery;
		this.folder = folder;
		this.choices = choices;
	}

	@Override
	public boolean belongsTo(Object family) {
		return family == ExportJob.FAMILY;
	}

	@Override
	protected IStatus run(IProgressMonitor monitor) {
		// The next export should find the folder, even if this one is given up.
		LastWritten.rememberCollection(design, choices);
		try {
			if (collection.run(delivery.script(choices.also(), choices.isSealed()), folder, choices.sources())) {
				problem = Optional.empty();
			}
		} catch (IOException e) {
			problem = Optional.of(IoMessages.of(e));
		}
		return Status.OK_STATUS;
	}

	@Override
	protected void canceling() {
		Thread.ofPlatform().name("cancel collecting").start(collection::cancel);
	}

	String output() {
		return collection.output();
	}

	/** Why the collection is not complete, once the job has ended. */
	Optional<String> problem() {
		return problem;
	}
}
