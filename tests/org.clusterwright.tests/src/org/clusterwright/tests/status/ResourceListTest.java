package org.clusterwright.tests.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.apply.desk.RunningServices;
import org.clusterwright.apply.operate.ResourceList;
import org.clusterwright.apply.operate.ResourceList.State;
import org.clusterwright.apply.operate.ResourceRow;
import org.clusterwright.core.diagram.LiveState;
import org.clusterwright.core.diagram.Look.Tone;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.StorageScene;
import org.clusterwright.core.status.Answer;
import org.clusterwright.core.status.ClusterStatus;
import org.clusterwright.core.status.Facts;
import org.clusterwright.core.status.NodeState;
import org.clusterwright.core.status.PlannedCluster;
import org.clusterwright.core.status.Probe;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** What runs where, in the list of resources and in the diagrams. */
class ResourceListTest {
	private static final PlannedCluster TUTORIAL = PlannedCluster.of(Designs.effective(Designs.tutorial()));

	private static ResourceList list(String monitor) {
		return ResourceList.of(Map.of("monitor", monitor), TUTORIAL).orElseThrow();
	}

	@Test
	void aFailureIsListedAtItsResource() {
		ResourceRow row = ResourceRow.of(list(Designs.read("testdata/status/crm_mon-dead-bmc.xml")), TUTORIAL).stream()
				.filter(r -> r.name().equals("ipmi_an02")).findFirst().orElseThrow();
		assertEquals(1, row.notes().size());
		assertTrue(row.notes().getFirst().startsWith("start of ipmi_an02 failed on an-node01"), row.notes().getFirst());
	}

	@Test
	void whatRanOnALostNodeIsUnknown() {
		String monitor = Designs.read("testdata/status/crm_mon.xml");
		assertEquals("an-node01 (promoted), an-node02 (promoted)",
				list(monitor).resource("drbd-r0-clone").orElseThrow().places());
		ResourceList list = list(monitor.replaceFirst("unclean=\"false\"", "unclean=\"true\""));
		assertEquals(State.UNKNOWN, list.resource("pdu2").orElseThrow().state());
		assertEquals(State.RUNNING, list.resource("ipmi_an01").orElseThrow().state());
	}

	@Test
	void theDiagramShowsAServiceAtItsNodeAndMountPoint() {
		EffectiveCluster design = Designs.effective(Designs.read("examples/apache.cluster"));
		Facts facts = Facts.of(Map.of(Probe.SERVICES, new Answer(0, """
				<crm_mon><summary><current_dc/></summary>
				<resources><group id="web"><resource id="web_fs" role="Started" active="true">
				<node name="node2.example.com"/></resource></group></resources></crm_mon>""")));
		List<NodeState> nodes = List.of("node1", "node2").stream().map(name -> new NodeState(name,
				NodeState.Contact.ANSWERS, Optional.empty(), "", facts, Map.of(), Optional.empty())).toList();
		LiveState live = new RunningServices(scene -> Map.of(),
				new ClusterStatus(PlannedCluster.of(design), nodes, Instant.EPOCH, false), Optional.of(design));
		Scene scene = StorageScene.of(design, false);
		assertEquals(Map.of("node2", "web"), live.signs(scene).entrySet().stream()
				.collect(Collectors.toMap(e -> e.getKey().text(), e -> e.getValue().getFirst().word())));
		assertEquals(Set.of("/var/www " + Tone.ACTIVE, "/var/www " + Tone.FAINT), live.looks(scene).entrySet().stream()
				.map(e -> e.getKey().text() + " " + e.getValue().tone()).collect(Collectors.toSet()));
	}
}
