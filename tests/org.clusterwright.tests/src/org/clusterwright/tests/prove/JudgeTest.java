package org.clusterwright.tests.prove;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;

import org.clusterwright.apply.client.ClientResult;
import org.clusterwright.apply.client.ClientResult.Verdict;
import org.clusterwright.practice.Event;
import org.clusterwright.prove.Attempts;
import org.clusterwright.prove.Basis;
import org.clusterwright.prove.Fault;
import org.clusterwright.prove.Judge;
import org.clusterwright.prove.Recording;
import org.clusterwright.prove.Snapshot;
import org.clusterwright.prove.TestResult;
import org.clusterwright.prove.TestResult.Status;
import org.junit.jupiter.api.Test;

/** Verdicts on recordings of real practice clusters, and on such recordings with one fact changed. */
class JudgeTest {
	private static void assertFails(Recorded recorded, Fault.Kind kind, String text) {
		TestResult result = recorded.result();
		assertEquals(Status.FAILED, result.status());
		assertEquals(kind, result.faults().getFirst().kind(), result.faults().toString());
		assertTrue(result.faults().getFirst().text().startsWith(text), result.faults().toString());
	}

	@Test
	void aNodeIsFencedByEachMethodAsPredicted() throws IOException {
		for (String number : List.of("F1", "F2")) {
			TestResult result = Recorded.of("no-delay", number).result();
			assertEquals(Status.PASSED, result.status(), result.faults().toString());
			assertEquals(List.of(), result.differences());
			assertTrue(result.deviation().isPresent() && result.isOnTime(), result.deviation().toString());
		}
		assertEquals("an-node01 was fenced by ipmi_an01; vm1 and vm2 moved to an-node02", Recorded.of("no-delay", "F1").as("S1").result().account().summary());
	}

	@Test
	void aSimulatedTestCanFailButNotPass() throws IOException {
		assertEquals(Status.NO_FAULT, Recorded.of("no-delay", "N1a").result().status());
		assertFails(Recorded.of("one-switch", "N1a"), Fault.Kind.NODE_LOST, "The cluster split: an-node01 and an-node02 lost contact with each other");
	}

	@Test
	void theHardwareIsBelievedAndNotTheCluster() throws IOException {
		Recorded powered = Recorded.of("no-delay", "F1").without(e -> e.kind() == Event.Kind.POWER_OFF);
		assertFails(powered, Fault.Kind.NOT_FENCED, "ipmi_an01 reported that an-node01 was fenced, but it never lost power");
		assertEquals(List.of("Fencing was predicted to power off an-node01; it powered off none"), powered.result().differences());
		assertFails(Recorded.of("no-delay", "F2").without(e -> e.kind() == Event.Kind.OUTLET_OFF), Fault.Kind.NOT_FENCED,
				"pdu2 reported that an-node01 was fenced, but the outlets that feed it were never all off");
	}

	@Test
	void aNodeThatHasNotAnsweredProvesNothing() throws IOException {
		Recorded quiet = Recorded.of("no-delay", "N1a");
		Recording was = quiet.recording();
		Snapshot unheard = new Snapshot(was.before().running(), Map.of());
		Recording silent = new Recording(was.begun(), was.ended(), unheard, was.after(), was.journal(), was.logs(), 0, 0, List.of(), List.of());
		assertEquals("Pacemaker on an-node01 did not answer, so what runs there is unknown",
				Judge.faults(quiet.subject(), quiet.test().exercise(), silent).getFirst().text());
	}

	@Test
	void aServiceThatRunsButAnswersNoClientFailsTheTest() throws IOException {
		assertFails(withClient(Verdict.NO_ANSWER, "port 80 refuses connections"), Fault.Kind.SERVICE_DOWN,
				"web has started on an-node02, but fails the client check: port 80 refuses connections");
		assertEquals(List.of("It was not predicted that web would fail its clients"),
				withClient(Verdict.NO_ANSWER, "port 80 refuses connections").result().differences());
		TestResult answered = withClient(Verdict.ANSWERS, "HTTP 200").result();
		assertEquals(Status.PASSED, answered.status());
		assertEquals(List.of("web answers on an-node02: HTTP 200."), answered.notes());
		assertEquals(List.of("web was not checked by a client on an-node02: it has no port."),
				withClient(Verdict.NOT_CHECKED, "it has no port").result().notes());
	}

