package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import javax.xml.parsers.DocumentBuilderFactory;

import com.google.gson.JsonObject;

import org.clusterwright.apply.client.ClientResult;
import org.clusterwright.apply.client.ClientResult.Verdict;
import org.clusterwright.apply.drill.DrillRecord;
import org.clusterwright.apply.drill.DrillReport;
import org.clusterwright.status.live.Place;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DrillReportTest {
	private final DrillRecord record = DrillRecord.begin("drill", "root@desk", Map.of("files", "node1"),
			Optional.empty());
	private boolean hasDesignFile = true;

	private void arrive(Verdict verdict, String detail) {
		record.expect("files", "node2");
		record.add(new ClientResult("files", "files", "node1", "node2", verdict, verdict == Verdict.ANSWERS ? 6.2 : -1,
				false, detail));
	}

	/** The report is made of what the nodes have kept, as after an interruption. */
	private DrillReport end(String failure) throws IOException {
		record.end(Optional.of(failure).filter(text -> !text.isEmpty()), false);
		return new DrillReport(SimulatedCluster.design(Designs.read("examples/nfs.cluster")), hasDesignFile,
				DrillRecord.parse(record.nextJson()).orElseThrow(), Place.SITE);
	}

	@Test
	void anOutageStandsBesideItsPrediction() throws IOException {
		record.expectRestart("node2");
		record.noteRestart("node2", "");
		record.noteRejoin("node2");
		arrive(Verdict.ANSWERS, "192.168.10.50:2049");
		DrillReport report = end("");
		assertEquals("The drill has passed. Its tests: 2 passed.", report.summary());
		JsonObject move = report.json().getAsJsonArray("moves").get(0).getAsJsonObject();
		assertEquals(6.2, move.get("outageSeconds").getAsDouble());
		assertTrue(move.get("predictedSeconds").getAsDouble() > 0, move::toString);
		assertFalse(report.json().getAsJsonArray("leftToPeople").isEmpty());
	}

	@Test
	void whatNoClientHasCheckedDoesNotPass() throws IOException {
		arrive(Verdict.NOT_CHECKED, "it has no floating address");
		assertEquals("The drill is incomplete. Its tests: 0 passed, 1 not checked.", end("").summary());
	}

	@Test
	void anIncompleteDrillListsItsGapsInEachReport(@TempDir Path folder) throws IOException {
		arrive(Verdict.ANSWERS, "192.168.10.50:2049 accepts a connection");
		record.expectTest("files", "it was not moved");
		record.expectTest("db-clone", "it runs on several nodes");
		record.noteReadiness(List.of("On node2, nfs may not work."));
		DrillReport report = end("");
		assertEquals("incomplete", report.json().get("outcome").getAsString());
		assertEquals(List.of("db-clone: not checked (it runs on several nodes).", "On node2, nfs may not work."),
				report.gaps());
		List<Path> files = report.write(folder);
		for (Path file : files) {
			String text = Files.readString(file);
			assertTrue(text.contains("incomplete") && text.contains("accepts a connection")
					&& report.gaps().stream().allMatch(text::contains) && !text.contains("Passed."), text);
		}
		assertTrue(Files.readString(files.getLast()).contains("errors=\"1\""));
	}

	@Test
	void aReadinessWarningAloneMakesItIncomplete() throws IOException {
		arrive(Verdict.ANSWERS, "192.168.10.50:2049");
		record.noteReadiness(List.of("On node2, nfs may not work."));
		assertEquals("The drill is incomplete. Its tests: 1 passed. Open readiness warnings: 1.", end("").summary());
	}

	@Test
	void supportNeedsNoTestAndIsNone() throws IOException {
		record.noteSupport("files");
		arrive(Verdict.NOT_CHECKED, "it has no floating address");
		assertEquals(List.of("There was no service to test."), end("").gaps());
		record.add(new ClientResult("web", "web", "node1", "node2", Verdict.ANSWERS, 1, false, "HTTP 200"));
		assertEquals("The drill has passed. Its tests: 1 passed.", end("").summary());
	}

	@Test
	void theWayBackIsNoTest() throws IOException {
		arrive(Verdict.NO_ANSWER, "it refuses connections");
		record.add(new ClientResult("files", "files", "node1", "node1", Verdict.ANSWERS, 9, true, "HTTP 200"));
		assertEquals("The drill has failed. Its tests: 0 passed, 1 failed.", end("it refuses").summary());
	}

	@Test
	void aServiceThatFailsWhereItHasStayedFailsTheDrill() throws IOException {
		arrive(Verdict.ANSWERS, "192.168.10.50:2049");
		record.add(new ClientResult("proxy", "proxy", "node2", "node2", Verdict.NO_ANSWER, -1, false, "HTTP 503"));
		JsonObject json = end("").json();
		assertEquals("failed", json.get("outcome").getAsString());
		assertEquals("proxy on node2, where it had stayed",
				json.getAsJsonArray("moves").get(1).getAsJsonObject().get("title").getAsString());
	}

	@Test
	void withoutADesignThereIsNoChecksum(@TempDir Path folder) throws IOException {
		hasDesignFile = false;
		List<Path> files = end("it was lost").write(folder);
		assertFalse(Files.readString(files.getFirst()).contains("SHA-256"));
		assertTrue(Files.readString(files.get(1)).contains("\"designSha256\": null"));
		assertFalse(Files.readString(files.getLast()).contains("sha256"));
	}

	@Test
	void anAnswerBeforeTheNodesRestartDoesNotCount() throws IOException {
		record.expectRestart("node2");
		arrive(Verdict.ANSWERS, "192.168.10.50:2049");
		assertEquals("The drill has failed. Its tests: 1 passed, 2 not tried.", end("it was lost").summary());
	}

	@Test
	void aFencingThatHitsAnotherNodeHasFailed() throws IOException {
		record.expectRestart("node2");
		record.expectRestart("node1");
		record.noteEmptied("node2");
		assertEquals("The drill has failed. Its tests: 0 passed, 1 failed, 1 not tried.",
				end("node1 has restarted").summary());
	}

	@Test
	void onlyAnInterruptedDrillIsResumed() throws IOException {
		assertTrue(record.isResumableAs("drill", Duration.ofDays(1)));
		assertFalse(record.isResumableAs("drill --moves-only", Duration.ofDays(1)));
		end("it was lost");
		assertFalse(record.isResumableAs("drill", Duration.ofDays(1)));
		assertEquals(Optional.empty(), DrillRecord.parse(record.nextJson().substring(0, 80)));
	}

	@Test
	void aNodesWordsStayText(@TempDir Path folder) throws Exception {
		String words = "<script>alert(1)</script> & ]]> \u001b[31m";
		arrive(Verdict.NO_ANSWER, words);
		List<Path> files = end(words).write(folder);
		String page = Files.readString(files.getFirst());
		assertTrue(page.contains("&lt;script&gt;alert") && !page.contains("<script>alert"), page);
		assertEquals(2, DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(files.getLast().toFile())
				.getElementsByTagName("failure").getLength());
	}
}
