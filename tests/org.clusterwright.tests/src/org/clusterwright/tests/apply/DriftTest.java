package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.SimulatedCluster.edited;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.drift.Adoption;
import org.clusterwright.apply.drift.Drift;
import org.clusterwright.apply.drift.Drift.Cause;
import org.clusterwright.apply.drift.Drift.Item;
import org.clusterwright.apply.drift.Drift.Kind;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.CmapSettings;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.model.cibedit.CibRewrite;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Drift and adoption, on a cluster that Pacemaker's simulator runs. */
@StartsPrograms
class DriftTest {
	private static final String DESIGN = """
			cluster shop version 1 {
			    stack el9
			    firewall { manage no }
			    network lan 192.168.10.0/24 on nic em1 cluster { addresses "192.168.10.1{id}" }
			    fence-device bmc per node agent fence_ipmilan { username admin  password secret bmc }
			    node one id 1 { nic em1  bmc 192.168.10.111  method bmc { call bmc delay 15s } }
			    node two id 2 { nic em1  bmc 192.168.10.112  method bmc { call bmc } }
			    // The shop's address.
			    service web { start ip 192.168.10.50/24 { monitor-link no } }
			}
			""";
	private static final String COROSYNC = "/etc/corosync/corosync.conf";
	private static final String HOSTS = "/etc/hosts";
	private static final String ADDRESS = "ip-192.168.10.50";

	@TempDir
	Path directory;
	private SimulatedCluster cluster;
	private Design design;

	private void build(String text) throws IOException {
		cluster = new SimulatedCluster(text, directory);
		design = SimulatedCluster.design(text);
		design.nodeNames().forEach(node -> runCorosync(node, design.text(node, COROSYNC)));
	}

	/** corosync-cmapctl numbers the nodes from 0. */
	private void runCorosync(String node, String file) {
		StringBuilder cmap = new StringBuilder();
		CmapSettings.parse(file).values().forEach((key, value) -> cmap.append(
				key.replace("node.1.", "node.0.").replace("node.2.", "node.1.") + " (str) = " + value + "\n"));
		cluster.answer(node, "cmap", cmap.toString());
	}

	private Drift drift(String text) throws IOException {
		return Drift.of(cluster.survey(text), Optional.of(cluster.shells()));
	}

	private Adoption adopt(String text, String... ids) throws IOException {
		Drift drift = drift(text);
		return Adoption.of(Designs.LANGUAGE, cluster.survey(text), Stream.of(ids).map(id -> item(drift, id)).toList());
	}

	private static Item item(Drift drift, String id) {
		return drift.items().stream().filter(item -> item.id().equals(id)).findFirst()
				.orElseThrow(() -> new AssertionError(id + " is not in " + drift));
	}

	private static List<String> ids(List<Item> items) {
		return items.stream().map(Item::id).toList();
	}

	private void add(String parent, String xml) throws IOException {
		cluster.operate(cib -> Optional.ofNullable(cib.byId().get(parent)).orElseGet(() -> cib.section(parent))
				.add(CibElement.parse(xml).orElseThrow()));
	}

	private void set(String id, String set, String name, String value) throws IOException {
		cluster.operate(cib -> cib.byId().get(id).setPair(set, name, value));
	}

	@Test
	void aTimeZoneIsComparedOnlyIfTheDesignHasOne() throws IOException {
		String text = DESIGN.replace("stack el9", "stack el9  timezone Asia/Tokyo");
		build(text);
		assertEquals(List.of(), drift(text).items());
		cluster.answer("two", "facts", "uname two\ntimezone UTC");
		assertEquals("@@ two\n-UTC\n+Asia/Tokyo\n", item(drift(text), "timezone").diff());
		assertEquals(List.of(), drift(DESIGN).items());
	}

	@Test
	void onlyWhatWasCheckedIsNoDrift() throws IOException {
		build(DESIGN);
		assertEquals(new Drift(List.of(), List.of()), drift(DESIGN));
		assertEquals("no drift", drift(DESIGN).verdict());

		Draft.Inputs all = cluster.survey(DESIGN);
		ClusterState half = new ClusterState(all.state().nodes().subList(0, 1), Map.of("two", "no route"));
		Drift drift = Drift.of(new Draft.Inputs(all.design(), all.previous(), half, SecretSource.NONE, false, false),
				Optional.of(cluster.shells()));
		assertEquals(new Drift(List.of(), List.of("two does not answer: no route")), drift);
		assertEquals(Drift.State.UNCHECKED, drift.state());

		cluster.answer("two", "cmap", null);
		assertEquals("not fully checked", drift(DESIGN).verdict());
		cluster.answer("two", "facts", "uname three");
		assertThrows(Refusal.class, () -> drift(DESIGN));
	}

