package org.clusterwright.prove;

import static org.clusterwright.core.document.RichText.plain;
import static org.clusterwright.core.runbook.RunbookCluster.NOTHING;
import static org.clusterwright.core.runbook.RunbookCluster.listed;

import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

import org.clusterwright.core.document.Document;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.core.runbook.Exercise;
import org.clusterwright.prove.TestResult.Status;
import org.clusterwright.prove.trial.TestReport;

/** A proof as a test report to hand over: the verdict and the table first, then what it is worth, then the evidence for each row. */
public final class ProofReport {
	/** The zone of the nodes' logs. */
	private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'").withZone(ZoneOffset.UTC);

	private final Proof proof;
	private final DocumentBuilder out = new DocumentBuilder();

	private ProofReport(Proof proof) {
		this.proof = proof;
	}

	public static Document of(Proof proof, Optional<Comparison> comparison) {
		ProofReport report = new ProofReport(proof);
		if (proof.obstacle().isPresent()) {
			report.predictions(proof.obstacle().get());
			comparison.ifPresent(report::comparison);
		} else {
			report.verdict();
			report.results();
			comparison.ifPresent(report::comparison);
			report.scope();
			report.out.chapter("Evidence");
			proof.results().stream().filter(r -> r.recording().isPresent()).forEach(report::evidence);
		}
		return report.out.build("Test report for " + proof.cluster(), (proof.obstacle().isPresent() ? "Prediction only" : "Practice cluster") + " \u00b7 configuration version "
				+ proof.version() + " on " + proof.stack() + " \u00b7 " + DAY.format(proof.begun()));
	}

	private void predictions(String obstacle) {
		out.warn("Nothing was tested, because " + plain(obstacle) + ". These are predictions from the design's own timeouts and cabling.");
		out.chapter("Predictions");
		out.table(List.of("Test", "What is done", "Predicted", "Time"), proof.results().stream().map(r -> List.of(plain(r.test().number()), plain(r.test().what()),
				r.forecast().map(f -> plain(f.summary())).orElse("No prediction."), seconds(predicted(r, Times::total)))).toList());
	}

	private void verdict() {
		List<TestResult> failed = proof.with(Status.FAILED);
		if (!failed.isEmpty()) {
			out.verdict(false, "The design did not pass " + listed(numbers(failed)) + ".");
			out.items(failed.stream().map(r -> "**" + plain(r.test().number()) + "** (" + plain(r.test().what()) + "): " + plain(r.faults().getFirst().text()) + ".").toList());
		} else if (!proof.unserved().isEmpty()) {
			out.warn("No result: " + plain(proof.unserved().getFirst()) + ".");
		} else if (!proof.with(Status.INCONCLUSIVE).isEmpty()) {
			out.warn("No result: the machine was too busy to decide " + listed(numbers(proof.with(Status.INCONCLUSIVE))) + ". That says nothing about the design; run them again.");
		} else if (proof.with(Status.PASSED).isEmpty()) {
			out.note("None of these tests can pass on a practice cluster.");
		} else if (proof.errors().isEmpty()) {
			out.verdict(true, "The design passed every test " + (isWhole() ? "" : "of this selection ") + "that a practice cluster can prove.");
		}
		if (!proof.errors().isEmpty()) {
			out.warn("The design has errors, so it cannot be exported, whatever these tests show:");
			out.items(proof.errors().stream().map(RichText::plain).toList());
		}
		out.text("The design was booted as a live cluster of " + proof.nodes().size() + (proof.nodes().size() == 1 ? " node" : " nodes") + " and put through the failures in its test plan. Results for "
				+ (isWhole() ? "all " : proof.results().size() + " of the ") + proof.planned() + " tests: **" + proof.tally() + "**. " + plain(proof.agreement()));
		proof.warnings().forEach(warning -> out.warn(plain(warning)));
		proof.standInLimit().ifPresent(limit -> out.note(plain(limit)));
		proof.results().forEach(r -> r.caveat().ifPresent(caveat -> out.warn("**" + plain(r.test().number()) + "** (" + plain(r.test().what()) + "): " + plain(caveat))));
	}

	private boolean isWhole() {
		return proof.results().size() == proof.planned();
	}

	private void results() {
		out.table(List.of("Test", "What was done", "Basis", "Result", "Measured", "Predicted"), proof.results().stream().map(r -> List.of(
				plain(r.test().number()), plain(r.test().what() + by(r)), r.basis().kind().label(), status(r),
				seconds(r.account().times().total()), r.differences().isEmpty() ? seconds(predicted(r, Times::total)) : "**differs**")).toList());
		out.text("Times are measured from the fault until the node is fenced and its services are running again. Only real tests can pass.");
	}

	/** Tests of a node's methods can read alike without it. */
	private static String by(TestResult result) {
		return result.test().exercise() instanceof Exercise.Death death ? death.method().map(m -> " (method " + m.name().value() + ")").orElse("") : "";
	}

