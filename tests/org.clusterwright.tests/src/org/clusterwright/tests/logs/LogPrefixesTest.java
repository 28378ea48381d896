package org.clusterwright.tests.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.clusterwright.status.logs.LogFiles;
import org.clusterwright.status.logs.LogLine;
import org.clusterwright.status.logs.MergedLogs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Time, host, program, severity and message are found wherever they stand. */
class LogPrefixesTest {
	private static final String STAMP = "Mar  3 10:15:01";
	private static final String STATUS = """
			Last updated: Mon Mar  3 10:15:01 2025\t\tLast change: Mon Mar  3 10:00:00 2025 by root via crmd on n1
			 ip\t(ocf::heartbeat:IPaddr2):\tStarted n1
			  corosync: active/enabled
			corosync: 3.1.7 from the distribution
			About corosync: it does not start
			On 03 Mar 2025 10:00:00 bob wrote:
			   ├─1234 sbd: watcher: /dev/sda
			""";
	@TempDir
	Path folder;
	private final LogFiles files = new LogFiles((_, failure) -> fail(failure));
	private Map<String, Long> unread;

	private Path write(String name, String text) throws IOException {
		Path file = folder.resolve(name);
		Files.createDirectories(file.getParent());
		Files.writeString(file, text.replace("%", STAMP));
		return Files.setLastModifiedTime(file, FileTime.from(Instant.parse("2025-08-01T00:00:00Z")));
	}

	private List<String> read(Path source, Function<LogLine, String> shown) throws IOException {
		files.add(source);
		List<String> lines = new ArrayList<>();
		try (MergedLogs logs = new MergedLogs(files.files(), (_, failure) -> fail(failure))) {
			while (logs.next()) {
				if (logs.line().hasStamp()) {
					lines.add(shown.apply(logs.line()));
				}
			}
			unread = logs.unread();
		}
		return lines;
	}

	private static String parts(LogLine line) {
		return line.host() + (line.missingHost() < 0 ? "|" : "?|") + line.program() + "|"
				+ new String(line.bytes(), line.message(), line.end() - line.message(), StandardCharsets.UTF_8);
	}

	private static String all(LogLine line) {
		return Instant.ofEpochMilli(line.time()) + " " + line.severity() + " " + parts(line);
	}

	static Stream<String> prefixes() {
		return Stream.concat(Stream.of("% n1 crmd: [7]: ERROR: stage6:", "% n1 crmd: [7]: <err>",
				"% [7] n1     crmd: (utils.c     :  123 )   error: LogActions:\t", "% n1 /usr/sbin/crmd[7]: error:",
				"% n1 crmd   [7] (main@main.c:12) \terror:", "% n1 daemon.err crmd[7]:", "% <daemon.err> n1 crmd:",
				"<27>1 2025-03-03T10:15:01Z n1 crmd 7 - -", "<27>1 2025-03-03T10:15:01Z n1 crmd - - [a b=\"c\"]"),
				Stream.of("Mar 3 10:15:01", "Mon %", "Mon % 2025", "% 2025", "Mar 3 2025 10:15:01", "2025 %", "% UTC",
						"03 Mar 2025 10:15:01", "2025/03/03 10:15:01", "[2025-03-03 10:15:01]", "n1: %", "    12\t%",
						"12 %", "Mar  3 10:15:09 relay %", "web_1  | %", "[pod/a/b] 2025-03-03T10:15:09.1Z %",
						"% 10.0.0.1", "Hello,\n[root@n1 ~]# tail messages\n%", "Some prose.\n".repeat(900) + "%",
						"   Active: failed since Mon 2025-03-03 10:00:00 CET; 1h ago\n\n%")
						.map(stamp -> stamp + " n1 crmd[7]: error:"));
	}

	@ParameterizedTest(name = "{index}")
	@MethodSource("prefixes")
	void anyPrefixGivesTheSameLine(String prefix) throws IOException {
		String expected = "2025-03-03T10:15:01Z ERROR n1|crmd|some text";
		assertEquals(List.of(expected, expected),
				read(write("log", (prefix + " some text\n").repeat(2)), LogPrefixesTest::all), prefix);
	}

