package org.clusterwright.tests.readiness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

import org.clusterwright.status.readiness.ClientAnswer;
import org.clusterwright.status.readiness.ClusterReadiness;
import org.clusterwright.status.readiness.Readiness;
import org.clusterwright.status.readiness.ReadinessCheck;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** The active node asks its services as a client, and is the model for the standby only where they answer. */
@StartsPrograms
class ClientAnswersTest {
	@TempDir
	Path work;

	@TestFactory
	List<DynamicTest> eachServiceGetsItsAnswer() throws IOException {
		NamespaceNodes nodes = new NamespaceNodes(work, Designs.read("testdata/readiness/clients.txt"));
		ReadinessCheck check = new ReadinessCheck(10);
		check.expectPorts(Map.of("192.0.2.16", List.of(7006), "192.0.2.11", List.of(7001, 7099), "192.0.2.19",
				List.of(7012, 7099), "guest 192.0.2.21", List.of(7016), "hung-guest 192.0.2.22", List.of(22),
				"far-guest 198.51.100.9", List.of(22), "known-guest 198.51.100.10", List.of(22)));
		ClusterReadiness both = nodes.both(check, UnaryOperator.identity());
		List<DynamicTest> tests = new ArrayList<>();
		nodes.expected.forEach((id, expected) -> tests.add(DynamicTest.dynamicTest(id, () -> {
			ClientAnswer answer = both.on("active").clients().get(id + "-group");
			if (answer == null) {
				ReadinessScriptTest.assertAnswer(expected, both.on("standby").of(id).orElseThrow());
			} else {
				String[] parts = expected.split(" ", 2);
				assertEquals(parts[0], answer.state().id(), answer.toString());
				assertTrue(answer.words().contains(parts[1]), answer.toString());
			}
		})));
		tests.add(DynamicTest.dynamicTest("changed",
				() -> assertEquals(List.of("repaired-group"), both.on("standby").changed())));
		tests.add(DynamicTest.dynamicTest("machine", () -> assertTrue(both.on("standby").machine()
				.only(Readiness.Gap.DIFFERS).words().contains("nonlocal"), both.on("standby").machine().toString())));
		return tests;
	}
}
