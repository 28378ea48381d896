package org.clusterwright.tests.forms;

import static org.clusterwright.tests.Sample.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import org.clusterwright.core.diagram.FigureComment;
import org.clusterwright.core.diagram.StorageScene;
import org.clusterwright.core.editing.edits.Decisions;
import org.clusterwright.core.editing.edits.GuidedEdit;
import org.clusterwright.core.editing.edits.Removal;
import org.clusterwright.core.editing.forms.CompoundRows;
import org.clusterwright.core.editing.forms.EditTrial;
import org.clusterwright.core.editing.forms.Entries;
import org.clusterwright.core.editing.forms.FormEdit;
import org.clusterwright.core.editing.forms.FormEdits;
import org.clusterwright.core.editing.forms.FormFields;
import org.clusterwright.core.editing.properties.CallParameterProperty;
import org.clusterwright.core.editing.properties.FeatureProperty;
import org.clusterwright.core.editing.properties.FormArea;
import org.clusterwright.core.editing.properties.Property;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.guests.ImageDesigns;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.EcoreUtil2;
import org.junit.jupiter.api.Test;

/** What the forms do with a guest, a volume and an outlet, where a random walk cannot tell what was meant. */
class WholeThingsTest {
	private static final String POSTGRESQL = Designs.read("examples/postgresql.cluster");
	private static final String GUESTS = Designs.read("examples/guests.cluster");
	private static final String DISK = "Size of the new disk";
	private static final Map<String, String> WAL = Map.of("Mount point", "/srv/wal", "Size", "100gb", DISK, "100gb");

	static FormEdit item(String id) {
		return Stream.of(FormArea.values()).flatMap(page -> FormEdits.of(page).stream())
				.filter(edit -> edit.id().equals(id)).findFirst().orElseThrow();
	}

	private static GuidedEdit edit(String text, Map<String, String> answers, BiConsumer<Cluster, Decisions> change) {
		GuidedEdit edit = GuidedEdit.of(Designs.LANGUAGE, text, answers, change);
		assertTrue(edit.result() instanceof EditResult.Edited, edit.result().toString());
		assertEquals(List.of(), edit.errors());
		return edit;
	}

	private static String add(String text, String id, Map<String, String> typed) {
		return edit(text, Map.of(), (design, decisions) -> item(id).apply(design, Optional.empty(),
				new Entries(typed, decisions))).text();
	}

	private static EObject row(Cluster design, String title) {
		return EcoreUtil2.eAllContentsAsList(design).stream()
				.filter(one -> one instanceof Statement && CompoundRows.title(one).startsWith(title)).findFirst()
				.orElseThrow();
	}

	private static String set(String text, String title, Property field, String value) {
		return edit(text, Map.of(), (design, _) -> field.write(row(design, title), value)).text();
	}

	private static GuidedEdit remove(String text, String title, Map<String, String> answers) {
		return edit(text, answers, (design, decisions) -> Removal.remove(row(design, title), decisions));
	}

	private static EditTrial trial(String text, String id, Map<String, String> typed) {
		return EditTrial.of(Designs.LANGUAGE, text, item(id), Optional.empty(), typed);
	}

	@Test
	void aNewGuestIsLikeTheOthers() {
		String text = add(GUESTS, "add-guest", Map.of("Preferred node", "node2", "Disk size", "30 g"));
		for (String part : List.of("volume vm3 30GiB", "resource vm3 on vg_guests/vm3", "vm vm3 in prefer_node2")) {
			assertTrue(text.contains(part), part + text);
		}
		assertEquals(Optional.of("true"),
				CibTree.graph(Designs.effective(text)).resource("vm3").orElseThrow().meta("allow-migrate"));
		assertTrue(set(text, "guest vm3", FormFields.SIZE, "40G").contains("volume vm3 40GiB"));
		assertTrue(set(text, "guest vm3", FormFields.PREFERRED_NODE, "node1").contains("vm vm3 in prefer_node1"));
		assertEquals(GUESTS, remove(text, "guest vm3", Map.of()).text());
	}

