package org.clusterwright.tests.forms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

import org.clusterwright.apply.offline.EditPreview;
import org.clusterwright.core.editing.edits.Decisions;
import org.clusterwright.core.editing.edits.GuidedEdit;
import org.clusterwright.core.editing.edits.NodeEdits;
import org.clusterwright.core.editing.edits.Removal;
import org.clusterwright.core.editing.forms.EditTrial;
import org.clusterwright.core.editing.forms.Entries;
import org.clusterwright.core.editing.forms.FormFields;
import org.clusterwright.core.editing.start.NewDesign;
import org.clusterwright.core.editing.start.NewDesignReview;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.model.design.Bond;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.stack.pacemaker.Locking;
import org.clusterwright.practice.PracticeException;
import org.clusterwright.practice.PracticePlan;
import org.clusterwright.tests.Designs;
import org.eclipse.xtext.EcoreUtil2;
import org.junit.jupiter.api.Test;

/** Networks, bonds, PDUs and volume groups come whole, say what they bring, and can be removed whole. */
class WholeAdditionsTest {
	private static final String SERVICE = Designs.read("examples/service.cluster");
	private static final String NFS = Designs.read("examples/nfs.cluster");
	private static final Map<String, String> GFS2 = Map.of("Used for", "GFS2, which all nodes mount at once",
			"Size of the new disk", "1TB");

	private static EditTrial trial(String text, String id, Map<String, String> typed) {
		return EditTrial.of(Designs.LANGUAGE, text, WholeThingsTest.item(id), Optional.empty(), typed);
	}

	private static String add(String text, String id, Map<String, String> typed) {
		EditTrial trial = trial(text, id, typed);
		assertEquals(Optional.empty(), trial.refusal());
		assertEquals(List.of(), trial.errors());
		return trial.text();
	}

	private static <T extends Named> T named(Cluster design, Class<T> kind, String name) {
		return EcoreUtil2.getAllContentsOfType(design, kind).stream().filter(one -> name.equals(one.getName()))
				.findFirst().orElseThrow();
	}

	private static String edited(String text, Map<String, String> answers, BiConsumer<Cluster, Decisions> change) {
		GuidedEdit edit = GuidedEdit.of(Designs.LANGUAGE, text, answers, change);
		assertEquals(List.of(), edit.errors());
		return edit.text();
	}

	private static String remove(String text, Class<? extends Named> kind, String name) {
		return edited(text, Map.of("storage", "Remove that storage too"),
				(design, decisions) -> Removal.remove(named(design, kind, name), decisions));
	}

	private static void assertHas(String text, String... parts) {
		for (String part : parts) {
			assertTrue(text.replaceAll("\\s+", " ").contains(part), part + " is not in " + text);
		}
	}

	@Test
	void aNetworkComesWithItsRoleBondAndNicsOnAllNodes() {
		String text = add(SERVICE, "add-network", Map.of("Used for", "Storage replication (DRBD)", "Connection",
				"A new bond", "Subnet", "10.10.0.0/24", "MAC on node2", "3c-ec-ef-00-00-01  3CECEF000002"));
		assertHas(text, "network storage 10.10.0.0/24 on bond0 replication { addresses \"10.10.0.1{id}\" }",
				"bond bond0 { mode active-backup updelay 120s }", "nic eth2 in bond0 nic eth3 in bond0",
				"nic eth2 mac 3C:EC:EF:00:00:01 in bond0 nic eth3 mac 3C:EC:EF:00:00:02 in bond0");
		assertEquals(SERVICE, remove(text, Network.class, "storage"));
	}

	@Test
	void aRoleMovesToTheNewNetworkAndTheDialogSaysSo() {
		EditTrial trial = trial(NFS, "add-network", Map.of("Used for", "Storage replication (DRBD)", "Name", "sn"));
		assertTrue(trial.effects().contains("DRBD replicates over network sn."), trial.effects()::toString);
		assertEquals(1, trial.text().split(" replication").length - 1, trial::text);
	}

	@Test
	void aWrongValueIsRefusedByTheNameOfItsField() {
		Map.of("NIC", "eth1", "Subnet", "10.10.0.0", "MAC on node1", "3C:EC", "Name", "lan").forEach((label, value) -> {
			String refusal = trial(SERVICE, "add-network", Map.of(label, value)).refusal().orElseThrow();
			assertTrue(refusal.startsWith(label + ":") || refusal.contains("'" + value + "'"), refusal);
		});
	}