	@Test
	void differencesBetweenNodesComeFirst() throws IOException {
		build(DESIGN);
		String packages = cluster.survey(DESIGN).state().nodes().getFirst().section("packages");
		cluster.answer("one", "packages", packages.replace("corosync\n", "corosync 3.1.8-1\n"));
		cluster.answer("two", "packages", packages.replace("corosync\n", "corosync 3.1.9-2\n").replace("pcs\n", ""));
		cluster.answer("two", "keys", "other  /etc/corosync/authkey\nsame  /etc/pacemaker/authkey\n");
		String units = cluster.survey(DESIGN).state().nodes().getFirst().section("units");
		cluster.answer("two", "units", units.replace("pcsd.service\nUnitFileState=enabled",
				"pcsd.service\nUnitFileState=masked"));
		String edited = edited(design.text("two", COROSYNC), "version: 2\n", "version: 2\n    token: 5000\n");
		cluster.answer("two", "file " + COROSYNC, edited);
		runCorosync("two", edited);

		Drift drift = drift(DESIGN);
		assertEquals(List.of("nodes:" + COROSYNC, "nodes:/etc/corosync/authkey", "nodes:package:corosync",
				"nodes:corosync", "file:" + COROSYNC, "corosync", "package:pcs", "boot:pcsd:off"), ids(drift.items()));
		assertEquals("@@ two\n-totem.token: 5000\n+totem.token: (not set)\n", item(drift, "corosync").diff());
		assertTrue(item(drift, "nodes:/etc/corosync/authkey").isProblem());
		assertEquals(drift.items().subList(1, drift.items().size()), drift.distinctItems());
		// Apply would change the token of the other node.
		Adoption adoption = adopt(DESIGN, "corosync");
		assertEquals(DESIGN, adoption.text());
		assertTrue(adoption.left().getFirst().contains("does not run with it on every node"), adoption.toString());
	}

	@Test
	void filesEditedByHandAreAdopted() throws IOException {
		build(DESIGN);
		String edited = edited(design.text("one", COROSYNC), "version: 2\n", "version: 2\n\ttoken: 5000\n");
		for (String node : design.nodeNames()) {
			cluster.answer(node, "file " + COROSYNC, edited);
			runCorosync(node, edited);
		}
		cluster.answer("one", "file " + HOSTS, design.text("one", HOSTS) + "192.168.10.77 backup\n");
		cluster.answer("two", "file " + HOSTS, design.text("two", HOSTS));

		Adoption adoption = adopt(DESIGN, "corosync", "file:" + HOSTS);
		assertEquals(List.of("file:" + COROSYNC, "file:" + HOSTS, "corosync"), ids(adoption.adopted()));
		assertTrue(adoption.text().contains("token 5s") && adoption.text().contains("host backup 192.168.10.77"),
				adoption.text());
		assertFalse(adoption.diff(Designs.LANGUAGE, design).contains("\n-"));
		assertChangesNothing(adoption);
	}

	private void assertChangesNothing(Adoption adoption) throws IOException {
		assertEquals(List.of(), adoption.left());
		ChangePlan plan = cluster.plan(adoption.text()).plan();
		assertEquals(List.of(), plan.obstacles());
		assertEquals(List.of(), plan.secrets());
		plan.steps().forEach(step -> assertEquals(Effect.NONE, step.effect(), step.title()));
		assertEquals(List.of(), ids(drift(adoption.text()).items().stream()
				.filter(item -> item.kind() == Kind.RUNNING).toList()));
	}

	@Test
	void changesToTheCibAreAdoptedWithoutPasswordsOrHolds() throws IOException {
		build(DESIGN);
		set("bmc_one", "instance_attributes", "pcmk_delay_base", "9s");
		cluster.operate(cib -> cib.byId().get(ADDRESS + "-stop-interval-0s").set("timeout", "77s"));
		set(ADDRESS, "meta_attributes", "is-managed", "false");
		set(ADDRESS, "meta_attributes", "migration-threshold", "3");
		add("web", """
				<primitive id="extra" class="ocf" type="Dummy" provider="pacemaker">
				<instance_attributes id="extra-instance_attributes">
				<nvpair id="extra-instance_attributes-passwd" name="passwd" value="Hunter2!"/>
				<nvpair id="extra-instance_attributes-fake" name="fake" value="user=me,password=Hunter3!"/>
				</instance_attributes><meta_attributes id="extra-meta_attributes">
				<nvpair id="extra-meta_attributes-target-role" name="target-role" value="Started"/>
				</meta_attributes></primitive>""");
		add("constraints", "<rsc_order id='late' first='bmc_one' then='extra' kind='Optional'/>");
		cluster.operate(cib -> cib.section("crm_config").setPair("cluster_property_set", "batch-limit", "7"));

		Drift drift = drift(DESIGN);
		drift.items().forEach(item -> assertEquals(Cause.CLUSTER, item.cause(), item.id()));
		Adoption adoption = adopt(DESIGN, "cib:late", "cib:web", "cib:" + ADDRESS, "cib:bmc_one", "cib:crm_config");
		assertChangesNothing(adoption);
		assertTrue(adoption.text().contains("call bmc delay 9s") && adoption.text().contains("// The shop's address."),
				adoption.text());
		for (String unwanted : List.of("Hunter", "s3cr3t")) {
			assertFalse((drift + adoption.text()).contains(unwanted), drift + adoption.text());
		}
		assertFalse(adoption.text().matches("(?s).*(is-managed|target-role).*"), adoption.text());
	}

