package org.clusterwright.remote.ui.changes;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import org.clusterwright.apply.ClusterChanges.Consent;
import org.clusterwright.apply.desk.ChangeDesk;
import org.clusterwright.apply.desk.PlanReport;
import org.clusterwright.apply.drift.Adoption;
import org.clusterwright.apply.drift.Drift;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.core.diagram.LiveState;
import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.remote.LinkState;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.remote.ui.practice.Practice;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.status.live.LiveNode;
import org.clusterwright.status.live.Place;
import org.clusterwright.ui.DesignServices;
import org.clusterwright.ui.design.Baselines;
import org.clusterwright.ui.design.EditedDesign;
import org.clusterwright.ui.design.OpenDesign;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.runtime.ILog;
import org.eclipse.core.runtime.ListenerList;
import org.eclipse.jface.text.IDocument;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Display;
import org.eclipse.ui.PlatformUI;

/**
 * The plan, the latest apply, the drift and the history of one cluster. SITE and PRACTICE each have their own, so a
 * plan never reaches the other place. One piece of work runs at a time. For the UI thread.
 */
public final class Changes {
	private static final Map<LiveCluster, Changes> ALL = new HashMap<>();

	@FunctionalInterface
	private interface Work<T> {
		T with(ChangeDesk desk) throws IOException;
	}

	private final LiveCluster cluster;
	private final Display display = Display.getCurrent();
	private final ListenerList<Runnable> listeners = new ListenerList<>();
	private final AtomicBoolean isUpdatePending = new AtomicBoolean();
	private final DesktopLogin ownLogin;
	private Shells.Login login;
	private Thread worker;
	private String activity = "";
	private boolean isInterrupted;
	private int runningActions;
	private Map<String, String> secrets = Map.of();
	private Optional<Path> folder = Optional.empty();
	private Reading<PlanReport> plan = Reading.none();
	private Reading<Drift> drift = Reading.none();
	private Reading<List<JournalEntry>> history = Reading.none();
	private Optional<ApplyRun> run = Optional.empty();
	private Optional<Rehearsal> rehearsal = Optional.empty();

	private Changes(LiveCluster cluster) {
		this.cluster = cluster;
		ownLogin = new DesktopLogin(cluster);
		login = ownLogin;
		cluster.addListener(() -> {
			if (!isConnected()) {
				ownLogin.forget();
			}
		});
	}

	public static Changes of(LiveCluster cluster) {
		if (ALL.isEmpty()) {
			PlatformUI.getWorkbench().addWorkbenchListener(new ApplyExit());
		}
		return ALL.computeIfAbsent(cluster, Changes::new);
	}

	static List<Changes> all() {
		return List.copyOf(ALL.values());
	}

	/** Reaches the nodes in another way than over SSH. */
	public void use(Shells.Login other) {
		login = other;
	}

	/** A node's shell for questions that are asked again and again. For any thread. */
	public NodeShell watchingShell(String node) throws IOException {
		return ownLogin.watching(cluster.node(node).orElseThrow(() -> new IOException(node + " has left the design")));
	}

	/** For any thread. */
	public void forgetSudoPassword() {
		ownLogin.forget();
	}

	public void addListener(Runnable changed) {
		listeners.add(changed);
	}

	public void removeListener(Runnable changed) {
		listeners.remove(changed);
	}

	/** Adds to a diagram's live state the services that the plan, or the running apply, interrupts. */
	public LiveState mark(LiveState reported, OpenDesign design) {
		return run.filter(ApplyRun::isRunning).map(ApplyRun::report)
				.or(() -> plan.value().filter(report -> textOf(design).filter(report::isCurrent).isPresent()))
				.map(report -> report.affected().over(reported)).orElse(reported);
	}

	/** Empty until the design has been read. */
	public static Optional<String> textOf(OpenDesign design) {
		// A snapshot lags a moment behind the keyboard.
		return design.edited().map(EditedDesign::document).map(IDocument::get).or(() -> design.session()
				.flatMap(ClusterSession::current).map(snapshot -> snapshot.design().text()));
	}

	LiveCluster cluster() {
		return cluster;
	}

	boolean isConnected() {
		return cluster.nodes().stream().anyMatch(LiveNode::isWanted);
	}

	Reading<PlanReport> plan() {
		return plan;
	}

	Reading<Drift> drift() {
		return drift;
	}

	Reading<List<JournalEntry>> history() {
		return history;
	}

	Optional<ApplyRun> run() {
		return run;
	}

	/** At SITE the latest rehearsal of its plan; at PRACTICE the one that runs or has just run there. */
	Optional<Rehearsal> rehearsal() {
		return rehearsal;
	}

	/** The new values that plans include until one is applied. */
	Map<String, String> secrets() {
		return secrets;
	}

