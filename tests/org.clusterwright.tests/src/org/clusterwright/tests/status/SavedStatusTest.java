package org.clusterwright.tests.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.status.saved.SavedStatus;
import org.clusterwright.status.saved.SavedStatus.Problem;
import org.clusterwright.tests.Growth;
import org.junit.jupiter.api.Test;

class SavedStatusTest {
	private static final String HEAD = """
			  * Current DC: alder (version 2.1.5) - partition with quorum
			  * Last updated: Sat May  2 10:05:00 2026
			  * Online: [ alder birch ]
			Full List of Resources:
			""";
	private static final String RUNS = "  * ip\t(ocf:heartbeat:IPaddr2):\t Started alder\n";
	private static final String STOPPED = RUNS.replace("Started alder", "Stopped");
	private static final String GROUP = "  * Resource Group: books:\n  " + STOPPED + "    * web (lsb:web): Stopped\n";
	private static final String FAILURE = "  * ip start on birch returned 'error' (no NIC (eth9)) "
			+ "at Sat May  2 10:01:07 2026 after 41ms\n";
	private static final String UNCLEAN = HEAD.replace("birch ]", "]\n  * Node birch: UNCLEAN (offline)");
	private static final String FENCING = "* reboot of birch failed: delegate=, client=crmd.1, origin=alder,\n"
			+ "    last-failed='Sat May  2 10:01:07 2026'\n";
	private static final String CLONE = " Master/Slave Set: ms [data]\n     Slaves: [ alder birch ]\n";
	private static final String CLUSTAT = "Member Status: Quorate\n alder 1 Online, Local, rgmanager\n";
	private static final String VOTES = "Quorate: No\nExpected votes: 2\nTotal votes: 1\nQuorum: 1 Activity blocked\n"
			+ "Flags: 2Node WaitForAll\n";
	private static final String DRBD = "r0 role:Primary\n  disk:UpToDate\n  birch role:Secondary\n"
			+ "    peer-disk:UpToDate\n";
	private static final String XML = """
			<crm_mon version="1.1.23"><summary><current_dc present="true" with_quorum="true"/></summary>
			<resources><resource id="ip" resource_agent="ocf::heartbeat:IPaddr2" role="Stopped"/></resources>
			<failures><failure op_key="ip_start_0" node="birch" exitreason="no NIC (eth9)" status="complete"
			 last-rc-change="Sat May  2 10:01:07 2026"/></failures></crm_mon>
			""";
	/** Each output with the kinds of its problems. */
	private static final String[][] CASES = { { HEAD + RUNS, "" }, { HEAD + STOPPED, "stopped" },
			{ HEAD + STOPPED.replace("\n", " (disabled)\n"), "" },
			{ HEAD.replace("birch ]", "]\nNode birch: standby") + RUNS, "" },
			{ HEAD + GROUP + FAILURE, "start-failed" }, { HEAD + RUNS + FAILURE, "start-failed" },
			{ HEAD + RUNS + FAILURE.replace("start", "monitor"), "monitor-failed(over)" },
			{ XML.replace("</summary>", "<cluster_options stonith-enabled=\"false\"/></summary>\n"
					+ "<nodes><node name=\"a\" online=\"true\"/><node name=\"b\" online=\"true\"/></nodes>"),
				"start-failed fencing-off" },
			{ HEAD + STOPPED + HEAD.replace("10:05", "10:09") + RUNS, "stopped(over)" },
			{ UNCLEAN.replace("with q", "WITHOUT\nq") + GROUP + VOTES, "quorum-lost" },
			{ UNCLEAN + GROUP, "fencing-pending" }, { UNCLEAN + GROUP + FENCING, "fencing-failed" },
			{ HEAD + RUNS + FENCING, "fencing-failed(over)" }, { HEAD + CLONE + GROUP, "not-promoted" },
			{ HEAD + CLONE.replace("birch ]", "]\n     Masters: [ birch ]"), "" },
			{ "Online: [ a ]\nOFFLINE: [ b ]\nOnline: [ b ]\nOFFLINE: [ a ]\n", "network node-lost node-lost" },
			{ HEAD + RUNS.replace("\n", " (unmanaged) FAILED\n")
					+ "ip_stop_0 (node=alder, call=9, rc=-2, status=Timed Out): unknown exec error\n", "stop-failed" },
			{ "Current DC: NONE\nNode alder: UNCLEAN (offline)\n" + GROUP, "no-controller" },
			{ "Error: cluster is not currently running on this node\n", "not-running" },
			{ HEAD + RUNS.replace("Started alder", "ORPHANED Started [ alder birch ]"), "" },
			{ HEAD + RUNS.replace("alder", "[ alder birch ]"), "active-twice" },
			{ HEAD + RUNS + "Node: birch:\n  * ip: migration-threshold=3 fail-count=3\n", "resource-failed" },
			{ HEAD + "The cluster will not attempt to start, stop or recover services\n" + RUNS, "maintenance" },
			{ HEAD.replace("birch ]", "]\nNode birch: OFFLINE (maintenance)")
					+ RUNS.replace("alder", "birch (unmanaged)"), "node-lost" },
			{ HEAD + RUNS + Stream.of("10:00", "10:02", "10:04").map(time -> "reboot of birch successful: delegate="
					+ "alder, completed='2026-05-02 " + time + ":00 +02:00'\n").collect(Collectors.joining()),
				"fence-loop" },
			{ HEAD + RUNS.replace("Started", "Starting"), "stopped" },
			{ XML, "start-failed" }, { XML.substring(0, 120), "unknown" },
			{ CLUSTAT + " vm:a alder started\n vm:b (none) disabled\nThen it failed\n", "" },
			{ CLUSTAT + " vm:a (alder) failed\n", "resource-failed" },
			{ CLUSTAT + " birch 2 Offline\n vm:a birch started\nvictim count 1\nvictim now 2\n", "fencing-pending" },
			{ "LINK ID 0 udp\n\tstatus:\n\t\tnodeid:   1:\tlocalhost\n\t\tnodeid:   2:\tdisconnected\n", "link" },
			{ "RING ID 0\n\tid\t= 127.0.0.1\n\tstatus\t= ring 0 active with no faults\n", "network" },
			{ DRBD + DRBD.replace("r0", "r1"), "" }, { DRBD + "  cedar connection:Connecting\n", "replication" },
			{ DRBD + "  cedar role:Secondary\n    peer-disk:Diskless peer-client:yes\n", "" },
			{ "exists resource name:r0 role:Primary\nexists device name:r0 volume:0 disk:UpToDate\n"
					+ "change device name:r0 volume:0 disk:Diskless\n", "disk" },
			{ " 0: cs:StandAlone ro:Primary/Unknown ds:UpToDate/DUnknown   r-----\n", "replication" } };

