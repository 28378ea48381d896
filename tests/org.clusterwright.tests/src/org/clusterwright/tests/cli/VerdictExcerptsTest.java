package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The answer that a user reads, for each excerpt in testdata/verdicts. */
class VerdictExcerptsTest {
	@TempDir
	Path directory;

	static Stream<Named<String>> excerpts() {
		return Stream.of(Designs.read("testdata/verdicts/excerpts.txt").split("\n= ")).skip(1)
				.map(text -> text.split("\n", 2)).map(parts -> Named.of(parts[0], parts[1]));
	}

	/** Without the events below it. */
	private static String answer(List<String> arguments) {
		CommandLine run = CommandLine.run(Stream.concat(Stream.of("logs", "--events"), arguments.stream())
				.toArray(String[]::new));
		assertEquals(0, run.exit(), run.err());
		return run.out().split("\n\n(?:\\w+ [0-9]+ \\S+  \\S+  |Other errors)")[0];
	}

	@ParameterizedTest
	@MethodSource("excerpts")
	void theAnswerSaysWhatItMust(String excerpt) throws IOException {
		List<String> files = new ArrayList<>();
		for (String file : ("messages\n" + excerpt.replaceAll("(?m)^(?:[-+] |\\?).*\n", "")).split("(?m)^@ ")) {
			String[] parts = file.replaceAll("(?m)^[0-9]{2}:[0-9]{2} ", "Mar  3 10:$0").split("\n", 2);
			files.add(Files.writeString(directory.resolve(parts[0]), parts[1]).toString());
		}
		String answer = answer(files).replaceAll("\\s+", " ");
		int at = 0;
		for (String line : excerpt.lines().toList()) {
			at = line.startsWith("+ ") ? answer.indexOf(line.substring(2), at) : at;
			assertFalse(at < 0 || line.startsWith("- ") && answer.contains(line.substring(2)), line + " in " + answer);
			if (line.startsWith("?")) {
				assertEquals(line.substring(1).strip(), nodes(files), answer);
			}
		}
	}

	private static String nodes(List<String> files) {
		String json = CommandLine.run(Stream.concat(Stream.of("logs", "--events", "--json"), files.stream())
				.toArray(String[]::new)).out();
		return json.replaceFirst("(?s).*\"nodes\":\\{(.*?)}.*", "$1").replace("\"", "").replace(':', '=')
				.replace(',', ' ');
	}

	@Test
	void aNightOfFaultsFitsOneScreen() {
		String folder = Designs.root().resolve("testdata/incidents/one-night").toString();
		String answer = answer(List.of(folder));
		assertTrue(answer.lines().count() <= 45, answer);
		assertTrue(answer.lines().toList().get(2).contains("18:40:24  apache2 could not stop"), answer);
		// Apache's check and its restart fail alike, and count as one.
		assertEquals(12, answer(List.of(folder, "--all")).lines().filter(line -> line.startsWith("  To do:")).count());
	}

	@Test
	void aFileOfNoUseIsNamedAndTheRestIsJudged() throws IOException {
		CommandLine run = CommandLine.run("logs", "--events", Files.writeString(directory.resolve("notes"), "hello\n")
				.toString(), Designs.root().resolve("testdata/incidents/stall").toString());
		assertEquals(2, run.exit());
		assertTrue(run.err().contains("notes is not a log") && run.out().contains("node2 stalled"), run.toString());
	}

	@Test
	void aDesignNamesTheServiceThatCameBack() {
		Path machines = Designs.root().resolve("testdata/machines");
		String answer = answer(List.of(machines + "/recorded/nfs-debian12/hang/node2.log", "--design",
				machines + "/nfs.cluster"));
		assertTrue(answer.contains("files was back after 42 s"), answer);
	}

	@Test
	void aRepeatedEventTakesOneLine() throws IOException {
		Path log = Files.writeString(directory.resolve("messages"), IntStream.range(10, 50).mapToObj(minute -> "Mar  3 "
				+ "10:" + minute + ":00 n1 crmd[7]: notice: High CPU load detected: " + minute % 13 + ".5\n")
				.collect(Collectors.joining()));
		assertEquals(List.of("Mar 3 10:10:00  n1  High load on n1: 10.5 (40 times until Mar 3 10:49:00, up to 12.5)"),
				CommandLine.run("logs", "--events", log.toString()).out().lines()
						.filter(line -> line.contains("High load")).toList());
	}

	/** From a practice cluster: node2 crashes, and later node1 is fenced on request. A PDU's device moves each time. */
	@Test
	void theStepsHaveTheVerdictsServicesAndTimes() {
		String log = Designs.root().resolve("testdata/logs/crash-and-delayed-fence.log").toString();
		String answer = CommandLine.run("logs", "--events", "--all", log, "--design",
				Designs.root().resolve("examples/guests.cluster").toString()).out();
		for (String passage : List.of("vm2 was back after 9 s; node2 rejoined after 26 s",
				"08:02:42 → fencing took 5 s, 9 s after the loss → vm2 on node1 after 9 s → back after 26 s",
				"vm2 and vm1 were back 10 s after the fence delay of 15 s",
				"vm1 on node2 10 s after the fence delay of 15 s → back")) {
			assertTrue(answer.contains(passage), passage + " in " + answer);
		}
	}

