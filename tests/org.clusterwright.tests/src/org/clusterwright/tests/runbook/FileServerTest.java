package org.clusterwright.tests.runbook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.clusterwright.core.editing.edits.ServiceEdits;
import org.clusterwright.core.editing.edits.StorageEdits;
import org.clusterwright.core.editing.facts.FenceTexts;
import org.clusterwright.core.editing.facts.StorageFacts;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** SBD, HA-LVM and Samba on a SAN. */
class FileServerTest {
	private static final String DESIGN = Designs.read("testdata/workloads/file-server.cluster");
	private static final Books.Case BOOK = Books.of("files", DESIGN);
	private static final String CIB = BOOK.plan().trees().getFirst().file("/etc/pacemaker/cib.xml").orElseThrow().content().text();

	private static String errors(String from, String to) {
		return Designs.LANGUAGE.validate(DESIGN.replace(from, to)).findings().stream().filter(Finding::isError).map(Finding::message).toList().toString();
	}

	private static boolean isClustered(String from, String to) {
		return Designs.effective(DESIGN.replace(from, to)).volumes().groups().getFirst().clustered().value();
	}

	@Test
	void sbdGetsTheNodesName() {
		assertTrue(CIB.contains("name=\"pcmk_host_list\" value=\"a.example.com b.example.com c.example.com\""), CIB);
		EffectiveCluster cluster = Designs.effective(DESIGN);
		assertTrue(FenceTexts.tests(cluster, cluster.nodes().getFirst()).contains("plug=a.example.com\n"));
		assertTrue(errors("call sbd", "call sbd plug a").contains("the SBD slot of this node is 'a.example.com', not 'a'"));
		assertFalse(errors("call sbd", "call sbd plug a.example.com").contains("this node is 'a.example.com'"));
	}

	@Test
	void sbdNeedsItsDisks() {
		assertEquals("[fence_sbd requires the parameter devices]", errors("devices /dev/mapper/sbd", ""));
	}

	@Test
	void aCallWithBracesIsExplained() {
		assertTrue(errors("call sbd", "call sbd { plug a }").startsWith("[A call takes no braces"), errors("call sbd", "call sbd { plug a }"));
	}

	@Test
	void onlyOutletsAreTestedByCuttingThePower() {
		Books.Case plugged = Books.of("files", DESIGN.replaceAll("(node (.) .*call sbd)", "$1 plug $2.example.com"));
		for (Books.Case book : List.of(BOOK, plugged)) {
			String plan = book.both().getLast().markdown();
			assertEquals(0, Books.count(plan, "Check\\s+the\\s+PDU|Powered OFF|takes\\s+down\\s+its\\s+BMC"));
			assertEquals(3, Books.count(plan, "Make `bmc` fail first"));
		}
	}

	@Test
	void aGroupOfOneServiceHasASystemId() {
		assertTrue(CIB.contains("system_id") && !CIB.contains("lvmlockd"));
		assertFalse(isClustered("service smb {", "define lvm proj_lvm { vg-name vg_proj } service smb {"));
		assertTrue(isClustered("{ volume lv_proj", "{ clustered yes  volume lv_proj"));
		assertTrue(isClustered("{ volume lv_proj", "{ volume other 1TiB  volume lv_proj"));
		assertTrue(isClustered("service smb {", "service other { start lvm other { vg-name vg_proj } } service smb {"));
		assertTrue(isClustered("service smb {", "service smb per node {"));
		assertTrue(isClustered("stack el9", "stack rhcs3"));
	}

	@Test
	void aGroupThatOneServiceOnlyMountsGetsAWarning() {
		String code = "lvm-shared-needlessly";
		String design = DESIGN.replace("start lvm proj_lvm", "start Dummy first").replace("vg-name vg_proj  lv-name lv_proj", "");
		assertTrue(Designs.codes(design).contains(code));
		assertFalse(Designs.codes(design.replace("{ volume lv_proj", "{ clustered yes  volume lv_proj")).contains(code));
		for (String other : List.of("service b { start fs b { device /dev/vg_proj/lv_proj } } service smb {", "service smb per node {",
				"service smb { start iSCSILogicalUnit lun { path /dev/vg_proj/lv_proj }")) {
			assertFalse(Designs.codes(design.replace("service smb {", other)).contains(code), other);
		}
	}

	@Test
	void theRunbookEndsAtAShareThatClientsCanWriteTo() {
		String design = DESIGN.replace("{ start script smb }", "{ start script smb }  start exportfs x { directory /srv/proj/share  clientspec 10.40.10.0/24  fsid 1 }");
		Books.Case book = Books.of("files", design.replace("[global]", "[global]\nnetbios name = files\nstate directory = /srv/proj/samba/state"));
		String text = book.runbook().markdown().replaceAll("\\s+(> )?", " ");
		for (String step : List.of("chown UID:GID /srv/proj/share", "smbpasswd -a", "mount -t nfs 10.40.10.21:/srv/proj/share /mnt", "smbclient -L 10.40.10.21", "mkdir -p /srv/proj/share")) {
			assertEquals(1, Books.count(text, step), step);
		}
		assertFalse(text.contains("set `netbios name`") || text.contains("rest of the disk"));
		assertEquals(2, Books.count(text, "systemctl enable sbd"), "for an added and for a replaced node");
	}

	@Test
	void theRunbookFollowsTheDesign() {
		String text = BOOK.runbook().markdown().replaceAll("\\s+(> )?", " ");
		for (String phrase : List.of("mkdir -p /srv/proj/share", "mkdir -p /srv/proj/samba/private", "installed `/etc/chrony.conf`", "On `c`, a NIC without a MAC address",
				"If one has not arrived", "`SBD_OPTS`", "SBD cannot fence while")) {
			assertTrue(text.contains(phrase), phrase);
		}
	}

	@Test
	void aLunThatIsUsedAsAWholeIsNotShownAsFree() {
		EffectiveCluster cluster = Designs.effective(DESIGN);
		assertEquals(List.of("SBD", "group vg_proj", ""), cluster.partitions().common().disks().stream().map(d -> StorageFacts.wholeUse(cluster, d)).toList());
	}

	@Test
	void aNewResourceHasTheChosenType() {
		Service service = Statements.all(Designs.effective(DESIGN).design(), Service.class).getFirst();
		assertEquals("fs", ServiceEdits.addChild(Optional.of(service), "fs").getType());
	}

	@Test
	void theFirstPartitionOfALargeDiskChoosesGpt() {
		Cluster cluster = Designs.effective(DESIGN).design();
		List<Disk> disks = Statements.all(cluster, Disk.class);
		StorageEdits.addPartition(disks.getFirst());
		StorageEdits.addPartition(disks.getLast());
		assertEquals(null, disks.getFirst().getLabel());
		assertEquals("gpt", disks.getLast().getLabel());
	}
}
