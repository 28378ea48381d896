package org.clusterwright.tests.forms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.clusterwright.core.editing.edits.ClusterEdits;
import org.clusterwright.core.editing.edits.NetworkEdits;
import org.clusterwright.core.editing.edits.NodeEdits;
import org.clusterwright.core.editing.edits.Removal;
import org.clusterwright.core.editing.edits.Reordering;
import org.clusterwright.core.editing.edits.ServiceEdits;
import org.clusterwright.core.editing.properties.ChildProperty;
import org.clusterwright.core.editing.properties.ContainedNameProperty;
import org.clusterwright.core.editing.properties.FeatureProperty;
import org.clusterwright.core.editing.properties.NodeAddressProperty;
import org.clusterwright.core.editing.properties.ParameterProperty;
import org.clusterwright.core.editing.properties.ReferenceProperty;
import org.clusterwright.core.editing.properties.RoleProperty;
import org.clusterwright.core.editing.properties.SettingProperty;
import org.clusterwright.core.editing.properties.WordsProperty;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.model.design.Bond;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.FailoverDomain;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.values.IpVersion;
import org.clusterwright.tests.Designs;
import org.eclipse.emf.ecore.EObject;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** What the form pages do to a text: each edit of testdata/form-edits/base.cluster has the text beside it as its result, to the byte. */
class FormEditsTest {
	private static final String BASE = "testdata/form-edits/base.cluster";
	private final ClusterEditor editor = new ClusterEditor(Designs.LANGUAGE);
	private final Map<String, Consumer<Cluster>> edits = new LinkedHashMap<>();

	FormEditsTest() {
		cluster();
		nodes();
		networks();
		guests();
		services();
	}

	private void cluster() {
		edits.put("set-in-section", c -> SettingProperty.in("totem", "token").write(c, "10s"));
		edits.put("set-first-in-new-section", c -> SettingProperty.in("cman", "expected-votes").write(c, "1"));
		edits.put("set-second-in-one-line-section", c -> SettingProperty.in("fencing", "clean-start").write(c, "no"));
		edits.put("unset-last-of-section", c -> SettingProperty.in("fencing", "post-join-delay").erase(c));
		edits.put("unset-last-beside-comment", c -> SettingProperty.in("totem", "token").erase(c));
		edits.put("unset-setting-with-comment", c -> SettingProperty.of("stack").erase(c));
		edits.put("set-setting-of-cluster", c -> SettingProperty.of("quorum").write(c, "two-node"));
		edits.put("set-secret", c -> SettingProperty.of("passwd").write(find(c, FenceDevice.class, "pdu1"), "secret other"));
		edits.put("raise-version", ClusterEdits::raiseVersion);
		edits.put("rename-cluster", c -> FeatureProperty.name().write(c, "a b"));
	}

	private void nodes() {
		edits.put("add-node-last", c -> NodeEdits.add(c, Optional.empty()));
		edits.put("add-node-middle", c -> NodeEdits.add(c, Optional.of(node(c, "n01"))));
		edits.put("rename-node", c -> FeatureProperty.name().write(node(c, "n01"), "alpha"));
		edits.put("remove-node", c -> Removal.remove(node(c, "n02")));
		edits.put("move-node-up", c -> Reordering.step(node(c, "n02"), -1));
		edits.put("add-nic-last", c -> NodeEdits.addNic(node(c, "n01"), Optional.empty()));
		edits.put("add-nic-first-behind", c -> NodeEdits.addNic(node(c, "n01"), Optional.of(nic(c, 0))));
		edits.put("move-nic-down", c -> Reordering.step(nic(c, 0), 1));
		edits.put("unset-bond-of-nic", c -> ReferenceProperty.of(DesignPackage.Literals.NIC__BOND).erase(nic(c, 1)));
		edits.put("set-switch-of-nic", c -> ReferenceProperty.of(DesignPackage.Literals.PLUGGED__SWITCH).write(nic(c, 1), "sw2"));
		edits.put("set-node-address", c -> new NodeAddressProperty("bcn", IpVersion.V4).write(node(c, "n01"), "10.20.0.11"));
		edits.put("unset-node-address", c -> new NodeAddressProperty("sn", IpVersion.V4).erase(node(c, "n02")));
		edits.put("unset-bmc", c -> new ChildProperty(DesignPackage.Literals.BMC, FeatureProperty.required(DesignPackage.Literals.BMC__ADDRESS), true).erase(node(c, "n01")));
		edits.put("add-psu", c -> NodeEdits.addPsu(node(c, "n01"), Optional.empty()));
		edits.put("set-list-of-node", c -> SettingProperty.of("aliases").write(node(c, "n02"), "two, zwei"));
	}

