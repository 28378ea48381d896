package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;

import org.clusterwright.apply.drill.DrillRecord;
import org.clusterwright.apply.drill.DrillReport;
import org.clusterwright.apply.state.Design;
import org.clusterwright.status.live.Place;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;

/** The record of a drill by release 1.6.0 can be resumed, and gives the report that it gave. */
class ReleasedDrillTest {
	private static String read(String name) {
		return Designs.read("testdata/released/8c23595f/drill/" + name);
	}

	@Test
	void anUnfinishedOneKnowsWhatIsLeft() {
		DrillRecord record = DrillRecord.parse(read("unfinished.json")).orElseThrow();
		assertTrue(record.isResumableAs("drill", Duration.ofDays(36500)));
		assertEquals(Map.of("files", "node1"), record.homes());
		assertTrue(record.hasRestarted("node2"));
		assertFalse(record.hasRestarted("node1"));
		assertTrue(record.untried().get("files").contains("node1"));
	}

	@Test
	void theReportKeepsItsFieldsAndResults() throws IOException {
		DrillRecord record = DrillRecord.parse(read("finished.json")).orElseThrow();
		Design design = Design.despiteErrors(Designs.LANGUAGE.validate(read("files.cluster"))).orElseThrow();
		JsonObject released = JsonParser.parseString(read("report.json")).getAsJsonObject();
		// No client had checked its moves, which 1.6.0 still called passed.
		released.addProperty("outcome", "incomplete");
		assertKept("", released, new DrillReport(design, true, record, Place.PRACTICE).json());
	}

	/** Sentences and predictions may change, and fields may be added. */
	private static void assertKept(String path, JsonElement released, JsonElement today) {
		assertTrue(today != null && released.getClass() == today.getClass(), path);
		if (released.isJsonObject()) {
			released.getAsJsonObject().asMap()
					.forEach((key, value) -> assertKept(path + "." + key, value, today.getAsJsonObject().get(key)));
		} else if (released.isJsonArray()) {
			for (int i = 0; i < released.getAsJsonArray().size(); i++) {
				assertKept(path, released.getAsJsonArray().get(i), today.getAsJsonArray().get(i));
			}
		} else if (!released.toString().contains(" ") && !path.endsWith("predictedSeconds")) {
			assertEquals(released, today, path);
		}
	}
}
