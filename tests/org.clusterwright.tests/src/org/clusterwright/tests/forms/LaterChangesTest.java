package org.clusterwright.tests.forms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.apply.offline.Baseline;
import org.clusterwright.apply.offline.EditPreview;
import org.clusterwright.core.editing.edits.Decisions;
import org.clusterwright.core.editing.edits.ElementNames;
import org.clusterwright.core.editing.edits.GuidedEdit;
import org.clusterwright.core.editing.edits.NodeEdits;
import org.clusterwright.core.editing.edits.Removal;
import org.clusterwright.core.editing.edits.ServiceEdits;
import org.clusterwright.core.editing.edits.StorageEdits;
import org.clusterwright.core.editing.facts.ConfiguredResources;
import org.clusterwright.core.editing.facts.ResourceTypes;
import org.clusterwright.core.editing.facts.UndescribedGroups;
import org.clusterwright.core.editing.start.DiskService;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.edit.AffectedSpace;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.practice.PracticePlan;
import org.clusterwright.tests.Designs;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.EcoreUtil2;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Adding and removing on a finished design: what is asked, what follows, and what it means for a running cluster. */
class LaterChangesTest {
	private static final String DELAY = "call bmc delay 15s";
	private static final String TWO = example("postgresql");
	private static final DiskService CACHE = new DiskService("cache", "sdc", "300GB", "/srv/cache", "xfs",
			"192.168.10.60/24", "redis-server");
	private static final String THREE = addNode(TWO, Map.of()).text();

	private static String example(String name) {
		return Designs.read("examples/" + name + ".cluster");
	}

	private static GuidedEdit addNode(String text, Map<String, String> answers) {
		return GuidedEdit.of(Designs.LANGUAGE, text, answers, (cluster, decisions) -> NodeEdits.add(cluster,
				Statements.first(cluster, Node.class).map(EObject.class::cast), decisions));
	}

	private static GuidedEdit remove(String text, String name, Map<String, String> answers) {
		GuidedEdit edit = removeDespiteErrors(text, name, answers);
		assertEquals(List.of(), edit.errors(), edit.text());
		return edit;
	}

	private static GuidedEdit removeDespiteErrors(String text, String name, Map<String, String> answers) {
		GuidedEdit edit = GuidedEdit.of(Designs.LANGUAGE, text, answers, (cluster, decisions) -> Removal.remove(
				EcoreUtil2.eAllContentsAsList(cluster).stream().filter(element -> element instanceof Named
						&& ElementNames.of(element).equals(name)).findFirst().orElseThrow(), decisions));
		assertInstanceOf(EditResult.Edited.class, edit.result());
		return edit;
	}

	private static String edited(String text, Consumer<Cluster> change) {
		return GuidedEdit.of(Designs.LANGUAGE, text, Map.of(), (cluster, _) -> change.accept(cluster)).text();
	}

	private static GuidedEdit addNodeWithoutDisks() {
		return GuidedEdit.of(Designs.LANGUAGE, TWO, Map.of("Name", "third", "disks", "It has no such disk"),
				(cluster, decisions) -> NodeEdits.addAsking(cluster, Optional.empty(), decisions));
	}

	private static List<Integer> diskCounts(String text) {
		EffectiveCluster cluster = Stacks.effective(Designs.LANGUAGE.parse(text).root().orElseThrow());
		return cluster.nodes().stream().map(node -> cluster.partitions().of(node).disks().size()).toList();
	}

	@Test
	void aThirdNodeNeedNotHaveTheDisksOfDrbd() {
		GuidedEdit edit = addNodeWithoutDisks();
		assertEquals(List.of(), edit.errors());
		assertEquals(List.of(1, 1, 0), diskCounts(edit.text()));
		String outlook = String.join(" ", EditPreview.of(Designs.LANGUAGE, TWO, edit.text()));
		assertTrue(outlook.contains("interrupts no service") && !outlook.contains("format"), outlook);
	}

	@Test
	void aNodeWithoutDisksGetsOneWhenItTakesOverACopy() {
		String text = addNodeWithoutDisks().text();
		String first = ElementNames.of(
				Statements.first(Designs.LANGUAGE.parse(text).root().orElseThrow(), Node.class).orElseThrow());
		assertEquals(List.of(1, 1), diskCounts(remove(text, first, Map.of()).text()));
	}

