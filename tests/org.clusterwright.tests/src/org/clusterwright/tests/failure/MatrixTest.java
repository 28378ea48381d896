package org.clusterwright.tests.failure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterwright.core.diagram.DiagramOptions;
import org.clusterwright.core.diagram.LiveState;
import org.clusterwright.core.diagram.Look.Tone;
import org.clusterwright.core.diagram.NetworkScene;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.Shape;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.StorageScene;
import org.clusterwright.core.diagram.whatif.BrokenParts;
import org.clusterwright.core.diagram.whatif.Consequences;
import org.clusterwright.core.diagram.whatif.Forecast;
import org.clusterwright.core.diagram.whatif.Matrix;
import org.clusterwright.core.diagram.whatif.PartBoxes;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.failure.Part;
import org.clusterwright.model.failure.Parts;
import org.clusterwright.model.failure.Prediction;
import org.clusterwright.model.failure.Verdict;
import org.clusterwright.model.failure.WhatIf;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MatrixTest {
	private static final ParsedDesign TUTORIAL = Designs.LANGUAGE.parse(Designs.tutorial());
	private static final EffectiveCluster CLUSTER = Stacks.effective(TUTORIAL.root().orElseThrow());

	/** The shortcuts of the matrix against playing every pair through. */
	@ParameterizedTest
	@CsvSource({ "an-clusterA, rhcs3", "three-nodes, el9", "nfs, el9", "qnetd, el9", "drbd-quorum, el9" })
	void noPairIsMissed(String example, String stack) {
		EffectiveCluster cluster = Designs.effective(Designs.read("examples/" + example + ".cluster")
				.replaceFirst("stack \\w+", "stack " + stack));
		WhatIf whatIf = WhatIf.of(cluster);
		List<Part> parts = Parts.of(cluster).all().stream().filter(p -> p.kind() != Part.Kind.CABLE).toList();
		List<Verdict> alone = parts.stream().map(part -> whatIf.failure(List.of(part)).verdict()).toList();
		for (int i = 0; i < parts.size(); i++) {
			for (int j = i + 1; j < parts.size(); j++) {
				Verdict both = whatIf.failure(List.of(parts.get(i), parts.get(j))).verdict();
				assertEquals(List.of(Verdict.DEGRADED, alone.get(i), alone.get(j)).stream().allMatch(both::isWorseThan),
						whatIf.worseTogether(parts.get(i), parts.get(j)).isPresent(), parts.get(i) + " " + parts.get(j));
			}
		}
	}

	@Test
	void pairsReportTheirProgressAndCanBeCanceled() {
		List<Long> reached = new ArrayList<>();
		Matrix.pairs(CLUSTER, () -> reached.size() == 3, (done, total) -> reached.add(done));
		assertEquals(List.of(1L, 2L, 3L), reached);
	}

	@Test
	void everyPartIsInOneRowAndTheWorstComesFirst() {
		List<Matrix.Row> rows = Matrix.singles(CLUSTER, () -> false).rows();
		assertEquals(Parts.of(CLUSTER).all().stream().map(Part::name).sorted().toList(),
				rows.stream().flatMap(r -> r.cases().stream()).map(c -> c.getFirst().name()).sorted().toList());
		List<Verdict> verdicts = rows.stream().map(r -> r.cells().verdict()).toList();
		assertEquals(verdicts.stream().sorted(Comparator.reverseOrder()).toList(), verdicts);
		assertEquals(List.of("failover", "kept", "by pdu", "degraded", "2 moved", "40 s"), rows.stream().filter(r -> r.label().equals("*/power")).findFirst().orElseThrow().cells().texts());
	}

	@Test
	void aPairIsListedOnlyIfItIsWorseThanItsParts() {
		List<String> pairs = Matrix.pairs(CLUSTER, () -> false, Matrix.Progress.NONE).rows().stream().flatMap(r -> r.cases().stream()).map(Object::toString).toList();
		assertTrue(pairs.contains("[an-node01/power, switch2]"));
		assertFalse(pairs.contains("[an-node01, switch2]"), "the BMC is on switch1");
	}

	/** The designs with mistakes are the ones that people ask about. */
	@Test
	void anyDesignHasAPredictionThatAddsUp() {
		for (String name : Designs.root().resolve("testdata/findings/wrong").toFile().list()) {
			Designs.LANGUAGE.parse(Designs.read("testdata/findings/wrong/" + name)).root().map(Stacks::effective).filter(c -> !c.nodes().isEmpty()).ifPresent(cluster -> {
				assertFalse(WhatIf.of(cluster).coldStart(List.of()).timeline().isEmpty(), name);
				Matrix.singleParts(cluster).stream().filter(p -> p.kind() != Part.Kind.CABLE).forEach(part -> addsUp(name + ": " + part, WhatIf.of(cluster).failure(List.of(part))));
			});
		}
	}

	private static void addsUp(String what, Prediction prediction) {
		assertTrue(prediction.quorate().stream().allMatch(prediction.rack()::isRunning), what);
		assertTrue(prediction.fences().stream().flatMap(f -> f.hit().stream()).noneMatch(prediction.rack()::isRunning), what);
		assertTrue(prediction.services().stream().flatMap(f -> f.on().stream()).allMatch(prediction.rack()::isRunning), what);
	}

	@Test
	void theDiagramFollowsTheTimeline() {
		Scene scene = NetworkScene.of(CLUSTER);
		Consequences consequences = Forecast.of(TUTORIAL, List.of("an-node01", "gone"), false).orElseThrow().consequences();
		assertEquals(List.of("hung", "up: vm3 vm4"), nodeSigns(scene, consequences.at(0)));
		assertEquals(List.of("fenced by ipmi", "up: vm1 vm2 vm3 vm4"), nodeSigns(scene, consequences.at(Long.MAX_VALUE)));
		Box moved = scene.boxes().stream().filter(b -> b.text().equals("vm1")).toList().getLast();
		assertEquals(List.of(Tone.FAINT, Tone.ACTIVE), Stream.of(30_999, 31_000).map(t -> consequences.at(t).looks(scene).get(moved).tone()).toList());
	}

	private static List<String> nodeSigns(Scene scene, LiveState state) {
		return scene.boxes().stream().filter(b -> b.kind() == Shape.Kind.NODE).map(b -> state.signs(scene).get(b).getFirst().word()).toList();
	}

	@Test
	void whatWasBrokenInPracticeIsMarked() {
		Set<String> broken = Set.of("switch1", "pdu2", "an-node01/eth0", "an-node02/bmc");
		List<String> texts = new BrokenParts(scene -> Map.of(), broken).signs(NetworkScene.of(CLUSTER)).values().stream().map(signs -> signs.getFirst().text()).distinct().sorted().toList();
		assertEquals(broken.stream().map(name -> name + " has failed").sorted().toList(), texts);
	}

	@Test
	void everyPartCanBeFailedInADiagram() {
		Set<Part> offered = new HashSet<>();
		for (Scene scene : List.of(NetworkScene.of(CLUSTER), StorageScene.of(CLUSTER, DiagramOptions.ALL))) {
			scene.stops().forEach(box -> offered.addAll(new PartBoxes(scene).at(box, CLUSTER)));
		}
		assertEquals(Set.copyOf(Parts.of(CLUSTER).all()), offered);
	}
}
