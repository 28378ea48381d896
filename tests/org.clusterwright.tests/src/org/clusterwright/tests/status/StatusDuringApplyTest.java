package org.clusterwright.tests.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.state.JournalEntry.StepRecord;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.status.Answer;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.Concern;
import org.clusterwright.status.FailoverOutlook.Reason;
import org.clusterwright.status.FailoverOutlook.Reply;
import org.clusterwright.status.Judgement;
import org.clusterwright.status.Probe;
import org.clusterwright.status.StatusTable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What status says while an apply runs, and after one has stopped halfway. */
class StatusDuringApplyTest {
	private static final String RUNNING = "locked\nactive\n";

	private static RecordedMachines healthy() {
		return new RecordedMachines("move", "end", "node1", "node2");
	}

	private static RecordedMachines inStandby() {
		return healthy().change(Probe.SERVICES, "(id=\"2\" online=\"true\" standby=\")false", "$1true");
	}

	/** An entry of three steps, of which the second has this title. */
	private static String entry(String outcome, int done, String title, Effect effect) {
		return entry(outcome, done, title, effect, StepKind.COROSYNC, List.of());
	}

	private static String entry(String outcome, int done, String title, Effect effect, StepKind kind,
			List<String> subjects) {
		List<StepRecord> steps = IntStream.range(0, 3).mapToObj(i -> new StepRecord(i == 1 ? title : "Install files",
				(i == 1 ? effect : Effect.NONE).id(), List.of(), i < done,
				(i == 1 ? kind : StepKind.FILES).id(), subjects, subjects)).toList();
		return new JournalEntry(JournalEntry.FORMAT_VERSION, 4, "root@desk", "2026-01-01T10:00:05Z", "", outcome, 1, 0,
				"", "", steps).json();
	}

	private static String at(String title, Effect effect) {
		return entry(JournalEntry.UNFINISHED, 1, title, effect);
	}

	private static String at(StepKind kind, String... subjects) {
		return entry(JournalEntry.UNFINISHED, 1, "Any title", Effect.NONE, kind, List.of(subjects));
	}

	private static ClusterStatus with(RecordedMachines machines, String apply) {
		return machines.applying(apply).status();
	}

	private static List<Concern> concerns(ClusterStatus status) {
		return status.judgements().stream().map(Judgement::concern).toList();
	}

	private static String advice(ClusterStatus status) {
		return String.join("\n", Stream.concat(status.judgements().stream().map(Judgement::look),
				status.failover().reasons().stream().map(Reason::look)).toList());
	}

	@Test
	void theTableShowsStandby() {
		assertEquals(List.of("member", "member, in standby"), StatusTable.of(inStandby().status()).rows().getFirst()
				.cells().stream().map(StatusTable.Cell::text).toList());
	}

	@Test
	void itsOwnStandbyIsStillANoButIsNotToBeUndone() {
		assertTrue(advice(inStandby().status()).contains("unstandby"));
		ClusterStatus status = with(inStandby(), RUNNING + at(StepKind.REMOVE_NODE, "node2"));
		assertEquals("applying a change, step 2 of 3", status.summary());
		assertEquals(Reply.NO, status.failover().reply());
		assertFalse(advice(status).contains("unstandby"), advice(status));
	}

	@Test
	void aStartingPacemakerFencesNobodyButAnElectedOneDoes() {
		String apply = RUNNING + at("Stop the cluster", Effect.FULL_STOP);
		RecordedMachines machines = healthy().change(Probe.SERVICES, "(id=\"2\"[^>]*unclean=\")false", "$1true")
				.change(Probe.SERVICES, "stop-all-resources=\"false", "stop-all-resources=\"true");
		assertTrue(concerns(with(machines, apply)).contains(Concern.FENCING));
		ClusterStatus starting = machines.change(Probe.SERVICES, "present=\"true", "present=\"false").status();
		assertFalse(concerns(starting).contains(Concern.FENCING));
		assertFalse(advice(starting).matches("(?s).*(stop-all-resources|fence devices).*"), advice(starting));
	}

	@Test
	void onlyTheNodeThatItTakesOutMayBeOutside() {
		RecordedMachines machines = healthy().stopped("node2");
		ClusterStatus own = with(machines, RUNNING + at(StepKind.RESTART_NODE, "node2"));
		assertFalse(concerns(own).contains(Concern.NOT_MEMBER));
		assertTrue(own.judgements().stream().anyMatch(j -> j.means().contains("node2 is not in the cluster")));
		assertTrue(concerns(with(machines, RUNNING + at(StepKind.RESTART_NODE, "node1")))
				.contains(Concern.NOT_MEMBER));
	}

