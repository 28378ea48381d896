package org.clusterwright.tests.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.core.imports.merge.DesignMerge;
import org.clusterwright.core.imports.merge.Difference;
import org.clusterwright.core.output.plan.ComparedFiles;
import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** The "site" is the tutorial's design after some change; its generated files are imported into the unchanged design. */
class DesignMergeTest {

	private static final String DESIGN = Designs.tutorial();
	private static final String ALL = "";

	/** The files whose names contain a match of {@code only}, as they would be on the nodes. */
	private static List<FoundFile> files(String site, String only) {
		return files(ComparedFiles.plan(Designs.effective(site)), only);
	}

	private static List<FoundFile> files(Plan plan, String only) {
		List<FoundFile> files = new ArrayList<>();
		for (NodeTree tree : plan.trees()) {
			tree.files().forEach(f -> files.add(new FoundFile(tree.name() + f.path().text(), f.path().text(), Optional.of(tree.name()),
					Secrets.PLACEHOLDER.matcher(f.content().text()).replaceAll("hush-$1"), false)));
		}
		return files.stream().filter(f -> Pattern.compile(only).matcher(f.name()).find()).toList();
	}

	private static DesignMerge merge(String design, List<FoundFile> files) {
		return new DesignMerge(Designs.LANGUAGE, design, new DesignImport(Designs.LANGUAGE).read(files, List.of()));
	}

	private static String site(String from, String to) {
		assertTrue(DESIGN.contains(from), from);
		return DESIGN.replace(from, to);
	}

	private static List<String> titles(DesignMerge merge) {
		return merge.differences().stream().map(Difference::title).toList();
	}

	private static String takeAll(DesignMerge merge) {
		return merge.take(merge.differences()).text();
	}

	@Test
	void aMergeLeavesUntouchedPasswordsAlone() {
		String design = Designs.read("examples/postgresql.cluster");
		String merged = takeAll(merge(design, files(design.replace("clients ", "stickiness 7  clients "), "cib.xml|corosync.conf")));
		assertEquals(Secrets.usedIn(Designs.effective(design).design()).keySet(), Secrets.usedIn(Designs.effective(merged).design()).keySet());
		assertTrue(merged.contains("stickiness 7"), merged);
	}

	@Test
	void anUnchangedClusterHasNoDifferencesWhicheverFilesAreImported() {
		for (String only : List.of(ALL, "cluster.conf", "r1.res", "an-node01.*ifcfg-bond0", "/hosts", "lvm.conf")) {
			assertEquals(List.of(), titles(merge(DESIGN, files(DESIGN, only))), only);
		}
		String three = Designs.read("examples/three-nodes.cluster");
		assertEquals(List.of(), titles(merge(three, files(three, ALL))));
	}

	@TestFactory
	Stream<DynamicTest> oneChangeIsOneDifferenceAndChangesNothingElseInTheText() {
		return Stream.of(List.of("post-join-delay 30s", "post-join-delay 45s", "cluster.conf"),
				List.of("20MiB/s", "40MiB/s", "drbd"),
				List.of("53:22", "53:99", "an-node02.*ifcfg"),
				List.of("10.10.0.0/16", "10.11.0.0/16", "ifcfg-bond1|hosts"),
				List.of("lv_shared 10GiB", "lv_shared 15GiB", "storage/"),
				List.of("login root", "login admin", "cluster.conf"),
				List.of("call pdu2 port 2", "call pdu2 port 7", "cluster.conf"),
				List.of("    vm vm4 in primary_n02 { recovery restart  autostart no }\n", "", "cluster.conf"))
				.map(c -> DynamicTest.dynamicTest(c.get(0), () -> {
					String site = site(c.get(0), c.get(1));
					DesignMerge merge = merge(DESIGN, files(site, c.get(2)));
					assertEquals(1, titles(merge).size(), titles(merge).toString());
					assertEquals(site, takeAll(merge));
				}));
	}

	@TestFactory
	Stream<DynamicTest> theOutputOfGenerateDoesNotDifferFromItsDesign() {
		return Stream.of("examples/an-clusterA.cluster", "examples/three-nodes.cluster", "testdata/storage/gpt-and-raid/input.cluster")
				.map(name -> DynamicTest.dynamicTest(name, () -> {
					String design = Designs.read(name).replace("40GiB mount /\n        partition 3", "40GiB type da mount /\n        partition 3");
					Plan plan = (Plan) new Planner().plan(Designs.effective(design), List.of());
					assertEquals(List.of(), titles(merge(design, files(plan, ALL))));
				}));
	}

	@Test
	void filesWithoutAnOwnerBelongToTheOnlyNodeOfTheSources() {
		String site = site("53:22", "53:99");
		List<FoundFile> files = new ArrayList<>(files(site, "an-node02.*sysconfig/network$"));
		files(site, "an-node02.*ifcfg").forEach(f -> files.add(new FoundFile("copy" + f.path(), f.path(), Optional.empty(), f.text(), false)));
		assertEquals(site, takeAll(merge(DESIGN, files)));
	}