	@Test
	void aBondTakesOverTheNetworkOfItsFirstNicAndGivesItBack() {
		String text = add(SERVICE, "add-bond", Map.of("For network", "cluster, which is on eth1"));
		assertHas(text, "10.20.0.0/24 on bond0 cluster", "nic eth1 mac 00:00:5E:00:53:04 in bond0 nic eth2 in bond0");
		assertEquals(SERVICE, remove(text, Bond.class, "bond0"));
	}

	@Test
	void aNicThatJoinsABondTakesNoOtherNicsLink() {
		String text = SERVICE.replace("    pdu pdu1", "bond bond2\npdu pdu1")
				.replace("method bmc { call bmc delay", "nic eth4\nnic eth5\nmethod bmc { call bmc delay");
		for (String name : List.of("eth5", "eth4")) {
			text = edited(text, Map.of(),
					(design, _) -> named(design, Nic.class, name).setBond(named(design, Bond.class, "bond2")));
		}
		assertHas(text, "nic eth4 in bond2 link 2 nic eth5 in bond2 link 1");
	}

	@Test
	void anAddedPduFencesInPracticeAndGoesWithItsDevice() throws PracticeException {
		String plain = NewDesignReview.of(
				new NewDesign(Map.of("template", "service", "stack", "debian12", "pdus", "0")), Designs.LANGUAGE,
				() -> false).text();
		Map<String, String> typed = Map.of(Entries.TYPE, "fence_apc", "Address", "10.20.0.201", "Outlet of node1", "1",
				"Outlet of node2", "2");
		String text = add(plain, "add-fencedevice", typed);
		assertEquals(text, add(plain, "add-pdu", typed));
		assertEquals(List.of(), PracticePlan.of(Designs.LANGUAGE.validate(text)).unsimulated());
		assertFalse(remove(text, Pdu.class, "pdu1").contains("pdu1"));
	}

	@Test
	void theFirstSharedGroupSaysThatItBringsTheLockManager() {
		EditTrial trial = trial(SERVICE, "add-volumegroup", GFS2);
		assertHas(String.join(" ", trial.effects()), "the lock manager (dlm)", "no-quorum-policy becomes freeze",
				"r0 at once (dual-primary)", "Corosync uses network cluster instead of");
		assertEquals(List.of(), trial.warnings());
		assertFalse(String.join(" ", trial(trial.text(), "add-volumegroup", GFS2).effects()).contains("lock manager"));
	}

	@Test
	void aGroupTakesNoResourceThatAServiceUsesAndBringsNoLockManagerUnasked() {
		String text = add(NFS, "add-volumegroup", Map.of("Size of the new disk", "1TB"));
		assertHas(text, "volume-group vg_files on r0", "start drbd r0 { start lvm vg_files {");
		assertFalse(Locking.isNeeded(Designs.effective(text)));
		assertEquals(NFS, remove(text, VolumeGroup.class, "vg_files"));
	}

	@Test
	void aGuestMakesTheResourceBelowItsGroupDualPrimary() {
		String text = SERVICE.replace("    failover-domain", """
				disk sdb size 1TB label gpt { partition 1 rest }
				drbd { resource r0 on sdb1 }
				volume-group vg0 on r0
				failover-domain""");
		assertHas(add(text, "add-guest", Map.of()), "resource r0 on sdb1 { dual-primary }", "bridge vbr0");
	}

	@Test
	void theFirstGfs2LeavesTheFilesOfGuestsWhereTheyAre() {
		String guests = Designs.read("examples/guests.cluster");
		Function<String, Optional<String>> definition = text -> CibTree.graph(Designs.effective(text)).resource("vm1")
				.flatMap(guest -> guest.parameter("config"));
		assertEquals(definition.apply(guests).orElseThrow(),
				definition.apply(add(guests, "add-volumegroup", GFS2)).orElseThrow());
	}