	@Test
	void aRenamedGuestKeepsItsImageAndTheNextGetsAnother() {
		String renamed = set(ImageDesigns.ONE, "guest vm1", FormFields.NAME, "web");
		String added = add(renamed, "add-guest", Map.of("Disk size", "1G"));
		assertEquals(List.of("web /vm1-disk1.qcow2", "vm1 /vm1-1-disk1.qcow2"),
				Designs.effective(added).guests().all().stream().map(guest -> guest.name().value() + " "
						+ guest.diskPaths().getFirst().value().replace(ImageDesigns.STORE, "")).toList());
	}

	@Test
	void aNewGuestInAnImageRunsWithTheFileSystemOfItsNode() {
		String text = add(ImageDesigns.SEVERAL, "add-guest", Map.of("Preferred node", "n2", "Disk size", "5G"));
		assertHas(text.replaceAll("\\s+", " "), "images-in /srv/b",
				"vm vm1 in second { runs-with service:b migrate restart }");
		assertEquals(List.of(), ImageDesigns.problems(text));
		assertEquals(ImageDesigns.SEVERAL, remove(text, "guest vm1", Map.of()).text());
	}

	@Test
	void aGuestOnTheTutorialGetsAVolumeInItsNodesGroupAndSaysAtWhoseCost() {
		Map<String, String> typed = Map.of("Preferred node", "an-node02", "Disk size", "30G");
		String text = add(Designs.tutorial(), "add-guest", typed);
		assertTrue(text.contains("volume vm5 30GiB\n        volume vm0004_1 rest") && !text.contains("sdb"), text);
		assertEquals(List.of("This shrinks volume an2-vg0/vm0004_1. On an installed cluster, that destroys its data."),
				trial(Designs.tutorial(), "add-guest", typed).warnings());
		assertEquals(Designs.tutorial(), remove(text, "guest vm5", Map.of()).text());
		String freed = remove(text, "guest vm5", Map.of("space of vm0004_1", "Leave the space free")).text();
		assertEquals(Designs.tutorial().replace("4_1 rest", "4_1 72064MiB"), freed);
		assertEquals(List.of(), trial(freed, "add-guest", typed).warnings());
		assertTrue(trial(Designs.tutorial(), "add-guest", Map.of("Disk size", "1T")).refusal().orElseThrow()
				.startsWith("Volume vm0002_1 has only"));
	}

	@Test
	void onlyTheUserSaysHowLargeANewDiskIs() {
		for (String id : List.of("add-volume", "add-guest", "add-disk", "add-with-disk")) {
			assertTrue(trial(POSTGRESQL, id, Map.of()).refusal().orElseThrow().startsWith("Size"), id);
		}
		assertTrue(trial(POSTGRESQL, "add-volume", Map.of(DISK, "big")).refusal().orElseThrow().startsWith(DISK));
		assertTrue(trial(POSTGRESQL, "add-volume", Map.of(DISK, "5GB")).refusal().orElseThrow().contains("has only"));
		String text = set(add(POSTGRESQL, "add-guest", Map.of(DISK, "960GB")), "guest vm", FormFields.SIZE, "40G");
		assertTrue(text.contains("disk sdc size 960GB") && text.contains("partition 1 40GiB"), text);
	}

	@Test
	void removingAGuestKeepsWhatAnotherUses() {
		assertEquals(List.of("vm vm1", "volume vm0001_1 of an1-vg0"),
				remove(Designs.tutorial(), "guest vm1", Map.of()).gone());
	}

	@Test
	void aVolumeIsRenamedResizedAndRemovedWhole() {
		String text = add(POSTGRESQL, "add-volume", WAL);
		assertFalse(text.contains("-clone"), text);
		text = set(set(text, "volume wal", FormFields.NAME, "logs"), "volume logs", FormFields.SIZE, "1.5tb");
		assertTrue(text.contains("start fs logs_fs") && text.contains("disk sdc size 1500GB"), text);
		assertEquals(POSTGRESQL, remove(text, "volume logs", Map.of()).text());
		assertTrue(remove(text, "volume logs", Map.of("storage", "Keep the storage, with its data")).text()
				.contains("resource logs on sdc1"));
	}

