package org.clusterwright.tests.apply;

import static org.clusterwright.tests.Sample.assertHas;
import static org.clusterwright.tests.apply.Answers.assertAccepted;
import static org.clusterwright.tests.apply.LivePlanTest.DESIGN;
import static org.clusterwright.tests.apply.Refusals.assertRefused;
import static org.clusterwright.tests.apply.SimulatedCluster.design;
import static org.clusterwright.tests.apply.SimulatedCluster.edited;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.nodes.Fact;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.CmapSettings;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the planner refuses because of a Pacemaker cluster's members, health and configuration. */
@StartsPrograms
class ClusterRefusalsTest {
	private static final String COROSYNC = "file " + CmapSettings.PATH;
	private static final Design WITH_HOST = changed("service mail", "host printer 192.168.10.9  service mail");
	private static final Design JUMBO_FRAMES = changed("cluster { addresses", "cluster { mtu 9000  addresses");

	@TempDir
	static Path directory;
	private static Answers healthy;

	@BeforeAll
	static void start() throws IOException {
		healthy = Answers.of(DESIGN, directory);
		assertAccepted(healthy.plan());
		assertAccepted(healthy.plan(WITH_HOST));
	}

	private static Design changed(String passage, String replacement) {
		return design(edited(DESIGN, passage, replacement));
	}

