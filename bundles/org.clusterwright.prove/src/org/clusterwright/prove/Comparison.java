package org.clusterwright.prove;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

import org.clusterwright.core.runbook.Exercise;
import org.clusterwright.prove.TestResult.Status;

/**
 * What a change to a design gains and costs. Tests are matched by what they do, since their numbers shift.
 *
 * @param other   the name of the design before the change
 * @param changes a sentence for each, beginning with the test
 */
public record Comparison(String other, List<String> changes) {
	/** Two runs of the same design differ by up to this much. */
	private static final long NOISE_MILLIS = 3_000;
	private static final long NOISE_PERCENT = 15;

	/**
	 * What is compared of a test.
	 *
	 * @param outcome the first fault, or the prediction of a test that did not run
	 * @param millis  measured, or predicted for a test that did not run
	 * @param busy    whether the machine was too busy for that time to be right
	 */
	public record Row(String number, String what, String aim, Status status, String outcome, OptionalLong millis, boolean busy) {
		static Row of(TestResult result) {
			boolean predicted = result.status() == Status.NOT_RUN;
			String outcome = predicted ? result.forecast().map(Forecast::summary).orElse("") : result.faults().stream().map(Fault::text).findFirst().orElse("");
			Times times = predicted ? result.forecast().map(Forecast::times).orElse(Times.NONE) : result.account().times();
			return new Row(result.test().number(), result.test().what(), result.test().aim(), result.status(), outcome, times.total(), result.recording().filter(Recording::isSlow).isPresent());
		}

		boolean isLike(Row other) {
			return what.equals(other.what) && aim.equals(other.aim);
		}
	}

	public static List<Row> rows(Proof proof) {
		return proof.results().stream().map(Row::of).toList();
	}

	public static Comparison of(String other, List<Row> before, Proof proof) {
		List<String> changes = new ArrayList<>();
		List<Row> now = rows(proof);
		for (TestResult result : proof.results()) {
			Row row = Row.of(result);
			Optional<Row> old = before.stream().filter(row::isLike).findFirst();
			(old.isPresent() ? change(old.get(), row, result.test().exercise()) : Optional.of("this test is new; " + state(row)))
					.ifPresent(change -> changes.add(row.number() + " (" + row.what() + "): " + change));
		}
		if (now.size() == proof.planned()) {
			before.stream().filter(old -> now.stream().noneMatch(old::isLike)).forEach(old -> changes.add("The former " + old.number() + " (" + old.what() + ") is no longer in the test plan"));
		}
		return new Comparison(other, changes);
	}

	private static Optional<String> change(Row old, Row row, Exercise exercise) {
		if (old.status() == Status.INCONCLUSIVE || row.status() == Status.INCONCLUSIVE) {
			return Optional.of("cannot be compared, because the machine was too busy");
		}
		if ((old.status() == Status.FAILED) != (row.status() == Status.FAILED)) {
			boolean ran = old.status() != Status.NOT_RUN && row.status() != Status.NOT_RUN;
			return Optional.of(!ran ? state(row) + "; before, " + state(old) : row.status() == Status.FAILED ? "now fails. " + row.outcome() : "no longer fails");
		}
		if (row.status() == Status.FAILED) {
			return Optional.of("still fails, but differently. " + row.outcome()).filter(text -> !row.outcome().equals(old.outcome()));
		}
		boolean predicted = old.status() == Status.NOT_RUN || row.status() == Status.NOT_RUN;
		if (old.millis().isEmpty() || row.millis().isEmpty()) {
			return Optional.of("the prediction is now: " + row.outcome()).filter(text -> old.status() == row.status() && !row.outcome().equals(old.outcome()));
		}
		long from = old.millis().getAsLong();
		long to = row.millis().getAsLong();
		long noise = old.status() == Status.NOT_RUN && row.status() == Status.NOT_RUN ? 999 : Math.max(NOISE_MILLIS, Math.min(from, to) * NOISE_PERCENT / 100);
		return Math.abs(to - from) <= noise ? Optional.empty() : Optional.of(noun(exercise) + (to > from ? " grows" : " shrinks") + " from " + Math.round(from / 1000.0) + " to "
				+ Times.seconds(to) + (!predicted ? "" : old.status() == row.status() ? " (predicted)" : " (one of them predicted)")
				+ (old.busy() || row.busy() ? ", but the machine was too busy for exact times" : ""));
	}

	private static String state(Row row) {
		return switch (row.status()) {
			case PASSED -> "it passed";
			case NO_FAULT -> "no fault was found";
			case FAILED -> "it failed";
			case INCONCLUSIVE -> "it was inconclusive";
			case NOT_RUN -> "it could not run here";
		};
	}

	private static String noun(Exercise exercise) {
		return exercise instanceof Exercise.Move ? "the move" : exercise instanceof Exercise.ColdStart ? "the cold start" : "failover";
	}

	/** The changes, or that there are none. */
	public List<String> sentences() {
		return changes.isEmpty() ? List.of("No result has changed, and all times are within the normal variation between runs.")
				: changes.stream().map(c -> c.endsWith(".") ? c : c + ".").toList();
	}
}
