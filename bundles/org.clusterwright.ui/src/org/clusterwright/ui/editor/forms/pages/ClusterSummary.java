package org.clusterwright.ui.editor.forms.pages;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.clusterwright.core.diagram.ConstraintScene;
import org.clusterwright.core.diagram.DiagramOptions;
import org.clusterwright.core.diagram.NetworkScene;
import org.clusterwright.core.diagram.Room;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.session.ClusterSnapshot;
import org.clusterwright.core.whatif.FailureSummary;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.ui.DesignServices;
import org.clusterwright.ui.design.LastWritten;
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
import org.eclipse.jface.layout.PixelConverter;
import org.eclipse.swt.SWT;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Label;
import org.eclipse.ui.commands.ICommandService;
import org.eclipse.ui.handlers.IHandlerService;

/** The top of the Overview page: the next step, what the cluster survives, and its picture. */
final class ClusterSummary {
	private static final String ID = "org.clusterwright.id";
	private static final int MOST_PICTURE_LINES = 50;
	private static final int PICTURE_MARGIN = 32;
	/** The form and the generated files come first after an edit. */
	private static final int PAUSE_MILLIS = 200;
	private static final DiagramOptions WITHOUT_NOTES = new DiagramOptions(false, Set.of(),
			Set.of(DiagramOptions.Layer.NOTES));

	private final DesignFormPage page;
	private final StillDiagram picture;
	private final FailureList failures;
	private final Label sentence;
	private final Button next;
	private ClusterSnapshot shown;
	private NextStep step;
	private Job job;

	ClusterSummary(DesignFormPage page, Composite column) {
		this.page = page;
		Composite row = page.toolkit().createComposite(column);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(row);
		GridLayoutFactory.fillDefaults().numColumns(2).spacing(10, 0).applyTo(row);
		next = page.toolkit().createButton(row, "", SWT.PUSH);
		next.setData(ID, "overview.next");
		next.setVisible(false);
		next.addListener(SWT.Selection,
				e -> step.problem().ifPresentOrElse(page.editor()::showProblem, () -> run(step.command())));
		sentence = page.toolkit().createLabel(row, "", SWT.WRAP);
		GridDataFactory.fillDefaults().grab(true, false).align(SWT.FILL, SWT.CENTER)
				.hint(FormSection.characters(sentence, 30), SWT.DEFAULT).applyTo(sentence);
		failures = new FailureList(page, column, this::run);
		picture = new StillDiagram(column);
		picture.control().setData(ID, "overview.picture");
		page.toolkit().adapt(picture.control(), false, false);
		GridDataFactory.fillDefaults().grab(true, false).hint(1, 1).applyTo(picture.control());
		Display display = column.getDisplay();
		Runnable exported = () -> display.asyncExec(() -> {
			if (!next.isDisposed() && shown != null) {
				summarize(shown);
			}
		});
		LastWritten.addListener(exported);
		column.addDisposeListener(e -> {
			LastWritten.removeListener(exported);
			cancel();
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
			List<Scene> scenes = cluster.map(ClusterSummary::scenes).orElse(List.of());
			NextStep found = NextStep.of(snapshot, file, monitor::isCanceled);
			publish(display, monitor, snapshot, () -> showStep(found) | showPicture(scenes));
			Optional<FailureSummary> summary = cluster.filter(c -> snapshot.plan().isPresent())
					.map(c -> FailureSummary.of(DesignServices.language(), snapshot.design(), monitor::isCanceled));
			publish(display, monitor, snapshot, () -> failures.show(snapshot, summary));
		});
		job.schedule(PAUSE_MILLIS);
	}

	/** An import of the cluster's own files has no NICs to draw, but has its resources. */
	private static List<Scene> scenes(EffectiveCluster cluster) {
		return cluster.nodes().stream().allMatch(node -> cluster.hardware().nics(node).isEmpty())
				&& ConstraintScene.obstacle(cluster).isEmpty() ? List.of(ConstraintScene.of(cluster, WITHOUT_NOTES))
						: NetworkScene.arrangements(cluster, WITHOUT_NOTES);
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

	/** The picture gets the height that it needs at the page's width, so that its labels can be read. */
	private boolean showPicture(List<Scene> scenes) {
		Control canvas = picture.control();
		Room room = new Room(Math.max(canvas.getSize().x, FormSection.characters(canvas, 60)),
				new PixelConverter(canvas).convertHeightInCharsToPixels(MOST_PICTURE_LINES), 1);
		GridData data = (GridData) canvas.getLayoutData();
		int before = data.heightHint;
		Optional<Scene> best = scenes.isEmpty() ? Optional.empty() : Optional.of(room.choose(scenes));
		data.heightHint = best.map(scene -> (int) (scene.height() * room.zoom(scene)) + PICTURE_MARGIN).orElse(1);
		picture.show(scenes);
		return data.heightHint != before;
	}
}
