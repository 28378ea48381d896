package org.clusterwright.remote.ui.changes;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.clusterwright.apply.desk.PlanReport;
import org.clusterwright.apply.run.ApplyOutcome;
import org.clusterwright.apply.run.ApplyProgress;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.step.Step;
import org.clusterwright.model.text.VisibleText;
import org.eclipse.osgi.util.NLS;

/** How one apply is going, or how it went. For any thread. */
final class ApplyRun implements ApplyProgress {
	static final int MOST_LINES = 20_000;

	private final PlanReport report;
	private final Runnable changed;
	private final Deque<String> log = new ArrayDeque<>();
	private long linesLogged;
	private volatile int stepsStarted;
	private volatile int stepsDone;
	private volatile boolean isCancelled;
	private volatile Reading<ApplyOutcome> result = Reading.none();

	/** @param next to be passed to the next call of {@link ApplyRun#linesFrom} */
	record Lines(List<String> lines, long next) {
	}

	/** @param changed called on any thread */
	ApplyRun(PlanReport report, Runnable changed) {
		this.report = report;
		this.changed = changed;
	}

	PlanReport report() {
		return report;
	}

	@Override
	public void stepStarted(int index, Step step) {
		stepsStarted = index + 1;
		add(heading());
	}

	@Override
	public void stepDone(int index, Step step) {
		stepsDone = index + 1;
		changed.run();
	}

	@Override
	public void log(String line) {
		line.lines().forEach(part -> add("  " + part));
	}

	private void add(String line) {
		synchronized (log) {
			if (log.size() == MOST_LINES) {
				log.removeFirst();
			}
			log.addLast(VisibleText.of(line));
			linesLogged++;
		}
		changed.run();
	}

	/** The lines that are still kept, from this one on; the first is 0. */
	Lines linesFrom(long first) {
		synchronized (log) {
			return new Lines(log.reversed().stream().limit(linesLogged - first).toList().reversed(), linesLogged);
		}
	}

	/** Of the step that was started last. */
	String heading() {
		List<Step> steps = report.plan().steps();
		int number = stepsStarted;
		return NLS.bind(Messages.runStep, new Object[] {number, steps.size(), steps.get(number - 1).title()});
	}

	int stepsStarted() {
		return stepsStarted;
	}

	int stepsDone() {
		return stepsDone;
	}

	@Override
	public boolean isCancelled() {
		return isCancelled;
	}

	void cancelAfterStep() {
		isCancelled = true;
	}

	void end(Reading<ApplyOutcome> ended) {
		result = ended;
	}

	boolean isRunning() {
		return !result.wasAsked();
	}

	/** Empty while it runs, and if it was refused or has broken off. */
	Optional<ApplyOutcome> outcome() {
		return result.value();
	}

	Optional<String> failure() {
		return result.failure().or(() -> outcome().flatMap(ApplyOutcome::failure));
	}

	boolean hasSucceeded() {
		return !isRunning() && failure().isEmpty();
	}

	boolean endedByCancel() {
		return outcome().map(ended -> ended.entry().outcome().equals(JournalEntry.CANCELLED))
				.orElseGet(() -> failure().equals(Optional.of(Messages.canceled)));
	}
}
