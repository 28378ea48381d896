package org.clusterwright.tests.diagram;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

import org.clusterwright.core.diagram.ConstraintScene;
import org.clusterwright.core.diagram.DiagramOptions;
import org.clusterwright.core.diagram.DiagramOptions.Layer;
import org.clusterwright.core.diagram.DiagramSpace;
import org.clusterwright.core.diagram.Palette;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Shape.Link;
import org.clusterwright.core.diagram.Shape.LinkKind;
import org.clusterwright.core.diagram.Shape.Point;
import org.clusterwright.core.diagram.SvgPicture;
import org.clusterwright.core.diagram.TextFigure;
import org.clusterwright.core.diagram.TextPlaces;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.results.ResultCase;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** The constraints diagram shows every resource and constraint once, readably, and leads to the design. */
class ConstraintSceneTest {
	private static final String WEB = ResultCase.design("""
			DRBD
			MOUNT
			ADDRESS
			SERVER
			colocation c1 { rsc fs  with-rsc data  with-rsc-role Promoted  score INFINITY }
			order o1 { first data  first-action promote  then fs  then-action start }
			order o2 { first fs  then web  kind Optional }
			colocation c2 { rsc vip  with-rsc web  score "-50" }
			location l1 { rsc web  node b  score 100 }
			""");

	private static Scene scene(String design, DiagramOptions options) {
		return ConstraintScene.of(Designs.effective(design), options);
	}

	@Test
	void theTextNamesEachResourceAndConstraintInStartOrder() {
		assertEquals("""
				data (promotable clone)
				  r0 (ocf:linbit:drbd)
				fs (ocf:heartbeat:Filesystem)
				    - promote data, then start fs [o1]
				    - fs must run with promoted data [c1]
				web (systemd:httpd)
				    - web: prefers b (100) [l1]
				    - fs, then web (optional) [o2]
				vip (ocf:heartbeat:IPaddr2)
				    - vip prefers not to run with web (-50) [c2]
				""", TextFigure.of(scene(WEB, new DiagramOptions(false, Set.of(), Set.of(Layer.POWER)))));
	}

	@Test
	void optionalConstraintsLookDifferent() {
		Scene scene = scene(WEB, DiagramOptions.ALL);
		assertEquals(List.of(LinkKind.MANDATORY, LinkKind.OPTIONAL, LinkKind.OPTIONAL),
				links(scene).stream().map(Link::kind).toList());
		assertEquals(List.of("prefers b (100)", "then (optional)", "not with (-50)"),
				scene.boxes().stream().filter(Box::isDotted).map(Box::text).toList());
		assertEquals(3, SvgPicture.of(scene, Palette.LIGHT).split("<polygon").length - 1);
	}

	@Test
	void aTagAndItsArrowLeadToTheConstraintsLine() {
		Scene scene = scene(WEB, DiagramOptions.ALL);
		TextPlaces places = new TextPlaces(scene, WEB);
		Function<Box, String> written = box -> WEB.substring(places.of(box).orElseThrow().offset());
		Box tag = scene.boxes().stream().filter(box -> box.text().equals("promoted, with")).findFirst().orElseThrow();
		assertTrue(written.apply(tag).startsWith("colocation c1"));
		Point start = links(scene).get(1).points().getFirst();
		assertTrue(written.apply(ConstraintScene.tagNear(scene, start.x() + 2, start.y() + 1, 4).orElseThrow())
				.startsWith("order o2"));
		assertTrue(scene.stops().stream().allMatch(box -> places.of(box).isPresent()));
	}

	@Test
	void hiddenNodesTakeTheirLocationsAlong() {
		String text = TextFigure.of(scene(WEB, new DiagramOptions(false, Set.of("b"), Set.of())));
		assertTrue(text.contains("never on a") && !text.contains("prefers b"), text);
	}

	@Test
	void rgmanagerShowsTheStartOrderOfItsServices() {
		Scene scene = scene(Designs.tutorial(), DiagramOptions.ALL);
		assertTrue(TextFigure.of(scene).matches("(?s).*\\(service\\)\n  drbd \\(script\\)\n  clvmd \\(script\\).*"),
				TextFigure.of(scene));
		assertTrue(scene.boxes().getLast().text().startsWith("This stack has no constraints"));
	}

	@TestFactory
	Stream<DynamicTest> casesAreDrawnWhole() {
		return ResultCase.all().stream().map(each -> dynamicTest(each.title(), () -> assertReadable(each.design())));
	}

	@Test
	void aSmallWindowGetsAnArrangementThatCanBeRead() {
		StringBuilder text = new StringBuilder("stack debian12\n");
		for (int i = 0; i < 12; i++) {
			text.append("primitive a%d Dummy\nprimitive b%1$d Dummy\nprimitive alone%1$d Dummy\n".formatted(i));
			text.append("order a%d then b%1$d\n".formatted(i));
		}
		List<Scene> scenes = ConstraintScene.arrangements(Designs.effective(Designs.cluster(text.toString())),
				DiagramOptions.ALL);
		DiagramSpace window = new DiagramSpace(1240, 460, 1);
		assertTrue(!window.isLegible(scenes.getFirst()) && window.isLegible(window.choose(scenes)),
				() -> scenes.stream().map(scene -> scene.width() + " x " + scene.height()).toList().toString());
		for (Scene scene : scenes) {
			assertEquals(TextFigure.of(scenes.getFirst()), TextFigure.of(scene));
			for (Box box : scene.boxes()) {
				assertEquals(List.of(box), scene.boxes().stream()
						.filter(other -> other.contains(box.x() + 1, box.y() + 1)).toList());
			}
		}
	}

