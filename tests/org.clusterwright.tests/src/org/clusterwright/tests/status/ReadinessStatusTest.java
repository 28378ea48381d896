package org.clusterwright.tests.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.apply.desk.GridRow;
import org.clusterwright.apply.desk.Headline;
import org.clusterwright.apply.desk.StandbyCells;
import org.clusterwright.apply.operate.PlacedRow;
import org.clusterwright.apply.operate.ResourceList;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.status.Answer;
import org.clusterwright.status.ClientJudge;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.FailoverObstacle;
import org.clusterwright.status.FailoverOutlook;
import org.clusterwright.status.NodeState;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.status.Probe;
import org.clusterwright.status.StatusBrief;
import org.clusterwright.status.StatusCause;
import org.clusterwright.status.WhyText;
import org.clusterwright.status.readers.NodeMask;
import org.clusterwright.status.readiness.ClusterReadiness;
import org.clusterwright.status.readiness.NodeReadiness;
import org.clusterwright.status.readiness.Readiness;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What status makes of the recorded answers of real nodes. */
class ReadinessStatusTest {
	private static final String FAULTY = recorded("faulty-shop2.txt");
	private static final String FAILED = "served web 1768046400 fails same\n";
	private static final PlannedCluster SHOP = PlannedCluster.of(Designs.effective(recorded("shop.cluster")));

	private static String recorded(String name) {
		return Designs.read("testdata/readiness/recorded/" + name);
	}

	private static NodeState node(String name) {
		return node(name, UnaryOperator.identity());
	}

	private static NodeState node(String name, UnaryOperator<String> editCib) {
		return node(name, editCib, "");
	}

	private static NodeState node(String name, UnaryOperator<String> editCib, String served) {
		Map<Probe, Answer> said = new EnumMap<>(Probe.class);
		Stream.of(Probe.values()).forEach(probe -> said.put(probe, new Answer(0, "")));
		said.put(Probe.APPLY, new Answer(0, served));
		said.put(Probe.MEMBERS, new Answer(0, recorded("members-" + name + ".txt")));
		said.put(Probe.SERVICES, new Answer(0, recorded("services-shop1.txt")));
		said.put(Probe.FAILOVER, new Answer(0, editCib.apply(recorded("failover-" + name + ".txt"))));
		return Recorded.node(name, said);
	}

	private static ClusterStatus status(String standby) {
		return status(standby, "");
	}

	private static ClusterStatus status(String standby, String served) {
		List<NodeState> nodes = List.of(node("shop1"), node("shop2", UnaryOperator.identity(), served));
		Instant now = nodes.getFirst().begun().orElseThrow();
		return ClusterStatus.of(SHOP, nodes, now, false, false, new ClusterReadiness(now, Map.of("shop1",
				NodeReadiness.read(recorded("healthy-shop1.txt"), new NodeMask()), "shop2",
				NodeReadiness.read(standby, new NodeMask()))));
	}

