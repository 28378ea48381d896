package org.clusterwright.cli;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.clusterwright.core.runbook.PlannedTest;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.prove.Basis;
import org.clusterwright.prove.Comparison;
import org.clusterwright.prove.Forecast;
import org.clusterwright.prove.Proof;
import org.clusterwright.prove.Subject;
import org.clusterwright.prove.TestResult;
import org.clusterwright.prove.Times;

/** The results of a proof as a table for the terminal. */
record ProofPrinter(Output out) {
	private static final String INDENT = " ".repeat(6);

	void list(Subject subject, List<PlannedTest> tests) {
		int width = width(tests);
		tests.forEach(t -> line(("%-5s %-" + width + "s  %-17s  %s").formatted(t.number(), t.what(), Basis.of(t.exercise(), subject).kind().label(), t.aim())));
	}

	void print(Proof proof, Optional<Comparison> comparison) {
		int width = width(proof.results().stream().map(TestResult::test).toList());
		if (proof.obstacle().isPresent()) {
			predictions(proof, "%-5s %-" + width + "s  %9s");
		} else {
			results(proof, "%-5s %-" + width + "s  %-17s  %-14s  %8s  %9s");
		}
		comparison.ifPresent(c -> {
			line("");
			line("Changes since " + c.other() + ":");
			c.sentences().forEach(sentence -> line("  " + sentence));
		});
	}

	private void predictions(Proof proof, String columns) {
		line(columns.formatted("TEST", "WHAT IS DONE", "PREDICTED"));
		for (TestResult result : proof.results()) {
			line(columns.formatted(result.test().number(), result.test().what(), predicted(result)));
			detail(result.forecast().map(Forecast::summary).orElse("No prediction."));
		}
	}

	private void results(Proof proof, String columns) {
		line(columns.formatted("TEST", "WHAT WAS DONE", "BASIS", "RESULT", "MEASURED", "PREDICTED"));
		for (TestResult result : proof.results()) {
			String status = result.status() == TestResult.Status.FAILED ? "FAILED" : result.status().label();
			line(columns.formatted(result.test().number(), result.test().what(), result.basis().kind().label(), status, seconds(result.account().times().total()), predicted(result)));
			result.faults().forEach(fault -> detail(fault.text() + "."));
			result.differences().forEach(difference -> detail(difference + "."));
			result.caveat().ifPresent(this::detail);
			result.notes().forEach(this::detail);
			if (result.basis().kind() != Basis.Kind.REAL) {
				detail(result.basis().why());
			}
		}
		line("");
		line(proof.tally() + ".");
		Stream.concat(Stream.of(proof.agreement()), proof.warnings().stream()).flatMap(text -> Paragraph.lines(text, " ").stream()).filter(l -> !l.isBlank()).forEach(l -> line(l.strip()));
	}

	private static int width(List<PlannedTest> tests) {
		return Math.max("WHAT WAS DONE".length(), tests.stream().mapToInt(t -> t.what().length()).max().orElse(0));
	}

	private static String predicted(TestResult result) {
		return result.forecast().map(f -> seconds(f.times().total())).orElse("");
	}

	private static String seconds(OptionalLong millis) {
		return millis.isPresent() ? Times.seconds(millis.getAsLong()) : "";
	}

	private void detail(String text) {
		Paragraph.lines(text, INDENT).forEach(this::line);
	}

	private void line(String text) {
		out.line(VisibleText.of(text).stripTrailing());
	}
}
