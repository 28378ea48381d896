package org.clusterwright.tests.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

import org.clusterwright.status.incidents.Diagnosis;
import org.clusterwright.status.incidents.EvidenceSet;
import org.clusterwright.status.incidents.IncidentVerdict;
import org.clusterwright.status.logs.EventRules;
import org.clusterwright.status.logs.LogFiles;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** More input never makes the answer worse. SEEDS says how often each incident is tried. */
class MoreInputTest {
	private static final int SEEDS = Integer.parseInt(System.getenv().getOrDefault("SEEDS", "2"));
	private static final List<String> BUILDS = List.of("shop", "gfs2");
	private static final List<String> RECHECK = List.of(
			"pacemaker-controld[915]:  notice: State transition S_IDLE -> S_POLICY_ENGINE",
			"pacemaker-schedulerd[914]:  notice: Calculated transition 12, saving inputs in "
					+ "/var/lib/pacemaker/pengine/pe-input-7.bz2");

	private static OffsetDateTime time(String line) {
		return OffsetDateTime.parse(line.split(" ", 2)[0].replaceFirst("(\\+\\d\\d)(\\d\\d)$", "$1:$2"));
	}

	private static String at(OffsetDateTime time, String rest) {
		return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time) + " " + rest;
	}

	/** A machine's whole journal, from its first boot until apply has built the cluster. */
	private static List<String> journal(String build, int node) throws IOException {
		try (InputStream in = new GZIPInputStream(Files.newInputStream(
				Designs.root().resolve("testdata/machines/recorded/builds/" + build + "-node" + node + ".log.gz")))) {
			return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().filter(line -> line.startsWith("20"))
					.toList();
		}
	}

	private static Diagnosis judge(List<List<String>> logs, String... statuses) throws IOException {
		EvidenceSet evidenceSet =
				new EvidenceSet(VerdictPropertiesTest.evidence(logs, EventRules.ours()), Optional.empty(),
				Long.MIN_VALUE, Long.MAX_VALUE);
		Stream.of(statuses).forEach(text -> evidenceSet.addStatus(new LogFiles.Text("status", text)));
		return evidenceSet.judge(Map.of());
	}

	private static String first(Diagnosis diagnosis) {
		return Stream.concat(diagnosis.stillWrong().stream(), diagnosis.over().stream()).findFirst()
				.map(verdict -> verdict.kind() + " " + verdict.certainty() + " " + verdict.what()).orElseThrow();
	}

	/** After a build and up to three hours of rechecks, and with further ones after it; some logs are there twice. */
	private static List<List<String>> embedded(List<List<String>> logs, int seed) throws IOException {
		Random random = new Random(logs.hashCode() + seed);
		String build = BUILDS.get(seed % BUILDS.size());
		List<OffsetDateTime> times = logs.stream().flatMap(log -> Stream.of(log.getFirst(), log.getLast()))
				.map(MoreInputTest::time).sorted().toList();
		OffsetDateTime built = times.getFirst().minusMinutes(10 + random.nextInt(170));
		Duration shift = Duration.between(time(journal(build, 1).getLast()), built);
		List<List<String>> all = new ArrayList<>();
		for (List<String> log : logs) {
			String host = VerdictPropertiesTest.host(log);
			List<String> lines = new ArrayList<>();
			journal(build, host.contains("1") ? 1 : 2).forEach(line -> lines.add(at(time(line).plus(shift),
					line.split(" ", 2)[1].replaceAll("node(?=[12])", host.replaceFirst("[12].*", "")))));
			Consumer<OffsetDateTime> recheck = time -> RECHECK.forEach(text -> lines.add(at(time, host + " " + text)));
			Stream.iterate(built.plusMinutes(5), times.getFirst()::isAfter, time -> time.plusMinutes(15))
					.forEach(recheck);
			lines.addAll(log);
			if (time(log.getLast()).isEqual(times.getLast())) {
				recheck.accept(times.getLast().plusMinutes(1 + random.nextInt(8)));
			}
			all.addAll(Collections.nCopies(1 + random.nextInt(2), lines));
		}
		return all;
	}

	/** What a node of the machines answered when the scenario had ended. */
	private static String[] statuses(String folder) throws IOException {
		try (Stream<Path> files = Files.list(Designs.root().resolve("testdata").resolve(folder))) {
			return files.map(Path::toString).filter(name -> name.matches(".*2-end-(crm_mon.xml|quorum.txt|drbd.txt)"))
					.sorted().map(Designs::read).toArray(String[]::new);
		}
	}

	@ParameterizedTest
	@MethodSource("org.clusterwright.tests.logs.VerdictPropertiesTest#allIncidents")
	void theCauseStaysFirst(String folder) throws IOException {
		List<List<String>> logs = VerdictPropertiesTest.logs(folder);
		for (int seed = 0; seed < SEEDS; seed++) {
			assertEquals(first(judge(logs)), first(judge(embedded(logs, seed), statuses(folder))), "seed " + seed);
		}
	}

	@ParameterizedTest
	@MethodSource("org.clusterwright.tests.logs.VerdictPropertiesTest#healthy")
	void withoutAnIncidentNothingIsStillWrong(String folder) throws IOException {
		for (int seed = 0; seed < SEEDS; seed++) {
			assertEquals(List.of(), judge(embedded(VerdictPropertiesTest.logs(folder), seed), statuses(folder))
					.stillWrong(), "seed " + seed);
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 8, 150, 3000 })
	void aComplaintIsStillWrongUntilItStops(int times) throws IOException {
		List<String> log = new ArrayList<>(journal("gfs2", 1));
		OffsetDateTime start = time(log.getLast());
		IntStream.range(0, times).forEach(i -> Stream.concat(RECHECK.stream().filter(_ -> i % 45 == 0),
				Stream.of("sbd[" + i + "]:  warning: open_device: Opening device /dev/sdb failed."))
				.forEach(text -> log.add(at(start.plusSeconds(20L * i), "node1.example.com " + text))));
		IncidentVerdict verdict = judge(List.of(log, log)).stillWrong().getFirst();
		assertTrue(verdict.cause().contains("Opening device"), verdict::toString);
		assertEquals(times, verdict.course().times());
		log.add(at(time(log.getLast()).plusMinutes(15), "node1.example.com " + RECHECK.getFirst()));
		assertEquals(List.of(), judge(List.of(log)).stillWrong());
	}

	private static List<String> lines(String host, String... texts) {
		return Stream.of(texts).map(text -> "2026-03-12T09:00:00+00:00 " + host + " " + text).toList();
	}

	@Test
	void aLineStandsOutAmongAnyNumberOfHarmlessOnesAndHasNoPassword() throws IOException {
		List<String> log = lines("a", "stonith-ng[9]: warning: cannot run ipmitool -U u -P hunter2 power status");
		List<String> noise = lines("a", IntStream.range(0, 300)
				.mapToObj(i -> "systemd[1]: Started " + "x".repeat(i) + ".service").toArray(String[]::new));
		assertEquals(judge(List.of(log)).unusual(), judge(List.of(noise, log)).unusual());
		assertTrue(judge(List.of(log)).unusual().getFirst().text().contains("-P ***** power"));
	}

	@Test
	void aStatusFindsItsLinesInTheLog() throws IOException {
		assertTrue(judge(List.of(lines("a", "stonith-ng[9]: warning: bmc:44 [ Unable to establish LAN session ]")), """
				Online: [ a b ]
				 bmc (stonith:fence_ipmilan): Stopped
				Failed Resource Actions:
				* bmc_start_0 on a 'error' (1): call=21, status='complete'
				""").stillWrong().getFirst().advice().contains("lanplus"));
	}

	@Test
	void ourOwnFencingNamesWhoRanIt() throws IOException {
		List<List<String>> logs = VerdictPropertiesTest.logs("incidents/four-faults").stream()
				.map(log -> log.stream().flatMap(line -> !line.contains("Client stonith_admin") ? Stream.of(line)
						: Stream.of(at(time(line), "node1 clusterwright[7]: Entry 3 by root@desk begins: fence node2"),
								line)).toList()).toList();
		assertTrue(judge(logs).verdicts().stream().anyMatch(verdict -> verdict.kind().equals("requested")
				&& verdict.cause().contains("\"fence node2\", which root@desk ran")));
	}

	@Test
	void workThatWasKilledIsOverOnceTheNextHasBegun() throws IOException {
		String entry = "node1 clusterwright[7]: Entry ";
		List<List<String>> logs = VerdictPropertiesTest.logs("incidents/four-faults").stream()
				.map(log -> log.stream().flatMap(line -> !line.contains("Client stonith_admin") ? Stream.of(line)
						: Stream.of(at(time(line).minusSeconds(40), entry + "3 by root@desk begins: rollback"),
								at(time(line).minusSeconds(35), entry + "4 by root@other begins: rollback"),
								at(time(line).minusSeconds(30), entry + "4 by root@other ends as done: rollback"),
								line)).toList()).toList();
		assertEquals(List.of(), judge(logs).verdicts().stream().filter(verdict -> verdict.kind().equals("requested"))
				.map(verdict -> verdict.cause() + verdict.course().outcome()).filter(text -> text.contains("root@desk"))
				.toList());
	}

	@Test
	void bothHalvesOfASplitAreOneIncident() throws IOException {
		String silent = "corosync[8]:   [TOTEM ] A processor failed, forming new configuration.";
		String lost = "pacemaker-controld[9]:  notice: Node %s state is now lost";
		assertEquals(List.of("The cluster split: a and b lost c and d."), judge(List.of(
				lines("a", silent, lost.formatted("c"), lost.formatted("d")),
				lines("c", silent, lost.formatted("a"), lost.formatted("b")))).verdicts().stream()
				.map(IncidentVerdict::what)
				.toList());
	}

	@Test
	void aFileSystemThatBecameReadOnlyIsStillWrong() throws IOException {
		assertTrue(judge(List.of(lines("a", "kernel: EXT4-fs (dm-3): Remounting filesystem read-only"))).stillWrong()
				.getFirst().what().contains("dm-3 has become read-only"));
	}

	@Test
	void aNodeThatHasLostAllOthersCannotTellWhatRuns() throws IOException {
		String lost = "pacemaker-controld[9]:  notice: Node %s state is now lost";
		String first = judge(List.of(lines("a",
				"corosync[8]:   [TOTEM ] A processor failed, forming new configuration.",
				lost.formatted("b"), lost.formatted("c")))).standing().getFirst();
		assertTrue(first.startsWith("Services may be down"), first);
	}
}
