package org.clusterwright.tests.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.Map;

import org.clusterwright.status.Answer;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.Concern;
import org.clusterwright.status.FailoverOutlook.Reason;
import org.clusterwright.status.FailoverOutlook.Reply;
import org.clusterwright.status.Judgement;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.status.Probe;
import org.clusterwright.status.StatusCause;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What status says about failover without a simulation, mostly on what real machines have said. */
class FailoverTest {
	private static RecordedMachines healthy() {
		return new RecordedMachines("move", "end", "node1", "node2");
	}

	private static List<String> against(ClusterStatus status) {
		return status.failover().reasons().stream().filter(r -> r.reply() == Reply.NO).map(Reason::says).toList();
	}

	private static List<String> codes(ClusterStatus status) {
		return status.failover().reasons().stream().map(r -> r.obstacle().id()).toList();
	}

	private static List<String> said(ClusterStatus status) {
		return status.judgements().stream().map(Judgement::says).toList();
	}

	@Test
	void withoutASimulationNothingIsCalledFine() {
		ClusterStatus status = healthy().status();
		assertEquals(Reply.UNKNOWN, status.failover().reply());
		assertEquals(List.of("not-simulated"), codes(status));
	}

	@Test
	void anOutdatedPeerAndItsConstraintAreNamed() {
		ClusterStatus status = new RecordedMachines("cut-replication", "cut", "node1", "node2").status();
		assertEquals(List.of(
				"If node1 dies, drbd-files-clone would stay down: DRBD has locked node2 out as outdated.",
				"If node1 dies, no up-to-date copy of files is left: node2 is Outdated."), against(status));
		assertTrue(said(status).containsAll(List.of("files is out of date on node2", "node2 is locked out of files")),
				said(status).toString());
		assertEquals(Reply.NO, status.failover().nodes().get("node1"));
		assertTrue(status.judgements().stream().noneMatch(j -> j.means().contains("diverging")));
	}

	@Test
	void aConstraintThatOutlastsTheResyncIsNamedAsTheToolsWantIt() {
		ClusterStatus status = new RecordedMachines("cut-replication", "cut", "node1", "node2")
				.change(Probe.KERNEL, "WFConnection", "Connected").change(Probe.KERNEL, "Outdated|DUnknown", "UpToDate")
				.status();
		Judgement left = status.judgements().stream().filter(j -> j.concern() == Concern.STILL_LOCKED_OUT).findFirst()
				.orElseThrow();
		assertTrue(left.look().contains("remove drbd-fence-by-handler-files-drbd-files-clone\""), left.look());
	}

	@Test
	void aPrimaryWithoutGoodDataNeedsItsPeer() {
		ClusterStatus status = new RecordedMachines("switch", "end", "node1", "node2").change(Probe.KERNEL,
				"Primary/Secondary ds:UpToDate", "Primary/Secondary ds:Diskless").status();
		assertEquals(List.of("If node2 dies, no up-to-date copy of files is left: node1 is Diskless."),
				against(status));
	}

	@Test
	void aLinkInItsUpDelayIsNotDown() {
		RecordedMachines machines = new RecordedMachines("switch", "end", "node1", "node2");
		List<Judgement> waiting = machines.status().judgements().stream()
				.filter(j -> j.thing() == Judgement.Thing.LINK || j.thing() == Judgement.Thing.SWITCH).toList();
		assertFalse(waiting.isEmpty());
		assertTrue(waiting.stream().allMatch(j -> j.concern() == Concern.LINK_WAITING), waiting.toString());

		List<String> all = said(machines.status());
		machines.change(Probe.KERNEL, "going back", "down");
		assertTrue(said(machines.status()).stream().noneMatch(says -> says.contains("up delay")));
		machines.change(Probe.KERNEL, "Slave Interface: (\\S+)", "$0\n/sys/class/net/$1/carrier:1");
		assertEquals(all, said(machines.status()), "an older kernel shows it only by the carrier");
	}

	@Test
	void standbyAndTheLastNodeAreNo() {
		assertEquals(List.of("If node1 dies, files would stay down: node2 is in standby."), against(healthy()
				.change(Probe.SERVICES, "(id=\"2\" online=\"true\" standby=\")false", "$1true").status()));
		assertEquals(List.of("last-node"), codes(new RecordedMachines("hang", "broken", "node2").status()));
	}