	private static String notes(ClusterStatus status) {
		assertEquals(FailoverOutlook.Reply.YES, status.failover().reply(), status.failover().toString());
		return String.join("\n", status.failover().notes()).replaceAll("\\d\\d:\\d\\d", "TIME");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			1768046400 answers same    | web last answered on shop2 on 2026-01-1\\d[.;]
			1768046400 answers changed | web last answered on shop2 on 2026-01-1\\d, and the configuration has changed
			1768046400 fails changed   | Not tried on shop2 since it has failed there: web.
			1768046400 unchecked same  | web ran, unchecked by any client, on shop2 on 2026-01-1\\d[.;]
			17680                      | Clients: [^;]* never tried on shop2. To try that now, run a drill
			""")
	void theLastClientOfTheStandbyIsTold(String record, String words) {
		String notes = notes(status(recorded("healthy-shop2.txt"), "served web " + record + "\n"));
		assertTrue(Pattern.compile(words).matcher(notes).find(), notes);
	}

	@Test
	void aFailureOnAStandbyIsANoUntilThatNodeHasChanged() {
		ClusterStatus status = status(recorded("healthy-shop2.txt"), FAILED);
		assertEquals(Map.of("shop1", FailoverOutlook.Reply.NO, "shop2", FailoverOutlook.Reply.YES),
				status.failover().nodes());
		assertEquals(FailoverOutlook.Reply.NO, status.expectedFailover());
		assertTrue(status.causes().getFirst().says().contains("web would stay down: it did not answer on shop2"));
		assertTrue(notes(status(with("changed|web"), FAILED)).contains("web did not answer on shop2"));
	}

	@Test
	void aChangeEndsNoFailureOfWhichTheCauseIsStillWarnedOf() {
		assertEquals(FailoverOutlook.Reply.NO, status(with("finding|apache|lacks|firewall|it closes port 80"),
				FAILED.replace("same", "changed")).failover().reply());
	}

	@Test
	void aFailureWhileAnotherNodeWasOutIsANoForThatNode() {
		String failed = FAILED.replace("served web ", "served web@shop2 ");
		assertEquals(Map.of("shop1", FailoverOutlook.Reply.YES, "shop2", FailoverOutlook.Reply.NO),
				status(recorded("healthy-shop2.txt"), failed).failover().nodes());
		assertEquals(FailoverOutlook.Reply.YES,
				status(recorded("healthy-shop2.txt"), failed.replace("same", "changed")).failover().reply());
	}

	private static ClusterStatus asked(String state, String served) {
		List<NodeState> nodes = List.of(node("shop1", UnaryOperator.identity(), served), node("shop2"));
		Instant now = nodes.getFirst().begun().orElseThrow();
		String row = "readiness\tclients\tweb\t" + state + "\tits own words\n";
		return ClusterStatus.of(SHOP, nodes, now, false, false, new ClusterReadiness(now,
				Map.of("shop1", NodeReadiness.read(row + recorded("healthy-shop1.txt"), new NodeMask()), "shop2",
						NodeReadiness.read(recorded("healthy-shop2.txt"), new NodeMask()))));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			answers   | false | YES     |               | Would fail over, but not after a power loss
			answers   | true  | YES     |               | Would fail over, but not after a power loss
			unchecked | false | YES     |               | Would fail over, but not after a power loss
			unchecked | true  | NO      | unserved      | web is down
			partly    | false | UNKNOWN | port-unserved | Services run, but a port does not answer
			unreached | true  | UNKNOWN | unreached     | Services run, but a port does not answer
			filtered  | true  | UNKNOWN | filtered      | Services run, but failover is uncertain
			partly    | true  | NO      | unserved      | web is down
			starting  | false | UNKNOWN | unserved-yet  | web does not answer yet
			starting  | true  | NO      | unserved      | web is down
			unserved  | false | NO      | unserved      | web is down
			""")
	void theAnswerToAClientComesFirst(String state, boolean hasFailed, FailoverOutlook.Reply reply, String code,
			String headline) {
		ClusterStatus status = asked(state, hasFailed ? FAILED : "");
		assertEquals(reply, status.failover().reply());
		assertEquals(Stream.ofNullable(code).toList(), status.causes().stream()
				.filter(cause -> cause.severity() != Severity.INFO).map(StatusCause::code).toList());
		assertEquals(headline, new Headline().of(status, status.time()).text());
		assertEquals(reply == FailoverOutlook.Reply.NO, status.worst().orElse(Severity.INFO) == Severity.ERROR);
		assertEquals(reply == FailoverOutlook.Reply.NO ? "Down: web." : "", status.outage().orElse(""));
	}

	@ParameterizedTest
	@CsvSource({ "same design, the design's check-command", "changed local, your check" })
	void anOpenPortDoesNotEndTheFailureOfAnOwnCheck(String record, String title) {
		ClusterStatus status = asked("answers", FAILED.replace("same", record));
		assertEquals(FailoverOutlook.Reply.UNKNOWN, status.failover().reply());
		assertEquals("unconfirmed", status.causes().getFirst().code());
		assertEquals(title, new ClientJudge(status).asked().getFirst().answer().words());
	}