	private void networks() {
		edits.put("remove-network", c -> {
			new RoleProperty(NetworkRole.CLUSTER).erase(find(c, Network.class, "bcn"));
			new RoleProperty(NetworkRole.CLUSTER).write(find(c, Network.class, "sn"), "yes");
			Removal.remove(find(c, Network.class, "bcn"));
		});
		edits.put("set-nic-of-network", c -> FeatureProperty.of(DesignPackage.Literals.NETWORK__NIC).write(find(c, Network.class, "sn"), "eth5"));
		edits.put("set-role", c -> new RoleProperty(NetworkRole.MIGRATION).write(find(c, Network.class, "sn"), "yes"));
		edits.put("set-in-section-of-network", c -> SettingProperty.in("bridge", "stp").write(find(c, Network.class, "bcn"), "no"));
		edits.put("rename-bond", c -> FeatureProperty.name().write(find(c, Bond.class, "bond1"), "storage"));
		edits.put("add-bond", c -> NetworkEdits.addBond(c, Optional.of(find(c, Bond.class, "bond0"))));
		edits.put("separate-bond", c -> NetworkEdits.separate(find(c, Bond.class, "bond1")));
		edits.put("remove-switch", c -> Removal.remove(find(c, Switch.class, "sw1")));
		edits.put("add-route", c -> NetworkEdits.addRoute(find(c, Network.class, "sn"), Optional.empty()));
		edits.put("add-host", c -> new WordsProperty(DesignPackage.Literals.HOST__ALIASES).write(NetworkEdits.addHost(c, Optional.empty()), "ntp, time"));
	}

	private void guests() {
		edits.put("remove-guest", c -> Removal.remove(find(c, Guest.class, "web")));
		edits.put("rename-guest", c -> FeatureProperty.name().write(find(c, Guest.class, "web"), "www"));
		edits.put("set-preferred-node", c -> ReferenceProperty.of(DesignPackage.Literals.GUEST__PREFERS).write(find(c, Guest.class, "web"), "n02"));
		edits.put("unset-memory", c -> SettingProperty.of("memory").erase(find(c, Guest.class, "db")));
		edits.put("move-guest-up", c -> Reordering.beside(find(c, Guest.class, "db"), find(c, Guest.class, "web"), true));
	}

	private void services() {
		edits.put("set-unordered", c -> FeatureProperty.of(DesignPackage.Literals.FAILOVER_DOMAIN__ORDERED).erase(find(c, FailoverDomain.class, "any")));
		edits.put("add-member", c -> ServiceEdits.addMember(find(c, FailoverDomain.class, "only1"), Optional.empty()));
		edits.put("reorder-members-and-number", c -> {
			Reordering.step(find(c, FailoverDomain.class, "any").getStatements().get(1), -1);
			ServiceEdits.number(find(c, FailoverDomain.class, "any"));
		});
		edits.put("remove-domain", c -> {
			ReferenceProperty.of(DesignPackage.Literals.VM_SERVICE__DOMAIN).erase(Statements.all(c, VmService.class).get(0));
			Removal.remove(find(c, FailoverDomain.class, "any"));
		});
		edits.put("add-domain", c -> ServiceEdits.addDomain(c, Optional.empty()));
		edits.put("add-resource-child", c -> ServiceEdits.addChild(Optional.of(resource(c, "drbd")), "script"));
		edits.put("add-resource-sibling", c -> ServiceEdits.addSibling(Optional.of(resource(c, "clvmd")), "script"));
		edits.put("nest-resource", c -> ServiceEdits.nest(resource(c, "watch")));
		edits.put("nest-resource-with-children", c -> {
			Reordering.step(resource(c, "watch"), -1);
			ServiceEdits.nest(resource(c, "drbd"));
		});
		edits.put("unnest-resource", c -> ServiceEdits.unnest(resource(c, "clvmd")));
		edits.put("rename-defined-resource", c -> FeatureProperty.name().write(find(c, ResourceDefinition.class, "app"), "application"));
		edits.put("add-service", c -> ServiceEdits.addService(c, Optional.empty()));
		edits.put("set-parameter-row", c -> new ParameterProperty().write(Settings.find(Statements.all(c, VmService.class).get(0), "recovery").orElseThrow(), "disable"));
	}

	@TestFactory
	Stream<DynamicTest> editsGiveExactlyTheExpectedText() {
		return edits.entrySet().stream().map(e -> dynamicTest(e.getKey(), () -> {
			String before = Designs.read(BASE);
			EditResult.Edited edited = assertInstanceOf(EditResult.Edited.class, editor.edit(before, e.getValue()));
			String after = Replacement.apply(before, edited.replacements());
			assertGolden(e.getKey(), after);
			assertEquals(List.of(), Designs.LANGUAGE.validate(after).findings().stream().filter(f -> f.code() == Code.SYNTAX || f.code() == Code.UNRESOLVED_REFERENCE).toList(), after);
		}));
	}

