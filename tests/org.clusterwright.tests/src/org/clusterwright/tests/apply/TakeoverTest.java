package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.RecordedCluster.NODES;
import static org.clusterwright.tests.apply.Refusals.accepted;
import static org.clusterwright.tests.apply.Refusals.obstacles;
import static org.clusterwright.tests.apply.Refusals.refusal;
import static org.clusterwright.tests.apply.SimulatedCluster.design;
import static org.clusterwright.tests.apply.SimulatedCluster.edited;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.LiveIds;
import org.clusterwright.apply.drift.Drift;
import org.clusterwright.apply.drift.FoundDesign;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.plan.ChangePlanner;
import org.clusterwright.apply.review.Reviewer;
import org.clusterwright.apply.run.Proposal;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Install;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.Step;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.core.bundle.BundleEntry;
import org.clusterwright.core.bundle.export.BundleExport;
import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports the recorded machines after they have lost every trace of an apply, and have been edited by hand. */
@StartsPrograms
class TakeoverTest {
	private static final String COROSYNC = "file /etc/corosync/corosync.conf";
	private static final String MANAGES = "manages resources, corosync";
	private static final String DISABLED = "<meta_attributes id=\"off\"><nvpair id=\"off-role\" name=\"target-role\" "
			+ "value=\"Stopped\"/></meta_attributes>";

	private RecordedCluster cluster;

	@BeforeEach
	void forgetHistory(@TempDir Path directory) {
		cluster = new RecordedCluster("built", directory);
		for (String node : NODES) {
			List.of("entry", "design", "installed", "packages").forEach(heading -> cluster.answer(node, heading, ""));
			cluster.answer(node, "file /etc/pacemaker/cib.xml", "");
			cluster.sections(node).put("status of file /etc/pacemaker/cib.xml", "222\n");
		}
		cluster.editAll(COROSYNC, "(?m)^ +", "\t");
		cluster.editAll(COROSYNC, "(?m)^totem \\{", "totem {\n\t# Ask before you change this.");
		cluster.editAll(COROSYNC, "(?s)\\A(.*?)(quorum \\{.*?\\}\n)", "$2$1");
		cluster.editAll("file /etc/hosts", " +", "\t");
		cluster.editAll("units", "UnitFileState=disabled", "UnitFileState=enabled");
	}

	private String imported() {
		List<FoundFile> files = new ArrayList<>();
		for (String node : NODES) {
			cluster.sections(node).forEach((heading, text) -> {
				String path = heading.equals("cib") ? "/var/lib/pacemaker/cib/cib.xml" : heading.replace("file ", "");
				if (path.startsWith("/") && !text.isEmpty()) {
					files.add(new FoundFile(node + path, path, Optional.of(node), text, false, node, Optional.empty()));
				}
			});
			files.add(new FoundFile(node + "/etc/os-release", "/etc/os-release", Optional.of(node),
					cluster.sections(node).get("os-release"), false, node, Optional.empty()));
		}
		return new DesignImport(Designs.LANGUAGE).read(files, List.of()).text();
	}

	private Proposal plan(String text) throws IOException {
		Design design = Design.of(Designs.LANGUAGE.validate(text)).orElseThrow();
		Draft.Inputs inputs = FoundDesign.addedTo(cluster.changes.survey(design, SecretSource.NONE, false),
				Designs.LANGUAGE);
		return accepted(new Proposal("test", inputs, ChangePlanner.plan(inputs, Optional.of(cluster.shells())), 0));
	}

	private static List<String> installed(ChangePlan plan) {
		return plan.steps().stream().flatMap(step -> step.actions().stream())
				.flatMap(action -> action instanceof Install install ? install.files().stream() : null)
				.map(file -> file.path()).distinct().toList();
	}

	@Test
	void anImportChangesNothingAndIsNoDrift() throws IOException {
		String text = imported();
		assertTrue(text.contains(MANAGES), text);
		assertEquals("Nothing to change: cluster1 is as designed.", plan(text).plan().summary());
		Drift drift = cluster.changes.drift(design(text));
		assertEquals(List.of(), drift.items());
		assertEquals("no drift", drift.verdict());
	}

