package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.SimulatedCluster.edited;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import org.clusterwright.apply.offline.OfflinePlanner;
import org.clusterwright.apply.state.Design;
import org.clusterwright.core.bundle.packing.BundledChange;
import org.clusterwright.core.runbook.RunbookSection;
import org.clusterwright.core.runbook.RunbookStep;
import org.clusterwright.model.text.ShellQuote;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The way back of a written change works from each command at which it may have stopped, and leaves nothing set. */
@StartsPrograms
class WrittenWayBackTest {
	private static final String TWO = edited(LivePlanTest.DESIGN, "domain example.com", "");
	private static final String THREE = edited(TWO, "service web",
			"node three id 3 { nic eno1  bmc 192.168.10.113  method bmc { call bmc } }\nservice web");
	/** The model knows only these, and nothing else may run on this machine. */
	private static final Pattern MODELED = Pattern.compile("systemctl (start|stop) (pacemaker|corosync)|crm_attribute"
			+ "|crm_node --force|resources_running|60-load-cib");

	@TempDir
	Path directory;

	@Test
	void fromANewNodeThatMayBeDead() throws IOException {
		Procedure procedure = goBack(TWO, THREE, "three");
		assertEquals("sh steps/60-load-cib.sh --check --undo 3 --ended cluster:maintenance-mode",
				check(procedure.back()));
		assertEquals("sh steps/60-load-cib.sh --check --since 3 --ended cluster:maintenance-mode",
				check(procedure.steps()));
	}

	@Test
	void fromANewNodeThatNeverJoinsTheStoppedCluster() throws IOException {
		String device = "qdevice { host 192.168.10.40 }\nservice web";
		assertTrue(check(goBack(edited(TWO, "service web", device), edited(THREE, "service web", device), "three")
				.back()).contains("stop-all-resources"));
	}

	@Test
	void fromASecondNodeThatMayBeDead() throws IOException {
		goBack(TWO.replaceFirst("node two .*", ""), TWO, "two");
	}

	@Test
	void fromANodeThatLeaves() throws IOException {
		goBack(THREE, TWO, "");
	}

	@Test
	void fromOneNodeAtATime() throws IOException {
		String linked = edited(edited(TWO, "{ nic eno1", "{ nic eno1  nic eno2"), "fence-device",
				"network ring 10.1.0.0/24 on nic eno2 ring1\nfence-device");
		assertTrue(check(goBack(TWO, linked, "").back()).endsWith("--ended one:standby,two:standby"));
	}

	@Test
	void fromAFullStop() throws IOException {
		assertTrue(check(goBack(TWO, edited(TWO, "10.1{id}", "10.2{id}"), "").back())
				.endsWith("--ended cluster:stop-all-resources"));
	}

	private record Procedure(List<RunbookStep> steps, List<RunbookStep> back) {
	}

	private static String check(List<RunbookStep> steps) {
		return steps.stream().flatMap(step -> step.lines().stream()).filter(line -> line.contains("--check "))
				.findAny().orElseThrow();
	}

	/** @param dead a new node, which is dead when the way back begins */
	private Procedure goBack(String before, String after, String dead) throws IOException {
		Design earlier = SimulatedCluster.design(before);
		Design later = SimulatedCluster.design(after);
		List<RunbookSection> sections = RunbookSection.of(OfflinePlanner.procedure(Designs.LANGUAGE, earlier.parsed(),
				later.parsed()).document(later.cluster(), later.plan()), List.of("one", "two", "three"));
		Procedure procedure = new Procedure(steps(sections, false), steps(sections, true));
		List<String> there = commands(procedure.steps(), "");
		StringBuilder script = new StringBuilder(Designs.read("testdata/written-changes/model.sh"));
		for (int count = 0; count <= there.size(); count++) {
			script.append("begin " + count + " " + String.join(" ", earlier.nodeNames()) + "\n")
					.append(String.join("", there.subList(0, count))).append("turn_back " + dead + "\n")
					.append(String.join("", commands(procedure.back(), dead))).append("finish\n");
		}
		Files.writeString(directory.resolve("run.sh"), script);
		assertEquals("", Tool.run(directory, "bash", "run.sh").assertOk().output());
		return procedure;
	}

	private static List<RunbookStep> steps(List<RunbookSection> sections, boolean isBack) {
		return sections.stream().filter(section -> section.chapter().equals(BundledChange.GOING_BACK) == isBack)
				.flatMap(section -> section.steps().stream()).toList();
	}

	/** The procedure says to leave out the commands that stop the cluster on a dead node, and no others. */
	private static List<String> commands(List<RunbookStep> steps, String dead) {
		List<String> commands = new ArrayList<>();
		for (RunbookStep step : steps) {
			// A person goes on only after "ok".
			String lines = String.join("\n", step.lines()).replace(" && echo ok", "");
			if (MODELED.matcher(lines).find() && !(step.nodes().equals(List.of(dead)) && lines.contains(".removed"))) {
				step.nodes().stream().limit(step.onEach() ? Long.MAX_VALUE : 1)
						.forEach(node -> commands.add("on " + node + " " + ShellQuote.single(lines) + "\n"));
			}
		}
		return commands;
	}
}
