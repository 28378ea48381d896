package org.clusterwright.prove;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.practice.PracticePlan;
import org.clusterwright.prove.TestResult.Status;

/**
 * The results of a test plan, or of some of its tests.
 *
 * @param warnings about all results, as sentences
 * @param checksum the SHA-256 of the design
 * @param planned  how many tests the whole plan has
 * @param obstacle why the design cannot run here, as a clause; then there are only predictions
 * @param errors   of the design, which was tested in spite of them
 * @param limits   what was not real, as sentences
 */
public record Proof(String cluster, long version, String stack, List<String> warnings, String checksum, List<String> nodes, Instant begun, Duration took, int planned,
		Optional<String> obstacle, List<String> errors, List<String> limits, List<TestResult> results) {
	/** A measured time that differs from the predicted one by more is pointed out. */
	public static final int TOLERANCE_PERCENT = 30;

	private static final String STAND_INS = "The stand-ins replace ";

	public static Proof of(Subject subject, Instant begun, Duration took, List<TestResult> results) {
		EffectiveCluster cluster = subject.cluster();
		List<String> limits = new ArrayList<>();
		subject.practice().ifPresent(p -> {
			limits.addAll(PracticePlan.SIMULATED);
			if (!p.standIns().isEmpty()) {
				limits.add(STAND_INS + RunbookCluster.listed(p.standIns()) + ". Pacemaker orders, places and moves "
						+ "them as it would the real ones, but they start at once. No test shows that the real agents "
						+ "start or stop, not even one that passes.");
			}
			limits.addAll(p.aboutApplications());
			limits.addAll(p.unsimulated());
		});
		return new Proof(cluster.name().value(), cluster.version().value(), cluster.stack().name().toString(), subject.warnings(), subject.checksum(), subject.nodes(), begun, took,
				subject.tests().size(), subject.obstacle(), subject.errors(), limits, results);
	}

	/** The one of the limits that names the stand-in agents. */
	Optional<String> standInLimit() {
		return limits.stream().filter(limit -> limit.startsWith(STAND_INS)).findFirst();
	}

	public List<TestResult> with(Status status) {
		return results.stream().filter(r -> r.status() == status).toList();
	}

	/** The clauses of {@link TestResult#unserved}. */
	public List<String> unserved() {
		return results.stream().flatMap(r -> r.unserved().stream()).distinct().toList();
	}

	/** The other inconclusive tests. */
	public List<TestResult> tooBusy() {
		return with(Status.INCONCLUSIVE).stream().filter(r -> r.unserved().isEmpty()).toList();
	}

	/** "10 passed, 1 failed, 5 simulated without a fault, 1 not provable here". */
	public String tally() {
		List<String> parts = new ArrayList<>(List.of(with(Status.PASSED).size() + " passed", with(Status.FAILED).size() + " failed"));
		count(Status.INCONCLUSIVE, "inconclusive", parts);
		count(Status.NO_FAULT, "simulated without a fault", parts);
		count(Status.NOT_RUN, "not provable here", parts);
		return String.join(", ", parts);
	}

	private void count(Status status, String words, List<String> parts) {
		if (!with(status).isEmpty()) {
			parts.add(with(status).size() + " " + words);
		}
	}

	/** How well the prediction did, as sentences; empty if no test ran. */
	public String agreement() {
		List<TestResult> compared = results.stream().filter(r -> r.isDecided() && r.forecast().isPresent()).toList();
		if (compared.isEmpty()) {
			return "";
		}
		List<String> different = compared.stream().filter(r -> !r.differences().isEmpty()).map(r -> r.test().number()).toList();
		List<TestResult> timed = compared.stream().filter(r -> r.deviation().isPresent()).toList();
		Map<Boolean, List<String>> off = timed.stream().filter(r -> !r.isOnTime())
				.collect(Collectors.partitioningBy(r -> r.recording().orElseThrow().isSlow(), Collectors.mapping(r -> r.test().number(), Collectors.toList())));
		boolean onTime = !timed.isEmpty() && timed.stream().allMatch(TestResult::isOnTime);
		return (different.isEmpty() ? with(Status.FAILED).isEmpty() ? "Every outcome was as predicted." : "Every outcome was as predicted, including the failures." : "The outcome of " + RunbookCluster.listed(different) + " was not as predicted.")
				+ (onTime ? " Every time was within " + TOLERANCE_PERCENT + "% of the prediction." : "")
				+ (off.get(false).isEmpty() ? "" : " The time of " + RunbookCluster.listed(off.get(false)) + " was more than " + TOLERANCE_PERCENT + "% off the prediction.")
				+ (off.get(true).isEmpty() ? "" : " The machine was too busy to measure the time of " + RunbookCluster.listed(off.get(true)) + ".");
	}
}