	@Test
	void onlyAClusterOfOneNodeIsNotExpectedToFailOver() {
		PlannedCluster single = new PlannedCluster(SHOP.name(), SHOP.stack(), SHOP.manager(), SHOP.version(),
				SHOP.token(), SHOP.nodes().subList(0, 1), List.of(), SHOP.services());
		Map<Probe, Answer> said = new EnumMap<>(Probe.class);
		Stream.of(Probe.values()).forEach(probe -> said.put(probe, new Answer(0, "")));
		said.put(Probe.MEMBERS, new Answer(0,
				recorded("members-shop1.txt").replaceAll("(?m)^.*shop2.*\\n", "").replaceAll("(?m) 2$", " 1")));
		said.put(Probe.SERVICES, new Answer(0, recorded("services-shop1.txt")));
		NodeState node = Recorded.node("shop1", said);
		ClusterStatus alone = new ClusterStatus(single, List.of(node), node.begun().orElseThrow(), false);
		assertEquals(List.of(FailoverObstacle.LAST_NODE),
				alone.failover().reasons().stream().map(FailoverOutlook.Reason::obstacle).toList());
		assertEquals(FailoverOutlook.Reply.YES, alone.expectedFailover());
		assertEquals(FailoverOutlook.Reply.NO, Recorded.status("3-moved", "an-node02").expectedFailover());
	}

	@Test
	void theAnswerOfANodeThatTheServiceHasLeftDoesNotCount() {
		assertEquals(List.of(), status(with("clients|web|unserved|its own words")).down());
	}

	@Test
	void aServiceWhoseMonitorIsOffIsNotKnownToRun() {
		assertEquals(List.of(), status(FAULTY).notKnownToRun());
		UnaryOperator<String> disable = cib -> cib.replaceAll("<op (?=[^>]*id=\"haproxy-)", "$0enabled=\"false\" ");
		List<NodeState> nodes = List.of(node("shop1", disable), node("shop2", disable));
		assertEquals("Not known to run: proxy. No monitor watches haproxy.",
				new ClusterStatus(SHOP, nodes, nodes.getFirst().begun().orElseThrow(), false).doubt().orElseThrow());
	}

	@Test
	void aYesStatesItsEvidence() {
		assertEquals(List.of("Checked on shop1 and shop2 at TIME: programs, files, servers' own tests, ports and disk "
				+ "space.", "Not checked: the settings of queue and orders; a real start.",
				"Fence devices: bmc1 and bmc2 answered at TIME. No fencing is on record for shop1 and shop2.",
				"Clients: web, proxy, pg, app, cache, static and 1 more never tried on shop2. To try that now, run "
						+ "a drill."),
				notes(status(recorded("healthy-shop2.txt"))).lines().skip(1).toList());
	}

	@Test
	void aNodeThatIsNotReadyChangesTheAnswerButIsNoError() {
		ClusterStatus status = status(FAULTY);
		assertEquals(Map.of("shop1", FailoverOutlook.Reply.NO, "shop2", FailoverOutlook.Reply.YES),
				status.failover().nodes());
		assertEquals(List.of("shop2 is not ready to start haproxy [If shop1 dies, proxy would stay down]",
				"shop2 cannot use the fence device bmc1 [If shop1 dies, recovery hangs]"),
				status.causes().stream().map(cause -> cause.says() + " " + cause.effects()).toList());
		assertEquals(StatusBrief.Grade.WARNING, StatusBrief.of(status).grade());
		assertTrue(WhyText.notReady(status, "proxy").getFirst().contains("/etc/haproxy/shop.pem"));
	}

	@Test
	void aSilentFenceDeviceGivesNoYes() {
		ClusterStatus status = status(FAULTY.replace("not-ready\tlogin", "silent\tlogin")
				.replaceAll("not-(ready|checked)", "differs"));
		assertEquals(List.of(FailoverObstacle.FENCE_DEVICE_SILENT),
				status.failover().reasons().stream().map(FailoverOutlook.Reason::obstacle).toList());
		assertFalse(status.isPartlyUnread());
	}

	@Test
	void anAnswerThatIsCutShortIsNeverReady() {
		for (int end = 0; end < FAULTY.strip().length(); end++) {
			assertEquals(Readiness.State.NOT_CHECKED,
					NodeReadiness.read(FAULTY.substring(0, end), new NodeMask()).of("proxy").orElseThrow().state());
		}
		assertEquals(FailoverOutlook.Reply.UNKNOWN, status("").failover().reply());
	}

	private static String with(String rows) {
		return recorded("healthy-shop2.txt").replace("readiness\tend",
				rows.replace("|", "\t").replaceAll("(?m)^", "readiness\t") + "\nreadiness\tend");
	}