	@Test
	void aHundredResourcesFitAScreensShape() {
		for (int seed = 0; seed < 5; seed++) {
			Random random = new Random(seed);
			StringBuilder text = new StringBuilder();
			for (int i = 0; i < 100; i++) {
				text.append("primitive p%d { agent systemd:p }\n".formatted(i));
				// A hub, a chain, and then pairs at random, with cycles.
				int other = seed == 0 ? 0 : seed == 1 ? Math.max(0, i - 1) : random.nextInt(100);
				text.append("order o%d { first p%d  then p%1$d }\n".formatted(i, other));
				text.append("colocation c%d { rsc p%1$d  with-rsc p%d  score INFINITY }\n".formatted(i,
						seed == 4 ? random.nextInt(100) : other));
			}
			Scene scene = assertReadable(ResultCase.design(text.toString()));
			assertTrue(scene.width() < 5 * scene.height() && scene.height() < 2 * scene.width(),
					seed + ": " + scene.width() + " x " + scene.height());
		}
	}

	@Test
	void theOrderThatClosesALoopLeadsBackAndReordersNothing() {
		String chain = """
				stack debian12
				primitive front Dummy
				primitive db Dummy
				primitive app Dummy
				order db then app
				order app then front
				""";
		Scene scene = assertReadable(Designs.cluster(chain + "order front then db"));
		List<Box> cards = scene.stops().stream().filter(box -> !box.isTag()).sorted(Comparator.comparing(Box::x))
				.toList();
		assertEquals(List.of("db Dummy", "app Dummy", "front Dummy"), cards.stream().map(Box::text).toList());
		assertEquals(3, scene.boxes().stream().filter(box -> box.text().equals("then (loop)")).count());
		List<Point> back = links(scene).stream().filter(link -> link.tip().getFirst().startsWith("front, then db"))
				.findFirst().orElseThrow().points();
		assertTrue(cards.getLast().contains(back.getFirst().x() - 1, back.getFirst().y()));
		assertTrue(cards.getFirst().contains(back.getLast().x(), back.getLast().y()));
		assertEquals(List.of("then", "then", "then"), assertReadable(Designs.cluster(chain + "order db then front"))
				.boxes().stream().filter(Box::isTag).map(Box::text).toList());
	}

	private static Scene assertReadable(String design) {
		EffectiveCluster cluster = Designs.effective(design);
		ResourceGraph graph = CibTree.graph(cluster);
		Scene scene = ConstraintScene.of(cluster, DiagramOptions.ALL);
		List<Box> boxes = scene.stops();
		assertEquals(graph.resources().size(), boxes.stream().filter(box -> !box.isTag()).count());
		assertEquals(graph.orderings().size() + graph.colocations().size() + graph.locations().size(),
				boxes.stream().filter(Box::isTag).mapToInt(tag -> tag.tip().size()).sum());
		for (Box box : boxes) {
			assertTrue(box.x() >= 0 && box.y() >= 0 && box.x() + box.width() <= scene.width()
					&& box.y() + box.height() <= scene.height(), box::toString);
			assertEquals(List.of(box), boxes.stream().filter(other -> overlaps(box, other.x(), other.y(),
					other.x() + other.width(), other.y() + other.height())).toList());
		}
		for (Link link : links(scene)) {
			for (int i = 1; i < link.points().size(); i++) {
				Point from = link.points().get(i - 1);
				Point to = link.points().get(i);
				assertEquals(List.of(), boxes.stream().filter(box -> overlaps(box, Math.min(from.x(), to.x()),
						Math.min(from.y(), to.y()), Math.max(from.x(), to.x()), Math.max(from.y(), to.y()))).toList());
			}
		}
		return scene;
	}

	private static boolean overlaps(Box box, int left, int top, int right, int bottom) {
		return left < box.x() + box.width() && box.x() < right && top < box.y() + box.height() && box.y() < bottom;
	}

	private static List<Link> links(Scene scene) {
		return scene.shapes().stream().filter(Link.class::isInstance).map(Link.class::cast).toList();
	}

	@Test
	void eachRuleHasItsLabelAndNoArrowIsTurnedAround() {
		List<String> tags = scene(Designs.cluster("""
				stack debian12
				promotable base { primitive db ocf:pacemaker:Stateful }
				primitive web Dummy
				primitive vip Dummy
				colocation web with base:Promoted
				order base:promote then web:start symmetrical=false
				order base:demote then web:stop symmetrical=false
				order web then vip
				colocation web with vip
				location web rule "disks eq fast" score=300 rule "floor eq basement" score=-INFINITY
				"""), DiagramOptions.ALL).boxes().stream().filter(Box::isTag).map(Box::text).toList();
		assertTrue(tags.containsAll(List.of("promoted, with", "promote, then", "web with vip",
				"prefers if disks = fast (300)", "never if floor = basement")), tags::toString);
	}
}