	private static SavedStatus read(String text) {
		return SavedStatus.read("status.txt", text).orElseThrow();
	}

	@Test
	void pastingDoesNotChangeTheProblems() {
		for (String[] one : CASES) {
			for (String text : List.of(one[0], one[0].replaceAll("(?m)^", "> > "), one[0].replace("\n", "\r\n\r\n"),
					one[0].replaceAll("(?m)^\\h+", "").replaceAll("\\h+", " "),
					"Hello,\n[root@alder ~]# status\n" + one[0] + "\nMay  2 10:00:00 alder x: Node z: OFFLINE\n")) {
				assertTrue(SavedStatus.isOne(text), text);
				assertEquals(one[1], read(text).problems().stream().map(p -> p.kind() + (p.isOver() ? "(over)" : ""))
						.collect(Collectors.joining(" ")), text);
			}
		}
	}

	@Test
	void consequencesAreFoldedIntoTheirCause() {
		SavedStatus status = read(HEAD + GROUP + FAILURE.replace("birch", "alder") + FAILURE);
		assertEquals("alder and birch online, with quorum; 0 of 2 resources running", status.summary());
		assertEquals(Instant.parse("2026-05-02T10:05:00Z").toEpochMilli(), status.time().orElseThrow());
		assertEquals(List.of("ip runs nowhere: it could not start on alder and birch. web waits behind it in its "
				+ "group."), status.problems().stream().map(Problem::what).toList());
	}

