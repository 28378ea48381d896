package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.RecordedCluster.NODES;
import static org.clusterwright.tests.apply.Refusals.accepted;
import static org.clusterwright.tests.apply.Refusals.refusedPlan;
import static org.clusterwright.tests.apply.SimulatedCluster.design;
import static org.clusterwright.tests.apply.SimulatedCluster.edited;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.apply.SavedPlan;
import org.clusterwright.apply.cib.Hold;
import org.clusterwright.apply.drift.Drift;
import org.clusterwright.apply.run.Proposal;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Step;
import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.status.live.Place;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What agents, operators and DRBD write into the CIB of an imported cluster stays theirs. */
@StartsPrograms
class CibOwnershipTest {
	private static final String BAN = """
			<rsc_location rsc="drbd-files-clone" id="drbd-fence-by-handler-files-drbd-files-clone">
			<rule role="Promoted" score="-INFINITY" id="drbd-fence-by-handler-files-rule-drbd-files-clone">
			<expression attribute="#uname" operation="ne" value="%s.example.com"
			 id="drbd-fence-by-handler-files-expr-drbd-files-clone"/></rule></rsc_location></constraints>""";
	private static final String OWNS = "cluster-owns ledger_hook, ledger_time";

	@TempDir
	Path directory;
	private RecordedCluster cluster;

	@BeforeEach
	void start() {
		cluster = new RecordedCluster("built", directory);
	}

	/** Adds an agent that keeps its state as SAP HANA's does, and removes the history. */
	private void inherit() {
		NODES.forEach(node -> List.of("entry", "design", "installed").forEach(part -> cluster.answer(node, part, "")));
		cluster.editAll("cib", "(?s)<nodes>.*</nodes>", """
				<nodes><node id="1" uname="node1.example.com"><instance_attributes id="nodes-1">%s</instance_attributes>
				</node><node id="2" uname="node2.example.com"/></nodes>""".formatted(pair("nodes-1", "room", "east")
				+ pair("nodes-1", "ledger_time", "30") + pair("nodes-1", "pg-data-status", "LATEST")));
		cluster.editAll("cib", "</crm_config>", "<cluster_property_set id=\"SR\">" + pair("SR", "ledger_hook", "PRIM")
				+ "</cluster_property_set>$0");
		cluster.editAll("cib", "</resources>", """
				<primitive id="ledger" class="ocf" provider="books" type="ledger">
				<meta_attributes id="m">%s</meta_attributes></primitive>$0""".formatted(
				pair("m", "target-role", "Stopped") + pair("m", "is-managed", "false")));
		cluster.editAll("cib", "</constraints>", """
				<rsc_location id="near" rsc="ledger"><rule id="near-rule" score="5">
				<expression id="near-expr" attribute="room" operation="defined"/></rule></rsc_location>
				<rsc_location id="cli-ban-ledger" rsc="ledger" node="node1.example.com" score="-INFINITY"/>$0""");
	}

	private static String pair(String set, String name, String value) {
		return "<nvpair id=\"%s-%s\" name=\"%2$s\" value=\"%s\"/>".formatted(set, name, value);
	}

	private void set(String name, String value) {
		cluster.editAll("cib", "(name=\"" + name + "\" value=\")[^\"]*", "$1" + value);
		cluster.editAll("cib", " epoch=\"", "$01");
	}

	private void failOver() {
		set("ledger_time", "10");
		set("ledger_hook", "SFAIL");
		set("pg-data-status", "DISCONNECT");
	}

	private void record(String text) {
		NODES.forEach(node -> cluster.answer(node, "design", text));
	}

	/** As release 1.2.0 imported it. */
	private static String asOldImport(String text) {
		return edited(edited(edited(text, "room=east", "room=east ledger_time=30 pg-data-status=LATEST"),
				"target-role=Stopped", "target-role=Stopped is-managed=false"), OWNS, """
						property SR: ledger_hook=PRIM
						property notes: dc-version=2.1.5 last-lrm-refresh=17
						location cli-ban-ledger: ledger avoids node1""");
	}

	private static String withOldBan(String text) {
		assertFalse(text.contains("drbd-fence-by"), text);
		return edited(text, "cib-defaults no", """
				cib-defaults no
				location drbd-fence-by-handler-files-drbd-files-clone: drbd-files-clone
				rule "#uname ne node1.example.com" role=Promoted score=-INFINITY""");
	}

	private static String unrelated(String text) {
		return edited(text, "rw,sync", "ro,sync");
	}

	private Proposal plan(String text, int rollback) throws IOException {
		return accepted(cluster.changes.plan(design(text), SecretSource.NONE, rollback));
	}

	private static String diffs(ChangePlan plan) {
		return plan.steps().stream().map(Step::diff).toList().toString();
	}

	/** The names of the values, and the IDs of the other elements, that the plan writes or deletes. */
	private List<String> written(String text, int rollback) throws IOException {
		return diffs(plan(text, rollback).plan()).lines().filter(line -> line.matches("[-+]<.*"))
				.map(line -> line.replaceFirst(".* (?:name|id)=\"([^\"]*).*", "$1")).distinct().sorted().toList();
	}

