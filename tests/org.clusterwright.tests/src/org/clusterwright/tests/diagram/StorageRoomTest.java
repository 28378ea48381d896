package org.clusterwright.tests.diagram;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;

import org.clusterwright.core.diagram.DiagramOptions;
import org.clusterwright.core.diagram.Room;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.StorageScene;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
}
