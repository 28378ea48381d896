package org.clusterwright.tests.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

import org.clusterwright.model.why.BlockKind;
import org.clusterwright.status.Answer;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.Concern;
import org.clusterwright.status.FailoverObstacle;
import org.clusterwright.status.Probe;
import org.clusterwright.status.saved.SavedStatus;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** Laws over every recorded report of crm_mon for node1 and node2. */
class RecordedReportsTest {
	/** For each problem of a saved status, the live judgements that mean the same. */
	private static final Map<String, String> SAME = Map.of("fencing-off", "fencing-off", "active-twice",
			"active-twice", "not-promoted", "no-primary", "fencing-failed", "fencing-stuck", "start-failed",
			"barred|resource-stopped|resource-failed|fence-stopped");

	private static Map<String, String> reports() throws IOException {
		Map<String, String> reports = new TreeMap<>();
		for (String state : List.of("healthy", "catching-up", "no-primary", "node1-unfenced", "active-twice")) {
			reports.put(state, Designs.read("testdata/status/inherited/" + state + "/crm_mon.xml"));
		}
		reports.put("fencing-off", reports.get("healthy").replace("stonith-enabled=\"true", "stonith-enabled=\"false"));
		try (ZipFile steps = new ZipFile(Designs.root().resolve("testdata/logs/mishaps.zip").toFile())) {
			for (ZipEntry entry : steps.stream().filter(one -> one.getName().endsWith("crm_mon.xml")).toList()) {
				reports.put(entry.getName(),
						new String(steps.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
			}
		}
		return reports;
	}

	private static ClusterStatus live(String report) {
		RecordedMachines machines = new RecordedMachines("move", "end", "node1", "node2");
		machines.answers.values().forEach(said -> said.put(Probe.SERVICES,
				new Answer(0, report.replaceAll("\"(node\\d)\"", "\"$1.example.com\""))));
		return machines.status();
	}

	@Test
	void whatIsWrongInASavedStatusIsWrongLive() throws IOException {
		Set<String> seen = new HashSet<>();
		reports().forEach((name, report) -> {
			List<String> live = live(report).judgements().stream().map(found -> found.concern().id()).toList();
			SavedStatus.read(name, report).orElseThrow().problems().stream().filter(problem -> !problem.isOver())
					.map(SavedStatus.Problem::kind).filter(SAME::containsKey).forEach(kind -> {
						seen.add(kind);
						assertTrue(live.stream().anyMatch(code -> code.matches(SAME.get(kind))), name + kind + live);
					});
		});
		assertEquals(SAME.keySet(), seen);
	}

	@Test
	void wordingDecidesNothing() throws Exception {
		List<String> decided = decisions();
		scramble();
		try {
			assertFalse(Concern.NODE_DOWN.template().contains("down"));
			assertEquals(decided, decisions());
		} finally {
			scramble();
		}
	}

	private static List<String> decisions() throws IOException {
		return reports().values().stream().map(RecordedReportsTest::live).map(status -> status.worst() + " "
				+ status.failover().reply() + status.causes().stream().map(cause -> List.of(cause.severity(),
						cause.code(), cause.about(), cause.command(), cause.actions())).toList()).toList();
	}

	/** ROT13 on all texts but their placeholders; a second call restores them. */
	private static void scramble() throws IllegalAccessException {
		for (Object constant : Stream.of(Concern.values(), FailoverObstacle.values(), BlockKind.values())
				.flatMap(Stream::of).toList()) {
			for (Field field : constant.getClass().getDeclaredFields()) {
				if (field.getName().matches("says|means|look|advice")) {
					field.setAccessible(true);
					field.set(constant, Pattern.compile("(?<![%$])[a-z](?![a-z]*})")
							.matcher((String) field.get(constant))
							.replaceAll(found -> Character.toString('a' + (found.group().charAt(0) - 'a' + 13) % 26)));
				}
			}
		}
	}
}
