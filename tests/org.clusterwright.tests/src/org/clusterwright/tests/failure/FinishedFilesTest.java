package org.clusterwright.tests.failure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.failure.Prediction;
import org.clusterwright.model.failure.Verdict;
import org.clusterwright.model.failure.WhatIf;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Predictions follow the finished files, however the design spells them. */
class FinishedFilesTest {
	private static final String TWO_LINKS = Designs.read("examples/postgresql.cluster");
	private static final String ONE_LINK = TWO_LINKS.replace(" ring1", "");

	private static String patched(String design, String line) {
		return design.replaceFirst("}\\s*$", "configure corosync { node node1.example.com { " + line.formatted(1)
				+ " } node node2.example.com { " + line.formatted(2) + " } } }");
	}

	private static Prediction without(String design, String part) {
		EffectiveCluster cluster = Designs.effective(design);
		return WhatIf.of(cluster).failure(RackTest.parts(cluster, part));
	}

	@Test
	void linksAreThoseOfCorosyncConf() {
		Verdict alone = without(ONE_LINK, "node2/cluster").verdict();
		Verdict backed = without(TWO_LINKS, "node2/cluster").verdict();
		assertNotEquals(alone, backed);
		assertEquals(alone, without(patched(TWO_LINKS, "without ring1_addr"), "node2/cluster").verdict());
		assertEquals(backed, without(patched(ONE_LINK, "ring2_addr 192.168.10.1%d"), "node2/cluster").verdict());
		assertEquals(Verdict.UNKNOWN, without(patched(ONE_LINK, "ring1_addr 172.31.0.%d"), "node2/cluster").verdict());
	}

	@Test
	void aPatchedLinkIsOpen() {
		EffectiveCluster cluster = Designs.effective(patched(TWO_LINKS, "ring1_addr 172.31.0.%d"));
		assertTrue(cluster.firewall().openings(cluster.nodes().getFirst()).stream()
				.flatMap(opening -> opening.source().stream()).anyMatch(peer -> peer.value().equals("172.31.0.2")));
	}

	@Test
	void optionsThatDifferByHostAreUnknown() {
		String raw = " raw db.res at \"on node%d.example.com\" '''options { on-no-quorum %s; }'''";
		assertEquals(Verdict.UNKNOWN, without(TWO_LINKS.replace("port 7789", "port 7789"
				+ raw.formatted(1, "io-error") + raw.formatted(2, "suspend-io")), "node1").verdict());
	}

	@ParameterizedTest
	@ValueSource(strings = {"not-imported corosync.conf", "raw /etc/corosync/corosync.conf at file '''totem { }'''"})
	void aSplitIsUnknownWithoutTheLinks(String statement) {
		assertEquals(Verdict.UNKNOWN, without(ONE_LINK.replace("protect yes", statement), "cluster").verdict());
	}

	@ParameterizedTest
	@ValueSource(strings = {"not-imported global_common.conf",
			"promotable logs { primitive copy ocf:linbit:drbd { params drbd_resource=unread } }"})
	void aCutIsUnknownWithoutDrbdsFiles(String statement) {
		assertEquals(Verdict.UNKNOWN, without(TWO_LINKS.replace("protect yes", statement), "cluster").verdict());
	}
}
