package org.clusterwright.tests.forms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.diagram.whatif.Predictions;
import org.clusterwright.core.editing.edits.NewVolume;
import org.clusterwright.core.editing.edits.ServiceList;
import org.clusterwright.core.editing.facts.FenceFacts;
import org.clusterwright.core.editing.properties.Entered;
import org.clusterwright.core.editing.properties.SizeInput;
import org.clusterwright.core.editing.start.NewFenceDevice;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.formats.cib.Cib;
import org.clusterwright.model.cibedit.CibRewrite;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.failure.Part;
import org.clusterwright.model.failure.Parts;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.values.Size;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Add menu's larger edits and the start order, judged by the CIB that they lead to. */
class AddingTest {
	private static final String POSTGRESQL = Designs.read("examples/postgresql.cluster");
	private static final String WAL = "/var/lib/postgresql/wal";
	private static final String WITHOUT_PDUS = POSTGRESQL.replaceAll("(?s) *method pdu \\{.*?}\n", "")
			.replaceAll("(?m)^ *(psu|pdu|fence-device pdu).*\n", "");

	private static EditResult edit(String text, Consumer<Cluster> change) {
		return new ClusterEditor(Designs.LANGUAGE).edit(text, change);
	}

	private static String edited(String text, Consumer<Cluster> change) {
		EditResult result = edit(text, change);
		return Replacement.apply(text, assertInstanceOf(EditResult.Edited.class, result, result::toString)
				.replacements());
	}

	private static String refusal(String text, Consumer<Cluster> change) {
		return assertInstanceOf(EditResult.Rejected.class, edit(text, change)).reason();
	}

	private static Consumer<Cluster> volume(String place, String size, String point) {
		return design -> {
			NewVolume volume = new NewVolume(Statements.first(design, Service.class).orElseThrow(), Optional.empty());
			volume.add(volume.places().stream().filter(one -> one.startsWith(place)).findFirst().orElseThrow(),
					SizeInput.ofStorage(size), point);
		};
	}

	private static String group(String text) {
		return CibTree.graph(Designs.effective(text)).resource("db").orElseThrow().primitives().stream()
				.map(one -> one.parameter("device").map(device -> one.id() + "=" + device)
				.orElse(one.agent().replaceFirst(".*:", "")))
				.collect(Collectors.joining(" "));
	}

	private static void assertNoNewProblem(String before, String after) {
		List<Code> old = Designs.LANGUAGE.validate(before).findings().stream().map(Finding::code).toList();
		assertEquals(List.of(), Designs.LANGUAGE.validate(after).findings().stream()
				.filter(one -> one.severity() != Severity.INFO && !old.contains(one.code())).map(Finding::message)
				.toList(), after);
	}

	private static ServiceResource resource(Cluster design, String name) {
		return ServiceList.of(Stacks.effective(design), Statements.first(design, Service.class).orElseThrow()).stream()
				.filter(one -> one.getName().equals(name)).findFirst().orElseThrow();
	}

	@Test
	void aSecondVolumeIsMountedBetweenTheFirstAndTheServer() {
		Map.of("A new disk", POSTGRESQL, "Shrink", POSTGRESQL, "Free space", POSTGRESQL.replace("1 rest", "1 100GiB"))
				.forEach((place, text) -> {
			String after = edited(text, volume(place, "50 G", WAL + "/"));
			assertEquals("db_fs=/dev/drbd0 wal_fs=/dev/drbd1 IPaddr2 pgsql", group(after));
			assertEquals(50, Math.round(Designs.effective(after).replication().resources().getLast().volume()
					.usableBytes().orElseThrow() / (double) Size.GIB));
			assertNoNewProblem(text, after);
		});
	}

	@Test
	@StartsPrograms
	void bothVolumesArePromotedOnOneNodeButNotOnAStaleCopy(@TempDir Path directory) {
		Tool.require("crm_simulate");
		String cib = new Cib().generate(Designs.effective(edited(POSTGRESQL, volume("", "5GiB", WAL)))).getFirst()
				.content().text().replace("<cib ", "<cib have-quorum='1' ");
		for (String weak : List.of("db", "wal")) {
			String syncing = cib.replace("<status/>",
					"<status>" + nodeState(1, weak, "10") + nodeState(2, weak, "10000") + "</status>");
			String actions = Tool.run(directory, Map.of(), syncing, "crm_simulate", "-Rp").assertOk().output();
			assertTrue(actions.matches("(?s).*Start +postgresql.*"), actions);
			String fenced = syncing.replace("</constraints>", "<rsc_location id='stale' rsc='drbd-" + weak
					+ "-clone' role='Promoted' node='node1.example.com' score='-INFINITY'/></constraints>");
			String unscored = syncing.replaceFirst("<nvpair id='" + weak + "1'[^>]*>", "");
			for (String stale : List.of(fenced, unscored)) {
				actions = Tool.run(directory, Map.of(), stale, "crm_simulate", "-Rp").assertOk().output();
				assertFalse(actions.matches("(?s).*Promote +drbd-" + weak + "[^\n]*node1.*"), actions);
			}
		}
	}

