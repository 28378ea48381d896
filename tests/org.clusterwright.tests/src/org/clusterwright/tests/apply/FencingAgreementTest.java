package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

import org.clusterwright.apply.operate.ActionPlan;
import org.clusterwright.apply.operate.Request;
import org.clusterwright.apply.state.Design;
import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.core.imports.ImportSources;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.failure.Parts;
import org.clusterwright.model.failure.Verdict;
import org.clusterwright.model.failure.WhatIf;
import org.clusterwright.status.FailoverOutlook;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.status.ProbedCib;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Validate, what-if, status and check-fencing agree on whether node1 can be fenced, however the CIB spells that. CIBS
 * and CIBS_SEED choose others, and CIBS_FOLDER keeps them for releng/bed fencer.
 */
@StartsPrograms
class FencingAgreementTest {
	private static final int CIBS = Integer.parseInt(System.getenv().getOrDefault("CIBS", "10"));
	private static final Design DESIGN = SimulatedCluster.design(Designs.read("examples/qnetd.cluster"));

	private record Answers(boolean isValid, Verdict whatIf, FailoverOutlook.Reply status, boolean passesCheck) {
	}

	@TempDir
	Path directory;

	private Answers answers(String cib) throws Exception {
		String corosync = "/etc/corosync/corosync.conf";
		Path folder = Files.createTempDirectory(directory, "cib");
		Files.writeString(folder.resolve("corosync.conf"), DESIGN.text("node1", corosync));
		Files.writeString(folder.resolve("cib.xml"), cib);
		String text = new DesignImport(Designs.LANGUAGE).read(ImportSources.read(folder.toString()), List.of()).text();
		EffectiveCluster cluster = Designs.effective(text);
		ActionPlan check = new OperatedCluster(DESIGN, cib, folder).actions()
				.plan(new Request(Request.Kind.CHECK_FENCING, "", ""));
		return new Answers(
				Collections.disjoint(Designs.codes(text), List.of("not-fenced", "fence-device-banned", "no-power-off")),
				WhatIf.of(cluster).failure(List.of(Parts.of(cluster).named("node1").orElseThrow())).verdict(),
				ProbedCib.outlook(folder, cib, PlannedCluster.of(DESIGN.cluster())).nodes().get("node1"),
				!check.warnings().contains("No device would really fence node1."));
	}

	@Test
	void noSpellingChangesAnAnswer() throws Exception {
		Random random = new Random(Long.parseLong(System.getenv().getOrDefault("CIBS_SEED", "1")));
		List<String> wrong = new ArrayList<>();
		for (int i = 0; i < CIBS; i++) {
			RespelledFencing.Fault fault = RespelledFencing.Fault.values()[i % 2 == 0 ? 0 : Math.max(1, i % 5)];
			String cib = new RespelledFencing(random, fault).cib();
			if (System.getenv("CIBS_FOLDER") != null) {
				Files.writeString(Path.of(System.getenv("CIBS_FOLDER"), i + "-" + fault + ".xml"), cib);
			}
			// A BMC that claims every node is also called for node2, so what-if cannot tell whose it is.
			Verdict fenced = cib.contains("\"pcmk_host_check\" value=\"NONE\"") ? Verdict.UNKNOWN : Verdict.FAILOVER;
			Answers expected = i % 2 == 0 ? new Answers(true, fenced, FailoverOutlook.Reply.YES, true)
					: new Answers(false, Verdict.BLOCKED, FailoverOutlook.Reply.NO, false);
			Answers given = answers(cib);
			if (!given.equals(expected)) {
				wrong.add(i + "-" + fault + ": " + given);
			}
		}
		assertEquals(List.of(), wrong);
	}

	private Answers withAgent(String agent) throws Exception {
		return answers(new RespelledFencing(new Random(1), RespelledFencing.Fault.NONE).cib()
				.replaceAll("(id=\"(?:own|t)\" class=\"stonith\" type=\")[^\"]*", "$1" + agent));
	}

	@Test
	void anActionThatDoesNotFenceGivesNoYes() throws Exception {
		Answers answers = answers(new RespelledFencing(new Random(1), RespelledFencing.Fault.NONE).cib().replaceAll(
				"<nvpair id=\"([^\"]*)\" name=\"(?:pcmk_host_list|pcmk_host_map|hostname)\"",
				"<nvpair id=\"$1-action\" name=\"pcmk_reboot_action\" value=\"metadata\"/>$0"));
		assertEquals(Verdict.UNKNOWN, answers.whatIf());
		assertEquals(FailoverOutlook.Reply.UNKNOWN, answers.status());
	}

	@Test
	void anAgentThatDoesNotFenceGivesNoYes() throws Exception {
		assertEquals(new Answers(false, Verdict.DATA_AT_RISK, FailoverOutlook.Reply.NO, false), withAgent("null"));
		assertEquals(new Answers(false, Verdict.BLOCKED, FailoverOutlook.Reply.NO, false), withAgent("ssh"));
		assertEquals(new Answers(false, Verdict.DATA_AT_RISK, FailoverOutlook.Reply.NO, false),
				withAgent("external/ssh"));
		assertEquals(new Answers(true, Verdict.UNKNOWN, FailoverOutlook.Reply.UNKNOWN, true), withAgent("fence_own"));
	}
}
