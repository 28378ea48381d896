package org.clusterwright.tests.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.findings.Severity;
import org.clusterwright.remote.Obstacle;
import org.clusterwright.status.Answer;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.Concern;
import org.clusterwright.status.Facts;
import org.clusterwright.status.Judgement;
import org.clusterwright.status.Membership;
import org.clusterwright.status.NodeState;
import org.clusterwright.status.NodeState.Contact;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.status.Probe;
import org.clusterwright.status.StatusTable;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;

/** What nodes say, and what follows from it when both sides are heard. */
class ClusterStatusTest {
	private static final Instant NOW = Instant.parse("2011-09-15T16:13:28Z");
	private final PlannedCluster design = PlannedCluster.of(Designs.effective(Designs.tutorial()));
	private final Map<String, Map<Probe, Answer>> answers = Map.of("an-node01", Recorded.answers("1-usual", "an-node01"), "an-node02", Recorded.answers("1-usual", "an-node02"));

	private void change(String node, Probe probe, String from, String to) {
		String before = answers.get(node).get(probe).text();
		assertTrue(before.contains(from), before);
		answers.get(node).put(probe, new Answer(0, before.replace(from, to)));
	}

	private ClusterStatus status(Instant at) {
		return new ClusterStatus(design, Stream.of("an-node01", "an-node02").map(n -> Recorded.node(n, answers.get(n))).toList(), at, false);
	}

	private List<String> said() {
		return status(NOW).judgements().stream().map(Judgement::says).toList();
	}

	@Test
	void bothEndsOfAReplicaAreHeard() {
		assertEquals(List.of(), said());
		change("an-node01", Probe.KERNEL, " 1: cs:Connected ro:Primary/Primary ds:UpToDate/UpToDate", " 1: cs:StandAlone ro:Primary/Unknown ds:UpToDate/DUnknown");
		assertEquals(List.of("r1 is StandAlone on an-node01"), said());
		change("an-node02", Probe.KERNEL, " 1: cs:Connected ro:Primary/Primary ds:UpToDate/UpToDate", " 1: cs:StandAlone ro:Primary/Unknown ds:UpToDate/DUnknown");
		assertEquals(List.of("Split brain on r1"), said());
		change("an-node02", Probe.KERNEL, " 2: cs:Connected ro:Primary/Primary ds:UpToDate/UpToDate C r-----", " 2: cs:Unconfigured");
		assertEquals(List.of("Split brain on r1", "r2 is not up on an-node02"), said());
	}

	@Test
	void nodesThatDoNotSeeEachOtherArePartsOfACluster() {
		change("an-node01", Probe.MEMBERS, "   2   M", "   2   X");
		change("an-node02", Probe.MEMBERS, "   1   M", "   1   X");
		assertEquals("an-node01 and an-node02 cannot see each other", said().get(0));
		assertEquals("the cluster has split", status(NOW).summary());
	}

	/** Nobody may be sent to the power switch of a healthy node. */
	@Test
	void onlyASilentNodeIsCalledSilent() {
		for (Obstacle obstacle : Obstacle.values()) {
			NodeState lost = new NodeState("an-node02", NodeState.Contact.LOST, Optional.of(obstacle), "x", Facts.of(Map.of()), Map.of(), Optional.empty());
			ClusterStatus alone = new ClusterStatus(design, List.of(NodeState.off("an-node01"), lost), NOW, false);
			Judgement judgement = alone.judgements().get(0);
			assertEquals(obstacle == Obstacle.SILENT ? "an-node02 is not responding" : "an-node02 is not connected: " + obstacle.says(), judgement.says());
			assertEquals(obstacle == Obstacle.SILENT, judgement.look().contains("BMC"));
			assertEquals(obstacle == Obstacle.SILENT ? "no response" : "not connected", StatusTable.of(alone).rows().get(0).cells().get(1).text());
		}
		change("an-node01", Probe.MEMBERS, "   2   M", "   2   X");
		NodeState refused = new NodeState("an-node02", NodeState.Contact.LOST, Optional.of(Obstacle.HOST_KEY), "x", Facts.of(Map.of()), Map.of(), Optional.empty());
		ClusterStatus left = new ClusterStatus(design, List.of(Recorded.node("an-node01", answers.get("an-node01")), refused), NOW, false);
		assertTrue(left.judgements().stream().map(Judgement::says).anyMatch("The other nodes have lost an-node02"::equals), left.judgements().toString());
	}

