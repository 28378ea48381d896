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
import org.clusterwright.core.bundle.BundleFormat;
import org.clusterwright.core.bundle.packing.PackingList;
import org.clusterwright.core.bundle.packing.PackingText;
import org.clusterwright.core.bundle.packing.Shipment;
import org.clusterwright.core.document.ScriptedDocument;
import org.clusterwright.core.document.SiteStep;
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
		ScriptedDocument procedure = goBack(TWO, THREE, "three");
		assertTrue(procedure.back().stream().noneMatch(step -> step.nodes().contains("three")));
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

	private static String check(List<SiteStep> steps) {
		SiteStep check = steps.stream().filter(step -> step.commands().getOrDefault("one", "").contains("--check "))
				.findAny().orElseThrow();
		assertEquals(SiteStep.Kind.RUN, check.kind(), "no answer gets past it");
		return check.commands().get("one");
	}

	/** @param dead a new node, which is dead when the way back begins */
	private ScriptedDocument goBack(String before, String after, String dead) throws IOException {
		Design earlier = SimulatedCluster.design(before);
		Design later = SimulatedCluster.design(after);
		ScriptedDocument procedure = OfflinePlanner
				.procedure(Designs.LANGUAGE, earlier.parsed(), later.parsed()).change().scripted()
				.apply(new PackingText(later.cluster(),
						Shipment.empty(later.cluster(), new PackingList(List.of())), BundleFormat.TAR_GZ));
		List<String> there = commands(procedure.steps());
		StringBuilder script = new StringBuilder(Designs.read("testdata/written-changes/model.sh"));
		for (int count = 0; count <= there.size(); count++) {
			script.append("begin " + count + " " + String.join(" ", earlier.nodeNames()) + "\n")
					.append(String.join("", there.subList(0, count))).append("turn_back " + dead + "\n")
					.append(String.join("", commands(procedure.back()))).append("finish\n");
		}
		Files.writeString(directory.resolve("run.sh"), script);
		assertEquals("", Tool.run(directory, "bash", "run.sh").assertOk().output());
		return procedure;
	}

	/** What is left to a person on a node without a bundle is taken as done there. */
	private static List<String> commands(List<SiteStep> steps) {
		List<String> commands = new ArrayList<>();
		for (SiteStep step : steps) {
			step.commands().entrySet().stream().limit(step.order() == SiteStep.Order.ONCE ? 1 : Long.MAX_VALUE)
					.filter(own -> step.kind() == SiteStep.Kind.RUN && MODELED.matcher(own.getValue()).find())
					.forEach(own -> commands
							.add("on " + own.getKey() + " " + ShellQuote.single(own.getValue()) + "\n"));
			Pattern.compile("(?s)(\\S+) has no new bundle.*earlier one:\n(.*)").matcher(step.text()).results()
					.filter(found -> MODELED.matcher(found.group(2)).find()).forEach(found -> commands
							.add("on " + found.group(1) + " " + ShellQuote.single(found.group(2)) + "\n"));
		}
		return commands;
	}
}
