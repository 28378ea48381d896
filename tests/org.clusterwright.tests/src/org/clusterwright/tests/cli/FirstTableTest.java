package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;

import org.clusterwright.cli.FirstTable;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** The list with which status begins, from what crm_mon said on a virtual machine after its peer was fenced. */
class FirstTableTest {
	private static final String XML = Designs
			.read("testdata/machines/recorded/nfs-debian12/hang/node2-broken-crm_mon.xml");

	private static List<String> lines(String xml) {
		return FirstTable.lines(CrmMon.read(xml).orElseThrow());
	}

	@Test
	void eachNodeHasItsResourcesWithoutTheFenceDevices() {
		assertEquals("""
				What Pacemaker lists, not checked yet:
				  node1.example.com (offline)    -
				  node2.example.com              drbd-files-clone (promoted), files, ethmonitor-bond0-clone
				""", String.join("\n", lines(XML)));
	}

	@Test
	void whatIsNotWellSaysSo() {
		assertEquals("What Pacemaker lists in maintenance mode, not checked yet:",
				lines(XML.replace("maintenance-mode=\"false\"", "maintenance-mode=\"true\"")).getFirst());
		assertTrue(lines(XML.replace("failed=\"false\"", "failed=\"true\"")).get(2).contains("files (failed)"));
		assertEquals("  node1.example.com (lost, not fenced)    -",
				lines(XML.replaceFirst("unclean=\"false\"", "unclean=\"true\"")).get(1));
		assertEquals("  (stopped)                      drbd-files-clone, files, ethmonitor-bond0-clone",
				lines(XML.replace("active=\"true\"", "active=\"false\"")).get(3));
	}

	@Test
	void aNodeThatIsCutOffListsNothing() {
		assertEquals(List.of(), lines(XML.replace("with_quorum=\"true\"", "with_quorum=\"false\"")));
		assertEquals(List.of(), lines(XML.replace("present=\"true\"", "present=\"false\"")));
	}
}