	@Test
	void faultsThatItDoesNotCauseStay() {
		RecordedMachines cut = new RecordedMachines("cut-replication", "cut", "node1", "node2");
		List<Judgement> faults = cut.status().judgements();
		assertFalse(faults.isEmpty());
		assertTrue(with(cut, RUNNING + at("Reload corosync", Effect.RELOAD)).judgements().containsAll(faults));
	}

	@Test
	void onlyTheDrbdResourceThatItSetsUpMayBeWaiting() {
		RecordedMachines waiting = healthy().change(Probe.KERNEL, "cs:Connected", "cs:WFConnection");
		assertTrue(concerns(with(waiting, RUNNING + at(StepKind.DRBD_COPIES, "files2")))
				.contains(Concern.NO_CONNECTION));
		assertFalse(concerns(with(waiting, RUNNING + at(StepKind.DRBD_COPIES, "db", "files")))
				.contains(Concern.NO_CONNECTION));
	}

	@Test
	void theLockNamesWhoAppliesUntilThereIsAnEntry() {
		assertTrue(with(healthy(), RUNNING + "who root@desk\n").judgements().stream()
				.anyMatch(judgement -> judgement.means().startsWith("root@desk is applying")));
	}

	@Test
	void anInterruptedApplyIsToBeFinished() {
		String mark = "mark " + Marks.STANDBY + "\n";
		ClusterStatus died = with(inStandby(), "locked\n" + mark + at("Reload corosync", Effect.RELOAD));
		assertTrue(concerns(died).contains(Concern.APPLY_SILENT));
		String failed = entry(JournalEntry.FAILED, 1, "Reload corosync", Effect.RELOAD);
		ClusterStatus stopped = with(inStandby(), mark + failed);
		assertTrue(stopped.judgements().stream().map(Judgement::says).toList()
				.contains("The last apply stopped at step 2 of 3"));
		assertFalse(advice(died).contains("unstandby") || advice(stopped).contains("unstandby"));
		assertTrue(advice(with(inStandby(), failed)).contains("unstandby"), "without the mark it is an operator's");
	}

	@Test
	void aFinishedApplyLeavesNoTraceThoughOneNodeMissedItsEnd() {
		RecordedMachines machines = healthy().applying(entry(JournalEntry.DONE, 3, "Reload corosync", Effect.RELOAD));
		machines.answers.get("node2").put(Probe.APPLY,
				new Answer(0, "locked\n" + at("Reload corosync", Effect.RELOAD)));
		assertEquals(healthy().status().judgements(), machines.status().judgements());
	}

	@Test
	void aLockBesideAnEndedEntryIsTheEndOfThatApplyOrTheStartOfTheNext() {
		String done = entry(JournalEntry.DONE, 3, "Reload corosync", Effect.RELOAD);
		assertEquals(List.of("applying a change, the final check", "applying a change, the first checks"),
				Stream.of("10", "11").map(hour -> RUNNING + "since 2026-01-01T" + hour + ":00:00Z\n" + done)
						.map(report -> with(healthy(), report).summary()).toList());
	}

	@ParameterizedTest
	@ValueSource(strings = {"", "{", "{}", "{\"number\": \"x\"}", "{\"number\": 1e99}", "{\"steps\": 3}",
		"{\"who\": \"a\", \"outcome\": \"unfinished\", \"steps\": [null]}"})
	void aLockIsReportedWithoutAReadableJournal(String entry) {
		assertEquals("applying a change, the first checks", with(healthy(), RUNNING + entry).summary());
	}

	@Test
	void aFullStopThatNobodyFinishesIsAnError() {
		String work = "mark held\n" + at("Stop the cluster", Effect.FULL_STOP);
		assertFalse(concerns(with(healthy(), work)).contains(Concern.LEFT_STOPPED));
		RecordedMachines stopped = healthy().change(Probe.SERVICES, "stop-all-resources=\"false",
				"stop-all-resources=\"true");
		assertFalse(concerns(with(stopped, RUNNING + work)).contains(Concern.LEFT_STOPPED));
		assertTrue(concerns(with(stopped, work)).contains(Concern.LEFT_STOPPED));
	}
}
