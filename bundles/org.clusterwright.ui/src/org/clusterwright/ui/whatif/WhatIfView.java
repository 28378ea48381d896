package org.clusterwright.ui.whatif;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.core.diagram.whatif.Forecast;
import org.clusterwright.core.diagram.whatif.Matrix;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.model.failure.Parts;
import org.clusterwright.model.findings.Lines;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.practice.PracticeHost;
import org.clusterwright.practice.PracticePlan;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.DesignBar;
import org.clusterwright.ui.design.OpenDesign;
import org.clusterwright.ui.design.SnapshotFeed;
import org.eclipse.core.commands.common.CommandException;
import org.eclipse.core.runtime.IProgressMonitor;
import org.eclipse.core.runtime.SubMonitor;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.jface.action.Action;
import org.eclipse.jface.action.IAction;
import org.eclipse.jface.action.IToolBarManager;
import org.eclipse.jface.action.Separator;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.SashForm;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Display;
import org.eclipse.ui.PlatformUI;
import org.eclipse.ui.handlers.IHandlerService;
import org.eclipse.ui.part.ViewPart;

/** What each failure does to the active design, and the timeline of the selected ones. */
public final class WhatIfView extends ViewPart {
	public static final String ID = "org.clusterwright.ui.whatIf";
	private static final String PRACTICE = "org.clusterwright.remote.ui.practice.start";
	/** Typing goes first. */
	private static final long PAUSE_MILLIS = 200;

	/** What is worked out in the background. {@code places} are those of the parts, by name. */
	private record Survey(Matrix matrix, Map<String, Place> places, Optional<String> oldStack, boolean practicable) {
	}

	private final SnapshotFeed feed = new SnapshotFeed(this::changed);
	private final Runnable scenarioChanged = this::refresh;
	private MatrixTree matrix;
	private TimelineText timeline;
	private IAction pairs;
	private IAction coldStart;
	private IAction replay;
	private IAction restore;
	private Runnable leave = () -> {
	};
	private OpenDesign design;
	private Scenario scenario;
	private ClusterSnapshot snapshot;
	private Survey survey;
	private String waiting = Messages.whatIf_open;
	private Job job;

	@Override
	public void createPartControl(Composite parent) {
		PlatformUI.getWorkbench().getHelpSystem().setHelp(parent, ID);
		DesignBar bar = new DesignBar(parent);
		SashForm sash = new SashForm(parent, SWT.HORIZONTAL);
		GridDataFactory.fillDefaults().grab(true, true).applyTo(sash);
		matrix = new MatrixTree(sash, parts -> scenario.fail(parts, scenario.isColdStart()),
				part -> Optional.ofNullable(survey.places().get(part)).ifPresent(design::showForm));
		timeline = new TimelineText(sash, step -> Optional.ofNullable(scenario).ifPresent(s -> s.show(step)), place -> design.reveal(place));
		sash.setWeights(58, 42);
		sash.addListener(SWT.Resize, e -> sash.setOrientation(sash.getSize().x > 3 * sash.getSize().y / 2 ? SWT.HORIZONTAL : SWT.VERTICAL));
		pairs = tool(Messages.whatIf_pairs, Messages.whatIf_pairsTip, IAction.AS_CHECK_BOX, () -> {
			present(null, Messages.whatIf_working);
			survey(0);
		});
		coldStart = tool(Messages.whatIf_cold, Messages.whatIf_coldTip, IAction.AS_CHECK_BOX, () -> scenario.fail(scenario.failed(), coldStart.isChecked()));
		replay = tool(Messages.whatIf_replay, Messages.whatIf_replayTip, IAction.AS_PUSH_BUTTON, () -> scenario.replay());
		restore = tool(Messages.whatIf_restore, Messages.whatIf_restoreTip, IAction.AS_PUSH_BUTTON, () -> scenario.restore());
		leave = ActiveDesign.follow(getSite().getPage(), next -> {
			bar.show(next);
			follow(next);
		});
	}

	private IAction tool(String text, String tip, int style, Runnable run) {
		Action action = new Action(text, style) {
			@Override
			public void run() {
				run.run();
			}
		};
		action.setToolTipText(tip);
		IToolBarManager tools = getViewSite().getActionBars().getToolBarManager();
		tools.add(new Separator());
		tools.add(action);
		return action;
	}

	private void follow(OpenDesign next) {
		if (scenario != null) {
			scenario.leave(scenarioChanged);
		}
		design = next;
		snapshot = null;
		scenario = next == null ? null : Scenario.join(next, scenarioChanged);
		survey(0);
		present(null, next == null ? Messages.whatIf_open : Messages.whatIf_working);
		feed.follow(next);
	}

	private void changed(ClusterSnapshot next) {
		if (next.isReadable()) {
			boolean first = snapshot == null;
			snapshot = next;
			survey(first ? 0 : PAUSE_MILLIS);
		} else if (snapshot == null) {
			present(null, Messages.whatIf_unreadable);
		}
	}

