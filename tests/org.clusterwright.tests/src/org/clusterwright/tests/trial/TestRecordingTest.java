package org.clusterwright.tests.trial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.clusterwright.core.runbook.PlannedTest;
import org.clusterwright.prove.trial.TestRecording;
import org.clusterwright.prove.trial.TestReport;
import org.clusterwright.prove.trial.TestRun;
import org.clusterwright.prove.trial.TestRun.Verdict;
import org.clusterwright.tests.status.Recorded;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A test of the test plan, from a hung node to the report. */
class TestRecordingTest {
	private static final PlannedTest HANG = new PlannedTest("F3", "hang an-node02", "ipmi fences an-node02", Optional.of("an-node02"));

	@TempDir
	Path directory;
	private Instant now = Instant.parse("2011-09-15T16:13:28Z");

	private void after(TestRecording recording, int seconds, String moment, String... lost) {
		now = recording.begun().plusSeconds(seconds);
		recording.add(Recorded.status(moment, lost));
	}

	@Test
	void aHungNodeMustBeLostAndFencedAndItsGuestsRunElsewhere() throws IOException {
		TestRecording recording = new TestRecording(HANG, Recorded.status("1-usual"), () -> now);
		after(recording, 10, "2-fencing", "an-node02");
		assertEquals(Optional.of(List.of("an-node02 was not fenced", "vm3 did not start elsewhere", "vm4 did not start elsewhere")), recording.missing());
		after(recording, 24, "3-moved", "an-node02");
		assertEquals(Optional.of(List.of()), recording.missing());
		assertFalse(recording.isOver(), "it is not back yet");
		after(recording, 180, "4-back");
		assertTrue(recording.isOver());
		TestRun run = recording.end(Optional.empty(), "digimer", List.of("Sep 15 16:13:38 an-node01 fenced[1]: fence an-node02 <success>"));
		assertEquals(Verdict.PASSED, run.verdict(), run.reasons().toString());
		List<String> moments = run.moments().stream().map(m -> m.seconds() + " " + m.what()).toList();
		assertTrue(moments.containsAll(List.of("0 an-node02 is lost", "0 an-node02 is being fenced", "14 an-node02 has been fenced", "14 vm3 runs on an-node01", "170 an-node02 is back in the cluster")), moments.toString());

		TestReport report = new TestReport(directory.resolve("an-clusterA.cluster"));
		report.add("an-clusterA", List.of(HANG, new PlannedTest("N1a", "switch switch1 off", "", Optional.empty())), run);
		assertEquals(List.of(run), report.runs());
		String document = Files.readString(report.document());
		assertTrue(document.contains("passed") && document.contains("not yet") && document.contains("fence an-node02 &lt;success&gt;"), document);
		Files.writeString(directory.resolve("an-clusterA.tests.json"), "my own notes");
		assertThrows(IOException.class, () -> report.add("an-clusterA", List.of(), run));
		assertEquals("my own notes", Files.readString(directory.resolve("an-clusterA.tests.json")));
	}

	@Test
	void thatAnotherDeviceFencedIsNoProof() {
		TestRecording recording = new TestRecording(HANG, Recorded.status("1-usual"), () -> now);
		after(recording, 10, "2-fencing", "an-node02");
		after(recording, 24, "3-moved", "an-node02");
		String one = "pacemaker-fenced[87]:  notice: Operation 'reboot' [4197] targeting an-node02.alteeve.com using ipmi_an02 returned 0 ";
		TestRun good = recording.end(Optional.empty(), "", List.of(one));
		assertEquals(Verdict.PASSED, good.verdict(), good.reasons().toString());
		assertTrue(good.moments().stream().anyMatch(m -> m.what().equals("an-node02 has been fenced by ipmi_an02")), good.moments().toString());
		TestRun other = recording.end(Optional.empty(), "", List.of(one.replace("returned 0", "returned 1"), one.replace("ipmi_an02", "pdu2")));
		assertEquals(Verdict.FAILED, other.verdict());
		assertEquals(List.of("ipmi_an02 failed to fence an-node02; pdu2 did it"), other.reasons());
	}

	@Test
	void whatDidNotHappenIsWhyItFailed() {
		TestRecording recording = new TestRecording(HANG, Recorded.status("1-usual"), () -> now);
		after(recording, 10, "2-fencing", "an-node02");
		TestRun run = recording.end(Optional.empty(), "", List.of());
		assertEquals(Verdict.FAILED, run.verdict());
		assertEquals("an-node02 was not fenced", run.reasons().get(0));
	}
}
