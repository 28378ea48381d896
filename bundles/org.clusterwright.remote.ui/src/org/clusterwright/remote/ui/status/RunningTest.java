package org.clusterwright.remote.ui.status;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.core.runbook.PlannedTest;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.prove.trial.TestLog;
import org.clusterwright.prove.trial.TestRecording;
import org.clusterwright.prove.trial.TestReport;
import org.clusterwright.prove.trial.TestRun;
import org.clusterwright.prove.trial.TestRun.Moment;
import org.clusterwright.prove.trial.TestRun.Verdict;
import org.clusterwright.status.ClusterWatch;
import org.eclipse.core.runtime.ILog;
import org.eclipse.core.runtime.Status;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.osgi.util.NLS;

/** A test of the test plan that is being recorded. It goes on when the view is closed. For any thread. */
final class RunningTest {
	/** At most one on each cluster: two would not know whose doing it was. */
	private static final Map<ClusterWatch, RunningTest> ALL = new HashMap<>();

	private final ClusterWatch watch;
	private final List<PlannedTest> plan;
	private final TestReport report;
	private final TestRecording recording;
	private final Runnable changes = this::changed;
	private volatile TestLog log;
	private volatile String problem = "";
	private volatile TestRun run;
	private boolean ending;

	private RunningTest(ClusterWatch watch, PlannedTest test, List<PlannedTest> plan, Path design) {
		this.watch = watch;
		this.plan = plan;
		this.report = new TestReport(design);
		this.recording = new TestRecording(test, watch.status(), Clock.systemUTC());
	}

	/** Only records. Call it on the UI thread. */
	static RunningTest start(ClusterWatch watch, PlannedTest test, List<PlannedTest> plan, Path design) {
		RunningTest started = new RunningTest(watch, test, plan, design);
		synchronized (ALL) {
			ALL.put(watch, started);
		}
		if (started.recording.isHopeless()) {
			started.problem = Messages.test_hopeless;
			started.end(Optional.empty());
			return started;
		}
		watch.addListener(started.changes);
		Job.createSystem(Messages.test_job, monitor -> {
			started.log = new TestLog(watch.cluster());
		}).schedule();
		return started;
	}

	/** The present or last one on a cluster. */
	static Optional<RunningTest> on(ClusterWatch watch) {
		synchronized (ALL) {
			return Optional.ofNullable(ALL.get(watch));
		}
	}

	void forget() {
		synchronized (ALL) {
			ALL.remove(watch, this);
		}
	}

	/** Ends the recording and leaves the report as it is. */
	synchronized void discard() {
		ending = true;
		watch.removeListener(changes);
		forget();
	}

	/** After a crash that was refused or has failed, there may be nothing to report. */
	void discardUnlessLost() {
		if (!recording.hasLostNode()) {
			discard();
		}
	}

	private void changed() {
		recording.add(watch.status());
		if (recording.isOver()) {
			end(Optional.empty());
		}
	}

	/** Ends the recording, and writes the report in the background. @param judged by the user */
	void end(Optional<Verdict> judged) {
		synchronized (this) {
			if (ending) {
				return;
			}
			ending = true;
		}
		watch.removeListener(changes);
		Job job = Job.create(Messages.test_writing, monitor -> {
			recording.add(watch.status());
			TestRun ended = recording.end(judged, System.getProperty("user.name"), log == null ? List.of() : log.lines());
			try {
				report.add(watch.status().design().name(), plan, ended);
			} catch (IOException e) {
				ILog.of(RunningTest.class).error("the test report is not written", e);
				problem = VisibleText.of(String.valueOf(e.getMessage()));
			}
			run = ended;
			return Status.OK_STATUS;
		});
		job.schedule();
	}

	PlannedTest test() {
		return recording.test();
	}

	/** Only a person can say how it went. */
	boolean needsJudge() {
		return recording.missing().isEmpty();
	}

	/** Present when it is over and written down. */
	Optional<TestRun> run() {
		return Optional.ofNullable(run);
	}

	Path document() {
		return report.document();
	}

	/** How it goes, in a line. */
	String text() {
		TestRun over = run;
		if (over != null) {
			String verdict = switch (over.verdict()) {
				case PASSED -> Messages.test_passed;
				case FAILED -> Messages.test_failed;
				case UNPROVEN -> Messages.test_unproven;
				case STOPPED -> Messages.test_stopped;
			};
			return NLS.bind(verdict, test().number(), over.reasons().isEmpty() ? last(over.moments()) : String.join(", ", over.reasons())) + (problem.isEmpty() ? "" : " " + problem);
		}
		String last = problem.isEmpty() ? last(recording.moments()) : problem;
		return NLS.bind(Messages.test_runs, new Object[] {test().number(), test().what(), Duration.between(recording.begun(), Clock.systemUTC().instant()).toSeconds()}) + (last.isEmpty() ? "" : ": " + last);
	}

	private static String last(List<Moment> moments) {
		return moments.isEmpty() ? "" : NLS.bind(Messages.test_moment, moments.get(moments.size() - 1).what(), moments.get(moments.size() - 1).seconds());
	}
}
