package org.clusterwright.tests.diagram;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.core.diagram.DiagramOptions;
import org.clusterwright.core.diagram.ReplicaLines;
import org.clusterwright.core.diagram.Room;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.Shape;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Sign;
import org.clusterwright.core.diagram.StorageScene;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@SuppressWarnings("deprecation")
class StorageRoomTest {
	/** What a 1280x800 screen leaves for the diagram in Operate. */
	private static final Room OPERATE = new Room(735, 560, 1);

	private static List<String> texts(Scene scene) {
		return scene.boxes().stream().map(Box::text).sorted().toList();
	}

	@ParameterizedTest
	@ValueSource(strings = {"apache", "nfs"})
	void twoNodesThatAreTooWideSideBySideCanBeReadOneBelowTheOther(String example) {
		EffectiveCluster cluster = Stacks.effective(
				Designs.LANGUAGE.parse(Designs.read("examples/" + example + ".cluster")).root().orElseThrow());
		DiagramOptions options = DiagramOptions.ALL.withSizes(true);
		Scene wide = StorageScene.arrangements(cluster, options).getFirst();
		Scene upright = StorageScene.upright(cluster, options).orElseThrow();
		assertFalse(OPERATE.isLegible(wide));
		assertTrue(OPERATE.isLegible(upright), upright.width() + "x" + upright.height());
		assertEquals(texts(wide), texts(upright));
	}

	@Test
	void eachResourceJoinsItsTwoCopies() {
		EffectiveCluster cluster = Stacks.effective(
				Designs.LANGUAGE.parse(Designs.read("examples/an-clusterA.cluster")).root().orElseThrow());
		for (Scene plain : List.of(StorageScene.of(cluster, true),
				StorageScene.upright(cluster, DiagramOptions.ALL).orElseThrow())) {
			Scene joined = ReplicaLines.addTo(plain);
			assertTrue(texts(joined).containsAll(List.of("r0", "r1", "r2")));
			for (Shape added : joined.shapes().subList(plain.shapes().size(), joined.shapes().size())) {
				if (added instanceof Shape.Link line) {
					assertEquals(List.of("an-node01", "an-node02"),
							Stream.of(line.points().getFirst(), line.points().getLast())
									.flatMap(end -> plain.at(end.x(), end.y()).stream())
									.filter(box -> box.element().equals(line.element()))
									.flatMap(box -> plain.node(box).stream()).toList());
				}
			}
		}
	}

	@Test
	void theBadgeOfASmallNodeKeepsWhatMattersMost() {
		Sign guests = new Sign(Severity.INFO, "member: vm1 vm2 vm3", "");
		assertEquals("member: vm1 vm2 vm3", guests.wordWithin(300));
		assertEquals("member", guests.wordWithin(80));
		assertEquals("no quorum", new Sign(Severity.ERROR, "member, no quorum: vm1", "").wordWithin(80));
	}
}
