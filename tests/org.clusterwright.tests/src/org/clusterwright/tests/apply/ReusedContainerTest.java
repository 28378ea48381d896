package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.Refusals.assertRefused;
import static org.clusterwright.tests.apply.SimulatedCluster.edited;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.Step;
import org.clusterwright.core.document.Block;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A change reaches a container that its agent reuses. The scenario "offline" has it with the real engine. */
@StartsPrograms
class ReusedContainerTest {
	private static final String OLD = edited(LivePlanTest.DESIGN, "service mail {", "raw /etc/a.env at file \"A=1\" "
			+ "service mail { start podman front { image a:1 reuse yes run-opts \"--env-file /etc/a.env\" }");
	private static final String NEW = edited(OLD, "a:1", "a:2");

	@TempDir
	Path directory;

	private static List<String> procedure(String text) throws IOException {
		Design earlier = SimulatedCluster.design(OLD);
		Design design = SimulatedCluster.design(text);
		return Answers.procedure(Answers.offline(earlier, design), earlier, design).blocks().stream()
				.filter(Block.Commands.class::isInstance).flatMap(block -> ((Block.Commands) block).lines().lines())
				.toList();
	}

	@ParameterizedTest
	@CsvSource({"a:1, a:2, true", "--env-file, -t --env-file, true", "a:1, a:1 run-cmd go, true",
			"a:1, a:1 allow-pull yes, false", "a:1 reuse yes, a:2, false"})
	void onlyWhatCountsAtItsCreationSetsItAside(String old, String now, boolean renews) throws IOException {
		assertEquals(renews, procedure(edited(OLD, old, now)).toString()
				.matches(".*target-role.*Stopped.*podman rename.*load-cib.*--delete-parameter.target-role.*"));
	}

	@Test
	void aRunningContainerKeepsItsNameAndSoDoOthers() throws IOException {
		String command = procedure(NEW).stream().filter(line -> line.contains("rename")).findAny().orElseThrow();
		String engine = "podman() { case $1$2 in ps--all) echo front-podman2; echo front-podman ;; "
				+ "ps*) echo $running ;; *) echo \"$@\" ;; esac; }; ";
		assertTrue(Tool.run(directory, "sh", "-c", engine + command).assertOk().output()
				.matches("rename front-podman front-podman-old-[0-9-]+\n"));
		Tool.Result refused = Tool.run(directory, "sh", "-c", engine + "running=front-podman; " + command);
		assertFalse(refused.exit() == 0 || refused.output().contains("rename"), refused.output());
	}

	@Test
	void itRestartsOnceUnlessPacemakerCannotStopIt() throws IOException {
		SimulatedCluster cluster = new SimulatedCluster(OLD, directory);
		Step load = cluster.plan(NEW).plan().steps().getLast();
		assertEquals(List.of(ResourceChange.Kind.RESTART), load.changes().stream().map(ResourceChange::kind).toList());
		assertFalse(load.isOutage());
		assertTrue(cluster.plan(edited(OLD, "A=1", "A=2")).plan().toString().contains("keeps the old values"));
		cluster.operate(cib -> cib.byId().get("mail").setPair("meta_attributes", "is-managed", "false"));
		assertRefused(() -> cluster.plan(NEW), "the old container would stay");
	}
}
