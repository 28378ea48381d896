package org.clusterwright.tests.diagram;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.clusterwright.core.diagram.ProblemSigns;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Sign;
import org.clusterwright.core.diagram.StorageScene;
import org.clusterwright.core.diagram.StorageSummary;
import org.clusterwright.core.diagram.TextPlaces;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

class PictureSignsTest {
	private static Finding finding(Severity severity, Code code, Place place) {
		return new Finding(code, severity, place, List.of());
	}

	@Test
	void aThingHasOneSignForAllItsErrorsAndOneForItsWarnings() {
		String text = Designs.tutorial();
		Scene scene = StorageScene.of(Designs.effective(text), false);
		TextPlaces places = new TextPlaces(scene, text);
		List<Box> drbd = scene.boxes().stream().filter(b -> b.text().equals("/dev/drbd1")).toList();
		Place resource = places.of(drbd.get(0)).orElseThrow();
		List<Finding> findings = new ArrayList<>(List.of(finding(Severity.WARNING, Code.NOT_FENCED, resource), finding(Severity.ERROR, Code.EMPTY_DESIGN, resource), finding(Severity.INFO, Code.NOT_FENCED, resource)));
		Map<Box, List<Sign>> signs = new ProblemSigns(findings, places).signs(scene);
		assertEquals(List.of(Severity.ERROR, Severity.WARNING), signs.get(drbd.get(0)).stream().map(Sign::severity).toList());
		assertEquals(List.of("", ""), signs.get(drbd.get(0)).stream().map(Sign::word).toList());
		assertTrue(signs.keySet().containsAll(drbd), "the resource is on each of its hosts");
		findings.add(finding(Severity.ERROR, Code.TEXT_NOT_UTF8, new Place(resource.offset() + 1, 1, 1, 1)));
		Sign errors = new ProblemSigns(findings, places).signs(scene).get(drbd.get(0)).get(0);
		assertEquals("2", errors.word());
		assertEquals(findings.get(1).message() + "\n" + findings.get(3).message(), errors.text());
	}

	@Test
	void theSummaryKeepsEverythingThatHasALiveState() {
		Scene summary = StorageSummary.of(StorageScene.of(Designs.effective(Designs.tutorial()), false));
		for (String node : List.of("an-node01", "an-node02")) {
			assertEquals(List.of(node, "vm1", "vm2", "vm3", "vm4", "/dev/drbd0", "/dev/drbd1", "/dev/drbd2", "/shared", "bond1"),
					summary.stops().stream().filter(b -> summary.node(b).orElseThrow().equals(node)).map(Box::text).toList());
		}
		assertTrue(summary.height() < 200);
	}
}