	@Test
	void aSilentMemberIsUnknownAndStillAMember() {
		assertTrue(codes(new RecordedMachines("move", "end", "node2").status()).contains("no-answer"));
		RecordedMachines slow = healthy();
		slow.answers.get("node1").keySet().retainAll(List.of(Probe.KERNEL));
		assertEquals("2 of 2 nodes in the cluster", slow.status().summary());
		assertEquals(Reply.UNKNOWN, slow.status().failover().reply());
		slow.answers.get("node2").keySet().retainAll(List.of(Probe.KERNEL));
		assertEquals("no answer yet from node1 and node2", slow.status().summary());
	}

	@Test
	void aManagerThatRefusesThisLoginIsNotCalledStopped() {
		RecordedMachines machines = healthy().change(Probe.SERVICES, "(?s).+", "crm_mon: Permission denied");
		assertEquals(List.of("not-running"), codes(machines.status()));
		assertEquals(List.of("not-readable"), codes(machines.change(Probe.SYSTEM, "^", "pacemakerd").status()));
	}

	@Test
	void drbdThatIsNotInTheDesignCountsToo() {
		assertEquals(List.of("If node1 dies, no up-to-date copy of drbd7 is left: node2 is Inconsistent."),
				against(healthy().change(Probe.KERNEL, " 0: (cs:Connected ro:Primary.*/)UpToDate", " 7: $1Inconsistent")
						.status()));
	}

	@Test
	void quorumIsCountedWithoutTheDeadNode() {
		RecordedMachines machines = healthy().change(Probe.MEMBERS, "Quorum: +1", "Quorum: 2");
		assertEquals(List.of("If node1 or node2 dies, quorum is lost: 1 of the 2 votes that it takes would remain."),
				against(machines.status()));
		machines.change(Probe.MEMBERS, "2Node", "AutoTieBreaker");
		assertEquals(Map.of("node1", Reply.NO, "node2", Reply.UNKNOWN), machines.status().failover().nodes());
		machines.change(Probe.SERVICES, "no-quorum-policy=\"stop\"", "no-quorum-policy=\"ignore\"");
		assertEquals(List.of(), against(machines.status()));
	}

	@ParameterizedTest
	@CsvSource({"16:00:00Z;16:05:00.5Z;18:10:00 +02:00, true", "16:05:00Z;16:10:00.1Z;16:10:00.2Z, false",
		"15:50:00Z;15:55:00Z;16:00:00Z, false", "14:00:00Z;16:05:00Z;16:10:00Z, false"})
	void aFenceLoopShowsBetweenTwoFencings(String times, boolean isLoop) {
		String events = times.replaceAll("([^;]+);?", "<fence_event action='reboot' target='node2.example.com' "
				+ "status='success' delegate='n' completed='2011-09-15 $1'/>");
		assertEquals(isLoop, said(withHistory(events)).contains("node2 may be in a fence loop"));
	}

	@Test
	void aNodeInAFenceLoopIsNotToBeStarted() {
		List<StatusCause> causes = withHistory(healthy().stopped("node2"),
				"00;05;10".replaceAll("(\\d+);?", "<fence_event action='reboot' "
				+ "target='node2.example.com' status='success' delegate='n' completed='2011-09-15 16:$1:00Z'/>"))
				.causes();
		assertEquals("fence-loop", causes.getFirst().code());
		assertEquals(List.of(), causes.stream().flatMap(cause -> cause.actions().stream())
				.filter(action -> action.words().contains("start")).toList());
	}

	@Test
	void aFailedFencingCountsUntilADeviceHasWorked() {
		String event = "<fence_event action='reboot' target='node2.example.com' status='%s' delegate='%s' "
				+ "completed='2026-12-26 09:4%d:00Z'/>";
		String failed = event.formatted("failed", "node1.example.com", 5);
		assertTrue(codes(withHistory(failed)).contains("fencing-failed"));
		assertTrue(said(withHistory(failed)).contains("Fencing node2 failed earlier"));
		assertTrue(codes(withHistory(failed + event.formatted("success", "n", 4))).contains("fencing-failed"));
		assertTrue(codes(withHistory(failed + event.formatted("success", "a human", 6))).contains("fencing-failed"));
		assertFalse(codes(withHistory(failed + event.formatted("success", "n", 6))).contains("fencing-failed"));
		assertTrue(said(withHistory("<fence_event action='on' target='node2.example.com' status='pending'/>"))
				.contains("Unfencing node2 is pending"));
	}