	@Test
	void whatIsNotAsDesignedIsSaid() {
		change("an-node01", Probe.MEMBERS, "Config Version: 8", "Config Version: 7");
		change("an-node02", Probe.KERNEL, "Currently Active Slave: eth0", "Currently Active Slave: eth3");
		change("an-node02", Probe.SERVICES, "name=\"vm:vm4\"", "name=\"vm:old\"");
		change("an-node01", Probe.SERVICES, "name=\"vm:vm4\"", "name=\"vm:old\"");
		answers.get("an-node01").put(Probe.GUESTS, new Answer(0, "/var/run/libvirt/qemu/vm3.pid"));
		answers.get("an-node02").put(Probe.GUESTS, new Answer(0, "/var/run/libvirt/qemu/vm3.pid"));
		assertEquals(List.of("vm3 is running on an-node01 and an-node02 at the same time", "an-node01 runs configuration version 7; the design has 8", "an-node01 has configuration version 8 on disk but runs 7", "bond0 is on different switches",
				"vm4 is in the design, but not in the cluster"), said());
	}

	@Test
	void aProgramThatHangsOrIsMissingLeavesTheRestAsItIs() {
		answers.get("an-node02").put(Probe.SERVICES, new Answer(127, "sh: crm_mon: not found"));
		assertEquals(List.of("The resource manager (rgmanager or Pacemaker) is not installed on an-node02"), said());
		List<String> later = status(NOW.plus(Duration.ofSeconds(12))).judgements().stream().map(Judgement::says).filter(s -> s.contains("is hanging on an-node01")).toList();
		assertEquals(List.of("The DRBD status query is hanging on an-node01", "The membership query is hanging on an-node01"), later);
		assertEquals("vm1 vm2", StatusTable.of(status(NOW.plus(Duration.ofSeconds(12)))).rows().get(1).cells().get(0).text());
	}

	@Test
	void todaysProgramsAreRead() throws IOException {
		String text = Files.readString(Tool.oracle("corpus/samples/corosync-quorumtool/ClusterLabs+pcs-004.txt"));
		Membership alone = Facts.of(Map.of(Probe.MEMBERS, new Answer(2, text))).membership().orElseThrow();
		assertEquals(new Membership("", alone.version(), false, List.of(new Membership.Member(1, "rh70-node1", true))), alone);
		Facts drbd = Facts.of(Map.of(Probe.DRBD, new Answer(0, Designs.read("testdata/status/drbd-events2"))));
		assertEquals("wwwdata UpToDate pcmk-2 SyncSource Inconsistent",
				drbd.replicas().stream().map(r -> r.resource().get() + " " + r.disk() + " " + r.peers().get(0).name().get() + " " + r.peers().get(0).connection() + " " + r.peers().get(0).disk()).findFirst().get());
	}

	@Test
	void pacemakerIsUnderstoodToo() {
		answers.values().forEach(a -> a.put(Probe.SERVICES, new Answer(0, Designs.read("testdata/status/crm_mon.xml"))));
		assertEquals(List.of(), said());
		assertEquals("vm1 vm2|vm3 vm4", StatusTable.of(status(NOW)).rows().get(1).cells().stream().map(StatusTable.Cell::text).collect(Collectors.joining("|")));
		change("an-node01", Probe.SERVICES, "id=\"2\" online=\"true\" standby=\"false\" standby_onfail=\"false\" maintenance=\"false\" pending=\"false\" unclean=\"false\"", "id=\"2\" unclean=\"true\"");
		assertEquals(List.of("an-node02 is being fenced"), said());
	}

