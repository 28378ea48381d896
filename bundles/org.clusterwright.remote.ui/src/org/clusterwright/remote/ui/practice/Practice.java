package org.clusterwright.remote.ui.practice;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

import org.clusterwright.core.files.IoMessages;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.practice.Event;
import org.clusterwright.practice.PracticeCluster;
import org.clusterwright.practice.PracticePlan;
import org.clusterwright.practice.PracticeState;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.ui.DesignServices;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.runtime.ILog;
import org.eclipse.core.runtime.IProgressMonitor;
import org.eclipse.core.runtime.IStatus;
import org.eclipse.core.runtime.ListenerList;
import org.eclipse.core.runtime.Status;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.swt.widgets.Display;

/** The practice cluster of one design, whether it was started here or on the command line. For the UI thread. */
public final class Practice {
	private static final Map<IFile, Practice> ALL = new HashMap<>();
	private static final int POLL_MILLIS = 1000;

	/** What it is doing. */
	public sealed interface Phase {
		record Off() implements Phase {
		}

		/** Starting or stopping. */
		record Busy(String step, int percent, boolean cancelable) implements Phase {
		}

		/** {@code planned} is the design that was booted or last applied, perhaps on another stack than it names. */
		record Running(PracticeCluster cluster, PlannedCluster planned, PracticeState state, Optional<Event> last, boolean withoutReplication) implements Phase {
		}
	}

	/** Something done to a running cluster, in the background. */
	interface Change {
		void make(PracticeCluster cluster) throws IOException;
	}

	/** What the status is compared with, and the plan that it was made from. */
	private record Planned(PracticePlan source, PlannedCluster cluster) {
	}

	private final IFile design;
	private final Display display = Display.getCurrent();
	private final ListenerList<Runnable> listeners = new ListenerList<>();
	private final Runnable polls = this::poll;
	private Phase phase = new Phase.Off();
	private Job starting;
	private boolean isApplying;
	private volatile Planned planned;
	/** Jobs may outlive the display. */
	private volatile boolean ended;

	private Practice(IFile design) {
		this.design = design;
	}

	/** The first call for a design also looks for a cluster that is already running. */
	public static Practice of(IFile design) {
		if (ALL.isEmpty()) {
			PracticeExit.install();
		}
		if (!ALL.containsKey(design)) {
			ALL.put(design, new Practice(design));
			ALL.get(design).find(() -> {
			});
		}
		return ALL.get(design);
	}

	static List<Practice> all() {
		return List.copyOf(ALL.values());
	}

	public Phase phase() {
		return phase;
	}

	public Optional<Phase.Running> running() {
		return phase instanceof Phase.Running running ? Optional.of(running) : Optional.empty();
	}

	/** While an apply runs, its design is neither the old one nor the new one. */
	public void setApplying(boolean now) {
		isApplying = now;
		listeners.forEach(Runnable::run);
	}

	boolean isApplying() {
		return isApplying;
	}

	String name() {
		return design.getName();
	}

	public void addListener(Runnable changed) {
		listeners.add(changed);
	}

	public void removeListener(Runnable changed) {
		listeners.remove(changed);
	}

	/** Attaches to a cluster that somebody else has started, if there is one, and then goes on. */
	void find(Runnable then) {
		if (!(phase instanceof Phase.Off)) {
			then.run();
			return;
		}
		Job.createSystem(Messages.job_find, monitor -> {
			Phase found = found();
			later(() -> {
				if (phase instanceof Phase.Off) {
					enter(found);
				}
				then.run();
			});
		}).schedule();
	}

	private Phase found() {
		try {
			Optional<PracticeCluster> cluster = PracticeCluster.of(path(), DesignServices::language);
			return cluster.isPresent() ? look(cluster.get()) : new Phase.Off();
		} catch (IOException e) {
			// Starting one would run into the same, and say so.
			return new Phase.Off();
		}
	}

	/** Boots this text of the design, in place of a cluster that is running. */
	void start(String text, StackName stack) {
		boolean replaces = running().isPresent();
		enter(new Phase.Busy(Messages.step_checking, 0, true));
		starting = new Job(Messages.job_start) {
			private final AtomicBoolean canceled = new AtomicBoolean();

			@Override
			protected IStatus run(IProgressMonitor monitor) {
				boot(text, stack, replaces, monitor);
				// The thread goes back to a pool.
				Thread.interrupted();
				return Status.OK_STATUS;
			}

			@Override
			protected void canceling() {
				if (!canceled.getAndSet(true)) {
					Optional.ofNullable(getThread()).ifPresent(Thread::interrupt);
				}
			}
		};
		starting.schedule();
	}

