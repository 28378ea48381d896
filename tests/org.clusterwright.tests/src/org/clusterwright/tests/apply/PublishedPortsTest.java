package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.drift.Drift;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.formats.setup.BuildStep;
import org.clusterwright.formats.setup.BuildSteps;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StagedNode;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A reload of firewalld keeps a container's ports. releng/bed selinux-machine tries that with the real programs. */
@StartsPrograms
class PublishedPortsTest {
	private static final String CONTAINER = "service web { start podman c { image i  run-opts \"-p 8080:80\" } }";

	@TempDir
	Path folder;

	private static String design(String stack, String more) {
		return Designs.read("examples/postgresql.cluster").replace("debian12", stack).replaceFirst("}\\s*$",
				more + "\n}\n");
	}

	private static Optional<BuildStep> step(String stack, String more) {
		return BuildSteps.of(Designs.effective(design(stack, more))).find("container-ports");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', value = { "el9 | true | " + CONTAINER, "el10 | true | " + CONTAINER,
			"el9 | true | primitive c podman { params image=i }", "el9 | true | bundle b { podman { image i } }",
			"debian13 | false | " + CONTAINER, "el9 | false | firewall { manage no } " + CONTAINER,
			"el9 | false | service web { start podman c { image i  run-opts \"--network host\" } }" })
	void theBuildEnablesTheUnitWhereItIsNeeded(String stack, boolean isNeeded, String more) {
		assertEquals(isNeeded ? List.of("systemctl enable --now netavark-firewalld-reload") : List.of(),
				step(stack, more).map(BuildStep::commands).orElse(List.of()));
	}

	@ParameterizedTest
	@CsvSource({ "echo disabled; exit 1, 1", "echo enabled-runtime, 1", "echo enabled, 0", "echo masked; exit 1, 0",
			"echo not-found; exit 4, 0", "exit 1, 0" })
	void onlyAUnitThatCanBeEnabledIsWork(String answer, int status) {
		StagedNode node = new StagedNode(folder, "node1").silent("podman").program("systemctl", answer);
		assertEquals(status, node.run(step("el9", CONTAINER).orElseThrow().test(), "").exit());
	}

	@Test
	void aNodeThatHasYetToGetPodmanIsPlannedFor() {
		StagedNode node = new StagedNode(folder, "node1").program("systemctl", "echo not-found; exit 4");
		assertEquals(1, node.run("PATH=$STATE/bin\n" + step("el9", CONTAINER).orElseThrow().test(), "").exit());
	}

	@Test
	void aClusterThatWasBuiltWithoutTheUnitOnlyGetsAWarning() throws IOException {
		String without = LivePlanTest.DESIGN.replace("debian12", "el9");
		String text = without.replace("start ip 192.168.10.60/24", "start podman c { image i }");
		for (String built : List.of(without, text)) {
			SimulatedCluster cluster = new SimulatedCluster(built, folder);
			cluster.answer("two", "build-step container-ports", "undone\n");
			ChangePlan plan = cluster.plan(text).plan();
			boolean isNew = built.equals(without);
			assertEquals(isNew, plan.steps().toString().contains("16-container-ports.sh"));
			assertEquals(!isNew, plan.steps().isEmpty());
			assertEquals(!isNew, plan.warnings().toString().contains("Containers and firewalld"));
			assertEquals(isNew, Drift.of(cluster.survey(text), Optional.empty()).items().toString()
					.contains("build:container-ports"));
		}
	}

	@Test
	void aChangeRestoresThePortsUnlessTheUnitDoes() throws IOException {
		Path old = Files.writeString(folder.resolve("old.cluster"), design("el9", CONTAINER));
		Path next = Files.writeString(folder.resolve("new.cluster"),
				design("el9", CONTAINER + " firewall { allow-tcp 9100 }"));
		String procedure = Cli.run("runbook", next.toString(), "--since", old.toString()).assertExit(0).out();
		int start = procedure.indexOf("firewall-cmd --reload");
		String script = "PATH=$STATE/bin\n" + procedure.substring(start, procedure.indexOf("```", start));
		String reload = "firewall-cmd [--reload]\n";
		String restore = reload + "podman [network] [reload] [--all]\n";
		StagedNode node = new StagedNode(folder, "node1").silent("firewall-cmd").program("systemctl", "exit 4");
		assertEquals(reload, calls(node, script));
		node.program("podman", "if [ $1 = info ]; then echo $BACKEND; else note podman \"$@\"; fi");
		assertEquals(restore, calls(node.with("BACKEND", "netavark"), script));
		assertEquals(reload, calls(node.program("systemctl", "exit 0"), script));
		assertEquals(restore, calls(node.with("BACKEND", "cni"), script));
	}

	private static String calls(StagedNode node, String script) {
		node.run(script, "").assertOk();
		return node.calls();
	}
}