	/** Two guests are away from their preferred node, which is only a note. */
	@Test
	void aDeadFenceDeviceIsNoErrorOfTheGuests() {
		answers.values().forEach(a -> a.put(Probe.SERVICES, new Answer(0, Designs.read("testdata/status/crm_mon-dead-bmc.xml"))));
		assertEquals(List.of("Guests INFO", "Services ERROR"), StatusTable.of(status(NOW)).rows().stream()
				.flatMap(row -> row.cells().get(0).worst().map(worst -> row.label() + " " + worst).stream()).toList());
	}

	/** Its BMC was dead when the cluster tried to start it; both nodes are members, and all guests run. */
	@Test
	void aDeadFenceDeviceIsAnErrorForAsLongAsItIsStopped() {
		answers.values().forEach(a -> a.put(Probe.SERVICES, new Answer(0, Designs.read("testdata/status/crm_mon-dead-bmc.xml"))));
		Judgement first = status(NOW).judgements().get(0);
		assertEquals("Fence device ipmi_an02 is stopped", first.says());
		assertEquals(Severity.ERROR, first.severity());
		assertTrue(first.means().endsWith("Last failure: Fence agent did not complete within 10s."), first.means());
		assertTrue(first.look().contains("\"pcs resource cleanup ipmi_an02\""), first.look());
		assertEquals(1, status(NOW).judgements().stream().filter(j -> j.severity() == Severity.ERROR).count(), said().toString());
	}

	@Test
	void aDeadFenceDeviceExplainsAFailedFencingEvenBeforeItIsStopped() {
		String history = Designs.read("testdata/status/fence-history-failed.xml").replace("node1.example", "an-node02.alteeve");
		String stopped = Designs.read("testdata/status/crm_mon-dead-bmc.xml").replace("<failures>", history + "<failures>");
		String failed = stopped.replaceFirst("(<resource id=\"ipmi_an02\" \\S+) [^>]*/>",
				"$1 role=\"Started\" active=\"true\" managed=\"true\" failed=\"true\" nodes_running_on=\"1\">"
						+ "<node name=\"an-node01.alteeve.com\" id=\"1\"/></resource>");
		for (String report : List.of(stopped, failed)) {
			assertTrue(said(report).contains("Fencing an-node02 failed earlier"), said(report).toString());
			assertTrue(status(NOW).causes().stream().noneMatch(cause -> cause.code().equals("fencing-failed")),
					status(NOW).causes().toString());
		}
		assertTrue(said(failed).contains("ipmi_an02 has failed"));
	}

	@Test
	void aNameFromANodeIsQuotedInCommands() {
		answers.values().forEach(a -> a.put(Probe.SERVICES, new Answer(0, Designs.read("testdata/status/crm_mon-dead-bmc.xml").replace("ipmi_an02", "r&#59;reboot"))));
		String look = status(NOW).judgements().get(0).look();
		assertTrue(look.contains("\"pcs resource cleanup 'r;reboot'\""), look);
	}

	@Test
	void theFenceDeviceOfTheLastNodeIsRightlyStopped() {
		String stopped = Designs.read("testdata/status/crm_mon-dead-bmc.xml").replaceAll("<failure [^>]*>| fail-count=\"\\w+\"", "");
		assertTrue(said(stopped).contains("Fence device ipmi_an02 is stopped"));
		assertTrue(said(stopped.replace("id=\"2\" online=\"true\"", "id=\"2\" online=\"false\"")).contains("Fence device ipmi_an02 is stopped"));
		List<String> alone = said(stopped.replace("id=\"1\" online=\"true\"", "id=\"1\" online=\"false\""));
		assertTrue(alone.stream().noneMatch(s -> s.contains("ipmi_an02")), alone.toString());
	}

