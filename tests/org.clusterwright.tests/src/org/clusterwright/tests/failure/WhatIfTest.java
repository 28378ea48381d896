package org.clusterwright.tests.failure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.clusterwright.core.editing.start.NewDesign;
import org.clusterwright.core.editing.start.NewDesignReview;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.failure.Fate;
import org.clusterwright.model.failure.Fence;
import org.clusterwright.model.failure.Parts;
import org.clusterwright.model.failure.Phrases;
import org.clusterwright.model.failure.Prediction;
import org.clusterwright.model.failure.Replica;
import org.clusterwright.model.failure.Verdict;
import org.clusterwright.model.failure.WhatIf;
import org.clusterwright.model.failure.Wiring;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** Every expectation is worked out by hand from the design, the man pages and the tutorial's logs. */
class WhatIfTest {
	private static final String TUTORIAL = Designs.tutorial();
	private static final String ON_EL9 = TUTORIAL.replace("stack rhcs3", "stack el9");
	private static final String NFS = Designs.read("examples/nfs.cluster").replace("monitor-link yes", "").replace(" ring1", "");
	private static final String THREE = Designs.read("examples/three-nodes.cluster");
	private static final String QNETD = Designs.read("examples/qnetd.cluster");
	private static final String DRBD_QUORUM = Designs.read("examples/drbd-quorum.cluster");
	private static final Map<String, EffectiveCluster> PARSED = new HashMap<>();

	private static Prediction fail(String design, String... parts) {
		EffectiveCluster cluster = PARSED.computeIfAbsent(design, Designs::effective);
		return WhatIf.of(cluster).failure(RackTest.parts(cluster, parts));
	}

	private static Prediction coldStart(String design, String... parts) {
		EffectiveCluster cluster = PARSED.computeIfAbsent(design, Designs::effective);
		return WhatIf.of(cluster).coldStart(RackTest.parts(cluster, parts));
	}

	/** Replaces the first occurrence of each text, which must be there. */
	private static String with(String design, String... pairs) {
		for (int i = 0; i < pairs.length; i += 2) {
			assertTrue(design.contains(pairs[i]), pairs[i]);
			design = design.replaceFirst(Pattern.quote(pairs[i]), pairs[i + 1]);
		}
		return design;
	}

	private static void expect(String outcome, Prediction prediction) {
		assertEquals(outcome, prediction.verdict().label() + ": " + prediction.summary());
	}

	@Test
	void theTutorialsFenceTestsTakeAsLongAsInItsLogs() {
		Prediction hang = fail(TUTORIAL, "an-node01");
		expect("failover: an-node01 is fenced by ipmi; vm1 and vm2 restart on an-node02.", hang);
		assertEquals(10_000 + 2_000, hang.lostAt().getAsLong());
		assertEquals(12_000 + 14_000, hang.fences().getFirst().atMillis());
		assertEquals(Fate.Kind.PAUSED, hang.fate("vm3").orElseThrow().kind());
		Fence dark = fail(TUTORIAL, "an-node01/power").fences().getFirst();
		assertEquals(List.of(List.of("ipmi"), Optional.of("pdu"), 12_000 + 23_000L), List.of(dark.failedMethods(), dark.method(), dark.atMillis()));
	}

	@Test
	void timesFollowTheDesign() {
		assertEquals(3_000 + 3_600, fail(ON_EL9, "an-node01").lostAt().getAsLong());
		assertEquals(3_650 + 4_380, fail(DRBD_QUORUM, "node1").lostAt().getAsLong());
		String slow = with(TUTORIAL, "rrp none", "rrp none  token 20s  consensus 5s", "post-join-delay 30s", "post-fail-delay 7s", "call ipmi", "call ipmi delay 15s");
		assertEquals(20_000 + 5_000 + 7_000 + 15_000 + 14_000, fail(slow, "an-node01").fences().getFirst().atMillis());
	}

	@Test
	void aDeadBmcIsTriedTwice() {
		assertEquals(6_600 + 2 * 10_000 + 4_000, fail(ON_EL9, "an-node01/power").fences().getFirst().atMillis());
		assertEquals(6_600 + 2 * 29_000 + 2 * 4_000, fail(NFS, "node2/power").fences().getFirst().atMillis(), "lanplus, then two PDUs");
	}

