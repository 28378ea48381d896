package org.clusterwright.tests.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.status.Answer;
import org.clusterwright.status.FailoverOutlook;
import org.clusterwright.status.FailoverOutlook.Reason;
import org.clusterwright.status.FailoverOutlook.Reply;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.status.Probe;
import org.clusterwright.status.StatusCause;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The probe's own shell code and the real crm_simulate, on the CIB of a practice cluster where node1 runs "files". */
@StartsPrograms
class SimulatedDeathTest {
	private static final PlannedCluster DESIGN = PlannedCluster
			.of(Designs.effective(Designs.read("examples/qnetd.cluster")));
	private static final String STOPPED = "$0<meta_attributes id='m$1'>"
			+ "<nvpair id='t$1' name='target-role' value='Stopped'/></meta_attributes>";

	private PlannedCluster design = DESIGN;

	@TempDir
	Path directory;
	private final RecordedMachines machines = new RecordedMachines("switch", "end", "node1", "node2");

	private Answer probe(String function) throws IOException {
		return ProbedCib.probe(directory, function);
	}

	/** {@code edits} are pairs of a pattern and its replacement. Only node1's death is simulated. */
	private FailoverOutlook outlook(String... edits) throws IOException {
		Tool.require("crm_simulate");
		String cib = Designs.read("testdata/status/practice-cib.xml");
		for (int i = 0; i < edits.length; i += 2) {
			String edited = cib.replaceAll(edits[i], edits[i + 1].replace('\'', '"'));
			assertNotEquals(cib, edited, edits[i]);
			cib = edited;
		}
		ProbedCib.answer(directory, cib, machines);
		return machines.status(design).failover();
	}

	private List<String> reasons(String... edits) throws IOException {
		return outlook(edits).reasons().stream().filter(r -> r.nodes().contains("node1")).map(Reason::says).toList();
	}

	@Test
	void aHealthyClusterIsYesAndNeitherPasswordsNorFilesAreLeft() throws IOException {
		assertEquals(Reply.YES, outlook().nodes().get("node1"));
		assertFalse(machines.answers.get("node1").get(Probe.FAILOVER).text().contains("passw"));
		try (Stream<Path> files = Files.list(directory)) {
			assertEquals(List.of(), files.filter(Files::isDirectory).toList());
		}
		// As display_nodes_data in corosync-quorumtool.c prints a device that does not vote.
		machines.change(Probe.MEMBERS, "(Total votes: +)3", "$12").change(Probe.MEMBERS, "1( +Qdevice)", "0$1");
		Reason reason = machines.status(DESIGN).failover().reasons().getFirst();
		assertTrue(reason.look().startsWith("The quorum device does not vote"), reason.toString());
	}

	@Test
	void aBanOnWhatAServiceNeedsIsItsReason() throws IOException {
		assertEquals(List.of("If node1 dies, files would stay down: a ban or move has left drbd-files-clone banned "
				+ "from node2."), reasons("<constraints>",
						"$0<rsc_location id='cli-ban-x' rsc='drbd-files-clone' node='node2.example.com' "
								+ "score='-INFINITY'/>"));
	}

	@Test
	void noServiceIsGivenTheCauseOfAnother() throws IOException {
		outlook("</cluster_property_set>", "<nvpair id='u' name='placement-strategy' value='utilization'/>$0",
				"(<node id=.1. .*)/>",
				"$1><utilization id='n'><nvpair id='o' name='ram' value='8'/></utilization></node>",
				"<resources>", "$0<primitive id='cache' class='ocf' provider='heartbeat' type='Dummy'>"
						+ "<utilization id='c'><nvpair id='d' name='ram' value='4'/></utilization></primitive>",
				"<lrm id=.1.>\\s*<lrm_resources>", "$0<lrm_resource id='cache' class='ocf' provider='heartbeat' "
						+ "type='Dummy'><lrm_rsc_op id='x' operation='start' interval='0' call-id='9' rc-code='0' "
						+ "op-status='0' transition-key='1:1:0:6d6047e6-fcdb-4081-bd67-d652b16fadf5'/></lrm_resource>",
				"<constraints>",
				"$0<rsc_location id='cli-ban-x' rsc='files' node='node2.example.com' score='-INFINITY'/>");
		Map<String, List<String>> effects = new HashMap<>();
		machines.status(design).causes().forEach(cause -> effects.put(cause.code(), cause.effects()));
		assertEquals(List.of("If node1 dies, cache would stay down"), effects.get("full"), effects::toString);
		assertEquals(List.of("If node1 dies, files would stay down"), effects.get("ban"));
	}

	@Test
	void aMoveThatOnlyPrefersANodeDoesNoHarm() throws IOException {
		assertEquals(List.of(), reasons("<constraints>",
				"$0<rsc_location id='cli-prefer-files' rsc='files' node='node1.example.com' score='INFINITY'/>"));
	}

	@Test
	void aPinByAPermanentAttributeIsNoFault() throws IOException {
		String[] pin = { "<node id=.1. [^>]*?(/>|(?s:>.*?</node>))", "<node id='1' uname='node1.example.com'>"
				+ "<instance_attributes id='a'><nvpair id='b' name='dongle' value='yes'/></instance_attributes></node>",
				"<constraints>", "$0<rsc_location id='pin' rsc='files'><rule id='pin-rule' score='-INFINITY'>"
						+ "<expression id='e' attribute='dongle' operation='not_defined'/></rule></rsc_location>" };
		assertNotEquals(List.of(), reasons(pin));
		design = PlannedCluster.of(Designs.effective(Designs.read("examples/qnetd.cluster").replaceFirst(
				"node node1[^{]*\\{",
				"location pin: files rule \"not_defined dongle\" score=-INFINITY\n$0 attributes dongle=yes\n")));
		assertEquals(List.of(), reasons(pin).stream().filter(reason -> reason.contains("dies, files")).toList());
	}

