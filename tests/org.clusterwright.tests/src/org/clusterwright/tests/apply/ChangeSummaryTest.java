package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.SimulatedCluster.design;
import static org.clusterwright.tests.apply.SimulatedCluster.edited;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.run.ChangeSummary;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.JournalEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the history says an apply has changed. */
class ChangeSummaryTest {
	private static final String TEXT = edited(LivePlanTest.DESIGN, "service web",
			"disk sdb size 1TB label gpt { stable-name data  partition 1 10GiB }\nservice web");
	private static final Design OLD = design(TEXT);

	private static String summary(Design old, Design next) {
		return ChangeSummary.of(Optional.of(old), next, false, List.of());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			10GiB }      | 20GiB } service www { start ip 192.168.10.70/24 } | Add service www; grow sdb to 20 GiB
			10GiB }      | 10GiB  partition 2 1GiB }                         | Add partition 2 of sdb
			service mail | service post                        | Add service post; remove service mail
			10.60/24     | 10.61/24                            | Change service mail
			service mail | totem { token 5s } service mail     | Set token in totem
			service mail | /* Postfix */ service   mail        | Record the design; nothing changes on the nodes
			""")
	void itNamesWhatTheDesignsDifferIn(String from, String to, String expected) {
		assertEquals(expected, summary(OLD, design(edited(TEXT, from, to))));
	}

	@Test
	void whatComesWithANodeIsOnlyCounted() {
		String three = edited(edited(TEXT, " delay 15s", ""), "service web",
				"node three id 3 { nic eno1  bmc 192.168.10.113  method bmc { call bmc } } totem { token 5s } "
						+ "service web");
		assertEquals("Add node three; and 2 more changes", summary(OLD, design(three)));
	}

	@Test
	void theJournalKeepsTheChangesThatAreOnlyCounted() throws Refusal {
		Design next = design(edited(edited(TEXT, "10.60/24", "10.61/24"), "service web",
				"totem { token 5s } service www { start ip 192.168.10.70/24 } service web"));
		ChangeSummary.Description described = ChangeSummary.describe(Optional.of(OLD), next, false, List.of());
		JournalEntry entry = new JournalEntry(JournalEntry.FORMAT_VERSION, 2, "root@desk", "", "",
				JournalEntry.UNFINISHED, 1, 0, "", described.line(),
				List.of(new JournalEntry.StepRecord("Reload corosync", "reload", List.of(), false)), "",
				described.changes()).withStepDone(0).endedAs(JournalEntry.DONE, "");
		assertEquals("Add service www; and 2 more changes", entry.summary());
		assertEquals(List.of("set token in totem", "change service mail"),
				JournalEntry.parse(entry.json()).orElseThrow().moreChanges());
	}

	@Test
	void aPasswordThatTheJournalLacksIsNoChange() {
		String literal = edited(TEXT, "secret bmc", "hunter2");
		assertEquals("Change service mail", summary(design(design(literal).textWithoutPasswords()),
				design(edited(literal, "10.60/24", "10.61/24"))));
	}

	@Test
	void anEntryWithoutAnImpactStillOpens() throws Refusal {
		JournalEntry entry = JournalEntry.parse("""
				{"formatVersion": 1, "number": 2, "who": "root@desk", "started": "2026-01-01T00:00:00Z", "ended": "",
				"outcome": "done", "designVersion": 1, "rollback": 0, "plan": "p", "steps": [],
				"summary": "This change to shop interrupts web."}""").orElseThrow();
		assertEquals(List.of("This change to shop interrupts web.", ""), List.of(entry.summary(), entry.impact()));
		assertEquals(List.of(), entry.moreChanges());
	}
}
