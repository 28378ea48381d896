package org.clusterwright.tests.trial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

import org.clusterwright.core.runbook.Exercise;
import org.clusterwright.core.runbook.PlannedTest;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.prove.trial.TestRecording;
import org.clusterwright.prove.trial.TestRun;
import org.clusterwright.prove.trial.TestRun.Verdict;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.Probe;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.status.RecordedMachines;
import org.junit.jupiter.api.Test;

/** Run Test passes only on evidence. The moments and the log are those of a hung virtual machine. */
class TestEvidenceTest {
	private static final EffectiveCluster NFS = Designs.effective(Designs.read("testdata/machines/nfs.cluster"));
	private static final EffectiveNode NODE1 = NFS.nodes().getFirst();
	private static final PlannedTest HANG = new PlannedTest("F1", "hang node1", "", Optional.of("node1"));
	private static final List<String> LOG = Designs.read("testdata/machines/recorded/nfs-debian12/hang/node2.log")
			.lines().filter(line -> line.contains("pacemaker-fenced")).toList();
	private static final Optional<Verdict> SAID_PASSED = Optional.of(Verdict.PASSED);

	private final RecordedMachines before = new RecordedMachines("switch", "end", "node1", "node2");
	private final RecordedMachines after = new RecordedMachines("hang", "broken", "node2");

	private TestRun run(PlannedTest test, Optional<Verdict> judged, List<String> log) {
		TestRecording recording = new TestRecording(test, before.status(), InstantSource.system());
		recording.add(after.status());
		return recording.end(judged, "", log);
	}

	private static PlannedTest byHand(Exercise exercise) {
		return new PlannedTest("F2", "", "", Optional.empty(), exercise);
	}

	private static PlannedTest method(int index) {
		return byHand(new Exercise.Death(List.of(), NODE1, Optional.of(NFS.fencing().methods(NODE1).get(index))));
	}

	private static void assertRun(Verdict verdict, List<String> reasons, TestRun run) {
		assertEquals(verdict + " " + reasons, run.verdict() + " " + run.reasons());
	}

	private void forgetHistory() {
		after.change(Probe.SERVICES, "<fence_event [^>]*>", "");
	}

	@Test
	void theHistoryOrTheLogIsEvidence() {
		assertRun(Verdict.PASSED, List.of(), run(HANG, Optional.empty(), List.of()));
		forgetHistory();
		assertRun(Verdict.PASSED, List.of(), run(HANG, Optional.empty(), LOG));
	}

	@Test
	void theFencedNodeMayBootAloneButNotStayAlone() {
		TestRecording recording = new TestRecording(HANG, before.status(), InstantSource.system());
		recording.add(after.status());
		ClusterStatus booting = after.booting("node1").status();
		assertEquals("node1 was fenced and has not rejoined yet", booting.summary());
		recording.add(booting);
		assertRun(Verdict.FAILED, List.of("node1 and node2 cannot see each other"),
				recording.end(Optional.empty(), "", LOG));
		recording.add(new RecordedMachines("hang", "end", "node1", "node2").status());
		assertTrue(recording.isOver());
		assertRun(Verdict.PASSED, List.of(), recording.end(Optional.empty(), "", LOG));
	}

	@Test
	void servicesThatRunElsewhereAreNoEvidence() {
		forgetHistory();
		assertRun(Verdict.UNPROVEN, List.of("no log and no fence history shows that node1 was fenced"),
				run(HANG, Optional.empty(), List.of()));
		assertRun(Verdict.FAILED, List.of("node1 was not fenced"), run(HANG, Optional.empty(),
				LOG.stream().filter(line -> line.contains("Requesting")).toList()));
	}

	@Test
	void anEarlierFencingIsNoEvidence() {
		before.change(Probe.SERVICES, "<status ",
				"<fence_history><fence_event target=\"node1.example.com\" status=\"success\"/></fence_history>$0");
		after.change(Probe.SERVICES, "<fence_event [^>]*>",
				"<fence_event target=\"node1.example.com\" status=\"success\"/>");
		assertEquals(Verdict.UNPROVEN, run(HANG, Optional.empty(), List.of()).verdict());
	}

	@Test
	void withFencingDisabledNoFencingTestPasses() {
		before.change(Probe.SERVICES, "stonith-enabled=\"true\"", "stonith-enabled=\"false\"");
		assertTrue(new TestRecording(HANG, before.status(), InstantSource.system()).isHopeless());
		List<String> reasons = List.of("Fencing is disabled");
		assertRun(Verdict.FAILED, reasons, run(HANG, Optional.empty(), LOG));
		assertRun(Verdict.FAILED, reasons, run(method(0), SAID_PASSED, LOG));
		assertRun(Verdict.FAILED, reasons,
				run(byHand(new Exercise.Split(List.of(), NODE1, Optional.empty())), SAID_PASSED, LOG));
	}

	@Test
	void aConfirmationByHandIsNoFencing() {
		after.change(Probe.SERVICES, "delegate=\"[^\"]*\"", "delegate=\"a human\"");
		assertRun(Verdict.FAILED, List.of("node1 was confirmed by hand, not fenced"),
				run(HANG, Optional.empty(), List.of()));
	}

	@Test
	void aPersonsPassDoesNotCountAgainstTheEvidence() {
		assertRun(Verdict.PASSED, List.of(), run(method(0), SAID_PASSED, LOG));
		assertRun(Verdict.FAILED, List.of("The method pdu did not fence node1; bmc_node1 did"),
				run(method(1), SAID_PASSED, LOG));
		assertRun(Verdict.UNPROVEN, List.of("no log shows that the method pdu fenced node1"),
				run(method(1), SAID_PASSED, List.of()));
		assertRun(Verdict.FAILED, List.of("node1 dropped out of the cluster"),
				run(byHand(new Exercise.Outage(List.of(), true)), SAID_PASSED, List.of()));
	}

	@Test
	void whatNobodyCouldWatchIsNotProven() {
		TestRecording recording = new TestRecording(HANG, before.status(), InstantSource.system());
		recording.add(new RecordedMachines("hang", "broken").status());
		TestRun run = recording.end(Optional.empty(), "", List.of());
		assertEquals(Verdict.UNPROVEN, run.verdict());
		assertTrue(run.reasons().contains("no node that stayed up has answered"), run.reasons().toString());
	}
}
