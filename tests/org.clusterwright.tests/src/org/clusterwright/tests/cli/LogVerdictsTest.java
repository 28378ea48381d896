package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The first verdict must name the cause, and a healthy cluster must get none. */
class LogVerdictsTest {
	private static final String LOSS = """
			Mar  3 10:15:07 n1 corosync[9]:   [TOTEM ] A processor failed, forming new configuration.
			Mar  3 10:15:11 n1 pacemaker-controld[7]:  notice: Node n2 state is now lost
			Mar  3 10:15:12 n1 pacemaker-fenced[5]:  notice: Requesting peer fencing (reboot) targeting n2
			Mar  3 10:15:19 n1 pacemaker-fenced[5]:  notice: Operation 'reboot' targeting n2 by n1 for crmd.7@n1: OK
			""";

	@TempDir
	Path directory;

	private static List<JsonObject> objects(String field, String... sources) {
		CommandLine run = CommandLine.run(Stream.concat(Stream.of("logs", "--events", "--json"), Stream.of(sources))
				.toArray(String[]::new));
		assertEquals(0, run.exit(), run.err());
		return run.out().lines().map(line -> JsonParser.parseString(line).getAsJsonObject())
				.filter(object -> object.has(field)).toList();
	}

	private String file(String text, Charset charset) throws IOException {
		return Files.writeString(directory.resolve("messages"), text, charset).toString();
	}

	private List<String> values(String field, String text) throws IOException {
		return objects(field, file(text, StandardCharsets.UTF_8)).stream().map(object -> object.get(field)
				.getAsString()).toList();
	}

	/** These were recorded on virtual machines and practice clusters, so their causes are known. */
	@ParameterizedTest
	@CsvSource({ "machines/recorded/nfs-debian12/move,", "machines/recorded/nfs-debian12/standby,",
			"machines/recorded/tutorial-debian12/move,", "machines/recorded/postgresql-debian13/move,",
			"machines/recorded/nfs-debian12/hang, node-died", "machines/recorded/nfs-debian12/unplug, node-died",
			"machines/recorded/tutorial-debian12/hang, node-died",
			"machines/recorded/postgresql-debian13/hang, node-died", "machines/recorded/nfs-debian12/switch, link",
			"machines/recorded/nfs-debian12/cut-replication, link",
			"machines/recorded/postgresql-debian13/cut-replication, link",
			"machines/recorded/tutorial-debian12/cut-replication, replication",
			"prove/recorded/no-delay-Q1, fence-race", "prove/recorded/sound-Q1, network",
			"prove/recorded/one-switch-N1a, fencing-failed", "incidents/healthy-move,", "incidents/healthy-restart,",
			"incidents/start-failed, start-failed", "incidents/monitor-failed, monitor-failed",
			"incidents/promote-failed, promote-failed", "incidents/migrate-failed, migrate-failed",
			"incidents/stop-failed, stop-failed", "incidents/stop-timeout, stop-failed", "incidents/stall, stall",
			"incidents/wrong-password, fencing-failed", "incidents/wrong-host-list, no-fence-device" })
	void theFirstVerdictNamesTheCause(String folder, String kind) throws IOException {
		try (Stream<Path> files = Files.list(Designs.root().resolve("testdata").resolve(folder))) {
			List<JsonObject> verdicts = objects("verdict", files.map(Path::toString)
					.filter(name -> name.matches(".*node[0-9]+\\.log")).toArray(String[]::new));
			assertEquals(Optional.ofNullable(kind), verdicts.stream().findFirst().map(v -> v.get("kind").getAsString()),
					verdicts.toString());
		}
	}

	@Test
	void aFencingDoesNotEndTheWaitOfALockManagerThatCannotLearnOfIt() {
		String folder = Designs.root().resolve("testdata/incidents/dlm-no-library").toString();
		String verdict = objects("verdict", folder).getLast().toString();
		assertTrue(verdict.contains("libstonithd.so.26") && verdict.contains("do not show that it ended"), verdict);
	}