	private static Answers blank(String nodes) {
		return healthy.with(nodes, COROSYNC, null).with(nodes, "processes", "").with(nodes, "cib", null)
				.with(nodes, "monitor", null);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			.*  | monitor   | with_quorum="true"   | with_quorum="false"   | The cluster has no quorum
			.*  | monitor   | id="2" online="true" | id="2" online="false" | two has not joined the cluster
			.*  | monitor   | unclean="false"      | unclean="true"        | or waiting to be fenced
			.*  | monitor   | pending="false"      | pending="true"        | is joining, leaving
			two | monitor   | </pacemaker-result>  | ''                    | Apply acts only on what it has seen
			two | processes | pacemakerd           | ''                    | The cluster is not running on two
			two | keys      | same                 | other                 | do not have the same /etc/corosync/authkey
			""")
	void anUnwellClusterIsRefused(String nodes, String heading, String from, String to, String reason)
			throws IOException {
		assertRefused(() -> healthy.replace(nodes, heading, from, to).plan(), reason);
	}

	@ParameterizedTest
	@CsvSource({ "/etc/hosts, it", "/etc, /etc" })
	void aLinkMattersOnlyIfItsFileChanges(String link, String subject) throws IOException {
		Answers linked = healthy.with("two", "links", "/etc/hosts " + link + "\n");
		assertAccepted(linked.plan());
		assertRefused(() -> linked.plan(WITH_HOST),
				"/etc/hosts has to change on two, but " + subject + " is a symbolic");
	}

	@Test
	void aMemberThatWasReinstalledIsNotAdded() throws IOException {
		assertRefused(() -> blank("two").plan(), "two is a member of the cluster, but has lost its configuration");
	}

	@Test
	void onlyBlankMachinesAreBuiltOn() throws IOException {
		Answers blank = blank(".*");
		Answers running = blank.with("two", "processes", "corosync\n");
		String cib = healthy.state().cib().orElseThrow().xml();
		assertAccepted(blank.plan());
		assertRefused(() -> running.plan(), "two would be set up as a new machine, but it runs corosync or Pacemaker");
		assertRefused(() -> blank.with("two", "stored-cib", cib).plan(), "but its Pacemaker has ip-192.168.10.50");
		assertAccepted(running.with("two", "marks", Marks.NEW).plan());
		assertRefused(() -> healthy.with(".*", "marks", Marks.NEW).plan(), "but its Pacemaker has ip-192.168.10.50");
		assertRefused(() -> healthy.with("two", "marks", Marks.NEW).plan(), "two would be set up",
				"its Pacemaker has ip-");
		// Debian starts a sample cluster when the packages are installed.
		assertAccepted(running.with("two", "cmap",
				"totem.cluster_name (str) = debian\nnodelist.node.0.ring0_addr (str) = 127.0.0.1\n").plan());
	}

	@Test
	void aMachineWhoseCibCannotBeReadIsNotBlank() throws IOException {
		ClusterState later = blank(".*").with("two", "stored-cib", "<cib").state();
		assertHas(violations(blank(".*").plan(), later), "two would be set up as a new machine", "cannot be read");
	}

	private static String violations(ChangePlan plan, ClusterState later) {
		return plan.steps().stream().flatMap(step -> step.preconditions().stream())
				.flatMap(condition -> condition.violation(later).stream()).toList().toString();
	}

	@Test
	void theVotesAreCountedAgainBeforeANodeStops() throws IOException {
		Answers voting = healthy.with(".*", "quorum",
				"Expected votes:   3\nTotal votes:      3\nQuorum:           2\n"
				+ "         2          1 two.example.com\n         1          1    A,V,NMW one.example.com\n");
		ChangePlan plan = voting.plan(JUMBO_FRAMES);
		assertAccepted(plan);
		assertHas(violations(plan, voting.replace("two", "quorum", "3", "2").state()), "would lose quorum");
		SurveyedNode silent = SurveyedNode.of("two", Map.of("quorum", new Fact.Unknown<>("no answer")));
		assertHas(violations(plan, new ClusterState(List.of(silent), Map.of())), "The votes are not known: no answer");
	}

	@Test
	void aNodeThatIsOnlineMustAnswerToLeave() throws IOException {
		assertRefused(() -> healthy.unreachable("two").plan(design(DESIGN.replaceFirst("node two.*", ""))),
				"two.example.com is to leave the cluster, but cannot be reached: no route to host");
	}

	@Test
	void nothingChangesWhileDrbdHasFencedAPeer() throws IOException {
		Answers fenced = healthy.withCib(cib -> cib.configuration().section("constraints")
				.add(new CibElement("rsc_location").set("id", "drbd-fence-by-handler-r0-web").set("rsc", "web")
						.set("node", "two.example.com").set("score", "-INFINITY"))).settled();
		assertRefused(() -> fenced.plan(WITH_HOST), "DRBD has fenced a peer");
	}

	@Test
	void corosyncIsNotReloadedAcrossVersions() throws IOException {
		Answers mixed = healthy.edit("one", "packages", text -> text + "corosync 3.1.7-1\n")
				.edit("two", "packages", text -> text + "corosync 3.1.9-2\n");
		assertAccepted(mixed.plan());
		assertRefused(() -> mixed.replace(".*", COROSYNC, "totem {", "totem {\ntoken: 9000").plan(),
				"The nodes have corosync 3.1.7 and 3.1.9");
	}

	@Test
	void corosyncGetsNoLowerConfigVersion() throws IOException {
		assertRefused(() -> healthy.replace(".*", COROSYNC, "totem {", "totem {\nconfig_version: 70").plan(),
				"corosync runs with config_version 70");
	}

	@Test
	void anUnmanagedServiceKeepsItsNodeAndItsId() throws IOException {
		Answers held = healthy.withCib(cib -> cib.configuration().byId().get("web")
				.setPair("meta_attributes", "is-managed", "false"));
		assertAccepted(held.plan());
		assertRefused(() -> held.plan(JUMBO_FRAMES),
				"has to take a node out, which is not safe while web is unmanaged");
		assertRefused(() -> held.plan(changed("service web", "service www")), "web is unmanaged. That would end");
	}

	@Test
	void fencingIsNotTurnedOnAgainstALostNode() throws IOException {
		Answers lost = healthy.withCib(cib -> {
			cib.configuration().section("crm_config").setPair("cluster_property_set", "stonith-enabled", "false");
			cib.all("node_state").toList().getLast().set("in_ccm", "false").set("crmd", "offline");
		});
		assertRefused(() -> lost.plan(), "Pacemaker would fence two.example.com after this change");
	}

	@Test
	void sbdIsNeitherTurnedOnNorOff() throws IOException {
		Design sbd = design(edited(edited(DESIGN, "method bmc", "method sbd { call sbd }  method bmc"), "node one",
				"fence-device sbd agent fence_sbd { devices /dev/mapper/sbd }\nnode one"));
		assertRefused(() -> Answers.offline(healthy.design(), sbd), "SBD is not turned on or off by apply");
		assertRefused(() -> Answers.offline(sbd, healthy.design()), "SBD is not turned on or off by apply");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			echo no schema >&2; exit 1             | so its effects are unknown: no schema
			echo '<cut' > "$4"; cp "$CIB_file" "$6" | the result of crm_simulate on one cannot be read
			""")
	void aBrokenSimulatorIsNotTakenForNoEffect(String script, String reason, @TempDir Path own) throws IOException {
		SimulatedCluster cluster = new SimulatedCluster(DESIGN, own);
		assertTrue(Files.writeString(own.resolve("crm_simulate"), "#!/bin/sh\n" + script).toFile().setExecutable(true));
		cluster.putFirstOnPath(own);
		Answers broken = new Answers(healthy.design(), healthy.state(), cluster.shells());
		assertHas(assertThrows(Refusal.class, () -> broken.plan(WITH_HOST)).getMessage(), reason);
	}
}
