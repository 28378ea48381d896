package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.SimulatedCluster.design;
import static org.clusterwright.tests.apply.SimulatedCluster.edited;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.review.Reviewer;
import org.clusterwright.apply.run.ChangeSummary;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Review;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a plan and the history say an apply changes. */
class ChangeSummaryTest {
	private static final String TEXT = edited(LivePlanTest.DESIGN, "service web", """
			disk sdb size 1TB label gpt { stable-name data  partition 1 10GiB }
			group jobs {
			    primitive a ocf:pacemaker:Dummy { params fake=one  op monitor interval=10s }
			    primitive b ocf:pacemaker:Dummy
			}
			primitive c ocf:pacemaker:Dummy
			colocation c with jobs score=100
			property batch-limit=5
			configure corosync { totem { max_messages 17 } }
			service web""");
	private static final Design OLD = design(TEXT);

	private static ChangePlan plan(Design old, Design next) {
		return new ChangePlan("shop", List.of())
				.withReview(new Review(Reviewer.changes(old, next), List.of(), false, false));
	}

	/** With a plain arrow. */
	private static String summary(Design old, Design next) {
		return ChangeSummary.of(plan(old, next)).replace("\u2192", ">");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			10GiB }       | 20GiB }                       | disk sdb: partition 1 amount 10GiB > 20GiB
			10GiB }       | 10GiB  partition 2 1GiB }     | disk sdb: add partition 2 (amount 1GiB)
			service mail  | service post                  | service mail > post
			10.60/24      | 10.61/24                      | mail: address 192.168.10.60 > 192.168.10.61
			service mail  | totem { token 5s } service mail | totem: token (not set) > 5s
			delay 15s     | delay 9s                      | node one: fence method bmc call to bmc delay 15s > 9s
			fake=one      | fake=two                      | group jobs: primitive a fake one > two
			interval=10s  | interval=20s                  | group jobs: primitive a op monitor interval 10s > 20s
			score=100     | score=50                      | colocation c with jobs: score 100 > 50
			batch-limit=5 | batch-limit=6                 | property: batch-limit 5 > 6
			messages 17   | messages 20                   | configure corosync: totem max_messages 17 > 20
			fake=one      | fake="one"                    | Record the design; nothing changes on the nodes
			service mail  | /* Postfix */ service   mail  | Record the design; nothing changes on the nodes
			""")
	void itNamesTheOldAndTheNewValue(String from, String to, String expected) {
		assertEquals(expected, summary(OLD, design(edited(TEXT, from, to))));
	}

	@Test
	void theOrderOfMembersCounts() {
		String member = "primitive b ocf:pacemaker:Dummy";
		assertEquals("group jobs: order primitive a, primitive b > primitive b, primitive a", summary(OLD,
				design(edited(edited(TEXT, member, ""), "group jobs {", "group jobs { " + member))));
	}

	@Test
	void theJournalKeepsTheChangesThatAreOnlyCounted() throws Refusal {
		ChangePlan plan = plan(OLD, design(edited(TEXT.replace("10.60/24", "10.61/24").replace("=one", "=two")
				.replace("10GiB", "20GiB"), "service web",
				"totem { token 5s } service www { start ip 192.168.10.70/24 } service web")));
		JournalEntry entry = new JournalEntry(JournalEntry.FORMAT_VERSION, 2, "root@desk", "", "",
				JournalEntry.UNFINISHED, 1, 0, "", ChangeSummary.of(plan),
				List.of(new JournalEntry.StepRecord("Reload corosync", "reload", List.of(), false, "", List.of(),
				List.of())), "",
				plan.changes(), List.of(), "", List.of(), "").withStepDone(0).endedAs(JournalEntry.DONE, "");
		assertEquals("Add service www (address 192.168.10.70/24); disk sdb: partition 1 amount 10GiB \u2192 20GiB; "
				+ "group jobs: primitive a fake one \u2192 two; and 2 more changes", entry.summary());
		assertEquals(List.of("totem: token (not set) \u2192 5s", "mail: address 192.168.10.60 \u2192 192.168.10.61"),
				JournalEntry.parse(entry.json()).orElseThrow().moreChanges());
	}

	@Test
	void aPasswordThatTheJournalLacksIsNoChange() {
		String literal = edited(TEXT, "secret bmc", "hunter2");
		assertEquals("mail: address 192.168.10.60 > 192.168.10.61", summary(
				design(design(literal).textWithoutPasswords()), design(edited(literal, "10.60/24", "10.61/24"))));
	}

	@Test
	void noPasswordIsShown() {
		assertEquals("fence device bmc: password secret bmc > (hidden)",
				summary(OLD, design(edited(TEXT, "secret bmc", "hunter2"))));
		assertEquals("group jobs: primitive a fake (hidden) > secret pin",
				summary(OLD, design(edited(TEXT, "fake=one", "fake=secret pin"))));
		assertEquals("group jobs: primitive a fake one > https://bob:(hidden)@example.com",
				summary(OLD, design(edited(TEXT, "fake=one", "fake=\"https://bob:hunter2@example.com\""))));
		assertEquals("Add primitive d (agent ocf:pacemaker:Dummy, passwd (hidden))", summary(OLD, design(edited(TEXT,
				"service web", "primitive d ocf:pacemaker:Dummy { params passwd=hunter2 } service web"))));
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

	@Test
	void aGuestsTimeoutChangesFromItsDefault() {
		String text = Designs.read("examples/guests.cluster");
		Design usual = design(text);
		Design longer = design(edited(text, "vm vm1 in prefer_node1", "vm vm1 in prefer_node1 { stop-timeout 400s }"));
		assertEquals("vm vm1: stop-timeout 300s (default) > 400s", summary(usual, longer));
		assertEquals("vm vm1: stop-timeout 400s > 300s (default)", summary(longer, usual));
	}
}
