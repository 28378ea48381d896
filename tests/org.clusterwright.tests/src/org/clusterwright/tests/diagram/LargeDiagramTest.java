package org.clusterwright.tests.diagram;

import static org.clusterwright.tests.Sample.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.core.diagram.DiagramOptions;
import org.clusterwright.core.diagram.NetworkScene;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.core.diagram.StorageScene;
import org.clusterwright.core.diagram.TextFigure;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Wrapped rows, filters, and what the Pacemaker stacks add. */
class LargeDiagramTest {
	private static final String MESH = Designs.read("testdata/storage-pacemaker/mesh.cluster");

	/** Each node replicates to the next. */
	private static EffectiveCluster ring(int nodes) {
		String resources = IntStream.range(0, nodes).mapToObj(i -> "resource r%d on sdb%d between n%d, n%d\n".formatted(i, i + 1, i, (i + 1) % nodes)).collect(Collectors.joining());
		return Designs.effective("cluster c { stack el9  network lan 10.0.0.0/24 on bond0  bond bond0  switch sw  qdevice { host arbiter }  drbd { " + resources + "}"
				+ IntStream.range(0, nodes).mapToObj(i -> " node n" + i + " { nic eth0 in bond0 via sw }").collect(Collectors.joining()) + "}");
	}

	private static List<String> texts(Scene scene, Kind kind) {
		return scene.boxes().stream().filter(b -> b.kind() == kind).map(Box::text).toList();
	}

	@ParameterizedTest
	@ValueSource(ints = { 13, 16, 32 })
	void manyNodesHaveTheShapeOfAScreen(int nodes) {
		Scene storage = StorageScene.of(ring(nodes), false);
		Scene network = NetworkScene.of(ring(nodes));
		assertEquals(List.of(), FigureCheck.of(storage));
		for (Scene scene : List.of(storage, network)) {
			assertEquals(nodes, texts(scene, Kind.NODE).size());
			assertTrue(scene.width() < 2.5 * scene.height() && scene.height() < 1.2 * scene.width(), scene.width() + " x " + scene.height());
		}
		assertHas(TextFigure.of(storage), "r" + (nodes - 1) + "_bond0_to_n0");
		long rows = network.boxes().stream().filter(b -> b.kind() == Kind.NODE).map(Box::y).distinct().count();
		assertEquals(rows, texts(network, Kind.SWITCH).size());
		assertEquals(rows, TextFigure.of(network).lines().filter(l -> l.startsWith("[_qnetd_arbiter")).count());
	}

	@Test
	void aVolumeBelowDrbdIsDrawnOncePerCopy() {
		Scene scene = StorageScene.of(Designs.effective(MESH), false);
		assertEquals(List.of(), FigureCheck.of(scene));
		assertEquals(2, scene.boxes().stream().filter(b -> b.text().equals("/dev/vg0/proxy")).count());
		assertHas(TextFigure.of(scene), "[_/dev/vg0/web_]--[_/dev/drbd0_]---[_web_]", "/dev/drbd1_diskless", "/dev/store/home");
	}

	@Test
	void nodesAndPartsCanBeHidden() {
		DiagramOptions options = new DiagramOptions(false, Set.of("n1", "n3"), EnumSet.allOf(DiagramOptions.Layer.class));
		Scene storage = StorageScene.of(Designs.effective(MESH), options);
		assertEquals(List.of(), FigureCheck.of(storage));
		for (Scene scene : List.of(storage, NetworkScene.of(Designs.effective(MESH), options))) {
			assertEquals(List.of("n2"), texts(scene, Kind.NODE));
			Stream.of(Kind.GUEST, Kind.BMC, Kind.NOTE).forEach(kind -> assertEquals(List.of(), texts(scene, kind)));
			// The system's mounts are hidden, and that of the service stays.
			assertEquals(scene == storage ? List.of("/srv/home") : List.of(), texts(scene, Kind.MOUNT));
		}
	}
}
