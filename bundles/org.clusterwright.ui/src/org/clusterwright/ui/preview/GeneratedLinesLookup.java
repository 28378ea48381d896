package org.clusterwright.ui.preview;

import java.util.Optional;
import java.util.function.BiConsumer;

import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.core.output.trace.GeneratedLines;
import org.clusterwright.core.output.trace.TraceIndex;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.design.SelectedRegion;
import org.eclipse.core.runtime.Status;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.jface.text.IRegion;
import org.eclipse.swt.widgets.Display;

/** Looks up in the background what a region of the design makes: a whole node of a large design makes a lot. */
final class GeneratedLinesLookup {
	/** The lines of the selected region, and those of the whole element if a form shows one. */
	record Lines(GeneratedLines selected, GeneratedLines ofElement) {
		/** A field that is written nowhere leaves the choice of a file to its element. */
		GeneratedLines nearest() {
			return selected.isEmpty() ? ofElement : selected;
		}
	}

	private final Display display;
	private final BiConsumer<ClusterSnapshot, Lines> found;
	private Job job;

	GeneratedLinesLookup(Display display, BiConsumer<ClusterSnapshot, Lines> found) {
		this.display = display;
		this.found = found;
	}

	void ask(ClusterSnapshot snapshot, SelectedRegion selection) {
		cancel();
		IRegion region = selection.get();
		Optional<IRegion> element = selection.element();
		boolean isLeftOver = selection.isLeftOver();
		TraceIndex trace = snapshot.trace().orElseThrow();
		job = Job.createSystem(Messages.generated_tracing, monitor -> {
			GeneratedLines selected = isLeftOver ? GeneratedLines.NOTHING
					: trace.made(region.getOffset(), region.getLength());
			Lines made = new Lines(selected, element
					.map(whole -> trace.made(whole.getOffset(), whole.getLength())).orElse(GeneratedLines.NOTHING));
			if (!monitor.isCanceled() && !display.isDisposed()) {
				display.asyncExec(() -> {
					if (!monitor.isCanceled()) {
						found.accept(snapshot, made);
					}
				});
			}
			return Status.OK_STATUS;
		});
		job.setPriority(Job.INTERACTIVE);
		job.schedule();
	}

	void cancel() {
		if (job != null) {
			job.cancel();
		}
	}
}