	@Test
	void theFirstGfs2GeneratesNoDefinitionForAGuestThatIsOnlyNamed() {
		String legacy = Designs.read("examples/guests.cluster").replace("    silence {",
				"guest legacy\nvm legacy in prefer_node1\nsilence {");
		assertTrue(trial(legacy, "add-volumegroup", GFS2).refusal().orElseThrow().contains("legacy is only on"));
		String imported = legacy.replace("vm legacy in prefer_node1",
				"primitive legacy VirtualDomain { params config=/etc/vms/legacy.xml }");
		assertHas(add(imported, "add-volumegroup", GFS2), "guest legacy primitive");
	}

	@Test
	void theOutlookOfTheFirstSharedGroupIsThatOfAnApply() {
		String oneLink = SERVICE.replace(" ring1", "");
		String outlook =
				String.join(" ", EditPreview.of(Designs.LANGUAGE, oneLink, add(oneLink, "add-volumegroup", GFS2)));
		assertTrue(outlook.contains("formats") && !outlook.contains("refuses"), outlook);
	}

	@Test
	void aNewPduGetsNeitherTheNameNorTheOutletsOfAnotherStrip() {
		String strip = SERVICE.replace("    pdu pdu1", "pdu rack1\npdu pdu1")
				.replace("psu psu2 on pdu2 outlet 1", "psu psu2 on pdu2 outlet 1\npsu psu3 on rack1 outlet 7");
		Map<String, String> typed = Map.of(Entries.TYPE, "fence_apc", "Address", "10.20.0.203");
		for (String id : List.of("add-pdu", "add-fencedevice")) {
			assertTrue(trial(strip, id, typed).refusal().orElseThrow().startsWith("Outlet of node1"), id);
		}
		assertTrue(trial(strip.replace("pdu rack1", "pdu rack1 address 10.20.0.9"), "add-fencedevice", typed).refusal()
				.orElseThrow().startsWith("Address: rack1 has"));
		assertTrue(trial(strip.replace("pdu rack1", "pdu rack1 address 10.20.0.9"), "add-fencedevice",
				Map.of(Entries.TYPE, "fence_apc", "Address", "rack7.example.com")).refusal().orElseThrow()
				.startsWith("Address: rack1 has"));
		assertEquals(Optional.of("Address: That is the address of pdu2."), trial(strip, "add-fencedevice",
				Map.of(Entries.TYPE, "fence_apc", "PDU", "rack1", "Address", "10.20.0.202")).refusal());
	}

	@Test
	void aResourceThatNamesAnInterfaceFollowsItsNetworkOntoABondAndABridge() {
		String text = SERVICE.replace("eth0", "eno1").replace("    silence {",
				"primitive vip IPaddr2 { params ip=192.168.10.60 nic=eno1 }\n"
						+ "clone watch-clone { primitive watch ethmonitor { params interface=eno1 } }\nsilence {");
		text = add(text, "add-bond", Map.of("For network", "lan, which is on eno1"));
		assertHas(text, "nic=bond0", "interface=eno1");
		assertHas(add(text, "add-guest", Map.of("Size of the new disk", "1TB")), "nic=vbr0");
	}

	@Test
	void aSystemDiskWithoutListedPartitionsIsNoFreeSpace() {
		String text = SERVICE.replace("    failover-domain", "disk sda size 500GB label gpt\nfailover-domain");
		assertHas(add(text, "add-guest", Map.of("Size of the new disk", "1TB")), "on sdb1");
	}

	@Test
	void aNewNodeGetsTheBmcAndTheOutletsThatWereEntered() {
		String text = edited(SERVICE,
				Map.of("Name", "web3", "BMC address", "10.20.0.150", "Outlet of psu2 on pdu2", "9"),
				(design, decisions) -> NodeEdits.addAsking(design, Optional.empty(), decisions));
		assertHas(text, "node web3 id 3 { bmc 10.20.0.150 psu psu1 on pdu1 outlet 3 psu psu2 on pdu2 outlet 9",
				"call pdu1 plug 3 action off call pdu2 plug 9 action off");
	}

	@Test
	void aRenamedPduTakesItsFenceDeviceAlong() {
		assertEquals(SERVICE.replace("pdu2", "right"), edited(SERVICE, Map.of(),
				(design, _) -> FormFields.NAME.write(named(design, Pdu.class, "pdu2"), "right")));
	}