	@ParameterizedTest
	@ValueSource(strings = { "% n1 openais[1]: [TOTEM ]", "% [1] n1 corosync warning [TOTEM ]",
			"% [1] n1 corosyncnotice  [TOTEM ]", "n1: % warning [TOTEM ]", "n1: % corosync [TOTEM ] totemsrp.c:12",
			"n1 corosync: [TOTEM ]", "n1: corosync[1]: [TOTEM ]", "10:15:01 n1 corosync[1]: [TOTEM ]" })
	void corosyncIsKnownInEachForm(String prefix) throws IOException {
		assertEquals(List.of("n1|corosync|[TOTEM ] some text"),
				read(write("log", prefix + " some text\n"), LogPrefixesTest::parts));
	}

	@Test
	void aPostMixesForms() throws IOException {
		Path post = write("post", """
				corosync fails here: what can I do?
				> % n1 pacemaker-contr[7]: notice: a line that a mail
				> program broke

				[ 12.500000] eth0: gone
				n1 rgmanager: some text
				-- Reboot --
				heartbeat[3]: 2025/03/03_10:15:02 info: more text
				% n1 drbd(data:0)[9]: ERROR: no disk
				  and its rest
				""");
		assertEquals(List.of("n1|pacemaker-controld|a line that a mail program broke", "n1?|kernel|eth0: gone",
				"n1|rgmanager|some text", "n1?|heartbeat|more text", "n1|drbd(data:0)|no disk"),
				read(post, LogPrefixesTest::parts));
		assertEquals(Map.of(post.toString(), 1L), unread);
	}

	@Test
	void anApplicationsLogBelongsToItsFileAndFolder() throws IOException {
		write("a/sos_commands/host/hostname", "n1\n");
		write("a/var/log/shop.log.1", "% connection failed: no\n% ERROR bad\n% === up ===\n% UTC [12] LOG: ready\n");
		write("n2/RUNNING", "");
		write("n2/log", "Mar  4 10:00:00 notice  [QUORUM] text\n");
		assertEquals(List.of("n1?|shop|connection failed: no", "n1?|shop|bad", "n1?|shop|=== up ===",
				"n1?|shop|LOG: ready", "n2?|corosync|[QUORUM] text"), read(folder, LogPrefixesTest::parts));
	}

	@Test
	void aCopiedLogTakesItsYearFromAnother() throws IOException {
		write("a", "2018-12-31T23:00:00 n1 x: 2\n2019-01-01T02:00:00 n1 x: 4\n");
		write("b", "Jan  1 01:00:00 n1 x: 3\n");
		write("b.1", "Oct  1 01:00:00 n1 x: 1\n");
		assertEquals(List.of("n1|x|1", "n1|x|2", "n1|x|3", "n1|x|4"), read(folder, LogPrefixesTest::parts));
	}

	@Test
	void wantedTextsAreKeptAndAreNoLogs() throws IOException {
		files.keepTexts((_, head) -> head.startsWith("Last updated"));
		files.add("pipe", new ByteArrayInputStream(STATUS.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_16)));
		assertEquals(0, files.add(write("status", STATUS)));
		assertEquals(List.of("n1|x|text"), read(write("post", STATUS + "% n1 x: text"), LogPrefixesTest::parts));
		assertEquals(List.of(STATUS, STATUS + STAMP + " n1 x: text", STATUS),
				files.texts().stream().map(LogFiles.Text::text).toList());
	}

	@Test
	void damagedLinesAreRead() throws IOException {
		Random random = new Random(1);
		List<String> forms = prefixes().filter(form -> !form.contains("\n")).toList();
		StringBuilder text = new StringBuilder();
		for (int i = 0; i < 20_000; i++) {
			String form = forms.get(random.nextInt(forms.size()));
			int from = random.nextBoolean() ? 0 : random.nextInt(form.length());
			text.append(form, from, random.nextInt(from, form.length() + 1)).append(random.nextBoolean() ? "\n" : "");
		}
		"([ a1:/".chars().forEach(c -> text.append(("\n% " + Character.toString(c).repeat(140_000))));
		read(write("log", text.toString()), LogPrefixesTest::all);
	}
}