	@Test
	void theTiesThatAnEarlierReleaseWroteFollowTheirVolume() {
		String text = add(POSTGRESQL, "add-volume", WAL).replace("    silence {", """
				    colocation drbd-wal-clone:Promoted with drbd-db-clone:Promoted
				    location drbd-wal-clone rule "not_defined master-drbd-wal" role=Promoted score=-INFINITY
				    silence {\
				""");
		assertTrue(set(text, "volume wal", FormFields.NAME, "logs").contains("not_defined master-drbd-logs"));
		assertFalse(remove(text, "volume wal", Map.of()).text().contains("wal"));
	}

	@Test
	void anOutletChangesInEveryPlace() {
		String moved = POSTGRESQL.replace("pdu1 outlet 1", "pdu1 outlet 5").replace("pdu1 plug 1", "pdu1 plug 5");
		assertEquals(moved, set(POSTGRESQL, "call to pdu1", CallParameterProperty.of("port"), "5"));
		assertEquals(moved, set(POSTGRESQL, "power supply psu1", FeatureProperty.of(Literals.PSU__OUTLET), "5"));
	}

	@Test
	void aCallCanBeGivenTheNodesOtherCord() {
		String cords = Designs.tutorial().replace("on pdu2 outlet 1\n",
				"on pdu2 outlet 1\npsu psu2 on pdu2 outlet 5\n");
		assertEquals(cords.replace("pdu2 port 1", "pdu2 port 5"),
				set(cords, "call to pdu2", CallParameterProperty.of("port"), "5"));
	}

	@Test
	void aNetworkMovesWithItsAddresses() {
		Property subnet = FeatureProperty.of(Literals.NETWORK__SUBNET);
		assertEquals(POSTGRESQL.replace("192.168.10.", "172.16.5."),
				set(POSTGRESQL, "network lan", subnet, "172.16.5.0/24"));
		assertEquals(POSTGRESQL.replace("10.20.0.", "10.9.8."),
				set(POSTGRESQL, "network cluster", subnet, "10.9.8.0/24"));
		assertTrue(set(POSTGRESQL, "network lan", subnet, "192.168.8.0/22").contains("ip 192.168.10.50/22"));
	}

	@Test
	void aGuestCanTakeTheOldNameOfAnother() {
		String text = add(set(GUESTS, "guest vm2", FormFields.NAME, "mail"), "add-guest",
				Map.of("Name", "vm2", "Disk size", "100gb", "Memory", "8 gb"));
		assertEquals(3, Designs.effective(text).guests().all().stream().map(one -> one.uuid().value()).distinct()
				.count());
		assertTrue(text.contains("memory 8GiB") && text.contains(" 95368MiB"), text);
		assertTrue(Designs.codes(text.replaceFirst("(?s)(guest vm2 .*?)uuid \\S+", "$1")).toString()
				.contains("uuid-twice"));
	}

	@Test
	void aDelayIsInSeconds() {
		assertTrue(set(POSTGRESQL, "call to bmc", CallParameterProperty.of("delay"), "20").contains("delay 20s"));
		assertTrue(set(Designs.tutorial(), "call to ipmi", CallParameterProperty.of("delay"), "15")
				.contains("delay 15s"));
	}

	@Test
	void aTrialTellsOnlyOfItsOwnEdit() {
		String faulty = POSTGRESQL.replace("    drbd {", "disk sdx size 1TB { partition 1 rest }\ndrbd {");
		EditTrial clean = trial(faulty, "add-volume", WAL);
		assertEquals(List.of(), clean.warnings());
		assertEquals(List.of("disk sdy", "DRBD resource wal", "volume wal at /srv/wal"), clean.added());
		assertFalse(trial(POSTGRESQL, "add-volume", Map.of("Mount point", "/var/log", DISK, "1TB")).errors()
				.isEmpty());
		assertTrue(trial(POSTGRESQL, "add-guest", Map.of("Memory", "much")).refusal().orElseThrow()
				.startsWith("Memory"));
	}

	@Test
	void aGuestWithoutAServiceIsDrawnOnce() {
		String drawn = FigureComment.of(StorageScene.of(
				Designs.effective(Designs.tutorial().replaceFirst("    vm vm4 .*\n", "")), false), "#");
		assertEquals(1, drawn.split("vm4", -1).length - 1, drawn);
		assertTrue(drawn.contains("vm4_(no_failover)"), drawn);
	}
}
