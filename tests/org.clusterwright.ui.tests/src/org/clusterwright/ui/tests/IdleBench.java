package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.clusterwright.rcp.OperatePerspective;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.status.live.LiveCluster;
import org.eclipse.ui.PlatformUI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The processor time of a workbench that shows the logs, status and picture of four quiet nodes. Run by releng/bench/idle. */
class IdleBench {
	/** Right after the start, the JIT compilers use as much as everything else together. */
	private static final int SETTLE_SECONDS = 60;
	private static final int SECONDS = 30;

	@Test
	void idle(@TempDir Path directory) throws Exception {
		try (NodeServer server = NodeServer.start(directory)) {
			ReplayedNodes nodes = new ReplayedNodes(server, directory);
			StringBuilder design = new StringBuilder("cluster an-clusterA version 1 {\n");
			for (int i = 1; i <= 4; i++) {
				nodes.add("an-node0" + i, "an-node0" + (2 - i % 2));
				design.append("node an-node0%d id %d\n".formatted(i, i));
			}
			Workbench.open(Workbench.design("idle", design + "}\n"));
			PlatformUI.getWorkbench().showPerspective(OperatePerspective.ID, Workbench.window());
			Clicks.run("org.clusterwright.remote.ui.openLog");
			assertTrue(Workbench.until(IdleBench::isWatching), "each node has a tail and a status probe");
			sleep(SETTLE_SECONDS);
			Map<String, Long> threads = threadNanos();
			long before = processorMillis();
			sleep(SECONDS);
			Stalls.say("idle with 4 tails and status, whole process (goal 1)", (processorMillis() - before) / (10.0 * SECONDS), "% of a core");
			threadNanos().forEach((name, nanos) -> {
				double percent = (nanos - threads.getOrDefault(name, 0L)) / (1e7 * SECONDS);
				if (percent >= 0.05) {
					Stalls.say("  of which " + name, percent, "%");
				}
			});
			assertTrue(isWatching());
			LiveClusters.all().forEach(LiveCluster::disconnect);
		}
	}

	private static boolean isWatching() {
		return LiveClusters.all().stream().flatMap(c -> c.nodes().stream()).filter(n -> n.sessions() >= 2).count() == 4;
	}

	private static long processorMillis() {
		return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis();
	}

	/** From the kernel, which also knows the JVM's compilers and collectors. The UI thread is called "java". */
	private static Map<String, Long> threadNanos() {
		Map<String, Long> nanos = new TreeMap<>();
		for (File thread : new File("/proc/self/task").listFiles()) {
			try {
				String used = Files.readString(thread.toPath().resolve("schedstat")).split(" ")[0];
				nanos.merge(Files.readString(thread.toPath().resolve("comm")).strip(), Long.valueOf(used), Long::sum);
			} catch (IOException e) {
				// The thread has just ended.
			}
		}
		return nanos;
	}

	private static void sleep(int seconds) throws Exception {
		Workbench.inBackground(() -> {
			TimeUnit.SECONDS.sleep(seconds);
			return null;
		});
	}
}