	/** Nine faults within a quarter of an hour, on one practice cluster. */
	@Test
	void oneIncidentDoesNotExplainTheNext() {
		String folder = Designs.root().resolve("testdata/incidents/one-night").toString();
		assertEquals(List.of("monitor-failed", "start-failed", "node-died", "fencing-failed", "monitor-failed",
				"start-failed", "connectivity", "network", "daemon-died", "start-failed", "monitor-failed",
				"daemon-died", "stop-failed"),
				objects("verdict", folder).stream().map(verdict -> verdict.get("kind").getAsString()).toList());
		assertEquals(List.of("apache2 could not stop on node2, so node2 was fenced."), objects("verdict", folder,
				"--since", "2026-12-26 18:40:06").stream().map(verdict -> verdict.get("verdict").getAsString())
				.toList());
	}

	@Test
	void aFirstStartIsNoIncidentAndAStallThatEndsBeforeItsFencingIsOne() {
		assertEquals(List.of("node-died", "monitor-failed", "requested", "stall"),
				objects("verdict", Designs.root().resolve("testdata/incidents/four-faults").toString()).stream()
						.map(verdict -> verdict.get("kind").getAsString()).toList());
	}

	@Test
	void aFailedUnitIsQuoted() throws IOException {
		String own = "Mar  3 10:15:06 n1 haproxy[4]: [ALERT]    (4) : config : Proxy 'a': unable to find required "
				+ "default_backend: 'x'.\n";
		String rest = """
				Mar  3 10:15:06 n1 cron[3]: error of another program
				Mar  3 10:15:06 n1 systemd[1]: haproxy.service: Control process exited, code=exited, status=1/FAILURE
				Mar  3 10:15:06 n1 systemd[1]: haproxy.service: Failed with result 'exit-code'.
				Mar  3 10:15:08 n1 pacemaker-controld[7]:  notice: Result of start operation for lb on n1: \
				error (failed)
				""";
		assertTrue(values("cause", own + rest).getFirst().endsWith("required default_backend: 'x'."));
		assertTrue(values("cause", rest).getFirst().endsWith("exited, code=exited, status=1/FAILURE"));
		assertTrue(values("cause", (own + rest).replace("06 n1", "06 n2")).getFirst().endsWith("show why."));
	}

