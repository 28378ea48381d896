package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import org.clusterwright.status.logs.EventRules;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogsTest {
	/** The tutorial's four fence tests, as its two nodes logged them. */
	private static final String NODE_1 = """
			Sep 15 15:26:19 an-node01 corosync[2223]:   [TOTEM ] A processor failed, forming new configuration.
			Sep 15 15:26:21 an-node01 corosync[2223]:   [QUORUM] Members[1]: 1
			Sep 15 15:26:21 an-node01 fenced[2280]: fencing node an-node02.alteeve.com
			Sep 15 15:26:21 an-node01 kernel: dlm: closing connection to node 2
			Sep 15 15:26:36 an-node01 fenced[2280]: fence an-node02.alteeve.com success
			Sep 15 15:36:32 an-node01 fenced[2280]: fencing node an-node02.alteeve.com
			Sep 15 15:36:55 an-node01 fenced[2280]: fence an-node02.alteeve.com dev 0.0 agent fence_ipmilan result: error from agent
			Sep 15 15:36:55 an-node01 fenced[2280]: fence an-node02.alteeve.com success
			""";
	private static final String NODE_2 = """
			Sep 15 16:08:19 an-node02 fenced[12403]: fencing node an-node01.alteeve.com
			Sep 15 16:08:33 an-node02 fenced[12403]: fence an-node01.alteeve.com success
			Sep 15 16:18:08 an-node02 fenced[12403]: fencing node an-node01.alteeve.com
			Sep 15 16:18:31 an-node02 fenced[12403]: fence an-node01.alteeve.com dev 0.0 agent fence_ipmilan result: error from agent
			Sep 15 16:18:31 an-node02 fenced[12403]: fence an-node01.alteeve.com success
			""";
	@TempDir
	Path directory;

	private Path write(String name, String text) throws IOException {
		Path file = directory.resolve(name);
		Files.createDirectories(file.getParent());
		return Files.writeString(file, text);
	}

	private static CommandLine piped(String text, String... options) {
		String[] words = new String[options.length + 2];
		words[0] = "logs";
		words[1] = "-";
		System.arraycopy(options, 0, words, 2, options.length);
		return CommandLine.with(Map.of(), text, words);
	}

	@Test
	void fencingIsToldWithItsSeconds() {
		CommandLine run = piped(NODE_2 + NODE_1, "--events");
		assertEquals(0, run.exit(), run.err());
		assertEquals(List.of("14", "23", "15", "23"), Pattern.compile("was fenced \\(took (\\d+) s\\)").matcher(run.out()).results().map(r -> r.group(1)).toList());
		assertTrue(run.out().startsWith("Sep 15 16:08:19  an-node02  Fencing an-node01.alteeve.com\n"), run.out());
		assertTrue(run.out().contains("\nSummary\n  an-node02 lost Sep 15 15:26:19 → fencing took 15 s, 17 s after the loss\n"), run.out());
		assertTrue(run.out().contains("fence_ipmilan could not fence an-node02.alteeve.com") && run.out().contains("  Check:"), run.out());
		assertTrue(piped(NODE_1, "--events", "--since", "Sep 15 15:26:30").out().startsWith("Sep 15 15:26:36  an-node01  an-node02.alteeve.com was fenced (took 15 s)\n"), "it began in a line that is not wanted");
		assertTrue(piped(NODE_1.lines().limit(3).collect(Collectors.joining("\n")), "--events").out().contains("  an-node02 lost Sep 15 15:26:19 → fencing not finished yet in these logs"));
	}

	@Test
	void hostsAreMergedByTimeAndFiltered() throws IOException {
		String one = write("1/messages", NODE_1).toString();
		String two = write("2/messages", NODE_2).toString();
		assertEquals(NODE_1 + NODE_2, CommandLine.run("logs", two, one).out());
		assertEquals(NODE_1 + NODE_2, CommandLine.run("logs", directory.toString()).out());
		assertEquals(NODE_2, CommandLine.run("logs", one, two, "--host", "AN-node02.alteeve.com").out());
		assertEquals(2, CommandLine.run("logs", one, two, "--since", "Sep 15 15:36:55", "--until", "16:08", "--grep", "fence|fencing").out().lines().count());
		assertEquals(1, CommandLine.run("logs", one, "--grep", "Members\\[1\\]").out().lines().count());
	}

	@Test
	void theNewYearAndZonesAreInOrder() throws IOException {
		Path one = write("one", "Dec 31 23:59:59 a x: 1\nJan  1 00:00:01 a x: 3\n  continued\nDec 31 23:59:59 a x: late\nJan  1 00:00:05 a x: 6\n");
		Path two = write("two", "2011-12-31T23:00:00.500+00:00 b x: 2\n2012-01-01T00:00:02+01:00 b x: 4\n2011-12-31 23:00:03Z b x: 5\n");
		// The second log is the first to name a zone, and an hour behind.
		Files.setLastModifiedTime(one, FileTime.from(Instant.parse("2012-01-20T00:00:00Z")));
		Path third = write("zone", "2011-12-31T22:00:00+01:00 c x: 0\n");
		String out = CommandLine.run("logs", third.toString(), one.toString(), two.toString()).out();
		assertEquals("0 1 2 3 continued late 4 5 6", out.lines().map(l -> l.substring(l.lastIndexOf(' ') + 1)).collect(Collectors.joining(" ")), out);
		JsonObject last = JsonParser.parseString(CommandLine.run("logs", one.toString(), "--json").out().lines().skip(4).findFirst().orElseThrow()).getAsJsonObject();
		assertEquals("2012-01-01T00:00:05", last.get("time").getAsString());
	}

	@Test
	@StartsPrograms
	void archivesAreReadAndOnlyTheirLogs() throws Exception {
		write("report/an-node01/var/log/messages", NODE_1);
		write("report/an-node01/var/log/cluster/corosync.log", "Sep 15 15:26:19 corosync [TOTEM ] A processor failed, forming new configuration.\n");
		write("report/an-node02/var/log/messages", "");
		try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(directory.resolve("report/an-node02/var/log/messages-20110918.gz")))) {
			out.write(NODE_2.getBytes(StandardCharsets.UTF_8));
		}
		write("report/an-node01/etc/cluster/cluster.conf", "<cluster name=\"x\"/>\n");
		CommandLine folder = CommandLine.run("logs", directory.resolve("report").toString());
		assertTrue(folder.out().contains("Sep 15 15:26:19 an-node01 corosync [TOTEM ] A processor failed"), folder.out());
		assertEquals(1 + 8 + 5, folder.out().lines().count());
		Path archive = directory.resolve("sosreport.tar.gz");
		Tool.run(directory, "tar", "czf", archive.toString(), "report").assertOk();
		CommandLine packed = CommandLine.run("logs", archive.toString());
		assertEquals(0, packed.exit(), packed.err());
		assertEquals(folder.out(), packed.out());
		assertEquals(1, CommandLine.run("logs", archive.toString(), "--events").out().lines().filter(l -> l.contains("  A node stopped answering")).count(), "two logs of one node tell it");
	}

	/** The journal keeps what syslog drops: how bad a line is. */
	@Test
	void theJournalIsRead() {
		String journal = """
				{"__CURSOR":"s=1;i=2","__REALTIME_TIMESTAMP":"1797536095288094","PRIORITY":"3","_HOSTNAME":"an-node01","SYSLOG_IDENTIFIER":"fenced","_PID":"87","MESSAGE":"fencing node an-node02\\nDec 17 00:00:00 no host: no line"}
				{"__REALTIME_TIMESTAMP":"1797536096000000","PRIORITY":"6","_HOSTNAME":"an-node01","_COMM":"x y","_PID":"1","MESSAGE":[104,105,27]}
				{"half":"
				{"__REALTIME_TIMESTAMP":"1797536097000000","PRIORITY":"7","_TRANSPORT":"kernel","_HOSTNAME":"an-node01","SYSLOG_IDENTIFIER":"kernel","MESSAGE":"error"}
				""";
		String out = piped(journal).out();
		assertTrue(out.matches("(?s)2026-12-\\S+ an-node01 fenced\\[87]: fencing node an-node02\n  Dec 17 00:00:00 no host: no line\n\\S+ an-node01 x_y\\[1]: hi<1B>\n\\S+ an-node01 kernel: error\n"), out);
		assertEquals(1, piped(journal, "--severity", "err").out().lines().count());
		assertTrue(piped(journal, "--events").out().contains("Fencing an-node02"));
	}

	@Test
	void aDamagedLogIsReadAsFarAsItGoes() throws IOException {
		ByteArrayOutputStream packed = new ByteArrayOutputStream();
		try (OutputStream out = new GZIPOutputStream(packed)) {
			for (int i = 0; i < 5000; i++) {
				out.write(("Sep 15 15:00:00 a x: " + Integer.toHexString(i * 7919) + "\n").getBytes(StandardCharsets.UTF_8));
			}
		}
		Path half = Files.write(directory.resolve("messages.gz"), Arrays.copyOf(packed.toByteArray(), packed.size() / 2));
		CommandLine run = CommandLine.run("logs", half.toString(), write("other", NODE_1).toString());
		assertEquals(2, run.exit());
		assertTrue(run.err().contains("messages.gz could not be read completely"), run.err());
		assertTrue(run.out().lines().count() > 1000 && run.out().contains(NODE_1.lines().findFirst().orElseThrow()));
	}

	@Test
	void nothingFromALogReachesTheTerminalButText() throws IOException {
		String evil = "Sep 15 15:00:00 a fenced[1]: fencing node \u001b]0;own\u0007x\u009b2J\u202e%s\n";
		for (String[] options : new String[][] {{}, {"--events"}, {"--json"}, {"--json", "--events"}}) {
			CommandLine run = piped(evil, options);
			assertFalse(Pattern.compile("[\\p{Cntrl}\u0080-\u009f\u202e&&[^\n\t]]").matcher(run.out()).find(), run.out());
			assertEquals(0, run.exit(), run.err());
		}
		assertTrue(piped(evil).out().contains("<1B>]0;own<07>x<9B>2J<U+202E>%s"));
		assertEquals(evil.strip(), JsonParser.parseString(piped(evil, "--json").out()).getAsJsonObject().get("text").getAsString());
		ByteArrayOutputStream latin = new ByteArrayOutputStream();
		latin.write("Sep 15 15:00:00 a x: caf\u00e9\n".getBytes(StandardCharsets.ISO_8859_1));
		assertTrue(CommandLine.run("logs", Files.write(directory.resolve("latin"), latin.toByteArray()).toString()).out().endsWith("caf<E9>\n"));
		assertEquals(200_001, piped("Sep 15 15:00:00 a x: " + "y".repeat(200_000 - 21)).out().replace("\n", "").length() + 1, "a long line comes in pieces, and whole");
	}

	/** What each wording of events.txt stands for is recognized as that event, and has all that the event says. */
	@Test
	void everyWordingIsFound() throws IOException {
		String rules;
		try (InputStream in = EventRules.class.getResourceAsStream("events.txt")) {
			rules = new String(in.readAllBytes(), StandardCharsets.UTF_8);
		}
		assertTrue(EventRules.ours().all().size() > 30);
		EventRules.ours().all().forEach(r -> assertTrue(r.says().length() < 60 && !r.meaning().isEmpty() && !r.look().isEmpty(), r.id()));
		String id = "";
		for (String line : rules.lines().toList()) {
			if (line.startsWith("[")) {
				id = line.substring(1, line.indexOf(']'));
			}
			Matcher wording = Pattern.compile("in ([\\w|-]+): (.*)").matcher(line);
			if (wording.matches()) {
				for (String program : wording.group(1).split("\\|")) {
					String message = wording.group(2).replaceAll("\\{\\w+(\\.\\.\\.)?}", "name").replace("...", "some words ");
					JsonObject event = JsonParser.parseString(piped("Sep 15 15:00:00 a " + program + (program.equals("kernel") ? ": " : "[1]: ") + message, "--events", "--json").out().lines().findFirst().orElseThrow()).getAsJsonObject();
					assertEquals(id, event.get("event").getAsString(), line);
					assertFalse(event.get("says").getAsString().contains("?"), line);
				}
			}
		}
	}

	@Test
	@StartsPrograms
	void aReportIsSavedWithoutSecrets() throws Exception {
		String secrets = """
				Sep 15 15:30:00 an-node01 stonith-ng[1]: warning: fence_ipmilan[7] stderr: fence_ipmilan -a 10.20.0.2 -l admin -p hunter2 -o reboot
				Sep 15 15:30:01 an-node01 app: passwd="hunter2 x", url=http://root:hunter2@host/ {"password": "hunter2"} --password=hunter2
				Sep 15 15:30:02 an-node01 sshd[1]: Accepted password for root from 10.255.0.1
				Sep 15 15:30:03 ../../evil x: 1
				Sep 15 18:30:00 an-node01 x: too late
				""";
		Path archive = directory.resolve("report.tar.gz");
		CommandLine run = CommandLine.run("logs", write("a/messages", NODE_1 + secrets).toString(), write("b/messages", NODE_2).toString(), "--around", "Sep 15 15:26", "--save", archive.toString());
		assertEquals(0, run.exit(), run.err());
		assertTrue(run.out().isEmpty() && run.err().contains("report.tar.gz: 12 lines"), run.err());
		Tool.run(directory, "tar", "xzf", archive.toString()).assertOk();
		String all = Files.readString(directory.resolve("logs/all-nodes.log"));
		assertEquals(12, all.lines().count());
		assertTrue(!all.contains("hunter2") && all.contains("-l admin -p ***** -o reboot") && all.contains("Accepted password for root"), all);
		assertTrue(Files.readString(directory.resolve("logs/events.txt")).contains("an-node02 lost Sep 15 15:26:19 → fencing took 15 s"));
		assertEquals(List.of("______evil", "all-nodes.log", "an-node01", "events.txt"), Arrays.stream(directory.resolve("logs").toFile().list()).sorted().toList());
	}

	@Test
	void wrongWordsAreSaid() throws IOException {
		assertTrue(CommandLine.run("logs").err().contains("specify log files"));
		assertTrue(CommandLine.run("logs", directory.resolve("none").toString()).err().contains("no such file"));
		assertTrue(CommandLine.run("logs", directory.toString()).err().contains("no logs found in "));
		assertTrue(CommandLine.run("logs", write("x", "hello\n").toString()).err().contains("is not a log"));
		assertTrue(piped(NODE_1, "--since", "yesterday").err().contains("--since must be a time such as"));
		assertTrue(piped(NODE_1, "--grep", "(").err().contains("--grep: Unclosed group"));
		assertEquals(2, piped(NODE_1, "--grep", "(").exit());
		assertTrue(piped(NODE_1, "--severity", "ugly").err().contains("--severity must be emerg"));
		assertEquals(4, piped(NODE_1, "--severity", "warning").out().lines().count());
	}
}
