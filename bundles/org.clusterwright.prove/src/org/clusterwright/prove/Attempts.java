package org.clusterwright.prove;

import java.util.ArrayList;
import java.util.List;

import org.clusterwright.core.runbook.Exercise;

/**
 * The attempts at one test, and whether they settle it. A busy machine makes nodes miss their timeouts, which must never be blamed on the design. So a failure that slowness could
 * explain counts only if the machine kept up, and only if it happens twice.
 */
public final class Attempts {
	private static final int MOST = 4;

	private record Attempt(Recording recording, List<Fault> faults, long stall) {
		boolean isStalled() {
			return stall > 0 || recording.isSlow();
		}

		String trouble() {
			return stall > 0 ? "stalled for " + Times.seconds(stall) : "was overloaded";
		}

		List<Fault.Kind> kinds() {
			return faults.stream().map(Fault::kind).toList();
		}

		boolean isPass() {
			return faults.isEmpty();
		}

		boolean isFailure() {
			return !isPass() && !isStalled();
		}
	}

	private final Subject subject;
	private final Exercise exercise;
	private final List<Attempt> attempts = new ArrayList<>();

	public Attempts(Subject subject, Exercise exercise) {
		this.subject = subject;
		this.exercise = exercise;
	}

	/** Does nothing once the test is settled. */
	public void add(Recording recording) {
		if (!isConclusive()) {
			// Corosync reports a pause only if it is long for its own token timeout.
			long paused = new Testimony(recording.logs(), recording.begun(), subject::called).stall();
			attempts.add(new Attempt(recording, Judge.faults(subject, exercise, recording), Math.max(paused, recording.stall() >= Recording.STALL_MILLIS ? recording.stall() : 0)));
		}
	}

	public boolean isConclusive() {
		long failures = attempts.stream().filter(Attempt::isFailure).count();
		return attempts.stream().flatMap(a -> a.faults().stream()).anyMatch(Fault::certain) || failures >= 2 || attempts.stream().filter(Attempt::isPass).count() > failures;
	}

	public boolean needsAnother() {
		return !isConclusive() && attempts.size() < MOST;
	}

	List<Recording> recordings() {
		return attempts.stream().map(Attempt::recording).toList();
	}

	List<String> notes() {
		List<String> notes = new ArrayList<>();
		Attempt last = attempts.getLast();
		for (int i = 0; i < attempts.size() - (isConclusive() ? 1 : 0); i++) {
			Attempt attempt = attempts.get(i);
			String which = "Attempt " + (i + 1) + " of " + attempts.size();
			if (attempt.isPass()) {
				notes.add(which + " found no fault.");
			} else if (attempt.isStalled()) {
				notes.add(which + " does not count: this machine " + attempt.trouble() + ".");
			} else {
				notes.add(which + (attempt.kinds().equals(last.kinds()) ? " failed in the same way." : " failed: " + attempt.faults().getFirst().text() + "."));
			}
		}
		if (isConclusive() && last.isStalled() && !(exercise instanceof Exercise.Outage || exercise instanceof Exercise.LoneStart)) {
			notes.add("This machine " + last.trouble() + ", so the times may be too long.");
		}
		return notes;
	}
}