	@Test
	void aFailedStopExplainsTheFencingAndComesFirst() throws IOException {
		String out = CommandLine.run("logs", "--events", file("""
				Mar  3 10:15:01 n2 Filesystem(db)[9]: ERROR: Couldn't unmount /srv/db, giving up!
				Mar  3 10:15:01 n2 pacemaker-controld[7]:  notice: Result of stop operation for db on n2: error | rc=1
				Mar  3 10:15:02 n1 pacemaker-schedulerd[6]:  warning: Cluster node n2 will be fenced: db failed there
				""" + LOSS.substring(LOSS.indexOf("Mar  3 10:15:12")), StandardCharsets.UTF_8)).out();
		assertTrue(out.startsWith("The logs end at Mar 3 10:15:19.\nStill wrong\n"
				+ "Mar 3 10:15:01  db could not stop on n2, so n2 was fenced. [cause shown]\n"
				+ "  Cause:     The agent says: Couldn't unmount /srv/db, giving up!\n    | Mar  3 10:15:01 n2 File"),
				out);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			unknown       | cron[1]: nothing
			stall         | corosync[3]: [MAIN  ] Corosync main process was not scheduled (@17) for 9000.1 ms
			watchdog      | sbd[3]:  warning: inquisitor_child: Servant /dev/sdc is outdated (age: 4)
			out-of-memory | kernel: Out of memory: Killed process 3 (corosync) total-vm:1kB
			network       | corosync[3]:   [TOTEM ] A processor failed, forming new configuration.
			""")
	void theLostNodesOwnLogDecides(String kind, String line) throws IOException {
		assertEquals(List.of(kind), values("kind", "Mar  3 10:15:05 " + (kind.equals("unknown") ? "n1 " : "n2 ") + line
				+ "\n" + LOSS));
	}

	@Test
	void threeFencingsInAnHourAreALoop() throws IOException {
		assertTrue(values("kind", LOSS + LOSS.replace("10:15", "10:22") + LOSS.replace("10:15", "10:29"))
				.contains("fence-loop"));
	}

	@Test
	void whatWorkedIsNoProblemInAnyVersion() throws IOException {
		String log = Stream.of("start:ok", "start:OK", "start:0 (ok)", "stop:OK", "monitor:Promoted", "monitor:master",
				"monitor:promoted | graph action", "monitor:Cancelled", "probe:Not running", "probe:7 (not running)",
				"migrate_to:ok").map(each -> "Mar  3 10:15:01 n1 pacemaker-controld[7]:  notice: Result of "
						+ each.replace(":", " operation for db on n1: ") + "\n").collect(Collectors.joining())
				+ LOSS.substring(LOSS.indexOf("Mar  3 10:15:12")).replace("reboot", "on");
		assertEquals(List.of(), values("verdict", log));
		assertEquals(List.of("service-started", "unfenced"), values("event", log));
		assertEquals(List.of("monitor-failed"), values("kind", log.replace("promoted |", "promoted (failed) |")));
	}

	@Test
	void errorsThatNoRuleExplainsAreCounted() throws IOException {
		String line = "Mar  3 10:15:01 n1 pacemaker-based[4]:  error: Could not write file 17\n";
		String log = line + line.replace("17", "18") + line.replace("pacemaker-based", "cupsd");
		assertEquals(List.of("2"), values("count", log));
		assertTrue(CommandLine.run("logs", "--events", file(log, StandardCharsets.UTF_8)).out()
				.contains("2 x from Mar 3 10:15:01 on n1  pacemaker-based: Could not write file 17"));
	}

	static Stream<List<String>> forms() {
		return Stream.of(List.of("(?m)^", "    "), List.of("(?m)^", "> "), List.of("(?m)^", "/var/log/messages-1:17:"),
				List.of("(?m)^Mar", "Mär"), List.of("(?m)^Mar  3", "mars 03"), List.of("\n", "\r\n"),
				List.of("\n", "\r"), List.of("processor ", "processor\u00a0"),
				List.of("(?m)\\]: (.*)$", "]: \u001b[0;1;31m$1\u001b[0m"), List.of("^", "\ufeff"),
				List.of("(?m)^Mar  3 (\\S+)", "Mon 2025-03-03 $1 CET"), List.of("(?m)^Mar  3 10:15:(..)",
				"17409969$1.25"),
				List.of("(?m)^Mar  3 10:15:(..)", "[  1$1.250000]"), List.of("(?m)^Mar  3 \\S+ ", ""),
				List.of("(?m)^Mar  3 \\S+ n1 \\S+ +", ""), List.of("Mar  3 10:15:11", "\0\0\0\0$0"),
				List.of("Mar  3 10:15:11", "Mar  3 10:15:09 n1 cron[1]: ha" + "\0".repeat(70_000) + "$0"));
	}

	@ParameterizedTest(name = "{index}")
	@MethodSource("forms")
	void aLogGivesTheSameEventsHoweverItWasSaved(List<String> form) throws IOException {
		List<String> expected = List.of("peer-silent", "node-lost", "fencing", "fenced");
		String text = LOSS.replaceAll(form.get(0), form.get(1));
		assertEquals(expected, values("event", text));
		assertEquals(4, CommandLine.with(Map.of(), text, "logs", "-", "--events", "--json").out().lines()
				.filter(line -> line.contains("\"means\"")).count());
	}

	@Test
	void utf16AndDmesgAreRead() throws IOException {
		for (Charset charset : List.of(StandardCharsets.UTF_16, StandardCharsets.UTF_16LE)) {
			assertEquals(4, objects("event", file(LOSS, charset)).size());
		}
		for (String stamp : List.of("[ 8113.250123]", "[Mon Mar  3 10:15:07 2025]")) {
			assertEquals(List.of("split-brain"), values("kind",
					stamp + " drbd r0/0 drbd1 n2: Split-Brain detected but unresolved, dropping connection!\n"));
		}
	}

	/** A practice cluster's survivor: its peer's BMC died, and then the peer crashed. */
	@Test
	void whatWaitsForFencingIsDown() {
		String log = Designs.root().resolve("testdata/incidents/dead-bmc/node2.log").toString();
		assertEquals(Set.of("drbd-web", "web_fs", "ip-192.168.10.50", "apache2"), objects("down", log).getFirst()
				.getAsJsonArray("down").asList().stream().map(id -> id.getAsString()).collect(Collectors.toSet()));
		assertEquals(List.of(true), objects("verdict", log).stream()
				.filter(verdict -> verdict.get("kind").getAsString().endsWith("-failed"))
				.map(verdict -> verdict.get("advice").getAsString().contains("check-fencing")).distinct().toList());
	}
}