	private List<String> drift(String text) throws IOException {
		return cluster.changes.drift(design(text)).items().stream().map(Drift.Item::id)
				.filter(id -> id.startsWith("cib:")).toList();
	}

	@Test
	void anImportTakesOnlyTheDesignsValues() throws IOException {
		inherit();
		String text = imported();
		assertTrue(text.contains(OWNS) && text.contains("room=east"), text);
		Stream.of("ledger_time=", "PRIM", "LATEST", "cli-ban", "is-managed", "dc-version")
				.forEach(state -> assertFalse(text.contains(state), state));
		assertEquals(List.of(), written(text, 0));
		assertEquals(List.of(Hold.Kind.UNMANAGED, Hold.Kind.BAN),
				plan(text, 0).plan().holds().stream().map(Hold::kind).toList());
	}

	@Test
	void aFailoverIsNoDriftAndIsNeverWrittenBack() throws IOException {
		inherit();
		String fresh = imported();
		failOver();
		for (String text : List.of(fresh, asOldImport(fresh))) {
			for (String base : List.of("", fresh, asOldImport(fresh))) {
				record(base);
				assertEquals(List.of(), drift(text));
				assertEquals(List.of("options"), written(unrelated(text), 0));
				assertEquals(List.of(), written(text, 1));
				String changes = plan(unrelated(text), 0).plan().review().changes().toString();
				assertFalse(changes.matches(".*(PRIM|LATEST|cli-ban).*"), changes);
			}
		}
	}

	@Test
	void aSavedPlanOutlastsAFailover() throws IOException {
		inherit();
		String text = unrelated(imported());
		SavedPlan saved = SavedPlan.of(plan(text, 0), Place.SITE, Optional.empty());
		failOver();
		saved.check(plan(text, 0));
	}

	@Test
	void neitherDeletedLinesNorARollbackTouchStateThatIsStillAsImported() throws IOException {
		inherit();
		String fresh = imported();
		record(asOldImport(fresh));
		assertEquals(List.of(), written(edited(fresh, OWNS, ""), 0));
		assertEquals(List.of(), written(edited(asOldImport(fresh), "PRIM", "SOK"), 1));
		assertEquals(List.of("ledger_hook"), written(edited(asOldImport(fresh), "PRIM", "SOK"), 0));
		failOver();
		ChangePlan late = plan(edited(asOldImport(fresh), "PRIM", "SOK"), 0).plan();
		assertEquals(List.of(), late.steps());
		assertTrue(late.notes().toString().contains("The edit of ledger_hook is not applied"), late.toString());
	}

	@Test
	void aColleaguesAttributeIsDriftAndIsPutBackOnlyByItself() throws IOException {
		inherit();
		String text = imported();
		set("room", "west");
		for (String base : List.of("", text)) {
			record(base);
			assertEquals(List.of("cib:node1.example.com"), drift(text));
			assertEquals(List.of("options"), written(unrelated(text), 0));
			Proposal other = plan(unrelated(text), 0);
			assertTrue(other.plan().notes().toString().contains("room of node1"));
			assertFalse(other.plan().review().changes().toString().contains("room"));
			assertEquals(List.of(), written(text, 1));
			assertEquals(List.of("room"), written(text, 0));
		}
		assertEquals(List.of("options", "room"), written(edited(unrelated(text), "=east", "=north"), 0));
		assertEquals(List.of(), drift(edited(text, OWNS, OWNS + ", \"r*m\"")));
	}

	@Test
	void aColleaguesAttributeIsNotPutBackWhileANodeIsLeftOut() throws IOException {
		inherit();
		String text = imported();
		cluster.stopFirstNodeAfter(() -> {
			inherit();
			set("room", "west");
			record(text);
		});
		cluster.changes.leaveOut(List.of("node1"));
		assertEquals(List.of(), written(text, 0));
	}

	@Test
	void aHoldThatHasEndedDoesNotComeBack() throws IOException {
		inherit();
		String fresh = imported();
		cluster.editAll("cib", "<nvpair id=\"m-is-managed[^>]*>|<rsc_location id=\"cli-ban[^>]*>", "");
		for (String base : List.of(fresh, asOldImport(fresh))) {
			record(base);
			assertEquals(List.of(), written(asOldImport(fresh), 0));
			assertEquals(List.of(), written(asOldImport(fresh), 1));
		}
	}

	@Test
	void anImportedBanIsNoPin() {
		inherit();
		assertEquals(List.of(NODES), PlannedCluster.of(design(asOldImport(imported())).cluster()).services().stream()
				.filter(service -> service.name().equals("ledger")).map(PlannedCluster.Service::nodes).toList());
	}

	@Test
	void digestsStayOutOfGeneratedFilesAndPlans() {
		String sum = "bd1de39df8f1eb812e3ecba531e04c3d";
		Design old = design(edited(imported(), "cib-defaults no", """
				cib-defaults no
				configure status { node_state a {
				lrm 1 { lrm_resource r { lrm_rsc_op r_last_0 { op-digest %s } } }
				transient_attributes 1 { params { "#digests-all" "f:x:%s," } } } }
				""".formatted(sum, sum.replace("c3d", "c3e"))));
		assertFalse((old.textWithoutPasswords() + old.text("node1", SimulatedCluster.CIB)).contains("bd1de39d"));
	}

