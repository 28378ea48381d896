package org.clusterwright.ui.whatif;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.core.diagram.whatif.Forecast;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.design.OpenDesign;
import org.clusterwright.ui.design.SnapshotFeed;
import org.eclipse.core.runtime.ListenerList;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.swt.widgets.Display;

/** The parts that the user has made fail in a design, and what follows from that. The view and all diagrams of the design share it. For the UI thread. */
public final class Scenario {
	/** The moment after the last step. */
	public static final int END = Integer.MAX_VALUE;
	private static final int STEP_MILLIS = 1_400;
	private static final Map<OpenDesign, Scenario> ALL = new HashMap<>();

	private final OpenDesign design;
	private final ListenerList<Runnable> listeners = new ListenerList<>();
	private final SnapshotFeed feed = new SnapshotFeed(this::changed);
	private final Runnable player = this::advance;
	private final Display display = Display.getCurrent();
	private Set<String> failed = Set.of();
	private boolean coldStart;
	private ClusterSnapshot snapshot;
	private Optional<Forecast> forecast = Optional.empty();
	private int step = END;
	private Job job;

	private Scenario(OpenDesign design) {
		this.design = design;
		feed.follow(design);
	}

	/** The design's scenario, which lasts until its last listener has left. */
	public static Scenario join(OpenDesign design, Runnable listener) {
		Scenario scenario = ALL.computeIfAbsent(design, Scenario::new);
		scenario.listeners.add(listener);
		return scenario;
	}

	public void leave(Runnable listener) {
		listeners.remove(listener);
		if (listeners.isEmpty()) {
			restore();
			feed.close();
			ALL.remove(design);
		}
	}

	/** By the parts' names. */
	public Set<String> failed() {
		return failed;
	}

	public boolean isColdStart() {
		return coldStart;
	}

	/** Absent while nothing has failed. */
	public Optional<Forecast> forecast() {
		return forecast;
	}

	/** The index of the step that diagrams show, or {@link #END}. */
	public int step() {
		return step;
	}

	public Optional<Forecast.Line> line() {
		return forecast.filter(f -> step < f.timeline().size()).map(f -> f.timeline().get(step));
	}

	/** These parts and no others. */
	public void fail(Collection<String> parts, boolean atColdStart) {
		if (!failed.equals(Set.copyOf(parts)) || coldStart != atColdStart) {
			failed = Collections.unmodifiableSet(new LinkedHashSet<>(parts));
			coldStart = atColdStart;
			display.timerExec(-1, player);
			step = END;
			predict();
		}
	}

	public void toggle(String part) {
		Set<String> next = new LinkedHashSet<>(failed);
		if (!next.remove(part)) {
			next.add(part);
		}
		fail(next, coldStart);
	}

	public void restore() {
		fail(List.of(), false);
	}

	public void show(int index) {
		display.timerExec(-1, player);
		if (step != index) {
			step = index;
			listeners.forEach(Runnable::run);
		}
	}

	/** Goes through the timeline step by step. */
	public void replay() {
		step = -1;
		advance();
	}

	private void advance() {
		show(forecast.filter(f -> step < f.timeline().size() - 1).isPresent() ? step + 1 : END);
		if (step != END) {
			display.timerExec(STEP_MILLIS, player);
		}
	}

	private void changed(ClusterSnapshot next) {
		if (next.isReadable()) {
			snapshot = next;
			if (coldStart || !failed.isEmpty()) {
				predict();
			}
		}
	}

	private void predict() {
		if (job != null) {
			job.cancel();
			job = null;
		}
		if (snapshot == null || failed.isEmpty() && !coldStart) {
			publish(Optional.empty());
			return;
		}
		ClusterSnapshot of = snapshot;
		Set<String> parts = failed;
		boolean cold = coldStart;
		job = Job.createSystem(Messages.whatIf_working, monitor -> {
			Optional<Forecast> next = Forecast.of(of.design(), parts, cold);
			if (!monitor.isCanceled() && !display.isDisposed()) {
				display.asyncExec(() -> {
					if (snapshot == of && failed == parts) {
						publish(next);
					}
				});
			}
		});
		job.setPriority(Job.SHORT);
		job.schedule();
	}

	private void publish(Optional<Forecast> next) {
		forecast = next;
		listeners.forEach(Runnable::run);
	}
}
