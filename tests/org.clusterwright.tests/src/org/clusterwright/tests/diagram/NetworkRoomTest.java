package org.clusterwright.tests.diagram;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.clusterwright.core.diagram.DiagramOptions;
import org.clusterwright.core.diagram.DiagramSpace;
import org.clusterwright.core.diagram.NetworkScene;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.core.diagram.TextFigure;
import org.clusterwright.core.diagram.whatif.PartBoxes;
import org.clusterwright.core.editing.start.NewDesign;
import org.clusterwright.core.editing.start.NewDesignReview;
import org.clusterwright.core.editing.start.Template;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.failure.Part;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class NetworkRoomTest {
	/** What a 1280x800 screen leaves for the diagram in the editor, and in What If. */
	private static final List<DiagramSpace> ROOMS =
			List.of(new DiagramSpace(1020, 404, 1), new DiagramSpace(1244, 293, 1));
	private static final String CONFIGURED = """
			configure cib { group g { primitive p { agent ocf:heartbeat:IPaddr2  params { ip %s } } } }
			silence {""";

	private static EffectiveCluster parsed(String text) {
		return Stacks.effective(Designs.LANGUAGE.parse(text).root().orElseThrow());
	}

	private static EffectiveCluster fromWizard(String words) {
		Map<String, String> answers = new HashMap<>();
		Stream.of(words.split(" ")).map(word -> word.split("=")).forEach(word -> answers.put(word[0], word[1]));
		return Stacks.effective(NewDesignReview.of(new NewDesign(answers), Designs.LANGUAGE, () -> false).design()
				.root().orElseThrow());
	}

	private static List<Scene> arrangements(EffectiveCluster cluster) {
		return NetworkScene.arrangements(cluster, DiagramOptions.ALL);
	}

	private static List<String> texts(Scene scene, Kind kind) {
		return scene.boxes().stream().filter(box -> box.kind() == kind).map(Box::text).toList();
	}

	static Stream<String> designs() {
		return Stream.concat(Stream.of("tutorial"), Stream.of(Template.values())
				.flatMap(t -> Stream.of("template=" + t.id(), "pdus=2 template=" + t.id())));
	}

	@ParameterizedTest
	@MethodSource("designs")
	void twoNodesCanBeReadOnASmallScreen(String design) {
		EffectiveCluster cluster = design.equals("tutorial") ? parsed(Designs.tutorial()) : fromWizard(design);
		List<Scene> all = arrangements(cluster);
		for (DiagramSpace room : cluster.nodes().size() == 2 ? ROOMS : List.<DiagramSpace> of()) {
			Scene scene = room.choose(all);
			assertTrue(room.zoom(scene) >= DiagramSpace.LEGIBLE, scene.width() + " x " + scene.height() + " in "
					+ room);
		}
		for (Scene scene : all) {
			assertApart(scene);
			assertEquals(contents(all.getFirst(), cluster), contents(scene, cluster));
		}
	}

	/** Each box with what can be failed at it. Wrapped rows repeat their bars. */
	private static List<String> contents(Scene scene, EffectiveCluster cluster) {
		PartBoxes parts = new PartBoxes(scene);
		return scene.boxes().stream().map(box -> (box.kind() == Kind.NIC ? box.label().getFirst() : box.text())
				+ box.tip() + box.mark() + parts.at(box, cluster).stream().map(Part::name).toList())
				.distinct().sorted().toList();
	}

	private static void assertApart(Scene scene) {
		List<Box> boxes = scene.boxes().stream().filter(box -> !box.isFrame()).toList();
		for (Box a : boxes) {
			assertTrue(a.x() >= 0 && a.y() >= 0 && a.x() + a.width() <= scene.width()
					&& a.y() + a.height() <= scene.height(), () -> "outside: " + a.text());
			for (Box b : boxes) {
				boolean isPlugged = a.isBar() && b.kind() == Kind.PLUG || b.isBar() && a.kind() == Kind.PLUG;
				assertFalse(a != b && !isPlugged && a.x() < b.x() + b.width() && b.x() < a.x() + a.width()
						&& a.y() < b.y() + b.height() && b.y() < a.y() + a.height(),
						() -> a.text() + " overlaps " + b.text());
			}
		}
	}

	@Test
	void aLargeWindowGetsTheDiagramWithMacAddresses() {
		Scene scene = new DiagramSpace(2400, 1200, 1).choose(arrangements(parsed(Designs.tutorial())));
		assertTrue(texts(scene, Kind.NIC).contains("eth0 00:E0:81: C7:EC:49"), texts(scene, Kind.NIC)::toString);
	}

	@Test
	void withoutSwitchesNetworksAreBarsWithTheirFloatingAddresses() {
		EffectiveCluster cluster = parsed(Designs.read("examples/postgresql.cluster").replaceAll("mac \\S+ ", "")
				.replace("silence {", CONFIGURED.formatted("10.20.0.60")));
		Scene scene = NetworkScene.of(cluster);
		assertEquals(List.of("lan 192.168.10.0/24", "192.168.10.50 db", "cluster 10.20.0.0/24", "10.20.0.60 g"),
				scene.stops().stream().filter(box -> box.kind() == Kind.SUBNET || box.kind() == Kind.FLOATING_ADDRESS)
						.map(Box::text).toList());
		Box lan = scene.boxes().stream().filter(box -> box.kind() == Kind.SUBNET).findFirst().orElseThrow();
		assertEquals(4, scene.boxes().stream().filter(box -> box.kind() == Kind.PLUG && box.y() == lan.y()).count());
		assertEquals(Part.Kind.NETWORK, new PartBoxes(scene).at(lan, cluster).getFirst().kind());
		assertFalse(TextFigure.of(scene).contains("no MAC"));
	}

	@Test
	void anAddressWithoutABarIsListed() {
		String switched = Designs.read("examples/postgresql.cluster").replaceAll("(in bond\\d)", "$1 via s")
				.replace("pdu pdu1 ", "switch s\npdu pdu1 ").replace("silence {", CONFIGURED.formatted("172.16.0.1"));
		Scene scene = NetworkScene.of(parsed(switched));
		assertEquals(List.of(), texts(scene, Kind.SUBNET));
		assertEquals(List.of("Floating addresses", "192.168.10.50 of db, on lan",
				"172.16.0.1 of g, in no network of the design"), texts(scene, Kind.NOTE).subList(0, 3));
	}
}
