package org.clusterwright.remote.ui.changes;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.clusterwright.apply.desk.DesktopAdvice;
import org.clusterwright.apply.desk.PlanReport;
import org.clusterwright.apply.nodes.AdvisedOption;
import org.clusterwright.apply.run.ChangeSummary;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.Step;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.text.WordList;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.remote.ui.cluster.ReadOnlyClusters;
import org.clusterwright.status.live.Place;
import org.clusterwright.ui.Icons;
import org.clusterwright.ui.design.EditedDesign;
import org.clusterwright.ui.design.LastWritten;
import org.eclipse.jface.window.Window;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.TableItem;
import org.eclipse.ui.dialogs.ListSelectionDialog;

/** The steps of the plan, and the buttons that act on it. */
final class PlanPage extends ChangesPage {
	private final Button plan;
	private final Button secrets;
	private final Button packages;
	private final Button breakLock;
	private final Button without;
	private final Button leaveFiles;
	private final Map<Skip, Button> skips = new EnumMap<>(Skip.class);
	private final Button rehearse;
	private final Button apply;
	private final Table steps;
	private final StepDetail detail;
	private PlanReport shown;

	PlanPage(ChangesView view, Composite tabs, Composite buttonArea) {
		super(view, tabs, buttonArea, "changes.plan");
		plan = Widgets.button(buttons, "changes.plan", Messages.buttonPlan, view::plan);
		secrets = Widgets.button(buttons, "changes.secrets", Messages.buttonSecrets,
				() -> askForSecrets(view.changes(), shown, false));
		packages = Widgets.button(buttons, "changes.packages", Messages.buttonPackages, this::chooseFolder);
		breakLock = Widgets.button(buttons, "changes.breakLock", Messages.buttonBreakLock, this::breakLock);
		without = Widgets.button(buttons, "changes.without", Messages.buttonWithout, this::goWithout);
		leaveFiles = Widgets.button(buttons, "changes.leaveFiles", Messages.buttonLeaveFiles, this::leaveFiles);
		addSkip(Skip.READINESS, "changes.skipReadiness", Messages.buttonSkipReadiness);
		addSkip(Skip.CLIENTS, "changes.skipClients", Messages.buttonSkipClients);
		addSkip(Skip.REPLICAS, "changes.skipReplicas", Messages.buttonSkipReplicas);
		rehearse = Widgets.button(buttons, "changes.rehearse", Messages.buttonRehearse, () -> Rehearsal
				.begin(view.getSite().getWorkbenchWindow(), view.changes(), shown, view::showProgress));
		apply = Widgets.button(buttons, "changes.apply", Messages.buttonApply, this::apply);
		steps = Widgets.table(body, SWT.SINGLE, new Widgets.Column(Messages.columnStep, 20, 2),
				new Widgets.Column(Messages.columnEffect, 14, 1));
		Widgets.identify(steps, "changes.steps", Messages.nameSteps);
		steps.addListener(SWT.Selection, _ -> showStep());
		detail = new StepDetail(body, this::openLine);
		// The lines of a diff are longer and more than those of the steps.
		body.setWeights(2, 3);
		steps.addListener(SWT.DefaultSelection, _ -> detail.openSelectedLine());
	}

	@Override
	void update(Changes changes, String designText) {
		Optional<PlanReport> report = changes.plan().value();
		if (report.orElse(null) != shown) {
			shown = report.orElse(null);
			fillSteps();
		}
		boolean isIdle = !changes.isBusy();
		boolean isCurrent = isIdle && shown != null && shown.isCurrent(designText);
		boolean isLocked = report.flatMap(PlanReport::lock).isPresent();
		plan.setEnabled(isIdle);
		secrets.setEnabled(isCurrent && !shown.secretNames().isEmpty());
		Widgets.setShown(packages, changes.cluster().place() == Place.SITE);
		packages.setEnabled(isIdle);
		Widgets.setShown(breakLock, isLocked);
		breakLock.setEnabled(isIdle);
		// A dead fence device shows only when an apply asks it.
		Widgets.setShown(without, shown != null && (!shown.without().isEmpty()
				|| shown.plan().obstacles().stream().anyMatch(AdvisedOption.WITHOUT::isIn)
				|| changes.run().filter(run -> !run.hasSucceeded()).isPresent()));
		without.setEnabled(isCurrent);
		Widgets.setShown(leaveFiles, shown != null && !shown.leavableFiles().isEmpty());
		leaveFiles.setEnabled(isCurrent);
		Set<Skip> offered = offeredSkips(changes);
		skips.forEach((skip, button) -> {
			Widgets.setShown(button, offered.contains(skip));
			button.setEnabled(isCurrent);
		});
		Widgets.setShown(apply, !isLocked);
		apply.setEnabled(isCurrent && shown.canApply());
		Widgets.setShown(rehearse, changes.cluster().place() == Place.SITE);
		rehearse.setEnabled(isCurrent && shown.previous().isPresent() && shown.backup().isEmpty()
				&& !shown.plan().steps().isEmpty());
		String invitation = changes.isApplying() ? Messages.planApplying
				: isIdle ? Messages.planInvitation : Messages.waiting;
		show(shown == null ? withoutAnswer(changes.plan(), Messages.planFailed, invitation)
				: describe(changes, designText), steps.getItemCount() > 0);
	}