	@Test
	void whatPacemakerMayNotRunIsMissedUnlessItWasSwitchedOff() {
		String usual = Designs.read("testdata/status/crm_mon.xml");
		String vm1 = "id=\"vm1\" resource_agent=\"ocf:heartbeat:VirtualDomain\" role=\"Started\" ";
		assertEquals(List.of("vm1 is stopped"), said(usual.replace(vm1 + "active=\"true\"", vm1.replace("Started", "Stopped") + "active=\"false\"").replaceFirst("(?s)(id=\"vm1\"[^>]*>)\\s*<node [^>]*/>", "$1")));
		assertEquals(List.of("vm1 is off"), said(usual.replace(vm1 + "active=\"true\"", vm1.replace("Started", "Stopped") + "target_role=\"Stopped\" active=\"false\"").replaceFirst("(?s)(id=\"vm1\"[^>]*>)\\s*<node [^>]*/>", "$1")));
		assertEquals(List.of("vm1 can no longer run on an-node02"),
				said(usual.replace("</pacemaker-result>", "<node_history><node name=\"an-node02.alteeve.com\"><resource_history id=\"vm1\" migration-threshold=\"3\" fail-count=\"3\"/></node></node_history></pacemaker-result>")));
		assertEquals(List.of("Fencing is disabled", "The cluster is in maintenance mode"), said(usual.replace("stonith-enabled=\"true\"", "stonith-enabled=\"false\"").replace("maintenance-mode=\"false\"", "maintenance-mode=\"true\"")));
	}

	/** A practice cluster has plain interfaces; these are the words of one whose storage network was cut. */
	@Test
	void withoutBondsALostLinkIsSeenAndWhatIsNotCheckedIsSaid() {
		String cut = """
				/sys/class/net/bond1/carrier:0
				/sys/class/net/vbr0/carrier:1
				/sys/class/net/vbr2/carrier:1
				/sys/class/net/bond1/operstate:down
				/sys/class/net/lo/operstate:unknown
				/sys/class/net/vbr0/operstate:up
				/sys/class/net/vbr2/operstate:up
				""";
		answers.get("an-node01").put(Probe.KERNEL, new Answer(0, cut.replace("bond1/carrier:0", "bond1/carrier:1").replace("operstate:down", "operstate:up")));
		answers.get("an-node02").put(Probe.KERNEL, new Answer(0, cut));
		ClusterStatus practice = new ClusterStatus(design, status(NOW).nodes(), NOW, true);
		assertEquals(List.of("bond1 has no link on an-node02", "Not checked here: failover within bonds, DRBD, GFS2 mounts"), practice.judgements().stream().map(Judgement::says).toList());
		assertEquals("an-node02 is cut off from the Storage Network.", practice.judgements().get(0).means());
		answers.get("an-node02").put(Probe.KERNEL, new Answer(0, cut.replace("/sys/class/net/bond1/carrier:0\n", "")));
		assertTrue(said().contains("bond1 has no link on an-node02"), "switched off");
	}

	@Test
	void aDyingNodeIsNotCalledHealthyBeforeTheOthersCanKnow() {
		assertEquals(List.of("node-quiet"), silentFor(8), "its power was cut");
		assertEquals(List.of("node-quiet"), silentFor(59));
		assertEquals(List.of("node-hidden"), silentFor(61));
	}

	@Test
	void anOldAnswerIsNotTakenForAllIsWell() {
		assertTrue(status(NOW).isCertain());
		assertFalse(status(NOW.plusSeconds(6)).isCertain());
		assertEquals("member, no response", StatusTable.of(status(NOW.plusSeconds(6))).rows().get(0).cells().get(0).text());
	}

	@Test
	void anotherStackThanTheDesignsIsSaidOnce() throws IOException {
		String members = Files.readString(Tool.oracle("corpus/samples/corosync-quorumtool/ClusterLabs+pcs-004.txt"));
		answers.values().forEach(a -> a.put(Probe.MEMBERS, new Answer(0, members)));
		assertEquals(1, said(Designs.read("testdata/status/crm_mon.xml")).stream().filter("The cluster runs Pacemaker; the design is for rhcs3"::equals).count());
	}