	@Test
	void aServiceThatWasFaultyAllAlongPassesNoTestOfServices() throws IOException {
		Recorded asked = withClient(Verdict.NOT_CHECKED, "HTTP status 502, as before").as("S1");
		Attempts attempts = new Attempts(asked.subject(), asked.test().exercise());
		attempts.add(asked.recording().with(asked.recording().clients(), _ -> true, 0));
		TestResult result = TestResult.of(asked.subject(), asked.test(), Basis.of(asked.test().exercise(), asked.subject()), attempts);
		assertEquals(Status.INCONCLUSIVE, result.status());
		assertTrue(result.unserved().orElseThrow().startsWith("web answered with an error even before the test"));
		assertEquals(List.of("web is faulty on an-node02: HTTP status 502, as before."), result.notes());
	}

	private static Recorded withClient(Verdict verdict, String detail) throws IOException {
		Recorded fenced = Recorded.of("no-delay", "F1");
		ClientResult result = new ClientResult("web", "web", "an-node01", "an-node02", verdict, -1, false, detail);
		return new Recorded(fenced.subject(), fenced.test(), fenced.recording().with(List.of(result), _ -> false, 0));
	}

	@Test
	void anotherMethodIsNoProofOfThisOne() throws IOException {
		Recorded byPdu = Recorded.of("no-delay", "F1").logging(line -> line.replace("using ipmi_an01", "using pdu2"));
		assertFails(byPdu, Fault.Kind.WRONG_METHOD, "The method ipmi did not fence an-node01; pdu2 did");
		assertEquals(Status.NO_FAULT, byPdu.as("S1").result().status());
	}

	@Test
	void swappedWiresFenceTheWrongNode() throws IOException {
		assertFails(Recorded.of("swapped-outlets", "F2"), Fault.Kind.WRONG_NODE, "The wrong node was fenced: an-node02 aimed at an-node01, but pdu2 powered off an-node02");
		assertFails(Recorded.of("swapped-bmcs", "F1"), Fault.Kind.WRONG_NODE, "The wrong node was fenced: an-node02 aimed at an-node01, but an-node02/bmc powered off an-node02");
	}

	@Test
	void aRaceFailsEvenIfOneNodeIsLucky() throws IOException {
		Recorded race = Recorded.of("no-delay", "Q1");
		assertFails(race, Fault.Kind.RACE, "an-node01 and an-node02 fenced each other, and both lost power");
		assertFails(race.without(e -> e.node().equals("an-node01")), Fault.Kind.RACE, "an-node01 and an-node02 tried to fence each other at the same time");
	}

	@Test
	void aHeadStartDecidesTheRaceEvenIfTheLoserCouldNotLogIt() throws IOException {
		assertEquals(Status.PASSED, Recorded.of("sound", "Q1").logging(line -> line.replace("Delaying", "")).result().status());
	}

	@Test
	void aGuestMustComeBackAndNeverRunTwice() throws IOException {
		assertFails(Recorded.of("guest-without-disk", "F3"), Fault.Kind.SERVICE_DOWN, "vm4 did not come back: its disk is not on an-node01");
		Recorded good = Recorded.of("no-delay", "F1");
		assertFails(good.and(new Event(good.recording().ended(), Event.Kind.RAN_TWICE, "an-node02", "vm1", "", "vm1 ran twice")), Fault.Kind.RAN_TWICE, "vm1 ran twice");
	}

	@Test
	void aBusyMachineIsNeverBlamedOnTheDesign() throws IOException {
		Recorded good = Recorded.of("no-delay", "N1a");
		Recorded bad = Recorded.of("one-switch", "N1a");
		Recorded paused = bad.logging(l -> l.replaceFirst("\\[TOTEM ] A processor failed.*", "[MAIN  ] Corosync main process was not scheduled for 3512.5000 ms (threshold is 2400.0000 ms)"));
		for (Recorded busy : List.of(bad.stalled(4_000), paused)) {
			assertEquals(Status.INCONCLUSIVE, busy.result().status());
			assertEquals(List.of(), busy.result().faults());
			assertEquals(List.of("Attempt 1 of 2 does not count: this machine stalled for 4 s."), Recorded.after(busy, good).notes());
		}
		assertEquals(Status.INCONCLUSIVE, bad.answeringIn(900).result().status());
		assertEquals(Status.NO_FAULT, Recorded.after(bad, good, good).status());
		assertEquals(Status.FAILED, Recorded.after(bad, good, bad).status());
		assertEquals(Status.FAILED, Recorded.after(Recorded.of("swapped-outlets", "F2").stalled(9_000)).status(), "no stall swaps outlets");
	}
}
