package org.clusterwright.tests.prove;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.prove.Comparison;
import org.clusterwright.prove.Proof;
import org.clusterwright.prove.ProofJson;
import org.clusterwright.prove.ProofReport;
import org.clusterwright.prove.Subject;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** What is made of judged recordings: the report, JSON, and the comparison of two designs. */
class ProofReportTest {
	private static Proof proof(Recorded... tests) {
		return Proof.of(tests[0].subject(), Instant.ofEpochMilli(tests[0].recording().begun()), Duration.ofSeconds(75), Stream.of(tests).map(Recorded::result).toList());
	}

	private static String text(Proof proof) {
		return ProofReport.of(proof, Optional.empty()).markdown().replaceAll("[\\s\u00a0]+", " ").replace("\\", "");
	}

	@Test
	void theReportHasTheVerdictFirstAndTheEvidenceBesideThePrediction() throws IOException {
		String text = text(proof(Recorded.of("no-delay", "F1"), Recorded.of("no-delay", "N1a"), Recorded.of("no-delay", "Q1")));
		int from = 0;
		for (String part : List.of("The design did not pass Q1.", "1 passed, 1 failed, 1 simulated without a fault", "| F1 | hang an-node01 (method ipmi) | real | **\u2713 passed** | 11 s |",
				"| N1a | turn off switch1 | simulated | no fault found |", "The bonds are simulated.", "| `vm1` | `an-node01` | `an-node02` | `an-node02` |",
				"| 9 s | an-node01 was switched off by its BMC", "targeting an-node01.alteeve.com using ipmi_an01 returned 0")) {
			from = text.indexOf(part, from);
			assertTrue(from >= 0, part + "\n" + text);
		}
	}

	@Test
	void onlyARealPassIsCalledOne() throws IOException {
		assertTrue(text(proof(Recorded.of("no-delay", "F1"))).contains("passed every test of this selection"));
		assertFalse(text(proof(Recorded.of("no-delay", "N1a"))).contains("passed every"));
		assertTrue(text(proof(Recorded.of("one-switch", "N1a").stalled(5_000))).contains("too busy to decide N1a"));
	}

	@Test
	void aPassSaysWhatItDoesNotShow() throws IOException {
		Recorded recorded = Recorded.of("no-delay", "N1a");
		String text = text(proof(recorded.as("L2")));
		assertTrue(text.contains("Clients cannot reach vm3 and vm4"), text);
		assertEquals("Full redundancy returns.", recorded.as("N1b").result().forecast().orElseThrow().summary());
		assertFalse(text(proof(recorded)).contains("is written for"));
		Subject moved = Subject.of(Designs.LANGUAGE.on(StackName.EL9).parse(Designs.tutorial()), Designs.LANGUAGE);
		assertTrue(text(Proof.of(moved, Instant.EPOCH, Duration.ZERO, List.of(recorded.result()))).contains("written for rhcs3, but was tested on el9"));
	}

	@Test
	void aDesignWithErrorsDoesNotPass() throws IOException {
		Subject wrong = Subject.of(Designs.LANGUAGE.validate(Designs.read("testdata/prove/swapped-outlets.cluster")), Designs.LANGUAGE);
		String text = text(Proof.of(wrong, Instant.EPOCH, Duration.ZERO, List.of(Recorded.of("no-delay", "F1").result())));
		assertTrue(text.contains("The design has errors") && text.contains("Line ") && !text.contains("passed every"), text);
	}

	@Test
	void aDesignThatCouldForgeItsResultsIsFlagged() throws IOException {
		String design = Designs.read("examples/apache.cluster").replace("    domain ", "    raw /etc/systemd/system/corosync.service.d/x.conf at file \"[Service]\"\n    domain ");
		Subject forging = Subject.of(Designs.LANGUAGE.validate(design), Designs.LANGUAGE);
		assertTrue(text(Proof.of(forging, Instant.EPOCH, Duration.ZERO, List.of(Recorded.of("no-delay", "F1").result()))).contains("The design runs its own code"));
		assertEquals(List.of(), proof(Recorded.of("no-delay", "F1")).warnings());
	}

	@Test
	void aNodesLogCannotWriteIntoThePage() throws IOException {
		String page = ProofReport.of(proof(Recorded.of("no-delay", "F1").logging(l -> l.replace("returned 0", "returned 0 <script>\u001b[2J"))), Optional.empty()).html();
		assertTrue(page.contains("&lt;script&gt;") && !page.contains("<script") && !page.contains("\u001b"), page);
	}

	@Test
	void aDelayCuresTheRaceAndCostsItsTime() throws IOException {
		Proof before = proof(Recorded.of("no-delay", "F1"), Recorded.of("no-delay", "Q1"));
		Proof after = proof(Recorded.of("sound", "F1"), Recorded.of("sound", "Q1"));
		StringWriter saved = new StringWriter();
		try (JsonWriter json = new JsonWriter(saved)) {
			ProofJson.write(before, Optional.empty(), json.beginObject());
			json.endObject();
		}
		for (List<Comparison.Row> rows : List.of(Comparison.rows(before), ProofJson.read(saved.toString()).orElseThrow())) {
			assertEquals(List.of("F1 (hang an-node01): failover grows from 11 to 30 s", "Q1 (cut off a running node): no longer fails"), Comparison.of("before", rows, after).changes());
			assertEquals(List.of(), Comparison.of("itself", rows, before).changes());
		}
		assertTrue(Comparison.of("after", Comparison.rows(after), before).changes().getLast().contains("now fails. an-node01 and an-node02 fenced each other"));
	}
}