	@Test
	void whatWasRemovedIsAdopted() throws IOException {
		String text = edited(DESIGN, "    // The", "    service mail { start ip 192.168.10.60/24 }\n    // The");
		build(text);
		cluster.operate(cib -> {
			cib.byId().get("mail").remove();
			cib.all("rsc_location").filter(c -> c.get("rsc").equals("mail")).forEach(CibElement::remove);
			cib.byId().get("bmc_one-instance_attributes-pcmk_delay_base").remove();
		});
		assertChangesNothing(adopt(text, ids(drift(text).items()).toArray(String[]::new)));
	}

	@Test
	void anEditOfTheDesignIsToldFromOneOfTheCluster() throws IOException {
		build(DESIGN);
		String edited = edited(edited(DESIGN, "delay 15s", "delay 20s"), "    // The",
				"    host backup 192.168.10.77\n    totem { token 4s }\n    // The");
		set("bmc_two", "instance_attributes", "username", "operator");
		Drift drift = drift(edited);
		for (String id : List.of("cib:bmc_one", "file:" + HOSTS, "file:" + COROSYNC, "corosync")) {
			assertEquals(Cause.DESIGN, item(drift, id).cause(), id);
		}
		assertEquals(Cause.CLUSTER, item(drift, "cib:bmc_two").cause());

		Adoption adoption = adopt(edited, "cib:bmc_one", "cib:bmc_two");
		assertEquals(List.of("cib:bmc_two"), ids(adoption.adopted()));
		assertTrue(adoption.text().contains("delay 20s") && adoption.text().contains("operator"), adoption.text());
		set("bmc_one", "instance_attributes", "pcmk_delay_base", "9s");
		assertEquals(Cause.BOTH, item(drift(edited), "cib:bmc_one").cause());
	}

	@Test
	void aKeyInAFileIsNeitherShownNorAdopted() throws IOException {
		build(DESIGN);
		String edited = edited(design.text("one", COROSYNC), "version: 2\n", "version: 2\n    key: Hunter2!\n");
		cluster.answer("one", "file " + COROSYNC, edited);
		runCorosync("one", edited);
		assertFalse(drift(DESIGN).toString().contains("Hunter2"), drift(DESIGN).toString());
		Adoption adoption = adopt(DESIGN, "file:" + COROSYNC);
		assertEquals(DESIGN, adoption.text());
		assertTrue(adoption.left().getFirst().contains("may hold a password"), adoption.toString());
	}

	@Test
	void aHoldIsAProblemOnlyIfItLeavesAServiceNowhereToGo() throws IOException {
		build(DESIGN);
		set("bmc_one", "meta_attributes", "is-managed", "false");
		assertEquals("no drift, 1 hold kept", drift(DESIGN).verdict());

		add("constraints", "<rsc_location id='cli-ban-web-on-two' rsc='web' node='two' score='-INFINITY'/>");
		Drift drift = drift(DESIGN);
		assertEquals("no drift, 2 holds kept, 1 problem", drift.verdict());
		Item ban = item(drift, "ban:cli-ban-web-on-two");
		assertTrue(ban.title().endsWith("so web has nowhere to go if one fails"), ban.title());
		assertTrue(ban.advice().endsWith("crm_resource --clear --resource web --node two"), ban.advice());
		assertEquals(List.of(), adopt(DESIGN, ban.id()).adopted());

		set("web", "meta_attributes", "target-role", "Stopped");
		assertEquals("no drift, 3 holds kept", drift(DESIGN).verdict());
	}

	@Test
	void standbyAndABanFromThePromotedRoleStrandWhatNeedsDrbd() throws IOException {
		String text = Designs.read("examples/nfs.cluster");
		build(text);
		add("constraints", "<rsc_location id='cli-ban-drbd' rsc='drbd-files-clone' role='Promoted' "
				+ "node='node2.example.com' score='-INFINITY'/>");
		set("2", "instance_attributes", "standby", "on");
		List<Item> holds = drift(text).items().stream().filter(item -> !item.isDrift()).toList();
		assertEquals(2, holds.size());
		holds.forEach(hold -> assertTrue(hold.isProblem()
				&& hold.title().endsWith("so files has nowhere to go if node1.example.com fails"), hold.title()));
	}

