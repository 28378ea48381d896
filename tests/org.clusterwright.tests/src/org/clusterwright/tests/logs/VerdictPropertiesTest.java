package org.clusterwright.tests.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.status.incidents.Diagnosis;
import org.clusterwright.status.incidents.IncidentVerdict;
import org.clusterwright.status.incidents.IndexedEvidence;
import org.clusterwright.status.incidents.LogEvidence;
import org.clusterwright.status.incidents.Verdicts;
import org.clusterwright.status.logs.EventRules;
import org.clusterwright.status.logs.LogFiles;
import org.clusterwright.status.logs.LogIndex;
import org.clusterwright.status.logs.MergedLogs;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Sweep;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What must hold for every recorded incident, however its logs are padded, rewritten or cut. */
class VerdictPropertiesTest {
	private static final int SEEDS = Integer.parseInt(System.getenv().getOrDefault("SEEDS", "2"));
	private static final int STAMP = "2026-12-26T16:22:22".length();
	private static final List<String> NOISE = List.of("CRON[%d]: (root) CMD (run-parts /etc/cron.hourly)",
			"sshd[%d]: error: kex_exchange_identification: Connection closed by remote host",
			"billing[%d]: ERROR: invoice has no customer", "backup[%d]: fatal: cannot reach the tape library",
			"mailer[%d]: warning: delivery timed out", "kernel: usb 1-%d: device descriptor read/64, error -71");
	/** A verdict that names less of the same chain of causes is weaker, and no other. */
	private static final Map<String, Set<String>> PART_OF = Map.of("network", Set.of("fence-race"), "fence-race",
			Set.of("network"), "link", Set.of("replication"), "replication", Set.of("link"), "fence-device",
			Set.of("fencing-failed", "start-failed", "monitor-failed"), "fencing-failed", Set.of("monitor-failed"),
			"agent-error", Set.of("start-failed", "stop-failed", "promote-failed", "migrate-failed", "monitor-failed"));

	/** A sample has two of each folder, since each was recorded in another way. */
	static List<String> incidents() {
		return Sweep.sample(allIncidents().toList(), 2, folder -> folder.split("/")[0]);
	}

	static Stream<String> allIncidents() {
		return Stream.of(Stream.of("start-failed", "monitor-failed", "promote-failed", "migrate-failed", "stop-failed",
				"stop-timeout", "stall", "wrong-password", "wrong-host-list", "one-night", "four-faults")
				.map("incidents/"::concat),
				Stream.of("nfs-debian12/hang", "nfs-debian12/unplug", "nfs-debian12/switch", "nfs-debian12/power-loss",
						"nfs-debian12/cut-replication", "postgresql-debian13/hang", "tutorial-debian12/hang",
						"tutorial-debian12/cut-replication").map("machines/recorded/"::concat),
				Stream.of("no-delay-Q1", "sound-Q1", "one-switch-N1a").map("prove/recorded/"::concat))
				.flatMap(part -> part);
	}

	static Stream<String> healthy() {
		return Stream.of("incidents/healthy-move", "incidents/healthy-restart", "machines/recorded/nfs-debian12/move",
				"machines/recorded/nfs-debian12/standby", "machines/recorded/tutorial-debian12/move",
				"machines/recorded/postgresql-debian13/move");
	}

	/** The lines of each node. */
	static List<List<String>> logs(String folder) throws IOException {
		try (Stream<Path> files = Files.list(Designs.root().resolve("testdata").resolve(folder))) {
			return files.filter(file -> file.toString().matches(".*node[0-9]+\\.log")).sorted()
					.map(file -> Designs.read(file.toString()).lines().filter(line -> line.startsWith("20")).toList())
					.filter(lines -> !lines.isEmpty()).toList();
		}
	}

	private static Diagnosis judge(List<List<String>> logs, EventRules rules) throws IOException {
		return Verdicts.of(evidence(logs, rules), Optional.empty(), Long.MIN_VALUE, Long.MAX_VALUE);
	}