	@Test
	void theSummaryNamesEveryServiceThatDoesNotRecover() {
		expect("blocked: web, mail and db are down: there is no quorum; files is blocked: DRBD's I/O is frozen.", fail(with(THREE, "stack rhcs3", "stack el9"), "hv1", "hv2"));
		assertTrue(fail(TUTORIAL, "an-node01/sda").mayTakeLonger());
	}

	@Test
	void aFenceDeviceBehindTheFailedSwitchBlocksRecovery() {
		expect("degraded: bond0 of an-node01 and an-node02 switches to eth3.", fail(TUTORIAL, "switch1"));
		expect("failover: an-node01 is fenced by pdu; vm1 and vm2 restart on an-node02.", fail(TUTORIAL, "switch1", "an-node01"));
		Prediction stuck = fail(TUTORIAL, "switch2", "an-node01/power");
		expect("blocked: an-node01 cannot be fenced; vm1, vm2, vm3 and vm4 are blocked.", stuck);
		assertEquals(Replica.State.FROZEN, stuck.replicas().getFirst().state());
		assertEquals(2, fail(with(TUTORIAL, "10.20.2.2 via switch2", "10.20.2.2 via switch1"), "switch1").unfenceable().size());
	}

	@Test
	void onlyADelayDecidesARace() {
		assertEquals(2, fail(TUTORIAL, "an-node01/corosync").race().size());
		assertEquals(Verdict.RACE, fail(with(NFS, "delay 15s", "delay 2s"), "node1/corosync").verdict());
		expect("failover: node2 is fenced by bmc; files resumes after a pause in I/O.", fail(NFS, "node1/corosync"));
		// The protected node cannot reach the other's BMC, so the delay only costs time.
		expect("failover: node1 is fenced by bmc; files restarts on node2.", fail(NFS, "node1/cluster"));
		String priority = with(NFS, " delay 15s", "", "votequorum {", "pacemaker { priority-fencing-delay 15s }  resource-defaults { priority 1 }  votequorum {");
		assertEquals("node2", fail(priority, "node1/corosync").fences().getFirst().victim().name().value());
	}

	@Test
	void swappedOutletsAndBmcsHitTheWrongNode() {
		String outlets = with(TUTORIAL, "outlet 1", "outlet 9", "outlet 2", "outlet 1", "outlet 9", "outlet 2");
		assertEquals(Verdict.FAILOVER, fail(outlets, "an-node01").verdict());
		expect("outage: Fencing an-node01 switches off an-node02; vm1, vm2, vm3 and vm4 are down: no node is left.", fail(outlets, "an-node01/power"));
		// hv2 dies for hv1, which leaves hv3 without quorum.
		Prediction bmcs = fail(with(THREE, "call ipmi action", "call ipmi ipaddr 10.21.1.2 action"), "hv1");
		assertEquals(List.of(Fence.Result.WRONG_NODE, List.of()), List.of(bmcs.fences().getFirst().result(), bmcs.quorate()));
	}

	@Test
	void twoSuppliesMustBeOffTogether() {
		assertEquals(Verdict.DEGRADED, fail(NFS, "pdu1").verdict());
		assertEquals(Verdict.BLOCKED, fail(NFS, "pdu1", "node1/psu2").verdict());
		String[] reboots = { "call pdu1 port 1 action off", "call pdu1 port 1", "call pdu2 port 1 action off", "call pdu2 port 1" };
		assertEquals(Fence.Result.NOT_OFF, fail(with(THREE, reboots), "hv1", "hv1/bmc").fences().getFirst().result());
		assertEquals(Fence.Result.FENCED, fail(with(THREE, reboots).replace("stack rhcs3", "stack el9"), "hv1", "hv1/bmc").fences().getFirst().result());
	}

	@Test
	void aNodeThatIsNotReallyOffRunsItsServicesTwice() {
		String oneOutlet = with(NFS, "call pdu2 plug 1 action off", "", "call pdu2 plug 2 action off", "");
		assertEquals(Fate.Kind.TWICE, fail(oneOutlet, "node1/corosync", "node1/bmc", "node2/bmc").services().getFirst().kind());
		assertEquals(Verdict.DATA_AT_RISK, fail(with(NFS, "votequorum {", "pacemaker { stonith-enabled no }  votequorum {"), "node1/corosync").verdict());
	}

