package org.clusterwright.tests.forms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

import org.clusterwright.core.editing.forms.AddressOfNodeProperty;
import org.clusterwright.core.editing.forms.BondMembersProperty;
import org.clusterwright.core.editing.forms.FormFields;
import org.clusterwright.core.editing.forms.KeyFields;
import org.clusterwright.core.editing.forms.ReplicaNetworkProperty;
import org.clusterwright.core.editing.forms.Unfinished;
import org.clusterwright.core.editing.properties.Property;
import org.clusterwright.core.editing.properties.ReferenceProperty;
import org.clusterwright.core.editing.properties.RoleProperty;
import org.clusterwright.core.editing.properties.SettingProperty;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.model.catalog.Catalog;
import org.clusterwright.model.design.Bmc;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.values.IpVersion;
import org.clusterwright.tests.Designs;
import org.eclipse.emf.ecore.EClass;
import org.eclipse.emf.ecore.EClassifier;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.EcoreUtil2;
import org.junit.jupiter.api.Test;

/** The fields that a form always shows, and those of them that change several statements. */
class KeyFieldsTest {
	private static final String GUESTS = Designs.read("examples/guests.cluster");
	private static final Property NETWORK = new ReplicaNetworkProperty();

	private static <T extends EObject> T first(Cluster design, Class<T> kind) {
		return EcoreUtil2.getAllContentsOfType(design, kind).getFirst();
	}

	private static <T extends EObject> T first(String text, Class<T> kind) {
		return first(Designs.effective(text).design(), kind);
	}

	private static String edited(String text, Consumer<Cluster> change) {
		EditResult result = new ClusterEditor(Designs.LANGUAGE).edit(text, change);
		return Replacement.apply(text, assertInstanceOf(EditResult.Edited.class, result).replacements());
	}

	@Test
	void whatMattersDependsOnTheKind() {
		Property plug = ReferenceProperty.of(Literals.PLUGGED__SWITCH);

		assertTrue(KeyFields.matters(first(GUESTS, Nic.class), plug, false));
		assertTrue(KeyFields.matters(first(GUESTS, Pdu.class), plug, false));
		assertFalse(KeyFields.matters(first(GUESTS, Bmc.class), plug, false));
		assertTrue(KeyFields.matters(first(GUESTS, Network.class), new RoleProperty(NetworkRole.RING1), false));
		assertTrue(KeyFields.matters(first(GUESTS, DrbdResource.class), NETWORK, true));
		assertTrue(KeyFields.matters(first(GUESTS, Guest.class), FormFields.PREFERRED_NODE, false));
		assertFalse(KeyFields.matters(first(GUESTS, Network.class), SettingProperty.of("suffix"), true));
	}

	@Test
	void eachKindHasAFewAndAllOfThemExist() {
		Set<String> ofSeveralStatements = Set.of("bmc", "network", "dual-primary", "size", "port", "action");
		Catalog catalog = Designs.effective(GUESTS.replace("stack el9", "stack debian13")).catalog();
		for (EClassifier classifier : DesignPackage.eINSTANCE.getEClassifiers()) {
			if (classifier instanceof EClass kind) {
				assertTrue(KeyFields.of(kind).size() <= 6, kind.getName());
				for (String word : KeyFields.of(kind)) {
					assertTrue(kind.getEStructuralFeature(word) != null || ofSeveralStatements.contains(word)
							|| catalog.spec(kind.getName().toLowerCase(Locale.ROOT), word).isPresent(),
							kind.getName() + " has no " + word);
				}
			}
		}
	}

	@Test
	void aDrbdResourceMovesToAnotherNetworkAndBack() {
		assertEquals(List.of("lan", "cluster"), NETWORK.choices(first(GUESTS, DrbdResource.class)));

		String moved = edited(GUESTS, design -> NETWORK.write(first(design, DrbdResource.class), "cluster"));

		EffectiveCluster cluster = Designs.effective(moved);
		assertEquals(List.of("10.20.0.11", "10.20.0.12", "10.10.0.11", "10.10.0.12"),
				cluster.replication().resources().stream().flatMap(resource -> resource.hosts().stream())
						.map(host -> host.address().orElseThrow().value().toString()).toList());
		assertEquals(Optional.of("cluster"), NETWORK.written(first(moved, DrbdResource.class)));
		assertTrue(Designs.LANGUAGE.validate(moved).findings().stream().noneMatch(Finding::isError));
		String back = edited(moved, design -> NETWORK.erase(first(design, DrbdResource.class)));
		// The resource's block keeps the lines that it got.
		assertEquals(GUESTS.replaceAll("\\s+", " "), back.replaceAll("\\s+", " "));
	}

	@Test
	void aRoleMovesToTheNetworkThatGetsIt() {
		String moved = edited(GUESTS,
				design -> new RoleProperty(NetworkRole.REPLICATION).write(first(design, Network.class), "yes"));

		assertEquals(GUESTS.replace("bond2 replication", "bond2").replace("bridge vbr0 {", "bridge vbr0 replication {"),
				moved);
	}

	@Test
	void theMembersOfABondAreTypedByName() {
		Property members = new BondMembersProperty("bond0");
		assertEquals(Optional.of("eth0, eth1"), members.written(first(GUESTS, Node.class)));
		assertTrue(members.complaint(first(GUESTS, Node.class), "eth0, eth9").orElseThrow().contains("'eth9'"));

		String changed = edited(GUESTS, design -> members.write(first(design, Node.class), "eth0 eth3"));

		assertEquals(Optional.of("eth0, eth3"), members.written(first(changed, Node.class)));
		assertEquals(Optional.of("eth2"), new BondMembersProperty("bond1").written(first(changed, Node.class)));
		assertTrue(changed.contains("nic eth1 mac 00:00:5E:00:53:03\n"), changed);
		assertTrue(Designs.LANGUAGE.validate(changed).findings().stream().noneMatch(Finding::isError), changed);
	}

	@Test
	void aNodesAddressIsSetInTheRowOfItsNetwork() {
		Property address = new AddressOfNodeProperty("node2", IpVersion.V4);

		String changed = edited(GUESTS, design -> address.write(first(design, Network.class), "192.168.10.77"));

		assertTrue(changed.contains("53:0C in bond2\n        address lan 192.168.10.77\n"), changed);
		assertEquals(GUESTS, edited(changed, design -> address.erase(first(design, Network.class))));
	}

	@Test
	void whatIsOnlyUnfinishedReadsAsTheNextStep() {
		String text = GUESTS.replace("    drbd {", "    disk sdc size 1TB\n    drbd {").replace("cpus 2", "cpus none");

		assertEquals(List.of("Next, put a DRBD resource, a volume group or a file system on sdc."),
				Designs.LANGUAGE.validate(text).findings().stream().flatMap(one -> Unfinished.nextStep(one).stream())
						.toList());
	}
}
