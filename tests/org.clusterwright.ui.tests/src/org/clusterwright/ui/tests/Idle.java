package org.clusterwright.ui.tests;

import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterwright.ui.Messages;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Listener;

/** Waits until the workbench has finished its work. After that, a test can assert that something did not happen. */
final class Idle {
	private Idle() {
	}

	/** Waits for the jobs and events, for the timers that are then set, and for the jobs that those start. */
	static void await() {
		awaitJobs();
		// Not for all timers: some set themselves again forever.
		Set<Integer> set = timers();
		Workbench.await(() -> Collections.disjoint(set, timers()), "a timer does not run out");
		awaitJobs();
	}

	/** Waits until there is no job and no event. A design's session works in jobs, so it is then up to date. */
	static void awaitJobs() {
		Workbench.await(Idle::isIdle, () -> "the workbench stays busy; its jobs are " + jobs());
	}

	/** The queue is emptied, not just looked at: the wait itself wakes up by an event, which each look may find. */
	private static boolean isIdle() {
		if (!jobs().isEmpty()) {
			return false;
		}
		Workbench.settle();
		return jobs().isEmpty();
	}

	/** Waits until a control has been painted again, which GTK does with its next frame. */
	static void awaitPaint(Control control) {
		boolean[] painted = { false };
		Listener listener = _ -> painted[0] = true;
		control.addListener(SWT.Paint, listener);
		try {
			control.redraw();
			Workbench.await(() -> painted[0], "nothing is painted");
		} finally {
			control.removeListener(SWT.Paint, listener);
		}
		Workbench.settle();
	}

	private static List<Job> jobs() {
		return Arrays.stream(Job.getJobManager().find(null)).filter(Idle::isPending).toList();
	}

	/**
	 * Our jobs sleep for a moment before they run, and most come from {@link Job#createSystem}. The platform's own job
	 * classes sleep for minutes, such as the one that saves the workspace. The job that watches a file never ends.
	 */
	private static boolean isPending(Job job) {
		boolean ours = job.getClass().getEnclosingClass() == Job.class
				|| job.getClass().getName().startsWith("org.clusterwright.");
		return job.getState() != Job.SLEEPING || ours && !job.getName().equals(Messages.design_watching);
	}

	/** GLib's IDs of the timers that {@link Display#timerExec} has set. SWT has no public way to list them. */
	private static Set<Integer> timers() {
		try {
			Field field = Display.class.getDeclaredField("timerIds");
			field.setAccessible(true);
			int[] ids = (int[]) field.get(Display.getCurrent());
			return ids == null ? Set.of() : Arrays.stream(ids).filter(i -> i != 0).boxed().collect(Collectors.toSet());
		} catch (ReflectiveOperationException e) {
			throw new AssertionError(e);
		}
	}
}