	@Test
	void aSecondVolumeChangesNoPrediction() {
		for (String part : List.of("node1", "node2", "node1/lan")) {
			assertEquals(predicted(POSTGRESQL, part), predicted(edited(POSTGRESQL, volume("", "5GiB", WAL)), part));
		}
	}

	private static String predicted(String text, String name) {
		EffectiveCluster cluster = Designs.effective(text);
		Part part = Parts.of(cluster).all().stream().filter(one -> one.name().equals(name)).findFirst().orElseThrow();
		return Predictions.of(cluster).failure(List.of(part)).verdict().label();
	}

	private static String nodeState(int id, String weak, String score) {
		String scores = Stream.of("db", "wal")
				.map(name -> "<nvpair id='%s%d' name='master-drbd-%1$s' value='%s'/>".formatted(name, id,
						name.equals(weak) ? score : "10000")).collect(Collectors.joining());
		return """
				<node_state id="%d" uname="node%1$d.example.com" in_ccm="true" crmd="online" join="member"
				expected="member">
				<transient_attributes id="%1$d"><instance_attributes id="s%1$d">%s</instance_attributes>
				</transient_attributes></node_state>""".formatted(id, scores);
	}

	@Test
	void theSuggestedPlaceEndangersNothingInAnyExample() {
		for (String name : List.of("apache", "custom", "qnetd", "haproxy", "iscsi", "mariadb", "nfs")) {
			String text = Designs.read("examples/" + name + ".cluster");
			assertEquals(List.of(), ((EditResult.Edited) edit(text, volume("", "5GiB", "/srv/2 more"))).affected());
			assertNoNewProblem(text, edited(text, volume("", "5GiB", "/srv/more")));
		}
		assertFalse(((EditResult.Edited) edit(POSTGRESQL, volume("Shrink", "5GiB", WAL))).affected().isEmpty());
	}

	@Test
	void aServiceOnLvmGetsALogicalVolume() {
		String text = POSTGRESQL.replace("start drbd db {", "start drbd db { start lvm vg { vg-name vg")
				.replace("fstype ext4", "fstype ext4  device /dev/vg/data")
				.replace("    silence", "    }\n    volume-group vg on db { volume data 10GiB }\n    silence");
		String after = edited(text, volume("", "5GiB", WAL));
		assertEquals("LVM-activate db_fs=/dev/vg/data wal_fs=/dev/vg/wal IPaddr2 pgsql", group(after));
		assertNoNewProblem(text, after);
		assertTrue(refusal(text, volume("", "5TiB", WAL)).startsWith("vg has only"));
	}

	@Test
	void aVolumeThatCannotWorkIsRefused() {
		for (String point : List.of("wal", "/", "/var/lib", "/var/lib/postgresql/", WAL + "/..")) {
			assertTrue(refusal(POSTGRESQL, volume("", "5GiB", point)).startsWith("Mount point: "), point);
		}
		assertTrue(refusal(POSTGRESQL, volume("", "big", WAL)).startsWith("Size: "));
		assertTrue(refusal(POSTGRESQL, volume("Shrink", "5TiB", WAL)).startsWith("Partition 1 has only"));
	}

	@Test
	void aMountKeepsItsDeviceWhereverItMoves() {
		String text = edited(POSTGRESQL, volume("", "5GiB", WAL));
		List<String> expected = new ArrayList<>(List.of(group(text).split(" ")));
		int at = 1;
		for (int step : new int[] { 1, 1, -1, -1, -1, 1 }) {
			text = edited(text, design -> ServiceList.step(resource(design, "wal_fs"), step));
			Collections.swap(expected, at, at + step);
			at += step;
			assertEquals(String.join(" ", expected), group(text), text);
		}
		assertNoNewProblem(POSTGRESQL, text);
		assertEquals("db_fs=/dev/drbd0 pgsql wal_fs=/dev/drbd1 IPaddr2",
				group(edited(text, design -> ServiceList.beside(resource(design, "postgresql"), resource(design, "db"),
				false))));
	}

