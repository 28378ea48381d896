package org.clusterwright.tests.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.clusterwright.status.Answer;
import org.clusterwright.status.Facts;
import org.clusterwright.status.Probe;
import org.clusterwright.status.ReplicaState;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@StartsPrograms
class DrbdEventsTest {
	/** The stand-in for sleep ends each loop after one round, so only the event can cause a second look. */
	private static final String STAND_INS = """
			sleep() { exit; }
			drbdsetup() { case $* in events2) echo 'change resource name:db role:Secondary' ;; events2*--now*) cat state ;; esac; }
			""";

	@Test
	void anEventMakesTheProbeReadTheState(@TempDir Path directory) throws Exception {
		Files.writeString(directory.resolve("version"), "version: 9.1.4\n");
		Files.writeString(directory.resolve("state"), Designs.read("testdata/status/drbd-events2"));
		String probe = Designs.read("bundles/org.clusterwright.status/src/org/clusterwright/status/probe.sh").replace("/proc/drbd", "version")
				.replaceAll("(?m)^(every \\d.*|.*kill 0.*)$", "");
		List<String> lines = new ProcessBuilder("sh", "-c", STAND_INS + probe).directory(directory.toFile()).start().inputReader().lines().limit(100).toList();
		assertEquals(List.of("drbd.", "drbd~"), lines.stream().filter(l -> !l.startsWith("drbd:")).toList());

		String text = lines.stream().map(l -> l.substring("drbd:".length())).collect(Collectors.joining("\n"));
		assertFalse(text.contains("written:"), "counters would make every answer a new one");
		List<ReplicaState> replicas = Facts.of(Map.of(Probe.DRBD, new Answer(0, text))).replicas();
		assertEquals(List.of("Primary UpToDate false SyncSource", "Secondary Diskless true StandAlone"),
				replicas.stream().map(r -> r.role() + " " + r.disk() + " " + r.blocked() + " " + r.peers().get(0).connection()).toList());
		assertEquals(25, replicas.get(0).peers().get(0).done().orElseThrow());
	}
}
