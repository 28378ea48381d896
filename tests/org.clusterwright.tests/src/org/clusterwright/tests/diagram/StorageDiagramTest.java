package org.clusterwright.tests.diagram;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.awt.Font;
import java.awt.Rectangle;
import java.awt.font.FontRenderContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.diagram.DiagramOptions;
import org.clusterwright.core.diagram.DiagramSpace;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.Shape;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.core.diagram.Shape.Link;
import org.clusterwright.core.diagram.Shape.LinkKind;
import org.clusterwright.core.diagram.Shape.Mark;
import org.clusterwright.core.diagram.Shape.Point;
import org.clusterwright.core.diagram.ShapeStyle;
import org.clusterwright.core.diagram.StorageDiagram;
import org.clusterwright.core.diagram.StorageScene;
import org.clusterwright.core.editing.edits.ElementNames;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class StorageDiagramTest {
	private static final DiagramOptions SIZES = DiagramOptions.ALL.withSizes(true);
	/** What a 1280x800 screen leaves for the editor's page, and in Operate. */
	private static final DiagramSpace EDITOR = new DiagramSpace(1020, 550, 1);
	private static final DiagramSpace OPERATE = new DiagramSpace(735, 560, 1);
	/** The height of a form's text, in pixels. */
	private static final int FORM_TEXT = 13;
	private static final FontRenderContext UNHINTED = new FontRenderContext(null, true, true);

	private static List<String> designsIn(String folder) throws IOException {
		try (Stream<Path> files = Files.walk(Designs.root().resolve(folder))) {
			return files.map(file -> Designs.root().relativize(file).toString())
					.filter(name -> name.endsWith(".cluster")).sorted().toList();
		}
	}

	static List<String> examples() throws IOException {
		return designsIn("examples");
	}

	static List<String> designs() throws IOException {
		List<String> all = new ArrayList<>(examples());
		for (String folder : List.of("diagram", "findings/right", "released", "storage-pacemaker", "workloads")) {
			all.addAll(designsIn("testdata/" + folder));
		}
		return all;
	}

	private static EffectiveCluster cluster(String text) {
		return Stacks.effective(Designs.LANGUAGE.parse(text).root().orElseThrow());
	}

	private static StorageDiagram diagram(String name) {
		return StorageDiagram.of(cluster(Designs.read(name + ".cluster")), SIZES);
	}

	@ParameterizedTest
	@MethodSource("designs")
	void noLineCrossesABoxAndNoLabelIsCut(String file) {
		assertClean(cluster(Designs.read(file)), SIZES);
	}

	@Test
	void theSameHoldsForRandomDesignsAndWithANodeHidden() {
		for (int seed = 0; seed < 40; seed++) {
			EffectiveCluster cluster = cluster(RandomStorage.design(new Random(seed)));
			assertClean(cluster, SIZES);
			assertClean(cluster, new DiagramOptions(false, Set.of(cluster.nodes().getLast().name().value()), Set.of()));
		}
	}

	@Test
	void aGuestStandsOnTheFileSystemOfItsImageAndOnItsNode() {
		EffectiveCluster cluster = cluster(Designs.read("testdata/diagram/guest-images.cluster"));
		Scene scene = StorageScene.of(cluster, new DiagramOptions(false, Set.of("n1"), Set.of()));
		assertEquals(List.of("accounting ELSEWHERE", "dns ELSEWHERE", "mail NONE", "web ELSEWHERE", "wiki NONE"),
				scene.boxes().stream().filter(box -> box.kind() == Kind.GUEST)
						.map(box -> box.label().getFirst() + " " + box.mark()).sorted().toList());
		assertEquals(List.of(), FigureCheck.of(StorageScene.of(cluster, SIZES)));
	}

	/** Checks every arrangement, and so what any room shows. */
	private static void assertClean(EffectiveCluster cluster, DiagramOptions options) {
		List<String> expected = contents(StorageScene.of(cluster, options));
		for (StorageDiagram diagram : StorageDiagram.arrangements(cluster, options)) {
			Scene scene = diagram.scene();
			assertEquals(expected, contents(scene));
			List<Box> boxes = scene.boxes().stream().filter(box -> !box.isFrame()).toList();
			List<Rectangle> frames = scene.boxes().stream().filter(Box::isFrame).map(StorageDiagramTest::area).toList();
			List<Link> links = scene.shapes().stream().filter(Link.class::isInstance).map(Link.class::cast).toList();
			for (Box box : boxes) {
				Rectangle area = area(box);
				assertTrue(new Rectangle(scene.width(), scene.height()).contains(area), () -> "outside: " + box);
				assertTrue(frames.stream().allMatch(frame -> frame.contains(area) || !frame.intersects(area)),
						() -> "on the edge of a frame: " + box);
				assertFalse(boxes.stream().anyMatch(other -> other != box && area(other).intersects(area)),
						() -> "covered: " + box);
				assertFalse(links.stream().anyMatch(link -> crosses(link, box)), () -> "crossed: " + box);
				assertLabelFits(box);
			}
		}
	}

	private static List<String> contents(Scene scene) {
		Set<Kind> kinds = Set.of(Kind.NODE, Kind.DEVICE, Kind.PARTITION, Kind.DRBD, Kind.VOLUME_GROUP, Kind.VOLUME,
				Kind.FILE_SYSTEM, Kind.MOUNT, Kind.GUEST, Kind.EXTENTS, Kind.FREE);
		return scene.boxes().stream().filter(box -> kinds.contains(box.kind()))
				.map(box -> box.kind() + shortLabel(box)).sorted().toList();
	}

	/** The text has the path that the nodes use for a partition, and the picture has its name. */
	private static String shortLabel(Box box) {
		String label = box.label().getFirst();
		if (box.kind() == Kind.PARTITION && label.startsWith("/dev/")) {
			label = label.replaceFirst("^\\S+", ElementNames.name(box.element().orElseThrow()));
		}
		return label.replaceFirst(".*/", "");
	}

	private static Rectangle area(Box box) {
		return new Rectangle(box.x(), box.y(), box.width(), box.height());
	}

	/** A line may end on a box's edge. */
	private static boolean crosses(Link link, Box box) {
		Rectangle inside = new Rectangle(box.x() + 1, box.y() + 1, box.width() - 2, box.height() - 2);
		for (int i = 1; i < link.points().size(); i++) {
			Point from = link.points().get(i - 1);
			Point to = link.points().get(i);
			if (inside.intersectsLine(from.x(), from.y(), to.x(), to.y())) {
				return true;
			}
		}
		return false;
	}

	/** Measured with the real font, not with the layout's estimate. */
	private static void assertLabelFits(Box box) {
		ShapeStyle.Type type = ShapeStyle.type(box);
		Font font = new Font("DejaVu Sans", type.isBold() ? Font.BOLD : Font.PLAIN, type.size());
		int padding = ShapeStyle.hasOutline(box) ? 6 : 0;
		assertTrue(box.label().size() * ShapeStyle.LINE_HEIGHT <= box.height(), () -> "too low: " + box);
		for (String line : box.label()) {
			assertTrue(font.getStringBounds(line, UNHINTED).getWidth() + padding <= box.width(), () -> "cut: " + box);
			assertFalse(line.matches(".*(\u2026|%FREE|%VG| \\d+[gmk]$).*"), line);
		}
	}

	@ParameterizedTest
	@MethodSource("examples")
	void anExampleFillsItsRoomWithLabelsAsLargeAsTheForms(String file) {
		List<Scene> scenes = StorageDiagram.arrangements(cluster(Designs.read(file)), SIZES).stream()
				.map(StorageDiagram::scene).toList();
		Scene scene = EDITOR.choose(scenes);
		double zoom = EDITOR.fill(scene);
		String size = scene.width() + "x" + scene.height();
		assertTrue(scene.stops().stream().allMatch(box -> ShapeStyle.type(box).size() * zoom >= FORM_TEXT), size);
		assertTrue(zoom * scene.width() >= 0.75 * EDITOR.width(), size);
		assertTrue(OPERATE.isLegible(OPERATE.choose(scenes)), size);
	}

	@ParameterizedTest
	@MethodSource("examples")
	void arrowKeysReachEveryBox(String file) {
		Scene scene = StorageDiagram.of(cluster(Designs.read(file)), SIZES).scene();
		List<Box> reached = new ArrayList<>(scene.stops().subList(0, 1));
		for (int i = 0; i < reached.size(); i++) {
			Box from = reached.get(i);
			Stream.of(scene.next(from, 1, 0), scene.next(from, -1, 0), scene.next(from, 0, 1), scene.next(from, 0, -1))
					.flatMap(Optional::stream).filter(box -> !reached.contains(box)).forEach(reached::add);
		}
		assertEquals(List.of(), scene.stops().stream().filter(box -> !reached.contains(box)).map(Box::text).toList());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			examples/an-clusterA | vm3 | an-node01 an-node02 | vm3 vm0003_1 an2-vg0 /dev/drbd2 sda7 /dev/sda disk
			examples/guests | vm2 | node1 node2 | vm2 /dev/drbd1 vg_guests sdb1 /dev/sdb
			examples/three-nodes | files | hv1 hv3 | files hv3-vg0 /dev/drbd2 sda6 /dev/sda
			""")
	void aGuestsPathLeadsToTheDisksOfItsNodes(String file, String guest, String nodes, String names) {
		Map<String, String> expected = Stream.of(nodes.split(" ")).collect(Collectors.toMap(n -> n, _ -> names));
		assertEquals(expected, path(diagram(file), guest));
	}

	@Test
	void theDownKeySkipsNoBox() {
		Scene scene = diagram("examples/guests").scene();
		assertEquals(List.of(Kind.TITLE, Kind.DEVICE, Kind.PARTITION, Kind.VOLUME_GROUP, Kind.VOLUME),
				Stream.iterate(scene.stops().getFirst(), box -> scene.next(box, 0, 1).orElseThrow()).limit(5)
						.map(Box::kind).toList());
	}

	@Test
	void aMountsPathLeadsThroughAllPhysicalVolumes() {
		String design = Designs.cluster("""
				node a id 1
				disk sda size 9GiB
				disk sdb size 9GiB
				disk sdc size 9GiB
				volume-group vg on /dev/sda, /dev/sdc { volume lv 12GiB }
				service files { start fs data { device /dev/vg/lv  mountpoint /srv } }
				""");
		assertEquals(Map.of("a", "/srv lv vg /dev/sda /dev/sdc"),
				path(StorageDiagram.of(cluster(design), SIZES), "/srv"));
	}

	/** For each node, the first words of the boxes that are lit. */
	private static Map<String, String> path(StorageDiagram diagram, String label) {
		Scene scene = diagram.scene();
		return diagram.paths().below(scene.stops().stream().filter(box -> box.text().equals(label)).limit(1).toList())
				.stream().filter(Box.class::isInstance).map(Box.class::cast).filter(box -> scene.node(box).isPresent())
				.map(box -> Map.entry(scene.node(box).get(), box.text().split(" ")[0])).distinct()
				.collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (a, b) -> a + " " + b));
	}

	@ParameterizedTest
	@CsvSource({"postgresql, /var/lib/postgresql, ELSEWHERE", "an-clusterA, /shared, NONE"})
	void onlyAClusterFileSystemLooksMountedOnBothNodes(String example, String point, Mark second) {
		assertEquals(List.of(Mark.NONE, second), diagram("examples/" + example).scene().boxes().stream()
				.filter(box -> box.text().startsWith(point)).map(Box::mark).toList());
	}

	@Test
	void theStrongestLinesLeadFromPartitionsToTheirDrbdDevices() {
		Scene scene = diagram("examples/an-clusterA").scene();
		List<String> joined = new ArrayList<>();
		for (Shape shape : scene.shapes()) {
			if (shape instanceof Link link && ShapeStyle.width(link.kind()) >= ShapeStyle.width(LinkKind.BACKING)) {
				joined.add(link.points().stream().flatMap(end -> scene.stops().stream()
						.filter(box -> area(box).intersects(end.x() - 1, end.y(), 2, 1)))
						.map(box -> box.text().split(" ")[0]).collect(Collectors.joining(" ")));
			}
		}
		assertEquals(List.of("sda5 /dev/drbd0", "sda6 /dev/drbd1", "sda7 /dev/drbd2", "sda5 /dev/drbd0",
				"sda6 /dev/drbd1", "sda7 /dev/drbd2"), joined);
	}
}
