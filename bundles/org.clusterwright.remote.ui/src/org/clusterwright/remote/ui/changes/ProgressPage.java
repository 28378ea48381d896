package org.clusterwright.remote.ui.changes;

import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.desk.PlanReport;
import org.clusterwright.apply.step.Step;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.status.live.Place;
import org.clusterwright.ui.Icons;
import org.clusterwright.ui.WrappedCells;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Table;

/** The steps and the live log of the latest apply, and what to do after it. */
final class ProgressPage extends ChangesPage {
	private final Button planAgain;
	private final Button rollBack;
	private final Button showSite;
	private final Table steps;
	private final StyledText log;
	private ApplyRun shown;
	private long nextLine;
	private int stepsStarted;

	ProgressPage(ChangesView view, Composite tabs, Composite buttonArea) {
		super(view, tabs, buttonArea, "changes.progress");
		planAgain = Widgets.button(buttons, "changes.planAgain", Messages.buttonPlanAgain, this::planAgain);
		rollBack = Widgets.button(buttons, "changes.showHistory", Messages.buttonShowHistory, view::showHistory);
		showSite = Widgets.button(buttons, "changes.showSite", Messages.buttonShowSite, () -> {
			LiveClusters.show(view.getSite().getWorkbenchWindow(), view.changes().rehearsal().orElseThrow().site());
			view.showPlan();
		});
		steps = Widgets.table(body, SWT.SINGLE, new Widgets.Column(Messages.columnStep, 20, 1),
				new Widgets.Column(Messages.columnState, 12, 0));
		Widgets.identify(steps, "changes.progress.steps", Messages.nameSteps);
		// The explanation of a failure takes room from the table, and must not hide the failed step.
		steps.addListener(SWT.Resize, _ -> steps.showSelection());
		log = StyledLines.createText(body, "changes.log", Messages.nameLog);
		log.setFont(JFaceResources.getTextFont());
		log.addListener(SWT.Resize, _ -> log.showSelection());
		body.setWeights(9, 11);
	}

	/** After a rollback or a restore that has failed, the rest of it is wanted, and not the user's design. */
	private void planAgain() {
		PlanReport report = shown.report();
		if (report.isOfUsersDesign()) {
			view.plan();
		} else {
			view.changes().planAgain(report, view.changes().secrets(), report.without(), () -> { });
			view.showPlan();
		}
	}

	@Override
	void update(Changes changes, String designText) {
		ApplyRun run = changes.run().orElse(null);
		if (run != shown) {
			turnTo(run);
		}
		Optional<Rehearsal> rehearsal = changes.rehearsal().filter(_ -> changes.cluster().place() == Place.PRACTICE);
		boolean hasFailed = run != null && run.failure().isPresent();
		boolean isOutdated = rehearsal.isEmpty() && run != null && run.hasSucceeded()
				&& !run.report().isCurrent(designText);
		Widgets.setShown(planAgain, hasFailed || isOutdated);
		planAgain.setEnabled(!changes.isBusy());
		Widgets.setShown(rollBack, hasFailed && run.stepsStarted() > 0);
		Widgets.setShown(showSite, rehearsal.filter(Rehearsal::isOver).isPresent());
		StyledLines lines = new StyledLines();
		rehearsal.ifPresent(found -> found.describe(lines));
		if (run != null) {
			updateSteps();
			appendLog();
			if (rehearsal.isEmpty() || run.isRunning()) {
				describe(lines);
			}
			if (isOutdated) {
				lines.warning(Messages.runOutdated);
			}
			run.outcome().ifPresent(outcome -> outcome.warnings().forEach(lines::warning));
		} else if (rehearsal.isEmpty()) {
			lines.plain(Messages.runNone);
		}
		show(lines, run != null && (run.isRunning() || log.getCharCount() > 0));
	}

	private void turnTo(ApplyRun run) {
		shown = run;
		nextLine = 0;
		stepsStarted = 0;
		log.setText("");
		steps.removeAll();
		List<Step> all = run == null ? List.of() : run.report().plan().steps();
		for (int i = 0; i < all.size(); i++) {
			Widgets.row(steps, (i + 1) + ". " + all.get(i).title());
		}
	}

	private void updateSteps() {
		for (int i = 0; i < steps.getItemCount(); i++) {
			String state = state(i);
			if (!WrappedCells.text(steps.getItem(i), 1).equals(state)) {
				steps.getItem(i).setText(1, state);
				steps.getItem(i).setImage(1, state.equals(Messages.stateFailed) ? Icons.of(Severity.ERROR) : null);
			}
		}
		if (stepsStarted != shown.stepsStarted()) {
			stepsStarted = shown.stepsStarted();
			steps.setSelection(stepsStarted - 1);
		}
	}

	private String state(int step) {
		if (step < shown.stepsDone()) {
			return Messages.stateDone;
		}
		if (step >= shown.stepsStarted()) {
			return shown.isRunning() ? Messages.stateWaiting : Messages.stateNotDone;
		}
		return shown.isRunning() ? Messages.stateRunning
				: shown.endedByCancel() ? Messages.stateCanceled : Messages.stateFailed;
	}

	/** Follows the end of the log, unless the user has put the cursor elsewhere. */
	private void appendLog() {
		ApplyRun.Lines added = shown.linesFrom(nextLine);
		nextLine = added.next();
		if (added.lines().isEmpty()) {
			return;
		}
		boolean isFollowing = log.getCaretOffset() == log.getCharCount();
		log.append((log.getCharCount() == 0 ? "" : "\n") + String.join("\n", added.lines()));
		if (log.getLineCount() > ApplyRun.MOST_LINES) {
			log.replaceTextRange(0, log.getOffsetAtLine(log.getLineCount() - ApplyRun.MOST_LINES), "");
		}
		if (isFollowing) {
			log.setSelection(log.getCharCount());
		}
	}

	private void describe(StyledLines lines) {
		int total = steps.getItemCount();
		if (shown.isRunning()) {
			lines.heading(shown.stepsStarted() == 0 ? Messages.runStarting
					: shown.stepsDone() == total ? Messages.runVerifying : shown.heading());
			if (shown.isCancelled()) {
				lines.warning(view.changes().canCancel() ? Messages.runCanceling : Messages.runStopping);
			}
		} else if (shown.hasSucceeded()) {
			int entry = shown.outcome().orElseThrow().entry().number();
			int rollback = shown.report().rollback();
			if (shown.outcome().orElseThrow().isRestartPending()) {
				lines.warning(NLS.bind(Messages.runRestartPending, entry));
			} else {
				lines.good(NLS.bind(rollback > 0 ? Messages.runRolledBack : Messages.runDone, entry, rollback));
			}
		} else {
			describeFailure(lines, total);
		}
	}

	private void describeFailure(StyledLines lines, int total) {
		boolean hasStarted = shown.stepsStarted() > 0;
		if (shown.endedByCancel()) {
			lines.warning(Messages.runCanceled);
		} else {
			lines.error(hasStarted ? Messages.runFailed : Messages.runRefused);
		}
		if (shown.outcome().map(outcome -> outcome.isResumable()).orElse(true)) {
			String advice = shown.outcome().filter(outcome -> outcome.entry().rollback() > 0).isPresent()
					? Messages.runAdviceRollback : Messages.runAdvice;
			if (shown.report().backup().isPresent()) {
				advice = Messages.runAdviceRestore;
			}
			lines.plain(hasStarted ? NLS.bind(advice, shown.stepsDone(), total) : Messages.runNoStep);
		}
		if (!shown.endedByCancel()) {
			lines.sentence(shown.failure().orElseThrow());
		}
	}
}
