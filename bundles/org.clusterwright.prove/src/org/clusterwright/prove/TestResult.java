package org.clusterwright.prove;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.apply.client.ClientResult;
import org.clusterwright.core.runbook.Exercise;
import org.clusterwright.core.runbook.PlannedTest;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.prove.trial.TestRun;

/**
 * A row of a proof.
 *
 * @param attempts the last one decides; none if the test did not run
 * @param notes    about this machine, repeated attempts and the clients, as sentences
 */
public record TestResult(PlannedTest test, Basis basis, Status status, List<Fault> faults, Account account, Optional<Forecast> forecast, List<Recording> attempts, List<String> notes) {
	public enum Status {
		PASSED("passed"),
		/** A simulated test went well, which proves nothing about the real thing. */
		NO_FAULT("no fault found"),
		FAILED("failed"),
		/** This machine was too busy to tell, or a service served nobody even before the test. */
		INCONCLUSIVE("inconclusive"),
		NOT_RUN("not run");

		private final String label;

		Status(String label) {
			this.label = label;
		}

		public String label() {
			return label;
		}
	}

	/** With the prediction for the real cluster. */
	public static TestResult notRun(Subject subject, PlannedTest test) {
		return new TestResult(test, Basis.of(test.exercise(), subject), Status.NOT_RUN, List.of(), Account.NONE, Forecast.of(subject, test.exercise()), List.of(), List.of());
	}

	/** Judges the last of the attempts at a test. */
	public static TestResult of(Subject subject, PlannedTest test, Basis planned, Attempts attempts) {
		Recording recording = attempts.recordings().getLast();
		Account account = Account.of(subject, recording);
		Basis basis = planned.after(test.exercise(), subject, account);
		List<Fault> faults = attempts.isConclusive() ? Judge.faults(subject, test.exercise(), recording) : List.of();
		Status status = !attempts.isConclusive() || faults.isEmpty() && unserved(test, recording).isPresent() ? Status.INCONCLUSIVE : !faults.isEmpty() ? Status.FAILED : basis.kind() == Basis.Kind.REAL ? Status.PASSED : Status.NO_FAULT;
		List<String> notes = new ArrayList<>(attempts.notes());
		recording.clients().stream().filter(result -> !result.hasFailed()).forEach(result -> notes.add(result.sentence()));
		recording.faulty().forEach(result -> notes.add(result.service() + " is faulty on " + result.node() + ": " + result.detail() + "."));
		return new TestResult(test, basis, status, faults, account,
				Forecast.of(subject, test.exercise(), recording.before()), attempts.recordings(), notes);
	}

	/** Why a test of the services is inconclusive however fast the machine is, as a clause. */
	public Optional<String> unserved() {
		return recording().filter(r -> status == Status.INCONCLUSIVE).flatMap(r -> unserved(test, r));
	}

	private static Optional<String> unserved(PlannedTest test, Recording recording) {
		boolean isOfServices = test.exercise() instanceof Exercise.Move || test.exercise() instanceof Exercise.ColdStart || test.exercise() instanceof Exercise.Death death && death.method().isEmpty();
		return recording.faulty().stream().filter(result -> isOfServices).findFirst().map(result -> result.service()
				+ " answered with an error even before the test. Either it is broken, or it needs a server that a practice cluster lacks");
	}

	/** What a reader of "passed" should know besides. */
	public Optional<String> caveat() {
		return forecast.filter(f -> isDecided() && faults.isEmpty()).flatMap(Forecast::caveat);
	}

	public Optional<Recording> recording() {
		return attempts.isEmpty() ? Optional.empty() : Optional.of(attempts.getLast());
	}

	/** Whether it ran, and the machine let it come to a result. */
	public boolean isDecided() {
		return status != Status.NOT_RUN && status != Status.INCONCLUSIVE;
	}

	/** Where the outcome is not the predicted one. */
	public List<String> differences() {
		if (forecast.isEmpty() || !isDecided()) {
			return List.of();
		}
		return Stream.concat(forecast.get().differences(account, faults).stream(), attempts.getLast().clients().stream().filter(ClientResult::hasFailed)
				.map(result -> "It was not predicted that " + result.service() + " would fail its clients")).toList();
	}

	/** Milliseconds by which it took longer than predicted; absent unless both times are known and the outcome is the same. */
	public OptionalLong deviation() {
		OptionalLong predicted = forecast.map(f -> f.times().total()).orElse(OptionalLong.empty());
		OptionalLong measured = account.times().total();
		return isDecided() && differences().isEmpty() && predicted.isPresent() && measured.isPresent() ? OptionalLong.of(measured.getAsLong() - predicted.getAsLong()) : OptionalLong.empty();
	}

	/** Whether the deviation is within the tolerance, or too small to show in whole seconds. */
	public boolean isOnTime() {
		long deviation = Math.abs(deviation().orElse(0));
		return deviation < 1000 || deviation * 100 <= Proof.TOLERANCE_PERCENT * forecast.orElseThrow().times().total().orElseThrow();
	}

	/** The status, and the reason or the time, in a line. */
	public String headline() {
		OptionalLong millis = account.times().total();
		return status.label() + (!faults.isEmpty() ? ": " + faults.getFirst().text() : millis.isPresent() && isDecided() ? " in " + Times.seconds(millis.getAsLong()) : "")
				+ caveat().map(c -> ", but clients cannot reach " + RunbookCluster.listed(forecast.orElseThrow().unreachable())).orElse("");
	}

	/** All that is worth saying without the evidence, as a paragraph. */
	public String explanation() {
		Stream<String> outcome = faults.isEmpty() ? recording().map(r -> account.summary()).stream() : faults.stream().map(Fault::text);
		return Stream.of(Stream.concat(outcome, differences().stream()).map(s -> s + "."), caveat().stream(), notes.stream(), Stream.of("Expected: " + test.aim() + "."),
				forecast.map(f -> "Predicted: " + f.headline()).stream(), Stream.of(basis.why())).flatMap(s -> s).collect(Collectors.joining(" ")).strip();
	}

	/** As a run of the test plan. */
	TestRun run() {
		TestRun.Verdict verdict = status == Status.FAILED ? TestRun.Verdict.FAILED : status == Status.PASSED ? TestRun.Verdict.PASSED : TestRun.Verdict.STOPPED;
		return new TestRun(test.number(), test.what(), test.aim(), "PRACTICE", Instant.ofEpochMilli(recording().map(Recording::begun).orElse(0L)), "", verdict,
				faults.stream().map(Fault::text).toList(), account.moments(), account.log());
	}
}
