package org.clusterwright.remote.ui.resources;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.desk.ChangeDesk;
import org.clusterwright.apply.desk.DesktopAdvice;
import org.clusterwright.apply.drill.DrillReport;
import org.clusterwright.apply.operate.ActionPlan;
import org.clusterwright.apply.operate.ActionResult;
import org.clusterwright.apply.operate.Request;
import org.clusterwright.apply.state.Lock;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.remote.ui.changes.Changes;
import org.clusterwright.remote.ui.changes.Obstacles;
import org.clusterwright.remote.ui.changes.StyledLines;
import org.clusterwright.remote.ui.changes.Widgets;
import org.clusterwright.remote.ui.cluster.PlaceBadge;
import org.clusterwright.remote.ui.cluster.Places;
import org.clusterwright.remote.ui.resources.FollowedResources.Reading;
import org.clusterwright.ui.ButtonOrder;
import org.eclipse.core.runtime.ILog;
import org.eclipse.jface.dialogs.Dialog;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.layout.RowLayoutFactory;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.program.Program;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.ProgressBar;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Text;

/**
 * Shows an action's commands and predicted effect, runs it, and shows what was read back. It is not modal, so that
 * the list and the logs can be watched meanwhile.
 */
final class ActionDialog extends Dialog {
	private static final int COLUMNS = 96;
	private static final int LINES = 17;
	private static final int MARGIN = 12;
	private static final int BREAK_LOCK_ID = IDialogConstants.CLIENT_ID;

	@FunctionalInterface
	private interface Work<T> {
		T run() throws IOException;
	}

	private final Changes changes;
	private final ChangeDesk desk;
	private final String designText;
	private final Reading reading;
	private final Runnable ended;
	private final Display display = Display.getCurrent();
	private final Request request;
	private Runnable started = () -> { };
	private Runnable failed = () -> { };
	private Label title;
	private ActionChoices choices;
	private StyledText details;
	private Composite cures;
	private Label prompt;
	private Text name;
	private ProgressBar progress;
	/** Null unless a prediction is shown that has not been run. */
	private ActionPlan plan;
	/** Null while nothing is under way. */
	private Thread worker;
	private boolean isRunning;
	private Set<Skip> offeredSkips = Set.of();
	/** Empty for a cluster that is open without a design's file. */
	private Optional<Path> designFolder = Optional.empty();
	/** Of the drill that has just ended. */
	private volatile Optional<ChangeDesk.Report> report = Optional.empty();
	private volatile Set<Skip> skipped = Set.of();
	private volatile boolean stopsAfterStep;

	ActionDialog(Shell parent, Changes changes, String designText, Reading reading, Request request, Runnable ended) {
		super(parent);
		this.changes = changes;
		this.designText = designText;
		this.reading = reading;
		this.request = request;
		this.ended = ended;
		desk = changes.desk();
		setShellStyle(SWT.DIALOG_TRIM | SWT.RESIZE | SWT.MODELESS);
		setBlockOnOpen(false);
	}

	/** The first is called when the user lets the action run, and the second if it is then refused or fails. */
	ActionDialog telling(Runnable whenStarted, Runnable whenFailed) {
		started = whenStarted;
		failed = whenFailed;
		return this;
	}

	/** A drill writes its report there, and not in the user's home folder. */
	ActionDialog reportingTo(Optional<Path> folder) {
		designFolder = folder;
		return this;
	}

	@Override
	protected void configureShell(Shell shell) {
		super.configureShell(shell);
		shell.setText(Places.name(desk.place()) + " " + VisibleText.of(reading.design().name()));
	}

	/** At the right edge, since the list is on the left. */
	@Override
	protected Point getInitialLocation(Point size) {
		Rectangle window = getParentShell().getBounds();
		return new Point(window.x + Math.max(0, window.width - size.x - MARGIN), super.getInitialLocation(size).y);
	}