	@Test
	void aDiskIsFirstTakenFromTheNodeThatDoesNotUseIt() {
		GuidedEdit edit = remove(THREE, "disk sdb", Map.of());
		assertEquals(List.of(), edit.gone());
		assertEquals(List.of(1, 1, 0), diskCounts(edit.text()));
		assertEquals(List.of(0, 0, 0),
				diskCounts(remove(THREE, "disk sdb", Map.of("nodes", "Remove it from all nodes")).text()));
		assertTrue(remove(TWO, "disk sdb", Map.of()).notes().getFirst().startsWith("This removes sdb from "));
	}

	@Test
	void aDiskOnWhichANodesOwnStatementBuildsStaysWithAllNodes() {
		String text = THREE.replaceFirst("(node \\S+ id 1 \\{)", "$1\ndisk sdb { serial A1 }");
		assertTrue(text.contains("serial A1"));
		assertFalse(asked(remove(text, "disk sdb", Map.of())).contains("nodes"));
	}

	@Test
	void aDiskThatIsTakenFromANodeKeepsItsComments() {
		String text = THREE.replaceFirst("(disk sdb [^{]*\\{)", "// from stock\n$1\n// ticket 42\n");
		String after = remove(text, "disk sdb", Map.of()).text();
		assertEquals(List.of(1, 1, 0), diskCounts(after));
		assertTrue(after.matches("(?s).*// from stock\\s*disk sdb[^{]*\\{\\s*// ticket 42.*"), after);
	}

	@Test
	void theOutlookCallsADiskByItsName() {
		String outlook = String.join(" ", EditPreview.of(Designs.LANGUAGE, TWO, THREE));
		assertTrue(outlook.contains("partitioning disk sdb"), outlook);
	}

	private static List<String> asked(GuidedEdit edit) {
		return edit.questions().stream().map(question -> question.id()).toList();
	}

	@Test
	void aThirdNodeComesLastAndEndsTheSettingsForTwo() {
		assertTrue(THREE.indexOf("node node3 id 3") > THREE.indexOf("node node2 id 2"), THREE);
		assertFalse(THREE.matches("(?s).*(wait-for-all|both nodes|delay 15s).*"), THREE);
		GuidedEdit kept = addNode(TWO, Map.of("wait-for-all", "Keep it", "delay", "Keep it"));
		assertEquals(List.of("wait-for-all", "delay"), asked(kept));
		assertTrue(kept.text().contains("until all are back.\n    votequorum { wait-for-all yes }"), kept.text());
		assertTrue(EditPreview.of(Designs.LANGUAGE, TWO, THREE).getFirst().contains("interrupts no service"));
		assertEquals(1, Pattern.compile(DELAY).matcher(kept.text()).results().count());
	}

	@Test
	void aNewNodeNeedsItsMacsAtOnceIfTheyNameTheNicsOfAllNodes() {
		GuidedEdit edit = addNode(example("apache"), Map.of());
		assertTrue(edit.notes().getLast().startsWith("Enter the MAC addresses of node3"), edit.notes()::toString);
		assertFalse(addNode(TWO, Map.of()).notes().toString().contains("MAC"));
	}

	@Test
	void servicesStayWithTheirDisksAndAddressesWithTheirServices() {
		GuidedEdit edit = addNode(TWO.replace(" in prefer_node1", "").replace("10.50/24", "10.13/24"), Map.of());
		assertEquals(List.of(), edit.errors());
		assertEquals(List.of("service db is restricted to node1 and node2, which have its disks"), edit.changed());
		assertTrue(edit.text().contains("node node3 id 3") && edit.text().contains("address lan 192.168.10.14"));
		assertEquals(List.of(), addNode(Designs.tutorial(), Map.of()).errors());
	}

	@Test
	void goingBackToTwoNodesAsksWhoWins() {
		GuidedEdit edit = remove(THREE, "node node2", Map.of());
		assertEquals(List.of("drbd db", "winner"), asked(edit));
		assertEquals(List.of(), edit.gone());
		Stream.of("between node1, node3", "member node3 priority 2", DELAY)
				.forEach(words -> assertTrue(edit.text().contains(words), words + " in " + edit.text()));
		List<String> moved = EditPreview.of(Designs.LANGUAGE, THREE, edit.text());
		assertEquals("Storage is formatted only on node3; nothing is formatted on node1.", moved.get(1));
		assertTrue(moved.get(2).contains("giving up the copy of db on"), moved.toString());
		String outlook = EditPreview.of(Designs.LANGUAGE, THREE, remove(THREE, "node node3", Map.of()).text())
				.getFirst();
		assertTrue(outlook.startsWith("This change") && !outlook.contains("stops the whole cluster"), outlook);
	}