	@Test
	void drbdsFencingPolicyDecidesWhatALostLinkCosts() {
		assertEquals(Verdict.RACE, fail(TUTORIAL, "sn").verdict());
		expect("failover: an-node02 is fenced by ipmi; vm3 and vm4 restart on an-node01.", fail(with(TUTORIAL, "call ipmi", "call ipmi delay 15s"), "an-node01/sn"));
		expect("data at risk: DRBD has a split brain.", fail(with(TUTORIAL, "protocol C", "protocol C  disk { fencing dont-care }"), "sn"));
		String apart = with(NFS, "cluster replication", "cluster", "on bond0 {", "on bond0 replication {", "start ip 192.168.10.50/24", "start ip 10.20.0.50/24");
		Prediction single = fail(apart, "lan");
		assertEquals(List.of(Verdict.DEGRADED, List.of()), List.of(single.verdict(), single.fences()));
	}

	/** testdata/machines/recorded/tutorial-debian12/cut-replication has the fencing 105 s after the cut. */
	@Test
	void theRaceWinnerFencesItsPeerWhenAVolumeGroupCannotStop() {
		String design = Designs.read("testdata/machines/tutorial.cluster");
		Prediction cut = fail(design, "an-node02/sn");
		assertEquals("an-node01", Phrases.nodes(cut.quorate()));
		assertEquals(10_500 + 90_000 + 5_000, cut.fences().getFirst().atMillis());
		assertEquals(Verdict.FAILOVER, cut.verdict());
		String other = with(design, "race-winner an-node01", "race-winner an-node02");
		assertEquals("an-node02", Phrases.nodes(fail(other, "an-node02/sn").quorate()));
		assertEquals(Verdict.RACE, fail(with(design, "race-winner an-node01", ""), "an-node02/sn").verdict());
	}

	/** As in testdata/machines/recorded/drbd9/guest-cut. With DRBD 8.4, the loser had yet to freeze. */
	@Test
	void anIdleLoserIsDemotedAndNotFenced() {
		for (String design : List.of("qnetd", "guests")) {
			Prediction cut = fail(Designs.read("testdata/machines/" + design + ".cluster"), "node2/storage");
			assertTrue(cut.fences().isEmpty());
			assertEquals(design.equals("guests"),
					cut.timeline().stream().anyMatch(step -> step.text().contains("may fail to demote")));
			assertEquals(Verdict.DEGRADED, cut.verdict());
			assertEquals(Replica.State.DEGRADED, cut.replicas().getFirst().state());
		}
	}

	/** In testdata/machines/recorded/drbd9/frozen, Pacemaker begins with a migration that cannot end. */
	@Test
	void aFrozenGuestWaitsForItsMigrationAndThenForItsStop() {
		String lost = with(Designs.read("testdata/machines/guests.cluster"), "race-winner node1", "race-winner node2",
				"version 8.4", "version 9");
		assertEquals(10_500 + 600_000 + 15_000 + 5_000, fail(lost, "node2/storage").fences().getFirst().atMillis());
		String cold = with(lost, "vm vm1 in prefer_node1", "vm vm1 in prefer_node1 { migrate restart }");
		assertEquals(10_500 + 300_000 + 15_000 + 5_000, fail(cold, "node2/storage").fences().getFirst().atMillis());
	}

	@Test
	void racesOfSeveralPairsAreNotPredicted() {
		String ring = NewDesignReview.of(new NewDesign(Map.of("template", "gfs2", "stack", "debian12", "nodes", "4")),
				Designs.LANGUAGE, () -> false).text();
		assertTrue(fail(ring, "node2/storage").unknowns().toString().contains("race of its own"));
	}

	@Test
	void drbdQuorumMovesTheMinoritysGuests() {
		String apart = with(DRBD_QUORUM, "cluster replication", "cluster", "bond bond0,", "network sn 10.10.0.0/24 on nic eth9 replication  bond bond0,");
		expect("failover: vm1 restarts on node2: DRBD has no quorum on node1.", fail(apart, "node1/sn"));
		assertEquals(Fate.Kind.BLOCKED, fail(apart.replace("on-no-quorum io-error", ""), "node1/sn").fate("vm1").orElseThrow().kind());
	}