	/** The collected folder that plans and applies use. */
	Optional<Path> folder() {
		return folder;
	}

	/** A plan is only good for the folder that it was made with, so this plans again. */
	void useFolder(Optional<Path> collected, String text) {
		folder = collected;
		Optional<PlanReport> shown = plan.value().filter(report -> report.isCurrent(text));
		if (shown.isPresent()) {
			planAgain(shown.get(), secrets, shown.get().without(), () -> { });
		} else {
			makePlan(text);
		}
	}

	boolean isBusy() {
		return worker != null || isBooting();
	}

	boolean isApplying() {
		return run.filter(ApplyRun::isRunning).isPresent();
	}

	/** Notes that an operator's action or job runs, until the result is called. */
	public Runnable beginAction() {
		runningActions++;
		return () -> {
			runningActions--;
			history = Reading.none();
			changed();
		};
	}

	boolean isChangingCluster() {
		return isApplying() || runningActions > 0;
	}

	private boolean isBooting() {
		return cluster.place() == Place.PRACTICE && rehearsal.filter(Rehearsal::isBooting).isPresent();
	}

	/** What it is busy with; empty if nothing. */
	String activity() {
		return isBooting() ? Messages.busyBooting : activity;
	}

	boolean canCancel() {
		return isBusy() && !isInterrupted;
	}

	/** An apply stops after its step, and at once the second time. Other work stops at once. */
	void cancel() {
		if (isBooting()) {
			rehearsal.orElseThrow().cancelBoot();
		} else if (isApplying() && !run.orElseThrow().isCancelled()) {
			run.orElseThrow().cancelAfterStep();
		} else if (canCancel()) {
			isInterrupted = true;
			worker.interrupt();
		}
		changed();
	}

	void makePlan(String text) {
		makePlan(text, secrets, 0, () -> { });
	}

	/** @param rollback the number of the journal entry that the text is from, or 0 */
	void makePlan(String text, Map<String, String> values, int rollback, Runnable then) {
		Map<String, String> given = Map.copyOf(values);
		secrets = given;
		plan(text, desk -> desk.plan(text, given, rollback), then);
	}

	/** Plans toward the same design once more. Only this keeps what a plan goes without. */
	void planAgain(PlanReport report, Map<String, String> values, List<String> without, Runnable then) {
		Map<String, String> given = Map.copyOf(values);
		secrets = given;
		plan(report.text(), desk -> desk.planAgain(report, given, without, report.leftFiles(), report.skipped()), then);
	}

	void planLeavingFiles(PlanReport report, List<String> paths) {
		Map<String, String> given = Map.copyOf(secrets());
		plan(report.text(), desk -> desk.planAgain(report, given, report.without(), paths, report.skipped()),
				() -> { });
	}

	void planSkipping(PlanReport report, Skip skip) {
		Set<Skip> skipped = EnumSet.of(skip);
		skipped.addAll(report.skipped());
		Map<String, String> given = Map.copyOf(secrets());
		plan(report.text(), desk -> desk.planAgain(report, given, report.without(), report.leftFiles(), skipped),
				() -> { });
	}

	void planRollback(String text, int entry) {
		secrets = Map.of();
		plan(text, desk -> desk.planRollback(text, entry), () -> { });
	}

	void planRestore(String text, Path file, String passphrase) {
		secrets = Map.of();
		plan(text, desk -> desk.planRestore(text, file, passphrase), () -> { });
	}

	void backUp(String text, Path file, String passphrase, Consumer<Reading<List<String>>> then) {
		// The caller's dialog must not keep the view from showing that the work has ended.
		start(Messages.busyBackup, text, desk -> desk.backUp(text, file, passphrase),
				result -> display.asyncExec(() -> then.accept(result)));
	}

	/** Plans again afterward, since the lock's holder may have changed the cluster. */
	void breakLock(PlanReport report) {
		String id = report.lock().orElseThrow().id();
		Map<String, String> given = secrets;
		plan(report.text(), desk -> {
			desk.breakLock(report.text(), id);
			return desk.planAgain(report, given, report.without(), report.leftFiles(), report.skipped());
		}, () -> { });
	}

	private void plan(String text, Work<PlanReport> work, Runnable then) {
		plan = Reading.none();
		rehearsal = rehearsal.filter(last -> cluster.place() == Place.SITE || !last.isOver());
		start(Messages.busyPlanning, text, work, result -> {
			plan = result;
			if (result.value().filter(report -> !report.proposal().state().unreachable().isEmpty()).isPresent()) {
				ownLogin.forget();
			}
			// The diagram marks the affected services in its live state.
			result.value().ifPresent(_ -> connect());
			then.run();
		});
	}