	private void addSkip(Skip skip, String id, String label) {
		skips.put(skip, Widgets.button(buttons, id, label, () -> view.changes().planSkipping(shown, skip)));
	}

	/** The checks that the plan's obstacles or the last failure advise to skip, and that this plan still makes. */
	private Set<Skip> offeredSkips(Changes changes) {
		if (shown == null) {
			return Set.of();
		}
		Set<Skip> offered = DesktopAdvice.offeredSkips(Stream
				.concat(shown.plan().obstacles().stream(), changes.run().flatMap(ApplyRun::failure).stream()).toList());
		offered.removeAll(shown.skipped());
		return offered;
	}

	private StyledLines describe(Changes changes, String designText) {
		StyledLines lines = new StyledLines();
		ChangePlan change = shown.plan();
		if (!shown.isCurrent(designText)) {
			lines.warning(Messages.planOutdated);
		}
		change.practiceWarning().ifPresent(lines::warning);
		shown.lock().ifPresent(lock -> lines.error(Obstacles.holder(lock)));
		if (shown.rollback() > 0) {
			lines.heading(NLS.bind(Messages.planRollback, shown.rollback()));
		}
		shown.backup().ifPresent(backup -> lines.heading(NLS.bind(Messages.planRestore, backup)));
		if (!change.steps().isEmpty()) {
			lines.plain(ChangeSummary.of(change) + ".");
			change.review().undone().forEach(work -> lines.warning(work.sentence()));
		}
		if (change.obstacles().isEmpty()) {
			lines.heading(change.summary());
			describeUndo(change, lines);
		} else {
			lines.error(change.summary());
			change.obstacles().forEach(lines::plain);
		}
		if (change.steps().isEmpty() && shown.canApply()) {
			lines.plain(Messages.planUnrecorded);
		}
		changes.rehearsal().filter(rehearsal -> shown.place() == Place.SITE && rehearsal.isOf(shown))
				.ifPresent(rehearsal -> rehearsal.describe(lines));
		shown.unfinished().ifPresent(entry -> lines.plain(NLS.bind(Messages.planUnfinished, new Object[] {
			entry.number(), entry.who(), entry.stepsDone(), entry.steps().size(), HistoryPage.outcome(entry)})));
		if (!shown.missingSecrets().isEmpty()) {
			lines.plain(NLS.bind(Messages.planMissingSecrets, WordList.of(shown.missingSecrets())));
		}
		if (!changes.secrets().isEmpty()) {
			lines.plain(NLS.bind(Messages.planNewSecrets, WordList.of(new TreeSet<>(changes.secrets().keySet()))));
		}
		changes.folder().ifPresent(folder -> lines.plain(NLS.bind(Messages.planFolder, folder)));
		change.holds().forEach(hold -> lines.plain(NLS.bind(Messages.planHold, hold.sentence())));
		change.notes().forEach(lines::plain);
		return lines;
	}

	private static void describeUndo(ChangePlan change, StyledLines lines) {
		if (!change.isReversible()) {
			lines.warning(change.undoSentence());
		} else if (!change.steps().isEmpty()) {
			lines.plain(change.undoSentence());
		}
	}

