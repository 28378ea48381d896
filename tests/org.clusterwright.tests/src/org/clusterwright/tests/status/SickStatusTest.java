package org.clusterwright.tests.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;

import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.status.Answer;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.Concern;
import org.clusterwright.status.FailoverObstacle;
import org.clusterwright.status.Probe;
import org.clusterwright.status.StatusCause;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** States that look healthy to whoever only asks what runs. */
class SickStatusTest {
	private final RecordedMachines machines = new RecordedMachines("move", "end", "node1", "node2");

	@ParameterizedTest
	@CsvSource({ "healthy, false", "catching-up, false", "no-primary, true" })
	void aDatabaseWithoutAPrimaryIsDownAlthoughTheDesignLacksIt(String state, boolean isDown) {
		String report = Designs.read("testdata/status/inherited/" + state + "/crm_mon.xml")
				.replaceAll("\"(node\\d)\"", "\"$1.example.com\"");
		machines.answers.values().forEach(said -> said.put(Probe.SERVICES, new Answer(0, report)));
		ClusterStatus status = machines.status();
		assertEquals(isDown ? List.of("ms_ledger has no primary") : List.of(), status.judgements().stream()
				.filter(found -> found.concern() == Concern.NO_PRIMARY).map(found -> found.says()).toList());
		assertEquals(isDown, status.failover().reasons().stream()
				.anyMatch(reason -> reason.obstacle() == FailoverObstacle.NO_PRIMARY));
	}

	@ParameterizedTest
	@CsvSource({ "3.15.0, update, start", "3.16.0, start, update", "3.19.0, start, update" })
	void aNodeThatIsTooOldIsToBeUpdated(String installed, String advised, String useless) {
		machines.stopped("node2").answers.get("node2").put(Probe.SYSTEM, new Answer(0, "Supporting v" + installed));
		String said = machines.status().judgements().toString();
		assertTrue(said.contains("FILE " + advised + " node2"), said);
		assertFalse(said.contains("FILE " + useless + " node2"), said);
	}

	@Test
	void theDesktopOffersOnlyTheGuardedConfirmation() {
		String report = Designs.read("testdata/status/inherited/node1-unfenced/crm_mon.xml")
				.replaceAll("\"(node\\d)\"", "\"$1.example.com\"");
		machines.answers.values().forEach(said -> said.put(Probe.SERVICES, new Answer(0, report)));
		assertEquals(List.of("Check its fence devices now."), machines.status().causes().stream()
				.filter(cause -> cause.code().equals("fencing-stuck")).map(StatusCause::advice).toList());
	}

	@Test
	void anUnfinishedRollbackIsNotFinishedByAnApply() {
		String said = machines.applying(new JournalEntry(1, 3, "root", "", "", JournalEntry.FAILED, 1, 1, "", "",
				List.of(new JournalEntry.StepRecord("", "none", List.of(), true, "", List.of(), List.of()))).json())
				.status().judgements()
				.toString();
		assertTrue(said.contains("rollback FILE") && !said.contains("apply FILE"), said);
	}

	@ParameterizedTest
	@CsvSource({ "STREAMING|SYNC, 0", "DISCONNECT, 1" })
	void aReplicaThatItsAgentHasGivenUpIsAProblem(String dataStatus, int problems) {
		String report = Designs.read("testdata/status/inherited/healthy/crm_mon.xml")
				.replaceAll("\"(node\\d)\"", "\"$1.example.com\"").replace("STREAMING|SYNC", dataStatus);
		machines.answers.values().forEach(said -> said.put(Probe.SERVICES, new Answer(0, report)));
		assertEquals(problems, machines.status().judgements().stream()
				.filter(found -> found.says().matches("ms_pg has no current replica on node\\d")).count());
	}

	@Test
	void maintenanceModeHidesNoFailedStart() {
		String report = Designs.read("testdata/status/crm_mon-dead-bmc.xml");
		for (String mode : List.of("false", "true")) {
			machines.answers.values().forEach(said -> said.put(Probe.SERVICES,
					new Answer(0, report.replace("maintenance-mode=\"false", "maintenance-mode=\"" + mode))));
			assertTrue(machines.status().judgements().stream().anyMatch(one -> one.concern() == Concern.FENCE_STOPPED));
		}
	}
}