	@Test
	void theQuorumDeviceBreaksTheTie() {
		assertEquals("node1", Phrases.nodes(fail(QNETD, "node1/corosync").quorate()));
		assertEquals("node2", Phrases.nodes(fail(QNETD, "node1/corosync", "node1/lan").quorate()));
		assertEquals(Verdict.DEGRADED, fail(QNETD, "quorum-device").verdict());
		expect("outage: files is down: there is no quorum.", fail(QNETD, "quorum-device", "node1"));
		String disk = with(TUTORIAL, "quorum two-node", "quorumd { label q }");
		expect("failover: an-node02 is fenced by ipmi; vm3 and vm4 restart on an-node01.", fail(disk, "an-node01/corosync"));
	}

	@Test
	void aGuestNeedsItsDomainAndItsDisk() {
		expect("failover: hv1 is fenced by ipmi; web and mail restart on hv2.", fail(THREE, "hv1"));
		assertEquals("no other node may run it", fail(with(THREE, "  member hv2 priority 2", ""), "hv1").fate("web").orElseThrow().why());
		assertEquals("hv3 does not have the disks", fail(with(THREE, "member hv2 priority 2", "member hv3 priority 2"), "hv1").fate("web").orElseThrow().why());
		expect("outage: web, mail, db and files are down: there is no quorum.", fail(THREE, "hv1", "hv2"));
	}

	@Test
	void aHardDependencyRestartsOnTheHealthyNode() {
		String design = """
				cluster c { stack el9  network lan 10.0.0.0/24 on nic eth0 cluster { addresses "10.0.0.{id}" }
					fence-device bmc per node agent fence_ipmilan { username u  password secret p }
					node a id 1 { bmc 10.0.0.11  nic eth0  method m { call bmc } }  node b id 2 { bmc 10.0.0.12  nic eth0  method m { call bmc } }
					failover-domain on_a ordered { member a priority 1  member b priority 2 }  failover-domain on_b ordered { member b priority 1  member a priority 2 }
					service db in on_a { start systemd db }  service app in on_b { depend service:db  start systemd app } }
				""";
		assertEquals("it depends on db", fail(design, "a").services().getLast().why());
		assertEquals(Fate.Kind.UNAFFECTED, fail(with(design, "depend ", "depend-mode soft  depend "), "a").services().getLast().kind());
	}

	@Test
	void aLostBackingDiskDependsOnItsErrorPolicy() {
		assertEquals(Verdict.DEGRADED, fail(NFS, "node1/sdb").verdict());
		assertEquals(Verdict.OUTAGE, fail(with(NFS, "version 9", "version 9  disk { on-io-error pass_on }"), "node1/sdb").verdict());
		assertEquals("node2 has no working copy of the data", fail(NFS, "node1", "node2/sdb").services().getFirst().why());
		assertEquals(Verdict.DATA_AT_RISK, fail(NFS, "node1/sdb", "node2/sdb").verdict());
	}

	@Test
	void anAddressMovesOnlyIfItsLinkIsWatched() {
		assertEquals(Fate.Kind.UNREACHABLE, fail(NFS, "node1/lan").services().getFirst().kind());
		expect("failover: files restarts on node2: node1 has no link to lan.", fail(with(NFS, "192.168.10.50/24 {", "192.168.10.50/24 { monitor-link yes "), "node1/lan"));
	}

	@Test
	void whatTheDesignDoesNotSayIsUnknown() {
		assertEquals(Verdict.UNKNOWN, fail(with(TUTORIAL, " via switch2 port 4", ""), "switch1").verdict());
		// Without any supply, the outlet by which the node is fenced would tell.
		String unfed = with(TUTORIAL, "psu psu1 on pdu2 outlet 1", "psu psu1");
		assertEquals(Verdict.UNKNOWN, fail(unfed, "pdu1").verdict());
		assertEquals(Verdict.UNKNOWN, fail(unfed, "an-node01", "an-node01/bmc").verdict());
		assertEquals(Verdict.UNKNOWN, fail(with(TUTORIAL, "raid 5", "raid 10"), "an-node01/sda/1", "an-node01/sda/2").verdict());
		EffectiveCluster nfs = Designs.effective(NFS);
		assertEquals(Verdict.UNKNOWN, WhatIf.of(nfs).failure(Parts.of(nfs).undescribed()).verdict());
	}