	@Test
	void oneMorePartIsOneEditAndItsSpellingIsNoChange() throws IOException {
		String text = imported();
		assertEquals(List.of(), plan(edited(text, MANAGES, MANAGES + ", hosts")).plan().steps());
		ChangePlan installing = plan(edited(text, MANAGES, MANAGES + ", packages")).plan();
		assertTrue(installing.undoSentence().contains("packages"), installing.undoSentence());
		assertEquals(List.of("the new packages"), installing.consequences().lasting());
		assertEquals(List.of("Install packages"), installing.steps()
				.stream().filter(step -> step.kind() != StepKind.CHECK).map(Step::title).toList());
	}

	@Test
	void aNewHostIsOneLine() throws IOException {
		Proposal proposal = plan(edited(imported(), MANAGES, MANAGES + ", hosts\n    host backup 192.168.10.99"));
		assertEquals(cluster.sections("node1").get("file /etc/hosts") + "192.168.10.99 backup\n",
				proposal.design().text("node1", "/etc/hosts"));
		assertEquals("Every step can be undone.", proposal.plan().undoSentence());
	}

	@Test
	void thePlanSaysWhatARollbackWouldLeave() throws IOException {
		String text = imported();
		cluster.editAll("file /etc/hostname", "(?s).+", "");
		NODES.forEach(node -> cluster.sections(node).put("status of file /etc/hostname", "222\n"));
		ChangePlan plan = plan(edited(text, MANAGES, MANAGES + ", network")).plan();
		assertTrue(plan.undoSentence().startsWith("This cannot be undone: the change to network"), plan.toString());
	}

	@Test
	void theFirstChangeTouchesNoFileAndKnowsTheWayBack() throws IOException {
		String text = imported();
		Proposal proposal = plan(edited(text, "rw,sync", "ro,sync"));
		assertEquals(List.of(), proposal.plan().obstacles());
		assertEquals(List.of(), installed(proposal.plan()));
		assertEquals(text, proposal.inputs().previous().orElseThrow().parsed().text());
		assertEquals("Every step can be undone.", proposal.plan().undoSentence());
	}

	@Test
	void anOperationWithAnotherIdIsOneChange() throws IOException {
		cluster.editAll("cib", "</resources>", """
				<primitive id="job" class="ocf" provider="pacemaker" type="Dummy"><operations>
				<op id="job-migrate_from-interval-0s" interval="0s" name="migrate_from" timeout="20s"/>
				<op id="job-migrate_to-interval-0s" interval="0s" name="migrate_to" timeout="20s"/>
				<op id="job-monitor-interval-15s" interval="15s" name="monitor"/>
				<op id="job-reload-interval-0s" interval="0s" name="reload" timeout="20s"/>
				<op id="job-reload-agent-interval-0s" interval="0s" name="reload-agent" timeout="20s"/>
				<op id="job-start-interval-0s" interval="0s" name="start" timeout="20s"/>
				<op id="job-stop-interval-0s" interval="0s" name="stop" timeout="20s"/>
				</operations></primitive></resources>""");
		String text = imported();
		assertTrue(text.contains("op defaults"), text);
		Design edited = design(text.replaceFirst("(?s)(primitive job.*?interval=)15s", "$125s"));
		Design found = FoundDesign.addedTo(cluster.changes.survey(edited, SecretSource.NONE, false), Designs.LANGUAGE)
				.previous().orElseThrow();
		assertEquals(List.of("primitive job: op monitor interval 15s \u2192 25s"), Reviewer.changes(found, edited));
	}

	@Test
	void anEditedIntervalLeavesTheIdAsItIs() throws IOException {
		cluster.editAll("cib", "</resources>", """
				<primitive id="job" class="ocf" provider="pacemaker" type="Dummy"><operations><!-- slow -->
				<op id="job-monitor-interval-17s" interval="17s" name="monitor"/>
				</operations></primitive></resources>""");
		cluster.settle();
		String text = imported();
		Proposal proposal = plan(edited(text, "interval=17s", "interval=27s"));
		LiveCib cib = new LiveCib(new Draft(proposal.inputs()));
		assertEquals(cib.live().configuration().xml().replace("\"17s\"", "\"27s\""),
				cib.merge(cib.live(), cib.design()).result().configuration().xml());
		assertEquals(text, proposal.inputs().previous().orElseThrow().parsed().text());
	}