	@Test
	void twoSwitchesTakeOneNicOfEachBond() {
		String text = add(NFS, "add-switch", Map.of("Plugged in", "The second NIC of each bond, and the PDUs"));
		text = add(text, "add-switch", Map.of("Plugged in", "Everything that has no switch yet"));
		assertHas(text, "pdu pdu2 address 10.20.0.202 via switch1", "bmc 10.20.0.112 via switch2",
				"53:06 in bond1 via switch2", "53:08 in bond1 via switch1");
	}

	@Test
	void twoSwitchesAreSuggestedOneHalfOfEachBond() {
		assertHas(add(add(NFS, "add-switch", Map.of()), "add-switch", Map.of()), "53:06 in bond1 via switch1",
				"53:08 in bond1 via switch2", "bmc 10.20.0.112 via switch1", "10.20.0.202 via switch2");
	}

	@Test
	void aUsualServerGetsItsDiskWhereItKeepsItsData() {
		String text = add(NFS, "add-with-disk", Map.of("Name", "wiki", "Server", "httpd", "Size", "1TB"));
		assertHas(text, "mountpoint /var/www");
		EditTrial second = trial(text, "add-with-disk", Map.of("Name", "shop", "Server", "httpd", "Size", "1TB"));
		assertTrue(second.entries().message().contains("Configure httpd to keep its data in /srv/shop"));
		for (String other : List.of("primitive db ocf:heartbeat:mysql", "raw /etc/x at file \"/var/lib/mysql/a\"")) {
			assertEquals(Optional.of("Mount point: Enter a value."), trial(NFS.replace("protect yes",
					"protect yes\n" + other), "add-with-disk", Map.of("Server", "mariadb", "Size", "1TB")).refusal());
		}
	}

	@Test
	void aPduIsPluggedIntoItsSwitchAndAGuestGetsItsInstallation() {
		String text = add(add(NFS, "add-switch", Map.of()), "add-pdu", Map.of("Address", "10.20.0.203",
				"Outlet of node1", "1", "Outlet of node2", "2", "Switch", "switch1"));
		assertHas(text, "pdu pdu3 address 10.20.0.203 via switch1");
		assertHas(add(NFS, "add-guest", Map.of("Size of the new disk", "1TB", "Installation file", "/srv/os.iso")),
				"install /srv/os.iso");
	}

	@Test
	void aGuestMaySayWhereItAnswers() {
		assertHas(add(NFS, "add-guest", Map.of("Size of the new disk", "1TB", "Address to check", "192.168.10.61",
				"Ports to check", "22, 443")), "check-address 192.168.10.61", "check-ports 22, 443");
		assertTrue(trial(NFS, "add-guest", Map.of("Size of the new disk", "1TB", "Ports to check", "443")).refusal()
				.orElseThrow().startsWith("Address to check"));
	}

	@Test
	void aServiceWithDiskTakesFreeSpace() {
		String text = add(NFS.replace("partition 1 rest", "partition 1 50GiB"), "add-with-disk", Map.of("Name", "web"));
		assertHas(text, "partition 2 20GiB", "resource web on sdb2", "start drbd web");
		assertHas(add(NFS.replace("partition 1 rest", "partition 1 50GiB  partition 2 rest"), "add-with-disk",
				Map.of("Size", "1TB")), "on sdc1");
		assertHas(add(Designs.read("examples/gfs2.cluster"), "add-with-disk", Map.of("Size", "1TB")),
				"disk sdb size 1TB");
	}

	@Test
	void theLastGuestCanTakeItsBridgeAlong() {
		String text = add(NFS, "add-guest", Map.of("Size of the new disk", "1TB"));
		assertHas(remove(text, Guest.class, "vm1"), "bridge vbr0");
		assertEquals(NFS, edited(text, Map.of("links", "Remove that too"),
				(design, decisions) -> Removal.remove(named(design, Guest.class, "vm1"), decisions)));
	}

	@Test
	void theFirstDiskIsNotTheSystemsAndIsNoProblem() {
		EditTrial disk = trial(SERVICE, "add-disk", Map.of("Size", "1TB"));
		assertHas(disk.text(), "disk sdb size 1TB");
		assertEquals(List.of(), EditTrial.of(Designs.LANGUAGE, disk.text(), WholeThingsTest.item("add-partition"),
				Optional.of(ElementPath.of(named(Designs.effective(disk.text()).design(), Disk.class, "sdb"))),
				Map.of()).warnings());
	}
}
