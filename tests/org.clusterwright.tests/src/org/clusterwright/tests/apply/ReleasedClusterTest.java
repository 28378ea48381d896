package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster that was built from the release's files, and the same design planned by this version. */
@StartsPrograms
class ReleasedClusterTest {
	@Test
	void everyRestartThatAnUpgradeCausesIsNamed(@TempDir Path directory) throws IOException {
		Tool.run(directory, "tar", "xzf", Designs.root().resolve("testdata/released/output.tar.gz").toString())
				.assertOk();
		String text = Designs.read("testdata/released/designs/files.cluster");
		String released = Files.readString(directory.resolve("output/node1" + SimulatedCluster.CIB));
		SimulatedCluster cluster = new SimulatedCluster(text, directory, Optional.of(released));
		Design design = SimulatedCluster.design(text);
		for (String node : design.nodeNames()) {
			for (NativeFile file : design.files(node)) {
				Path old = directory.resolve("output/" + node + file.path().text());
				cluster.answer(node, "file " + file.pathOnNode(), Files.exists(old) ? Files.readString(old) : null);
			}
		}
		// What Pacemaker's simulator says does not depend on the disks, which only real nodes have.
		ChangePlan plan = cluster.planWithoutStorage(text).plan();

		Map<String, CibElement> before = CibElement.parse(released).orElseThrow().byId();
		List<String> changed = CibElement.parse(design.text("node1", SimulatedCluster.CIB)).orElseThrow()
				.all("primitive").filter(now -> before.containsKey(now.id()) && !parameters(now)
				.equals(parameters(before.get(now.id())))).map(CibElement::id).toList();
		List<String> restarted = plan.steps().stream().flatMap(step -> step.changes().stream())
				.filter(change -> change.kind() == ResourceChange.Kind.RESTART).map(ResourceChange::resource).toList();
		assertTrue(restarted.containsAll(changed), restarted + " " + changed);
		assertEquals(changed.isEmpty(), restarted.isEmpty(), restarted.toString());
		assertEquals(changed.isEmpty() ? List.of() : List.of("files"), plan.services());
		assertTrue(plan.effect().compareTo(Effect.RESTARTS) <= 0, plan.summary());
		assertTrue(plan.steps().stream().anyMatch(step -> step.diff()
				.contains("nfs-server.service.d/cluster-stop.conf")));
	}

	private static Map<String, String> parameters(CibElement resource) {
		return resource.pairs("instance_attributes").collect(Collectors.toMap(p -> p.get("name"), p -> p.get("value")));
	}
}
