package org.clusterwright.tests.states;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A reboot that a release has left half done. */
@StartsPrograms
class ReleasedJobTest {
	@ParameterizedTest
	@ValueSource(strings = {"33ea0c2b", "c6a8d753", "47131e58", "b2178f8e", "8c23595f"})
	void theSameJobFinishesIt(String release, @TempDir Path directory) throws IOException {
		ModelCluster cluster = Trial.build("two, standby node2, stopped node2", new PacemakerTools(directory));
		for (Machine node : cluster.nodes) {
			Path stored = Designs.root().resolve("testdata/released/" + release + "/unfinished-job/" + node.name);
			try (Stream<Path> files = Files.walk(stored)) {
				for (Path file : files.filter(Files::isRegularFile).toList()) {
					node.files.put(Machine.STATE + "/" + stored.relativize(file), Files.readString(file));
				}
			}
		}
		Machine node = cluster.node("node2");
		String first = Machine.STATE + "/jobs/000001/entry.json";
		String entry = node.files.get(first);
		int boots = node.boots;

		assertEquals(Operator.Ending.DONE, new Operator(cluster, new Order("reboot node2"), directory)
				.give(new ModelShells(cluster, ModelShells.Interruption.NONE, 0), () -> { }), cluster.trace::toString);

		assertEquals(Set.of(), cluster.checker.violations);
		assertEquals(boots + 1, node.boots);
		assertTrue(node.runsPacemaker && !cluster.isInStandby(node));
		assertEquals(entry, node.files.get(first));
		assertTrue(node.files.get(first.replace("000001", "000002")).contains("\"outcome\": \"done\""));
	}
}