	@Test
	void aDesignThatAcceptsTheRaceGetsNoDelay() {
		GuidedEdit edit = remove(addNode(example("an-clusterA"), Map.of()).text(), "node an-node03", Map.of());
		assertEquals(List.of(), asked(edit));
	}

	@Test
	void aDrbdResourceNamesItsService() {
		assertEquals(List.of("service db"), remove(TWO, "DRBD resource db", Map.of()).gone());
		GuidedEdit bare = removeDespiteErrors(TWO, "disk sdb",
				Map.of("service db", "Keep the service, without this storage"));
		assertEquals(1, bare.errors().size());
		assertTrue(bare.errors().getFirst().contains("is not on a file system that moves with 'db'"));
		String kept = bare.text();
		assertTrue(kept.contains("\n        start ip 192") && !kept.contains("db_fs"), kept);
	}

	@Test
	void usersMoveToAnotherOfTheKind() {
		assertTrue(remove(TWO, "network cluster", Map.of()).text().contains("on bond0 cluster replication"));
		assertTrue(remove(TWO, "PDU pdu1", Map.of("users", "Use pdu2 instead")).text()
				.contains("call pdu2 plug 3 action off"));
		assertTrue(remove(TWO, "failover domain prefer_node1", Map.of()).text().contains("service db {"));
		assertEquals(List.of("fence method pdu of node1", "fence method pdu of node2"),
				remove(TWO, "fence device pdu1", Map.of()).gone());
		assertTrue(remove(example("guests"), "volume vm1 of vg_guests", Map.of()).gone().contains("guest vm1"));
	}

	@Test
	void whatNamesAServiceByValueLetsGoOfIt() {
		GuidedEdit edit = remove(TWO.replace("    silence", """
				service web { depend service:db  start ip 192.168.10.51/24 }
				configure cib { location away { rsc db  node node2.example.com  score 100 } }
				silence"""), "service db", Map.of());
		assertEquals(List.of("service web loses depend service:db"), edit.changed());
		assertEquals(List.of("location away in a configure block", "DRBD resource db", "partition sdb1", "disk sdb",
				"failover domain prefer_node1"), edit.gone());
	}

	private static String resizing(String before, String after, Baseline... baselines) {
		return EditPreview.ofResizing(Designs.LANGUAGE, () -> List.of(baselines), before, after).orElse("");
	}

	@Test
	void resizingSaysWhatApplyWouldDo() {
		String grown = resizing(TWO, TWO.replace("1TB", "2TB"), Baseline.opened(TWO));
		assertTrue(grown.contains("interrupts no service") && grown.contains("growing the DRBD resource db"), grown);
		String shrunk = resizing(TWO, TWO.replace("1 rest", "1 9GiB"), Baseline.opened(TWO));
		assertTrue(shrunk.contains("Storage is never shrunk"), shrunk);
		assertEquals("", resizing(TWO, THREE, Baseline.opened(TWO)));
	}

	@Test
	void resizingIsComparedWithWhatTheClusterMayHave() {
		Baseline exported = new Baseline("the last export", TWO);
		String small = TWO.replace("1TB", "100GB");
		String inTwoEdits = resizing(small, TWO.replace("1TB", "200GB"), new Baseline("another", small), exported);
		assertTrue(inTwoEdits.startsWith("Compared with the last export, /dev/sdb shrinks from")
				&& inTwoEdits.contains("Apply refuses"), inTwoEdits);
		assertEquals("Compared with the last export, /dev/sdb has the same size.", resizing(small, TWO, exported));
		String added = edited(TWO, CACHE::addTo);
		assertEquals("Compared with the last export, /dev/sdc is new, so nothing grows or shrinks.",
				resizing(added, added.replace("300GB", "20GB"), exported));
	}