	static LogEvidence evidence(List<List<String>> logs, EventRules rules) throws IOException {
		LogEvidence evidence = new LogEvidence(rules, Long.MAX_VALUE);
		try (LogFiles files = new LogFiles(VerdictPropertiesTest::unread)) {
			logs.forEach(lines -> files.add("log",
					new ByteArrayInputStream(String.join("\n", lines).getBytes(StandardCharsets.UTF_8))));
			try (MergedLogs merged = new MergedLogs(files.files(), VerdictPropertiesTest::unread)) {
				while (merged.next()) {
					evidence.add(merged.line());
				}
			}
		}
		return evidence;
	}

	private static void unread(String name, IOException failure) {
		throw new UncheckedIOException(name, failure);
	}

	private static List<IncidentVerdict> verdicts(List<List<String>> logs) throws IOException {
		return judge(logs, EventRules.ours()).verdicts();
	}

	private static String causes(List<IncidentVerdict> verdicts) {
		return verdicts.stream().map(verdict -> verdict.kind() + " " + verdict.certainty() + " " + verdict.what()
				+ (verdict.certainty() == IncidentVerdict.Certainty.UNKNOWN ? "" : " " + verdict.cause()))
				.collect(Collectors.joining("\n"));
	}

	private static void assertSameCauses(String folder, UnaryOperator<List<String>> change) throws IOException {
		List<List<String>> logs = logs(folder);
		assertFalse(verdicts(logs).isEmpty());
		assertEquals(causes(verdicts(logs)), causes(verdicts(logs.stream().map(change).toList())));
	}

	private static LocalDateTime time(String line) {
		return LocalDateTime.parse(line.substring(0, STAMP));
	}

	static String host(List<String> log) {
		return log.getFirst().split(" ")[1];
	}