	private static String status(TestResult result) {
		return switch (result.status()) {
			case PASSED -> RichText.good(result.status().label());
			case FAILED -> RichText.bad(result.status().label());
			default -> result.status().label();
		};
	}

	private void comparison(Comparison comparison) {
		out.chapter("Changes since " + comparison.other());
		out.items(comparison.sentences().stream().map(RichText::plain).toList());
	}

	private void scope() {
		out.chapter("What this report proves");
		out.text("Each test ran on a practice cluster: one machine on which every node boots from the files that the design generates. Which node lost power is taken from the simulated "
				+ "BMCs and PDUs, not from what the cluster believes. The report shows whether the **design** is sound. Only the same tests on site can show that the hardware is cabled as designed.");
		out.table(List.of("Basis", "Meaning"), List.of(
				List.of(Basis.Kind.REAL.label(), "The real corosync, Pacemaker and fence agents made every decision that the test covers."),
				List.of(Basis.Kind.SIMULATED.label(), "The test ran, but the part under test was simulated, or was "
						+ "started or stopped by a stand-in agent. It can fail, but it cannot pass."),
				List.of(Basis.Kind.NOT_PROVABLE.label(), "The test did not run.")));
		out.section("What was simulated");
		out.items(proof.limits().stream().map(RichText::plain).toList());
		List<TestResult> open = proof.results().stream().filter(r -> r.basis().kind() != Basis.Kind.REAL).toList();
		if (!open.isEmpty()) {
			out.section("What only the real cluster can prove");
			out.table(List.of("Tests", "Why"), open.stream().map(this::why).distinct().map(why -> List.of(listed(numbers(open.stream().filter(r -> why(r).equals(why)).toList())), plain(why))).toList());
		}
		out.section("What was tested");
		out.items(List.of("Nodes: " + plain(listed(proof.nodes())), "SHA-256 of the design: " + RichText.value(proof.checksum()),
				"Started " + DAY.format(proof.begun()) + "; took " + proof.took().toMinutes() + " min " + proof.took().toSecondsPart() + " s"));
	}

	private String why(TestResult result) {
		return result.basis().why() + result.forecast().filter(f -> result.recording().isEmpty()).map(f -> " Predicted: " + f.summary()).orElse("");
	}

	private static String heading(TestResult result) {
		return result.test().number() + ": " + result.test().what();
	}

	private void evidence(TestResult result) {
		out.section(heading(result));
		out.text(status(result) + " (" + result.basis().kind().label() + "). Expected: " + plain(result.test().aim()) + ". " + plain(result.basis().why()));
		out.items(result.faults().stream().map(f -> "**" + plain(f.text()) + ".**").toList());
		result.differences().forEach(difference -> out.warn(plain(difference) + "."));
		result.notes().forEach(note -> out.note(plain(note)));
		TestResult first = proof.results().stream().filter(r -> r.recording().equals(result.recording())).findFirst().orElseThrow();
		if (first != result) {
			out.text("This is the same fault as in " + plain(first.test().number()) + ", and is judged from the same run: " + plain(result.account().summary()) + ".");
			return;
		}
		out.table(List.of("", "Before", "Measured", "Predicted"), sideBySide(result));
		TestReport.evidence(out, result.run());
	}

	private static List<List<String>> sideBySide(TestResult result) {
		List<List<String>> rows = new ArrayList<>();
		rows.add(List.of("Outcome", "", plain(result.account().summary()) + ".", result.forecast().map(f -> plain(f.summary())).orElse(NOTHING)));
		time("Node lost", result, Times::lost, rows);
		time("Fenced", result, Times::fenced, rows);
		time("Running again", result, Times::recovered, rows);
		for (Account.Whereabouts service : result.account().services()) {
			Optional<List<String>> expected = result.forecast().map(f -> f.services().get(service.name()));
			rows.add(List.of(RichText.value(service.name()), place(service.before(), " and "), place(service.after(), " and "), expected.map(nodes -> place(nodes, " or ")).orElse(NOTHING)));
		}
		return rows;
	}

	private static void time(String title, TestResult result, Function<Times, OptionalLong> which, List<List<String>> rows) {
		OptionalLong measured = which.apply(result.account().times());
		if (measured.isPresent() || predicted(result, which).isPresent()) {
			rows.add(List.of(title.replace(' ', '\u00a0'), "", seconds(measured), seconds(predicted(result, which))));
		}
	}

	private static OptionalLong predicted(TestResult result, Function<Times, OptionalLong> which) {
		return which.apply(result.forecast().map(Forecast::times).orElse(Times.NONE));
	}

	private static String place(List<String> nodes, String joint) {
		return nodes.isEmpty() ? "stopped" : String.join(joint, nodes.stream().map(RichText::value).toList());
	}

	private static String seconds(OptionalLong millis) {
		return millis.isPresent() ? Times.seconds(millis.getAsLong()).replace(' ', '\u00a0') : NOTHING;
	}

	private static List<String> numbers(List<TestResult> results) {
		return results.stream().map(r -> plain(r.test().number())).toList();
	}
}
