package org.clusterwright.ui.editor.forms.pages;

import java.util.List;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.core.diagram.ConstraintScene;
import org.clusterwright.core.diagram.DiagramOptions;
import org.clusterwright.core.diagram.NetworkScene;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.facts.MissingMacs;
import org.clusterwright.core.session.ClusterSnapshot;
import org.clusterwright.core.whatif.Matrix;
import org.clusterwright.core.whatif.Survival;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.ui.diagram.StillDiagram;
import org.clusterwright.ui.editor.forms.DesignFormPage;
import org.clusterwright.ui.editor.forms.FormSection;
import org.eclipse.core.commands.common.CommandException;
import org.eclipse.core.runtime.ICoreRunnable;
import org.eclipse.core.runtime.ILog;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.layout.PixelConverter;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Link;
import org.eclipse.ui.commands.ICommandService;
import org.eclipse.ui.handlers.IHandlerService;

/** The top of the Overview page: the cluster's picture, what it survives, and the next step. */
final class ClusterSummary {
	private static final String ID = "org.clusterwright.id";
	private static final int PICTURE_LINES = 15;
	/** The form and the generated files come first after an edit. */
	private static final int PAUSE_MILLIS = 200;
	private static final DiagramOptions WITHOUT_NOTES = new DiagramOptions(false, Set.of(),
			Set.of(DiagramOptions.Layer.NOTES));

	private final DesignFormPage page;
	private final StillDiagram picture;
	private final Link failures;
	private final Link next;
	private ClusterSnapshot shown;
	private Optional<Finding> blocker = Optional.empty();
	private Job job;

	ClusterSummary(DesignFormPage page, Composite column) {
		this.page = page;
		picture = new StillDiagram(column);
		picture.control().setData(ID, "overview.picture");
		page.toolkit().adapt(picture.control(), false, false);
		int height = new PixelConverter(column).convertHeightInCharsToPixels(PICTURE_LINES);
		GridDataFactory.fillDefaults().grab(true, false).hint(1, height).applyTo(picture.control());
		failures = link(column, "overview.failures");
		next = link(column, "overview.next");
		column.addDisposeListener(e -> cancel());
	}

	private Link link(Composite column, String id) {
		// The page is laid out by the preferred widths, and that of a link is its whole text on one line.
		Composite holder = page.toolkit().createComposite(column);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(holder);
		GridLayoutFactory.fillDefaults().applyTo(holder);
		Link link = new Link(holder, SWT.WRAP);
		link.setData(ID, id);
		page.toolkit().adapt(link, true, false);
		GridDataFactory.fillDefaults().grab(true, false).hint(FormSection.characters(link, 60), SWT.DEFAULT)
				.applyTo(link);
		link.addListener(SWT.Selection, e -> follow(e.text));
		return link;
	}

	/** Any other target is a command, with its parameters. */
	private void follow(String target) {
		if (target.equals("problem")) {
			blocker.ifPresent(page.editor()::showProblem);
			return;
		}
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
		Optional<Finding> error = snapshot.findings().stream().filter(Finding::isError).findFirst();
		Optional<MissingMacs> macs = MissingMacs.in(snapshot.findings());
		blocker = error.or(() -> macs.map(MissingMacs::first));
		setText(next, error.isPresent() ? OverviewMessages.overview_nextError
				: macs.map(missing -> NLS.bind(OverviewMessages.overview_nextMacs, missing.message()))
						.orElse(OverviewMessages.overview_next));
		cancel();
		Display display = next.getDisplay();
		job = Job.createSystem(OverviewMessages.overview_title, (ICoreRunnable) monitor -> {
			// The snapshot's own effective values are for the UI thread.
			Optional<EffectiveCluster> cluster = snapshot.root().map(Stacks::effective)
					.filter(effective -> !effective.nodes().isEmpty());
			List<Scene> scenes = cluster.map(ClusterSummary::scenes).orElse(List.of());
			publish(display, snapshot, () -> picture.show(scenes));
			String text = cluster.filter(c -> error.isEmpty()).map(c -> Matrix.singles(c, monitor::isCanceled))
					.map(Survival::of).map(ClusterSummary::describe).orElse(OverviewMessages.overview_noPrediction);
			publish(display, snapshot, () -> setText(failures, text));
		});
		job.schedule(PAUSE_MILLIS);
	}

	/** An import of the CIB alone shows no network, but has its resources. */
	private static List<Scene> scenes(EffectiveCluster cluster) {
		return cluster.networks().all().isEmpty() && !cluster.services().all().isEmpty()
				&& ConstraintScene.obstacle(cluster).isEmpty() ? List.of(ConstraintScene.of(cluster, WITHOUT_NOTES))
						: NetworkScene.arrangements(cluster, WITHOUT_NOTES);
	}

	private void publish(Display display, ClusterSnapshot snapshot, Runnable change) {
		if (!display.isDisposed()) {
			display.asyncExec(() -> {
				if (!next.isDisposed() && shown == snapshot) {
					change.run();
				}
			});
		}
	}

	private void cancel() {
		if (job != null) {
			job.cancel();
		}
	}

	private static String describe(Survival survival) {
		return (line(OverviewMessages.overview_survived, survival.survived())
				+ line(OverviewMessages.overview_notSurvived, survival.notSurvived())
				+ line(OverviewMessages.overview_uncertain, survival.uncertain())).strip()
				+ " " + OverviewMessages.overview_allFailures;
	}

	/** A name in a design must not become a link. */
	private static String line(String pattern, String list) {
		return list.isEmpty() ? "" : NLS.bind(pattern, list.replace("&", "&&").replace('<', '\u2039')) + "\n";
	}

	private void setText(Link link, String text) {
		if (!text.equals(link.getText())) {
			link.setText(text);
			if (link.computeSize(link.getSize().x, SWT.DEFAULT).y != link.getSize().y) {
				page.getManagedForm().getForm().getBody().layout(true, true);
				page.getManagedForm().reflow(true);
			}
		}
	}
}