	@Test
	void theRunningFirewallIsComparedWithItsFile() throws IOException {
		String text = edited(DESIGN, "    firewall { manage no }\n", "");
		build(text);
		// The layout is that of print_zone_info in firewalld's command.py.
		Path program = Files.writeString(directory.resolve("firewall-cmd"), """
				#!/bin/sh
				case $1 in
				--state) ;;
				--permanent) printf 'cluster\\n  interfaces: \\n  services: ssh high-availability\\n  ports: \\n' ;;
				*) printf 'cluster (active)\\n  interfaces: em1\\n  services: high-availability ssh\\n'
					printf '  ports: 8080/tcp\\n' ;;
				esac
				""");
		assertTrue(program.toFile().setExecutable(true));
		cluster.putFirstOnPath(directory);
		assertEquals("@@ one and two\n-ports: 8080/tcp\n", item(drift(text), "firewall").diff());

		Files.writeString(program, "#!/bin/sh\nexit 252\n");
		assertTrue(item(drift(text), "firewall").diff().contains("firewalld does not run"));
		Files.writeString(program, "#!/bin/sh\nexit 1\n");
		assertEquals("not fully checked", drift(text).verdict());
	}

	@Test
	void whatANodeHasMissedIsNobodysEditAndIsNotAdopted() throws IOException {
		build(DESIGN);
		String older = edited(design.text("two", COROSYNC), "version: 2\n", "version: 2\n    token: 9000\n");
		cluster.answer("two", "file " + COROSYNC, older);
		runCorosync("two", older);
		assertEquals(Cause.CLUSTER, item(drift(DESIGN), "corosync").cause());
		set("bmc_one", "instance_attributes", "pcmk_delay_base", "9s");
		cluster.answer("one", "entry", new JournalEntry(1, 2, "root@desk", "1", "2", JournalEntry.DONE, 1, 0, "plan",
				"", List.of(), "", List.of(), List.of(), "", List.of("two"), "").json());
		assertEquals("The last apply went without two", item(drift(DESIGN), "apply").title());
		assertEquals(Cause.UNKNOWN, item(drift(DESIGN), "corosync").cause());
		assertEquals(DESIGN, adopt(DESIGN, "cib:bmc_one").text());
	}

	@Test
	void nothingIsAdoptedFromAnApplyThatHasNotFinished() throws IOException {
		build(DESIGN);
		set("bmc_one", "instance_attributes", "pcmk_delay_base", "9s");
		cluster.answer("one", "lock", "abc\nroot@desk\n2026-01-01T00:00:00Z\n1767225600\n");
		cluster.answer("one", "entry", new JournalEntry(1, 2, "root@desk", "2026-01-01T00:00:00Z", "",
				JournalEntry.UNFINISHED, 1, 0, "plan", "", List.of()).json());
		assertEquals(List.of("cib:bmc_one", "apply", "lock"), ids(drift(DESIGN).items()));
		assertEquals(DESIGN, adopt(DESIGN, "cib:bmc_one").text());
	}

	@Test
	void adoptingIntoAnImportWritesStatements() throws IOException {
		String text = Replacement.apply(DESIGN,
				((EditResult.Edited) new ClusterEditor(Designs.LANGUAGE).edit(DESIGN, CibRewrite::convert))
				.replacements());
		build(text);
		set("bmc_one", "instance_attributes", "pcmk_delay_base", "9s");
		set(ADDRESS, "meta_attributes", "migration-threshold", "3");
		cluster.operate(cib -> cib.byId().get(ADDRESS + "-stop-interval-0s").set("timeout", "77s"));
		add("resources", "<primitive id='hot' class='ocf' provider='pacemaker' type='Dummy'/>");
		add("constraints", "<rsc_colocation id='near' rsc='hot' with-rsc='web' score='5'/>");
		cluster.operate(cib -> cib.section("crm_config").setPair("cluster_property_set", "batch-limit", "7"));

		Adoption adoption = adopt(text, ids(drift(text).items()).toArray(String[]::new));
		assertChangesNothing(adoption);
		for (String line : List.of("primitive hot ocf:pacemaker:Dummy", "colocation near: hot with web score=5",
				"op stop timeout=77s", " migration-threshold=3", " batch-limit=7")) {
			assertTrue(adoption.text().contains(line) && !adoption.text().contains("configure"), adoption.text());
		}
	}
}
