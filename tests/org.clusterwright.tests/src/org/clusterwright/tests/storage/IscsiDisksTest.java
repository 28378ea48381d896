package org.clusterwright.tests.storage;

import static org.clusterwright.tests.Sample.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.failure.Parts;
import org.clusterwright.model.failure.Prediction;
import org.clusterwright.model.failure.WhatIf;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Sample;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Disks on iSCSI targets, and fencing by reservations, from the design to its files and predictions. */
class IscsiDisksTest {
	private static final String BOOKS = Designs.read("testdata/machines/iscsi-postgresql.cluster");
	private static final String SHARE = Designs.read("testdata/machines/iscsi-gfs2.cluster");
	private static final String AGENT = "agent fence_mpath";

	private static String edited(String passage, String replacement) {
		assertHas(BOOKS, passage);
		return BOOKS.replace(passage, replacement);
	}

	private static List<String> keys(String design) {
		EffectiveCluster cluster = Designs.effective(design);
		return cluster.nodes().stream().map(node -> cluster.reservations().key(node).orElseThrow().value()).toList();
	}

	private static String predicted(String design, String... parts) {
		EffectiveCluster cluster = Designs.effective(design);
		Prediction prediction = WhatIf.of(cluster)
				.failure(Stream.of(parts).map(part -> Parts.of(cluster).named(part).orElseThrow()).toList());
		return prediction.verdict() + " " + prediction.timeline().stream().map(step -> step.text()).toList()
				+ prediction.unknowns();
	}

	@Test
	void aNodeGetsItsNameItsLoginAndItsKey() {
		Sample sample = Sample.of(BOOKS);
		assertEquals("InitiatorName=iqn.2000-01.com.example:node1\n", sample.file("initiatorname"));
		assertHas(sample.file("targets.d"), "portal = 10.10.0.100:3260\nportal = 10.11.0.100:3260\n",
				"auth.authmethod = CHAP", "auth.password = @SECRET(chap)@");
		assertHas(sample.file("iscsi-paths.conf"), "no_path_retry 12");
		assertHas(sample.file("reservation-key.conf"), "reservation_key 0x1\n");
		assertHas(sample.file("cib.xml"), "name=\"devices\" value=\"/dev/mapper/data\"", "value=\"unfencing\"");
		assertHas(sample.file("fence-watchdog.service"), " watch 75\n");
	}

	/** The digits are those of md5sum for "share", and for each node's name. */
	@Test
	void theKeysAreThoseThatTheAgentsRegister() {
		assertEquals(List.of("1", "2"), keys(BOOKS));
		assertEquals(List.of("a1", "2"), keys(edited("call mpath delay", "call mpath key 00A1 delay")));
		assertEquals(List.of("85e4ba42", "85e4dba3"), keys(SHARE));
		assertEquals(List.of("85e40000", "85e40001"), keys(SHARE.replace("{ key_value hash }", "")));
	}

	@Test
	void theDiskOfSbdIsNotReserved() {
		assertEquals(List.of("/dev/mapper/data"), Designs.effective(edited(AGENT,
				AGENT + "\nsbd { devices /dev/mapper/sbd }  disk mapper/sbd size 10MiB on san")).reservations()
				.disks());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			target iqn.2003-01.com.example:array | ''                                | iscsi-incomplete
			portals 10.10.0.100, 10.11.0.100     | ''                                | iscsi-incomplete
			password secret chap                 | ''                                | iscsi-incomplete
			username books                       | username books  mutual-username a | iscsi-incomplete
			10.11.0.100                          | array.example.com                 | iscsi-invalid
			10.11.0.100                          | 10.10.0.100                       | iscsi-invalid
			10.11.0.100                          | 192.168.10.50                     | iscsi-invalid
			username books                       | option node.startup automatic     | iscsi-invalid
			mapper/data                          | sdb                               | iscsi-invalid
			nic eth3                             | initiator iqn.2000-01.a:b nic eth3 | iscsi-invalid
			username books                       | username books  ping 30s          | iscsi-timeout
			call mpath                           | call mpath key 1                  | reservation-unsound
			call mpath delay                     | call mpath key xyz delay          | reservation-unsound
			agent fence_mpath                    | agent fence_scsi                  | reservation-unsound
			domain example.com                   | reservations { watchdog no }      | reservation-no-watchdog
			""")
	void whatCannotWorkIsReported(String passage, String replacement, String code) {
		assertFalse(Designs.codes(BOOKS).contains(code));
		assertHas(Designs.codes(edited(passage, replacement)).toString(), code);
	}

	@Test
	void aFencedNodeLosesItsDisksAndNotItsPower() {
		String cut = predicted(BOOKS, "node2/cluster");
		assertHas(cut, "FAILOVER", "node2 loses the shared disks", "The watchdog of node2 finds its key gone");
		assertFalse(cut.contains("power"), cut);
	}

	@Test
	void withoutTheWatchdogItMayKeepItsAddress() {
		assertHas(predicted(edited(AGENT, AGENT + "\nreservations { watchdog no }")
				.replace("node1 priority 1", "node1 priority 3"), "node2/cluster"), "node2 goes on running",
				"may keep the floating address of db");
	}

	@Test
	void aNodeThatCannotAskIsResetOnlyIfItIsCutOff() {
		assertHas(predicted(BOOKS, "node2/cluster", "node2/eth2", "node2/eth3"), "has had no answer");
		String outage = predicted(BOOKS, "san");
		assertHas(outage, "OUTAGE", "no path to san");
		assertFalse(outage.contains("reset"), outage);
	}

	@Test
	void fenceScsiNeedsEveryPath() {
		assertHas(predicted(BOOKS, "node1", "san/10.10.0.100"), "FAILOVER");
		assertHas(predicted(SHARE, "node1", "san/10.10.0.100"), "fails to fence node1",
				"scsi needs every path to its disks, and node2 has lost one");
		assertFalse(predicted(SHARE, "node1", "node1/eth2").contains("fails to fence"));
		assertHas(predicted(SHARE.replace("stack debian13", "stack debian12"), "node1", "san/10.10.0.100"),
				"cannot fence while a path to a disk is down");
	}

	@ParameterizedTest
	@ValueSource(strings = { "san/10.10.0.100", "node1/eth3" })
	void oneOfTwoPathsCanBeLost(String part) {
		assertHas(predicted(BOOKS, part), "DEGRADED", "without a path to san");
	}
}
