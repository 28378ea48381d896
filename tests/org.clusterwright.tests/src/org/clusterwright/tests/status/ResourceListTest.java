package org.clusterwright.tests.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.desk.BoxRows;
import org.clusterwright.apply.desk.RunningServices;
import org.clusterwright.apply.operate.PlacedRow;
import org.clusterwright.apply.operate.Request;
import org.clusterwright.apply.operate.ResourceList;
import org.clusterwright.apply.operate.ResourceList.State;
import org.clusterwright.apply.operate.ResourceRow;
import org.clusterwright.core.diagram.LiveState;
import org.clusterwright.core.diagram.Look.Tone;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.StorageScene;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.status.Answer;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.Facts;
import org.clusterwright.status.NodeState;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.status.Probe;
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

	private static List<PlacedRow> tree(String monitor) {
		return PlacedRow.of(list(monitor), TUTORIAL);
	}

	private static List<String> places(List<PlacedRow> tree, String name) {
		return tree.stream().flatMap(top -> top.children().stream()
				.filter(row -> row.resource().isPresent() && row.name().equals(name))
				.map(row -> top.name() + ": " + row.role())).toList();
	}

	@Test
	void theTreeHasEachResourceAtItsNodesWithItsRole() {
		String monitor = Designs.read("testdata/status/crm_mon.xml");
		assertEquals(List.of("promoted", "unpromoted"),
				places(tree(monitor.replaceFirst("(id=\"drbd-r0\"[^>]* role=\")\\w+", "$1Unpromoted")), "drbd-r0-clone")
						.stream().map(place -> place.split(": ")[1]).sorted().toList());
		assertEquals(List.of("an-node01: fence device"), places(tree(monitor), "pdu2"));
		String broken = Designs.read("testdata/status/crm_mon-dead-bmc.xml");
		List<PlacedRow> tree = tree(broken);
		assertEquals("Not running", tree.get(1).name());
		assertEquals(List.of("Not running: fence device"), places(tree, "ipmi_an02"));
		list(broken).resources().forEach(resource -> assertEquals(Math.max(1, resource.nodes().size()),
				places(tree, resource.name()).size(), resource.name()));
	}

	@Test
	void theDailyActionsComeFirstAndABoxFindsItsResource() {
		List<PlacedRow> tree = tree(Designs.read("testdata/status/crm_mon.xml"));
		PlacedRow node = tree.stream().filter(row -> row.name().equals("an-node01")).findFirst().orElseThrow();
		assertEquals(List.of("Put an-node01 in standby", "Fence an-node01"),
				node.mainActions().stream().map(Request::title).toList());
		EffectiveCluster design = Designs.effective(Designs.tutorial().replace("stack rhcs3", "stack el9"));
		PlannedCluster planned = PlannedCluster.of(design);
		PlacedRow clone = node.children().stream().filter(row -> row.name().equals("drbd-r0-clone"))
				.findFirst().orElseThrow();
		assertEquals("r0", ((Named) BoxRows.element(clone, design).orElseThrow()).getName());
		Scene scene = StorageScene.of(design, false);
		List<String> titles = scene.boxes().stream()
				.flatMap(box -> BoxRows.find(box, scene.node(box), design, planned, tree).stream())
				.flatMap(row -> row.mainActions().stream()).map(Request::title).distinct().toList();
		assertTrue(titles.containsAll(List.of("Move vm1", "Restart vm1", "Restart drbd-r0-clone")), titles::toString);
	}

	@Test
	void theStatusTellsWhenTheListMayHaveChanged() {
		Supplier<RecordedMachines> nodes = () -> new RecordedMachines("move", "end", "node1", "node2");
		ClusterStatus before = nodes.get().status();
		assertTrue(nodes.get().status().runsAsIn(before));
		assertFalse(nodes.get().change(Probe.SERVICES, "role=\"(Unpromoted|Slave)\"", "role=\"Promoted\"").status()
				.runsAsIn(before));
		ClusterStatus unread = new ClusterStatus(before.design(),
				List.of(before.nodes().getFirst(), NodeState.off("node2")), before.time(), false);
		assertFalse(unread.runsAsIn(unread));
	}

	@Test
	void whatRanOnALostNodeIsUnknown() {
		String monitor = Designs.read("testdata/status/crm_mon.xml");
		assertEquals("an-node01 (promoted), an-node02 (promoted)",
				list(monitor).resource("drbd-r0-clone").orElseThrow().places());
		ResourceList list = list(monitor.replaceFirst("unclean=\"false\"", "unclean=\"true\""));
		assertEquals(State.UNKNOWN, list.resource("pdu2").orElseThrow().state());
		assertEquals(State.RUNNING, list.resource("ipmi_an01").orElseThrow().state());
		assertEquals(List.of("unknown BAD", "running GOOD"),
				PlacedRow.of(list, TUTORIAL).stream().flatMap(top -> top.children().stream())
						.filter(row -> row.name().equals("drbd-r0-clone")).map(row -> row.state() + " " + row.tone())
						.toList());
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
		LiveState live = new RunningServices(_ -> Map.of(),
				new ClusterStatus(PlannedCluster.of(design), nodes, Instant.EPOCH, false), Optional.of(design));
		Scene scene = StorageScene.of(design, false);
		assertEquals(Map.of("node2", "web"), live.signs(scene).entrySet().stream()
				.collect(Collectors.toMap(e -> e.getKey().text(), e -> e.getValue().getFirst().word())));
		assertEquals(Set.of("/var/www " + Tone.ACTIVE, "/var/www " + Tone.FAINT), live.looks(scene).entrySet().stream()
				.map(e -> e.getKey().text() + " " + e.getValue().tone()).collect(Collectors.toSet()));
	}

	@Test
	void inPracticeOnlyASimulatedDeviceCanFail() {
		String dead = Designs.read("testdata/status/crm_mon-dead-bmc.xml");
		assertEquals(List.of("stopped CAUTION", "not simulated IDLE"),
				Stream.of(dead, dead.replace("fence_ipmilan", "fence_apc_snmp")).flatMap(xml -> tree(xml).stream())
						.map(PlacedRow::inPractice).flatMap(PlacedRow::withDescendants)
						.filter(row -> row.name().equals("ipmi_an02")).map(row -> row.state() + " " + row.tone())
						.toList());
	}
}
