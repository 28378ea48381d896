package org.clusterwright.tests.forms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.clusterwright.core.editing.edits.GuidedEdit;
import org.clusterwright.core.editing.edits.Removal;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.tests.Designs;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.nodemodel.util.NodeModelUtils;
import org.junit.jupiter.api.Test;

/** What goes with an element that is removed, and what cannot be removed as long as others need it. */
class RemovalTest {
	private static final String TUTORIAL = Designs.tutorial();

	@Test
	void whatCannotStandWithoutItIsNamedAndGoesToo() {
		assertGoes("pdu pdu2 ", List.of("fence device pdu2", "fence method pdu of an-node01", "fence method pdu of an-node02"),
				List.of("power supply psu1 of an-node01", "power supply psu1 of an-node02"));
		assertGoes("resource r1 ", List.of("volume group an1-vg0", "guest vm1", "vm vm1", "guest vm2", "vm vm2"), List.of());
		assertGoes("volume vm0001_1 50%", List.of("guest vm1", "vm vm1"), List.of());
		assertGoes("call pdu2 port 2", List.of("fence method pdu of an-node02"), List.of());
		assertGoes("network ifn ", List.of("NIC on vbr2 in guest vm1", "NIC on vbr2 in guest vm2", "NIC on vbr2 in guest vm3", "NIC on vbr2 in guest vm4",
				"NIC eth5 of an-node02", "NIC eth2 of an-node02", "NIC eth5 of an-node01", "NIC eth2 of an-node01", "bond bond2"),
				List.of());
	}

	@Test
	void aPartitionTakesAlongWhatLiesOnItAndTheOthersStayWhereTheyAre() {
		String after = assertGoes("partition 5 ", List.of("DRBD resource r0", "volume group shared-vg0", "clusterfs shared in service storage_n01", "clusterfs shared in service storage_n02"),
				List.of("sda6 becomes sda5", "sda7 becomes sda6"));
		assertTrue(after.contains("on sda5 {") && after.contains("minor 1") && after.contains("partition 5 logical 50% of rest at "), after);
	}

	@Test
	void whereOthersWouldWorkOtherwiseItIsRefused() {
		assertRefused("failover-domain only_n02 ", "only_n02 is still used by: service storage_n02. Assign another failover domain first; a service without one can run on any node.");
		assertRefused("network bcn ", "bcn carries the cluster traffic. Give another network the cluster role first.");
		assertRefused("network sn ", "DRBD replicates over sn. Give another network the replication role first.");
		assertTrue(unasked("node an-node01 ").errors().toString().contains("two-node requires exactly two nodes; the cluster has 1"));
	}

	@Test
	void aNetworkWithTheAddressOfADrbdHostStays() {
		String text = Designs.cluster("""
				network lan 10.0.0.0/24 on nic eth0 cluster
				network sn 10.1.0.0/24 on nic eth1
				node a id 1
				node b id 2
				drbd { resource r on sdb1 { peer a { address 10.1.0.1 }  peer b { address 10.1.0.2 } } }
				""");
		Network network = Designs.effective(text).networks().all().getLast().design();
		EditResult result = removal(text, ElementPath.of(network)).result();
		assertEquals("DRBD resource r replicates over sn. Change the addresses of its hosts first.",
				assertInstanceOf(EditResult.Rejected.class, result).reason());
	}

	@Test
	void aDiskOfOneNodeLeavesThatOfTheCluster() {
		String text = Designs.cluster("""
				node a { disk sda size 1TB { partition 1 primary rest } }
				node b
				disk sda size 2TB { partition 1 primary rest }
				drbd { resource r0 on sda1 }
				""");
		Cluster cluster = Designs.LANGUAGE.parse(text).root().orElseThrow();
		Disk own = Statements.first((org.clusterwright.model.design.Node) cluster.getStatements().get(0), Disk.class).orElseThrow();
		assertEquals(List.of(), removal(text, ElementPath.of(own)).gone());
		Partition common = Statements.first(Statements.first(cluster, Disk.class).orElseThrow(), Partition.class).orElseThrow();
		assertEquals(List.of("DRBD resource r0"), removal(text, ElementPath.of(common)).gone());
	}

	private static String assertGoes(String words, List<String> gone, List<String> changed) {
		GuidedEdit preview = preview(words);
		assertEquals(gone + " " + changed, preview.gone() + " " + preview.changed());
		return Replacement.apply(TUTORIAL, assertInstanceOf(EditResult.Edited.class, preview.result(), preview::toString).replacements());
	}

	private static void assertRefused(String words, String reason) {
		assertEquals(reason, assertInstanceOf(EditResult.Rejected.class, unasked(words).result()).reason());
	}

	private static GuidedEdit preview(String words) {
		return removal(TUTORIAL, path(words));
	}

	/** As an edit of a generated file removes it, where nobody is asked. */
	private static GuidedEdit unasked(String words) {
		return GuidedEdit.of(Designs.LANGUAGE, TUTORIAL, Map.of(), (cluster, _) -> Removal.remove(path(words).find(cluster).orElseThrow()));
	}

	/** Of the statement that begins with some words. */
	private static ElementPath path(String words) {
		EObject element = NodeModelUtils.findActualSemanticObjectFor(NodeModelUtils
				.findLeafNodeAtOffset(Designs.LANGUAGE.parse(TUTORIAL).resource().orElseThrow().getParseResult().getRootNode(), TUTORIAL.indexOf(words)));
		return ElementPath.of(element);
	}

	private static GuidedEdit removal(String text, ElementPath path) {
		return GuidedEdit.of(Designs.LANGUAGE, text, Map.of(), (cluster, decisions) -> Removal.remove(path.find(cluster).orElseThrow(), decisions));
	}
}