	@Test
	void eachDifferenceIsTakenOrLeftOnItsOwn() {
		DesignMerge merge = merge(DESIGN, files(site("version 8", "version 9").replace("delay 30s", "delay 45s"), "cluster.conf"));
		assertEquals(Set.of(site("version 8", "version 9"), site("delay 30s", "delay 45s")),
				merge.differences().stream().map(d -> merge.take(List.of(d)).text()).collect(Collectors.toSet()));
		assertEquals(DESIGN, merge.take(List.of()).text());
	}

	@Test
	void aDifferenceThatNeedsAnotherIsRefusedAlone() {
		DesignMerge merge = merge(DESIGN, files(DESIGN.replaceAll(".*primary_n02.*\n", ""), "cluster.conf"));
		assertEquals("Remove failover domain primary_n02", titles(merge).getLast());
		assertInstanceOf(EditResult.Rejected.class, merge.take(List.of(merge.differences().getLast())).edit());
		assertFalse(takeAll(merge).contains("primary_n02"));
	}

	@Test
	void aNewPasswordGetsASecretOfItsOwnAndIsNeverShown() {
		String site = site("    fence-device pdu2", "    fence-device pdu agent fence_wti { ipaddr 10.20.2.9  passwd topsecret }\n    fence-device pdu2");
		DesignMerge merge = merge(site("secret pdu", "secret wti"), files(site, "cluster.conf"));
		assertEquals(Map.of("wti_2", "topsecret"), merge.take(merge.differences()).passwords());
		assertFalse(takeAll(merge).contains("topsecret"));
		assertFalse(merge.differences().stream().flatMap(d -> d.mismatches().stream()).anyMatch(m -> m.found().equals(Optional.of("topsecret"))));
	}

	@Test
	void aNewNodeUsesThePerNodeFenceDevice() {
		String site = site("    quorum two-node\n", "")
				.replace("    // Storage,", "node an-node03 id 3 short an03 { bmc 10.20.1.3  method ipmi { call ipmi } }\n//");
		String merged = takeAll(merge(DESIGN, files(site, "cluster.conf")));
		assertTrue(merged.contains("node an-node03 id 3 short an03"), merged);
		assertFalse(merged.contains("ipmi_an03") || merged.contains("ordered restricted"), merged);
	}

	@Test
	void whatTheSourcesCannotKnowIsNeverRemoved() {
		String site = DESIGN.replaceAll(" via switch.( port \\d+)?| boot(?= )|(?m)^ *(switch|psu|pdu pdu1|guest vm4|vm vm4|volume vm0004_1|nic eth5) .*", "");
		String merged = takeAll(merge(DESIGN, files(site, "hosts|ifcfg|udev|storage/|definitions")));
		assertEquals(List.of(), DESIGN.lines().filter(line -> !merged.contains(line)).toList());
	}

	@Test
	void oneBondOfAGroupCanDiffer() {
		List<FoundFile> files = files(site("bond bond0, bond1,", "bond bond1 { miimon 50ms  updelay 5s }\n bond bond0,"), "ifcfg");
		DesignMerge merge = merge(DESIGN, files);
		assertEquals(List.of("Change the settings of bond1"), titles(merge));
		assertEquals(List.of(), titles(merge(takeAll(merge), files)));
	}

	@Test
	void effectsOnOtherFilesAreNamedAndFilesWithoutANodeAreNotGuessedAt() {
		List<FoundFile> files = files(site("53:22", "53:99"), "an-node02.*ifcfg-eth2");
		assertEquals(List.of("/etc/udev/rules.d/70-persistent-net.rules"), merge(DESIGN, files).differences().getFirst().alsoChanges());
		DesignMerge unowned = merge(DESIGN, List.of(new FoundFile("ifcfg-eth2", "/ifcfg-eth2", Optional.empty(), files.getFirst().text(), true)));
		assertEquals(List.of(), titles(unowned));
		assertEquals(1, unowned.unassigned().size());
	}

	@Test
	void anotherClusterIsRecognised() {
		List<FoundFile> files = files("cluster c { node a  node b }", "cluster.conf");
		assertTrue(merge("cluster c { node x  node y }", files).isForeign());
		assertFalse(merge("cluster c { node a  node y }", files).isForeign());
	}

	@Test
	void aBrokenDesignIsRefusedWithItsLine() {
		RefusedEdit refusal = assertThrows(RefusedEdit.class, () -> merge("cluster c {\n node }", files(DESIGN, "cluster.conf")));
		assertTrue(refusal.getMessage().startsWith("Fix line 2"), refusal.getMessage());
	}
}
