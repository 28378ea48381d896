package org.clusterwright.prove;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.core.document.JunitSuite;
import org.clusterwright.core.document.JunitSuite.Case;
import org.clusterwright.core.document.JunitSuite.Outcome;
import org.clusterwright.core.runbook.PlannedTest;

/** A proof as JUnit XML. Only a real test that passed counts as passed. */
public final class ProofJunit {
	private ProofJunit() {
	}

	public static String of(Proof proof) {
		List<Case> cases = new ArrayList<>();
		// Skipped tests alone would look like a good run.
		proof.obstacle().ifPresent(why -> cases.add(couldNotRun("Nothing was proven, because " + why)));
		proof.results().forEach(result -> cases.add(of(result)));
		String output = Stream.of(Stream.of(proof.tally() + "."), proof.errors().stream(), proof.warnings().stream(),
				proof.results().stream().map(r -> name(r.test()) + ": " + r.headline() + ". " + r.explanation()),
				proof.limits().stream()).flatMap(lines -> lines).collect(Collectors.joining("\n"));
		Map<String, String> properties = Map.of("stack", proof.stack(), "version", String.valueOf(proof.version()),
				"sha256", proof.checksum());
		return xml(proof.cluster(), proof.begun(), proof.took(), properties, cases, output);
	}

	/** @param errors one line each */
	public static String refused(String design, Instant begun, List<String> errors) {
		Case check = new Case("the design has no errors", 0, Outcome.FAILURE, "design",
				errors.isEmpty() ? "The design has errors." : errors.getFirst(), String.join("\n", errors));
		return xml(design, begun, Duration.ZERO, Map.of(), List.of(check), "");
	}

	/** For a run that ended without results. */
	public static String stopped(String design, Instant begun, List<PlannedTest> tests, String why) {
		Stream<Case> skipped = tests.stream().map(t -> new Case(name(t), 0, Outcome.SKIPPED, "", "no result", ""));
		List<Case> cases = Stream.concat(Stream.of(couldNotRun(why)), skipped).toList();
		return xml(design, begun, Duration.ZERO, Map.of(), cases, "");
	}

	private static Case couldNotRun(String why) {
		return new Case("the tests can run", 0, Outcome.ERROR, "not-run", why, why);
	}

	private static Case of(TestResult result) {
		String name = name(result.test());
		long millis = result.attempts().stream().mapToLong(attempt -> attempt.ended() - attempt.begun()).sum();
		return switch (result.status()) {
			case PASSED -> new Case(name, millis, Outcome.PASSED, "", "", "");
			case FAILED -> {
				Fault first = result.faults().getFirst();
				yield new Case(name, millis, Outcome.FAILURE,
						first.kind().name().toLowerCase(Locale.ROOT).replace('_', '-'), first.text(),
						result.explanation() + "\n\n" + String.join("\n", result.account().log()));
			}
			case INCONCLUSIVE -> new Case(name, millis, Outcome.ERROR, "inconclusive",
					result.unserved().orElse("This machine was too busy to decide the test") + ".",
					result.explanation());
			case NO_FAULT, NOT_RUN -> new Case(name, millis, Outcome.SKIPPED, "",
					result.basis().kind().label() + ", " + result.status().label() + ". " + result.basis().why(), "");
		};
	}

	private static String name(PlannedTest test) {
		return test.number() + " " + test.what();
	}

	private static String xml(String suite, Instant begun, Duration took, Map<String, String> properties,
			List<Case> cases, String output) {
		return new JunitSuite(suite, begun, took, properties, cases, output).xml();
	}
}