	private void survey(long pause) {
		if (job != null) {
			job.cancel();
		}
		if (snapshot == null) {
			return;
		}
		ClusterSnapshot of = snapshot;
		boolean two = pairs.isChecked();
		Display display = getSite().getShell().getDisplay();
		job = Job.create(Messages.whatIf_working, monitor -> {
			Optional<Survey> next = survey(of, two, monitor, progress(monitor, display));
			boolean canceled = monitor.isCanceled();
			if (!display.isDisposed()) {
				display.asyncExec(() -> {
					if (snapshot == of && pairs.isChecked() == two && (!canceled || survey == null)) {
						present(next.filter(s -> !canceled).orElse(null), canceled ? Messages.whatIf_canceled : Messages.whatIf_noNodes);
					}
				});
			}
		});
		// Pairs take seconds in a big cluster, so they show up in the Progress view and can be canceled.
		job.setSystem(!two);
		job.setPriority(two ? Job.LONG : Job.SHORT);
		job.schedule(pause);
	}

	/** For the Progress view, and for this view while it has no matrix to show. */
	private Matrix.Progress progress(IProgressMonitor monitor, Display display) {
		SubMonitor bar = SubMonitor.convert(monitor, 100);
		return (done, total) -> {
			long percent = done * 100 / total;
			long more = percent - (done - 1) * 100 / total;
			if (more > 0 && !display.isDisposed()) {
				bar.worked((int) more);
				display.asyncExec(() -> {
					if (survey == null && !monitor.isCanceled() && pairs.isChecked()) {
						present(null, NLS.bind(Messages.whatIf_pairsProgress, total, percent));
					}
				});
			}
		};
	}

	/** With effective values of its own: those of the snapshot are for the UI thread. */
	private static Optional<Survey> survey(ClusterSnapshot snapshot, boolean pairs, IProgressMonitor monitor,
			Matrix.Progress progress) {
		return snapshot.root().map(Stacks::effective).filter(c -> !c.nodes().isEmpty()).map(cluster -> {
			Map<String, Place> places = new HashMap<>();
			Lines lines = new Lines(snapshot.design().text());
			Parts.of(cluster).all().forEach(part -> ElementsInText.placeIn(part.design(), lines)
					.ifPresent(p -> places.put(part.name(), p)));
			return new Survey(pairs ? Matrix.pairs(cluster, monitor::isCanceled, progress) : Matrix.singles(cluster, monitor::isCanceled), places,
					Optional.of(cluster.stack()).filter(s -> !PracticePlan.runs(s)).map(s -> s.name().toString()), PracticePlan.obstacle(cluster).isEmpty());
		});
	}

	private void present(Survey next, String otherwise) {
		survey = next;
		waiting = otherwise;
		if (!matrix.control().isDisposed()) {
			matrix.show(next == null ? List.of() : next.matrix().rows());
			refresh();
		}
	}

	private void refresh() {
		if (matrix.control().isDisposed()) {
			return;
		}
		Optional<Forecast> forecast = Optional.ofNullable(scenario).flatMap(Scenario::forecast);
		matrix.select(scenario == null ? Set.of() : scenario.failed());
		setContentDescription(survey == null && forecast.isPresent() ? waiting : "");
		coldStart.setEnabled(scenario != null);
		coldStart.setChecked(scenario != null && scenario.isColdStart());
		replay.setEnabled(forecast.isPresent());
		restore.setEnabled(forecast.isPresent());
		forecast.ifPresentOrElse(timeline::add, () -> timeline.paragraph(survey == null ? waiting : survey.matrix().rows().isEmpty() ? Messages.whatIf_noPairs : Messages.whatIf_choose));
		if (survey != null) {
			offerPractice();
			timeline.notes(Messages.whatIf_gaps, forecast.isPresent() ? List.of() : survey.matrix().gaps());
		}
		timeline.show(forecast.map(Forecast::timeline).orElse(List.of()));
		timeline.mark(scenario == null ? Scenario.END : scenario.step());
	}

	private void offerPractice() {
		timeline.sentence(survey.oldStack().map(stack -> NLS.bind(Messages.whatIf_oldStack, stack)).orElse(Messages.whatIf_prediction));
		if (PracticeHost.whyImpossible().isEmpty() && (survey.practicable() || survey.oldStack().isPresent())) {
			timeline.link(survey.practicable() ? Messages.whatIf_practice : Messages.whatIf_practiceToday, this::practice);
		}
		timeline.paragraph("");
	}

	private void practice() {
		try {
			getSite().getService(IHandlerService.class).executeCommand(PRACTICE, null);
		} catch (CommandException e) {
			MessageDialog.openError(getSite().getShell(), getPartName(), e.getMessage());
		}
	}

	@Override
	public void setFocus() {
		matrix.control().setFocus();
	}

	@Override
	public void dispose() {
		leave.run();
		follow(null);
		super.dispose();
	}
}