	private static ClusterStatus withHistory(String events) {
		return withHistory(healthy(), events);
	}

	private static ClusterStatus withHistory(RecordedMachines machines, String events) {
		return machines.change(Probe.SERVICES, "<status ",
				"<fence_history>" + events.replace('\'', '"') + "</fence_history><status ").status();
	}

	@Test
	void failCountsAreToldBeforeTheirThreshold() {
		ClusterStatus status = healthy().change(Probe.SERVICES, "(id=\"files_fs\" orphan=\"false\") \\S+\"",
				"$1 migration-threshold=\"3\" fail-count=\"2\"").status();
		Judgement count = status.judgements().stream().filter(j -> j.concern() == Concern.FAIL_COUNT).findFirst()
				.orElseThrow();
		assertEquals("files_fs has failed 2 times on node1", count.says());
		assertTrue(count.means().endsWith("After 1 more, it can no longer run there."), count.means());
	}

	/** The fields are those of print_device_changes in drbd-utils' drbdsetup_events2.c. */
	@Test
	void drbdQuorumIsReadAndCounted() {
		PlannedCluster design = PlannedCluster.of(Designs.effective(Designs.read("examples/drbd-quorum.cluster")));
		RecordedMachines machines = healthy();
		machines.answers.get("node1").put(Probe.DRBD, new Answer(0, """
				exists resource name:vm1 role:Primary suspended:no
				exists connection name:vm1 conn-name:node2.example.com connection:Connected role:Secondary
				exists connection name:vm1 conn-name:node3.example.com connection:Connecting role:Unknown
				exists device name:vm1 volume:0 minor:0 disk:UpToDate client:no quorum:yes
				exists peer-device name:vm1 conn-name:node2.example.com volume:0 peer-disk:UpToDate
				exists peer-device name:vm1 conn-name:node3.example.com volume:0 peer-disk:DUnknown
				exists -
				"""));
		assertEquals(
				List.of("If node1 or node2 dies, vm1 loses DRBD quorum: only 1 of its 3 nodes would be connected."),
				against(machines.status(design)));
		assertFalse(said(machines.status(design)).contains("vm1 has lost DRBD quorum on node1"));
		machines.change(Probe.DRBD, "quorum:yes", "quorum:no");
		assertTrue(said(machines.status(design)).contains("vm1 has lost DRBD quorum on node1"));
	}

	@Test
	void rgmanagerIsJudgedToo() {
		assertEquals(Reply.YES, Recorded.status("1-usual").failover().reply());
		assertEquals(List.of("not-fenced-yet"), codes(Recorded.status("2-fencing", "an-node02")));
		assertEquals(List.of("If an-node01 dies, vm1 would stay down: it is frozen."),
				against(tutorial(Probe.SERVICES, "(vm:vm1.*flags_str=\")", "$1frozen")));
		assertEquals(List.of("If an-node01 dies, vm1 and vm2 would stay down: rgmanager is not running on an-node02."),
				against(tutorial(Probe.SERVICES, "(local=\"0\" estranged=\"0\" rgmanager=\")1", "$10")));
		assertTrue(codes(tutorial(Probe.FENCING, "(?s).+", "")).contains("no-fence-domain"));
	}

	/** With a change in what an-node01 says. */
	private static ClusterStatus tutorial(Probe probe, String pattern, String replacement) {
		ClusterStatus usual = Recorded.status("1-usual");
		Map<Probe, Answer> said = Recorded.answers("1-usual", "an-node01");
		said.put(probe, new Answer(0, said.get(probe).text().replaceAll(pattern, replacement)));
		Instant time = usual.time();
		return new ClusterStatus(usual.design(), List.of(Recorded.node("an-node01", said), usual.nodes().get(1)), time,
				false);
	}

	@Test
	void aCutReplicationLinkIsOneCause() {
		List<StatusCause> causes = new RecordedMachines("cut-replication", "cut", "node1", "node2").status().causes()
				.stream().filter(cause -> !cause.code().equals("not-simulated")).toList();
		assertEquals(List.of("bond-down"), causes.stream().map(StatusCause::code).toList(), causes::toString);
	}
}