	@Test
	void anExpiredBanIsNoHold() throws IOException {
		cluster.editAll("cib", "</constraints>", """
				<rsc_location id="cli-ban-files" rsc="files"><rule id="r" score="-INFINITY" boolean-op="and">
				<expression id="e" attribute="#uname" operation="eq" value="node2.example.com"/>
				<date_expression id="d" operation="lt" end="2001-03-02 10:00:00 +01:00"/></rule></rsc_location>$0""");
		assertEquals(List.of(), cluster.plan(RecordedCluster.DESIGN).plan().holds());
		cluster.editAll("cib", "end=\"2001", "end=\"2901");
		assertEquals(1, cluster.plan(RecordedCluster.DESIGN).plan().holds().size());
	}

	@Test
	void aBundleKeepsTheSameState() throws IOException {
		inherit();
		String old = withOldBan(asOldImport(imported()));
		failOver();
		cluster.editAll("cib", "<rsc_location id=\"cli-ban[^>]*>", "");
		String merged = AwkMerge.run(directory, "merged", design(old), cluster.sections("node1").get("cib"));
		assertTrue(merged.contains("SFAIL") && merged.contains("DISCONNECT"), merged);
		assertFalse(merged.matches("(?s).*(PRIM|LATEST|cli-ban|drbd-fence-by|\"17\").*"), merged);
	}

	@Test
	void drbdsBanDoesNotGoAwayWithARenamedClone() throws IOException {
		cluster.editAll("cib", "</constraints>", BAN.formatted("node1"));
		ChangePlan plan = refusedPlan(() -> cluster.plan(design(imported().replace("drbd-files-clone", "other"))));
		assertTrue(plan.obstacles().toString().contains("would go away with drbd-files-clone"), plan.toString());
	}

	private String imported() {
		List<FoundFile> files = new ArrayList<>();
		for (String node : NODES) {
			cluster.sections(node).forEach((heading, text) -> {
				String path = heading.equals("cib") ? "/var/lib/pacemaker/cib/cib.xml"
						: heading.equals("os-release") ? "/etc/os-release" : heading.replace("file ", "");
				if (path.startsWith("/") && !text.isEmpty() && !path.equals("/etc/pacemaker/cib.xml")) {
					files.add(new FoundFile(node + path, path, Optional.of(node), text, false, node, Optional.empty()));
				}
			});
		}
		return new DesignImport(Designs.LANGUAGE).read(files, List.of()).text();
	}

	/** Imported during a resync. Months later node1 has died, and DRBD has locked it out. */
	@Test
	void aRollbackDoesNotTurnDrbdsBanAround() throws IOException {
		String clean = imported();
		cluster.editAll("cib", "</constraints>", BAN.formatted("node1"));
		String first = withOldBan(imported());
		cluster.stopFirstNode();
		cluster.sections("node2").compute("cib", (_, cib) -> cib
				.replaceAll("(?s)<rsc_location [^>]*drbd-fence-by-handler.*?</rsc_location>", "")
				.replace("</constraints>", BAN.formatted("node2")));
		cluster.answer("node2", "design", clean);
		cluster.changes.leaveOut(List.of("node1"));
		ChangePlan plan = accepted(cluster.changes.plan(SimulatedCluster.design(first), SecretSource.NONE, 1).plan());
		assertFalse(diffs(plan).contains("drbd-fence"), plan.toString());
	}

	/** Imported while node1 was dead. */
	@Test
	void aChangeWithoutANodeKeepsDrbdsBanOnIt() throws IOException {
		cluster.stopFirstNode();
		cluster.sections("node2").compute("cib", (_, cib) -> cib
				.replaceAll("(?s)<rsc_location [^>]*drbd-fence-by-handler.*?</rsc_location>", ""));
		String clean = imported();
		cluster.edit("node2", "cib", "</constraints>", BAN.formatted("node2"));
		List.of("entry", "design", "installed").forEach(heading -> cluster.answer("node2", heading, ""));
		cluster.changes.leaveOut(List.of("node1"));
		ChangePlan plan = accepted(cluster.changes.plan(SimulatedCluster.design(clean), SecretSource.NONE, 0).plan());
		assertFalse(diffs(plan).contains("drbd-fence"), plan.toString());
	}

	@Test
	void aRollbackDoesNotBringBackDrbdsBan() throws IOException {
		String clean = imported();
		cluster.editAll("cib", "</constraints>", BAN.formatted("node1"));
		String first = withOldBan(imported());
		cluster.become("built");
		NODES.forEach(node -> cluster.answer(node, "design", clean));
		ChangePlan plan = accepted(cluster.changes.plan(SimulatedCluster.design(first), SecretSource.NONE, 1).plan());
		assertFalse(diffs(plan).contains("drbd-fence"), plan.toString());
	}
}
