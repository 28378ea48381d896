package org.clusterwright.tests.status;

import static org.clusterwright.apply.state.JournalEntry.DONE;
import static org.clusterwright.apply.state.JournalEntry.FAILED;
import static org.clusterwright.apply.state.JournalEntry.UNFINISHED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.state.JournalEntry.StepRecord;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.Concern;
import org.clusterwright.status.Judgement;
import org.clusterwright.status.Probe;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What status says while a job runs, and after one has stopped halfway. */
class StatusDuringJobTest {
	private static final String RUNNING = "locked\nactive\n";

	private static RecordedMachines healthy() {
		return new RecordedMachines("move", "end", "node1", "node2");
	}

	/** Three steps about node2. Without a job it is an apply, whose number says nothing about the jobs. */
	private static String entry(int hour, String job, String outcome) {
		StepKind kind = job.contains("fence") ? StepKind.FENCE
				: job.equals("start") ? StepKind.RESTART_CLUSTER : StepKind.REBOOT;
		List<StepRecord> steps = IntStream.range(0, 3).mapToObj(i -> new StepRecord("Any title", Effect.NONE.id(),
				List.of(), i == 0 || outcome.equals(DONE), kind.id(), List.of("node2"), List.of())).toList();
		return new JournalEntry(JournalEntry.FORMAT_VERSION, job.isEmpty() ? 40 : hour, "root@desk",
				"2026-01-01T0" + hour + ":00:00Z", "", outcome, 1, 0, "", "", steps, "", List.of(), List.of(), "",
				List.of(), job).json();
	}

	private static List<Concern> concerns(RecordedMachines machines, String report) {
		return machines.applying(report).status().judgements().stream().map(Judgement::concern).toList();
	}

	private static List<Concern> reported(String... parts) {
		return concerns(healthy(), String.join("", parts)).stream().filter(Concern::isAboutApply).toList();
	}

	@Test
	void itsNodeMayBeOutsideButIsNeverLostOrFencedInSilence() {
		for (String job : List.of("update", "start", "fence node2")) {
			String report = RUNNING + entry(1, "", DONE) + entry(2, job, UNFINISHED);
			assertEquals("running a job (" + job + "), step 2 of 3", healthy().applying(report).status().summary());
			assertEquals(job.startsWith("fence"),
					concerns(healthy().stopped("node2"), report).contains(Concern.NOT_MEMBER));
			assertTrue(concerns(new RecordedMachines("move", "end", "node1"), report).contains(Concern.NODE_QUIET));
			assertTrue(concerns(healthy().change(Probe.SERVICES, "(id=\"2\"[^>]*unclean=\")false", "$1true"), report)
					.contains(Concern.FENCING));
		}
	}

	@Test
	void anInterruptedJobIsToBeRunAgain() {
		ClusterStatus status = healthy().change(Probe.SERVICES, "(id=\"2\" online=\"true\" standby=\")false", "$1true")
				.applying("mark standby\n" + entry(1, "reboot node2", FAILED)).status();
		String said = status.judgements() + " " + status.failover();
		assertTrue(said.contains("A job has stopped (reboot node2) at step 2 of 3"), said);
		assertTrue(status.failover().reasons().getFirst().look().contains("operate FILE reboot node2\""), said);
		assertFalse(said.contains("apply") || said.contains("unstandby"), said);
		assertTrue(healthy().applying("locked\n" + entry(1, "confirm-fenced node2", UNFINISHED)).status().judgements()
				.stream().anyMatch(j -> j.concern() == Concern.JOB_SILENT && j.look().contains("cut its power first")));
	}

	@Test
	void noJobHidesAnUnfinishedApply() {
		String apply = entry(1, "", FAILED);
		assertEquals(List.of(Concern.APPLY_UNFINISHED), reported(apply, entry(2, "start", DONE)));
		assertEquals(List.of(Concern.APPLY_UNFINISHED, Concern.JOB_UNFINISHED),
				reported(apply, entry(2, "start", FAILED)));
		assertEquals(List.of(Concern.APPLY_UNFINISHED, Concern.JOB_RUNNING),
				reported(RUNNING, apply, entry(2, "start", UNFINISHED)));
	}

	@Test
	void aJobIsOverOnceLaterWorkHasFinished() {
		String job = entry(2, "update", UNFINISHED);
		assertEquals(List.of(Concern.JOB_UNFINISHED), reported(entry(1, "", DONE), job));
		for (String later : List.of("", "start", "fence node2")) {
			assertEquals(List.of(), reported(entry(3, later, DONE), job));
		}
		assertEquals(List.of(), reported(entry(1, "fence node2", FAILED)));
	}

	@Test
	@StartsPrograms
	void theProbeFindsTheHolderOfTheLockBehindLaterFencing(@TempDir Path state) throws IOException {
		List<String> jobs = List.of(entry(1, "stop", DONE), entry(2, "start", UNFINISHED),
				entry(3, "fence node2", FAILED), entry(4, "confirm-fenced node2", DONE));
		for (int i = 0; i < jobs.size(); i++) {
			Files.writeString(Files.createDirectories(state.resolve("jobs/00000" + (i + 1))).resolve("entry.json"),
					jobs.get(i));
		}
		Files.writeString(state.resolve("lock"), "id\nroot@desk\n2026-01-01T02:00:00Z\n");
		String probe = DataLines.text(Probe.class, "probe.sh").replace(Scripts.STATE, ".");
		String report = Tool.run(state, "sh", "-c",
				probe.substring(probe.indexOf("apply() {"), probe.indexOf("every 2 ")) + "apply").assertOk().output();
		assertEquals("running a job (start), step 2 of 3", healthy().applying(report).status().summary());
		assertEquals(List.of(Concern.JOB_SILENT), reported(report.replace("active\n", "")));
	}
}
