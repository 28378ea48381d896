package org.clusterwright.tests.failure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.cli.Main;
import org.clusterwright.core.diagram.whatif.FailureSummary;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.failure.NeverStarts;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.placement.StartProof;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import com.google.gson.JsonParser;
import org.clusterwright.core.editing.edits.GuidedEdit;

/** A service that would never start is the first thing that validate, what-if and Overview say. */
class NeverStartsTest {
	private static final String LOOP = "order o1: queue then mail  order o2: mail then queue";
	private static final String SPLIT = "colocation c1: mail with queue  colocation c2: mail with spool";
	private static final String PING = "clone net { primitive ping ocf:pacemaker:ping { params host_list=gw } } ";
	private static final String ROLES = "clone db { meta promotable=true primitive sql pgsql } ";

	@TempDir
	Path folder;

	private static String design(String statements) {
		return """
				cluster post {
				    stack debian12
				    cib-defaults no
				    node a id 1 { utilization ram=4 }
				    node b id 2 { utilization ram=4 }
				    primitive device fence_xvm { params pcmk_host_list="a b" pcmk_delay_max=15 }
				    primitive queue Dummy {}
				    primitive spool Dummy {}
				    primitive mail Dummy { utilization ram=8 }
				    %s
				}
				""".formatted(statements);
	}

	private static List<String> warnings(String design) {
		ParsedDesign parsed = Designs.LANGUAGE.validate(design);
		assertFalse(parsed.hasSyntaxErrors(), parsed.findings()::toString);
		// A check that throws would pass for one that finds nothing.
		NeverStarts.stopped(Stacks.effective(parsed.root().orElseThrow()));
		return parsed.findings().stream().filter(finding -> finding.code() == Code.NEVER_STARTS).map(Finding::message)
				.toList();
	}