	@Test
	void takingBackGrowthEndangersNothing() {
		String running = edited(TWO, CACHE::addTo);
		String grown = running.replace("300GB", "500GB");
		long bytes = AffectedSpace.sizes(Designs.effective(running)).get("DRBD resource cache");
		List<String> earlier = List.of(TWO, running);
		List<AffectedSpace> back = List.of(new AffectedSpace("DRBD resource cache", 0, 2 * bytes, bytes));
		assertTrue(EditPreview.endangersNone(Designs.LANGUAGE, back, grown, earlier));
		assertFalse(EditPreview.endangersNone(Designs.LANGUAGE, back, grown, List.of(running, grown)));
		for (AffectedSpace harmed : List.of(new AffectedSpace("DRBD resource cache", 0, 2 * bytes, bytes - 1),
				new AffectedSpace("DRBD resource cache", 512, bytes, bytes))) {
			assertFalse(EditPreview.endangersNone(Designs.LANGUAGE, List.of(harmed), grown, earlier),
					harmed.toString());
		}
	}

	@Test
	void aTypedSizeMayHaveASpaceAndNeedsAUnit() {
		assertEquals(edited(TWO, CACHE::addTo), edited(TWO, cacheOfSize("300 GB")::addTo));
		Cluster design = Designs.LANGUAGE.parse(TWO).root().orElseThrow();
		assertEquals("Size: Add a unit, such as 100GB. A number alone counts sectors.",
				assertThrows(RefusedEdit.class, () -> cacheOfSize("100").addTo(design)).getMessage());
	}

	private static DiskService cacheOfSize(String size) {
		return new DiskService(CACHE.name(), CACHE.disk(), size, CACHE.mountPoint(), CACHE.fileSystem(),
				CACHE.address(), CACHE.server());
	}

	@Test
	void onlyStorageThatNoEarlierDesignHasIsNew() {
		String added = edited(TWO, CACHE::addTo);
		List<AffectedSpace> cache = List.of(new AffectedSpace("DRBD resource cache", 0, 2, 1));
		assertTrue(EditPreview.isAllNew(Designs.LANGUAGE, cache, added, List.of(TWO)));
		assertFalse(EditPreview.isAllNew(Designs.LANGUAGE, cache, added, List.of(TWO, added)));
		assertFalse(EditPreview.isAllNew(Designs.LANGUAGE, cache, TWO.replace(" db ", " cache "), List.of(TWO)));
		assertFalse(EditPreview.isAllNew(Designs.LANGUAGE, cache, added, List.of("cluster c { drbd {")));
	}

	@Test
	void aNewExportStartsBeforeTheAddress() {
		String text = edited(TWO, cluster -> ServiceEdits.addChild(Optional.of(CACHE.addTo(cluster)), "exportfs"));
		assertTrue(text.matches("(?s).*start fs cache_fs.*start exportfs cache_export.*start ip 192.168.10.60.*"),
				text);
	}

	@Test
	void theBaselineIsTheNewestReadableExport(@TempDir Path folder) throws IOException {
		Path design = folder.resolve("a.cluster");
		Path bundles = folder.resolve("a-bundles");
		assertEquals(List.of(Baseline.opened(TWO)), Baseline.known(Designs.LANGUAGE, design, bundles, TWO));
		Files.writeString(Files.createDirectories(bundles.resolve("gone")).resolve("a.cluster"), TWO);
		Files.setLastModifiedTime(bundles.resolve("gone"), FileTime.fromMillis(0));
		Files.writeString(Files.createDirectories(bundles.resolve("node1")).resolve("a.cluster"), THREE);
		Files.writeString(bundles.resolve("node2.tar.gz"), "damaged");
		assertEquals(List.of(new Baseline("the last export", THREE)),
				Baseline.known(Designs.LANGUAGE, design, bundles, TWO));
	}

	@Test
	void aNewNodeIsTheOnlyOneFormatted() {
		List<String> outlook = EditPreview.of(Designs.LANGUAGE, TWO, THREE);
		assertEquals("Storage is formatted only on node3; nothing is formatted on node1 and node2.", outlook.get(1),
				outlook::toString);
	}

	@Test
	void aServiceComesWithItsDiskInOneStep() throws IOException {
		List<String> designs = new ArrayList<>(List.of(THREE, Designs.tutorial()));
		for (String template : List.of("apache", "nfs")) {
			designs.add(Files.readString(Designs.root().resolve("examples/" + template + ".cluster")));
		}
		for (String design : designs) {
			GuidedEdit edit = GuidedEdit.of(Designs.LANGUAGE, design, Map.of(),
					(cluster, _) -> DiskService.suggested(cluster).addTo(cluster));
			assertInstanceOf(EditResult.Edited.class, edit.result(), edit.result()::toString);
			assertEquals(List.of(), edit.errors());
			assertTrue(edit.text().matches("(?s).*start drbd service1 .*mountpoint /srv/service1.*start ip .*"),
					edit.text());
		}
		String added = edited(TWO, CACHE::addTo);
		Stream.of("disk sdc size 300GB", "resource cache on sdc1", "start systemd redis-server")
				.forEach(words -> assertTrue(added.contains(words), words + " in " + added));
	}