	@Test
	void everyWordingGivesTheReasonAndTime() {
		String old = "* ip_start_0 on birch 'unknown error' (1): call=7, status=complete, exitreason='no NIC (eth9)',\n"
				+ "    last-rc-change='Sat May  2 10:01:07 2026', queued=0ms, exec=41ms\n";
		for (String text : List.of(FAILURE, FAILURE.replace("no ", "no\n"), XML, old, old.replace("no ", "no\n"),
				old.replace("Sat May  2 10:01:07 2026", "2026-05-02 10:01:07 +02:00"))) {
			Problem problem = read(text).problems().getFirst();
			assertEquals("The agent says: no NIC (eth9)", problem.cause(), text);
			assertEquals(Instant.parse("2026-05-02T10:01:07Z").toEpochMilli(), problem.time().orElseThrow(), text);
		}
	}

	@Test
	void aCauseIsClaimedOnlyIfShown() {
		List.of(VOTES, "Node alder: standby\n" + STOPPED, HEAD + GROUP.replaceFirst("Stopped", "Stopped (disabled)"))
				.forEach(text -> assertTrue(read(text).problems().getFirst().isCauseShown(), text));
		List.of(HEAD + STOPPED, DRBD + "  cedar connection:StandAlone\n", FAILURE.replace(" (no NIC (eth9))", ""))
				.forEach(text -> assertFalse(read(text).problems().getFirst().isCauseShown(), text));
	}

	@Test
	void otherFilesAreNotStatus() {
		List.of("", "#!/bin/sh\n" + HEAD, ".TH X 8\n" + HEAD, "quorum {\n expected_votes: 2\n}\n",
				("May  2 10:00:00 alder pengine: " + RUNS).repeat(20) + HEAD)
				.forEach(text -> assertFalse(SavedStatus.isOne(text), text));
	}

	@Test
	void damagedOutputNeverThrowsOrReachesTheTerminal() {
		for (String[] one : CASES) {
			for (int at = 0; at < one[0].length(); at += 7) {
				String start = one[0].substring(0, at);
				String end = one[0].substring(at);
				List.of(start, end, start + "\033" + end, start + "\n" + end)
						.forEach(text -> assertFalse(SavedStatus.read("x", text).toString().contains("\033"), text));
			}
		}
	}

	@Test
	void workIsLinear() {
		List.of(HEAD + GROUP, FAILURE, CLONE, CLUSTAT, VOTES, DRBD, XML, FENCING).forEach(piece -> assertTrue(
				Growth.isLinear(piece, 100_000, text -> SavedStatus.read("x", text)), piece));
	}

	@Test
	void onlyAFencingThatHasFailedMayBeConfirmed() {
		String event = "reboot of birch %s: delegate=alder, completed='2026-05-02 %s:00Z'\n";
		String failed = UNCLEAN + GROUP + event.formatted("failed", "09:00");
		assertEquals(List.of(true, false, false), Stream.of(failed, failed + event.formatted("successful", "09:01"),
				UNCLEAN + GROUP).map(text -> read(text).problems().getFirst().advice().contains("confirm")).toList());
	}

	@Test
	void xmlHasItsTime() {
		assertEquals(read(HEAD).time(),
				read(XML.replace("<summary>", "<summary><last_update time=\"Sat May  2 10:05:00 2026\"/>")).time());
	}
}