	@Test
	void aRuleOnALinkIsNamed() throws IOException {
		assertEquals(List.of("If node1 dies, files would stay down: location-files-bond0-rule keeps files off node2."),
				reasons("(status-2-ethmonitor-bond0\" name=\"ethmonitor-bond0\" value=\")1", "$10"));
	}

	@Test
	void aFailCountIsSeenWhereTheResourceWasOnlyProbed() throws IOException {
		assertEquals(List.of("If node1 dies, files would stay down: files_fs has failed too often on node2."),
				reasons("<nvpair id=\"status-2-master",
						"<nvpair id='f' name='fail-count-files_fs#start_0' value='INFINITY'/>$0"));
	}

	@Test
	void whatNoRuleExplainsIsStillNo() throws IOException {
		String[] noScore = {"<nvpair id=\"status-2-master-drbd-files\"[^>]*>", ""};
		assertEquals(List.of("If node1 dies, files would stay down: Pacemaker finds no node that can take over."),
				reasons(noScore));
		assertEquals(Reply.UNKNOWN, outlook(noScore[0], "", "type=\"drbd\"", "type='pgsql'").nodes().get("node1"));
	}

	@Test
	void fencingNeedsOneWholeLevel() throws IOException {
		assertEquals(List.of(), reasons("<primitive id=\"(bmc_node1)\"[^>]*>", STOPPED));
		assertEquals(List.of("If node1 dies, recovery hangs: it cannot be fenced without bmc_node1 (disabled) and "
				+ "pdu2 (disabled)."), reasons("<primitive id=\"(bmc_node1|pdu2)\"[^>]*>", STOPPED));
		assertEquals(List.of("If node1 dies, recovery hangs: no device is set up to fence it."),
				reasons("<fencing-level [^>]*>", "", "(name=\"pcmk_host_\\w+\" value=\")node1", "$1other"));
		assertEquals(List.of("If node1 dies, recovery hangs: no device is set up to fence it."),
				reasons("(name=\"pcmk_host_\\w+\" value=\")node1", "$1other"));
	}

	@Test
	void aMissingAlertAgentIsFound() throws IOException {
		Files.writeString(directory.resolve("cib.xml"), Designs.read("testdata/status/practice-cib.xml").replace(
				"</constraints>", "</constraints><alerts><alert id=\"a\" path=\"/no/such agent\"/></alerts>"));
		Tool.require("cibadmin");
		machines.answers.get("node2").put(Probe.ALERTS, probe("alerts"));
		assertTrue(machines.status().judgements().stream().anyMatch(j -> j.says().endsWith("be sent from node2")
				&& j.means().contains("/no/such agent is missing")));
	}

	@Test
	void aStandbyIsOneCauseWithOneCommand() throws IOException {
		outlook("<nvpair id=\"status-2-master", "<nvpair id='s' name='standby' value='on'/>$0");
		StatusCause cause = onlyCause();
		assertEquals("node2 is in standby", cause.says());
		assertEquals(List.of("If node1 dies, files would stay down"), cause.effects());
		assertEquals(Optional.of("clusterwright operate FILE unstandby node2"), cause.command());
	}

	@Test
	void stoppedServicesAreEffectsOfTheFailureWhichIsQuoted() throws IOException {
		outlook("(?s)<lrm_resource id=\"files_(?!fs).*?</lrm_resource>", "",
				"(?s)(<lrm_resource id=\"files_fs\"[^>]*>).*?(</lrm_resource>)",
				"$1<lrm_rsc_op id='x' operation='monitor' "
						+ "interval='0' call-id='4' rc-code='5' op-status='0' transition-key='1:1:7:x' "
						+ "exit-reason='No mkfs for hunter2'/>$2",
				"(name=\"password\" value=\")[^\"]*", "$1hunter2");
		StatusCause cause = onlyCause();
		assertEquals("files_fs cannot run on node1 (probe: not installed): \"No mkfs for (hidden)\"", cause.says());
		assertTrue(cause.effects().getFirst().startsWith("Not running: files"), cause::toString);
		assertFalse(machines.answers.get("node1").get(Probe.FAILOVER).text().contains("hunter2"));
		assertFalse(machines.answers.get("node1").get(Probe.SERVICES).text().contains("hunter2"));

		// crm_mon lists a failure only if it has an operation key.
		Path cib = directory.resolve("cib.xml");
		Files.writeString(cib, Files.readString(cib).replace("rc-code=\"5\"",
				"rc-code='1' operation_key='files_fs_monitor_0'"));
		assertTrue(probe("services").text().contains("No mkfs for (hidden)"));
	}

	@Test
	void anSbdThatHasLostItsDiskIsTheCauseOfANo() throws IOException {
		String sbd = Designs.read("testdata/machines/recorded/survey/sbd/node1.txt").split("===== sbd")[1]
				.split("=====")[0];
		machines.answers.get("node1").put(Probe.FENCING, new Answer(0, sbd));
		assertEquals(List.of(), reasons("fence_ipmilan", "fence_sbd"));
		machines.change(Probe.FENCING, "sbd: watcher: /.*", "");
		assertEquals("sbd-broken", onlyCause().code());
		assertEquals(List.of("If node1 or node2 dies, it is not fenced safely"), onlyCause().effects());
	}

	/** The kernels' answers are of another cluster, and only node1 simulates. */
	private StatusCause onlyCause() {
		List<StatusCause> causes = machines.status(design).causes().stream()
				.filter(cause -> !cause.code().matches("not-simulated|(bond|link)-missing|wrong-link")).toList();
		assertEquals(1, causes.size(), causes::toString);
		return causes.getFirst();
	}
}