	private String run(String statements, String command, String... options) throws IOException {
		List<String> words = new ArrayList<>(List.of(command,
				Files.writeString(folder.resolve("post.cluster"), design(statements)).toString()));
		words.addAll(List.of(options));
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		Main.run(words.toArray(String[]::new), InputStream.nullInputStream(), out, OutputStream.nullOutputStream());
		return out.toString(StandardCharsets.UTF_8);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', value = { LOOP + "|2|wait for each other",
			LOOP + " colocation spool with mail|2|wait for each other",
			LOOP + " order mail then spool kind=Optional|3|spool comes after",
			SPLIT + "|1|mail goes with spool, which is on",
			"group g { primitive x Dummy {} primitive y Dummy {} primitive z Dummy {} } order z then y|1|y in g would",
			"primitive off Dummy { meta target-role=Stopped } order off then mail|1|waits for off; off is disabled",
			"property placement-strategy=utilization|1|no capacity for mail",
			"property symmetric-cluster=false|4|no constraint admits queue",
			PING + "location mail rule \"pingd lt 2\" score=-INFINITY|1|where pingd is 1",
			"location mail rule \"not_defined pingd\" score=-INFINITY|1|where pingd is not set" })
	void theWarningGivesTheReason(String statements, int count, String reason) {
		List<String> warnings = warnings(design(statements));
		assertEquals(count, warnings.size(), warnings::toString);
		assertTrue(warnings.toString().contains(reason), warnings::toString);
	}

	@ParameterizedTest
	@ValueSource(strings = { PING + "location mail rule \"not_defined pingd or pingd lt 1\" score=-INFINITY",
			ROLES + "order db:promote then mail  location mail rule \"master-sql ne 1000\" score=-INFINITY",
			ROLES + "location mail rule \"sql-status ne PRI\" score=-INFINITY  colocation mail with queue "
					+ "location queue rule \"not_defined sql-data-status\" score=-INFINITY",
			"primitive own ocf:acme:probe {} location mail rule \"not_defined ready\" score=-INFINITY",
			"property placement-strategy=utilization  clone all { primitive sizes NodeUtilization }",
			"location mail rule \"date lt 2001-01-01\" score=-INFINITY", "property maintenance-mode=true",
			"property stop-all-resources=true " + LOOP, "ticket mail needs site" })
	void whatOnlyWaitsGetsNoWarning(String statements) {
		assertEquals(List.of(), warnings(design(statements)));
	}

	@Test
	void anEditIsNotBlamedForAnOldProblemThatItRewords() {
		String resources = "primitive x Dummy {} primitive y Dummy {} primitive off Dummy { meta target-role=Stopped }";
		String before = design(resources + " order first: off then y");
		String after = design(resources + " order renamed: off then x  order x then y");
		assertEquals(List.of("x"), GuidedEdit.newProblems(Designs.LANGUAGE, before, after).stream()
				.map(problem -> problem.message().split(" ")[0]).toList());
	}

	@ParameterizedTest
	@MethodSource("org.clusterwright.tests.failure.PlacementOracleTest#examples")
	void theExamplesStartAndNeedNoScheduler(String name) {
		assertEquals(List.of(), warnings(Designs.read(name)));
		Stacks.resources(Designs.effective(Designs.read(name))).ifPresent(graph -> {
			Map<String, String> monitored = new HashMap<>();
			graph.cib().root().all().flatMap(any -> any.value("attribute").stream())
					.filter(asked -> asked.matches("(ethmonitor|ping).*")).forEach(asked -> monitored.put(asked, "1"));
			assertTrue(StartProof.holds(graph, () -> monitored));
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { LOOP, SPLIT })
	void itIsSaidFirstAndNothingIsSurvived(String statements) throws IOException {
		assertTrue(run(statements, "validate").lines().findFirst().orElseThrow().contains(" error never-starts "));
		for (String said : List.of(run(statements, "what-if"), run(statements, "what-if", "a"),
				run(statements, "what-if", "b"), run(statements, "what-if", "--cold-start"),
				run(statements, "what-if", "--move", "mail", "b"))) {
			assertTrue(said.matches("(?s)Warning: (queue and )?mail would never start: .*outage.*"), said);
			assertFalse(said.matches("(?s).*(failover|mail restart|mail runs).*"), said);
		}
		assertTrue(JsonParser.parseString(run(statements, "what-if", "--json")).getAsJsonObject().get("neverStarts")
				.toString().contains("\"name\":\"mail\",\"resources\":[\"mail\"]"));
		FailureSummary summary = FailureSummary.of(Designs.LANGUAGE, Designs.LANGUAGE.validate(design(statements)),
				() -> false);
		assertEquals(0, summary.survived());
		assertTrue(summary.weaknesses().getFirst().title().endsWith(" would never start"));
		assertFalse(summary.weaknesses().stream().anyMatch(weakness -> weakness.title().contains("hangs")));
	}

	@Test
	void whatWaitsOnlyForADisabledResourceCountsAsDisabled() throws IOException {
		String waiting = "primitive off Dummy { meta target-role=Stopped } colocation mail with off ";
		assertTrue(run(waiting, "validate").contains(" info never-starts mail "));
		for (String said : List.of(run(waiting, "what-if"), run(waiting, "what-if", "a"),
				run(waiting, "what-if", "--cold-start"))) {
			assertFalse(said.contains("outage") || said.contains("would never start"), said);
		}
		assertTrue(run(waiting, "what-if", "a").contains("Outcome: failover"));
		assertTrue(run(waiting + LOOP, "validate").contains(" error never-starts mail "));
	}

	@Test
	void aTimelineNamesTheResourceThatIsStopped() throws IOException {
		assertTrue(run(SPLIT, "what-if", "a").contains("Not running before the failure: mail "));
	}

	@Test
	void whyKnowsALoop() {
		String said = WhyComparison.explainer(Cibs.text(CibTree.of(Designs.effective(design(LOOP)))))
				.why("mail", Optional.empty()).orElseThrow().sentences();
		assertTrue(said.contains("wait for each other") && said.contains("o1") && said.contains("o2"), said);
	}
}