	@Test
	void theBaseIsWithoutErrors() {
		assertEquals(List.of(), Designs.LANGUAGE.validate(Designs.read(BASE)).findings().stream().filter(f -> f.isError()).map(f -> f.code() + " " + f.message()).toList());
	}

	@Test
	void whateverIsRenamedIsStillMeantEverywhere() {
		String text = Designs.read(BASE).replace("vm web in any { recovery relocate }", "vm web in any { recovery relocate  depend service:store }");
		Cluster cluster = Designs.LANGUAGE.parse(text).root().orElseThrow();
		for (var all = cluster.eAllContents(); all.hasNext();) {
			if (all.next() instanceof Named named && named.getName() != null && !(named instanceof Section)) {
				String after = edited(text, c -> FeatureProperty.name().write(c.eResource().getEObject(cluster.eResource().getURIFragment(named)), named instanceof Disk ? "vda" : "renamed"));
				assertEquals(List.of(), ClusterEditor.newErrors(Designs.LANGUAGE.validate(text), Designs.LANGUAGE.validate(after)), after);
			}
		}
		String tutorial = Designs.tutorial();
		EditResult gfs2 = editor.edit(tutorial, c -> new ContainedNameProperty(DesignPackage.Literals.LOGICAL_VOLUME__GFS2).write(find(c, LogicalVolume.class, "lv_shared"), "common"));
		assertEquals(2, Replacement.apply(tutorial, ((EditResult.Edited) gfs2).replacements()).split("start clusterfs common").length - 1);
	}

	@Test
	void aNewNodeTakesNoAddressThatAnotherHas() {
		String text = Designs.cluster("""
				network lan 192.168.5.0/24 on nic eth0
				pdu pdu1 address 192.168.5.3
				node a { bmc 192.168.5.4 }
				node b { bmc 192.168.5.5 }
				""");
		// .3 would follow from the new id but is the PDU's, and .4 to .6 are those of the BMCs.
		for (int step : new int[] { 0, -1 }) {
			String before = step == 0 ? text : edited(text, c -> Reordering.step(node(c, "b"), step));
			String after = edited(before, c -> NodeEdits.add(c, Optional.empty()));
			assertTrue(after.contains(" {\n        bmc 192.168.5.6\n        address lan 192.168.5.7\n"), after);
			assertTrue(Designs.codes(after).stream().noneMatch("duplicate-address"::equals), after);
		}
	}

	private String edited(String text, Consumer<Cluster> change) {
		return Replacement.apply(text, assertInstanceOf(EditResult.Edited.class, editor.edit(text, change)).replacements());
	}

	@Test
	void editsThatCannotBeSaidAreRefusedWithAReason() {
		assertRefused("Choose the bond first", c -> FeatureProperty.of(DesignPackage.Literals.NIC__LINK).write(NodeEdits.addNic(node(c, "n01"), Optional.empty()), "1"));
		assertRefused("There is another node called 'n02'", c -> FeatureProperty.name().write(node(c, "n01"), "n02"));
		assertRefused("There is no bond called 'bond7'", c -> ReferenceProperty.of(DesignPackage.Literals.NIC__BOND).write(nic(c, 0), "bond7"));
		assertRefused("A value is required", c -> FeatureProperty.name().erase(c));
		assertRefused("Still in use: NIC on vbr0 in guest web, NIC on vbr0 in guest db", c -> new ContainedNameProperty(DesignPackage.Literals.NETWORK__BRIDGE).erase(find(c, Network.class, "bcn")));
		assertRefused("Every node is already in this domain", c -> ServiceEdits.addMember(find(c, FailoverDomain.class, "any"), Optional.empty()));
	}

	private void assertRefused(String reason, Consumer<Cluster> change) {
		EditResult.Rejected rejected = assertInstanceOf(EditResult.Rejected.class, editor.edit(Designs.read(BASE), change));
		assertTrue(rejected.reason().contains(reason), rejected.reason());
	}

	private static void assertGolden(String name, String after) throws IOException {
		Path expected = Designs.root().resolve("testdata/form-edits/" + name + ".cluster");
		if (Boolean.getBoolean("golden.update")) {
			Files.writeString(expected, after);
		}
		assertEquals(Files.readString(expected), after);
	}

	private static Node node(Cluster cluster, String name) {
		return find(cluster, Node.class, name);
	}

	private static Nic nic(Cluster cluster, int index) {
		return Statements.all(node(cluster, "n01"), Nic.class).get(index);
	}

	private static ServiceResource resource(Cluster cluster, String name) {
		return find(cluster, ServiceResource.class, name);
	}

	private static <T> T find(Cluster cluster, Class<T> type, String name) {
		for (var all = cluster.eAllContents(); all.hasNext();) {
			EObject element = all.next();
			if (type.isInstance(element) && element instanceof Named named && name.equals(named.getName())) {
				return type.cast(element);
			}
		}
		throw new AssertionError("no " + type.getSimpleName() + " " + name);
	}
}