	@ParameterizedTest
	@CsvSource({"db, sdc, 1TB, /a, Name", "'', sdc, 1TB, /a, Name", "a, /dev/sdb, 1TB, /a, Disk",
			"a, sdc, much, /a, Size", "a, sdc, 1TB, '', Mount point", "a, sdc, 1TB, srv, Mount point"})
	void aWrongValueOfANewServiceIsNamed(String name, String disk, String size, String mountPoint, String label) {
		EditResult result = GuidedEdit.edit(Designs.LANGUAGE, TWO, new Decisions(Map.of()), (cluster, _) ->
				new DiskService(name, disk, size, mountPoint, "xfs", "", "").addTo(cluster));
		String reason = assertInstanceOf(EditResult.Rejected.class, result).reason();
		assertTrue(reason.startsWith(label + ": "), reason);
	}

	@Test
	void aBlockOfOneLineOpensUpForALongerStatement() {
		String text = edited(Designs.cluster("""
				node a
				node b
				disk sdb size 1TB label gpt { partition 1 rest }
				disk sdc size 1TB label gpt
				drbd { rate 30MiB/s  resource r0 on sdb1 }
				"""), cluster -> FreeDrbd.add(cluster, Optional.empty()));
		assertTrue(Pattern.compile("drbd \\{\n( +)rate 30MiB/s\n\\1resource r0 on sdb1\n\\1resource r1 on sdc1 \\{\n")
				.matcher(text).find(), text);
	}

	@Test
	void theTutorialGetsAServiceWithItsOwnDisk() throws IOException {
		GuidedEdit edit = GuidedEdit.of(Designs.LANGUAGE, Designs.tutorial(), Map.of(), (cluster, _) -> {
			StorageEdits.addDisk(cluster, Optional.empty());
			FreeDrbd.add(cluster, Optional.empty());
			EObject drbd = ServiceEdits.addChild(Optional.of(ServiceEdits.addService(cluster, Optional.empty())),
					"drbd");
			Parameters.set(ServiceEdits.addChild(Optional.of(drbd), "fs"), "mountpoint", "/srv/www");
			ServiceEdits.addChild(Optional.of(drbd), "ip");
		});
		assertEquals(List.of(), edit.errors());
		assertTrue(edit.text().contains("resource r3 on sdb1") && edit.text().contains("start drbd r3"), edit.text());
		String cib = PracticePlan.of(Designs.LANGUAGE.on(StackName.EL9).validate(edit.text())).files()
				.trees().getFirst().file("/etc/pacemaker/cib.xml").orElseThrow().content().text();
		assertTrue(cib.contains("name=\"interface\" value=\"vbr2\"") && cib.contains("value=\"ethmonitor-bond2\""));
	}

	@Test
	void everyResourceTypeIsDescribed() {
		for (StackName stack : StackName.values()) {
			ResourceTypes.described(Stacks.named(stack).catalog().resourceAgents().types())
					.forEach((type, text) -> assertFalse(text.isEmpty(), type));
		}
	}

	@Test
	void groupsThatOnlyServicesNameAreListed() {
		String sentence = UndescribedGroups.sentence(Designs.effective(TWO.replace("    silence",
				"service vms { start lvm a { vg-name shared } }\nsilence"))).orElseThrow();
		assertTrue(sentence.contains("not described here: shared."), sentence);
		assertEquals(Optional.empty(), UndescribedGroups.sentence(Designs.effective(Designs.tutorial())));
	}

	@Test
	void resourcesOfAConfigureBlockAreNamedOnTheirPage() {
		EffectiveCluster cluster = Designs.effective(TWO.replace("    silence", """
				configure cib { primitive vg { agent ocf:heartbeat:LVM-activate  params { vgname shared } } }
				silence"""));
		assertEquals(List.of("volume group shared"),
				ConfiguredResources.of(cluster, ConfiguredResources.Kind.VOLUMES).orElseThrow().names());
		assertEquals(Optional.empty(), ConfiguredResources.of(cluster, ConfiguredResources.Kind.SERVICES));
	}
}