	@Test
	void anEditedScoreLeavesTheIdAsItIsButANewNameCounts() {
		String cib = "<cib><configuration><constraints><rsc_location id='%s' rsc='a' node='%s' score='%s'/>"
				+ "</constraints></configuration></cib>";
		CibElement live = CibElement.parse(cib.formatted("location-a-n-100", "n", "100")).orElseThrow();
		Function<String, Set<String>> ids = xml -> LiveIds.keptIn(CibElement.parse(xml).orElseThrow(), live).byId()
				.keySet();
		assertEquals(Set.of("location-a-n-100"), ids.apply(cib.formatted("location-a-n--5", "n", "-5")));
		assertEquals(Set.of("home"), ids.apply(cib.formatted("home", "n", "5")));
		assertEquals(Set.of("location-a-m-5"), ids.apply(cib.formatted("location-a-m-5", "m", "5")));
	}

	@Test
	void maintenanceModeThatWasImportedStillCounts() throws IOException {
		cluster.editAll("cib", "</cluster_property_set>",
				"<nvpair id=\"held\" name=\"maintenance-mode\" value=\"true\"/>$0");
		String text = imported();
		assertEquals(List.of(), plan(text).plan().steps());
		String change = plan(edited(text, "rw,sync", "ro,sync")).plan().toString();
		assertTrue(change.contains("Later, when nothing is in maintenance mode"), change);
		String stop = refusal(() -> plan(edited(text, MANAGES,
				MANAGES + "\n    votequorum { last-man-standing yes }")));
		assertTrue(stop.contains("which is not safe while"), stop);
	}

	@Test
	void theRestOfTheCibStaysAsOtherToolsWroteIt() throws IOException {
		cluster.editAll("cib", "<nvpair (id=\"[^\"]*\") (name=[^>]*?)/>", "<nvpair $2 $1/>");
		cluster.editAll("cib", "(?s)(<instance_attributes .*?</instance_attributes>)(\\s*<operations>.*?</operations>)",
				"$2$1");
		LiveCib cib = new LiveCib(new Draft(plan(edited(imported(), "rw,sync", "ro,sync")).inputs()));
		assertEquals(cib.live().configuration().xml().replace("rw,sync", "ro,sync"),
				cib.merge(cib.live(), cib.design()).result().configuration().xml());
	}

	@Test
	void corosyncConfKeepsItsLayout() throws IOException {
		String text = imported();
		Proposal proposal = plan(edited(text, MANAGES, MANAGES + "\n    totem { token 9s }"));
		assertEquals(List.of("/etc/corosync/corosync.conf"), installed(proposal.plan()));
		assertEquals(cluster.sections("node1").get(COROSYNC),
				proposal.design().text("node1", "/etc/corosync/corosync.conf").replace("\ttoken: 9000\n", ""));
		String found = proposal.inputs().previous().orElseThrow().parsed().text();
		assertTrue(found.contains(MANAGES), found);
		assertEquals(List.of(), plan(found).plan().steps());
	}

	private void giveEachNodeItsOwnCorosyncSettings() {
		for (String node : NODES) {
			String link = "\tinterface {\n\t\tringnumber: 0\n\t\tbindnetaddr: 10.20.0." + node.substring(4) + "\n\t}\n";
			String debug = node.equals("node2") ? "\tlogger_subsys {\n\t\tsubsys: QUORUM\n\t\tdebug: on\n\t}\n" : "";
			cluster.answer(node, COROSYNC, cluster.sections(node).get(COROSYNC).replace("totem {\n", "totem {\n" + link)
					.replace("logging {\n", "logging {\n" + debug));
		}
	}