	/** The caller has the user's consent to all that the plan does. */
	void apply(PlanReport report, Runnable then) {
		ApplyRun started = new ApplyRun(report, this::changedLater);
		run = Optional.of(started);
		plan = Reading.none();
		drift = Reading.none();
		history = Reading.none();
		Set<Consent> consents = Consent.neededFor(report.plan());
		Optional<Practice> practice = LiveClusters.practice(cluster);
		practice.ifPresent(running -> running.setApplying(true));
		IFile design = LiveClusters.design(cluster);
		Baselines.applying(design);
		start(Messages.busyApplying, report.text(), desk -> desk.apply(report, consents, started), result -> {
			started.end(result);
			practice.ifPresent(running -> running.setApplying(false));
			if (started.hasSucceeded()) {
				if (cluster.place() != Place.PRACTICE) {
					Baselines.applied(design, report.text());
				}
				secrets = Map.of();
				// The change may have added a node.
				connect();
				report.proposal().state().nodes().forEach(node -> cluster.dismiss(node.name()));
				if (cluster.place() == Place.PRACTICE) {
					// Planning boots a new node, which may have been renamed or removed before it ever joined.
					cluster.nodes().forEach(node -> cluster.dismiss(node.name()));
				}
			}
			then.run();
		});
	}

	private void connect() {
		if (login == ownLogin) {
			// A practice node that the design adds has failed to connect if it was tried before it existed.
			cluster.nodes().stream().filter(node -> node.isInDesign() && (!node.isWanted()
					|| cluster.place() == Place.PRACTICE && node.state() instanceof LinkState.Failed))
					.forEach(LiveNode::connect);
		}
	}

	void checkDrift(String text) {
		drift = Reading.none();
		start(Messages.busyDrift, text, desk -> desk.drift(text), result -> drift = result);
	}

	void adopt(String text, List<Drift.Item> items, Consumer<Reading<Adoption>> then) {
		start(Messages.busyAdopting, text, desk -> desk.adopt(text, items), then);
	}

	void readHistory(String text) {
		history = Reading.none();
		start(Messages.busyHistory, text, desk -> desk.history(text), result -> history = result);
	}

	void setRehearsal(Rehearsal next) {
		rehearsal = Optional.of(next);
		if (cluster.place() == Place.PRACTICE) {
			// All of this was about the practice cluster that is being replaced.
			plan = Reading.none();
			drift = Reading.none();
			history = Reading.none();
			run = Optional.empty();
		}
		changed();
	}

	private <T> void start(String what, String text, Work<T> work, Consumer<Reading<T>> done) {
		if (worker != null) {
			throw new IllegalStateException("still busy: " + activity);
		}
		ChangeDesk desk = desk();
		activity = what;
		// Canceling interrupts the thread, so it is not one of the job pool's.
		worker = Thread.ofPlatform().daemon().name("changes").start(() -> {
			Reading<T> result = attempt(desk, text, work);
			if (!display.isDisposed()) {
				display.asyncExec(() -> finish(result, done));
			}
		});
		changed();
	}

	private <T> void finish(Reading<T> result, Consumer<Reading<T>> done) {
		worker = null;
		activity = "";
		isInterrupted = false;
		done.accept(result);
		changed();
	}

	private <T> Reading<T> attempt(ChangeDesk desk, String text, Work<T> work) {
		String failure;
		try {
			return new Reading<>(Optional.of(work.with(desk)), Optional.empty(), text);
		} catch (InterruptedIOException e) {
			failure = Messages.canceled;
		} catch (IOException e) {
			failure = IoMessages.of(e);
		} catch (RuntimeException e) {
			ILog.of(Changes.class).error(e.toString(), e);
			failure = NLS.bind(Messages.internalError, e.getClass().getSimpleName());
		}
		// The password may have been wrong.
		ownLogin.forget();
		return new Reading<>(Optional.empty(), Optional.of(failure), text);
	}

	/** The design's own practice cluster may run on another stack than the design names. */
	public ChangeDesk desk() {
		Optional<StackName> stack = LiveClusters.practice(cluster).flatMap(Practice::running)
				.map(running -> running.cluster().plan().stack());
		return new ChangeDesk(() -> stack.map(DesignServices.language()::on).orElseGet(DesignServices::language),
				login, cluster.place(), stack.map(_ -> LiveClusters.design(cluster).getLocation().toPath()),
				folder);
	}

	void changed() {
		listeners.forEach(Runnable::run);
	}

	/** For any thread. A flood of log lines leads to one update at a time. */
	private void changedLater() {
		if (!display.isDisposed() && isUpdatePending.compareAndSet(false, true)) {
			display.asyncExec(() -> {
				isUpdatePending.set(false);
				changed();
			});
		}
	}
}