	private void boot(String text, StackName stack, boolean replaces, IProgressMonitor monitor) {
		monitor.beginTask("", 100);
		int[] done = { 0 };
		Phase reached = new Phase.Off();
		try {
			PracticePlan plan = PracticePlan.of(DesignServices.language().on(stack).parse(text));
			if (replaces) {
				PracticeCluster.down(path());
			}
			reached = look(PracticeCluster.up(plan, Optional.of(path()), (step, percent) -> {
				monitor.subTask(step);
				monitor.worked(percent - done[0]);
				done[0] = percent;
				later(() -> enter(new Phase.Busy(step, percent, true)));
			}));
		} catch (InterruptedIOException e) {
			monitor.setCanceled(true);
		} catch (IOException e) {
			later(() -> PracticeDialogs.failed(Messages.failed_start, IoMessages.of(e)));
		} finally {
			Phase next = reached;
			later(() -> {
				enter(next);
				running().ifPresent(r -> PracticeDialogs.started(r.cluster()));
			});
		}
	}

	/** Cancels a start. */
	void cancel() {
		if (phase instanceof Phase.Busy busy && busy.cancelable() && starting.cancel()) {
			// It had not begun.
			enter(new Phase.Off());
		}
	}

	public void stop() {
		cancel();
		running().ifPresent(running -> {
			enter(new Phase.Busy(Messages.step_stopping, 100, false));
			inJob(running.cluster(), PracticeCluster::down, () -> enter(new Phase.Off()));
		});
	}

	void change(Change change) {
		running().ifPresent(running -> inJob(running.cluster(), change, polls));
	}

	/** Repairs everything and boots every node. */
	public void healAll() {
		change(PracticeCluster::restore);
	}

	private void inJob(PracticeCluster cluster, Change change, Runnable then) {
		Job.createSystem(Messages.job_change, monitor -> {
			try {
				change.make(cluster);
			} catch (IOException e) {
				later(() -> PracticeDialogs.failed(Messages.failed_change, IoMessages.of(e)));
			}
			later(then);
		}).schedule();
	}

	/** Fence agents switch the hardware too, and the command line may break or stop it. */
	private void poll() {
		running().ifPresent(asked -> Job.createSystem(Messages.job_change, monitor -> {
			Phase now = lookAgain(asked);
			later(() -> running().filter(r -> r.cluster() == asked.cluster()).ifPresent(r -> enter(now)));
		}).schedule());
	}

	private Phase lookAgain(Phase.Running before) {
		try {
			return look(before.cluster());
		} catch (IOException e) {
			return before.cluster().isUp() ? before : new Phase.Off();
		}
	}

	private Phase look(PracticeCluster cluster) throws IOException {
		cluster.readDesignsWith(DesignServices::language);
		// Asking for the state also takes over a design that was applied since.
		PracticeState state = cluster.state();
		PracticePlan plan = cluster.plan();
		Planned known = planned;
		if (known == null || known.source() != plan) {
			known = new Planned(plan, PlannedCluster.of(plan.cluster()));
			planned = known;
		}
		return new Phase.Running(cluster, known.cluster(), state, cluster.journal(1).stream().findFirst(),
				cluster.failed().stream().anyMatch(plan::isReplication));
	}

	private void enter(Phase next) {
		// Two designs can look alike to the status.
		boolean hasNewDesign = next instanceof Phase.Running now
				&& running().filter(before -> before.planned() != now.planned()).isPresent();
		if (hasNewDesign || !next.equals(phase)) {
			phase = next;
			listeners.forEach(Runnable::run);
		}
		if (running().isPresent()) {
			display.timerExec(POLL_MILLIS, polls);
		}
	}

	/** The workbench is closing, and will not wait for a job. Only the user stops one that was not started here. */
	void end(boolean keep, boolean wasAsked) {
		ended = true;
		cancel();
		try {
			if (phase instanceof Phase.Running running) {
				if (keep) {
					running.cluster().keep();
				} else if (wasAsked) {
					running.cluster().down();
				}
				running.cluster().close();
			}
		} catch (IOException e) {
			ILog.of(Practice.class).error(Messages.failed_change, e);
		}
	}

	private Path path() {
		return design.getLocation().toPath();
	}

	private void later(Runnable work) {
		if (!ended) {
			display.asyncExec(work);
		}
	}
}