	@Test
	void eachNodeKeepsItsOwnCorosyncSettings() throws IOException {
		giveEachNodeItsOwnCorosyncSettings();
		anImportChangesNothingAndIsNoDrift();
		String text = imported();
		Proposal proposal = plan(edited(text, MANAGES, MANAGES + "\n    totem { token 9s }"));
		for (String node : NODES) {
			assertEquals(cluster.sections(node).get(COROSYNC),
					proposal.design().text(node, "/etc/corosync/corosync.conf").replace("\ttoken: 9000\n", ""));
		}
		assertEquals("Every step can be undone.", proposal.plan().undoSentence());
		assertEquals(List.of(), plan(proposal.inputs().previous().orElseThrow().parsed().text()).plan().steps());
	}

	@Test
	void aChangeToOneNodesCorosyncSettingsCanBeUndone() throws IOException {
		giveEachNodeItsOwnCorosyncSettings();
		String text = imported();
		Proposal proposal = plan(edited(text, "subsys QUORUM", "subsys CPG"));
		assertEquals(cluster.sections("node1").get(COROSYNC),
				proposal.design().text("node1", "/etc/corosync/corosync.conf"));
		assertEquals(text, proposal.inputs().previous().orElseThrow().parsed().text());
	}

	@Test
	void nodesCannotBeGivenDifferentTimesOrUnknownNames() {
		giveEachNodeItsOwnCorosyncSettings();
		String text = imported();
		assertFalse(Designs.codes(text).contains("config-invalid"));
		assertTrue(Designs.codes(text.replaceFirst("on node2\\S* \\{\\s*totem \\{", "$0 token 9000\n"))
				.contains("config-invalid"), text);
		assertTrue(Designs.codes(text.replaceFirst("on node2\\S* \\{", "on node9 {")).contains("config-invalid"));
	}

	@Test
	void aResourceThatWasDisabledAtTheImportCanBeEnabledInTheDesign() throws IOException {
		cluster.editAll("cib", "(<group id=\"files\"[^>]*>)", "$1" + DISABLED);
		cluster.settle();
		String text = imported();
		Proposal proposal = plan(text.replaceFirst("meta off: target-role=Stopped.*", ""));
		assertTrue(proposal.plan().steps().stream().anyMatch(step -> step.diff().contains("target-role")), text);
		assertTrue(proposal.inputs().previous().orElseThrow().parsed().text().contains("target-role=Stopped"));
	}

	@Test
	void anErrorThatTheClusterHasDoesNotStopAPlan() throws IOException {
		cluster.editAll("cib", "(?s)<primitive [^>]*class=\"stonith\".*?</primitive>", "");
		cluster.editAll("cib", "(?s)<rsc_location [^>]*rsc=\"fence[^>]*/>|<fencing-topology>.*</fencing-topology>", "");
		cluster.settle();
		String text = imported();
		assertTrue(Designs.LANGUAGE.validate(text).hasErrors());
		assertEquals(List.of(), plan(text).plan().steps());
		assertFalse(plan(edited(text, "rw,sync", "ro,sync")).plan().steps().isEmpty());
	}

	@Test
	void anErrorThatTheEditBringsIsRefused() {
		String text = edited(imported(), MANAGES, MANAGES + "\n    property more: stonith-enabled=false");
		Refusal refusal = assertThrows(Refusal.class, () -> plan(text));
		assertTrue(refusal.getMessage().contains("an error that the cluster is not known to have"));
	}

	@Test
	void blankMachinesAreNotSetUp() throws IOException {
		String text = imported();
		cluster.become("blank");
		assertTrue(obstacles(() -> plan(text)).getFirst().contains("the design must also manage storage, network"));
	}

	@Test
	void aBundleHasOnlyWhatIsManaged() throws IOException {
		Design design = design(imported());
		assertFalse(design.text("node1", "/etc/hosts").isEmpty());
		assertEquals(List.of("files/etc/corosync/corosync.conf", "files/etc/pacemaker/cib.xml"),
				BundleExport.installers(design.parsed(), design.plan()).getFirst().entries().stream()
						.map(BundleEntry::path).filter(path -> path.matches("(files|patches)/.*")).sorted().toList());
	}
}