	private void fillSteps() {
		steps.removeAll();
		List<Step> all = shown == null ? List.of() : shown.plan().steps();
		for (int i = 0; i < all.size(); i++) {
			Step step = all.get(i);
			TableItem item = Widgets.row(steps, (i + 1) + ". " + step.title(), StepDetail.effect(step));
			if (step.isOutage() || step.effect() == Effect.DESTROYS_DATA) {
				item.setImage(1, Icons.of(Severity.ERROR));
			} else if (step.effect().compareTo(Effect.RESTARTS) >= 0) {
				item.setImage(1, Icons.of(Severity.WARNING));
			}
		}
		if (!all.isEmpty()) {
			steps.setSelection(all.stream().map(Step::effect).toList().indexOf(shown.plan().effect()));
			showStep();
		}
	}

	private void showStep() {
		if (steps.getSelectionIndex() >= 0) {
			detail.show(shown.plan().steps().get(steps.getSelectionIndex()));
		}
	}

	private void openLine(int number) {
		if (!view.openLine(shown.text(), number)) {
			view.getViewSite().getActionBars().getStatusLineManager().setMessage(Messages.planLineGone);
		}
	}

	private void breakLock() {
		Changes changes = view.changes();
		PlanReport report = shown;
		if (Obstacles.confirmsBreaking(view.getSite().getShell(), report.place(), report.plan().cluster(),
				report.lock().orElseThrow()) && isStillShown(changes, report)) {
			changes.breakLock(report);
			setFocus();
		}
	}

	private void chooseFolder() {
		Changes changes = view.changes();
		FolderDialog dialog = new FolderDialog(view.getSite().getShell(),
				changes.folder().or(() -> LastWritten.packages(LiveClusters.design(changes.cluster()))));
		if (dialog.open() == Window.OK && !body.isDisposed() && view.changes() == changes && !changes.isBusy()) {
			view.designText().ifPresent(text -> changes.useFolder(dialog.folder(), text));
			setFocus();
		}
	}

	private void leaveFiles() {
		PlanReport report = shown;
		Changes changes = view.changes();
		ListSelectionDialog dialog = ListSelectionDialog.of(report.leavableFiles()).title(Messages.leaveFilesName)
				.message(Messages.leaveFilesAsk).preselect(report.leftFiles().toArray())
				.create(view.getSite().getShell());
		if (dialog.open() == Window.OK) {
			changes.planLeavingFiles(report, Stream.of(dialog.getResult()).map(String.class::cast).toList());
		}
	}

	private void goWithout() {
		Changes changes = view.changes();
		PlanReport report = shown;
		Obstacles.askWithout(view.getSite().getShell(), report.parts(), report.without().isEmpty()
				? List.copyOf(report.proposal().state().unreachable().keySet()) : report.without())
				.filter(_ -> isStillShown(changes, report)).ifPresent(names -> {
					changes.planAgain(report, changes.secrets(), names, () -> { });
					setFocus();
				});
	}

	private void apply() {
		if (shown.missingSecrets().isEmpty()) {
			confirm(view.changes(), shown);
		} else {
			askForSecrets(view.changes(), shown, true);
		}
	}

	/** A new value can change the steps, so it leads to a new plan. */
	private void askForSecrets(Changes changes, PlanReport report, boolean isApplying) {
		SecretsDialog dialog = new SecretsDialog(view.getSite().getShell(), report, changes.secrets(), isApplying);
		if (dialog.open() != Window.OK || !isStillShown(changes, report)) {
			return;
		}
		changes.planAgain(report, dialog.values(), report.without(), () -> changes.plan().value()
				.filter(next -> isApplying && next.canApply() && next.missingSecrets().isEmpty())
				.ifPresent(next -> Display.getCurrent().asyncExec(() -> confirm(changes, next))));
		setFocus();
	}

	private void confirm(Changes changes, PlanReport report) {
		if (!canApply(changes, report) || ReadOnlyClusters.refuses(view.getSite().getPage(), changes.cluster())) {
			return;
		}
		boolean isUnsaved = report.isOfUsersDesign()
				&& view.design().edited().filter(EditedDesign::isTextDirty).isPresent();
		if (new ApplyDialog(view.getSite().getShell(), report, isUnsaved).open() == Window.OK
				&& canApply(changes, report)) {
			changes.apply(report, () -> { });
			view.showProgress();
		}
	}

	private boolean canApply(Changes changes, PlanReport report) {
		return isStillShown(changes, report) && view.designText().filter(report::isCurrent).isPresent();
	}

	/** The design, the place and the plan can all change while a dialog is open. */
	private boolean isStillShown(Changes changes, PlanReport report) {
		return !body.isDisposed() && view.changes() == changes && !changes.isBusy()
				&& changes.plan().value().orElse(null) == report;
	}
}
