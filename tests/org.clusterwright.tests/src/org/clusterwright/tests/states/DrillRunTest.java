package org.clusterwright.tests.states;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

import org.clusterwright.apply.drill.DrillRecord;
import org.clusterwright.apply.drill.DrillReport;
import org.clusterwright.apply.job.DrillProgress;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Step;
import org.clusterwright.status.live.Place;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Drills in the model, from their plan to their report. */
@StartsPrograms
class DrillRunTest {
	@TempDir
	Path directory;

	private ModelSite site(String state) {
		return new ModelSite(Trial.build(state, new PacemakerTools(directory)));
	}

	private static void run(ModelSite site, ChangePlan plan) throws IOException {
		assertEquals(List.of(), plan.obstacles());
		for (Step step : plan.steps()) {
			for (Action action : step.actions()) {
				action.perform(site);
			}
		}
	}

	private static DrillReport drill(ModelSite site) throws IOException {
		run(site, new GuardCalls(site, "job DRILL --moves-only").plan());
		DrillRecord record = DrillProgress.onNodes(site.survey()).orElseThrow();
		record.end(Optional.empty(), false);
		return new DrillReport(site.cluster.layout.design(), true, record, Place.SITE);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			class="ocf" provider="pacemaker" type="ping"    | false | true
			class="systemd" type="mariadb"                  | true  | false
			class="systemd" type="libvirtd"                 | true  | true
			class="systemd" type="orders"                   | false | false
			""")
	void aCloneNeedsATestUnlessItIsMereSupport(String agent, boolean isNeeded, boolean passes) throws IOException {
		ModelSite site = site("two, served");
		Machine node = site.cluster.node("node1");
		site.cluster.configure(node, node.configuration
				.replace("</resources>", "<clone id=\"extra\">\n<primitive id=\"one\" " + agent
						+ "/>\n</clone>\n</resources>")
				.replace("</constraints>", (isNeeded ? "<rsc_order id=\"o\" first=\"extra\" then=\"files\"/>\n" : "")
						+ "</constraints>"));
		site.cluster.settle();
		assertEquals(passes ? List.of()
				: List.of("extra: not checked (it runs on several nodes, and has no floating address)."),
				drill(site).gaps());
	}

	@Test
	void aReadinessWarningIsInTheReportAndANoteIsNot() throws IOException {
		assertEquals(List.of("On node2, web may not work: its words."),
				drill(site("two, served, node2~readiness~^~web lacks\\napp differs")).gaps());
	}

	@Test
	void aSkippedReadinessCheckLeavesItIncomplete() throws IOException {
		assertEquals(List.of("The readiness check was skipped."),
				drill(site("two, served, .*~skipped~\\A~readiness")).gaps());
	}

	/** The role of the drill's location counts for nothing, since that has a rule. */
	@Test
	void noMoveIsPlannedToACopyWithANegativeScore() throws IOException {
		ModelSite site = site("three, replica node1, .*~cib~(name=\"master-ledger\" value=\")100\"~$1-5\"");
		assertEquals(List.of(), new GuardCalls(site, "drill-move node2 ledger").plan().steps().stream()
				.flatMap(step -> step.changes().stream()).toList());
	}

	@Test
	void oneLostAnswerDuringASlowBootIsNoSwappedDevice() throws IOException {
		ModelSite site = site("two");
		ChangePlan plan = new GuardCalls(site, "drill-restart node2").plan();
		long late = Duration.ofMinutes(8).toNanos();
		AtomicBoolean wasSilent = new AtomicBoolean();
		site.cluster.node("node2").edits.put("boot-id", answer -> wasSilent.get() ? answer : answer.replace("up", ""));
		site.cluster.node("node1").edits.put("boot-id",
				answer -> site.nanoTime() > late && !wasSilent.getAndSet(true) ? "" : answer);
		run(site, plan);
		assertTrue(wasSilent.get());
	}
}
