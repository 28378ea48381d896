package org.clusterwright.tests.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

import org.clusterwright.status.incidents.Diagnosis;
import org.clusterwright.status.incidents.IncidentVerdict;
import org.clusterwright.status.incidents.Verdicts;
import org.clusterwright.status.logs.EventRules;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Recorded incidents as an administrator would find them in the middle, or in an excerpt. */
class PartialLogsTest {
	/** The BMC does not answer here, and the PDUs fence the node 80 s after its loss. */
	private static final String SECOND_LEVEL = "machines/recorded/nfs-debian12/cut-replication";

	private static Diagnosis judge(String folder, Predicate<String> kept) throws IOException {
		return Verdicts.of(VerdictPropertiesTest.evidence(VerdictPropertiesTest.logs(folder).stream()
				.map(log -> log.stream().filter(kept).toList()).toList(), EventRules.ours()), Optional.empty(),
				Long.MIN_VALUE, Long.MAX_VALUE);
	}

	private static Diagnosis until(String folder, String time) throws IOException {
		return judge(folder, line -> line.compareTo(time) < 0);
	}

	private static List<IncidentVerdict> ofKind(Diagnosis diagnosis, String kind) {
		return diagnosis.verdicts().stream().filter(verdict -> verdict.kind().equals(kind)).toList();
	}

	@Test
	void whileTheNextDeviceWorksServicesComeFirstAndNoConfirmationIsOffered() throws IOException {
		Diagnosis waiting = until(SECOND_LEVEL, "2026-12-26T09:49:53");
		assertEquals("Lost with a node that is not fenced yet: files_fs, files_server-nfsserver, "
				+ "files_export-exportfs and 3 more since Dec 26 09:48:39.", waiting.standing().getFirst());
		String advice = ofKind(waiting, "fencing-failed").getFirst().advice();
		assertTrue(advice.contains("check-fencing") && !advice.contains("confirm"), advice);
	}

	@Test
	void aDeviceThatFailedIsStillNamedOnceAnotherHasWorked() throws IOException {
		assertEquals("bmc_node1 could not fence node1.example.com, so fencing ended only after 80 s; "
				+ "node1 rejoined after 121 s.",
				ofKind(judge(SECOND_LEVEL, _ -> true), "node-died").getFirst().outcome());
	}

	@Test
	void whatHasFailedIsDownUntilItHasStartedElsewhere() throws IOException {
		assertEquals("Down: postgresql-pgsql since Jan 1 22:57:42.",
				judge("incidents/slow-start", _ -> true).standing().getFirst());
		assertEquals(List.of(), judge("incidents/slow-start", line -> !line.contains(" node2 ")).down(),
				"it may have started on the node whose log is missing");
	}

	@Test
	void aDeadBondIsNotBlamedForASilentPeer() throws IOException {
		assertEquals(IncidentVerdict.Certainty.UNKNOWN,
				ofKind(until(SECOND_LEVEL, "2026-12-26T09:48:39"), "unknown").getFirst().certainty());
	}

	@Test
	void oneSideOfAStallDoesNotBlameTheNetwork() throws IOException {
		assertEquals(List.of(IncidentVerdict.Certainty.UNKNOWN),
				judge("incidents/stall", line -> line.compareTo("2026-12-26T16:22:24.542364") > 0).verdicts().stream()
						.map(IncidentVerdict::certainty).toList());
	}

	@Test
	void aNodeThatStartsDoesNotMissItself() throws IOException {
		assertEquals(IncidentVerdict.Certainty.UNKNOWN,
				ofKind(until("incidents/one-night", "2026-12-26T18:25:15"), "quorum-lost").getFirst().certainty());
	}

	@Test
	void theFirstFenceDeviceEndsTheLackOfOne() throws IOException {
		assertEquals(1, until("incidents/four-faults", "2026-12-26T19:33:51").stillWrong().size());
		assertEquals(List.of(), until("incidents/four-faults", "2026-12-26T19:33:52").stillWrong());
	}

	@Test
	void aCheckAndARestartThatFailAlikeAreToldOnce() throws IOException {
		Diagnosis dead = judge("incidents/dead-bmc", _ -> true);
		assertEquals(List.of("start-failed"), dead.stillWrong().stream()
				.filter(verdict -> verdict.subject().resource().equals("bmc_node1")).map(IncidentVerdict::kind)
				.toList());
		assertEquals(1, ofKind(dead, "monitor-failed").size(), "JSON keeps both");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aCleanupIsAdvisedUntilItIsLogged(boolean isCleaned) throws IOException {
		IncidentVerdict failure =
				ofKind(judge("incidents/one-night", line -> isCleaned || !line.contains("-> (unset)")),
				"monitor-failed").getFirst();
		assertTrue(failure.isOver());
		assertEquals(!isCleaned, failure.advice().contains("cleanup"), failure::advice);
	}
}