	@Test
	void aMoveThatWouldExportAnotherDirectoryIsRefused() {
		String text = Designs.cluster("""
				stack el9
				node a id 1
				service db { start fs one { device /dev/sdb  mountpoint /one  fstype xfs
				start fs two { device /dev/sdc  mountpoint /two  fstype xfs
				start nfsexport all { start nfsclient lan { target 192.0.2.0/24 } } } } }
				""");
		assertTrue(refusal(text, design -> ServiceList.step(resource(design, "two"), -1)).contains("change other"));
	}

	@Test
	void aResourceStartsRightAfterTheSelectedOne() {
		assertEquals("db_fs=/dev/drbd0 Dummy IPaddr2 pgsql",
				group(edited(POSTGRESQL, design -> ServiceList.add(resource(design, "db"), "Dummy"))));
		assertEquals("db_fs=/dev/drbd0 IPaddr2 pgsql Dummy",
				group(edited(POSTGRESQL, design -> ServiceList.add(Statements.first(design, Service.class)
						.orElseThrow(),
				"Dummy"))));
	}

	private static Consumer<Cluster> device(String agent, Map<String, String> typed) {
		return design -> {
			NewFenceDevice device = new NewFenceDevice(design, agent, NewFenceDevice.freePdus(design).stream()
					.filter(pdu -> pdu.getAddress() != null).findFirst());
			Map<String, String> values = new HashMap<>(typed);
			device.inputs().stream().filter(one -> !one.suggested().isEmpty())
					.forEach(one -> values.putIfAbsent(one.label(), one.suggested()));
			device.complete(values);
		};
	}

	@Test
	void aPduBecomesTheSecondMethodOfBothNodes() {
		for (String agent : List.of("fence_apc", "fence_apc_snmp", "fence_eaton_snmp")) {
			String after = edited(WITHOUT_PDUS, device(agent, Map.of("Name", "strip", "Address", "10.20.0.201",
					"Outlet of node1", "3", "Outlet of node2", "4")));
			EffectiveCluster cluster = Designs.effective(after);
			cluster.nodes().forEach(node -> assertEquals("bmc, then pdu", FenceFacts.order(cluster, node.design())));
			CibResource strip = CibTree.graph(cluster).resource("strip").orElseThrow();
			assertEquals("10.20.0.201", strip.parameter("ip").orElseThrow());
			assertTrue(strip.parameter("pcmk_host_map").orElseThrow().matches("node1[^;]*:3;node2[^;]*:4"));
			assertTrue(NewFenceDevice.agents(cluster.design()).get(agent).startsWith("PDU"));
			assertNoNewProblem(WITHOUT_PDUS, after);
		}
	}

	private static Consumer<Cluster> strip(int number) {
		return device("fence_apc", Map.of("Name", "strip" + number, "Address", "10.20.0.20" + number,
				"Outlet of node1", "3", "Outlet of node2", "4"));
	}

	@Test
	void aSecondPduIsSwitchedTogetherWithTheFirst() {
		String after = edited(edited(WITHOUT_PDUS, strip(1)), strip(2));
		assertEquals(List.of(List.of("bmc_node2"), List.of("strip1", "strip2")),
				CibTree.view(Designs.effective(after)).levels("node2.example.com"));
		assertNoNewProblem(WITHOUT_PDUS, after);
	}

	@Test
	void aDeviceThatIsAddedToAnImportIsMonitored() {
		String after = edited(edited(WITHOUT_PDUS, CibRewrite::convert), strip(1));
		assertTrue(CibTree.graph(Designs.effective(after)).resource("strip1").orElseThrow().element().all()
				.anyMatch(part -> part.value("name").equals(Optional.of("monitor"))), after);
	}

	@Test
	void aDeviceThatWouldMissItsNodeIsRefused() {
		assertTrue(refusal(WITHOUT_PDUS, device("fence_apc", Map.of("Outlet of node1", "3"))).startsWith("Address"));
		assertTrue(refusal(WITHOUT_PDUS, device("fence_apc", Map.of("Address", "10.20.0.9"))).startsWith("Outlet"));
		assertTrue(refusal(WITHOUT_PDUS, device("fence_apc", Map.of("Address", "10.20.0.9", "Outlet of node1", "3",
				"Outlet of node2", "3"))).contains("wrong one"));
	}

	@Test
	void aPastedColumnIsReadHoweverItWasSaved() {
		for (String text : List.of("a\nb", "\uFEFFa\r\nb\r\n\r\n", "\"a\"\rb\u00a0\t\n", " a \n b")) {
			assertEquals(List.of(List.of("a"), List.of("b")), Entered.cells(text));
		}
	}
}