	private List<String> silentFor(int seconds) {
		Instant then = NOW.minusSeconds(seconds);
		NodeState silent = new NodeState("an-node02", Contact.LOST, Optional.of(Obstacle.SILENT), "no route to host", Facts.of(answers.get("an-node02")), Map.of(Probe.KERNEL, then), Optional.of(then));
		return new ClusterStatus(design, List.of(Recorded.node("an-node01", answers.get("an-node01")), silent), NOW, false).judgements().stream().map(j -> j.concern().id()).toList();
	}

	private List<String> said(String pacemaker) {
		answers.values().forEach(a -> a.put(Probe.SERVICES, new Answer(0, pacemaker)));
		return said();
	}

	/** Hosts may say anything: real output of all programs to each parser, whole and broken. */
	@Test
	void nothingThatAHostSaysIsTooMuch() throws IOException {
		Random random = new Random(1);
		List<Path> samples;
		try (Stream<Path> files = Files.walk(Tool.oracle("corpus/samples"))) {
			samples = files.filter(Files::isRegularFile).filter(f -> !f.toString().contains("syslog")).toList();
		}
		for (Path sample : samples) {
			String text = Files.readString(sample);
			for (int i = 0; i < 5; i++) {
				StringBuilder broken = new StringBuilder(text);
				for (int n = 0; n < 4 * i && broken.length() > 1; n++) {
					broken.setCharAt(random.nextInt(broken.length()), (char) random.nextInt(128));
				}
				String said = broken.toString();
				String kernel = said.lines().map(l -> "/proc/drbd:" + l + "\n/proc/net/bonding/bond0:" + l).collect(Collectors.joining("\n"));
				Map<Probe, Answer> all = Arrays.stream(Probe.values()).collect(Collectors.toMap(p -> p, p -> new Answer(0, p == Probe.KERNEL ? kernel : said)));
				StatusTable.of(new ClusterStatus(design, List.of(Recorded.node("an-node01", all), Recorded.node("an-node02", all)), NOW, false));
			}
		}
		assertTrue(samples.size() > 40);
	}

	@Test
	void aPacemakerGroupIsTheServiceOfTheDesign() {
		PlannedCluster planned = PlannedCluster.of(Designs.effective(Designs.tutorial().replace("stack rhcs3", "stack el9\n service web { start ip 10.20.0.99 }")));
		String running = "<resource id='a' role='Started' active='true'><node name='an-node02.alteeve.com'/></resource>";
		assertEquals(List.of(), concerns(planned, "<group id='web'>" + running + "</group>"));
		assertEquals(List.of(Concern.STOPPED), concerns(planned, "<group id='web'>" + running + "<resource id='b' role='Stopped' target_role='Stopped'/></group>"));
		assertEquals(List.of(Concern.SERVICE_MISSING), concerns(planned, running));
	}

	private List<Concern> concerns(PlannedCluster planned, String resources) {
		String status = Designs.read("testdata/status/crm_mon.xml").replace("<resources>", "<resources>" + resources.replace('\'', '"'));
		answers.values().forEach(a -> a.put(Probe.SERVICES, new Answer(0, status)));
		return new ClusterStatus(planned, status(NOW).nodes(), NOW, false).judgements().stream().map(Judgement::concern).toList();
	}

	@Test
	void aServiceOfRgmanagerIsDownUnlessItIsDisabled() {
		assertEquals(Optional.empty(), status(NOW).outage());
		answers.keySet().forEach(node -> {
			change(node, Probe.SERVICES, "vm1\" state=\"112\" state_str=\"started", "vm1\" state=\"114\" state_str=\"failed");
			change(node, Probe.SERVICES, "vm2\" state=\"112\" state_str=\"started", "vm2\" state=\"119\" state_str=\"disabled");
		});
		assertEquals(Optional.of("Down: vm:vm1."), status(NOW).outage());
	}
}
