package org.clusterwright.tests.states;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;

import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An apply restarts a cluster of two guests on two DRBD resources, and DRBD is slow to connect. */
@StartsPrograms
class ReadBackTest {
	@TempDir
	static Path directory;
	private static PacemakerTools tools;
	private ModelCluster cluster;

	@BeforeAll
	static void findTools() {
		tools = new PacemakerTools(directory);
	}

	private Operator.Ending apply(int pausesToConnect) {
		cluster = Trial.build("guest", tools);
		cluster.adopt("two-guests");
		cluster.data.forEach(data -> data.pausesToConnect = pausesToConnect);
		cluster.trace.clear();
		return new Operator(cluster, new Order("apply two-guests-cluster"), directory)
				.give(new ModelShells(cluster, ModelShells.Interruption.NONE, 0), () -> { });
	}

	private String said() {
		return String.join("\n", cluster.trace);
	}

	@Test
	void theResultIsReadOnceDrbdHasConnected() {
		assertEquals(Operator.Ending.DONE, apply(3), this::said);
		assertTrue(cluster.nodes.stream().anyMatch(node -> node.running.containsKey("mail")), this::said);
	}

	@Test
	void aCauseThatLastsIsNamedOnce() {
		assertEquals(Operator.Ending.FAILED, apply(Integer.MAX_VALUE), this::said);
		assertEquals(List.of("FAILED the cluster has the new configuration, but does not run as it should.",
				"drbd-files of drbd-files-clone and drbd-more of drbd-more-clone are promoted on no node. Cause: DRBD "
						+ "does not connect between node1 and node2. Check the replication network, and that the "
						+ "firewalls admit its addresses and ports. As a result, app and mail do not run."),
				cluster.trace.getLast().lines().toList(), this::said);
	}
}