	@ParameterizedTest
	@CsvSource(delimiter = ';', textBlock = """
			finding|orders|silent|unit|W ; UNKNOWN ; WARNING ; failover is uncertain ;
			finding|orders|lacks|a|W ; YES ; WARNING ; a standby lacks something ; But shop2 lacks something for orders.
			machine|lacks|settings|W ; YES ; WARNING ; a standby lacks something ; But shop2 lacks something that the
			finding|haproxy|expires|a|W ; YES ; WARNING ; a certificate needs renewal ; But on shop2, its own words.
			finding||not-ready|firewall|W ; YES ; WARNING ; a reboot may fail ; But shop2 is not ready for a reboot.
			finding|orders|unasked|a|W ; YES ; INFO ; not after a power loss ; Not fully checked on shop2: orders.
			finding|orders|differs|a|W ; YES ; INFO ; not after a power loss ; shop2 differs from the active node for
			""")
	void eachGapHasItsWeight(String row, FailoverOutlook.Reply reply, Severity severity, String exception,
			String firstLine) {
		ClusterStatus status = status(with(row.replace("W", "its own words")));
		assertEquals(reply, status.failover().reply());
		assertEquals(List.of(severity), status.causes().stream().map(StatusCause::severity).toList());
		StatusCause cause = status.causes().getFirst();
		assertTrue((severity == Severity.INFO ? cause.toString() : cause.summary()).contains("its own words"));
		assertTrue(new Headline().of(status, status.time()).text().endsWith(", but " + exception));
		assertFalse(status.isPartlyUnread());
		if (reply == FailoverOutlook.Reply.YES) {
			assertTrue(status.failover().notes().getFirst().startsWith(firstLine), status.failover().toString());
			assertEquals(severity == Severity.WARNING ? 1 : 0, status.failover().gaps().size());
		}
	}

	@Test
	void theDifferencesOfANodeAreOneNote() {
		List<StatusCause> causes = status(with("finding|orders|differs|a|one\nmachine|differs|b|two")).causes();
		assertEquals(List.of(List.of("orders: one", "two")), causes.stream().map(StatusCause::effects).toList());
	}

	@Test
	void beforeTheFirstCheckHasEndedTheAnswerIsUnknown() {
		List<NodeState> nodes = List.of(node("shop1"), node("shop2"));
		assertEquals(FailoverOutlook.Reply.UNKNOWN, ClusterStatus.of(SHOP, nodes,
				nodes.getFirst().begun().orElseThrow(), false, false, ClusterReadiness.NONE).failover().reply());
	}

	@Test
	void aDeadUnitIsDownWhereTheClusterListsItAsRunning() {
		String dead = "readiness\tdead\torders\torders.service is failed\n";
		assertEquals(List.of(), status(dead + recorded("healthy-shop2.txt")).down());
		List<NodeState> nodes = List.of(node("shop1"), node("shop2"));
		Instant now = nodes.getFirst().begun().orElseThrow();
		ClusterStatus status = ClusterStatus.of(SHOP, nodes, now, false, false, new ClusterReadiness(now,
				Map.of("shop1", NodeReadiness.read(dead + recorded("healthy-shop1.txt"), new NodeMask()))));
		assertEquals("app is down", new Headline().of(status, now).text());
		assertEquals("orders is dead on shop1, although the cluster lists it as running. Found there: orders.service "
				+ "is failed.", status.causes().getFirst().summary());
		assertEquals(Severity.ERROR, status.causes().getFirst().severity());
	}

	@Test
	void theStandbysEmptyCellsShowTheAnswerWithItsAge() {
		ClusterStatus status = status(FAULTY);
		ResourceList list = ResourceList.of(Map.of("monitor", recorded("services-shop1.txt")), SHOP).orElseThrow();
		List<GridRow> rows = StandbyCells.at(status.time().plusSeconds(130), status)
				.fill(GridRow.of(PlacedRow.of(list, SHOP)));
		Map<String, Map<String, GridRow.Cell>> cells = new HashMap<>();
		rows.forEach(row -> cells.put(row.placed().name(), row.cells()));
		assertEquals("\u25b2 not ready, 2 min ago", cells.get("proxy").get("shop2").text());
		assertEquals("ready, 2 min ago", cells.get("web").get("shop2").text());
		assertEquals("\u2714 running", cells.get("web").get("shop1").text());
	}
}