	@Test
	void theSummarySaysWhoMissedANodeThatWasWell() throws IOException {
		Path log = Files.writeString(directory.resolve("messages"), """
				Mar  3 10:01:03 a corosync[9]:   [TOTEM ] A processor failed, forming new configuration.
				Mar  3 10:01:07 a pacemaker-controld[7]:  notice: Node b state is now lost
				Mar  3 10:01:07 a pacemaker-controld[7]:  notice: Node c state is now lost
				Mar  3 10:01:07 a corosync[9]:   [QUORUM] This node is within the non-primary component and will NOT \
				provide any services.
				""");
		String out = CommandLine.run("logs", "--events", log.toString()).out();
		assertTrue(out.contains("c lost Mar 3 10:01:03\n"), "it may have died: " + out);
		Path ofC = Files.writeString(directory.resolve("c.log"),
				"Mar  3 10:01:07 c corosync[9]:   [QUORUM] Members[2]: 2 3\n");
		out = CommandLine.run("logs", "--events", log.toString(), ofC.toString()).out();
		assertTrue(out.contains("c lost Mar 3 10:01:03, but only to a node that was cut off"), out);
	}

	@Test
	void aStatusOfLastYearIsNotMovedPastThePresent() throws IOException {
		LocalDateTime now = LocalDateTime.now();
		Path log = Files.writeString(directory.resolve("messages"), DateTimeFormatter
				.ofPattern("MMM ppd HH:mm:ss", Locale.US).format(now.minusHours(1))
				+ " a pacemaker-controld[7]:  notice: Result of start operation for ip on a: error\n");
		Path status = Files.writeString(directory.resolve("status"), "Current DC: a (version 2.1.7) - partition with "
				+ "quorum\nLast updated: " + DateTimeFormatter.ofPattern("EEE MMM d HH:mm:ss uuuu", Locale.US)
						.format(now.plusHours(3).minusYears(1))
				+ "\nOnline: [ a b ]\nip (ocf:heartbeat:IPaddr2): Started a\n");
		String answer = answer(List.of(log.toString(), status.toString()));
		assertTrue(answer.contains("Still wrong"), answer);
	}

	@Test
	void theLinesOfFirstErrorsAndMovesHaveNoPasswords() throws IOException {
		String log = Files.writeString(directory.resolve("messages"), """
				00:05 a pacemaker-schedulerd[6]:  notice: Actions: Move  ip  ( a -> b )  due to password=Hunter2v
				00:06 a pacemaker-controld[7]:  notice: Result of stop operation for ip on a: ok (password=Hunter2w)
				00:09 b pacemaker-controld[7]:  notice: Result of start operation for ip on b: ok (password=Hunter2w)
				03:35 a iscsid[3]: error: login failed with password=Hunter2x
				03:36 a kernel: CIFS: VFS: error mount options user=x,password=Hunter2y failed
				03:37 a multipathd[3]: error: failed fence_ipmilan -a h -p Hunter2z
				05:35 a kernel: blk_update_request: I/O error, dev sdb, sector 8 op 0x1:(WRITE) flags 0x0
				""".replaceAll("(?m)^(?=.)", "Mar  3 10:")).toString();
		Path page = directory.resolve("case.html");
		CommandLine.run("support", log, "-o", page.toString());
		for (String out : List.of(CommandLine.run("logs", "--events", "--all", log).out(),
				CommandLine.run("logs", "--events", "--json", log).out(), Files.readString(page))) {
			assertTrue(out.contains("login failed with password=*****") && out.contains("from a to b"), out);
			assertFalse(out.contains("Hunter2"), out);
		}
	}

	@Test
	void jsonHasEachMove() {
		String json = CommandLine.run("logs", "--events", "--json",
				Designs.root().resolve("testdata/incidents/healthy-restart").toString()).out();
		assertTrue(json.contains("\"resources\":[\"db\"],\"from\":\"node1\",\"to\":\"node2\",\"seconds\":32"), json);
	}

	@Test
	void jsonCountsWhatAStatusLeavesOpen() throws IOException {
		Path status = Files.writeString(directory.resolve("status"), "3 resource instances configured\n"
				+ "Online: [ a b ]\nip (ocf:heartbeat:IPaddr2): Started a\nmq (systemd:mq): Dozing\n");
		String json = CommandLine.run("logs", "--events", "--json", status.toString()).out();
		assertTrue(json.contains("\"unreadStatusLines\":1,\"unlistedInstances\":2"), json);
	}
}