	@Test
	void aFenceDeviceWithOutletsIsAPdu() {
		String design = """
				cluster c {
				    stack debian12
				    network lan 10.0.1.0/24 on nic eth0 cluster
				    node a id 1 { nic eth0 }
				    node b id 2 { nic eth0 }
				    primitive strip fence_apc_snmp { params ip=10.0.1.9 pcmk_host_map="a:1;b:2" }
				    primitive web systemd:nginx
				}
				""";
		assertEquals(Verdict.OUTAGE, fail(design, "strip").verdict());
		assertEquals(Verdict.FAILOVER, fail(design, "a/power").verdict());
		assertEquals(Verdict.BLOCKED, fail(design, "a", "strip/cable").verdict());
	}

	@Test
	void aDiskThatIsOnlyNamedIsAGap() {
		assertTrue(Wiring.of(Designs.effective(with(NFS, "on sdb1", "on sdc"))).gaps().getLast().contains("the disk under /dev/sdc"));
		assertFalse(Wiring.of(Designs.effective(DRBD_QUORUM)).gaps().toString().contains("the disk under"));
	}

	@Test
	void aColdStartWithoutThePeer() {
		expect("blocked: files is blocked: there is no quorum.", coldStart(NFS, "node2"));
		expect("no effect: files starts on node1.", coldStart(NFS));
		String automatic = TUTORIAL.replace("autostart no", "");
		Prediction alone = coldStart(automatic, "an-node02");
		assertEquals(4_000 + 45_000 + 30_000 + 14_000, alone.fences().getFirst().atMillis());
		assertEquals(93_000 + 300_000 + 5_000, alone.fate("vm3").orElseThrow().atMillis());
		assertEquals(Verdict.BLOCKED, coldStart(with(automatic, "wfc-timeout 300s ", ""), "an-node02").verdict());
		assertEquals(Fate.Kind.STARTED, coldStart(ON_EL9).fate("vm1").orElseThrow().kind());
	}

	@Test
	void aMigrationCopiesTheMemory() {
		EffectiveCluster cluster = Designs.effective(THREE);
		EffectiveService web = WhatIf.of(cluster).services().getFirst();
		Fate moved = WhatIf.of(cluster).migration(web, cluster.nodes().get(1)).services().getFirst();
		assertEquals(List.of(Fate.Kind.MIGRATED, 2_000 + 34_359L), List.of(moved.kind(), moved.atMillis()), "4 GiB at 125 MB/s");
		assertEquals("it may not run on hv3", WhatIf.of(cluster).migration(web, cluster.nodes().get(2)).services().getFirst().why());
	}

	@Test
	void aServiceFollowsItsPingsButSurvivesTheirLoss() {
		String design = with(NFS, "service files in prefer_node1 {", "service files in prefer_node1 { ping 192.168.10.1");
		assertEquals(Verdict.OUTAGE, fail(NFS, "node1/lan").verdict());
		assertEquals(Verdict.FAILOVER, fail(design, "node1/lan").verdict());
		assertEquals(Fate.Kind.UNREACHABLE, fail(design, "lan").services().getFirst().kind());
	}

	@Test
	void guestsHangWithoutTheirFileServer() {
		String design = with(Designs.read("examples/guests.cluster"), "guest vm1 {",
				"service store per node { start netfs images { host 192.168.10.9  export /x  mountpoint /srv/x } }  guest vm1 { image 9GiB  images-in /srv/x");
		assertEquals(Fate.Kind.BLOCKED, fail(design, "node1/lan").services().getFirst().kind());
	}

	@Test
	void aHardSeparationStopsTheGuestThatHasNowhereToGo() {
		String design = with(Designs.read("examples/guests.cluster"), "vm vm2 in prefer_node2", "vm vm2 in prefer_node2 { avoid vm:vm1  avoid-mode hard }");
		assertEquals(Fate.Kind.DOWN, fail(design, "node2").services().getLast().kind());
	}
}