	@Override
	protected Control createDialogArea(Composite parent) {
		Composite area = (Composite) super.createDialogArea(parent);
		Composite header = new Composite(area, SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(header);
		GridLayoutFactory.fillDefaults().numColumns(2).applyTo(header);
		new PlaceBadge(header).show(desk.place());
		title = new Label(header, SWT.WRAP);
		title.setFont(JFaceResources.getFontRegistry().getBold(JFaceResources.DIALOG_FONT));
		GridDataFactory.fillDefaults().grab(true, false).hint(convertWidthInCharsToPixels(COLUMNS / 2), SWT.DEFAULT)
				.applyTo(title);
		choices = new ActionChoices(area, reading, request, this::predict, this::dropPrediction);
		details = StyledLines.createText(area, "action.details", Messages.details);
		GridDataFactory.fillDefaults().grab(true, true)
				.hint(convertWidthInCharsToPixels(COLUMNS), convertHeightInCharsToPixels(LINES)).applyTo(details);
		details.addTraverseListener(e -> e.doit |= e.detail == SWT.TRAVERSE_TAB_NEXT);
		cures = new Composite(area, SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, false).hint(convertWidthInCharsToPixels(COLUMNS), SWT.DEFAULT)
				.applyTo(cures);
		RowLayoutFactory.fillDefaults().wrap(true).applyTo(cures);
		prompt = new Label(area, SWT.WRAP);
		GridDataFactory.fillDefaults().grab(true, false).hint(convertWidthInCharsToPixels(COLUMNS), SWT.DEFAULT)
				.applyTo(prompt);
		name = new Text(area, SWT.BORDER);
		name.setData("org.clusterwright.id", "action.name");
		GridDataFactory.fillDefaults().grab(true, false).applyTo(name);
		name.addModifyListener(_ -> updateControls());
		progress = new ProgressBar(area, SWT.INDETERMINATE);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(progress);
		return area;
	}

	/** Enter alone never runs the action. */
	@Override
	protected void createButtonsForButtonBar(Composite parent) {
		createButton(parent, BREAK_LOCK_ID, Messages.breakLock, false);
		createButton(parent, IDialogConstants.RETRY_ID, Messages.retry, false);
		createButton(parent, IDialogConstants.OK_ID, ActionLabels.verb(request), false)
				.setData("org.clusterwright.id", "action.run");
		createButton(parent, IDialogConstants.CANCEL_ID, IDialogConstants.CANCEL_LABEL, false);
		predict();
	}

	@Override
	protected void initializeBounds() {
		super.initializeBounds();
		ButtonOrder.placeCancel(getButton(IDialogConstants.CANCEL_ID));
	}

	@Override
	public int open() {
		int code = super.open();
		if (!choices.setFocus()) {
			getButton(IDialogConstants.CANCEL_ID).setFocus();
		}
		return code;
	}

	@Override
	protected void buttonPressed(int id) {
		if (id == IDialogConstants.RETRY_ID) {
			predict();
		} else if (id == IDialogConstants.CANCEL_ID) {
			close();
		} else if (id == BREAK_LOCK_ID) {
			breakLock(plan.lock().orElseThrow());
		} else if (canRun()) {
			run(plan);
		}
	}

	/** A running action is canceled, and the dialog stays to say what became of it. */
	@Override
	public boolean close() {
		if (isRunning) {
			Button cancel = getButton(IDialogConstants.CANCEL_ID);
			if (request.kind().isJob() && !stopsAfterStep) {
				stopsAfterStep = true;
				cancel.setText(Messages.cancelNow);
				prompt.setText(Messages.cancelingAfterStep);
			} else if (cancel.getEnabled()) {
				// A second interrupt would break off the deleting of the constraint.
				cancel.setEnabled(false);
				prompt.setText(Messages.canceling);
				worker.interrupt();
			}
			return false;
		}
		if (worker != null) {
			worker.interrupt();
		}
		return super.close();
	}

	private boolean needsName() {
		return plan != null && plan.canRun() && plan.nameToType().isPresent();
	}

	private boolean canRun() {
		return plan != null && plan.canRun() && plan.nameToType().map(name.getText().strip()::equals).orElse(true);
	}

	private void updateControls() {
		getButton(IDialogConstants.OK_ID).setEnabled(canRun());
		getButton(IDialogConstants.RETRY_ID).setEnabled(worker == null);
		getButton(BREAK_LOCK_ID).setVisible(plan != null && plan.lock().isPresent() && !plan.canRun());
		choices.setEnabled(!isRunning);
		Widgets.setShown(name, needsName());
		Widgets.setShown(progress, worker != null);
	}

	private void show(StyledLines lines, String words) {
		lines.showIn(details);
		showCures();
		prompt.setText(VisibleText.of(words).replace("&", "&&"));
		prompt.requestLayout();
		updateControls();
	}

	/** Each opens a dialog of its own. This one stays, so that the refused action can be tried again. */
	private void showCures() {
		List.of(cures.getChildren()).forEach(Control::dispose);
		for (Request cure : DesktopAdvice.actions(plan == null ? List.of() : plan.obstacles())) {
			Widgets.button(cures, "action.cure", VisibleText.of(cure.title()).replace("&", "&&") + "...",
					() -> new ActionDialog(getParentShell(), changes, designText, reading, cure, ended)
							.reportingTo(designFolder).open());
		}
		for (Skip skip : offeredSkips) {
			String label = switch (skip) {
				case CLIENTS -> Messages.skipClients;
				case REPLICAS -> Messages.skipReplicas;
				default -> Messages.skipReadiness;
			};
			Widgets.button(cures, "action.skip", label, () -> {
				skipped = Stream.concat(skipped.stream(), Stream.of(skip)).collect(Collectors.toSet());
				predict();
			});
		}
		report.map(written -> written.page().toString()).ifPresent(page -> Widgets.button(cures, "action.report",
				Messages.openReport, () -> {
					if (!Program.launch(page)) {
						MessageDialog.openInformation(getShell(), Messages.openReport,
								NLS.bind(Messages.noBrowser, page));
					}
				}));
		Widgets.setShown(cures, cures.getChildren().length > 0);
		cures.getParent().layout(true, true);
	}

	private void showTitle(Request shown) {
		title.setText(VisibleText.of(shown.title()).replace("&", "&&"));
		title.requestLayout();
	}

	private void dropPrediction() {
		if (worker != null) {
			worker.interrupt();
		}
		worker = null;
		plan = null;
		offeredSkips = Set.of();
		report = Optional.empty();
		show(new StyledLines(), Messages.commandChanged);
	}

	private void predict() {
		predict(planning());
	}

	/** It reads the fields now, and the folder of updates only when it runs in the background. */
	private Work<ActionPlan> planning() {
		Request asked = choices.request();
		Optional<Path> updates = choices.updates();
		return () -> {
			if (updates.isPresent() && !asked.command().isEmpty()) {
				throw new IOException(Messages.commandOrUpdates);
			}
			return desk.planAction(designText,
					updates.isEmpty() ? asked : desk.withUpdates(designText, asked, updates.get()), skipped);
		};
	}

	private void breakLock(Lock lock) {
		Work<ActionPlan> planning = planning();
		if (Obstacles.confirmsBreaking(getShell(), desk.place(), reading.design().name(), lock)) {
			predict(() -> {
				desk.breakLock(designText, lock.id());
				return planning.run();
			});
		}
	}

	private void predict(Work<ActionPlan> planning) {
		dropPrediction();
		showTitle(choices.request());
		start(planning, this::showPlan);
		name.setText("");
		getButton(IDialogConstants.CANCEL_ID).setText(IDialogConstants.CANCEL_LABEL);
		show(new StyledLines(), Messages.predicting);
	}

	private void showPlan(ActionPlan next) {
		plan = next;
		offeredSkips = DesktopAdvice.offeredSkips(next.obstacles());
		showTitle(next.request());
		StyledLines lines = new StyledLines();
		next.obstacles().forEach(lines::error);
		section(lines, Messages.headingCaution, next.warnings(), lines::warning);
		section(lines, Messages.headingFacts, next.facts(), lines::plain);
		section(lines, Messages.headingEffect, next.outline(), lines::plain);
		section(lines, Messages.headingCommands, next.distinctCommands(), lines::code);
		String typeName = next.confirmsFencing() ? Messages.typeNameOff : next.destroysData() ? Messages.typeNameData
				: next.startsAlone() ? Messages.typeNameAlone : Messages.typeNameOutage;
		show(lines, !next.obstacles().isEmpty() ? Messages.refused : !next.canRun() ? Messages.nothingToDo
				: next.nameToType().map(wanted -> NLS.bind(typeName, wanted)).orElse(Messages.ready));
		if (needsName()) {
			name.setFocus();
		}
	}

	private static void section(StyledLines lines, String heading, List<String> texts, Consumer<String> add) {
		if (!texts.isEmpty()) {
			lines.heading(heading);
			texts.forEach(add);
		}
	}

	private void run(ActionPlan shown) {
		plan = null;
		isRunning = true;
		StyledLines log = new StyledLines();
		section(log, Messages.headingEffect, shown.effects(), log::plain);
		log.heading(Messages.headingCommands);
		stopsAfterStep = false;
		Runnable endAction = changes.beginAction();
		Path reportFolder = designFolder.orElse(Path.of(System.getProperty("user.home")));
		started.run();
		start(() -> {
			boolean isOk = false;
			try {
				if (shown.request().kind() == Request.Kind.DRILL) {
					DrillReport.prepare(reportFolder);
				}
				ActionResult result = desk.runAction(designText, shown, skipped,
						line -> later(() -> showLine(log, line)), () -> stopsAfterStep);
				isOk = result.isOk();
				if (result.drill().isPresent()) {
					report = Optional.of(desk.writeReport(designText, designFolder.isPresent(), result.drill().get(),
							reportFolder));
				}
				return result;
			} finally {
				if (!display.isDisposed()) {
					display.asyncExec(endAction);
					if (!isOk) {
						display.asyncExec(failed);
					}
				}
			}
		}, result -> showResult(log, result));
		getButton(IDialogConstants.CANCEL_ID).setFocus();
		show(log, Messages.running);
		details.setTopIndex(details.getLineCount());
	}

	private void showLine(StyledLines log, String line) {
		log.appendCode(line, details);
		// A job indents all but the headings of its steps.
		if (request.kind().isJob() && !stopsAfterStep && !line.startsWith(" ")) {
			prompt.setText(VisibleText.of(line).replace("&", "&&"));
		}
	}

	private void showResult(StyledLines log, ActionResult result) {
		offeredSkips = DesktopAdvice.offeredSkips(result.problems());
		section(log, Messages.headingFound, result.found(), log::plain);
		result.problems().stream().map(StyledLines::asSentence).forEach(log::error);
		boolean canResume = request.kind().isJob() && request.kind() != Request.Kind.CRASH;
		report.ifPresent(written -> {
			section(log, Messages.headingOpen, written.gaps(), log::warning);
			log.plain(written.summary());
		});
		show(log, report.map(ChangeDesk.Report::summary)
				.orElse(result.isOk() ? Messages.done : canResume ? Messages.resume : Messages.failed));
		details.setTopIndex(details.getLineCount());
		Button close = getButton(IDialogConstants.CANCEL_ID);
		close.setText(IDialogConstants.CLOSE_LABEL);
		close.setFocus();
		ended.run();
	}

	private <T> void start(Work<T> work, Consumer<T> done) {
		// Canceling interrupts the thread, so it is not one of the job pool's.
		worker = Thread.ofPlatform().daemon().name("action").start(() -> {
			Thread own = Thread.currentThread();
			Runnable outcome = attempt(work, done);
			later(() -> {
				if (worker == own) {
					worker = null;
					isRunning = false;
					getButton(IDialogConstants.CANCEL_ID).setEnabled(true);
					outcome.run();
				}
			});
		});
	}

	private <T> Runnable attempt(Work<T> work, Consumer<T> done) {
		String failure;
		try {
			T result = work.run();
			return () -> done.accept(result);
		} catch (InterruptedIOException e) {
			failure = Messages.canceled;
		} catch (IOException e) {
			failure = String.valueOf(e.getMessage());
			changes.forgetSudoPassword();
		} catch (RuntimeException e) {
			ILog.of(ActionDialog.class).error(e.toString(), e);
			failure = NLS.bind(Messages.internalError, e.getClass().getSimpleName());
		}
		StyledLines lines = new StyledLines().sentence(failure);
		return () -> show(lines, Messages.refused);
	}

	private void later(Runnable update) {
		if (!display.isDisposed()) {
			display.asyncExec(() -> {
				if (!details.isDisposed()) {
					update.run();
				}
			});
		}
	}
}