	@ParameterizedTest
	@MethodSource("allIncidents")
	void aHealthyDayBeforeChangesNothing(String folder) throws IOException {
		List<List<String>> healthy = logs("incidents/healthy-restart");
		LocalDateTime dayBefore = time(logs(folder).getFirst().getFirst()).minusDays(1);
		Duration shift = Duration.between(time(healthy.getFirst().getFirst()), dayBefore);
		assertSameCauses(folder, log -> Stream.concat(healthy.get(host(log).contains("1") ? 0 : 1).stream()
				.map(line -> DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time(line).plus(shift)) + line
						.substring(STAMP).replaceAll("node(?=[12])", host(log).replaceFirst("[12].*", ""))),
				log.stream()).toList());
	}

	@ParameterizedTest
	@MethodSource("incidents")
	void noiseAndDuplicatesChangeNothing(String folder) throws IOException {
		for (int seed = 0; seed < SEEDS; seed++) {
			Random random = new Random(seed);
			assertSameCauses(folder, log -> log.stream().flatMap(line -> switch (random.nextInt(6)) {
				case 0 -> Stream.of(line, line);
				case 1 -> Stream.of(line, line.split(" ")[0] + " " + host(log) + " "
						+ NOISE.get(random.nextInt(NOISE.size())).formatted(random.nextInt(9000)));
				default -> Stream.of(line);
			}).toList());
		}
		List<List<String>> logs = logs(folder);
		assertEquals(causes(verdicts(logs)), causes(verdicts(Stream.concat(logs.stream(), logs.stream()).toList())));
	}

	@ParameterizedTest
	@MethodSource("incidents")
	void anotherPrefixChangesNothing(String folder) throws IOException {
		for (List<String> form : List.of(List.of("^(\\S+ \\S+ [^ \\[]+)(\\[[0-9]+\\]):", "$1: $2:"),
				List.of("^(\\S+ \\S+ [^ \\[]+)\\[[0-9]+\\]:", "$1:"), List.of("^", "> /var/log/syslog:"),
				List.of("^[0-9]+-12-(..)T([0-9:.]+)\\S*", "Dec $1 $2"))) {
			assertSameCauses(folder, log -> log.stream().map(line -> line.replaceFirst(form.get(0), form.get(1)))
					.toList());
		}
	}

	@ParameterizedTest
	@MethodSource("incidents")
	void lessOfTheLogsNeverGivesAnotherCause(String folder) throws IOException {
		List<List<String>> logs = logs(folder);
		List<IncidentVerdict> whole = verdicts(logs);
		Map<String, List<List<String>>> parts = new LinkedHashMap<>();
		logs.forEach(log -> parts.put("only " + host(log), List.of(log)));
		Random random = new Random(folder.hashCode());
		for (int i = 0; i < SEEDS * 2; i++) {
			List<String> one = logs.get(random.nextInt(logs.size()));
			String cut = one.get(random.nextInt(one.size())).split(" ")[0];
			UnaryOperator<List<String>> head = log -> log.stream().takeWhile(line -> line.compareTo(cut) < 0).toList();
			parts.put("until " + cut, logs.stream().map(head).toList());
			parts.put(host(one) + " until " + cut,
					logs.stream().map(log -> log == one ? head.apply(log) : log).toList());
			parts.put("from " + cut,
					logs.stream().map(log -> log.subList(head.apply(log).size(), log.size())).toList());
		}
		Map<String, String> others = new TreeMap<>();
		for (Map.Entry<String, List<List<String>>> part : parts.entrySet()) {
			verdicts(part.getValue()).stream().filter(weak -> weak.certainty() != IncidentVerdict.Certainty.UNKNOWN
					&& whole.stream().noneMatch(full -> isPartOf(weak, full)))
					.forEach(other -> others.putIfAbsent(other.kind(), part.getKey() + ": " + other.heading()));
		}
		assertEquals(Map.of(), others);
	}

	private static boolean isPartOf(IncidentVerdict weak, IncidentVerdict full) {
		return weak.time() >= full.time() - 120_000 && weak.time() <= full.end() + 120_000 && (weak.kind()
				.equals(full.kind()) || PART_OF.getOrDefault(weak.kind(), Set.of()).contains(full.kind())
				|| full.outcome().contains(weak.what().replaceFirst("\\.$", "")));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			incidents/stall          | node-stalled      | was not scheduled
			incidents/four-faults    | node-stalled      | was not scheduled
			incidents/four-faults    | fencing-requested | Client stonith_admin
			incidents/start-failed   | agent-said        | ERROR: Port 5432 is in use
			incidents/stop-failed    | agent-said        | ERROR: The file system is busy
			incidents/promote-failed | agent-said        | ERROR: The copy is outdated
			incidents/migrate-failed | agent-said        | ERROR: Cannot reach the target
			incidents/stop-timeout   | operation-failed  | Result of stop operation for db
			incidents/wrong-password | fence-agent-said  | Unable to obtain correct plug status
			incidents/one-night      | daemon-hung       | is unresponsive to ipc after 5 tries
			incidents/one-night      | corosync-gone     | Connection to the CPG API failed
			machines/recorded/nfs-debian12/cut-replication | link-failed | link status definitely down
			""")
	void theCausalLineIsQuotedWithoutItsRule(String folder, String rule, String causal) throws IOException {
		EventRules rules = EventRules.without(rule);
		assertEquals(EventRules.ours().all().size() - 1, rules.all().size());
		assertTrue(judge(logs(folder), rules).verdicts().stream().flatMap(verdict -> verdict.lines().stream())
				.anyMatch(line -> line.contains(causal)));
	}

	@ParameterizedTest
	@MethodSource("healthy")
	void aHealthyClusterRaisesNoAlarmFromEitherSide(String folder) throws IOException {
		List<List<String>> logs = logs(folder);
		for (List<List<String>> part : List.of(logs, logs.subList(0, 1), logs.subList(1, 2))) {
			assertEquals("", causes(verdicts(part)));
		}
		assertEquals(List.of(), judge(logs, EventRules.ours()).unusual());
	}

	@ParameterizedTest
	@MethodSource("incidents")
	void theDesktopsIndexGivesTheSameCauses(String folder) throws IOException, InterruptedException {
		try (LogIndex index = new LogIndex()) {
			logs(folder).forEach(log -> index.add(host(log), String.join("\n", log) + "\n"));
			index.await();
			assertEquals(causes(verdicts(logs(folder))),
					causes(Verdicts.of(IndexedEvidence.of(index.lines()), Optional.empty(), Long.MIN_VALUE,
					Long.MAX_VALUE).verdicts()));
		}
	}
}
