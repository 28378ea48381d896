package org.clusterwright.ui.editor.forms.pages;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.clusterwright.core.diagram.MainDiagram;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.whatif.FailureSummary;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.ui.DesignServices;
import org.clusterwright.ui.design.LastWritten;
import org.clusterwright.ui.diagram.PicturePage;
import org.clusterwright.ui.diagram.StillDiagram;
import org.clusterwright.ui.editor.forms.DesignFormPage;
import org.clusterwright.ui.editor.forms.FormSection;
import org.eclipse.core.commands.common.CommandException;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.runtime.ICoreRunnable;
import org.eclipse.core.runtime.ILog;
import org.eclipse.core.runtime.IProgressMonitor;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Label;
import org.eclipse.ui.commands.ICommandService;
import org.eclipse.ui.handlers.IHandlerService;

/** The top of the Overview page: the cluster's diagram, what it runs, the next step, and what it survives. */
final class ClusterSummary {
	private static final String ID = "org.clusterwright.id";
	/** The form and the generated files come first after an edit. */
	private static final int PAUSE_MILLIS = 200;

	private final DesignFormPage page;
	private final StillDiagram picture;
	private final ServiceTable services;
	private final FailureList failures;
	private final Label sentence;
	private final Button next;
	private ClusterSnapshot shown;
	private NextStep step;
	private List<Point> sizes = List.of();
	private Job job;

	ClusterSummary(DesignFormPage page, Composite column) {
		this.page = page;
		Composite both = page.toolkit().createComposite(column);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(both);
		picture = new StillDiagram(both);
		leadToDiagram(picture.control());
		services = new ServiceTable(page, both);
		Composite words = page.toolkit().createComposite(both);
		GridLayoutFactory.fillDefaults().spacing(0, 10).applyTo(words);
		both.setLayout(new SummaryLayout(picture, services.control(), words));
		Composite row = page.toolkit().createComposite(words);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(row);
		GridLayoutFactory.fillDefaults().numColumns(2).spacing(10, 0).applyTo(row);
		next = page.toolkit().createButton(row, "", SWT.PUSH);
		next.setData(ID, "overview.next");
		next.setVisible(false);
		next.addListener(SWT.Selection,
				_ -> step.problem().ifPresentOrElse(page.editor()::showProblem, () -> run(step.command())));
		sentence = page.toolkit().createLabel(row, "", SWT.WRAP);
		GridDataFactory.fillDefaults().grab(true, false).align(SWT.FILL, SWT.CENTER)
				.hint(FormSection.characters(sentence, 30), SWT.DEFAULT).applyTo(sentence);
		failures = new FailureList(page, words, this::run);
		Display display = column.getDisplay();
		Runnable exported = () -> display.asyncExec(() -> {
			if (!next.isDisposed() && shown != null) {
				summarize(shown);
			}
		});
		LastWritten.addListener(exported);
		column.addDisposeListener(_ -> {
			LastWritten.removeListener(exported);
			cancel();
		});
	}

	private void leadToDiagram(Control control) {
		control.setData(ID, "overview.picture");
		page.toolkit().adapt(control, false, false);
		control.setToolTipText(OverviewMessages.overview_pictureTip);
		control.setCursor(control.getDisplay().getSystemCursor(SWT.CURSOR_HAND));
		control.addListener(SWT.MouseUp, e -> {
			if (e.button == 1 && shown != null
					&& page.editor().part().findPage(PicturePage.ID) instanceof PicturePage diagram) {
				diagram.showMain(shown);
			}
		});
	}

	private void run(String target) {
		try {
			page.getSite().getService(IHandlerService.class)
					.executeCommand(page.getSite().getService(ICommandService.class).deserialize(target), null);
		} catch (CommandException e) {
			ILog.of(ClusterSummary.class).error("cannot run " + target, e);
		}
	}

	void show(ClusterSnapshot snapshot) {
		if (snapshot == shown) {
			return;
		}
		shown = snapshot;
		summarize(snapshot);
	}

	private void summarize(ClusterSnapshot snapshot) {
		cancel();
		Optional<IFile> file = page.editor().file();
		Display display = next.getDisplay();
		job = Job.createSystem(OverviewMessages.overview_title, (ICoreRunnable) monitor -> {
			// The snapshot's own effective values are for the UI thread.
			Optional<EffectiveCluster> cluster = snapshot.root().map(Stacks::effective)
					.filter(effective -> !effective.nodes().isEmpty());
			List<Scene> scenes = cluster.map(MainDiagram::arrangements).orElse(List.of());
			NextStep found = NextStep.of(snapshot, file, monitor::isCanceled);
			ServiceTable.Content runs = cluster.map(ServiceTable.Content::of).orElse(ServiceTable.Content.NONE);
			publish(display, monitor, snapshot,
					() -> showStep(found) | showPicture(scenes) | services.show(snapshot, runs));
			Optional<FailureSummary> summary = cluster.filter(_ -> snapshot.plan().isPresent())
					.map(_ -> FailureSummary.of(DesignServices.language(), snapshot.design(), monitor::isCanceled));
			publish(display, monitor, snapshot, () -> failures.show(snapshot, summary));
		});
		job.schedule(PAUSE_MILLIS);
	}

	/** @param change returns whether the page needs a new layout */
	private void publish(Display display, IProgressMonitor monitor, ClusterSnapshot snapshot, BooleanSupplier change) {
		if (!display.isDisposed() && !monitor.isCanceled()) {
			display.asyncExec(() -> {
				if (!next.isDisposed() && shown == snapshot && change.getAsBoolean()) {
					page.getManagedForm().getForm().getBody().layout(true, true);
					page.getManagedForm().reflow(true);
				}
			});
		}
	}

	private void cancel() {
		if (job != null) {
			job.cancel();
		}
	}

	private boolean showStep(NextStep found) {
		boolean changed = step == null || !step.sentence().equals(found.sentence());
		step = found;
		next.setText(found.label());
		next.setVisible(true);
		sentence.setText(found.sentence().replace("&", "&&"));
		return changed;
	}

	private boolean showPicture(List<Scene> scenes) {
		List<Point> before = sizes;
		sizes = scenes.stream().map(scene -> new Point(scene.width(), scene.height())).toList();
		picture.show(scenes);
		return !sizes.equals(before);
	}
}
